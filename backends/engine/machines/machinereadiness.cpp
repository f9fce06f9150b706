// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/machines/machinereadiness.h"

#include "backends/engine/site.h"
#include "model/base/text.h"
#include "model/generate/talos/castlesettings.h"
#include "model/generate/talos/volumedocuments.h"
#include "model/plan/diagnosis.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kIscsiService = u"ext-iscsid"_s;

} // namespace

Async<QString> missingOnMachine(ClusterPointer cluster, MachineId id, std::stop_token stop)
{
    const Machine *machine = cluster->findMachine(id);
    if (!machine) {
        co_return QString();
    }
    const MachineApiPointer talos = cluster->runningTalos(*machine);
    CASTELLO_CO_TRY(seen, talos->stage(stop));
    if (!seen.isReady) {
        co_return withTalosWords(
            Text::tr("all services of the machine to run"), seen.unmetConditions);
    }
    if (machine->dataDisks.isEmpty() || !cluster->castle.components.longhorn) {
        co_return QString();
    }
    const QList<VolumeSettings> volumes = talosSettings(cluster->castle, *machine).volumes;
    CASTELLO_CO_TRY(hasIscsi, talos->isServiceHealthy(kIscsiService, stop));
    if (!hasIscsi) {
        co_return withTalosWords(Text::tr("the iSCSI service to run"), {kIscsiService});
    }
    for (const VolumeSettings &volume : volumes) {
        if (volume.slot == 0) {
            continue; // a folder, for which there is nothing to wait
        }
        const QString name = volumeStatusId(volume, *cluster->site->contract);
        CASTELLO_CO_TRY(isReady, talos->isVolumeReady(name, stop));
        if (!isReady) {
            co_return withTalosWords(
                Text::tr("the volume %1 to be ready").arg(volume.name), {name});
        }
    }
    co_return QString();
}

} // namespace castello
