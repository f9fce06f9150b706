// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick
import Castello.Theme

/// A notice above the diagram, such as the number of problems. A click leads to the details.
ClickArea {
    id: root

    property color fill: Theme.removed
    property color outline: Theme.error

    height: 32
    width: label.implicitWidth + 24

    Chip {
        anchors.fill: parent
        border.color: root.activeFocus ? Theme.text : root.outline
        border.width: root.activeFocus ? 2 : 1
        color: root.fill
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
