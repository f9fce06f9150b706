// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/yamlvalue.h"

namespace castello {

/// What a patch must say so that `usual` says what `value` does; null when that is nothing. The
/// inverse of model/generate/talos/talospatch.h, but for what `value` lacks.
[[nodiscard]] YamlValue differenceOf(const YamlValue &value, const YamlValue &usual);

/// Without the mappings that are empty, and were not in `original`.
[[nodiscard]] YamlValue withoutEmptied(const YamlValue &value, const YamlValue &original);

} // namespace castello
