// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/runwindow.h"

#include "app/startup.h"
#include "app/widgets/style/appstyle.h"
#include "app/window/mainwindow.h"
#include "app/window/settings/settings.h"
#include "backends/engine/core/folders.h"
#include "backends/http/tlskeys.h"
#include "backends/log/logfile.h"
#include "backends/secrets/processsecurity.h"

#include <QApplication>
#include <QMessageBox>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Outside of a sandbox Qt asks no portal by itself, and so has neither the desktop's file dialogs
/// nor its dark mode. Desktops made with Qt bring a theme of their own.
void preferPortals()
{
    const QByteArray desktop = qgetenv("XDG_CURRENT_DESKTOP");
    if (!desktop.isEmpty() && !desktop.contains("KDE") && !desktop.contains("LXQt")
        && !qEnvironmentVariableIsSet("QT_QPA_PLATFORMTHEME")) {
        qputenv("QT_QPA_PLATFORMTHEME", "xdgdesktopportal");
    }
}

} // namespace

int runWindow(int &argc, char **argv)
{
    prepareDrawing();
    preferPortals();
    const auto hardened = hardenProcess(Inspection::AllowedForPortals);
    QApplication application(argc, argv);
    prepareApplication(application, Settings().preferences().language);
    QGuiApplication::setDesktopFileName(u"org.castello.Castello"_s);
    if (const auto ready = hardened.and_then(chooseOpenSslBackend); !ready) {
        QMessageBox::critical(nullptr, u"Castello"_s, ready.error().toString());
        return 1;
    }
    startLog(logFile(), false);
    applyStyle(application);
    MainWindow window;
    window.begin(QCoreApplication::arguments().value(1)); // on Windows argv is no Unicode
    window.show();
    return QApplication::exec();
}

} // namespace castello
