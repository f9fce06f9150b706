// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/edit/gestures.h"

namespace castello {

/// Gives a group the device, the extensions and the modules for one of the palette's GPU workers.
void equipWithGpu(Group &group, PaletteKind kind);

/// Adds the extension and its service config to the group, or with null to the cluster. Errors:
/// Conflict if those machines have it already.
[[nodiscard]] Result<void> addTailscale(Castle &castle, Group *group);

} // namespace castello
