// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/talos/talosaccess.h"
#include "backends/talos/talostypes.h"

#include <memory>
#include <stop_token>

/// What etcd holds, on its way from a machine and back, as MachineApi has it: 2 to 200 MB, never
/// held whole on the way out. Private to this folder.

namespace castello {

[[nodiscard]] Async<void> fetchEtcdSnapshot(
    TalosConnectionPointer connection, TakePiece take, std::stop_token stop);
[[nodiscard]] Async<void> fetchEtcdDatabase(
    TalosConnectionPointer connection, TakePiece take, std::stop_token stop);
[[nodiscard]] Async<void> sendEtcdSnapshot(
    TalosConnectionPointer connection, GivePiece give, std::stop_token stop);

} // namespace castello
