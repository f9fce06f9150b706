// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/talos/talosstate.h"
#include "model/plan/trouble.h"

namespace castello {

/// MachineApi::troubles
[[nodiscard]] Async<QList<Trouble>> askForTroubles(
    TalosConnectionPointer connection, std::stop_token stop);

} // namespace castello
