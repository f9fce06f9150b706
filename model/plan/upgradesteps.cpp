// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/upgradesteps.h"

#include "model/base/text.h"
#include "model/generate/talos/schematic.h"
#include "model/plan/upgraderoute.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

StepId upgradeStepId(StepKind kind, const QString &subject, const QString &version)
{
    return stepId(kind, subject) + u'@' + version;
}

/// Adds the steps of one stage, each after those before.
class Rollout
{
public:
    Rollout(PlanDraft &draft, QString version, QList<StepId> &last)
        : m_draft(draft)
        , m_version(std::move(version))
        , m_last(last)
    { }

    void onAll(StepKind kind, const QList<Machine> &machines)
    {
        QList<StepId> added;
        for (const Machine &machine : machines) {
            added.append(m_draft.add(stepFor(kind, machine), m_last));
        }
        m_last = added;
    }
    void on(StepKind kind, const Machine &machine) { onAll(kind, {machine}); }
    void onCluster(StepKind kind)
    {
        m_last = {m_draft.add(ofStage(makeStep(kind, m_draft.castle.name)), m_last)};
    }

private:
    [[nodiscard]] Step ofStage(Step step) const
    {
        step.id = upgradeStepId(step.kind, step.subject, m_version);
        step.version = m_version;
        return step;
    }
    [[nodiscard]] Step stepFor(StepKind kind, const Machine &machine) const
    {
        return ofStage(
            makeVmStep(kind, machine.name, machine.id, m_draft.places.value(machine.id)));
    }

    PlanDraft &m_draft;
    QString m_version;
    QList<StepId> &m_last;
};

QList<Machine> controlPlanesFirst(QList<Machine> machines)
{
    std::ranges::stable_sort(
        machines, {}, [](const Machine &it) { return it.role != MachineRole::ControlPlane; });
    return machines;
}

bool isBehind(const PlanDraft &draft, const Machine &machine, const QString &talos)
{
    const QString living = livingTalos(draft, machine);
    return !living.isEmpty() && isOlderVersion(living, talos);
}

/// A machine does not report the kernel arguments of its image.
QList<AttributeChange> imageChanges(const PlanDraft &draft, const Machine &machine)
{
    const Schematic wanted = schematicOf(draft.castle, machine);
    const QStringList present = draft.world.machines.value(machine.id).extensions;
    const auto listed
        = [](const QStringList &names) { return names.join(u", ").remove(u"siderolabs/"_s); };
    QList<AttributeChange> changes;
    if (present != wanted.officialExtensions) {
        changes.append({u"extensions"_s, listed(present), listed(wanted.officialExtensions)});
    }
    if (changes.isEmpty() || !wanted.extraKernelArgs.isEmpty()) {
        changes.append({u"kernelArgs"_s, {}, u'[' + wanted.extraKernelArgs.join(u", ") + u']'});
    }
    return changes;
}

void addTalosStage(PlanDraft &draft, const QString &version, QList<StepId> &last)
{
    QList<Machine> machines = controlPlanesFirst(draft.wanted);
    machines.removeIf([&](const Machine &it) {
        return !isBehind(draft, it, version)
            && !(version == draft.castle.versions.talos && needsImage(draft, it));
    });
    Rollout rollout(draft, version, last);
    rollout.onAll(StepKind::PullInstaller, machines);
    for (const Machine &machine : std::as_const(machines)) {
        rollout.on(StepKind::UpgradeTalos, machine);
        if (machine.role == MachineRole::ControlPlane) {
            rollout.on(StepKind::AwaitControlPlane, machine);
        }
        rollout.on(StepKind::AwaitReady, machine);
        rollout.on(StepKind::Uncordon, machine);
    }
}

/// No part is ever newer than an API server. Every machine has its steps, also one whose config is
/// there already: its rollout may not have ended.
void addKubernetesStage(PlanDraft &draft, const QString &version, QList<StepId> &last)
{
    const QList<Machine> machines = controlPlanesFirst(draft.wanted);
    Rollout rollout(draft, version, last);
    rollout.onAll(StepKind::PullKubernetes, machines);
    for (const StepKind kind :
        {StepKind::UpgradeApiServer, StepKind::UpgradeControllers, StepKind::UpgradeKubelet}) {
        for (const Machine &machine : machines) {
            if (kind == StepKind::UpgradeKubelet || machine.role == MachineRole::ControlPlane) {
                rollout.on(kind, machine);
            }
        }
    }
    if (version != draft.castle.versions.kubernetes) { // the upgrade's end does it for the last
        rollout.onCluster(StepKind::SyncManifests);
    }
}

