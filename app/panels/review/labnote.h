// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

/// Explains why the lab has fewer volumes than the diagram; empty if the castle has no Helm chart
/// that can have one. Translated.
[[nodiscard]] QString labVolumesNote(const Castle &castle);

} // namespace castello
