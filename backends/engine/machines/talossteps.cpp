// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/machines/configdrift.h"
#include "backends/engine/machines/feature.h"
#include "backends/engine/machines/machineaddresses.h"
#include "backends/engine/machines/machineidentity.h"
#include "backends/engine/machines/machinereadiness.h"
#include "model/base/text.h"
#include "model/plan/diagnosis.h"

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

constexpr int kLooksAtNobody = 15; ///< half a minute: so long it is away when it takes a config

Async<void> checkIdentity(MachineApiPointer talos, Machine machine, std::stop_token stop)
{
    CASTELLO_CO_TRY(uuid, talos->systemUuid(stop));
    CASTELLO_CO_TRY(links, talos->links(stop));
    CASTELLO_CO_TRY(disks, talos->disks(stop));
    co_return requirePlannedMachine(machine, {uuid, links, disks});
}

/// An installation that fails reboots the machine, which forgets its config. Source: Talos v1.13.9
/// machined, main.go.
Async<void> requireKeptConfig(ClusterPointer cluster, IpAddress address, std::stop_token stop)
{
    const auto stage = co_await cluster->talos(address, TalosMaintenance {})->stage(stop);
    if (stage && stage->stage == TalosStage::Stage::Maintenance) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("the machine is in maintenance mode again: its installation failed, or it was "
                     "restarted in the meantime. Check that it can pull its installer image, and "
                     "deploy again"),
            QStringLiteral("installer [Failed]"));
    }
    co_return {};
}

/// As noted on its VM before this run.
bool wasSentConfig(const Cluster &cluster, const MachineId &machine)
{
    const auto claim = cluster.vms.value(machine).claim;
    return claim && claim->hasConfig();
}

/// Who answers at the address; nobody only after some looks in vain.
Async<TalosPresence> lookForSomebody(
    ClusterPointer cluster, IpAddress address, std::stop_token stop)
{
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(presence, cluster->presence(address, stop));
        if (presence.kind != TalosPresence::Kind::Nobody || attempt == kLooksAtNobody) {
            co_return presence;
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

/// Has a machine that runs take a config. One that changes its address, or what Talos reads at its
/// start only, is taken then: the plan restarts the machine.
Async<ApplyTime> offerConfig(ClusterPointer cluster,
    MachineApiPointer talos,
    Machine machine,
    Secret config,
    bool moves,
    std::stop_token stop)
{
    CASTELLO_CO_CHECK(learnSystemUuid(cluster, machine.id, stop));
    CASTELLO_CO_TRY(uuid, talos->systemUuid(stop));
    if (uuid != cluster->systemUuidOf(machine.id)) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("another machine responds at the address of %1; nothing was sent to it")
                .arg(machine.name));
    }
    CASTELLO_CO_TRY(judged, talos->applyConfiguration(config, ApplyTime::Soon, stop));

    // The same is sent all the same: another one may wait for the next start.
    const bool waits = !judged.isSame && (moves || judged.mode == AppliedConfig::Mode::Reboot);
    const ApplyTime when = waits ? ApplyTime::NextStart : ApplyTime::Now;
    CASTELLO_CO_TRY(applied, talos->applyConfiguration(config, when, stop));
    co_return when;
}

Async<QString> applyInMaintenance(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto machine = plannedMachine(*cluster, step);
    if (!machine) {
        co_return std::unexpected(machine.error());
    }
    CASTELLO_CO_TRY(presence, lookForSomebody(cluster, machine->address(), stop));
    if (presence.kind == TalosPresence::Kind::Running) {
        co_return Text::tr("the machine already has its Talos config");
    }
    if (presence.kind == TalosPresence::Kind::Nobody && wasSentConfig(*cluster, machine->id)) {
        co_return Text::tr("the machine is applying the config that an earlier run sent");
    }
    if (presence.kind != TalosPresence::Kind::Maintenance) {
        co_return std::unexpected(presence.trouble.value_or(Error {ErrorCode::Unreachable,
            Text::tr("%1 is no longer waiting for its config; deploy again").arg(step.subject),
            {},
            {}}));
    }
    const auto config = cluster->machineConfig(*machine);
    if (!config) {
        co_return std::unexpected(config.error());
    }
    const MachineApiPointer talos = cluster->talos(machine->address(), TalosMaintenance {});
    // Again, right before the keys leave us: the machine at this address may have changed.
    CASTELLO_CO_CHECK(checkIdentity(talos, *machine, stop));
    const Secret bytes(config->content);
    context->report(Text::tr("waiting for the machine to validate the config"));
    CASTELLO_CO_TRY(dryRun, talos->applyConfiguration(bytes, ApplyTime::Soon, stop));
    CASTELLO_CO_CHECK(noteConfig(cluster, step, bytes, context, stop));
    CASTELLO_CO_CHECK(checkIdentity(talos, *machine, stop)); // the note may have waited for minutes
    context->report(Text::tr("waiting for the machine to accept the config"));
    const auto applied = co_await talos->applyConfiguration(bytes, ApplyTime::Now, stop);
    // A lost answer, and a config that it is taking already, are settled by the next step, which
    // waits for the cluster's certificate.
    if (!applied && applied.error().code != ErrorCode::UnknownOutcome
        && applied.error().code != ErrorCode::Conflict) {
        co_return std::unexpected(applied.error());
    }
    co_return Text::tr("the machine accepted its Talos config");
}

