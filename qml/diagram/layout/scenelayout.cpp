// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/layout/scenelayout.h"

#include "qml/diagram/layout/freeplace.h"
#include "qml/diagram/layout/machinegrid.h"
#include "qml/diagram/layout/metrics.h"
#include "qml/diagram/layout/router.h"
#include "qml/diagram/layout/servicelayout.h"

namespace castello {

namespace {

QSizeF sizeOfNote(const CanvasNote &note)
{
    constexpr double kWidestText = 220;
    if (note.isFrame()) {
        return note.frameSize.expandedTo(
            {textWidth(note.text, kNameText) + 2 * kNoteInset, 3 * kGrid});
    }
    const QStringList lines = wrappedText(note.text, kNoteText, kWidestText);
    const double width
        = lines.size() > 1 ? kWidestText : std::max(textWidth(note.text, kNoteText), 2 * kGrid);
    return {width + 2 * kNoteInset,
        double(std::max<qsizetype>(lines.size(), 1)) * kNoteLine + 2 * kNoteInset};
}

/// A frame stays where it was put. A note makes way for cards and for the machines' lines.
void placeNotes(Scene &scene, const CanvasLayout &layout, const QRectF &machines)
{
    constexpr double kFar = 2 * CanvasLayout::kLargestCoordinate;
    QList<Occupant> taken;
    if (!machines.isEmpty()) {
        taken.append({machines});
    }
    for (CanvasItem &item : scene.items) {
        if (const auto note = layout.notes.constFind(item.key); note != layout.notes.cend()) {
            item.area = {layout.positions.value(item.key), sizeOfNote(*note)};
        }
        if (item.shape == CanvasLook::Shape::Note) {
            item.area = nearestFreeArea({item.area}, taken, {-kFar, -kFar, 2 * kFar, 2 * kFar});
        }
        if (item.isFree() && item.isCard()) { // notes are the last items
            taken.append({item.area});
        }
    }
}

} // namespace

void layOut(Scene &scene, const CanvasLayout &layout)
{
    constexpr double kSmallestWidth = 640;
    QRectF machines;
    if (const qsizetype index = scene.indexOf(kKubernetesKey); index >= 0) {
        QRectF frame = layOutServices(scene, layout);
        frame.setWidth(std::max({frame.width(),
            kSmallestWidth,
            textWidth(scene.items.at(index).title, kLabelText) + 2 * kGrid}));
        machines = layOutMachines(
            scene, layout, {frame.left(), frame.bottom() + kGrid, frame.width(), 0});
        frame.setRight(machines.right());
        scene.items[index].area = frame;
    }
    if (!layout.notes.isEmpty()) {
        placeNotes(scene, layout, machines);
    }
    routeArrows(scene);
}

} // namespace castello
