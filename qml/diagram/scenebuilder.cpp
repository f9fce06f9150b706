// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/scenebuilder.h"

#include "model/base/text.h"
#include "model/providers/porting.h"
#include "qml/diagram/content/machineitems.h"
#include "qml/diagram/content/networkitems.h"
#include "qml/diagram/content/problems.h"
#include "qml/diagram/content/serviceitems.h"
#include "qml/diagram/layout/scenelayout.h"
#include "qml/workspace/pendingedits.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

CanvasItem kubernetesFrame(const Castle &castle)
{
    CanvasItem item;
    item.key = kKubernetesKey;
    item.shape = CanvasLook::Shape::Area;
    item.hue = CanvasLook::Hue::Blue;
    item.title
        = u"Kubernetes %1  ·  Talos %2"_s.arg(castle.versions.kubernetes, castle.versions.talos);
    return item;
}

void addNotes(const CanvasLayout &layout, Scene &scene)
{
    for (const auto &[path, note] : layout.notes.asKeyValueRange()) {
        CanvasItem item;
        item.key = item.path = path;
        item.shape = note.isFrame() ? CanvasLook::Shape::Frame : CanvasLook::Shape::Note;
        item.hue = CanvasLook::Hue::Amber;
        item.icon = note.isFrame() ? u"frame"_s : u"note"_s;
        item.kindName = note.isFrame() ? Text::tr("Frame") : Text::tr("Note");
        item.title = note.text;
        scene.items.append(item);
    }
}

/// A failed step of a run has no symptom, because Health does not know it.
void addSymptoms(const LiveState &live, Scene &scene)
{
    if (live.snapshot().symptoms.isEmpty()) {
        return;
    }
    for (CanvasItem &item : scene.items) {
        if (live.troubleOf(item.path) == item.state) {
            item.symptom = live.snapshot().symptoms.value(item.path);
        }
    }
}

/// Trouble and the progress of a run are more important than an edit.
void markPendingEdits(const SceneInput &input, Scene &scene)
{
    const QMap<QString, PendingEdit> edits = pendingEdits(input.castle, input.live);
    if (edits.isEmpty()) {
        return;
    }
    for (CanvasItem &item : scene.items) {
        const auto edit = edits.constFind(item.key);
        if (edit == edits.cend() || isTrouble(item.state) || item.state == ItemState::Leaving) {
            continue;
        }
        item.state = edit->state;
        item.remark = item.remark.isEmpty() ? edit->change : item.remark;
        if (!edit->change.isEmpty()) {
            item.lines.append(edit->change);
        }
    }
}

} // namespace

Scene buildScene(const SceneInput &input)
{
    const Castle there = castleAt(input.castle, input.live.cloud());
    Scene scene;
    addServices(input, there, scene);
    const QList<DrawnMachine> machines = addMachines(input, there, scene);
    addNetworks(input, there, machines, scene);
    if (!scene.items.isEmpty()) {
        scene.items.append(kubernetesFrame(there));
    }
    addNotes(input.layout, scene);
    addSymptoms(input.live, scene);
    markPendingEdits(input, scene);
    markProblems(input.diagnostics, scene);
    layOut(scene, input.layout);
    return scene;
}

} // namespace castello
