// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick
import Castello.Theme

/// Text in the controls of the canvas; CanvasTitle is the larger one.
Text {
    color: Theme.textMuted
    elide: Text.ElideRight
    font.pixelSize: 11
    renderType: Text.QtRendering
    textFormat: Text.PlainText
    Accessible.ignored: true
}
