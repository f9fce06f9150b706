// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/app/panels/canvas/drawingstage.h"
#include "tests/support/sample.h"
#include "tests/support/timeouts.h"
#include "tests/support/unplugging.h"

#include <QAbstractButton>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QSignalSpy>
#include <QTest>

namespace tst_drawing {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

const HostRef kPve {u"home"_s, u"pve"_s};
const HostRef kPve2 {u"home"_s, u"pve2"_s};

} // namespace

/// Drawing a castle in the window, by the mouse alone and by the keyboard alone.
class TestDrawing : public QObject, test::DrawingStage
{
    Q_OBJECT
private Q_SLOTS:
    void init() { openWindow(); }
    void cleanup() { closeWindow(); }
    void byMouse();
    void byKeyboard();
    void aDropSaysWhyItDoesNotGo();
    void escapeLeavesNothingBehind();
    void aRightClickLeavesNothingBehind();
    void aMenuDuringADragEndsTheDrag();
    void draggedMachinesArePlaced();
    void aConnectorConnects();
    void aBandSelects();
    void findsItems();
    void tilesSayWhyTheyCannotBeUsed();
    void duplicatesWhatIsSelectedInOneStep();
    void theMenuHasAllCommands();
    void aHostLiesWhereItWasDropped();
    void droppedThingsLieWhereAPersonArranges();
};

void TestDrawing::byMouse()
{
    const QByteArray empty = m_workspace->session.text();
    const QPoint middle = quick()->rect().center();
    dropTile(u"host"_s, middle);
    QCOMPARE(castle().hosts(), QList<HostRef> {kPve});
    QCOMPARE(m_workspace->selection.current(), hostPath(kPve));
    dropTile(u"controlPlanes"_s, at(hostPath(kPve)));
    QCOMPARE(castle().groups.at(0).hosts, QList<HostRef> {kPve});
    dropTile(u"workers"_s, at(hostPath(kPve)));
    dropTile(u"network"_s, QPoint(20, 20));
    QCOMPARE(castle().networks.keys(), QStringList {u"lan"_s});
    QVERIFY(!castle().groups.at(1).addresses.isEmpty()); // it had none

    QVERIFY(m_workspace->session.change(test::unplugging(castle())));
    drag(at(u"groups.worker"_s, {0, -30}), at(u"networks.lan"_s), Qt::ShiftModifier);
    drag(at(u"groups.controlplane"_s, {0, -30}), at(u"networks.lan"_s), Qt::ShiftModifier);
    QCOMPARE(castle().groups.at(0).addresses.keys(), QStringList {u"lan"_s});
    QCOMPARE(castle().groups.at(1).addresses.keys(), QStringList {u"lan"_s});
    QCOMPARE(proxmoxOf(castle().providers.value(u"home"_s)).bridges.keys(), QStringList {u"lan"_s});
    QVERIFY(m_workspace->session.diagnostics().size() == 1); // the endpoint

    const QRectF counter = canvas()->items()->find(u"groups.worker"_s)->counterArea();
    QTest::mouseClick(
        quick(), Qt::LeftButton, {}, inView({counter.right() - 12, counter.center().y()}));
    QCOMPARE(castle().groups.at(1).count, 4);

    const QString last = machinePath(u"worker"_s, u"worker-4"_s);
    QTest::mouseClick(quick(), Qt::LeftButton, {}, at(last));
    QCOMPARE(m_workspace->selection.current(), last);
    m_actions->action(u"edit.delete"_s)->trigger();
    QCOMPARE(castle().groups.at(1).count, 3);
    QTest::mouseClick(quick(), Qt::LeftButton, {}, at(u"groups.worker"_s, {0, -30}));
    m_actions->action(u"edit.duplicate"_s)->trigger();
    QCOMPARE(castle().groups.at(2).key, u"worker2"_s);

    QUndoStack *stack = m_workspace->session.undoStack();
    QCOMPARE(stack->count(), 10);
    for (int step = 0; step < stack->count(); ++step) {
        QVERIFY(!stack->text(step).isEmpty());
    }
    while (stack->canUndo()) {
        stack->undo();
    }
    QCOMPARE(m_workspace->session.text(), empty);
}

