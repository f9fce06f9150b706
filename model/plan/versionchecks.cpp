// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/versionchecks.h"

#include "model/base/text.h"
#include "model/generate/flux/charts.h"
#include "model/generate/talos/schematic.h"
#include "model/generate/talos/taloscontract.h"
#include "model/plan/upgraderoute.h"
#include "model/validate/unconfiguredextensions.h"
#include "model/versions/extensions.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Configs of another contract have everything in other places, and tell nothing. The name of the
/// cluster never changes for another reason.
bool isOtherForm(const QStringList &settings)
{
    return settings.contains("clusterName"_L1);
}

/// By the keys that differ between the config of a control plane and the castle's.
bool changesPodNetwork(const Castle &castle, const QStringList &settings)
{
    const bool losesFlannel
        = castle.cluster.cni != Cni::Flannel && settings.contains("backendPort"_L1);
    const bool movesPods
        = settings.contains("podSubnets"_L1) || settings.contains("serviceSubnets"_L1);
    return !isOtherForm(settings) && (settings.contains("cni"_L1) || losesFlannel || movesPods);
}

void addGrowthNotes(PlanDraft &draft, const Machine &machine)
{
    const ProductVersions &talos = catalogue(Product::Talos);
    const QString version = draft.world.machines.value(machine.id).talosVersion;
    for (const Advisory &advisory : talos.advisoriesOf(version, {u"diskGrowth"_s})) {
        const QString note = talos.describe(version, advisory) + u". "_s
            + Text::tr("Use version %1 or later.").arg(talos.cureOf(advisory));
        if (!draft.plan.notes.contains(Note(note))) {
            draft.plan.notes.append(note);
        }
    }
}

/// To the next release on the way.
QString upgradeCommand(const PlanDraft &draft, const Machine &machine)
{
    const QString next = catalogue(Product::Talos)
                             .path(draft.world.machines.value(machine.id).talosVersion,
                                 draft.castle.versions.talos)
                             .first();
    const IpAddress address
        = draft.world.machines.value(machine.id).address.value_or(machine.address());
    return u"talosctl upgrade --nodes %1 --image %2"_s.arg(
        address.toString(), installerImage(draft.castle, machine, next));
}

} // namespace

Result<void> requireReachableVersions(const PlanDraft &draft)
{
    const QString &wanted = draft.castle.versions.kubernetes;
    const auto contract = TalosContract::find(draft.castle.versions.contract);
    for (const Machine &machine : draft.wanted) {
        const ObservedMachine seen = draft.world.machines.value(machine.id);
        if (contract && minorVersion(seen.talosVersion)
            && !contract->isUnderstoodBy(seen.talosVersion)) {
            return failure(ErrorCode::Conflict,
                Text::tr("%1 runs Talos %2, which cannot read configs of contract %3; deploy the "
                         "new versions.talos with the old versions.contract first, then raise "
                         "versions.contract")
                    .arg(machine.name, seen.talosVersion, contract->name()));
        }
        for (const QString &living : {seen.configured.apiServer, seen.kubernetesVersion}) {
            if (isOlderVersion(wanted, living)) {
                return failure(ErrorCode::Conflict,
                    Text::tr("%1 runs Kubernetes %2, but the castle file specifies the older %3, "
                             "and a cluster cannot be downgraded; set versions.kubernetes to %2")
                        .arg(machine.name, living, wanted));
            }
        }
    }
    return {};
}

