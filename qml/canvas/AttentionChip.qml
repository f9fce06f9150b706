// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick
import Castello.Theme

/// How many things are not well, wherever on the canvas they are; a click leads to them.
ClickArea {
    id: root

    required property int count

    height: 32
    objectName: "attention"
    tip: qsTr("%n need(s) attention", "", count)
    visible: count > 0
    width: label.implicitWidth + 24

    Chip {
        anchors.fill: parent
        border.color: root.activeFocus ? Theme.text : Theme.error
        border.width: 2
        color: Theme.removed
        radius: height / 2
    }

    CanvasTitle {
        id: label

        anchors.centerIn: parent
        font.pixelSize: Theme.smallTextSize
        font.underline: root.isHovered
        text: root.tip
    }
}
