// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "model/castle/machine.h"

namespace castello {

/// What a recovery of etcd leaves for the one that comes after it was killed: `recovery.json`
/// beside the journal. It is there from before anything is wiped until etcd is seen to be well, or
/// the castle is destroyed.
struct RecoveryState
{
    QString snapshot; ///< the file that is restored
    std::optional<MachineId> machine; ///< that was told to begin with it
};

[[nodiscard]] std::optional<RecoveryState> readRecoveryState(const Site &site);
/// On the disk when it returns. Errors: PermissionDenied, naming the folder.
[[nodiscard]] Result<void> writeRecoveryState(const Site &site, const RecoveryState &state);
void forgetRecoveryState(const Site &site);

} // namespace castello
