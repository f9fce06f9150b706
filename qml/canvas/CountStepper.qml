// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick
import Castello.Theme

/// The two buttons over the “− 3 +” of a row.
Item {
    id: root

    required property int count
    required property string groupName

    signal stepped(int step)

    component StepButton: ClickArea {
        id: button

        height: parent.height
        width: parent.width * 0.36

        Rectangle {
            anchors.fill: parent
            antialiasing: true
            border.color: Theme.accent
            border.width: button.activeFocus ? 2 : 1
            color: Qt.alpha(Theme.accent, button.isPressed ? 0.25 : 0.1)
            radius: height / 3
            visible: button.isHovered || button.activeFocus
        }
    }

    Accessible.role: Accessible.Grouping
    Accessible.name: qsTr("%n machine(s) in %1", "", count).arg(groupName)

    StepButton {
        enabled: root.count > 0
        objectName: "fewer." + root.groupName
        tip: qsTr("Remove a machine from %1").arg(root.groupName)

        onClicked: root.stepped(-1)
    }

    StepButton {
        anchors.right: parent.right
        objectName: "more." + root.groupName
        tip: qsTr("Add a machine to %1").arg(root.groupName)

        onClicked: root.stepped(1)
    }
}
