// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/drawing/itemdrawer.h"

#include <QTest>

namespace tst_itemdrawer {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

/// Records where the text ends and where the round state mark begins.
struct MeasuringSurface : Surface
{
    void box(const QRectF &area, double radius, const QColor &, const Stroke &) override
    {
        boxes |= area;
        if (qFuzzyCompare(2 * radius, area.width())) {
            discLeft = area.left();
        }
    }
    void text(const QRectF &room,
        const QString &text,
        Lettering lettering,
        const QColor &,
        Qt::AlignmentFlag) override
    {
        textRight = std::max(textRight, room.left() + textWidth(text, lettering));
        texts.append(text);
    }
    void line(const QList<QPointF> &, const Stroke &) override { }
    void shape(const QPainterPath &, const QColor &, const Stroke &) override { }
    void icon(const QRectF &, const QString &, const QColor &) override { }

    QRectF boxes;
    double discLeft = 0;
    double textRight = 0;
    QStringList texts;
};

} // namespace

class TestItemDrawer : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aNameStaysClearOfItsStateMark()
    {
        CanvasItem card;
        card.shape = CanvasLook::Shape::Machine;
        card.title = u"controlplane-1"_s;
        card.state = ItemState::Running;
        card.area = QRectF(0, 0, 190, kCardHeight);
        for (const double zoom : {0.4, 0.47, 0.55}) {
            MeasuringSurface surface;
            const DrawOptions options {.zoom = zoom};
            ItemDrawer(surface, options).draw(card);
            QVERIFY(surface.textRight > 0);
            QCOMPARE_GE((surface.discLeft - surface.textRight) * zoom, 1.5);
        }
    }

    void theSelectionOfANetworkStaysClearOfItsLabels()
    {
        CanvasItem network;
        network.path = u"networks.lan"_s;
        network.shape = CanvasLook::Shape::Network;
        network.area = QRectF(0, -23, 800, 46);
        MeasuringSurface surface;
        const DrawOptions options {.zoom = 0.6, .selected = {network.path}};
        ItemDrawer(surface, options).drawSigns(network);
        QCOMPARE_GE(surface.boxes.width(), 800);
        QCOMPARE_LE(surface.boxes.height(), 16); // the labels are above the line
    }

    void aHostKeepsItsMetersInASmallWindowUnlessItsNameNeedsTheRoom()
    {
        CanvasItem host;
        host.shape = CanvasLook::Shape::Host;
        host.area = QRectF(0, 0, 310, 300);
        host.capacity.resize(2);
        host.capacity[0].isKnown = true;
        host.capacity[1].percent = 88;
        const auto showsMeters = [&host](const QString &name, double zoom) {
            host.title = name;
            MeasuringSurface surface;
            const DrawOptions options {.zoom = zoom};
            ItemDrawer(surface, options).draw(host);
            return surface.texts.contains(u"RAM") && surface.texts.contains(u"88 %");
        };
        QVERIFY(showsMeters(u"pve3"_s, 0.62));
        QVERIFY(showsMeters(u"pve3"_s, 0.47));
        QVERIFY(!showsMeters(u"pve-basement"_s, 0.47));
        QVERIFY(!showsMeters(u"pve3"_s, 0.3));
    }
};

QTEST_MAIN(TestItemDrawer)

} // namespace tst_itemdrawer

#include "tst_itemdrawer.moc"
