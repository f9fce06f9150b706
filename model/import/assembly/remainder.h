// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foundcluster.h"

namespace castello {

/// The patches that make `usual`, the config that the castle gives a machine, say what its own
/// config said: one for each thing, so that machines can share them. In none of them are secrets,
/// unresolved values, and what belongs to the old hardware; of those the report tells.
[[nodiscard]] QList<TalosPatch> patchesBeyond(
    const QList<ConfigPart> &config, QList<YamlValue> usual, FoundCluster &found);

} // namespace castello
