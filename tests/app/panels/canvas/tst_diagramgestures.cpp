// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/app/panels/canvas/drawingstage.h"
#include "tests/support/sample.h"
#include "tests/support/timeouts.h"

#include <QClipboard>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>

namespace tst_diagramgestures {

using namespace castello;
using namespace Qt::StringLiterals;

/// Lines, renaming, the clipboard, notes and frames, on the three-host example.
class TestDiagramGestures : public QObject, test::DrawingStage
{
    Q_OBJECT
private Q_SLOTS:
    void init() { openWindow(); }
    void cleanup() { closeWindow(); }

    void aBandOverMachinesSparesTheirGroup()
    {
        openHomeLab();
        const QString last = machinePath(u"cp"_s, u"cp-2"_s);
        drag(inView(area(u"groups.cp"_s).topLeft() - QPointF(6, 6)),
            inView({area(last).right(), area(u"groups.cp"_s).bottom() + 4}));
        QCOMPARE(
            m_workspace->selection.paths(), (QStringList {machinePath(u"cp"_s, u"cp-1"_s), last}));
    }

    void aRefusedLineSaysWhy()
    {
        openHomeLab();
        const QRectF traefik = area(u"components.traefik"_s);
        QTest::mousePress(
            quick(), Qt::LeftButton, {}, inView({traefik.right(), traefik.center().y()}));
        QTest::mouseMove(quick(), at(u"components.longhorn"_s));
        QVERIFY(canvas()->gestures()->isLine() && !canvas()->gestures()->isAccepted());
        QVERIFY(canvas()->gestures()->message().contains(u"routes a host name"));
        QTest::mouseRelease(quick(), Qt::LeftButton, {}, at(u"components.longhorn"_s));
        QCOMPARE(m_workspace->session.undoStack()->count(), 0);
    }

    void aLineAsksForItsValues()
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
        QVERIFY(
            size->isVisible() && !m_bench->findChild<QLabel *>(u"linkError"_s)->text().isEmpty());
        size->setText(u"2 GiB"_s);
        QTest::keyClick(size, Qt::Key_Return);
        QVERIFY((castle().apps.value(u"blog"_s).volumes.value(u"data"_s)
            == AppVolume {Mebibytes {2048}, u"/data"_s, AccessMode::ReadWriteMany}));
        QCOMPARE(m_workspace->session.undoStack()->count(), 1);
    }

    void deletingALineRemovesItsSetting()
    {
        openHomeLab();
        const QRectF blog = area(u"apps.blog"_s);
        QTest::mouseClick(
            quick(), Qt::LeftButton, {}, inView({blog.left() - 60, blog.center().y()}));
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

    void renamesInPlace()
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

    void copiesIntoAnotherCastle()
    {
        openHomeLab();
        const App wiki = castle().apps.value(u"wiki"_s);
        m_workspace->selection.set({u"apps.wiki"_s, hostPath(m_pve2)});
        quick()->setFocus();
        press(Qt::Key_X, Qt::ControlModifier);
        QVERIFY(!castle().apps.contains(u"wiki"_s) && castle().hosts().contains(m_pve2));
        QVERIFY(QGuiApplication::clipboard()->text().contains(u"mountPath: /storage"));

        open(test::sampleCastleText());
        press(Qt::Key_V, Qt::ControlModifier);
        QVERIFY(castle().apps.value(u"wiki"_s) == wiki);
        QVERIFY(!hasErrors(m_workspace->session.diagnostics()));
        QCOMPARE(m_workspace->session.undoStack()->count(), 1);
    }

    void notesAndFramesAreStepsOfUndo()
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

private:
    const HostRef m_pve2 {u"home"_s, u"pve2"_s};
};

QTEST_MAIN(TestDiagramGestures)

} // namespace tst_diagramgestures

#include "tst_diagramgestures.moc"
