// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/etcd/feature.h"
#include "backends/engine/machines/feature.h"
#include "model/base/text.h"
#include "model/generate/talos/schematic.h"

namespace castello::steps {

using namespace std::chrono_literals;

namespace {

constexpr QLatin1StringView kInstalledFact("installed-in-boot");
constexpr auto kUnheardInstaller = 2min; ///< one that nobody listens to any more goes on
constexpr int kMostExtensionRounds = 2;

/// One machine on its way to the castle's image.
struct Fitting
{
    ClusterPointer cluster;
    Machine machine;
    MachineApiPointer talos;
    StepNotes *context = nullptr;
    std::stop_token stop;

    template <class T>
    [[nodiscard]] Async<T> ask(std::function<Async<T>()> question) const
    {
        return persist<T>(cluster, std::move(question), stop);
    }
};

/// A new machine that started from a template or an official image gets the image of its group at
/// once. Any other gets it by a rolling upgrade.
bool getsCustomImage(const Cluster &cluster, const Machine &machine)
{
    const auto before = cluster.ownership.ours.value(machine.id).claim;
    const bool isNew = !before || before->configDigest.isEmpty()
        || before->bornAt != cluster.vms.value(machine.id).claim.value_or(*before).bornAt;
    return isNew && hasCustomImage(cluster.castle, machine.groupKey);
}

/// The first that it lacks; empty = none.
Async<QString> lackingExtension(const Fitting *it)
{
    const QStringList needed = componentExtensions(it->cluster->castle);
    const bool isCustom = getsCustomImage(*it->cluster, it->machine);
    if (needed.isEmpty() && !isCustom) {
        co_return QString();
    }
    CASTELLO_CO_TRY(image, it->ask<InstalledImage>([it] { return it->talos->image(it->stop); }));
    if (isCustom) {
        const QString id = schematicId(schematicOf(it->cluster->castle, it->machine));
        co_return image.schematic == id ? QString() : id;
    }
    const auto lacking = std::ranges::find_if(
        needed, [&image](const QString &name) { return !image.extensions.contains(name); });
    co_return lacking == needed.end() ? QString() : *lacking;
}

/// Never twice in one boot, which would overwrite the Talos that runs.
Async<void> installInBoot(const Fitting *it, QString installer, QString boot)
{
    if (it->context->recorded(kInstalledFact) == boot) {
        co_return co_await it->cluster->clock->sleepFor(kUnheardInstaller, it->stop);
    }
    co_await it->cluster->registerSchematicOf(it->machine, it->stop); // else the pull says so
    it->context->report(Text::tr("waiting for the machine to pull %1").arg(installer));
    const auto pulled
        = co_await it->ask<QString>([&] { return it->talos->pullInstaller(installer, it->stop); });
    if (!pulled) {
        co_return std::unexpected(failedPull(pulled.error(), it->machine.name, installer));
    }
    if (const auto noted = it->context->record(kInstalledFact, boot); !noted) {
        co_return noted;
    }
    it->context->report(Text::tr("waiting for the system extensions to be installed"));
    const auto outcome = co_await it->talos->install(*pulled, it->stop);
    if (!outcome && mayPass(outcome.error())) {
        co_return co_await it->cluster->clock->sleepFor(kUnheardInstaller, it->stop);
    }
    if (!outcome || outcome->exitCode != 0) {
        co_return failure(outcome ? ErrorCode::Unexpected : outcome.error().code,
            Text::tr("the system extensions could not be installed on %1; deploy again")
                .arg(it->machine.name),
            outcome ? outcome->lastWords : outcome.error().toString());
    }
    co_return {};
}

/// Empty once it has another boot id.
Async<QString> leaveBoot(const Fitting *it, QString boot)
{
    const auto stage = co_await it->talos->stage(it->stop);
    const auto now = co_await it->talos->bootId(it->stop); // last: the stage is of no later boot
    if (now && *now != boot) {
        co_return QString();
    }
    if (now && stage && stage->stage != TalosStage::Stage::Rebooting) {
        co_await it->talos->reboot(it->stop); // looked at again
    }
    co_return Text::tr("waiting for the machine to finish rebooting");
}

} // namespace

Async<void> installExtensions(
    ClusterPointer cluster, Step step, QString talos, StepNotes *context, std::stop_token stop)
{
    const Machine *machine = cluster->findMachine(*step.machine);
    if (machine == nullptr
        || (!cluster->platformOf(machine->host).startsFromOfficialImage
            && !getsCustomImage(*cluster, *machine))) {
        co_return {};
    }
    const Fitting fitting {cluster, *machine, cluster->runningTalos(*machine), context, stop};
    const QString installer = installerImage(cluster->castle, *machine, talos);
    for (int round = 0;; ++round) {
        CASTELLO_CO_TRY(lacking, lackingExtension(&fitting));
        if (lacking.isEmpty()) {
            co_return {};
        }
        if (round == kMostExtensionRounds) {
            co_return failure(ErrorCode::Unexpected,
                Text::tr(
                    "%1 still lacks %2 after installing the Talos image %3; look at its console")
                    .arg(fitting.machine.name, lacking, installer));
        }
        CASTELLO_CO_TRY(boot, fitting.ask<QString>([&] { return fitting.talos->bootId(stop); }));
        CASTELLO_CO_CHECK(installInBoot(&fitting, installer, boot));
        if (cluster->world.machines.value(*step.machine).isEtcdMember) {
            CASTELLO_CO_CHECK(awaitEtcdElsewhere(cluster, step, context, stop));
        }
        const LookForObstacle look = [&] { return leaveBoot(&fitting, boot); };
        CASTELLO_CO_CHECK(awaitNoObstacle(cluster,
            look,
            10min,
            Text::tr("the deploy timed out %1; check the machine's console, and deploy again"),
            context,
            stop));
    }
}

} // namespace castello::steps
