// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/upgraderoute.h"

#include "model/base/text.h"
#include "model/plan/drift.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString olderOf(const QString &version, const QString &other)
{
    return !other.isEmpty() && isOlderVersion(other, version) ? other : version;
}

QStringList hopsOf(Product product, const QString &from, const QString &to)
{
    return isOlderVersion(from, to) ? catalogue(product).path(from, to) : QStringList();
}

/// Of a Talos that the catalogue does not know nothing bad is said.
bool runsKubernetes(const QString &talos, const QString &kubernetes)
{
    const auto range = kubernetesOf(minorVersion(talos).value_or(0));
    return !range || range->contains(minorVersion(kubernetes).value_or(0));
}

bool isAdopted(const PlanDraft &draft, const Machine &machine)
{
    const ObservedVm *vm = draft.lastingVm(machine.id);
    return vm != nullptr && vm->claim && vm->claim->configDigest == unknownConfigDigest();
}

Result<void> requireNoAdvisory(const QString &talos, const QString &circumstance)
{
    const ProductVersions &product = catalogue(Product::Talos);
    const QList<Advisory> found = product.advisoriesOf(talos, {circumstance});
    if (found.isEmpty()) {
        return {};
    }
    return failure(ErrorCode::Conflict,
        product.describe(talos, found.first()) + u". "_s
            + Text::tr("Use version %1 or later.").arg(product.cureOf(found.first())));
}

Result<void> requireSafeTalos(const PlanDraft &draft, const QString &version)
{
    if (std::ranges::count(draft.wanted, MachineRole::ControlPlane, &Machine::role) == 2) {
        return failure(ErrorCode::Conflict,
            Text::tr("etcd with two members loses its quorum when one reboots; deploy a third "
                     "control plane with the old versions first, then upgrade Talos"));
    }
    for (const Machine &machine : draft.wanted) {
        const ObservedMachine seen = draft.world.machines.value(machine.id);
        if (!seen.bootId.isEmpty() && isOlderVersion(seen.talosVersion, version)
            && seen.upgrade.hasRolledBack(version, seen.bootId)) {
            return std::unexpected(rolledBack(machine.name,
                version,
                seen.talosVersion,
                seen.kubernetesVersion,
                draft.world.scope));
        }
    }
    return draft.castle.components.longhorn ? requireNoAdvisory(version, u"longhorn"_s)
                                            : Result<void>();
}

Result<void> requireSafeKubernetes(
    const PlanDraft &draft, const QString &talos, const QString &living)
{
    for (const Machine &machine : draft.wanted) {
        if (isAdopted(draft, machine) || draft.world.machines.value(machine.id).hasPinnedImages) {
            return failure(ErrorCode::Conflict,
                (isAdopted(draft, machine)
                        ? Text::tr("%1 was adopted, so Castello does not change its machine "
                                   "config. Upgrade with “talosctl upgrade-k8s --to %3”, one minor "
                                   "version at a time, or set versions.kubernetes to %2")
                        : Text::tr("a patch of %1 pins a Kubernetes image, which would not be "
                                   "upgraded to %3; remove the image from the patch, or set "
                                   "versions.kubernetes to %2"))
                    .arg(machine.name,
                        living,
                        catalogue(Product::Kubernetes)
                            .path(living, draft.castle.versions.kubernetes)
                            .first()
                            .mid(1)));
        }
        if (livingTalos(draft, machine).isEmpty()
            && !runsKubernetes(draft.castle.versions.talos, living)) {
            return failure(ErrorCode::Conflict,
                Text::tr("%1 would be created with Talos %2, which does not support the cluster's "
                         "Kubernetes %3; add the machine and upgrade in two separate deploys")
                    .arg(machine.name, draft.castle.versions.talos, living));
        }
    }
    const bool hasDataDisks = std::ranges::any_of(
        draft.wanted, [](const Machine &it) { return !it.dataDisks.isEmpty(); });
    return hasDataDisks ? requireNoAdvisory(talos, u"dataDisks"_s) : Result<void>();
}

/// Else a new machine might be newer than the API servers.
Result<void> requireKnownKubernetes(const PlanDraft &draft)
{
    const auto isNew = [&draft](const Machine &it) { return !draft.isFinished(it.id); };
    const auto tells = [](const ObservedMachine &it) {
        return it.stage == ObservedMachine::Stage::Running || !it.kubernetesVersion.isEmpty()
            || !it.configured.kubelet.isEmpty();
    };
    const auto isOffAndOther
        = [&draft](const Machine &it) { // one that runs in silence never came up
              const ObservedVm *vm = draft.lastingVm(it.id);
              return it.role == MachineRole::ControlPlane && vm != nullptr && !vm->isRunning
                  && isConfigured(draft, *vm)
                  && draft.world.machines.value(it.id).config != ObservedMachine::Config::Current;
          };
    const auto born = std::ranges::find_if(draft.wanted, isNew);
    if (born == draft.wanted.end() || std::ranges::any_of(draft.world.machines, tells)
        || std::ranges::none_of(draft.wanted, isOffAndOther)) {
        return {};
    }
    return failure(ErrorCode::Conflict,
        Text::tr("no machine responds and the machine configs have changed, so Castello cannot "
                 "determine which Kubernetes version to install on %1; start the VMs, or deploy "
                 "without the new machine first")
            .arg(born->name));
}

} // namespace

