// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/layout/metrics.h"
#include "qml/diagram/layout/router.h"

#include <algorithm>

namespace castello::test {

inline bool isOnEdge(const QPointF &point, const QRectF &area)
{
    return area.contains(point) && !area.adjusted(0.1, 0.1, -0.1, -0.1).contains(point);
}

inline QString faultOfItem(const Scene &scene, const CanvasItem &item)
{
    using namespace Qt::StringLiterals;
    using enum CanvasLook::Shape;
    for (const CanvasItem &other : scene.items) {
        const bool mustBeApart
            = (item.isCard() && other.isCard()) || (item.shape == Host && other.shape == Host);
        if (&item != &other && mustBeApart && item.area.intersects(other.area)) {
            return u"overlaps "_s + other.key;
        }
    }
    if (item.shape == Machine && !scene.find(item.container)->area.contains(item.area)) {
        return u"is outside its host"_s;
    }
    if (item.shape == Service
        && item.area.intersects(scene.find(kKubernetesKey)->area)
            == (item.cell.row == Cell::kOutside)) {
        return u"is on the wrong side of the Kubernetes frame"_s;
    }
    const bool hasHeading = item.shape == Machine || item.shape == Service || item.shape == Host
        || item.shape == Balancer;
    const double room = item.shape == Network
        ? item.extent.width()
        : item.area.width() - (hasHeading ? kTextInset + kMarkRoom : 14);
    const bool isCut
        = textWidth(item.title, item.shape == Endpoint ? kLabelText : kNameText) > room;
    return isCut && item.shape != Note && item.shape != Area ? u"has no room for its name"_s
                                                             : QString();
}

inline QString faultOfLine(const Scene &scene, const SceneLine &line)
{
    using namespace Qt::StringLiterals;
    const CanvasItem &to = scene.items.at(line.to);
    const QPointF end = line.points.last();
    const bool arrives = to.shape == CanvasLook::Shape::Network
        ? to.area.contains(end) && end.y() == to.area.center().y()
        : isOnEdge(end, to.area);
    if (!isOnEdge(line.points.first(), scene.items.at(line.from).area) || !arrives) {
        return u"does not end at its items"_s;
    }
    for (qsizetype i = 1; i < line.points.size(); ++i) {
        const QPointF step = line.points.at(i) - line.points.at(i - 1);
        if ((step.x() == 0) == (step.y() == 0)) {
            return u"is not right-angled"_s;
        }
        const QRectF segment = areaOfSegment(line.points.at(i - 1), line.points.at(i), 0.5);
        for (const CanvasItem &item : scene.items) {
            if (item.isCard()
                && (item.area.adjusted(1, 1, -1, -1).intersects(segment)
                    || item.area.intersects(line.labelArea))) {
                return u"crosses "_s + item.key;
            }
        }
    }
    return {};
}

/// The first thing that is untidy; empty if there is none.
inline QString firstFault(const Scene &scene)
{
    for (const CanvasItem &item : scene.items) {
        if (const QString fault = faultOfItem(scene, item); !fault.isEmpty()) {
            return item.key + u' ' + fault;
        }
    }
    for (const SceneLine &line : scene.lines) {
        if (const QString fault = faultOfLine(scene, line); !fault.isEmpty()) {
            return QStringLiteral("%1 > %2 %3")
                .arg(scene.items.at(line.from).key, scene.items.at(line.to).key, fault);
        }
    }
    return {};
}

/// `FROM > TO` of each line, sorted.
inline QStringList linesOf(const Scene &scene)
{
    QStringList lines;
    for (const SceneLine &line : scene.lines) {
        lines.append(QStringLiteral("%1 > %2").arg(
            scene.items.at(line.from).key, scene.items.at(line.to).key));
    }
    lines.sort();
    return lines;
}

} // namespace castello::test
