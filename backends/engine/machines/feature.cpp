// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/machines/feature.h"

#include "backends/engine/machines/configdrift.h"

namespace castello::steps {

namespace {

Async<void> inspectConfigs(Planning *it)
{
    if (it->isDeploy() && it->cluster->hasAccess()) {
        CASTELLO_CO_CHECK(compareConfigs(it->cluster, &it->cluster->world, it->stop));
    }
    co_return {};
}

} // namespace

Feature machinesFeature()
{
    return {
        .steps = talosSteps() + kubernetesSteps() + controlPlaneSteps(), .inspect = inspectConfigs};
}

} // namespace castello::steps
