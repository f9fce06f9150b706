// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/canvas/canvasview.h"
#include "app/window/commands/canvascommands.h"
#include "app/window/workbench.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/support/files.h"
#include "tests/support/panels.h"
#include "tests/support/places.h"
#include "tests/support/sample.h"
#include "tests/support/timeouts.h"
#include "tests/support/unplugging.h"

#include <QAbstractButton>
#include <QClipboard>
#include <QDialog>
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
class TestDrawing : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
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
    void aBandOverMachinesSparesTheirGroup();
    void aRefusedLineSaysWhy();
    void aLineAsksForItsValues();
    void deletingALineRemovesItsSetting();
    void renamesInPlace();
    void copiesIntoAnotherCastle();
    void notesAndFramesAreStepsOfUndo();

private:
    [[nodiscard]] QAbstractButton *tile(const QString &id) const;
    [[nodiscard]] CanvasViewModel *canvas() const { return m_bench->canvas()->viewModel(); }
    [[nodiscard]] const Castle &castle() const { return m_workspace->session.castle(); }
    [[nodiscard]] QWidget *quick() const;
    [[nodiscard]] QPoint inView(const QPointF &scene) const
    {
        return canvas()->viewport()->toView(scene).toPoint();
    }
    [[nodiscard]] QRectF area(const QString &key) const
    {
        return canvas()->items()->find(key)->area;
    }
    void openHomeLab()
    {
        open(test::contentOf(test::sourcePath(u"resources/samples/homelab.castle.yaml"_s)));
    }
    /// Where an item of the scene is on the canvas; `offset` from its middle, in scene units.
    [[nodiscard]] QPoint at(const QString &key, const QPointF &offset = {}) const;
    void dragTile(const QString &id, const QPoint &to);
    void dropTile(const QString &id, const QPoint &to);
    void drag(const QPoint &from, const QPoint &to, Qt::KeyboardModifiers modifiers = {});
    void press(int key, Qt::KeyboardModifiers modifiers = {});
    void open(const QByteArray &text);

    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<ActionRegistry> m_actions;
    std::unique_ptr<Workbench> m_bench;
};

void TestDrawing::init()
{
    m_workspace = std::make_unique<Workspace>();
    m_actions = std::make_unique<ActionRegistry>();
    m_bench = std::make_unique<Workbench>(m_workspace.get(), m_actions.get());
    new CanvasCommands(m_workspace.get(), m_bench->canvas(), m_actions.get());
    m_bench->resize(1400, 860);
    m_bench->show();
    m_bench->activateWindow();
    QVERIFY(QTest::qWaitForWindowActive(m_bench.get()));
    QVERIFY(test::waitForPanels(m_bench.get()));
}

void TestDrawing::cleanup()
{
    m_bench.reset();
    m_actions.reset();
    m_workspace.reset();
}

QAbstractButton *TestDrawing::tile(const QString &id) const
{
    return m_bench->findChild<QAbstractButton *>(u"paletteTile."_s + id);
}

QWidget *TestDrawing::quick() const
{
    return m_bench->findChild<QWidget *>(u"canvasQuick"_s);
}

QPoint TestDrawing::at(const QString &key, const QPointF &offset) const
{
    canvas()->update();
    const CanvasItem *item = canvas()->items()->find(key);
    return item == nullptr ? QPoint(-1, -1)
                           : canvas()->viewport()->toView(item->area.center() + offset).toPoint();
}

void TestDrawing::dragTile(const QString &id, const QPoint &to)
{
    QAbstractButton *from = tile(id);
    const QPoint global = quick()->mapToGlobal(to);
    QTest::mousePress(from, Qt::LeftButton, {}, from->rect().center());
    QTest::mouseMove(from, from->rect().center() + QPoint(30, 0));
    QTest::mouseMove(from, from->mapFromGlobal(global));
}

void TestDrawing::dropTile(const QString &id, const QPoint &to)
{
    dragTile(id, to);
    QAbstractButton *from = tile(id);
    const QPoint global = quick()->mapToGlobal(to);
    QTest::mouseRelease(from, Qt::LeftButton, {}, from->mapFromGlobal(global));
    canvas()->update();
}

void TestDrawing::drag(const QPoint &from, const QPoint &to, Qt::KeyboardModifiers modifiers)
{
    QTest::mousePress(quick(), Qt::LeftButton, modifiers, from);
    // QTest::mouseMove knows no modifiers.
    for (const QPoint &point : {from + QPoint(15, 0), to}) {
        QMouseEvent move(QEvent::MouseMove,
            QPointF(point),
            quick()->mapToGlobal(QPointF(point)),
            Qt::NoButton,
            Qt::LeftButton,
            modifiers);
        QApplication::sendEvent(quick(), &move);
    }
    QTest::mouseRelease(quick(), Qt::LeftButton, modifiers, to);
    canvas()->update();
}

void TestDrawing::press(int key, Qt::KeyboardModifiers modifiers)
{
    QTest::keyClick(QApplication::focusWidget(), Qt::Key(key), modifiers);
    canvas()->update();
}

void TestDrawing::open(const QByteArray &text)
{
    m_workspace->session.start(text);
    canvas()->update();
    canvas()->zoomToFit();
}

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

void TestDrawing::aBandOverMachinesSparesTheirGroup()
{
    openHomeLab();
    const QString last = machinePath(u"cp"_s, u"cp-2"_s);
    drag(inView(area(u"groups.cp"_s).topLeft() - QPointF(6, 6)),
        inView({area(last).right(), area(u"groups.cp"_s).bottom() + 4}));
    QCOMPARE(m_workspace->selection.paths(), (QStringList {machinePath(u"cp"_s, u"cp-1"_s), last}));
}

