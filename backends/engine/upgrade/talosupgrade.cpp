// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Source: Talos v1.14 cmd/talosctl/cmd/talos/upgrade.go, internal/app/lifecycle, and the boot
// loaders of machined, which keep no more than two slots.
#include "backends/engine/etcd/feature.h"
#include "backends/engine/machines/feature.h"
#include "backends/engine/machines/machineaddresses.h"
#include "backends/engine/upgrade/feature.h"
#include "backends/engine/upgrade/upgradewaits.h"
#include "backends/engine/volumes/feature.h"
#include "model/base/text.h"
#include "model/generate/storagemachines.h"
#include "model/generate/talos/schematic.h"
#include "model/plan/upgraderoute.h"

#include <algorithm>

namespace castello::steps {

using namespace std::chrono_literals;

namespace {

constexpr int kFirstWithLifecycle = 13; ///< minor version of Talos
constexpr auto kDrainPatience = 15min;
constexpr auto kInstallerGrace = 2min; ///< one that nobody listens to any more goes on
constexpr auto kBootPatience = 10min;
constexpr int kMostInstalls = 2; ///< in one step, where the first one's answer was lost

/// One machine on its way to one release.
struct TalosUpgrade
{
    ClusterPointer cluster;
    Step step;
    Machine machine;
    MachineApiPointer talos;
    StepNotes *context = nullptr;
    std::stop_token stop;
    QString running {};
    QString boot {};
    UpgradeMark mark {};
    bool hasOtherImage = false; ///< asked only where the plan changes the image

    [[nodiscard]] bool rebootsItself() const { return minorVersion(running) < kFirstWithLifecycle; }
    [[nodiscard]] bool isBehind() const { return isOlderVersion(running, step.version); }
    [[nodiscard]] bool isDone() const { return !isBehind() && !hasOtherImage; }
    [[nodiscard]] QString schematic() const
    {
        return schematicId(schematicOf(cluster->castle, machine));
    }
    /// A change of the image never downgrades.
    [[nodiscard]] QString installer() const
    {
        return installerImage(cluster->castle, machine, isBehind() ? step.version : running);
    }
    /// UpgradeMark::version, which tells two images of one version apart.
    [[nodiscard]] QString target() const
    {
        return isBehind() ? step.version : QString(running + u'+' + schematic().first(12));
    }
};

/// The boot id first: were it the other way round, an old version could meet a new boot.
Async<void> lookAtBoot(TalosUpgrade *it)
{
    const std::function boot = [it] { return it->talos->bootId(it->stop); };
    const std::function version = [it] { return it->talos->version(it->stop); };
    CASTELLO_CO_TRY(id, persist<QString>(it->cluster, boot, it->stop));
    CASTELLO_CO_TRY(release, persist<TalosVersion>(it->cluster, version, it->stop));
    it->boot = id;
    it->running = release.tag;
    if (it->cluster->world.machines.value(it->machine.id).needsImage) {
        const std::function ask = [it] { return it->talos->image(it->stop); };
        CASTELLO_CO_TRY(image, persist<InstalledImage>(it->cluster, ask, it->stop));
        it->hasOtherImage = image.schematic != it->schematic();
    }
    co_return {};
}

Async<void> requireOwnMachine(const TalosUpgrade *it)
{
    CASTELLO_CO_CHECK(learnSystemUuid(it->cluster, it->machine.id, it->stop));
    const std::function ask = [it] { return it->talos->systemUuid(it->stop); };
    CASTELLO_CO_TRY(uuid, persist<QUuid>(it->cluster, ask, it->stop));
    if (uuid != it->cluster->systemUuidOf(it->machine.id)) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("another machine responds at the address of %1; nothing was sent to it")
                .arg(it->machine.name));
    }
    co_return {};
}

Async<TalosUpgrade> beginUpgrade(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto machine = plannedMachine(*cluster, step);
    if (!machine) {
        co_return std::unexpected(machine.error());
    }
    TalosUpgrade upgrade {cluster, step, *machine, cluster->runningTalos(*machine), context, stop};
    CASTELLO_CO_CHECK(requireOwnMachine(&upgrade));
    CASTELLO_CO_CHECK(lookAtBoot(&upgrade));
    co_return upgrade;
}