/// Objects that a newer API version serves too stay; only who writes them must follow.
Result<void> judgeRemovedApis(PlanDraft &draft)
{
    const QList<RemovedApi> apis = apisRemovedBetween(
        livingKubernetes(draft.castle, draft.world), draft.castle.versions.kubernetes);
    QStringList obstacles;
    for (const RemovedApiUse &use :
        draft.world.removedApis + draft.world.gitOps.value_or(ObservedGitOps()).removedApis) {
        if (!apis.contains(use.api)) {
            continue;
        }
        const QString fact
            = Text::tr("%1: Kubernetes 1.%2 no longer serves %3 as %4")
                  .arg(use.place, QString::number(use.api.minor), use.api.kind, use.api.apiVersion);
        if (use.api.successor.isEmpty()) {
            obstacles.append(Text::tr("%1; delete the object").arg(fact));
        } else if (use.isInGit) {
            obstacles.append(Text::tr("%1; use apiVersion %2").arg(fact, use.api.successor));
        } else {
            draft.plan.notes.append(
                Text::tr("%1; the object is kept, but clients that write it must use %2")
                    .arg(fact, use.api.successor));
        }
    }
    if (obstacles.isEmpty()) {
        return {};
    }
    return failure(ErrorCode::Conflict,
        Text::tr("the workloads use APIs that were removed in the castle's Kubernetes version; "
                 "update the workloads, then deploy again"),
        obstacles.join(u'\n'));
}

void addRouteNotes(PlanDraft &draft, const QList<UpgradeStage> &route)
{
    const ProductVersions &talos = catalogue(Product::Talos);
    QStringList stages;
    QStringList faults;
    for (const UpgradeStage &stage : route) {
        stages.append(catalogue(stage.product).title + u' ' + stage.version);
        if (stage.product != Product::Talos) {
            continue;
        }
        for (const Advisory &advisory :
            talos.advisoriesOf(stage.version, {u"encryptedUpgrade"_s})) {
            const auto isAtRisk = [&](const Machine &machine) {
                return isBehind(draft, machine, advisory.from)
                    && draft.world.machines.value(machine.id)
                           .hasEncryptedDisk.value_or(
                               !draft.castle.cluster.diskEncryption.isEmpty());
            };
            if (std::ranges::any_of(draft.wanted, isAtRisk)) {
                faults.append(talos.describe(stage.version, advisory));
            }
        }
    }
    draft.plan.notes << Text::tr(
        "the upgrade goes one machine at a time, after a snapshot of etcd: %1")
                            .arg(stages.join(u" → "));
    draft.plan.addNotes(faults);
    if (std::ranges::count(draft.wanted, MachineRole::ControlPlane, &Machine::role) == 1) {
        draft.plan.notes.append(Text::tr("with only one control plane, the Kubernetes API is "
                                         "unavailable while that machine is upgraded"));
    }
}

/// A mark that awaits its reboot stays, and leaves nothing to do.
bool isUpgradeOpen(const PlanDraft &draft)
{
    return std::ranges::any_of(draft.wanted, [&draft](const Machine &machine) {
        const ObservedMachine seen = draft.world.machines.value(machine.id);
        return seen.upgrade.state != UpgradeMark::State::None
            && !seen.upgrade.awaitsReboot(seen.bootId);
    });
}

void addPendingNotes(PlanDraft &draft)
{
    for (const Machine &machine : std::as_const(draft.wanted)) {
        const ObservedMachine seen = draft.world.machines.value(machine.id);
        if (seen.upgrade.awaitsReboot(seen.bootId)) {
            draft.plan.notes.append(Text::tr(
                "%1 may have Talos %2 installed, and would start that version at its next reboot")
                    .arg(machine.name, seen.upgrade.version));
        }
    }
}

} // namespace

Result<void> addUpgrades(PlanDraft &draft)
{
    const auto route = upgradeRoute(draft);
    if (!route) {
        return std::unexpected(route.error());
    }
    addPendingNotes(draft);
    if (route->isEmpty() && !isUpgradeOpen(draft)) {
        return {};
    }
    QList<StepId> last = lastSteps(draft.plan);
    if (!route->isEmpty()) {
        addRouteNotes(draft, *route);
        Step snapshot = makeStep(StepKind::SnapshotEtcd, draft.castle.name);
        snapshot.id += u"@upgrade"_s; // another one may come before a control plane leaves
        last = {draft.add(std::move(snapshot), last)};
    }
    for (const UpgradeStage &stage : *route) {
        stage.product == Product::Talos ? addTalosStage(draft, stage.version, last)
                                        : addKubernetesStage(draft, stage.version, last);
    }
    draft.add(makeStep(StepKind::SyncManifests, draft.castle.name), last);
    return judgeRemovedApis(draft);
}

QList<AttributeChange> upgradesOf(const PlanDraft &draft, const Machine &machine)
{
    const Versions &wanted = draft.castle.versions;
    const QString kubelet = draft.world.machines.value(machine.id).kubernetesVersion;
    QList<AttributeChange> changes;
    if (draft.has(upgradeStepId(StepKind::UpgradeTalos, machine.name, wanted.talos))
        && isBehind(draft, machine, wanted.talos)) {
        changes.append({u"talos"_s, livingTalos(draft, machine), wanted.talos});
    }
    if (needsImage(draft, machine)) {
        changes += imageChanges(draft, machine);
    }
    if (draft.has(upgradeStepId(StepKind::UpgradeKubelet, machine.name, wanted.kubernetes))
        && kubelet != wanted.kubernetes) {
        changes.append({u"kubernetes"_s, kubelet, wanted.kubernetes});
    }
    return changes;
}

} // namespace castello
