// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/bell.h"
#include "backends/engine/health/lookout.h"

namespace castello {

/// How often a watch looks by itself; may be changed while it is on, in its thread.
struct WatchPace
{
    static constexpr std::chrono::seconds kInFront {5};
    static constexpr std::chrono::seconds kBehind {30};

    std::chrono::seconds pulse = kInFront; ///< of real time, also in a lab that is faster
    Bell lookNow {};
    bool keepsUp
        = false; ///< whether it also does what is due (upkeep/upkeep.h), and tells that as events
};

/// Keeps what firstNews told up to date, and its records. While nothing changes, each pulse costs
/// one request a provider; Kubernetes tells of changes by itself, over watches that stay open.
/// Besides, each machine is measured every 12 pulses, and its services are read every 60 pulses,
/// when its VM or Kubernetes node changes, and with each pulse while it is not well.
///
/// `tell` gets news within a second of a change, and with every pulse. Ends when nothing of the
/// castle is left. Errors: Cancelled.
[[nodiscard]] Async<void> watchHealth(LookoutPointer lookout,
    std::shared_ptr<WatchPace> pace,
    std::function<void(const HealthNews &)> tell,
    std::stop_token stop);

} // namespace castello
