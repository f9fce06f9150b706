// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/machines/machinereadiness.h"

#include "backends/engine/core/site.h"
#include "model/base/text.h"
#include "model/generate/talos/castlesettings.h"
#include "model/generate/talos/volumedocuments.h"
#include "model/plan/diagnosis.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kIscsiService = u"ext-iscsid"_s;

} // namespace

Async<Missing> missingOnMachine(ClusterPointer cluster, MachineId id, std::stop_token stop)
{
    const Machine *machine = cluster->findMachine(id);
    if (!machine) {
        co_return Missing {};
    }
    const MachineApiPointer talos = cluster->runningTalos(*machine);
    CASTELLO_CO_TRY(seen, talos->stage(stop));
    if (!seen.isReady) {
        co_return Missing {
            withTalosWords(
                Text::tr("waiting for all services of the machine to run"), seen.unmetConditions),
            true};
    }
    // One that goes down checks nothing, and so says ready. Source: Talos v1.13.9
    // controllers/runtime/machine_status.go.
    // `booting` lasts as long as any extension waits for its config, on a machine that works.
    if (seen.stage != TalosStage::Stage::Running && seen.stage != TalosStage::Stage::Booting) {
        co_return Missing {Text::tr("waiting for Talos to reach the stage “running”"), true};
    }
    if (machine->dataDisks.isEmpty()) {
        co_return Missing {};
    }
    const QList<VolumeSettings> volumes = talosSettings(cluster->castle, *machine).volumes;
    // A machine that needs another image gets the service with its upgrade, which comes last.
    if (cluster->castle.components.longhorn && !cluster->world.machines.value(id).needsImage) {
        CASTELLO_CO_TRY(hasIscsi, talos->isServiceHealthy(kIscsiService, stop));
        if (!hasIscsi) {
            co_return Missing {
                withTalosWords(Text::tr("waiting for the iSCSI service to run"), {kIscsiService})};
        }
    }
    for (const VolumeSettings &volume : volumes) {
        if (volume.slot == 0) {
            continue; // a folder, for which there is nothing to wait
        }
        const QString name = volumeStatusId(volume, *cluster->site->contract);
        CASTELLO_CO_TRY(isReady, talos->isVolumeReady(name, stop));
        if (!isReady) {
            co_return Missing {withTalosWords(
                Text::tr("waiting for the volume %1 to be ready").arg(volume.name), {name})};
        }
    }
    co_return Missing {};
}

Async<bool> isInstalled(ClusterPointer cluster, MachineId machine, std::stop_token stop)
{
    const ObservedVm before = cluster->ownership.ours.value(machine);
    const Machine *wanted = cluster->findMachine(machine);
    const bool isBornFromIso = wanted != nullptr
        && (wanted->hasSecureBoot
            || cluster->world.imagePaths.value(wanted->host, ImagePath::Import) == ImagePath::Iso);
    if (before.iso.isEmpty() && !isBornFromIso) {
        co_return true;
    }
    co_return co_await cluster->runningTalos(*cluster->addressOf(machine))
        ->isServiceHealthy(u"cri"_s, stop);
}

} // namespace castello
