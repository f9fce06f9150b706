// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/yamlvalue.h"

namespace castello {

/// What `secrets.yaml` would hold, from where a control plane's config of any contract has it.
[[nodiscard]] YamlValue secretsOfConfig(const QList<YamlValue> &documents);

} // namespace castello