void TestDrawing::aRefusedLineSaysWhy()
{
    openHomeLab();
    const QRectF traefik = area(u"components.traefik"_s);
    QTest::mousePress(quick(), Qt::LeftButton, {}, inView({traefik.right(), traefik.center().y()}));
    QTest::mouseMove(quick(), at(u"components.longhorn"_s));
    QVERIFY(canvas()->gestures()->isLine() && !canvas()->gestures()->isAccepted());
    QVERIFY(canvas()->gestures()->message().contains(u"routes a host name"));
    QTest::mouseRelease(quick(), Qt::LeftButton, {}, at(u"components.longhorn"_s));
    QCOMPARE(m_workspace->session.undoStack()->count(), 0);
}

void TestDrawing::aLineAsksForItsValues()
{
    openHomeLab();
    m_workspace->selection.select(u"apps.blog"_s);
    quick()->setFocus();
    press(Qt::Key_C);
    press(Qt::Key_Return); // only Longhorn takes it
    auto *size = m_bench->findChild<QLineEdit *>(u"linkSize"_s);
    QVERIFY(size != nullptr);
    size->setText(u"much"_s);
    QTest::keyClick(size, Qt::Key_Return);
    QVERIFY(size->isVisible() && !m_bench->findChild<QLabel *>(u"linkError"_s)->text().isEmpty());
    size->setText(u"2 GiB"_s);
    QTest::keyClick(size, Qt::Key_Return);
    QVERIFY((castle().apps.value(u"blog"_s).volumes.value(u"data"_s)
        == AppVolume {Mebibytes {2048}, u"/data"_s, AccessMode::ReadWriteMany}));
    QCOMPARE(m_workspace->session.undoStack()->count(), 1);
}

void TestDrawing::deletingALineRemovesItsSetting()
{
    openHomeLab();
    const QRectF blog = area(u"apps.blog"_s);
    QTest::mouseClick(quick(), Qt::LeftButton, {}, inView({blog.left() - 60, blog.center().y()}));
    quick()->setFocus();
    press(Qt::Key_Delete);
    QCOMPARE(castle().apps.value(u"blog"_s).host, QString());

    m_workspace->selection.select(u"apps.wiki"_s);
    press(Qt::Key_L);
    press(Qt::Key_L);
    QCOMPARE(m_workspace->selection.current(), u"apps.wiki.volumes.data"_s);
    press(Qt::Key_Delete);
    QVERIFY(castle().apps.value(u"wiki"_s).volumes.isEmpty());
    QCOMPARE(m_workspace->session.undoStack()->count(), 2);
}

void TestDrawing::renamesInPlace()
{
    openHomeLab();
    const QString machine = machinePath(u"worker"_s, u"worker-2"_s);
    m_workspace->selection.select(machine);
    quick()->setFocus();
    press(Qt::Key_F2);
    QTest::keyClicks(QApplication::focusWidget(), u"No name\r"_s);
    QCOMPARE(QApplication::focusWidget()->objectName(), u"nameEditor"_s); // refused
    press(Qt::Key_Escape);
    QCOMPARE(m_workspace->session.undoStack()->count(), 0);

    press(Qt::Key_F2);
    QTest::keyClicks(QApplication::focusWidget(), u"oak"_s);
    press(Qt::Key_Return);
    QCOMPARE(canvas()->items()->find(machine)->title, u"oak"_s);
    QCOMPARE(m_workspace->session.undoStack()->count(), 1);
    QVERIFY(quick()->hasFocus());
}

void TestDrawing::copiesIntoAnotherCastle()
{
    openHomeLab();
    const App wiki = castle().apps.value(u"wiki"_s);
    m_workspace->selection.set({u"apps.wiki"_s, hostPath(kPve2)});
    quick()->setFocus();
    press(Qt::Key_X, Qt::ControlModifier);
    QVERIFY(!castle().apps.contains(u"wiki"_s) && castle().hosts().contains(kPve2));
    QVERIFY(QGuiApplication::clipboard()->text().contains(u"mountPath: /storage"));

    open(test::sampleCastleText());
    press(Qt::Key_V, Qt::ControlModifier);
    QVERIFY(castle().apps.value(u"wiki"_s) == wiki);
    QVERIFY(!hasErrors(m_workspace->session.diagnostics()));
    QCOMPARE(m_workspace->session.undoStack()->count(), 1);
}

void TestDrawing::notesAndFramesAreStepsOfUndo()
{
    openHomeLab();
    const QByteArray text = m_workspace->session.text();
    const CanvasLayout &layout = m_workspace->session.layout();
    const QString frame = u"notes.1"_s;
    dropTile(u"frame"_s, at(u"apps.wiki"_s));
    QCOMPARE(canvas()->itemAt(area(u"apps.wiki"_s).center()), u"apps.wiki"_s);
    const QSizeF size = area(frame).size();
    drag(inView(area(frame).bottomRight() - QPointF(4, 4)),
        inView(area(frame).bottomRight() + QPointF(56, -4)));
    quick()->setFocus();
    press(Qt::Key_Down, Qt::ControlModifier | Qt::ShiftModifier);
    QCOMPARE(area(frame).size(), size + QSizeF(60, 20));
    press(Qt::Key_F2);
    QTest::keyClicks(QApplication::focusWidget(), u"Public\r"_s);
    QCOMPARE(layout.notes.value(frame).text, u"Public"_s);
    canvas()->layoutAutomatically();
    QVERIFY(layout.positions.contains(frame));

    press(Qt::Key_Delete);
    QVERIFY(layout == CanvasLayout());
    QCOMPARE(m_workspace->session.text(), text);
    QCOMPARE(m_workspace->session.undoStack()->count(), 5);
}

QTEST_MAIN(TestDrawing)

} // namespace tst_drawing

#include "tst_drawing.moc"