/// The name by which it is installed.
Async<QString> pullOnce(const TalosUpgrade *it)
{
    if (!it->rebootsItself()) {
        co_return co_await it->talos->pullInstaller(it->installer(), it->stop);
    }
    CASTELLO_CO_CHECK(it->talos->pullImage(it->installer(), ImageSpace::System, it->stop));
    co_return it->installer();
}

Async<QString> pullFor(const TalosUpgrade *it)
{
    it->context->report(Text::tr("waiting for the machine to pull %1").arg(it->installer()));
    const std::function pull = [it] { return pullOnce(it); };
    const auto name = co_await persist<QString>(it->cluster, pull, it->stop);
    co_return name.transform_error(
        [it](const Error &error) { return failedPull(error, it->machine.name, it->installer()); });
}

/// Pods that have nowhere to go stay: a disruption budget would hold them for ever.
Async<void> clearMachine(const TalosUpgrade *it)
{
    CASTELLO_CO_CHECK(awaitHealthyCluster(it->cluster, it->context, it->stop));
    if (it->cluster->castle.components.longhorn) { // a detached volume is never degraded
        CASTELLO_CO_CHECK(awaitReplicas(it->cluster, it->step, it->context, it->stop));
    }
    const bool hasTakers = std::ranges::any_of(it->cluster->machines, [it](const Machine &other) {
        return other.id != it->machine.id && runsWorkloads(it->cluster->castle, other.role);
    });
    if (hasTakers) {
        Step drain = it->step;
        drain.deadline = kDrainPatience;
        CASTELLO_CO_CHECK(cordonAndDrain(it->cluster, drain, it->context, it->stop));
    }
    if (it->machine.role == MachineRole::ControlPlane) {
        co_await it->talos->etcdForfeitLeadership(it->stop); // else there is an election
    }
    co_return {};
}

/// Empty once it has another boot id. It is told to reboot whenever it stays up after `from`.
Async<QString> urgeReboot(const TalosUpgrade *it, std::chrono::system_clock::time_point from)
{
    const QString away = Text::tr("waiting for the machine to finish rebooting");
    const auto stage = co_await it->talos->stage(it->stop);
    const auto boot = co_await it->talos->bootId(it->stop); // last: the stage is of no later boot
    if (!boot || *boot != it->boot) {
        co_return boot ? QString() : away;
    }
    const bool staysUp = stage
        && (stage->stage == TalosStage::Stage::Running
            || stage->stage == TalosStage::Stage::Booting);
    if (staysUp && it->cluster->clock->now() >= from) {
        const auto told = co_await it->talos->reboot(it->stop);
        if (!told && !mayPass(told.error())) {
            co_return std::unexpected(told.error());
        }
    }
    co_return away;
}

Async<void> rebootInto(TalosUpgrade *it)
{
    CASTELLO_CO_CHECK(awaitEtcdElsewhere(it->cluster, it->step, it->context, it->stop));
    const bool mayBeAtWork
        = it->rebootsItself() || it->mark.state == UpgradeMark::State::Installing;
    const auto from = it->cluster->clock->now() + (mayBeAtWork ? kInstallerGrace : 0min);
    const LookForObstacle look = [it, from] { return urgeReboot(it, from); };
    CASTELLO_CO_CHECK(awaitNoObstacle(it->cluster,
        look,
        kBootPatience + kInstallerGrace,
        Text::tr("the upgrade timed out %1, and makes no further changes to the machine. Open the "
                 "machine's console. If it keeps rebooting, choose the older Talos version in the "
                 "boot menu, and make that permanent with “talosctl rollback”. If the menu has no "
                 "older version, destroy the VM; a deploy with the old versions recreates it. Then "
                 "deploy again"),
        it->context,
        it->stop));
    co_return co_await lookAtBoot(it);
}

Async<void> callInstaller(const TalosUpgrade *it, QString pulled)
{
    it->context->report(Text::tr("waiting for Talos %1 to be installed").arg(it->step.version));
    if (it->rebootsItself()) {
        co_return co_await it->talos->installAndReboot(pulled, it->stop);
    }
    CASTELLO_CO_TRY(outcome, it->talos->install(pulled, it->stop));
    if (outcome.exitCode != 0) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr("the installer of Talos %1 failed on %2, which still runs %3. Fix the "
                     "reported error and deploy again; the machine is rebooted first")
                .arg(it->step.version, it->machine.name, it->running),
            outcome.lastWords);
    }
    co_return {};
}

