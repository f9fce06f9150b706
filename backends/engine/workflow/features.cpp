// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/features.h"

#include "backends/engine/etcd/feature.h"
#include "backends/engine/export/feature.h"
#include "backends/engine/flux/feature.h"
#include "backends/engine/machines/feature.h"
#include "backends/engine/secrets/feature.h"
#include "backends/engine/upgrade/feature.h"
#include "backends/engine/volumes/feature.h"
#include "backends/engine/workflow/cloudcosts.h"

namespace castello {

QList<Feature> engineFeatures()
{
    return {steps::secretsFeature(),
        steps::etcdFeature(),
        steps::volumesFeature(),
        steps::machinesFeature(),
        steps::upgradeFeature(),
        steps::fluxFeature(),
        steps::exportFeature(),
        cloudCostsFeature()};
}

} // namespace castello
