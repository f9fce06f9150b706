// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick
import Castello.Theme

/// Shows and hides each kind of line. The colours of the switches are the legend of the lines.
Chip {
    id: root

    required property CanvasViewModel canvas

    height: 32
    radius: height / 2
    width: row.implicitWidth + 12

    Accessible.role: Accessible.ToolBar
    Accessible.name: qsTr("Connection lines to show")

    Row {
        id: row

        anchors.centerIn: parent
        spacing: 4

        Repeater {
            model: root.canvas.flowSwitches.length

            ClickArea {
                id: button

                required property int index
                readonly property flowSwitch entry: root.canvas.flowSwitches[index]

                height: 22
                objectName: "flow." + entry.flow
                tip: entry.title
                width: label.implicitWidth + 20

                Accessible.role: Accessible.CheckBox
                Accessible.checkable: true
                Accessible.checked: entry.isShown

                onClicked: root.canvas.toggleFlow(entry.flow)

                Rectangle {
                    anchors.fill: parent
                    antialiasing: true
                    border.color: button.activeFocus ? Theme.text : button.entry.color
                    border.width: button.activeFocus ? 2 : button.isHovered ? 1 : 0
                    color: button.entry.isShown ? button.entry.tint : "transparent"
                    radius: height / 2
                }

                CanvasTitle {
                    id: label

                    anchors.centerIn: parent
                    color: button.entry.isShown ? button.entry.color : Theme.textMuted
                    font.pixelSize: Theme.smallTextSize
                    font.strikeout: !button.entry.isShown
                    text: button.entry.title
                }
            }
        }
    }
}
