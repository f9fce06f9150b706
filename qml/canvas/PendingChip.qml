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

    border.color: Theme.pending
    height: 32
    objectName: "pendingEdits"
    radius: height / 2
    visible: summary !== ""
    width: Math.min(widest, label.implicitWidth + 28)

    Accessible.role: Accessible.StaticText
    Accessible.name: label.text

    CanvasTitle {
        id: label

        anchors.centerIn: parent
        color: Theme.pending
        font.pixelSize: Theme.smallTextSize
        text: qsTr("Not deployed yet:  %1").arg(root.summary)
        width: root.width - 26
    }
}
