// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick
import Castello.Theme

/// A way to begin: what it is called, and below that what it does.
ClickArea {
    id: root

    required property string text
    required property string note
    property bool isPrimary: false

    implicitHeight: words.implicitHeight + 2 * Theme.gap
    tip: text

    Accessible.description: note

    Rectangle {
        anchors.fill: parent
        antialiasing: true
        border.color: root.activeFocus ? Theme.text : root.isPrimary || root.isHovered ? Theme.accent : Theme.borderStrong
        border.width: root.activeFocus ? 2 : 1
        color: root.isPrimary ? (root.isHovered ? Theme.accentText : Theme.accent) : root.isHovered ? Theme.accentSoft : Theme.surface
        radius: Theme.radius
    }

    Column {
        id: words

        anchors.centerIn: parent
        width: parent.width - 2 * Theme.gap

        CanvasTitle {
            color: root.isPrimary ? Theme.onAccent : Theme.text
            font.pixelSize: Theme.textSize
            horizontalAlignment: Text.AlignHCenter
            text: root.text
            width: words.width
        }

        CanvasText {
            color: root.isPrimary ? Theme.onAccent : Theme.textMuted
            font.pixelSize: Theme.smallTextSize
            horizontalAlignment: Text.AlignHCenter
            text: root.note
            width: words.width
        }
    }
}
