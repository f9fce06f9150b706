// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/migration.h"

#include "model/base/text.h"
#include "model/plan/providerplanner.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// The machines on the host once the plan has run.
QStringList machinesOnHost(const PlanDraft &draft, const HostRef &host)
{
    QStringList names;
    for (const Machine &machine : draft.wanted) {
        if ((migrationOf(draft, machine) ? machine.host : draft.places.value(machine.id).host)
            == host) {
            names.append(machine.name);
        }
    }
    return names;
}

void addFailureDomainNotes(PlanDraft &draft, const Machine &machine)
{
    const QStringList neighbours = machinesOnHost(draft, machine.host);
    const auto isNeighbour
        = [&neighbours](const QString &name) { return neighbours.contains(name); };
    const auto members
        = std::ranges::count(draft.wanted, MachineRole::ControlPlane, &Machine::role);
    const auto together = std::ranges::count_if(draft.wanted, [&](const Machine &other) {
        return other.role == MachineRole::ControlPlane && isNeighbour(other.name);
    });
    if (machine.role == MachineRole::ControlPlane && together > 1 && 2 * together >= members) {
        draft.plan.notes.append(Text::tr("after %1 migrates, the host %2 runs %3 of %4 etcd "
                                         "members; the cluster loses its quorum if that host fails")
                .arg(machine.name, machine.host.host)
                .arg(together)
                .arg(members));
    }
    QStringList volumes;
    for (const ReplicatedVolume &volume : std::as_const(draft.world.replicas.volumes)) {
        const QStringList holders = volume.holders();
        if (holders.size() > 1 && holders.contains(machine.name)
            && std::ranges::all_of(holders, isNeighbour)) {
            volumes.append(volume.name);
        }
    }
    if (!volumes.isEmpty()) {
        draft.plan.notes.append(
            Text::tr("after %1 migrates, the host %2 holds all replicas of these volumes: %3")
                .arg(machine.name, machine.host.host, volumes.join(u", ")));
    }
}

/// The time grows with the local disks and the memory that are copied.
void estimateMigration(PlanDraft &draft, const ObservedVm &vm, const Machine &machine)
{
    constexpr qint64 kMebibytesPerSecond = 80; // a gigabit network
    const QStringList shared = draft.world.sharedStorages.value(vm.host.provider);
    qint64 copied = vm.isRunning ? vm.memory.count : 0;
    if (!std::ranges::all_of(
            vm.storages, [&shared](const QString &it) { return shared.contains(it); })) {
        for (const Mebibytes &disk : vm.disks) {
            copied += disk.count;
        }
    }
    for (Step &step : draft.plan.steps) {
        if (step.kind == StepKind::MigrateVm && step.machine == machine.id) {
            step.expected += std::chrono::seconds(copied / kMebibytesPerSecond);
        }
    }
}

} // namespace

Result<QString> ProviderPlanner::judgeMigration(
    const PlanDraft &draft, const Machine &, const ObservedVm &vm) const
{
    return failure(ErrorCode::Conflict,
        Text::tr("%1 cannot migrate machines; add a machine at the new location and remove the old "
                 "machine")
            .arg(kindAt(draft.castle, vm.host).title));
}

std::optional<Difference> migrationOf(const PlanDraft &draft, const Machine &machine)
{
    if (!draft.world.migrations.contains(machine.id) || !draft.isFinished(machine.id)) {
        return std::nullopt;
    }
    const ObservedVm &vm = *draft.findVm(machine.id);
    if (vm.host == machine.host) {
        return std::nullopt;
    }
    const bool isLive = draft.plannerOf(vm.host).judgeMigration(draft, machine, vm) == QString();
    return Difference {{u"host"_s, vm.host.toString(), machine.host.toString()},
        isLive ? Disruption::InPlace : Disruption::Restart};
}

bool isMigration(const Difference &difference)
{
    return difference.change.attribute == u"host";
}

Result<void> requirePossibleMigrations(const PlanDraft &draft)
{
    for (const Machine &machine : draft.wanted) {
        if (!migrationOf(draft, machine)) {
            continue;
        }
        const ObservedVm &vm = *draft.findVm(machine.id);
        if (vm.host.provider != machine.host.provider) {
            return failure(ErrorCode::Conflict,
                Text::tr("%1 can only migrate between the hosts of the provider %2")
                    .arg(machine.name, vm.host.provider));
        }
        if (const auto way = draft.plannerOf(vm.host).judgeMigration(draft, machine, vm); !way) {
            return std::unexpected(way.error());
        }
    }
    return {};
}

void addMigrationNotes(PlanDraft &draft)
{
    for (const Machine &machine : std::as_const(draft.wanted)) {
        if (!migrationOf(draft, machine)) {
            continue;
        }
        const ObservedVm &vm = *draft.findVm(machine.id);
        const QString reason = *draft.plannerOf(vm.host).judgeMigration(draft, machine, vm);
        if (vm.isRunning && !reason.isEmpty()) {
            draft.plan.notes.append(Text::tr("%1 cannot be live-migrated, because %2. It is shut "
                                             "down until the migration to %3 has finished")
                    .arg(machine.name, reason, machine.host.host));
        } else {
            const bool isLive = vm.isRunning
                && disruptionOf(differencesOf(draft, machine)) == Disruption::InPlace;
            draft.plan.notes.append(
                (isLive ? Text::tr("%1 is live-migrated to %2 and keeps running")
                        : Text::tr("%1 migrates to %2 while it is off"))
                    .arg(machine.name, machine.host.host));
        }
        addFailureDomainNotes(draft, machine);
        estimateMigration(draft, vm, machine);
    }
}

} // namespace castello
