// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/yaml/yamlvalue.h"

#include <span>

namespace castello {

/// The variables of an OpenTofu project are the castle's document with its keys in snake_case,
/// `metadata` as `castle`, and `providers` by their types.

inline constexpr QLatin1StringView kTofuVariablesFile {"castle.auto.tfvars"};

/// What a castle says and the variables do not. The project's README has these rows.
struct TofuOmission
{
    const char *paths; ///< with blanks between them; `*` is any name
    const char *whereabouts; ///< English, as all generated files are
};
[[nodiscard]] std::span<const TofuOmission> tofuOmissions();

/// Of a castle's document whose patches are files.
[[nodiscard]] YamlValue tofuVariablesOf(const YamlValue &document);

/// The other way. What a castle has no key for is left out.
[[nodiscard]] YamlValue documentOfTofuVariables(const YamlValue &variables);

} // namespace castello
