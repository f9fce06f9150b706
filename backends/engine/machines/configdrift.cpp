// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/machines/configdrift.h"

#include "backends/async/lanes.h"
#include "model/generate/talos/castlesettings.h"
#include "model/generate/talos/schematic.h"
#include "model/generate/tofu/tofuproject.h"
#include "model/plan/ownership.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kDryRunsAtOnce = 16; ///< each costs a TLS handshake

using Config = ObservedMachine::Config;

struct Comparison
{
    Config config = Config::Current;
    QStringList changedSettings {};
    QStringList missingExtensions {};
    std::optional<bool> hasEncryptedDisk {};
    KubernetesVersions configured {};
    bool hasPinnedImages = false;
    bool needsImage = false;
    QStringList extensions {};
};

/// An image that the castle never chose is replaced only if it lacks what a component needs.
Async<void> compareImage(
    ClusterPointer cluster, Machine machine, Comparison *compared, std::stop_token stop)
{
    const bool isOfficial = cluster->platformOf(machine.host).startsFromOfficialImage;
    const bool isManaged = cluster->vms.value(machine.id).claim->managesImage
        || hasCustomImage(cluster->castle, machine.groupKey);
    QStringList missing = componentExtensions(cluster->castle);
    if (!isManaged && (missing.isEmpty() || (!isOfficial && compared->config == Config::Current))) {
        co_return {};
    }
    const auto image = co_await cluster->runningTalos(machine)->image(stop);
    if (!image) {
        co_return image.error().code == ErrorCode::Cancelled ? std::unexpected(image.error())
                                                             : Result<void>();
    }
    missing.removeIf([&image](const QString &name) { return image->extensions.contains(name); });
    compared->extensions = image->extensions;
    if (isOfficial && !isManaged) {
        compared->missingExtensions = missing;
    } else if (isManaged || !missing.isEmpty()) {
        compared->needsImage
            = image->schematic != schematicId(schematicOf(cluster->castle, machine));
    }
    co_return {};
}

Async<Comparison> askMachine(
    MachineApiPointer talos, Secret config, Config asNoted, std::stop_token stop)
{
    auto judged = co_await talos->applyConfiguration(config, ApplyTime::Never, stop);
    if (judged && judged->mode == AppliedConfig::Mode::Reboot) {
        // The guards of pod network and encryption must see all that differs, which weighs more
        // than a rollback.
        judged = co_await talos->applyConfiguration(config, ApplyTime::Soon, stop);
    }
    if (!judged && judged.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(judged.error());
    }
    if (!judged || judged->changedSettings.isEmpty()) {
        // Refused: it says why when the config is sent. The same: what it was last sent, which is
        // noted, may wait for its next start.
        co_return Comparison {asNoted};
    }
    const bool waits = judged->mode == AppliedConfig::Mode::Reboot;
    co_return Comparison {
        waits ? Config::OutdatedUntilRestart : Config::Outdated, judged->changedSettings};
}

