// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/talos/talosaccess.h"
#include "model/import/importsources.h"

#include <stop_token>

namespace castello {

struct ClusterSurvey
{
    QList<LivingMachine> machines;
    QList<ImportNote> notes; ///< of machines that do not answer, or may be missing
};

/// Asks the machines that a talosconfig's context names, and the members that those know of, what
/// they are. Reads only. Errors: InvalidInput (no talosconfig), PermissionDenied (not `os:admin`),
/// Cancelled; that of the first machine when none answers.
[[nodiscard]] Async<ClusterSurvey> surveyCluster(Secret talosconfig,
    std::shared_ptr<const AddressMap> addresses,
    std::stop_token stop,
    TalosPatience patience = {});

} // namespace castello
