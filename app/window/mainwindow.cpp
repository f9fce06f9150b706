// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/mainwindow.h"

#include "app/panels/canvas/canvasview.h"
#include "app/providers/connectdialog.h"
#include "app/widgets/focus.h"
#include "app/widgets/messagearea.h"
#include "app/widgets/style/icons.h"
#include "app/window/aboutdialog.h"
#include "app/window/commandpalette/commandpalette.h"
#include "app/window/commandpalette/findables.h"
#include "app/window/commands/filecommands.h"
#include "app/window/commands/identitycommands.h"
#include "app/window/commands/operationcommands.h"
#include "app/window/commands/panelcommands.h"
#include "app/window/commands/runcommands.h"
#include "app/window/commands/themecommands.h"
#include "app/window/desktopnotifier.h"
#include "app/window/files/fileguard.h"
#include "app/window/lifetimenotice.h"
#include "app/window/menus.h"
#include "app/window/runnotice.h"
#include "app/window/statusline.h"
#include "app/window/topbar.h"
#include "app/window/welcome/welcomepage.h"
#include "app/window/workbench.h"
#include "qml/canvas/models/examples.h"

#include <QCloseEvent>
#include <QFileInfo>
#include <QMenuBar>
#include <QScreen>
#include <QStackedWidget>
#include <QStatusBar>
#include <QTimer>
#include <QVBoxLayout>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// What a window system puts around a window, about.
constexpr QSize kFrame(8, 40);
constexpr QMargins kCodeControls {
    290, 0, 280, 36}; ///< the side columns, and the buttons below the text
constexpr int kZoomBarWidth = 180; ///< with the gap before it; messages lie beside it

/// The others do something to a castle, or show something of it.
bool isForNoCastle(const QString &command)
{
    const QStringList commands {u"file.new"_s,
        u"file.newFromSample"_s,
        u"file.import"_s,
        u"file.importFolder"_s,
        u"file.open"_s,
        u"file.settings"_s,
        u"file.quit"_s,
        u"view.commandPalette"_s,
        u"view.fullScreen"_s,
        u"run.cancel"_s};
    return commands.contains(command)
        || (command.startsWith("help."_L1) && command != u"help.report")
        || ThemeCommands::ids().contains(command);
}

} // namespace

MainWindow::MainWindow(QWidget *parent)
    : QMainWindow(parent)
{
    setObjectName(u"mainWindow"_s);
    setWindowIcon(icon(u"castle"_s, IconTint::Accent));
    setMinimumSize(760, 520);
    resize(1440, 900);
    m_messages = new MessageArea(this);
    m_messages->setObjectName(u"messages"_s);
    makeCommands();
    makeShell();
    connectParts();
    applyShortcuts(&m_actions, m_settings.shortcuts());
    followPreferences();
    showTitle();
}

MainWindow::~MainWindow()
{
    // Panels and questions look at the workspace until their end: they go first.
    qDeleteAll(findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
}

void MainWindow::makeShell()
{
    auto *center = new QWidget(this);
    setCentralWidget(center);
    m_pages = new QStackedWidget(center);
    m_workbench = new Workbench(&m_workspace, &m_actions, m_pages);
    m_welcome = new WelcomePage(&m_actions, &m_settings, m_pages);
    connect(m_welcome, &WelcomePage::openWanted, m_files, &FileCommands::openAsking);
    connect(m_welcome, &WelcomePage::backWanted, this, &MainWindow::showWorkbench);
    m_pages->addWidget(m_workbench);
    m_pages->addWidget(m_welcome);
    auto *column = new QVBoxLayout(center);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_pages);
    m_messages->setParent(center); // and in no layout: it moves nothing
    auto *panels = new PanelCommands(m_workbench, &m_actions);
    addWorkbenchCommands();
    addSetupCommands();
    m_topBar = new TopBar(&m_workspace,
        &m_actions,
        m_workbench,
        makeMenus(menuBar(), m_actions, m_settings, m_files, *panels));
    menuBar()->hide();
    column->insertWidget(0, m_topBar);
    auto *status = new StatusLine(&m_workspace, m_actions, this);
    status->offer(m_actions.action(u"view.fold"_s));
    setStatusBar(status);
    panels->setSurroundings({status, m_topBar, m_messages});
    setTabRank(m_messages, 10);
    setTabRank(status, 11);
    placeMessages();
    connect(m_workbench, &Workbench::arranged, this, &MainWindow::placeMessages);
    connect(
        status, &StatusLine::problemsClicked, this, [this] { m_workbench->goTo(u"problems"_s); });
    connect(status, &StatusLine::healthClicked, this, [this] { m_workbench->goTo(u"health"_s); });
}

