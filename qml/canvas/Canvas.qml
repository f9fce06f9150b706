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

    // Its pictures take time and memory, and the castle is empty before the window opens a file.
    Loader {
        active: root.canvas.isEmpty && root.Window.visibility !== Window.Hidden
        anchors.centerIn: parent
        width: Math.min(820, parent.width - 48)

        sourceComponent: EmptyState {
            examples: root.canvas.examples
            isReadable: root.canvas.isReadable
            providerTitle: root.canvas.providerTitle

            onProblemsWanted: root.canvas.problemsWanted()
            onProviderWanted: root.canvas.providerWanted()
            onExampleWanted: name => root.canvas.exampleWanted(name)
            onSmallClusterWanted: root.canvas.addSmallCluster()
        }
    }

    // One line: a second one would cover the diagram. The legend and the hint give way first.
    Row {
        id: chips

        readonly property bool hasZoomBar: root.viewport.fillsHeight
        readonly property real spare: root.width - 2 * Theme.wideGap - flows.width - (attention.visible ? attention.width + spacing : 0) - (hasZoomBar ? zoomBar.width + spacing : 0)
        readonly property real spareAfterEdits: spare - (pending.visible ? pending.width + spacing : 0)
        readonly property real spareAfterDrill: spareAfterEdits - (drill.visible ? drill.width + spacing : 0)

        spacing: Theme.gap
        visible: !root.canvas.isEmpty
        x: Theme.wideGap
        y: Theme.wideGap

        FlowSwitches {
            id: flows

            canvas: root.canvas
        }

        PendingChip {
            id: pending

            summary: root.canvas.pendingSummary
            widest: Math.max(chips.spare - chips.spacing, 160)

            onDiscardWanted: root.canvas.discardWanted()
        }

        AttentionChip {
            id: attention

            objectName: "attention"
            tip: qsTr("%n need(s) attention", "", root.canvas.attentionCount)
            visible: root.canvas.attentionCount > 0

            onClicked: root.canvas.healthWanted()
        }

        AttentionChip {
            id: drill

            fill: Theme.caution
            objectName: "runningDrill"
            outline: Theme.warning
            tip: root.canvas.drillText
            visible: tip !== "" && width + chips.spacing <= chips.spareAfterEdits

            onClicked: root.canvas.drillWanted()
        }

        Legend {
            id: legend

            entries: root.canvas.legend
            visible: entries.length > 0 && width + chips.spacing <= chips.spareAfterDrill
        }

        Chip {
            height: 32
            objectName: "keyHint"
            radius: height / 2
            visible: root.activeFocus && width + 2 * chips.spacing + (legend.visible ? legend.width : 0) <= chips.spareAfterDrill
            width: keys.implicitWidth + 24

            CanvasText {
                id: keys

                anchors.centerIn: parent
                font.pixelSize: Theme.smallTextSize
                text: qsTr("Tab: next item  ·  Enter: edit  ·  F6: next panel")
            }
        }
    }

    Minimap {
        anchors.bottom: parent.bottom
        anchors.bottomMargin: Theme.wideGap + (chips.hasZoomBar ? 0 : zoomBar.height + Theme.gap)
        anchors.right: zoomBar.right
        canvas: root.canvas
    }

    ZoomBar {
        id: zoomBar

        anchors.margins: Theme.wideGap
        anchors.right: parent.right
        canvas: root.canvas
        y: chips.hasZoomBar ? chips.y : parent.height - height - Theme.wideGap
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