/// Whatever comes of the call, the mark before it stands until the machine has rebooted.
Async<void> installOnce(TalosUpgrade *it, bool mayBeRepeated)
{
    CASTELLO_CO_TRY(pulled, pullFor(it));
    // A drain takes long: another member may have failed meanwhile, or this one rebooted.
    CASTELLO_CO_CHECK(awaitEtcdElsewhere(it->cluster, it->step, it->context, it->stop));
    CASTELLO_CO_CHECK(lookAtBoot(it));
    if (it->isDone()) {
        co_return {};
    }
    it->mark = {UpgradeMark::State::Installing, it->target(), it->boot};
    CASTELLO_CO_CHECK(writeUpgradeMark(it->cluster, it->machine.name, it->mark, it->stop));
    const auto installed = co_await callInstaller(it, pulled);
    if (!installed) {
        co_return mayBeRepeated &&mayPass(installed.error())
                && installed.error().code != ErrorCode::Conflict
            ? Result<void>()
            : installed;
    }
    it->mark.state = UpgradeMark::State::Installed;
    co_await writeUpgradeMark(
        it->cluster, it->machine.name, it->mark, it->stop); // a lone API is away
    co_return {};
}

Async<void> leadToRelease(TalosUpgrade *it)
{
    CASTELLO_CO_TRY(mark, readUpgradeMark(it->cluster, it->machine.name, it->stop));
    it->mark = mark;
    if (it->isBehind()
        && catalogue(Product::Talos).path(it->running, it->step.version).size() > 1) {
        co_return failure(ErrorCode::Conflict,
            Text::tr(
                "%1 runs Talos %2, which is not the version that the plan expected; deploy again")
                .arg(it->machine.name, it->running));
    }
    bool isCleared = false;
    for (int installs = 0; !it->isDone();) {
        if (it->mark.hasRolledBack(it->target(), it->boot)) {
            if (!it->isBehind()) {
                co_return failure(ErrorCode::Conflict,
                    Text::tr("%1 started its previous image again, so the upgrade stops. Check its "
                             "console, change extensions or kernelArgs, and deploy again")
                        .arg(it->machine.name));
            }
            co_return std::unexpected(rolledBack(it->machine.name,
                it->step.version,
                it->running,
                livingKubernetes(it->cluster->castle, it->cluster->world),
                it->cluster->world.scope));
        }
        if (!isCleared) {
            CASTELLO_CO_CHECK(clearMachine(it));
            CASTELLO_CO_CHECK(lookAtBoot(it));
            isCleared = true;
        } else if (it->mark.awaitsReboot(it->boot)) {
            CASTELLO_CO_CHECK(rebootInto(it));
            isCleared = false;
            if (!it->isDone()) { // Longhorn rebuilds nothing on a machine that is cordoned
                CASTELLO_CO_CHECK(uncordon(it->cluster, it->step, it->context, it->stop));
            }
        } else {
            CASTELLO_CO_CHECK(installOnce(it, ++installs < kMostInstalls));
        }
    }
    co_return {};
}

Async<QString> pullInstaller(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(upgrade, beginUpgrade(cluster, step, context, stop));
    if (!upgrade.isDone()) {
        // The factory builds only what it was told of; where it cannot be told, the pull says so.
        co_await cluster->registerSchematicOf(upgrade.machine, stop);
        CASTELLO_CO_CHECK(pullFor(&upgrade));
    }
    co_return Text::tr("the machine is prepared for the upgrade to %1").arg(step.version);
}

Async<QString> upgradeTalos(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(upgrade, beginUpgrade(cluster, step, context, stop));
    const auto led = co_await leadToRelease(&upgrade);
    if (led) {
        co_return Text::tr("the machine runs Talos %1").arg(upgrade.running);
    }
    // A machine that stays where it is takes its pods back.
    if (!stop.stop_requested() && co_await upgrade.talos->version(stop)) {
        co_await uncordon(cluster, step, context, stop);
    }
    co_return std::unexpected(led.error());
}

} // namespace

QList<StepHandler> talosUpgradeSteps()
{
    return {
        {StepKind::PullInstaller, pullInstaller},
        {StepKind::UpgradeTalos, upgradeTalos},
    };
}

} // namespace castello::steps