void TestDrawing::byKeyboard()
{
    const QByteArray empty = m_workspace->session.text();
    tile(u"host"_s)->setFocus();
    press(Qt::Key_Return);
    tile(u"controlPlanes"_s)->setFocus();
    press(Qt::Key_Space);
    tile(u"workers"_s)->setFocus();
    press(Qt::Key_Return);
    tile(u"network"_s)->setFocus();
    press(Qt::Key_Return);
    QCOMPARE(castle().groups.size(), 2);
    QVERIFY(m_workspace->session.change(test::unplugging(castle())));

    quick()->setFocus();
    m_workspace->selection.clear();
    press(Qt::Key_Tab);
    QCOMPARE(m_workspace->selection.current(), hostPath(kPve));
    press(Qt::Key_Tab);
    QCOMPARE(m_workspace->selection.current(), u"groups.controlplane"_s);
    press(Qt::Key_C);
    QVERIFY(canvas()->gestures()->isActive());
    QVERIFY(canvas()->gestures()->isAccepted());
    press(Qt::Key_Return);
    QCOMPARE(castle().groups.at(0).addresses.keys(), QStringList {u"lan"_s});
    press(Qt::Key_Plus);
    QCOMPARE(castle().groups.at(0).count, 4);
    press(Qt::Key_Minus);
    QCOMPARE(castle().groups.at(0).count, 3);

    m_workspace->selection.select(machinePath(u"controlplane"_s, u"controlplane-1"_s));
    press(Qt::Key_Right);
    QCOMPARE(m_workspace->selection.current(), machinePath(u"controlplane"_s, u"controlplane-2"_s));
    press(Qt::Key_Delete);
    QVERIFY(castle().groups.at(0).overrides.value(2).absent);

    m_workspace->selection.select(u"groups.worker"_s);
    press(Qt::Key_D, Qt::ControlModifier);
    QCOMPARE(m_workspace->selection.current(), u"groups.worker2"_s);
    m_workspace->selection.select(hostPath(kPve));
    press(Qt::Key_D, Qt::ControlModifier);
    QCOMPARE(castle().hosts().size(), 2);
    m_workspace->selection.select(u"groups.worker2"_s);
    press(Qt::Key_H);
    press(Qt::Key_Escape);
    QVERIFY(!canvas()->gestures()->isActive());
    press(Qt::Key_H);
    press(Qt::Key_Return);
    QCOMPARE(castle().groups.at(2).hosts, QList<HostRef> {kPve2});
    press(Qt::Key_A, Qt::ControlModifier);
    QVERIFY(m_workspace->selection.paths().size() > 5);

    QSignalSpy inspector(m_bench->canvas(), &CanvasView::inspectorWanted);
    press(Qt::Key_Return);
    QCOMPARE(inspector.count(), 1);
    press(Qt::Key_Return); // not on Remove
    QCOMPARE(castle().groups.size(), 3);

    QUndoStack *stack = m_workspace->session.undoStack();
    while (stack->canUndo()) {
        stack->undo();
    }
    QCOMPARE(m_workspace->session.text(), empty);
}

void TestDrawing::aDropSaysWhyItDoesNotGo()
{
    open(test::sampleCastleText());
    const QByteArray before = m_workspace->session.text();
    dragTile(u"workers"_s, at(u"components.longhorn"_s));
    const CanvasGestures *gesture = canvas()->gestures();
    QVERIFY(gesture->isActive());
    QVERIFY(!gesture->isAccepted());
    QVERIFY(gesture->targetArea().isNull());
    QVERIFY(!gesture->message().isEmpty());
    QVERIFY(
        gesture->dimmedAreas().contains(canvas()->items()->find(u"components.longhorn"_s)->area));
    QVERIFY(!gesture->dimmedAreas().contains(canvas()->items()->find(hostPath(kPve))->area));
    dragTile(u"workers"_s, at(machinePath(u"worker"_s, u"worker-1"_s)));
    QVERIFY(gesture->isAccepted());
    QCOMPARE(gesture->targetArea(), canvas()->items()->find(hostPath(kPve))->area);
    dropTile(u"workers"_s, at(u"components.longhorn"_s));
    QVERIFY(!gesture->isActive());
    QCOMPARE(m_workspace->session.text(), before);
}

void TestDrawing::escapeLeavesNothingBehind()
{
    const QPoint middle = quick()->rect().center();
    tile(u"host"_s)->setFocus();
    dragTile(u"host"_s, middle);
    QVERIFY(canvas()->gestures()->isActive());
    QTest::keyClick(tile(u"host"_s), Qt::Key_Escape);
    QVERIFY(!canvas()->gestures()->isActive());
    QTest::mouseRelease(tile(u"host"_s), Qt::LeftButton, {}, QPoint(400, 0));
    QVERIFY(castle().hosts().isEmpty());
    QCOMPARE(m_workspace->session.undoStack()->count(), 0);
}

void TestDrawing::aRightClickLeavesNothingBehind()
{
    dragTile(u"host"_s, quick()->rect().center());
    QTest::mousePress(tile(u"host"_s), Qt::RightButton);
    QVERIFY(!canvas()->gestures()->isActive());
    QTest::mouseRelease(tile(u"host"_s), Qt::RightButton);
    QTest::mouseRelease(tile(u"host"_s), Qt::LeftButton, {}, QPoint(400, 0));
    QVERIFY(castle().hosts().isEmpty());
}