void MainWindow::connectParts()
{
    const DocumentSession &session = m_workspace.session;
    connect(&session, &DocumentSession::documentChanged, this, &MainWindow::showTitle);
    connect(&session, &DocumentSession::modifiedChanged, this, &MainWindow::setWindowModified);
    connect(&session, &DocumentSession::pathChanged, this, &MainWindow::followPath);
    connect(&session, &DocumentSession::refused, this, [this](const QString &message) {
        m_messages->post({u"refusedChange"_s, Message::Kind::Warning, message, {}});
    });
    connect(&session, &DocumentSession::documentChanged, m_messages, [this] {
        m_messages->dismiss(u"refusedChange"_s);
    });
    connect(m_files, &FileCommands::opened, this, [this] {
        m_workbench->setMode(Workbench::Mode::Design);
        m_workbench->conceal(u"run"_s); // it was that of another castle
        showWorkbench();
    });
    connect(m_files, &FileCommands::opened, m_guard, &FileGuard::adopt);
    connect(m_files, &FileCommands::opened, this, &MainWindow::restoreTarget);
    connect(m_files, &FileCommands::opened, this, &MainWindow::offerToResume);
    connect(m_files, &FileCommands::sampleOpened, this, &MainWindow::offerToRehearse);
    connect(m_workbench->canvas()->viewModel(),
        &CanvasViewModel::exampleWanted,
        m_files,
        [this](const QString &name) { m_files->openAsking(exampleFile(name)); });

    connect(m_workbench->canvas()->viewModel(),
        &CanvasViewModel::providerWanted,
        m_actions.action(u"castle.connect"_s),
        &QAction::trigger);
    connect(
        m_workbench->canvas()->viewModel(), &CanvasViewModel::problemsWanted, m_workbench, [this] {
            m_workbench->goTo(u"problems"_s);
        });
    connect(m_files, &FileCommands::saved, m_guard, &FileGuard::adopt);
    connect(m_files, &FileCommands::saved, this, &MainWindow::showLayoutProblem);
    connect(m_guard, &FileGuard::recovered, this, &MainWindow::showWorkbench);
    connect(m_files, &FileCommands::conflict, m_guard, &FileGuard::askAboutConflict);
    connect(m_files, &FileCommands::closed, this, &MainWindow::showWelcome);
    const RunController *run = &m_workspace.run;
    connect(m_guard, &FileGuard::recovered, this, &MainWindow::offerToResume);
    connect(&run->access(), &SiteAccess::placeChanged, this, &MainWindow::offerToResume);
    connect(m_files, &FileCommands::opened, this, &MainWindow::rememberCastle);
    connect(m_files, &FileCommands::saved, this, &MainWindow::rememberCastle);
    connect(m_files, &FileCommands::closed, this, &MainWindow::rememberCastle);
    connect(m_guard, &FileGuard::recovered, this, &MainWindow::rememberCastle);
    connect(&run->access(), &SiteAccess::placeChanged, this, &MainWindow::rememberCastle);
    connect(&run->access(), &SiteAccess::placeChanged, m_messages, [this] {
        m_messages->dismiss(u"sampleBanner"_s); // which speaks of the lab
    });
    connect(run, &RunController::runStarted, this, &MainWindow::rememberCastle);
    connect(run, &RunController::runStarted, m_guard, &FileGuard::putAside);
    connect(m_runs, &RunCommands::panelWanted, m_workbench, &Workbench::reveal);
    connect(run, &RunController::runEnded, m_workbench, [this](const RunReport &report) {
        const bool isSuccess
            = report.kind == RunReport::Kind::Deployed || report.kind == RunReport::Kind::Destroyed;
        // The message says the rest, and the canvas gets its room back. A resize redraws every
        // machine, so it gets an event of its own.
        if (isSuccess && report.remains.isEmpty() && m_workbench->isShown(u"run"_s)) {
            QMetaObject::invokeMethod(
                m_workbench, [this] { m_workbench->conceal(u"run"_s); }, Qt::QueuedConnection);
        }
    });
    connect(m_runs, &RunCommands::diffWanted, m_workbench, [this](const QString &item) {
        m_workspace.selection.select(item);
        m_workbench->setMode(Workbench::Mode::Code);
    });
    connect(m_runs, &RunCommands::problemsWanted, m_workbench, [this] {
        m_workbench->goTo(u"problems"_s);
    });
    m_messages->offerRemedy(u"--keys file:PATH"_s, {u"openSettings"_s, tr("Settings…"), [this] {
                                                        showSettings(SettingsDialog::Page::General);
                                                    }});
    const auto *lifetime = new LifetimeNotice(&m_workspace, m_messages, this);
    connect(lifetime, &LifetimeNotice::commandWanted, this, &MainWindow::followMessage);
    auto *notice = new RunNotice(&m_workspace.run, m_messages, this);
    connect(&m_workspace.session, &DocumentSession::documentChanged, notice, &RunNotice::forget);
    connect(notice, &RunNotice::commandWanted, this, &MainWindow::followMessage);
    const auto showPanel = [this](const QString &id) {
        showWorkbench();
        m_workbench->goTo(id);
    };
    connect(notice, &RunNotice::panelWanted, this, showPanel);

    auto *desktop = new DesktopNotifier(this);
    connect(desktop, &DesktopNotifier::panelWanted, this, showPanel);
    desktop->follow(&m_workspace, notice);
}

