// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/selftest.h"

#include "app/panels/canvas/canvasview.h"
#include "app/startup.h"
#include "app/tlsselftest.h"
#include "app/widgets/style/appstyle.h"
#include "app/window/files/fileguard.h"
#include "app/window/files/recoverydialog.h"
#include "app/window/mainwindow.h"
#include "app/window/workbench.h"
#include "model/base/text.h"
#include "model/edit/newcastle.h"
#include "model/plan/planner.h"

#include <QApplication>
#include <QDirIterator>
#include <QElapsedTimer>
#include <QImageReader>
#include <QPushButton>
#include <QQmlComponent>
#include <QQmlEngine>
#include <QQuickItem>
#include <QQuickWidget>
#include <QTemporaryDir>

#include <cstdio>
#include <memory>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

int s_warnings = 0;

void countWarnings(QtMsgType type, const QMessageLogContext &context, const QString &message)
{
    // What the platform without a screen cannot do is no fault of ours.
    if (type == QtDebugMsg || type == QtInfoMsg || message.startsWith("This plugin does not"_L1)) {
        return;
    }
    // What Qt says of this desktop's drivers and fonts is shown, and fails nothing.
    if (!QByteArrayView(context.category).startsWith("qt.qpa.")) {
        ++s_warnings;
    }
    std::fprintf(stderr, "self-test: %s\n", qUtf8Printable(message));
}

void letEventsPass()
{
    QElapsedTimer timer;
    timer.start();
    while (timer.elapsed() < 100) {
        QCoreApplication::processEvents(QEventLoop::AllEvents, 20);
    }
}

/// What the item and all below it are made of. Qt calls a type after its file.
QSet<QString> typesIn(const QQuickItem *item)
{
    QSet<QString> types;
    for (const QMetaObject *type = item->metaObject(); type != nullptr; type = type->superClass()) {
        types.insert(QString::fromLatin1(type->className()).section("_QML"_L1, 0, 0));
    }
    for (const QQuickItem *child : item->childItems()) {
        types.unite(typesIn(child));
    }
    return types;
}

/// What the window has no use for just now is made alone: it needs nothing from the window then.
void makeEveryQmlFile(MainWindow *window)
{
    CanvasViewModel *drawing = window->findChild<CanvasView *>()->viewModel();
    drawing->resetZoom(); // from afar items have no parts
    drawing->reveal(hostPath(window->workspace()->session.castle().hosts().first()));
    letEventsPass();
    const auto *canvas = window->findChild<QQuickWidget *>();
    QSet<QString> made = typesIn(canvas->rootObject());
    DocumentSession &session = window->workspace()->session;
    const QByteArray sample = session.text();
    session.start(newCastleText(u"empty"_s)); // the empty canvas has items of its own
    letEventsPass();
    made.unite(typesIn(canvas->rootObject()));
    session.start(sample);
    QDirIterator files(
        u":/qt/qml/Castello"_s, {u"*.qml"_s}, QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const QFileInfo file = files.nextFileInfo();
        if (made.contains(file.baseName())) {
            continue;
        }
        QQmlComponent component(canvas->engine(), QUrl(u"qrc"_s + file.filePath()));
        const std::unique_ptr<QObject> object(component.create());
        for (const QQmlError &error : component.errors()) {
            qWarning("%s", qUtf8Printable(error.toString()));
        }
    }
}

void showPanels(MainWindow *window)
{
    auto *workbench = window->findChild<Workbench *>();
    for (const QString &panel : Workbench::panelIds()) {
        workbench->reveal(panel);
        letEventsPass();
    }
    workbench->setMode(Workbench::Mode::Setup);
    letEventsPass();
    workbench->setMode(Workbench::Mode::Design);
}

/// The questions of a run, as the engine asks them.
void askAll(Workspace *workspace)
{
    Plan plan = planDeploy(workspace->session.castle(), {}).value();
    Q_EMIT workspace->run.consentWanted(plan);
    plan.purpose = Plan::Purpose::Destroy;
    for (MachineChange &machine : plan.machines) {
        machine.action = Action::Delete;
    }
    Q_EMIT workspace->run.consentWanted(plan);
    Q_EMIT workspace->access.passphrase.asked();
    Q_EMIT workspace->access.codes.asked(u"anna"_s, u"https://example.org"_s);
}

void compareWithFile(MainWindow *window, const QString &folder)
{
    const QString path = folder + u"/self-test.castle.yaml"_s;
    QFile::copy(u":/samples/tazlab.castle.yaml"_s, path);
    if (const auto opened = window->openFile(path); !opened) {
        qWarning("%s", qUtf8Printable(opened.error().toString()));
        return;
    }
    window->findChild<FileGuard *>()->askAboutConflict();
    window->findChild<QPushButton *>(u"compareButton"_s)->click();
}

void showDialogs(MainWindow *window, const QString &folder)
{
    askAll(window->workspace());
    compareWithFile(window, folder);
    window->showSettings(SettingsDialog::Page::General);
    window->showSettings(SettingsDialog::Page::Shortcuts);
    window->showAbout();
    window->showCommandPalette();
    window->showProviders();
    auto *recovery
        = new RecoveryDialog({{}, {}, "kind: Castle\n", QDateTime::currentDateTime()}, window);
    recovery->open();
    letEventsPass();
    for (auto *dialog : window->findChildren<QDialog *>()) {
        dialog->close();
    }
    window->showWelcome();
    letEventsPass();
}

} // namespace

int runSelfTest(int &argc, char **argv)
{
    const QTemporaryDir home;
    qputenv("CASTELLO_HOME", home.path().toLocal8Bit());
    qputenv("XDG_CACHE_HOME", home.path().toLocal8Bit()); // for the caches of Qt
    if (!wantsWindow({})) {
        qputenv("QT_QPA_PLATFORM", "offscreen");
        qputenv("QT_QUICK_BACKEND", "software");
    }
    qInstallMessageHandler(countWarnings);
    QApplication application(argc, argv);
    prepareApplication(application);
    if (const auto shaken = tryEd25519Handshake(); !shaken) {
        qWarning("%s", qUtf8Printable(shaken.error().toString()));
    }
    if (!QImageReader::supportedImageFormats().contains("svg")) {
        qWarning("%s", qUtf8Printable(Text::tr("icons cannot be drawn; install Qt's SVG plugins")));
    }
    applyStyle(application);
    for (const auto scheme : {Theme::Scheme::Light, Theme::Scheme::Dark}) {
        MainWindow window;
        Theme::instance()->setScheme(scheme);
        window.begin({});
        window.show();
        letEventsPass();
        showPanels(&window);
        makeEveryQmlFile(&window);
        showDialogs(&window, home.path());
    }
    if (s_warnings > 0) {
        return 1;
    }
    std::puts(qUtf8Printable(Text::tr("The window, its dialogs and TLS with Ed25519 work.")));
    return 0;
}

} // namespace castello
