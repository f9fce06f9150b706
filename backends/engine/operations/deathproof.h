// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/health/lookout.h"

namespace castello {

/// Why a machine writes to no volume any more. Two that write to one destroy it.
struct DeathProof
{
    QString words; ///< translated
    QString unprovenHost {}; ///< it does not answer, which proves nothing: see OperationPlan
};

/// Errors: Conflict when the machine runs; NotFound.
[[nodiscard]] Async<DeathProof> proveDeath(
    LookoutPointer lookout, QString machine, std::stop_token stop);

} // namespace castello
