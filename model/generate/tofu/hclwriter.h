// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/yamlvalue.h"

namespace castello {

/// HCL that holds plain values only, as `tofu fmt` leaves it.
/// Source: hashicorp/hcl, hclsyntax/spec.md and hclwrite/format.go.

/// In quotes; nothing in it is worked out.
[[nodiscard]] QString hclString(const QString &text);

/// A file of variables, one for each entry of the mapping. Sequences hold scalars only.
[[nodiscard]] QByteArray hclVariables(const YamlValue &variables);

} // namespace castello