void TestDrawing::aMenuDuringADragEndsTheDrag()
{
    open(test::sampleCastleText());
    const auto askForMenu = [this] {
        QContextMenuEvent event(
            QContextMenuEvent::Mouse, {}, m_bench->canvas()->mapToGlobal(QPoint(100, 100)));
        QApplication::sendEvent(m_bench->canvas(), &event);
        return m_bench->findChild<QMenu *>(u"canvasMenu"_s);
    };
    const QPoint from = at(machinePath(u"worker"_s, u"worker-2"_s));
    QTest::mousePress(quick(), Qt::LeftButton, {}, from);
    QTest::mouseMove(quick(), from + QPoint(30, 0));
    QVERIFY(canvas()->gestures()->isActive());
    QVERIFY(askForMenu() == nullptr);
    QVERIFY(!canvas()->gestures()->isActive());
    QTest::mouseRelease(quick(), Qt::LeftButton, {}, from + QPoint(30, 0));

    const QPoint network = at(u"networks.lan"_s);
    QTest::mousePress(quick(), Qt::LeftButton, {}, network);
    QTest::mouseMove(quick(), network + QPoint(60, 0));
    QVERIFY(canvas()->isDragging());
    const QStringList selected = m_workspace->selection.paths();
    quick()->setFocus();
    press(Qt::Key_Escape);
    QVERIFY(!canvas()->isDragging());
    QCOMPARE(m_workspace->selection.paths(), selected); // that takes another Escape
    QTest::mouseRelease(quick(), Qt::LeftButton, {}, network + QPoint(60, 0));
    QCOMPARE(m_workspace->session.undoStack()->count(), 0);

    QMenu *menu = askForMenu(); // nothing is going on now
    QVERIFY(menu != nullptr);
    menu->close();
}

void TestDrawing::draggedMachinesArePlaced()
{
    open(test::sampleCastleText());
    tile(u"host"_s)->click();
    canvas()->update();
    canvas()->zoomToFit();
    drag(at(machinePath(u"worker"_s, u"worker-2"_s)), at(hostPath(kPve2)));
    QCOMPARE(castle().groups.at(1).overrides.value(2).host, std::optional(kPve2));
    canvas()->zoomToFit();
    drag(at(u"groups.controlplane"_s, {0, -30}), at(hostPath(kPve2)));
    QCOMPARE(castle().groups.at(0).hosts, QList<HostRef> {kPve2});
}

void TestDrawing::aConnectorConnects()
{
    open(test::sampleCastleText());
    tile(u"network"_s)->click();
    canvas()->update();
    canvas()->zoomToFit();
    const QString machine = machinePath(u"worker"_s, u"worker-2"_s);
    const double toEdge = canvas()->items()->find(machine)->area.height() / 2;
    drag(at(machine, {0, toEdge}), at(u"networks.lan2"_s));
    QCOMPARE(castle().groups.at(1).addresses.keys(), (QStringList {u"lan"_s, u"lan2"_s}));
}

void TestDrawing::aBandSelects()
{
    open(test::sampleCastleText());
    const QRectF bounds = canvas()->bounds();
    const CanvasViewport *viewport = canvas()->viewport();
    const QPoint from = viewport->toView(bounds.topLeft() - QPointF(8, 8)).toPoint();
    const QPoint to = viewport->toView(bounds.bottomRight() + QPointF(4, 4)).toPoint();
    drag(from, to);
    const QStringList selected = m_workspace->selection.paths();
    for (const QString &path :
        {hostPath(kPve), u"groups.worker"_s, u"networks.lan"_s, u"components.longhorn"_s}) {
        QVERIFY2(selected.contains(path), qPrintable(path));
    }
    QCOMPARE(m_workspace->session.undoStack()->count(), 0);
}

