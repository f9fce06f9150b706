// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/preview/impact.h"

namespace castello {

struct PlannedWorld;

/// The castle as it was at the last deploy from this computer; nothing if there is no record.
/// Patch files are read beside `castleFile`.
[[nodiscard]] std::optional<Castle> readDeployedCastle(
    const QString &stateFolder, const QString &castleFile);

[[nodiscard]] ImpactBasis impactBasisOf(const PlannedWorld &planned);

} // namespace castello
