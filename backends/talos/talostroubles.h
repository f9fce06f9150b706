// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/talos/machineapi.h"
#include "backends/talos/talosstate.h"
#include "model/health/loglines.h"
#include "model/plan/trouble.h"

namespace castello {

/// MachineApi::services
[[nodiscard]] Async<QList<TalosService>> askForServices(
    TalosConnectionPointer connection, std::stop_token stop);

/// MachineApi::log
[[nodiscard]] Async<void> streamLog(TalosConnectionPointer connection,
    LogSource source,
    int tail,
    bool follows,
    TakePiece take,
    std::stop_token stop);

/// MachineApi::troubles, from the other calls of that interface.
[[nodiscard]] Async<QList<Trouble>> findTroubles(MachineApiPointer talos, std::stop_token stop);

} // namespace castello
