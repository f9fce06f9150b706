// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "backends/providers/provider.h"
#include "model/providers/clouddeployment.h"

/// The files that record where a castle's cloud clusters run (model/providers/clouddeployment.h).

namespace castello {

/// Compares an observation with the record. A cluster that has no record yet gets one. Errors:
/// Conflict if the cluster runs in another account or region; InvalidInput for a damaged record.
[[nodiscard]] Result<void> checkLocation(const Site &site, const ProviderWorld &seen, bool isQuick);

/// Records that the site is deployed at this location, or that it was destroyed.
[[nodiscard]] Result<void> recordDeployment(
    const Site &site, const std::optional<CloudLocation> &location);

/// The castle's cloud clusters other than the site's own.
[[nodiscard]] QList<OtherDeployment> otherDeployments(const Site &site);

} // namespace castello