void MainWindow::begin(const QString &file)
{
    if (!restoreGeometry(m_settings.geometry())) {
        resize(size().boundedTo(screen()->availableSize() - kFrame)); // a first start
    }
    m_workbench->setPanelLayout(PanelLayout::restore(m_settings.dockLayout()));
    if (!file.isEmpty()) {
        showWelcome();
        m_files->openAsking(file);
    } else if (!openLast()) {
        m_settings.isFirstStart() ? m_files->openAsking(exampleFile(kFirstExample)) : showWelcome();
    }
    m_guard->offerRecovery(file);
    connect(m_files, &FileCommands::opened, m_guard, [this] {
        if (const QString path = m_workspace.session.path(); !path.isEmpty()) {
            m_guard->offerRecovery(path);
        }
    });
}

bool MainWindow::openLast()
{
    const QString file = m_settings.lastCastle().file;
    return QFileInfo::exists(file) && openFile(file);
}

void MainWindow::restoreTarget()
{
    const Place place = m_settings.placeOf(m_files->origin());
    m_workspace.access.setPlace(
        m_workspace.access.obstacleAt(place).isEmpty() ? place : Place::Lab);
}

// Not when the window closes: one that is killed has no time for it.
void MainWindow::rememberCastle()
{
    // The cloud is not remembered, and the machines at home shall not stand in for it.
    m_settings.setLastCastle({m_files->origin(),
        m_workspace.access.cloud().isEmpty() ? m_workspace.access.place() : Place::Lab});
}

Result<void> MainWindow::openFile(const QString &path)
{
    return m_files->open(path);
}

void MainWindow::openSample()
{
    m_files->openSample();
}

bool MainWindow::isCastleOpen() const
{
    const DocumentSession &session = m_workspace.session;
    return !session.path().isEmpty() || session.isModified() || !session.castle().groups.isEmpty();
}

void MainWindow::showWelcome()
{
    m_welcome->offerBack(isCastleOpen() ? m_workspace.session.title() : QString());
    m_messages->dismiss(u"sampleBanner"_s);
    m_pages->setCurrentWidget(m_welcome);

    focusInto(m_welcome);
    followPage();
}

void MainWindow::showWorkbench()
{
    m_pages->setCurrentWidget(m_workbench);

    m_workbench->goTo(u"canvas"_s);
    followPage();
}