Result<void> requireStepwiseCharts(const PlanDraft &draft)
{
    if (!draft.world.gitOps || draft.world.gitOps->isPushed) {
        return {};
    }
    for (const Product which : {Product::Longhorn, Product::Cilium}) {
        const ProductVersions &product = catalogue(which);
        const Chart wanted = chartOf(draft.castle, which);
        const QString living = draft.world.gitOps->chartVersions.value(product.key);
        const QStringList path = product.path(living, wanted.version);
        if (!wanted.isUsed || living.isEmpty()) {
            continue;
        }
        // Source: longhorn-manager 1.12.1, checkLHUpgradePath; Cilium's upgrade guide.
        if (isOlderVersion(wanted.version, living)
            && (which == Product::Longhorn || path.size() > 1)) {
            const bool isOfGit = std::ranges::contains(
                draft.world.gitOps->takenVersions, wanted.versionKey, &VersionChange::key);
            return failure(ErrorCode::Conflict,
                (isOfGit
                        ? Text::tr("%1 %2 is running and cannot be downgraded to %3, which was set "
                                   "in the workloads repository and overrides %4; revert that "
                                   "change in the repository")
                        : Text::tr("%1 %2 is running and cannot be downgraded to %3; set %4 to %2"))
                    .arg(product.title,
                        living.section(u'+', 0, 0),
                        wanted.version,
                        wanted.versionKey));
        }
        if (path.size() > 1) {
            return failure(ErrorCode::Conflict,
                Text::tr("%1 %2 is running and must be upgraded one minor version at a time: %3. "
                         "Set versions.%4 to each version in turn (or its newest patch release), "
                         "and deploy each time")
                    .arg(product.title, living, path.join(u" → "), product.key));
        }
        if (draft.world.gitOps->hasOldLonghornApi
            && product.hasFeature(wanted.version, u"onlyV1beta2"_s)) {
            return failure(ErrorCode::Conflict,
                Text::tr(
                    "Longhorn %1 no longer has the v1beta1 API, and the upgrade would fail on CRDs "
                    "that still use it (longhorn/longhorn#12812). First migrate their stored "
                    "versions to v1beta2, as described in the Important Notes of Longhorn 1.10, "
                    "and set spec.conversion of each CRD to {strategy: None}; then deploy again")
                    .arg(wanted.version));
        }
    }
    return {};
}

Result<void> requireSamePodNetwork(const PlanDraft &draft)
{
    // Flux would take Cilium away under every pod.
    const bool losesCilium = draft.castle.cluster.cni != Cni::Cilium && draft.world.gitOps
        && std::ranges::contains(
            draft.world.gitOps->kustomizations, u"infra-cilium"_s, &ObservedKustomization::name);
    for (const Machine &machine : draft.wanted) {
        const ObservedMachine seen = draft.world.machines.value(machine.id);
        if (machine.role == MachineRole::ControlPlane
            && (losesCilium || changesPodNetwork(draft.castle, seen.changedSettings))) {
            return failure(ErrorCode::Conflict,
                Text::tr("the running cluster has a different CNI, or different pod and service "
                         "subnets, than the castle file (cluster.cni, cluster.dualStack and the "
                         "subnets under cluster), and these cannot be changed; restore the old "
                         "values, or destroy the cluster and deploy it again"));
        }
    }
    return {};
}

// Source: Talos encrypts a volume when it makes it, and opens it with none but the keys that its
// config names.
Result<void> requireSameEncryption(const PlanDraft &draft)
{
    const bool wantsKeys = !draft.castle.cluster.diskEncryption.isEmpty();
    for (const Machine &machine : draft.wanted) {
        const ObservedMachine seen = draft.world.machines.value(machine.id);
        const QStringList &settings = seen.changedSettings;
        // Disks may also be encrypted by a patch, which stays.
        const bool beginsOrEnds
            = (settings.contains("encryption"_L1) || settings.contains("systemDiskEncryption"_L1))
            && seen.hasEncryptedDisk == !wantsKeys;
        const bool changesKey = wantsKeys
            && std::ranges::count_if(std::array {kKeyOfMachine, kKeyOfTpm, "kms"_L1},
                   [&settings](QLatin1StringView source) { return settings.contains(source); })
                > 1;
        if (beginsOrEnds || changesKey) {
            return failure(ErrorCode::Conflict,
                Text::tr("the current disk encryption of %1 does not match cluster.diskEncryption, "
                         "so the machine could not read its disks after the next boot; restore the "
                         "old value, or destroy the cluster and deploy it again")
                    .arg(machine.name));
        }
    }
    return {};
}

