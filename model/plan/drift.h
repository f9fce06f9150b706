// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plandraft.h"

/// In what a machine that is there differs from what the castle says, and what it takes to mend
/// that.

namespace castello {

/// Whether a machine config was sent to the machine, as far as one can see.
[[nodiscard]] bool isConfigured(const PlanDraft &draft, const ObservedVm &vm);

/// Whether the machine may have data, an etcd member's included: of an adopted one nobody knows.
[[nodiscard]] bool mayHoldData(const PlanDraft &draft, const ObservedVm &vm);

/// Whether it is a disk that is there and too small.
[[nodiscard]] bool isDiskGrowth(const AttributeChange &change);

/// What it takes to make a machine that is there as the castle says, the mildest first.
enum class Disruption {
    None, ///< it is
    InPlace, ///< while it runs
    Restart, ///< its VM is off for a moment
    Anew, ///< it is destroyed and made again, and its data is lost
};

struct Difference
{
    AttributeChange change;
    Disruption disruption = Disruption::None;
    friend bool operator==(const Difference &, const Difference &) = default;
};

/// Everything in which a finished machine differs, its config included; nothing of one that its
/// create step still has to make or to finish.
[[nodiscard]] QList<Difference> differencesOf(const PlanDraft &draft, const Machine &machine);
/// The strongest that is needed.
[[nodiscard]] Disruption disruptionOf(const QList<Difference> &differences);

} // namespace castello
