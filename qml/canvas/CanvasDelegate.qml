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

    height: area.height
    objectName: "canvasItem." + key
    width: area.width
    x: area.x
    y: area.y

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
        height: root.counterArea.height
        width: root.counterArea.width
        x: root.counterArea.x - root.area.x
        y: root.counterArea.y - root.area.y

        sourceComponent: CountStepper {
            count: root.count
            groupName: root.title

            onStepped: step => root.canvas.stepGroup(root.key, step)
        }
    }
}
