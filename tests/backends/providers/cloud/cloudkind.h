// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/providers/providerkind.h"

namespace castello::test {

/// Subjects of the steps that belong to the whole castle, and ObservedWorld::resources; among those
/// also the id of each VM that the balancer leads to.
inline constexpr QLatin1StringView kNetwork {"network"};
inline constexpr QLatin1StringView kBalancer {"balancer"};

/// The model's half of the provider for cloud.h.
[[nodiscard]] const ProviderKind &cloudKind();

} // namespace castello::test
