// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick

/// An item of the diagram as screen readers see it. It draws nothing.
Item {
    id: root

    required property string key
    required property string path
    required property rect area
    required property string title
    required property string spokenName
    required property string spokenText
    required property int count
    required property rect counterArea
    required property bool selected
    required property bool current

    required property CanvasViewModel canvas
    readonly property real zoom: canvas.viewport.zoom

    // In pixels, because Qt ignores `scale` in the size that it gives to screen readers.
    height: area.height * zoom
    objectName: "canvasItem." + key
    width: area.width * zoom
    x: area.x * zoom
    y: area.y * zoom

    Accessible.role: path === "" ? Accessible.Grouping : Accessible.ListItem
    Accessible.name: spokenName
    Accessible.description: spokenText
    Accessible.focusable: path !== ""
    Accessible.focused: current
    Accessible.selectable: path !== ""
    Accessible.selected: selected
    Accessible.onPressAction: canvas.click(key, Qt.NoModifier)

    Loader {
        active: root.count >= 0
        height: root.counterArea.height * root.zoom
        width: root.counterArea.width * root.zoom
        x: (root.counterArea.x - root.area.x) * root.zoom
        y: (root.counterArea.y - root.area.y) * root.zoom

        sourceComponent: CountStepper {
            count: root.count
            groupName: root.title

            onStepped: step => root.canvas.stepGroup(root.key, step)
        }
    }
}
