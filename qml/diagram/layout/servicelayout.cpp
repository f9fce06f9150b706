// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/layout/servicelayout.h"

#include "qml/diagram/layout/freeplace.h"
#include "qml/diagram/layout/metrics.h"

#include <algorithm>

namespace castello {

namespace {

constexpr double kFrameTop = 88;
constexpr double kFrameInset = 28;
constexpr double kFrameFooter = 32;
constexpr double kFirstRow = kFrameTop + 32;
constexpr double kRowPitch = 100;
constexpr double kColumnGap = 40;
constexpr double kSmallestService = 212; ///< so that most names keep their icon from afar
constexpr double kSmallestWorkload = 300;
constexpr double kTrunkGap = 36; ///< from the applications to the line that comes down from Flux

bool isWorkload(const CanvasItem &item)
{
    return item.cell.row == Cell::kWorkloads;
}

/// The automatic places: columns, and between the first and Flux's line a stack of applications.
void placeInCells(const QList<CanvasItem *> &services, const Scene &scene)
{
    QMap<int, double> widths; // by column
    double stackWidth = 0;
    for (const CanvasItem *item : services) {
        double &width = isWorkload(*item) ? stackWidth : widths[item->cell.column];
        width = std::max(
            {width, cardWidth(*item), isWorkload(*item) ? kSmallestWorkload : kSmallestService});
    }
    double labelRoom = kColumnGap;
    QHash<const CanvasItem *, double> heights;
    for (const SceneLine &line : scene.lines) {
        if (isWorkload(scene.items.at(line.to)) && line.end.side == Qt::LeftEdge) {
            labelRoom = std::max(labelRoom, lineLabelWidth(line.label) + 52);
        } else if (!line.lane && isWorkload(scene.items.at(line.from))) {
            heights[&scene.items.at(line.from)] = line.start.offset.value_or(0) + kFirstPort;
        }
    }
    const double stackLeft = kFrameInset
        + (widths.contains(TrafficColumn) ? widths.value(TrafficColumn) + labelRoom : 0);

    QMap<int, double> lefts;
    double x = kFrameInset;
    for (const auto &[column, width] : widths.asKeyValueRange()) {
        if (column >= GitOpsColumn && stackWidth > 0) {
            x = std::max(x, stackLeft + stackWidth + kTrunkGap - width / 2);
            stackWidth
                = column == GitOpsColumn ? x + width / 2 - kTrunkGap - stackLeft : stackWidth;
        }
        lefts[column] = x;
        x += width + kColumnGap;
    }

    double y = kFirstRow + kRowPitch;
    for (CanvasItem *item : services) {
        const auto [column, row] = item->cell;
        if (isWorkload(*item)) {
            item->area = {stackLeft, y, stackWidth, std::max(kCardHeight, heights.value(item))};
            y = item->area.bottom() + kStackGap;
        } else {
            item->area = {lefts.value(column),
                row == Cell::kOutside ? 0 : kFirstRow + (row - 1) * kRowPitch,
                widths.value(column),
                kCardHeight};
        }
    }
}

/// Where the top left corner of a card may be: above the Kubernetes frame, or inside it.
QRectF allowedCorners(const CanvasItem &item)
{
    constexpr double kFar = CanvasLayout::kLargestCoordinate;
    return item.cell.row == Cell::kOutside
        ? QRectF(QPointF(-kFar, -kFar), QPointF(2 * kFar, 0))
        : QRectF(QPointF(kFrameInset, kFrameTop + kFrameInset), QPointF(2 * kFar, 2 * kFar));
}

} // namespace

QRectF layOutServices(Scene &scene, const CanvasLayout &layout)
{
    QList<CanvasItem *> services;
    for (CanvasItem &item : scene.items) {
        if (item.shape == CanvasLook::Shape::Service) {
            services.append(&item);
        }
    }
    placeInCells(services, scene);

    // The user's places come first. Of the other cards, only those that are in the way move.
    QList<Occupant> taken;
    const auto settle = [&taken](CanvasItem *item) {
        item->area = nearestFreeArea({item->area, isWorkload(*item)}, taken, allowedCorners(*item));
        taken.append({item->area, isWorkload(*item)});
    };
    QList<CanvasItem *> automatic;
    for (CanvasItem *item : std::as_const(services)) {
        if (const auto place = layout.positions.constFind(item->key);
            place != layout.positions.cend()) {
            item->area.moveTopLeft(*place);
            settle(item);
        } else {
            automatic.append(item);
        }
    }
    std::ranges::stable_partition(automatic, [&taken](const CanvasItem *item) {
        return isClear({item->area, isWorkload(*item)}, taken);
    });
    std::ranges::for_each(automatic, settle);

    QRectF frame(0, kFrameTop, 2 * kFrameInset, kCardHeight + kFrameInset);
    for (const CanvasItem *item : std::as_const(services)) {
        if (item->cell.row != Cell::kOutside) {
            frame |= item->area.adjusted(0, 0, kFrameInset, kFrameFooter);
        } else if (!layout.positions.contains(item->key)) {
            frame.setRight(std::max(frame.right(), item->area.right() + kFrameInset));
        }
    }
    return frame;
}

} // namespace castello
