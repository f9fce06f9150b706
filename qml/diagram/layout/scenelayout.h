// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"
#include "qml/workspace/canvaslayout.h"

namespace castello {

/// Sets the area of every item and the route of every line. The result does not depend on the
/// areas that the scene had before.
void layOut(Scene &scene, const CanvasLayout &layout);

} // namespace castello
