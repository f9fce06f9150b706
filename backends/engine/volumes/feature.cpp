// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/volumes/feature.h"

#include "backends/engine/volumes/replicaobserver.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "model/base/text.h"

namespace castello::steps {

namespace {

Async<void> inspectVolumes(Planning *it)
{
    ObservedWorld &world = it->cluster->world;
    CASTELLO_CO_CHECK(observeVolumes(it->cluster, &world, it->stop));
    if (!it->isDeploy()) {
        co_return {};
    }
    if (const auto own = requireOwnVolumes(*it->site, world.volumes); !own) {
        co_return own;
    }
    if (const QString list = livingListElsewhere(*it->site);
        !list.isEmpty() && it->cluster->ownership.ours.isEmpty()) {
        it->notes.append(
            Text::tr("the data of this castle's volumes is stored in another cluster, according to "
                     "%1, and this deploy creates a second cluster. Choose the target with "
                     "--provider, or transfer the data to the other provider with the move command")
                .arg(list));
    }
    co_return co_await observeReplicas(it->cluster, &world, it->stop);
}

} // namespace

Feature volumesFeature()
{
    return {
        .steps = backupSteps() + replicaSteps() + longhornNodeSteps(), .inspect = inspectVolumes};
}

} // namespace castello::steps
