// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What is seen without zooming or scrolling, and that it stays where it is.
#include "model/edit/newcastle.h"
#include "qml/diagram/drawing/drawscene.h"
#include "qml/theme/theme.h"
#include "tests/support/canvasstage.h"
#include "tests/support/files.h"
#include "tests/support/places.h"
#include "tests/support/sample.h"

#include <QTest>

namespace tst_firstview {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

const QString kWorker = u"groups.worker.machines.worker-1"_s;

struct TextSizes : Surface
{
    void box(const QRectF &, double, const QColor &, const Stroke &) override { }
    void line(const QList<QPointF> &, const Stroke &) override { }
    void shape(const QPainterPath &, const QColor &, const Stroke &) override { }
    void icon(const QRectF &, const QString &, const QColor &) override { }
    void text(const QRectF &,
        const QString &text,
        Lettering lettering,
        const QColor &,
        Qt::AlignmentFlag) override
    {
        sizes[text] = lettering.size;
    }
    QHash<QString, double> sizes;
};

} // namespace

class TestFirstView : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void enterBeginsAnEmptyCastle()
    {
        CanvasStage stage(newCastleText(u"mine"_s));
        stage.widget.show();
        stage.widget.rootObject()->forceActiveFocus();
        QTest::keyClick(&stage.widget, Qt::Key_Return);
        QCOMPARE(machinesOf(stage.session.castle()).size(), 5);
        QVERIFY(stage.session.diagnostics().isEmpty());
    }

    void everyNameIsReadableAfterFit_data()
    {
        QTest::addColumn<QSize>("size"); // of the canvas in such a window
        QTest::addRow("1366x768") << QSize(860, 620);
        QTest::addRow("1920x1080") << QSize(1400, 930);
    }

    void everyNameIsReadableAfterFit()
    {
        QFETCH(const QSize, size);
        CanvasStage stage(contentOf(sourcePath(u"resources/samples/homelab.castle.yaml"_s)), size);
        stage.widget.show();
        QVERIFY(stage.model.viewport()->visibleArea().contains(stage.model.bounds()));
        const double zoom = stage.model.viewport()->zoom();
        TextSizes texts;
        drawScene(texts, stage.model.scene(), {.zoom = zoom});
        for (const CanvasItem &item : stage.model.items()->items()) {
            const bool isPill = item.shape == CanvasLook::Shape::Endpoint;
            QVERIFY2(texts.sizes.value(item.title) * zoom >= (isPill ? 7 : 10),
                qPrintable(
                    u"%1: %2 px"_s.arg(item.title).arg(texts.sizes.value(item.title) * zoom)));
        }
    }

    void aFittedDiagramIsCentredAndClearOfTheZoomBar_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addRow("Design") << QSize(920, 810);
        QTest::addRow("Operate") << QSize(960, 590);
        QTest::addRow("Operate at 1366x768") << QSize(910, 460);
        QTest::addRow("narrow") << QSize(620, 380);
    }

    void aFittedDiagramIsCentredAndClearOfTheZoomBar()
    {
        QFETCH(const QSize, size);
        CanvasStage stage(contentOf(sourcePath(u"resources/samples/homelab.castle.yaml"_s)), size);
        stage.widget.show();
        const CanvasViewport *viewport = stage.model.viewport();
        const QRectF diagram(viewport->toView(stage.model.bounds().topLeft()),
            viewport->toView(stage.model.bounds().bottomRight()));
        const QQuickItem *bar = stage.item(u"zoomBar"_s);
        QVERIFY(!bar->mapRectToScene(bar->boundingRect()).intersects(diagram));
        QCOMPARE_LE(std::abs(diagram.center().x() - size.width() / 2.0), 1.0);
    }

    void movesNothingUnderThePointer()
    {
        CanvasStage stage(sampleCastleText());
        stage.widget.show();
        stage.selection.select(u"groups.worker"_s);
        const QPointF origin = stage.model.viewport()->toView({});
        for (int more = 0; more < 9; ++more) {
            stage.model.stepGroup(u"groups.worker"_s, 1);
            stage.model.update();
        }
        stage.widget.resize(1280, 500); // a dock opens
        QCOMPARE(stage.model.viewport()->toView({}), origin);
        QCOMPARE(stage.model.viewport()->zoom(), 1.0);
    }

    void scrollsByTheWheelAndZoomsWithCtrl_data()
    {
        QTest::addColumn<bool>("wheelZooms");
        QTest::addRow("default") << false;
        QTest::addRow("the other way") << true;
    }
    void scrollsByTheWheelAndZoomsWithCtrl()
    {
        QFETCH(const bool, wheelZooms);
        CanvasViewport viewport;
        viewport.setWheelZooms(wheelZooms);
        viewport.turnWheel({}, {0, 120}, {}, wheelZooms ? Qt::ControlModifier : Qt::NoModifier);
        viewport.turnWheel({}, {0, 120}, {}, Qt::ShiftModifier);
        viewport.turnWheel({}, {0, 8}, {0, 5}, Qt::NoModifier); // a touchpad
        QCOMPARE(viewport.toView({}), QPointF(60, 65));
        viewport.turnWheel({}, {0, 120}, {}, wheelZooms ? Qt::NoModifier : Qt::ControlModifier);
        QVERIFY(viewport.zoom() > 1);
    }

    void showsTroubleAtEveryZoom_data()
    {
        QTest::addColumn<double>("zoom");
        for (const double zoom : {0.05, 0.3, 0.6, 1.0, 4.0}) {
            QTest::addRow("%g", zoom) << zoom;
        }
    }
    void showsTroubleAtEveryZoom()
    {
        QFETCH(const double, zoom);
        CanvasStage stage(sampleCastleText());
        stage.widget.show();
        stage.model.viewport()->zoomTo(zoom);
        stage.model.viewport()->centerOn(stage.model.items()->find(kWorker)->area.center());
        const QRect card(stage.pointOn(kWorker, {}),
            (stage.model.items()->find(kWorker)->area.size() * zoom).toSize());
        const auto red = [&] {
            return pixelsLike(stage.widget.grabFramebuffer(),
                card.adjusted(-8, -8, 8, 8),
                Theme::instance()->error());
        };
        const int before = red();
        const Castle castle = stage.session.castle();
        HealthItem down {HealthKind::Machine, u"worker"_s};
        down.state = HealthState::Failed;
        down.items = {kWorker};
        stage.live.publish({{}, troubleStates({down}, castle), 1});
        stage.model.update();
        QVERIFY(red() > before + 20);
        QVERIFY(stage.item(u"attention"_s)->isVisible());
    }

    void drawsIconsWholeWhenZoomedIn()
    {
        CanvasStage stage(sampleCastleText());
        stage.widget.show();
        stage.model.viewport()->zoomTo(3);
        const auto areaOfPlus = [&stage] {
            (void)stage.widget.grabFramebuffer();
            const QQuickItem *plus = stage.item(u"more.worker"_s);
            return plus->mapRectToScene(plus->boundingRect());
        };
        stage.model.viewport()->centerOn(
            stage.model.items()->find(u"groups.worker"_s)->area.center());
        const QRect middle = QRect(-4, -4, 8, 8).translated(areaOfPlus().center().toPoint());
        stage.model.viewport()->panBy(QPoint(600, 400) - middle.center());
        const QImage image = stage.widget.grabFramebuffer();
        QVERIFY(pixelsLike(image, {596, 396, 8, 8}, Theme::instance()->surface())
            < 32); // its strokes cross there
    }
};

QTEST_MAIN(TestFirstView)

} // namespace tst_firstview

#include "tst_firstview.moc"
