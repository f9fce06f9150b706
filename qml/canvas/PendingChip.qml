// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick
import Castello.Theme

/// Names the edits that the cluster does not have yet.
Chip {
    id: root

    required property string summary
    required property real widest

    signal discardWanted

    border.color: Theme.pending
    height: 32
    objectName: "pendingEdits"
    radius: height / 2
    visible: summary !== ""
    width: Math.min(widest, label.implicitWidth + discard.width + 32)

    Accessible.role: Accessible.StaticText
    Accessible.name: label.text

    CanvasTitle {
        id: label

        anchors.verticalCenter: parent.verticalCenter
        color: Theme.pending
        elide: Text.ElideMiddle // the end counts the other edits
        font.pixelSize: Theme.smallTextSize
        text: qsTr("Not deployed yet:  %1").arg(root.summary)
        width: root.width - discard.width - 30
        x: 14
    }

    TextButton {
        id: discard

        anchors.right: parent.right
        anchors.rightMargin: 10
        anchors.verticalCenter: parent.verticalCenter
        objectName: "discardEdit"
        text: qsTr("Discard…")
        tip: qsTr("Discard an edit that is not deployed")

        onClicked: root.discardWanted()
    }
}
