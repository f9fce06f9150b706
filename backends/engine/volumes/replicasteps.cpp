// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "backends/engine/volumes/feature.h"
#include "backends/engine/volumes/replicaobserver.h"
#include "model/base/text.h"
#include "model/generate/storagemachines.h"

#include <algorithm>

namespace castello::steps {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Longhorn waits ten minutes for a failed replica before it builds a new one.
constexpr auto kReplicaPatience = 30min;
constexpr qint64 kSlowestRebuildBytesPerSecond = 10'000'000;
constexpr auto kSchedulingPatience = 2min;
constexpr Backoff kReplicaPoll {2s, 15s, 1.5};

enum class Departure { ForARestart, ForGood };

/// The other machines of the castle that can hold replicas now or after they have started.
QStringList otherStorageMachines(const Cluster &cluster, const QString &machine)
{
    QStringList names;
    for (const Machine &other : cluster.machines) {
        if (other.name != machine && cluster.vms.contains(other.id)
            && isStorageMachine(cluster.castle, other)) {
            names.append(other.name);
        }
    }
    return names;
}

/// How many available replicas the volume must have elsewhere before the machine goes down.
int replicasNeededOutside(
    const ReplicatedVolume &volume, const QString &machine, Departure departure, int otherMachines)
{
    const bool isAvailableHere = std::ranges::any_of(volume.replicas,
        [&machine](const VolumeReplica &it) { return it.machine == machine && it.isAvailable; });
    if (departure == Departure::ForARestart) {
        return isAvailableHere ? std::min(volume.wantedReplicas - 1, otherMachines) : 0;
    }
    if (!volume.holders().contains(machine)) {
        return 0;
    }
    return isAvailableHere ? std::max(std::min(volume.wantedReplicas, otherMachines), 1) : 1;
}

QString namesOf(const QList<ReplicatedVolume> &volumes)
{
    QStringList names;
    std::ranges::transform(volumes, std::back_inserter(names), &ReplicatedVolume::name);
    return names.join(", "_L1);
}

/// Whether waiting is pointless and nothing is at stake: each volume has another replica, all disks
/// are up, and Longhorn reports that it finds no place for more.
bool isAsGoodAsItGets(const ObservedReplicas &seen,
    const QList<ReplicatedVolume> &lacking,
    const QString &machine,
    const QStringList &others)
{
    const auto isUp = [&seen](const QString &name) {
        const LonghornNode *known = seen.find(name);
        return known != nullptr && known->isReady && known->areDisksReady;
    };
    return std::ranges::all_of(others, isUp)
        && std::ranges::all_of(lacking, [&machine](const ReplicatedVolume &volume) {
               return volume.isUnschedulable && volume.availableOutside(machine) > 0;
           });
}

/// Longhorn rebuilds a detached volume only if it is told to. Source: longhorn-manager 1.12.1,
/// volume_rebuilding_controller.go.
Async<void> enableOfflineRebuilding(VolumeAccess access, QList<ReplicatedVolume> volumes)
{
    const QJsonObject fields {{u"spec"_s, QJsonObject {{u"offlineRebuilding"_s, u"enabled"_s}}}};
    for (const ReplicatedVolume &volume : std::as_const(volumes)) {
        if (volume.needsOfflineRebuilding) {
            CASTELLO_CO_CHECK(access.patch(longhornRef(u"Volume"_s, volume.volume), fields));
        }
    }
    co_return {};
}

Async<QString> awaitReplicasOutside(
    VolumeAccess access, QString machine, Departure departure, StepNotes *context)
{
    const auto begun = access.now();
    auto hopefulAt = begun;
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(seen, lookAtReplicas(access));
        const QStringList others = otherStorageMachines(*access.cluster, machine);
        QList<ReplicatedVolume> lacking = seen.volumes;
        lacking.removeIf([&](const ReplicatedVolume &volume) {
            return access.cluster->acceptedLosses.contains(volume.name)
                || volume.availableOutside(machine)
                >= replicasNeededOutside(volume, machine, departure, int(others.size()));
        });
        if (lacking.isEmpty()) {
            co_return Text::tr("no volume is waiting for a rebuild");
        }
        if (!isAsGoodAsItGets(seen, lacking, machine, others)) {
            hopefulAt = access.now();
        } else if (access.now() - hopefulAt >= kSchedulingPatience) {
            context->warn(
                Text::tr("Longhorn finds no disk for more replicas of %1").arg(namesOf(lacking)));
            co_return Text::tr("each volume has a replica on another machine");
        }
        qint64 bytes = 0;
        for (const ReplicatedVolume &volume : std::as_const(seen.volumes)) {
            bytes += volume.bytes;
        }
        if (access.now() - begun
            >= kReplicaPatience + std::chrono::seconds(bytes / kSlowestRebuildBytesPerSecond)) {
            co_return failureWithRemedy(ErrorCode::Timeout,
                Text::tr("Longhorn did not rebuild the replicas of %1 on other machines in time, "
                         "so %2 was not stopped")
                    .arg(namesOf(lacking), machine),
                {Text::tr("Make sure that the other machines are uncordoned and have free space, "
                          "and deploy again. To check them, run"),
                    access.cluster->suggest(Suggestion::Health)});
        }
        CASTELLO_CO_CHECK(enableOfflineRebuilding(access, lacking));
        access.say(
            Text::tr("waiting for Longhorn to rebuild the replicas of %1").arg(namesOf(lacking)));
        CASTELLO_CO_CHECK(
            access.cluster->clock->sleepFor(kReplicaPoll.after(attempt), access.stop));
    }
}

