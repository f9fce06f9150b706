// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/engine/core/sitepointer.h"
#include "model/health/drill.h"

namespace castello {

/// A drill on the rehearsal of one castle.
struct DrillOrder
{
    Drill drill;
    QStringList vms;
    QStringList namespaces; ///< of its applications
    std::stop_token endEarly; ///< asks the lab to repair the failure of a host or machine now
};

/// Tells the vitals before the drill, then five times a second until all has been up again for a
/// while or a quarter of an hour of the lab's time has gone by since it should be. The lab ends the
/// drill also when this is stopped. Errors: those of LabClient; Conflict when not everything is up
/// before.
[[nodiscard]] Async<void> runDrill(
    DrillOrder order, std::function<void(const Vitals &)> tell, std::stop_token stop);

/// The same of Drill::Kind::LostEtcd, which the lab does not end: a snapshot is taken first, and
/// recovered from. Errors: also those of backUpEtcd, proposeRecovery and recoverEtcd.
[[nodiscard]] Async<void> runRecoveryDrill(SitePointer site,
    DrillOrder order,
    std::function<void(const Vitals &)> tell,
    std::stop_token stop);

} // namespace castello
