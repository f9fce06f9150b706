// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "model/plan/ownership.h"

namespace castello {

/// Since when the castle is there, by this computer's clock: the birth of its oldest machine, also
/// of what an interrupted create left. A rehearsal's time goes faster, so that it was born later
/// here than there. Nothing when there is no machine, or none that tells.
[[nodiscard]] std::optional<QDateTime> bornAt(const Site &site, const Ownership &ownership);

/// When its lifetime is over, by this computer's clock; nothing also when it has none.
[[nodiscard]] std::optional<QDateTime> endOfLife(const Site &site, const Ownership &ownership);

} // namespace castello