Async<QString> awaitMaintenance(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto machine = plannedMachine(*cluster, step);
    if (!machine) {
        co_return std::unexpected(machine.error());
    }
    context->report(
        Text::tr("waiting for the Talos API to respond at %1").arg(machine->address().toString()));
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(presence, cluster->presence(machine->address(), stop));
        if (presence.kind == TalosPresence::Kind::Running) {
            co_return Text::tr("the machine already has its Talos config");
        }
        if (presence.kind == TalosPresence::Kind::Stranger) {
            co_return std::unexpected(presence.trouble.value_or(Error {}));
        }
        if (presence.kind == TalosPresence::Kind::Maintenance) {
            const MachineApiPointer talos = cluster->talos(machine->address(), TalosMaintenance {});
            const auto checked = co_await checkIdentity(talos, *machine, stop);
            if (checked) {
                co_return Text::tr("the machine at %1 is ready for its Talos config")
                    .arg(machine->address().toString());
            }
            if (checked.error().code == ErrorCode::Conflict || !mayPass(checked.error())) {
                co_return std::unexpected(checked.error());
            }
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

Async<QString> applyConfig(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto applied = co_await applyInMaintenance(cluster, step, context, stop);
    // With what an earlier run sent, it may go down for its reboot between any two of those calls.
    if (!applied && mayPass(applied.error()) && wasSentConfig(*cluster, *step.machine)) {
        co_return co_await applyInMaintenance(cluster, step, context, stop);
    }
    co_return applied;
}

Async<QString> awaitTalos(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    context->report(
        Text::tr("waiting for the Talos API to respond with the cluster's certificate"));
    bool wasInstalling = false;
    for (int attempt = 0;; ++attempt) {
        if (cluster->vms.contains(*step.machine)) { // it may live where it was before
            CASTELLO_CO_TRY(seen, findLivingMachine(cluster, *step.machine, stop));
        }
        const auto address = addressOf(*cluster, step);
        if (!address) {
            co_return std::unexpected(address.error());
        }
        const auto version = co_await cluster->runningTalos(*address)->version(stop);
        if (version) {
            const auto isOnDisk = co_await isInstalled(cluster, *step.machine, stop);
            if (isOnDisk.value_or(false)) {
                CASTELLO_CO_CHECK(learnSystemUuid(cluster, *step.machine, stop));
                CASTELLO_CO_CHECK(installExtensions(cluster, step, version->tag, context, stop));
                co_return Text::tr("the machine runs Talos %1").arg(version->tag);
            }
            wasInstalling = true;
            context->report(Text::tr("waiting for Talos to boot from disk"));
            CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
            continue;
        }
        if (wasInstalling || attempt >= 3 * kUsualAttempts) {
            CASTELLO_CO_CHECK(requireKeptConfig(cluster, *address, stop));
        }
        if (attempt >= kUsualAttempts) {
            context->report(Text::tr("waiting for the Talos API to respond with the cluster's "
                                     "certificate; last error: %1")
                    .arg(version.error().toString()));
        }
        // The certificate changes while the machine takes its config, so distrust passes too.
        if (!mayPass(version.error()) && version.error().code != ErrorCode::PermissionDenied) {
            co_return std::unexpected(version.error());
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

Async<QString> updateConfig(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto machine = plannedMachine(*cluster, step);
    if (!machine) {
        co_return std::unexpected(machine.error());
    }
    const MachineApiPointer talos = cluster->runningTalos(*machine);
    const std::function ask = [=] { return talos->kubernetesVersions(stop); };
    const auto told = co_await persist<KubernetesVersions>(cluster, ask, stop);
    // The machines of a lab that an earlier release started do not show their config.
    const KubernetesVersions kubernetes
        = told.value_or(cluster->world.machines.value(machine->id).configured);
    if (told) { // it may have been off when the plan was made
        CASTELLO_CO_CHECK(keepTokenIssuer(cluster, *machine, stop));
    }
    co_return co_await sendConfig(cluster, step, kubernetes, context, stop);
}

} // namespace

Async<QString> sendConfig(ClusterPointer cluster,
    Step step,
    KubernetesVersions kubernetes,
    StepNotes *context,
    std::stop_token stop)
{
    const auto machine = plannedMachine(*cluster, step);
    if (!machine) {
        co_return std::unexpected(machine.error());
    }
    const auto config = cluster->machineConfig(*machine, kubernetes);
    if (!config) {
        co_return std::unexpected(config.error());
    }
    const Secret bytes(config->content);
    const MachineApiPointer talos = cluster->runningTalos(*machine);
    const bool moves
        = !machine->interfaces.isEmpty() && cluster->addressOf(machine->id) != machine->address();
    context->report(Text::tr("waiting for the machine to validate the config"));
    for (int attempt = 0;; ++attempt) {
        const auto offered = co_await offerConfig(cluster, talos, *machine, bytes, moves, stop);
        if (offered) {
            CASTELLO_CO_CHECK(noteConfig(cluster, step, bytes, context, stop));
            co_return *offered == ApplyTime::NextStart
                ? Text::tr("the machine will apply its new config at the next boot")
                : Text::tr("the machine has its new Talos config");
        }
        // Sending the same config twice is the same as once.
        if (!mayPass(offered.error())) {
            co_return std::unexpected(offered.error());
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

QList<StepHandler> talosSteps()
{
    return {
        {StepKind::AwaitMaintenance, awaitMaintenance},
        {StepKind::ApplyConfig, applyConfig},
        {StepKind::AwaitTalos, awaitTalos},
        {StepKind::UpdateConfig, updateConfig},
    };
}

} // namespace castello::steps
