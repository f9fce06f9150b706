// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/upgrade/feature.h"

#include "backends/engine/upgrade/upgradeobserver.h"

namespace castello::steps {

namespace {

Async<void> inspectUpgrade(Planning *it)
{
    if (it->isDeploy() && it->cluster->hasAccess()) {
        CASTELLO_CO_CHECK(observeUpgrade(it->cluster, &it->cluster->world, it->stop));
    }
    co_return {};
}

} // namespace

Feature upgradeFeature()
{
    return {.steps = talosUpgradeSteps() + kubernetesUpgradeSteps(), .inspect = inspectUpgrade};
}

} // namespace castello::steps