void TestDrawing::findsItems()
{
    open(test::sampleCastleText());
    m_actions->action(u"edit.find"_s)->trigger();
    auto *field = m_bench->findChild<QLineEdit *>(u"itemFinderText"_s);
    const auto *count = m_bench->findChild<QLabel *>(u"itemFinderCount"_s);
    QTRY_VERIFY(field->hasFocus());
    const auto find = [&](const QString &text) {
        field->selectAll();
        QTest::keyClicks(field, text);
        return m_workspace->selection.current();
    };
    const QString second = machinePath(u"worker"_s, u"worker-2"_s);
    QCOMPARE(find(u"WORKER-2"_s), second);
    QCOMPARE(find(u"192.168.1.156"_s), second);
    QCOMPARE(find(u"421"_s), second); // its VMID
    QCOMPARE(find(u"worker-"_s), machinePath(u"worker"_s, u"worker-1"_s));
    QCOMPARE(count->text(), u"1 of 3"_s);
    QTest::keyClick(field, Qt::Key_Return);
    QCOMPARE(m_workspace->selection.current(), second);
    QTest::keyClick(field, Qt::Key_Return, Qt::ShiftModifier);
    QTest::keyClick(field, Qt::Key_Return, Qt::ShiftModifier);
    QCOMPARE(m_workspace->selection.current(), machinePath(u"worker"_s, u"worker-3"_s));
    canvas()->viewport()->centerOn({9000, 9000});
    QTest::keyClick(field, Qt::Key_Return);
    const CanvasItem *first = canvas()->items()->find(machinePath(u"worker"_s, u"worker-1"_s));
    QVERIFY(canvas()->viewport()->visibleArea().contains(first->area));
    QCOMPARE(find(u"nowhere"_s), QString());
    QCOMPARE(count->text(), u"none"_s);
    QTest::keyClick(field, Qt::Key_Escape);
    QVERIFY(!field->isVisible());
    QVERIFY(quick()->hasFocus());
}

void TestDrawing::tilesSayWhyTheyCannotBeUsed()
{
    open(test::sampleCastleText());
    QVERIFY(!tile(u"longhorn"_s)->isEnabled());
    QVERIFY(tile(u"longhorn"_s)->toolTip().contains(u"already"_s));
    QVERIFY(tile(u"workers"_s)->isEnabled());
    m_workspace->session.replaceText("kind: [\n");
    QVERIFY(!tile(u"workers"_s)->isEnabled());
    m_workspace->session.undoStack()->undo();
    QVERIFY(tile(u"workers"_s)->isEnabled());
}

void TestDrawing::duplicatesWhatIsSelectedInOneStep()
{
    open(test::sampleCastleText());
    m_workspace->selection.set({hostPath(kPve), u"groups.worker"_s});
    m_actions->action(u"edit.duplicate"_s)->trigger();
    QCOMPARE(castle().groups.size(), 3);
    QCOMPARE(castle().hosts().size(), 2);
    QCOMPARE(m_workspace->selection.paths(), (QStringList {hostPath(kPve2), u"groups.worker2"_s}));
    QCOMPARE(m_workspace->session.undoStack()->count(), 1);
}

void TestDrawing::theMenuHasAllCommands()
{
    open(test::sampleCastleText());
    m_workspace->selection.select(u"groups.worker"_s);
    QContextMenuEvent event(QContextMenuEvent::Keyboard, {}, QPoint(100, 100));
    QApplication::sendEvent(m_bench->canvas(), &event);
    auto *menu = m_bench->findChild<QMenu *>(u"canvasMenu"_s);
    QVERIFY(menu != nullptr);
    for (const QString &id : CanvasCommands::ids()) {
        QVERIFY(id.isEmpty() || menu->actions().contains(m_actions->action(id)));
    }
    QVERIFY(m_actions->action(u"edit.countUp"_s)->isEnabled());
    m_workspace->selection.select(u"networks.lan"_s);
    QVERIFY(!m_actions->action(u"edit.countUp"_s)->isEnabled());
    menu->close();
}

void TestDrawing::aHostLiesWhereItWasDropped()
{
    openHomeLab();
    const QString first = u"providers.home.hosts.pve1"_s;
    dropTile(u"host"_s, inView(area(first).topRight() + QPointF(8, 20)));
    QVERIFY(area(first).right() < area(hostPath(kPve)).left());
    QVERIFY(area(hostPath(kPve)).right() < area(hostPath(kPve2)).left());

    quick()->setFocus();
    press(Qt::Key_Left, Qt::ControlModifier);
    QVERIFY(area(hostPath(kPve)).right() < area(first).left());
}

void TestDrawing::droppedThingsLieWhereAPersonArranges()
{
    openHomeLab();
    const QPointF free(area(u"components.traefik"_s).center().x() + 10,
        area(u"components.monitoring"_s).center().y());
    dropTile(u"metrics"_s, inView(free));
    QVERIFY((area(u"components.metricsServer"_s).center() - free).manhattanLength() <= 30);

    dropTile(u"network"_s, inView(area(u"networks.storage"_s).topLeft()));
    QVERIFY(area(u"networks.lan"_s).top() < area(u"networks.lan2"_s).top());
    QVERIFY(area(u"networks.lan2"_s).top() < area(u"networks.storage"_s).top());
}

QTEST_MAIN(TestDrawing)

} // namespace tst_drawing

#include "tst_drawing.moc"
