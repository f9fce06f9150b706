// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick
import Castello.Theme

/// The whole drawing, small; appears when much of it is out of view, and a large canvas has room for it. Click or drag to go there.
Chip {
    id: root

    required property CanvasViewModel canvas
    readonly property rect seen: canvas.viewport.visibleArea
    readonly property rect all: canvas.bounds
    readonly property real seenWidth: Math.max(Math.min(seen.right, all.right) - Math.max(seen.left, all.left), 0)
    readonly property real seenHeight: Math.max(Math.min(seen.bottom, all.bottom) - Math.max(seen.top, all.top), 0)

    height: 110
    objectName: "minimap"
    visible: 2 * seenWidth * seenHeight < all.width * all.height && seen.height * canvas.viewport.zoom > 3.5 * height && !canvas.isEmpty
    width: 170

    Accessible.role: Accessible.Graphic
    Accessible.name: qsTr("Overview of the canvas")

    MinimapInk {
        id: map

        anchors.fill: parent
        anchors.margins: 6
        canvas: root.canvas
        itemColor: Theme.borderStrong
        viewColor: Theme.accent

        MouseArea {
            function go(event: MouseEvent): void {
                root.canvas.viewport.centerOn(map.sceneAt(Qt.point(event.x, event.y)));
            }

            anchors.fill: parent

            onPositionChanged: event => go(event)
            onPressed: event => go(event)
        }
    }
}
