// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick

/// What the mouse does on the canvas, except on the buttons of items. All it means is decided by
/// the view model.
Item {
    id: root

    required property CanvasViewModel canvas
    readonly property CanvasViewport viewport: canvas.viewport
    /// While Space is held, the left button pans.
    property bool isSpaceHeld: false

    MouseArea {
        id: mouse

        property point pressedAt
        property point lastAt
        property bool isPanning: false
        property bool isMoved: false

        acceptedButtons: Qt.LeftButton | Qt.MiddleButton
        anchors.fill: parent
        cursorShape: isPanning ? Qt.ClosedHandCursor : root.isSpaceHeld ? Qt.OpenHandCursor : Qt.ArrowCursor

        onPressed: event => {
            const at = Qt.point(event.x, event.y);
            pressedAt = at;
            lastAt = at;
            isMoved = false;
            isPanning = event.button === Qt.MiddleButton || root.isSpaceHeld;
        }
        onPositionChanged: event => {
            const at = Qt.point(event.x, event.y);
            if (isPanning) {
                root.viewport.panBy(Qt.point(at.x - lastAt.x, at.y - lastAt.y));
            } else {
                const distance = Qt.point(at.x - pressedAt.x, at.y - pressedAt.y);
                if (!isMoved && Math.abs(distance.x) + Math.abs(distance.y) >= Application.styleHints.startDragDistance) {
                    isMoved = true;
                    root.canvas.beginGestureAt(root.viewport.toScene(pressedAt), event.modifiers);
                }
                root.canvas.gestures.moveTo(root.viewport.toScene(at));
                root.canvas.rubberBand.moveTo(root.viewport.toScene(at));
                if (root.canvas.isDragging)
                    root.canvas.dragBy(Qt.point(distance.x / root.viewport.zoom, distance.y / root.viewport.zoom));
            }
            lastAt = at;
        }
        onReleased: event => {
            if (root.canvas.isDragging)
                root.canvas.endDrag();
            else if (root.canvas.gestures.isActive)
                root.canvas.gestures.finish();
            else if (root.canvas.rubberBand.isActive)
                root.canvas.rubberBand.finish();
            else if (!isMoved && !isPanning)
                root.canvas.clickAt(root.viewport.toScene(pressedAt), event.modifiers);
            isPanning = false;
        }
        onDoubleClicked: event => {
            isMoved = true; // the release that follows is no click
            if (!isPanning && event.modifiers === Qt.NoModifier)
                root.canvas.keys.renameCurrent();
        }
        onCanceled: {
            root.canvas.cancelGesture();
            isPanning = false;
        }
    }

    WheelHandler {
        acceptedDevices: PointerDevice.Mouse | PointerDevice.TouchPad
        target: null

        onWheel: event => {
            const isTouchPad = event.device.type === PointerDevice.TouchPad;
            root.viewport.turnWheel(point.position, event.angleDelta, isTouchPad ? event.pixelDelta : Qt.point(0, 0), event.modifiers);
        }
    }
}
