// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/canvas/canvasview.h"
#include "app/widgets/browser.h"
#include "app/window/commands/accesscommands.h"
#include "app/window/commands/canvascommands.h"
#include "app/window/commands/diagramcommands.h"
#include "app/window/commands/discardcommand.h"
#include "app/window/commands/drawingcommands.h"
#include "app/window/commands/drillcommands.h"
#include "app/window/commands/exportcommands.h"
#include "app/window/commands/filecommands.h"
#include "app/window/commands/fluxcommands.h"
#include "app/window/commands/identitycommands.h"
#include "app/window/commands/importcommand.h"
#include "app/window/commands/kubeconfigcommand.h"
#include "app/window/commands/maintenancecommands.h"
#include "app/window/commands/migratecommand.h"
#include "app/window/commands/movecommand.h"
#include "app/window/commands/operationcommands.h"
#include "app/window/commands/runcommands.h"
#include "app/window/commands/setupfixes.h"
#include "app/window/commands/snapshotcommand.h"
#include "app/window/commands/themecommands.h"
#include "app/window/commands/tofucommand.h"
#include "app/window/commands/versionscommand.h"
#include "app/window/commands/websitecommands.h"
#include "app/window/files/fileguard.h"
#include "app/window/mainwindow.h"
#include "app/window/workbench.h"
#include "backends/engine/core/folders.h"
#include "model/providers/providerkind.h"

#include <QAction>
#include <QDesktopServices>
#include <QDir>
#include <QFileInfo>
#include <QKeySequence>
#include <QUndoStack>
#include <QUrl>
#include <QWidget>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// In the desktop's viewer; where that is not possible, its path is shown.
void openLogFile(QWidget *parent)
{
    const QString file = logFile();
    const bool exists = QFileInfo::exists(file);
    if (!exists || !QDesktopServices::openUrl(QUrl::fromLocalFile(file))) {
        showToCopy(MainWindow::tr("Log file"),
            exists ? MainWindow::tr("No program could open the log. The file is:")
                   : MainWindow::tr("Nothing has been logged yet. The file will be:"),
            QDir::toNativeSeparators(file),
            parent);
    }
}

} // namespace

void MainWindow::makeCommands()
{
    QUndoStack *stack = m_workspace.session.undoStack();
    QAction *undo = stack->createUndoAction(this, tr("&Undo"));
    QAction *redo = stack->createRedoAction(this, tr("&Redo"));
    m_actions.add(u"edit.undo"_s, undo, QKeySequence::Undo);
    m_actions.add(u"edit.redo"_s, redo, QKeySequence::Redo);
    // Behind the registry, which first has a field tell what is being typed there.
    disconnect(undo, &QAction::triggered, stack, nullptr);
    disconnect(redo, &QAction::triggered, stack, nullptr);
    connect(undo, &QAction::triggered, stack, &QUndoStack::undo);
    connect(redo, &QAction::triggered, stack, &QUndoStack::redo);
    const auto follow = [stack, undo, redo] {
        setObstacle(undo, stack->canUndo() ? QString() : tr("Nothing to undo"));
        setObstacle(redo, stack->canRedo() ? QString() : tr("Nothing to redo"));
    };
    connect(stack, &QUndoStack::indexChanged, this, follow);
    connect(stack, &QUndoStack::canUndoChanged, this, follow);
    connect(stack, &QUndoStack::canRedoChanged, this, follow);
    follow();
    m_files = new FileCommands({&m_workspace, &m_actions, &m_settings, m_messages, this});
    m_guard = new FileGuard(&m_workspace.session, m_messages, this);
    m_runs = new RunCommands(&m_workspace, &m_actions, this);
    m_identity = new IdentityCommands(&m_workspace.run, &m_actions, m_messages, this);
    new ImportCommand(&m_workspace, &m_actions, m_files, m_messages, this);
    new FluxCommands(&m_workspace, &m_actions, m_messages, this);
    new KubeconfigCommand(&m_workspace, &m_actions, m_messages, this);
    new TofuCommand(&m_workspace, &m_actions, m_messages, this);
    new SnapshotCommand(&m_workspace, &m_actions, m_messages, this);
    m_themes = new ThemeCommands(&m_settings, &m_actions, this);
    addWindowCommands();
}

void MainWindow::addWindowCommands()
{
    const auto add = [this](const QString &id,
                         const QString &text,
                         const QString &purpose,
                         const QKeySequence &shortcut,
                         auto slot) {
        QAction *action = m_actions.add(id, text, shortcut);
        describe(action, purpose);
        connect(action, &QAction::triggered, this, slot);
    };
    add(u"file.settings"_s,
        tr("Se&ttings…"),
        tr("Language, theme, secrets, lab and shortcuts"),
        Qt::CTRL | Qt::Key_Comma,
        [this] { showSettings(SettingsDialog::Page::General); });
    for (const ProviderUi &ui : providerUis()) {
        add(ui.connectCommand(),
            ui.connectText,
            ui.connectPurpose,
            ui.kind == &usualKind() ? QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_P)
                                    : QKeySequence(),
            [this, ui] { showProviders({}, ui); });
    }
    add(u"file.quit"_s, tr("&Quit"), tr("Closes the window"), QKeySequence::Quit, [this] {
        close();
    });
    add(u"view.commandPalette"_s,
        tr("&Commands…"),
        tr("Finds any command by a few letters"),
        Qt::CTRL | Qt::Key_K,
        &MainWindow::showCommandPalette);
    add(u"view.resetLayout"_s,
        tr("Reset &layout"),
        tr("Restores the default layout of the panels"),
        {},
        [this] { m_workbench->setPanelLayout({}); });
    QAction *bar = m_actions.add(u"view.menuBar"_s,
        tr("Menu bar"),
        tr("Shows the menus in a bar of their own"),
        this,
        [this] {
            m_settings.setShowsMenuBar(!m_settings.showsMenuBar());
            followPage();
        });