void MainWindow::followPage()
{
    const bool isOpen = m_pages->currentWidget() == m_workbench;
    statusBar()->setVisible(isOpen); // it is about the castle
    m_topBar->setVisible(isOpen);
    m_topBar->setOpensMenus(!m_settings.showsMenuBar());
    menuBar()->setVisible(!isOpen || m_settings.showsMenuBar()); // the top bar has the menus too
    placeMessages();
    const QString first
        = isCastleOpen() ? tr("Leave the welcome page first") : tr("Open a castle first");
    for (QAction *action : m_actions.actions()) {
        const bool isBarred = !isOpen && !isForNoCastle(action->objectName());
        setBarrier(action, isBarred ? first : QString());
    }
    showTitle();
}

void MainWindow::placeMessages()
{
    if (m_pages->currentWidget() != m_workbench) {
        m_messages->floatOver(m_welcome);
    } else if (m_workbench->mode() == Workbench::Mode::Setup) {
        m_messages->dismiss(u"connectedMessage"_s); // it leads here
        m_messages->floatOver(m_workbench->center(), {}, m_workbench->center());
    } else if (m_workbench->mode() == Workbench::Mode::Code) {
        m_messages->floatOver(m_workbench->center(), kCodeControls);
    } else {
        m_messages->floatOver(
            m_workbench->center(), {0, 0, kZoomBarWidth, 0}, m_workbench->bottomPanel());
    }
}

void MainWindow::showSettings(SettingsDialog::Page page)
{
    auto *dialog = new SettingsDialog(&m_settings, &m_actions, this);
    dialog->showPage(page);
    connect(dialog, &QDialog::accepted, this, &MainWindow::followPreferences);
    dialog->open();
}

void MainWindow::showCommandPalette()
{
    auto *commands = new CommandPalette(&m_actions, this);
    commands->setFindables(findablesOf(&m_workspace, m_workbench, m_actions, commands));
    commands->show();
}

void MainWindow::showProviders(const QString &key, const ProviderUi &ui)
{
    ConnectDialog *dialog = ui.connect(&m_workspace, key, this);
    connect(dialog, &ConnectDialog::keyFileWanted, m_workbench, [this] {
        Q_EMIT m_workbench->fixWanted(SetupFix::UsePassphraseFile, {});
    });
    if (m_workbench->mode() == Workbench::Mode::Setup) { // which has its own line for the age key
        dialog->makesIdentity = false;
        connect(dialog, &ConnectDialog::imported, &m_workspace.access, &SiteAccess::keysChanged);
        dialog->open();
        return;
    }
    connect(dialog, &ConnectDialog::identityMade, m_identity, &IdentityCommands::askToKeepACopy);
    connect(dialog, &ConnectDialog::imported, this, [this](const QString &path) {
        m_workspace.selection.select(path);
        m_workbench->goTo(u"canvas"_s);
        QAction *checklist = m_actions.action(u"castle.setup"_s);
        m_messages->post({u"connectedMessage"_s,
            Message::Kind::Success,
            tr("The server is added. The checklist shows what else a real deploy needs."),
            {{u"showSetup"_s, tr("Open the set-&up checklist"), [checklist] {
                  checklist->trigger();
              }}}});
    });
    dialog->open();
}

void MainWindow::showAbout()
{
    auto *dialog = new AboutDialog(this);
    dialog->open();
}

void MainWindow::followPath()
{
    m_messages->dismiss(u"sampleBanner"_s);
    m_messages->dismiss(u"copyMessage"_s);
    setWindowFilePath(m_workspace.session.path());
    showLayoutProblem();
    showTitle();
}

void MainWindow::showLayoutProblem()
{
    const QString &problem = m_workspace.session.layoutProblem();
    if (problem.isEmpty()) {
        m_messages->dismiss(u"layoutProblem"_s);
    } else {
        m_messages->post({u"layoutProblem"_s, Message::Kind::Warning, problem, {}});
    }
}