QString livingKubernetes(const Castle &castle, const ObservedWorld &world)
{
    QString oldest = castle.versions.kubernetes;
    for (const ObservedMachine &seen : world.machines) {
        for (const QString &version : {seen.kubernetesVersion,
                 seen.configured.apiServer,
                 seen.configured.controllers,
                 seen.configured.kubelet}) {
            oldest = olderOf(oldest, version);
        }
    }
    return oldest;
}

KubernetesVersions livingParts(const Castle &castle, const ObservedWorld &world)
{
    KubernetesVersions parts;
    for (const ObservedMachine &seen : world.machines) {
        for (const auto part : {&KubernetesVersions::apiServer, &KubernetesVersions::controllers}) {
            parts.*part = (parts.*part).isEmpty() ? seen.configured.*part
                                                  : olderOf(parts.*part, seen.configured.*part);
        }
    }
    return parts.orElse(livingKubernetes(castle, world));
}

QString livingTalos(const PlanDraft &draft, const Machine &machine)
{
    if (!draft.isFinished(machine.id) || isAdopted(draft, machine)) {
        return {};
    }
    const ObservedMachine seen = draft.world.machines.value(machine.id);
    return seen.talosVersion.isEmpty() ? seen.lastTalosVersion : seen.talosVersion;
}

bool needsImage(const PlanDraft &draft, const Machine &machine)
{
    return draft.world.machines.value(machine.id).needsImage
        && !livingTalos(draft, machine).isEmpty();
}

Result<QList<UpgradeStage>> upgradeRoute(const PlanDraft &draft)
{
    if (const auto known = requireKnownKubernetes(draft); !known) {
        return std::unexpected(known.error());
    }
    const Versions &wanted = draft.castle.versions;
    QString talos = wanted.talos;
    for (const Machine &machine : draft.wanted) {
        talos = olderOf(talos, livingTalos(draft, machine));
    }
    const QString living = livingKubernetes(draft.castle, draft.world);
    QString kubernetes = living;
    QStringList talosHops = hopsOf(Product::Talos, talos, wanted.talos);
    QStringList kubernetesHops = hopsOf(Product::Kubernetes, living, wanted.kubernetes);
    if (talosHops.isEmpty() && std::ranges::any_of(draft.wanted, [&draft](const Machine &it) {
            return needsImage(draft, it);
        })) {
        talosHops = {wanted.talos};
    }
    QList<UpgradeStage> route;
    while (!talosHops.isEmpty() || !kubernetesHops.isEmpty()) {
        Result<void> safe;
        if (!talosHops.isEmpty() && runsKubernetes(talosHops.first(), kubernetes)) {
            talos = talosHops.takeFirst();
            route.append({Product::Talos, talos});
            safe = requireSafeTalos(draft, talos);
        } else if (!kubernetesHops.isEmpty() && runsKubernetes(talos, kubernetesHops.first())) {
            kubernetes = kubernetesHops.takeFirst();
            route.append({Product::Kubernetes, kubernetes});
            safe = requireSafeKubernetes(draft, talos, living);
        } else {
            safe = failure(ErrorCode::Conflict,
                Text::tr(
                    "there is no upgrade path from Talos %1 with Kubernetes %2 to the versions in "
                    "the castle file; choose Talos and Kubernetes versions that are compatible")
                    .arg(talos, kubernetes));
        }
        if (!safe) {
            return std::unexpected(safe.error());
        }
    }
    return route;
}

Error rolledBack(const QString &machine,
    const QString &installed,
    const QString &talos,
    const QString &kubernetes,
    const CommandScope &scope)
{
    return {ErrorCode::Conflict,
        Text::tr("%1 rebooted into Talos %3 after %2 was installed, so the upgrade stops. To end "
                 "this upgrade, set the castle's versions to Talos %3 and Kubernetes %4 and "
                 "deploy; to try again, raise the versions afterwards")
            .arg(machine, installed, talos, kubernetes),
        {},
        {},
        {Text::tr("The machine's log shows why the Talos upgrade was rolled back"),
            SuggestedCommand {Suggestion::Logs, scope, {machine}}}};
}

} // namespace castello