// Firmware with enrolled keys does not start the unsigned image that the next upgrade would
// install.
Result<void> requireSameSecureBoot(const PlanDraft &draft)
{
    for (const Machine &machine : draft.wanted) {
        const ObservedVm *vm = draft.findVm(machine.id);
        if (vm != nullptr && vm->claim && vm->claim->configDigest != unknownConfigDigest()
            && vm->claim->hasSecureBoot != machine.hasSecureBoot) {
            return failure(ErrorCode::Conflict,
                Text::tr("Secure Boot cannot be turned on or off for %1, which already exists. "
                         "Restore the old value, and add a new group with the other value")
                    .arg(machine.name));
        }
    }
    return {};
}

Result<void> requireExtensionConfigs(const PlanDraft &draft)
{
    for (const Group &group : draft.castle.groups) {
        for (const QString &extension : unconfiguredExtensions(draft.castle, group)) {
            const auto gainsIt = [&](const Machine &machine) {
                const ObservedMachine seen = draft.world.machines.value(machine.id);
                const bool hasIt
                    = std::ranges::contains(seen.extensions, extension, officialExtensionName);
                return machine.groupKey == group.key
                    && (draft.findVm(machine.id) == nullptr || (seen.needsImage && !hasIt));
            };
            if (std::ranges::any_of(draft.wanted, gainsIt)) {
                return failure(ErrorCode::InvalidInput, missingConfigText(extension, group.key));
            }
        }
    }
    return {};
}

void addEncryptionNote(PlanDraft &draft)
{
    const QString &source = draft.castle.cluster.diskEncryption;
    const bool mayHaveMoved
        = std::ranges::any_of(draft.world.machines, [](const ObservedMachine &seen) {
              return seen.hasEncryptedDisk.value_or(false)
                  && seen.changedSettings.contains("endpoint"_L1);
          });
    if (mayHaveMoved && !source.isEmpty() && source != kKeyOfMachine && source != kKeyOfTpm) {
        draft.plan.notes.append(
            Text::tr("from their next boot, the machines request their disk encryption keys from "
                     "%1; that server must be able to provide their existing keys")
                .arg(source));
    }
}

void addEndpointNote(PlanDraft &draft)
{
    const bool changes = std::ranges::any_of(draft.world.machines,
        [](const ObservedMachine &seen) { return seen.changedSettings.contains("endpoint"_L1); });
    if (changes && !draft.world.tokenIssuer.isEmpty()) {
        draft.plan.notes.append(
            Text::tr("the API endpoint changes to %1; the pods' tokens stay valid, because the "
                     "cluster keeps %2 as their issuer. Export your kubeconfig again afterwards")
                .arg(draft.castle.cluster.endpoint.host(), draft.world.tokenIssuer));
    }
}

void addVersionNotes(PlanDraft &draft)
{
    QStringList others;
    const Machine *first = nullptr;
    for (const Machine &machine : std::as_const(draft.wanted)) {
        const QString version = draft.world.machines.value(machine.id).talosVersion;
        const bool isUpgraded = !livingTalos(draft, machine).isEmpty()
            && isOlderVersion(version, draft.castle.versions.talos);
        if (!version.isEmpty() && version != draft.castle.versions.talos && !isUpgraded
            && !draft.isRemade(machine.id)) {
            others.append(u"%1 (%2)"_s.arg(machine.name, version));
            first = first == nullptr ? &machine : first;
        }
        if (!machine.dataDisks.isEmpty() && draft.has(stepId(StepKind::ResizeDisk, machine.name))) {
            addGrowthNotes(draft, machine);
        }
    }
    if (first != nullptr) {
        draft.plan.notes.append(
            Text::tr("these machines run a Talos version other than %1, and this plan does not "
                     "upgrade them: %2. “%3” upgrades the first of them")
                .arg(draft.castle.versions.talos,
                    others.join(", "_L1),
                    upgradeCommand(draft, *first)));
    }
}

} // namespace castello
