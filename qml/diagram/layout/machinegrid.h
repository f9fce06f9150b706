// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"
#include "qml/workspace/canvaslayout.h"

namespace castello {

/// Lays out hosts as columns and groups as rows, the networks below them, and the lines from the
/// machines. `room` gives the top left corner and the smallest width. Returns the area of it all.
QRectF layOutMachines(Scene &scene, const CanvasLayout &layout, const QRectF &room);

} // namespace castello