Async<Comparison> compareConfig(
    ClusterPointer cluster, Machine machine, bool answers, std::stop_token stop)
{
    const auto claim = cluster->vms.value(machine.id).claim;
    const QString &wanted = cluster->castle.versions.kubernetes;
    auto config = cluster->machineConfig(machine, KubernetesVersions().orElse(wanted));
    // OpenTofu notes no digest, and gives the config that we would: the machine is the judge.
    const bool isOfTofu
        = claim && !claim->hasConfig() && answers && isMadeByTofu(cluster->vms.value(machine.id));
    if (!claim || !(claim->hasConfig() || isOfTofu) || !config) {
        co_return Comparison {}; // it gets its config yet, or nobody knows what it was given
    }
    const QString text = QString::fromUtf8(config->content);
    const bool hasPinnedImages = namesOtherKubernetes(text, wanted);
    const MachineApiPointer talos = cluster->runningTalos(machine);
    KubernetesVersions configured;
    if (configDigestOf(config->content)
        != claim->configDigest) { // the version is an upgrade's matter
        if (answers) {
            configured = (co_await talos->kubernetesVersions(stop)).value_or(configured);
        }
        config = cluster->machineConfig(machine, configured);
    } else if (!hasPinnedImages) {
        configured = kubernetesVersionsIn(text);
    }
    const bool isAsNoted = isOfTofu || configDigestOf(config->content) == claim->configDigest;
    const Config asNoted = isAsNoted ? Config::Current : Config::Outdated;
    if (!answers) {
        co_return Comparison {
            .config = asNoted, .configured = configured, .hasPinnedImages = hasPinnedImages};
    }
    CASTELLO_CO_TRY(compared, askMachine(talos, Secret(config->content), asNoted, stop));
    compared.configured = configured;
    compared.hasPinnedImages = hasPinnedImages;
    CASTELLO_CO_CHECK(compareImage(cluster, machine, &compared, stop));
    if (compared.config != Config::Current
        || cluster->platformOf(machine.host).startsFromOfficialImage) {

        CASTELLO_CO_TRY(isEncrypted, talos->isVolumeEncrypted(u"EPHEMERAL"_s, stop));
        compared.hasEncryptedDisk = isEncrypted;
    }
    co_return compared;
}

} // namespace

Async<void> keepTokenIssuer(ClusterPointer cluster, Machine machine, std::stop_token stop)
{
    if (machine.role != MachineRole::ControlPlane || !cluster->world.tokenIssuer.isEmpty()) {
        co_return {};
    }
    const auto claim = cluster->vms.value(machine.id).claim;
    const auto config = cluster->machineConfig(
        machine, KubernetesVersions().orElse(cluster->castle.versions.kubernetes));
    if (!claim || !config || configDigestOf(config->content) == claim->configDigest) {
        co_return {}; // it has the config of the present endpoint
    }
    CASTELLO_CO_TRY(issuer, cluster->runningTalos(machine)->tokenIssuer(stop));
    if (issuer != clusterEndpointUrl(cluster->castle) && cluster->world.tokenIssuer.isEmpty()) {
        cluster->world.tokenIssuer = issuer;
    }
    co_return {};
}

Async<void> compareConfigs(ClusterPointer cluster, ObservedWorld *world, std::stop_token stop)
{
    QList<Machine> living = cluster->machines;
    living.removeIf(
        [world](const Machine &machine) { return !world->machines.contains(machine.id); });
    for (const Machine &machine : std::as_const(living)) {
        if (world->machines.value(machine.id).stage == ObservedMachine::Stage::Running) {
            // After a failure here, the step that sends the config asks again.
            (void)co_await keepTokenIssuer(cluster, machine, stop);
        }
    }
    CASTELLO_CO_TRY(compared,
        inLanes<Comparison, Machine>(
            living, kDryRunsAtOnce, [cluster, world, stop](const Machine &machine) {
                const bool answers
                    = world->machines.value(machine.id).stage == ObservedMachine::Stage::Running;
                return compareConfig(cluster, machine, answers, stop);
            }));
    for (qsizetype i = 0; i < living.size(); ++i) {
        if (!compared.at(i)) {
            co_return std::unexpected(compared.at(i).error());
        }
        ObservedMachine &seen = world->machines[living.at(i).id];
        seen.config = compared.at(i)->config;
        seen.changedSettings = compared.at(i)->changedSettings;
        seen.missingExtensions = compared.at(i)->missingExtensions;
        seen.needsImage = compared.at(i)->needsImage;
        seen.extensions = compared.at(i)->extensions;
        seen.hasEncryptedDisk = compared.at(i)->hasEncryptedDisk;
        seen.configured = compared.at(i)->configured;
        seen.hasPinnedImages = compared.at(i)->hasPinnedImages;
    }
    co_return {};
}

} // namespace castello