Async<QString> moveReplicas(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto claim = cluster->vms.value(*step.machine).claim;
    const QString name = claim ? claim->machineName : step.subject;
    CASTELLO_CO_TRY(access, VolumeAccess::forStep(cluster, context, stop));
    const KubernetesRef which = longhornRef(u"Node"_s, name);
    CASTELLO_CO_TRY(known, access.read(which));
    if (known.isEmpty()) {
        co_return Text::tr("the machine has no Longhorn disk");
    }
    const QJsonObject eviction {
        {u"metadata"_s, QJsonObject {{u"annotations"_s, QJsonObject {{kEvictionMark, u"true"_s}}}}},
        {u"spec"_s, QJsonObject {{u"allowScheduling"_s, false}, {u"evictionRequested"_s, true}}}};
    CASTELLO_CO_CHECK(access.patch(which, eviction));
    co_return co_await awaitReplicasOutside(access, name, Departure::ForGood, context);
}

} // namespace

Async<QString> awaitReplicas(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    // A restart deletes nothing, and may be what brings the API back.
    if (!cluster->world.isKubernetesReachable && !(co_await askForReplicas(cluster, stop))) {
        co_return Text::tr("Longhorn cannot be queried while the Kubernetes API is down");
    }
    CASTELLO_CO_TRY(access, VolumeAccess::forStep(cluster, context, stop));
    co_return co_await awaitReplicasOutside(access, step.subject, Departure::ForARestart, context);
}

Async<Error> withBlockingVolumes(
    ClusterPointer cluster, QString machine, Error error, std::stop_token stop)
{
    if (error.code != ErrorCode::Timeout || !error.detail.contains(u"instance-manager")) {
        co_return error;
    }
    ObservedReplicas seen = (co_await askForReplicas(cluster, stop)).value_or(ObservedReplicas());
    seen.volumes.removeIf([&](const ReplicatedVolume &volume) {
        const auto isOrphan
            = [&seen](const VolumeReplica &it) { return seen.find(it.machine) == nullptr; };
        return !volume.holders().contains(machine)
            || (volume.availableOutside(machine) > 0
                && std::ranges::none_of(volume.replicas, isOrphan));
    });
    if (!seen.volumes.isEmpty()) {
        error.message
            = Text::tr("Longhorn does not release %1, because these volumes have no other "
                       "healthy replica, or one on a missing machine: %2. Attach them so "
                       "that they are rebuilt, and deploy again")
                  .arg(machine, namesOf(seen.volumes));
    }
    co_return error;
}

QList<StepHandler> replicaSteps()
{
    return {
        {StepKind::AwaitReplicas, awaitReplicas},
        {StepKind::MoveReplicas, moveReplicas},
    };
}

} // namespace castello::steps