void MainWindow::followPreferences()
{
    const Preferences preferences = m_settings.preferences();
    m_themes->follow();
    m_workbench->canvas()->viewModel()->viewport()->setWheelZooms(preferences.wheelZooms);
    m_workspace.access.setSpeed(preferences.labSpeed);
    m_workspace.access.setKeyStore(preferences.keyStore);
    m_guard->setAutosaveInterval(std::chrono::seconds(preferences.autosaveSeconds));
}

void MainWindow::offerToRehearse()
{
    m_workspace.access.setPlace(Place::Lab); // a sample is for nowhere else
    m_messages->post({u"sampleBanner"_s,
        Message::Kind::Information,
        tr("This is a sample. Press Deploy to rehearse it: nothing leaves this computer."),
        {{u"rehearseNow"_s, tr("&Deploy"), [this] { followMessage(u"run.deploy"_s); }}}});
}

void MainWindow::offerToResume()
{
    m_messages->dismiss(u"runOutcome"_s); // of the castle or the place before
    m_messages->dismiss(u"unfinishedRun"_s);
    const auto place = m_workspace.run.placeOfUnfinishedRun();
    if (!place || m_workspace.run.isBusy()) { // it may be this window's own run
        return;
    }
    if (m_workspace.run.isRunElsewhere(*place)) {
        m_messages->post({u"unfinishedRun"_s,
            Message::Kind::Information,
            tr("Another window or a terminal is changing this castle's cluster."),
            {}});
        followRunElsewhere(*place);
    } else {
        m_messages->post({u"unfinishedRun"_s,
            Message::Kind::Warning,
            *place == Place::Lab
                ? tr("The last rehearsal of this castle did not finish. Resume shows the remaining "
                     "steps for the current castle, and runs them after you confirm.")
                : tr("The last run of this castle on its real providers did not finish. Resume "
                     "shows the remaining steps for the current castle, and runs them after you "
                     "confirm."),
            {{u"resumeNow"_s, tr("Re&sume the run…"), [this, place] {
                  m_workspace.access.setPlace(*place, m_workspace.access.cloud());
                  followMessage(u"run.resume"_s);
              }}}});
    }
}

void MainWindow::followRunElsewhere(Place place)
{
    QTimer::singleShot(std::chrono::seconds(1), this, [this, place] {
        if (!m_workspace.run.isBusy()) {
            m_workspace.run.isRunElsewhere(place) ? followRunElsewhere(place) : offerToResume();
        }
    });
}

void MainWindow::followMessage(const QString &command)
{
    showWorkbench();
    QAction *action = m_actions.action(command);
    if (const QString reason = obstacle(action); !reason.isEmpty()) {
        m_messages->post({u"refusedCommand"_s, Message::Kind::Warning, reason, {}});
    } else {
        m_messages->dismiss(u"refusedCommand"_s);
        action->trigger();
    }
}

void MainWindow::showTitle()
{
    const bool isOpen = m_pages->currentWidget() == m_workbench;
    setWindowTitle(
        isOpen ? tr("%1[*] — Castello").arg(m_workspace.session.title()) : u"Castello[*]"_s);
}

void MainWindow::closeEvent(QCloseEvent *event)
{
    if (m_mayClose) {
        m_settings.setWindow(saveGeometry(), m_workbench->panelLayout().save());
        event->accept();
        return;
    }
    finishTyping();
    // What is asked is answered later: the window closes then.
    event->ignore();
    const auto closeWhenSafe = [this] {
        m_files->whenSaved([this] {
            m_mayClose = true;
            QMetaObject::invokeMethod(this, &QWidget::close, Qt::QueuedConnection);
        });
    };
    m_operations->whenIdle([this, closeWhenSafe] { m_runs->whenIdle(closeWhenSafe); });
}

void MainWindow::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::ActivationChange && m_guard != nullptr) {
        m_guard->handleActivation(isActiveWindow());
        m_workspace.monitor.setActive(isActiveWindow());
    }
    QMainWindow::changeEvent(event);
}

bool MainWindow::focusNextPrevChild(bool next)
{
    QWidget *from = focusWidget() != nullptr ? focusWidget() : this;
    QWidget *neighbour = tabNeighbour(from, next);
    if (neighbour != nullptr) {
        neighbour->setFocus(next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    }
    return neighbour != nullptr;
}

} // namespace castello
