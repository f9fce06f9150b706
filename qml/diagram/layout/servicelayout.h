// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"
#include "qml/workspace/canvaslayout.h"

namespace castello {

/// Gives the services their areas, and returns the smallest area of the Kubernetes frame.
QRectF layOutServices(Scene &scene, const CanvasLayout &layout);

} // namespace castello
