// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/talos/talossettings.h"

namespace castello {

/// Mirrors, authorities and logins as documents of their own.
[[nodiscard]] QList<YamlValue> registryDocuments(const TalosSettings &settings);

/// The same as `machine.registries`; may be empty.
[[nodiscard]] YamlValue registriesSection(const TalosSettings &settings);

} // namespace castello
