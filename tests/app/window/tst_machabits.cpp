// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/canvas/canvasview.h"
#include "app/window/commands/ownterminal.h"
#include "app/window/macdefaults.h"
#include "tests/support/sample.h"
#include "tests/support/windowstage.h"

#include <QNativeGestureEvent>
#include <QProcess>
#include <QQuickWidget>
#include <QTest>

using namespace Qt::StringLiterals;

namespace tst_machabits {

using namespace castello;
using namespace castello::test;

/// The parts of the macOS behaviour that can be checked on any platform.
class TestMacHabits : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void shortcutsAreFreeAndDistinct()
    {
        const WindowStage stage;
        QVERIFY(!stage.open(sampleCastleText()).isEmpty());
        // The system's own. Qt's Ctrl is the Command key.
        QList<QKeySequence> taken = QKeySequence::listFromString(
            u"F11; Ctrl+H; Ctrl+M; Ctrl+Space; Ctrl+Alt+D; Ctrl+Alt+H; Ctrl+Alt+8; Ctrl+Shift+G; Ctrl+Shift+Q; Ctrl+Meta+D; Ctrl+Meta+Q"_s);
        for (const QAction *action : stage.window->actionRegistry()->actions()) {
            const QKeySequence keys = macShortcut(action->objectName(), action->shortcut());
            if (!keys.isEmpty()) {
                const bool types
                    = (keys[0].keyboardModifiers() & ~Qt::ShiftModifier) == Qt::AltModifier;
                QVERIFY2(!types && !taken.contains(keys), qPrintable(action->objectName()));
                taken << keys;
            }
        }
        QVERIFY(taken.contains(Qt::Key_Backspace));
    }

    void onlyThreeCommandsMoveToTheApplicationMenu()
    {
        const WindowStage stage;
        QStringList moved;
        for (const QAction *action : stage.window->actionRegistry()->actions()) {
            if (action->menuRole() != QAction::NoRole) {
                moved << action->objectName();
            }
        }
        QCOMPARE(moved.join(u' '), u"file.settings file.quit help.about"_s);
    }

    void pinchingZoomsAroundThePointer()
    {
        const WindowStage stage;
        QVERIFY(!stage.open(sampleCastleText()).isEmpty());
        auto *canvas = stage.window->findChild<CanvasView *>();
        auto *quick = canvas->findChild<QQuickWidget *>();
        const CanvasViewport *viewport = canvas->viewModel()->viewport();
        const QPointF at(120, 80);
        const QPointF under = viewport->toScene(at);
        const double zoom = viewport->zoom();
        QNativeGestureEvent pinch(Qt::ZoomNativeGesture,
            QPointingDevice::primaryPointingDevice(),
            2,
            at,
            at,
            quick->mapToGlobal(at),
            0.5,
            {});
        QCoreApplication::sendEvent(quick, &pinch);
        QCOMPARE(viewport->zoom(), zoom * 1.5);
        QCOMPARE_LT((viewport->toScene(at) - under).manhattanLength() * zoom, 2);
    }

    void aCommandFileRunsOnceAndKeepsTextAsText()
    {
        CASTELLO_SKIP_ON_WINDOWS("the script needs a POSIX shell");
        const QString script = writeCommandFile({u"echo"_s, u"it's $(id) %1"_s});
        QVERIFY(isPrivateFile(script));
        QProcess terminal;
        terminal.start(script, {});
        QVERIFY(terminal.waitForFinished());
        QCOMPARE(terminal.readAll(), "it's $(id) %1\n");
        QVERIFY(!QFile::exists(script));
    }
};

QTEST_MAIN(TestMacHabits)

} // namespace tst_machabits

#include "tests/support/platform.h"
#include "tst_machabits.moc"
