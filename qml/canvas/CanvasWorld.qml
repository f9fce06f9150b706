// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick

/// The items in view for screen readers, and the buttons of the counters. ScenePicture draws them.
/// The outline is the list of all items, in view or not.
Item {
    id: root

    required property CanvasViewModel canvas
    readonly property CanvasViewport viewport: canvas.viewport

    objectName: "canvasWorld"
    x: viewport.pan.x
    y: viewport.pan.y

    Accessible.role: Accessible.List
    Accessible.name: qsTr("Diagram items in view")

    Repeater {
        model: ViewportProxyModel {
            sourceModel: root.canvas.items
            viewport: root.viewport
        }

        CanvasDelegate {
            canvas: root.canvas
        }
    }
}
