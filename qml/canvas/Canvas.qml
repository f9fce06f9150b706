// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick
import Castello.Theme

/// The drawing of the castle.
Item {
    id: root

    required property CanvasViewModel canvas
    readonly property CanvasViewport viewport: canvas.viewport

    clip: true
    focus: true
    objectName: "canvas"

    Accessible.role: Accessible.Canvas
    Accessible.name: qsTr("Castle")

    Keys.onPressed: event => {
        if (event.key === Qt.Key_Space)
            mouse.isSpaceHeld = true;
        event.accepted = root.canvas.keys.press(event.key, event.modifiers);
    }
    Keys.onReleased: event => {
        if (event.key === Qt.Key_Space && !event.isAutoRepeat)
            mouse.isSpaceHeld = false;
    }
    onActiveFocusChanged: mouse.isSpaceHeld = false

    Binding {
        property: "size"
        target: root.viewport
        value: Qt.size(root.width, root.height)
    }

    ScenePicture {
        anchors.fill: parent
        canvas: root.canvas
    }

    CanvasMouse {
        id: mouse

        anchors.fill: parent
        canvas: root.canvas
    }

    CanvasWorld {
        canvas: root.canvas
    }

    Guides {
        anchors.fill: parent
        canvas: root.canvas
    }

    HoverTip {
        anchors.fill: parent
        canvas: root.canvas
    }

    EmptyState {
        anchors.centerIn: parent
        examples: root.canvas.examples
        isReadable: root.canvas.isReadable
        providerTitle: root.canvas.providerTitle
        visible: root.canvas.isEmpty
        width: Math.min(820, parent.width - 48)

        onProblemsWanted: root.canvas.problemsWanted()
        onProviderWanted: root.canvas.providerWanted()
        onExampleWanted: name => root.canvas.exampleWanted(name)
        onSmallClusterWanted: root.canvas.addSmallCluster()
    }

    Flow {
        spacing: Theme.gap
        visible: !root.canvas.isEmpty
        width: root.width - 2 * Theme.wideGap
        x: Theme.wideGap
        y: Theme.wideGap

        FlowSwitches {
            canvas: root.canvas
        }

        PendingChip {
            summary: root.canvas.pendingSummary
            widest: parent.width

            onDiscardWanted: root.canvas.discardWanted()
        }

        AttentionChip {
            count: root.canvas.attentionCount

            onClicked: root.canvas.healthWanted()
        }

        Legend {
            entries: root.canvas.legend
        }
    }

    Minimap {
        anchors.bottom: zoomBar.top
        anchors.margins: Theme.gap
        anchors.right: zoomBar.right
        anchors.rightMargin: 0
        canvas: root.canvas
    }

    ZoomBar {
        id: zoomBar

        anchors.bottom: parent.bottom
        anchors.margins: Theme.wideGap
        anchors.right: parent.right
        canvas: root.canvas
    }

    GestureLayer {
        anchors.fill: parent
        canvas: root.canvas
    }

    Rectangle {
        anchors.fill: parent
        border.color: Theme.accent
        border.width: 1
        color: "transparent"
        objectName: "focusFrame"
        visible: root.activeFocus
    }
}
