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
    /// The name of the example whose diagram stands above the text; may be empty.
    property string example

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
        spacing: 2
        width: parent.width - 2 * Theme.gap

        ExampleInk {
            height: width * 0.72
            isDark: Theme.isDark
            name: visible ? root.example : ""
            visible: root.example !== ""
            width: words.width
        }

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
            height: 2.6 * font.pixelSize
            horizontalAlignment: Text.AlignHCenter
            text: root.note
            verticalAlignment: Text.AlignVCenter
            width: words.width
            wrapMode: Text.WordWrap
        }
    }
}
