// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"
#include "qml/diagram/sceneinput.h"

namespace castello {

/// Adds what is outside the cluster, its components and its applications, and the arrows between
/// them. `there` is the castle at its target.
void addServices(const SceneInput &input, const Castle &there, Scene &scene);

} // namespace castello