#ifdef Q_OS_MACOS
    bar->setVisible(false); // the system always shows it
#endif
    bar->setCheckable(true);
    bar->setChecked(m_settings.showsMenuBar());
    add(u"view.fullScreen"_s,
        tr("F&ull screen"),
        tr("Enters or leaves full screen mode"),
        Qt::Key_F11,
        [this] { setWindowState(windowState() ^ Qt::WindowFullScreen); });
    add(u"help.welcome"_s,
        tr("&Welcome"),
        tr("Shows the welcome page; the castle stays open"),
        {},
        &MainWindow::showWelcome);
    add(u"help.shortcuts"_s,
        tr("&Keyboard shortcuts…"),
        tr("Lists all shortcuts, and lets you change them"),
        Qt::CTRL | Qt::Key_Slash,
        [this] { showSettings(SettingsDialog::Page::Shortcuts); });
    add(u"help.log"_s,
        tr("Open the &log file"),
        tr("Shows Castello’s calls to servers, and the steps of its runs"),
        {},
        [this] { openLogFile(this); });
    add(u"help.about"_s, tr("&About Castello"), tr("Version and licence"), {}, [this] {
        showAbout();
    });
}

void MainWindow::addWorkbenchCommands()
{
    new CanvasCommands(&m_workspace, m_workbench->canvas(), &m_actions);
    new DiagramCommands(m_workbench->canvas()->viewModel(), &m_actions, m_messages, m_workbench);
    new DrawingCommands(&m_workspace, &m_actions, m_workbench->canvas()->viewModel(), this);
    // Children of a widget, so that they end before the workspace does.
    const auto *access = new AccessCommands(&m_workspace, &m_actions, m_messages, m_workbench);
    new VersionsCommand(&m_workspace, &m_actions, m_messages, m_workbench);
    m_operations = new OperationCommands(&m_workspace, &m_actions, m_messages, m_workbench);
    connect(
        access, &AccessCommands::logWanted, m_workbench, [this] { m_workbench->goTo(u"logs"_s); });
    connect(m_actions.action(u"run.refresh"_s),
        &QAction::triggered,
        &m_workspace.monitor,
        &CastleMonitor::lookNow);
    addDrillCommands(&m_workspace, &m_actions, m_workbench);
    addDiscardCommand(&m_workspace, &m_actions, m_workbench->canvas());
    const JobCommands::Context context {&m_workspace, &m_actions, m_messages, m_workbench};
    new ExportCommands(context);
    new MaintenanceCommands(context);
    new WebsiteCommands(context);
    new MigrateCommand(context);
    new MoveCommand(context);
    for (const ProviderTool &tool : providerTools()) {
        QAction *action = m_actions.add(tool.id, tool.text, tool.purpose, this, [this, tool] {
            tool.open(&m_workspace, m_workbench);
        });
        const auto follow = [this, action, kind = tool.kind] {
            setObstacle(action,
                kindsOf(m_workspace.session.castle()).contains(kind)
                    ? QString()
                    : tr("The castle does not use %1").arg(kind->title));
        };
        follow();
        connect(&m_workspace.session, &DocumentSession::documentChanged, action, follow);
    }
}

void MainWindow::addSetupCommands()
{
    QAction *open = m_actions.add(u"castle.setup"_s,
        tr("Set-up checklist"),
        tr("Switches to the real target, and checks credentials, addresses, keys and Git"),
        this,
        [this] {
            m_workspace.access.setPlace(Place::Providers, m_workspace.access.cloud());
            m_workbench->setMode(Workbench::Mode::Setup);
            m_messages->dismiss(u"identityMessage"_s); // the checklist has a line for the age key
        });
    connect(&m_workspace.run, &RunController::activityChanged, open, [this, open] {
        setObstacle(open,
            m_workspace.run.isBusy()
                ? RunCommands::tr("Wait for the current run to end, or stop it")
                : QString());
    });
    auto *fixes = new SetupFixes({&m_workspace, &m_actions, m_messages, m_workbench});
    connect(m_workbench, &Workbench::fixWanted, m_messages, [this](SetupFix fix) {
        if (fix == SetupFix::CheckAgain) {
            m_messages->dismiss(u"setupMessage"_s); // it is about the step before
        }
    });
    connect(m_workbench, &Workbench::fixWanted, fixes, &SetupFixes::apply);
    connect(&m_workspace.session, &DocumentSession::modifiedChanged, fixes, [this, fixes] {
        if (m_workbench->mode() == Workbench::Mode::Setup) {
            fixes->saveNewEdit();
        }
    });
    connect(fixes, &SetupFixes::connectWanted, this, [this](const QString &provider) {
        const ProviderKind *kind = kindsOf(m_workspace.access.castle()).first();
        kind == &usualKind() ? showProviders(provider)
                             : m_actions.action(u"castle.connect."_s + kind->type)->trigger();
    });
    connect(fixes, &SetupFixes::settingWanted, m_workbench, &Workbench::editSetting);
    connect(fixes, &SetupFixes::keyStoreChosen, this, [this](const QString &name) {
        Preferences preferences = m_settings.preferences();
        preferences.keyStore = name;
        m_settings.setPreferences(preferences);
        m_workspace.access.setKeyStore(name);
    });
}

} // namespace castello
