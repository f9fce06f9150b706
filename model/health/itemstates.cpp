// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/itemstates.h"

#include "model/base/text.h"
#include "model/edit/itempath.h"
#include "model/generate/flux/fluxitems.h"
#include "model/generate/storagemachines.h"
#include "model/health/rootcauses.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

WorldView withoutRestless(WorldView view)
{
    view.readAt = {};
    view.bornAt = {};
    for (HostCapacity &capacity : view.world.hosts) {
        capacity.usedDisk = {};
    }
    return view;
}

/// Not its path: a machine that goes and the one that comes for it may have the same name.
QString machineKey(const MachineId &machine)
{
    return machine.uuid.toString();
}

/// The service that a step is about; empty = none.
QString serviceOfStep(const Step &step)
{
    switch (step.kind) {
    case StepKind::PushWorkloads:
        return u"gitops.workloads"_s;
    case StepKind::InstallFlux:
    case StepKind::ConnectFlux:
        return u"versions.flux"_s;
    case StepKind::AwaitFlux:
        return itemOfKustomization(step.subject);
    default:
        return {};
    }
}

ItemState drawnAs(HealthState state)
{
    return state == HealthState::Failed   ? ItemState::Failed
        : state == HealthState::Degraded  ? ItemState::Degraded
        : state == HealthState::Suspended ? ItemState::Suspended
                                          : ItemState::Unknown;
}

/// A component consists of many objects, so it counts those that are like its worst one.
QString symptomAt(const QString &path, const QList<const HealthItem *> &troubles)
{
    const HealthItem &worst = *troubles.first();
    const int count = int(std::ranges::count_if(troubles, [&worst](const HealthItem *it) {
        return it->kind == worst.kind && it->type == worst.type && it->state == worst.state;
    }));
    const bool hasFailed = worst.state == HealthState::Failed;
    if (!hasFailed && worst.state != HealthState::Degraded) {
        return reasonText(worst);
    }
    if (worst.kind == HealthKind::Volume
        && worst.reason == (hasFailed ? u"faulted" : u"degraded")) {
        return hasFailed ? Text::tr("%n volume(s) failed", nullptr, count)
                         : Text::tr("%n volume(s) degraded", nullptr, count);
    }
    if (worst.kind == HealthKind::Workload && itemKindAt(path) != ItemKind::App) {
        return hasFailed ? Text::tr("%n workload(s) failed", nullptr, count)
                         : Text::tr("%n workload(s) degraded", nullptr, count);
    }
    return reasonText(worst);
}

std::optional<ItemState> troubleAt(const ClusterSnapshot &seen, const QString &key)
{
    const auto found = seen.troubles.constFind(key);
    return found == seen.troubles.cend() ? std::nullopt : std::optional(*found);
}

/// Whether the step is about a machine that exists before and after the run.
bool isOfLastingMachine(const PlanProgress &progress, const Step &step)
{
    return step.machine
        && progress.actions.value(step.machine->uuid, Action::NoOp) == Action::Update;
}

std::optional<ItemState> stateInRun(const PlanProgress &progress, const QString &key)
{
    const QList<qsizetype> places = progress.stepsOf.value(key);
    qsizetype succeeded = 0;
    bool isWorkedOn = false;
    bool goes = false;
    for (const qsizetype place : places) {
        const Step &step = progress.plan->steps.at(place);
        const StepState state = progress.steps.value(step.id).state;
        if (state == StepState::Failed) {
            return ItemState::Failed;
        }
        if (state == StepState::Running && isOfLastingMachine(progress, step)
            && (step.kind == StepKind::ShutDownVm || step.kind == StepKind::UpgradeTalos)) {
            return ItemState::Rebooting;
        }
        isWorkedOn = isWorkedOn || state == StepState::Running;
        succeeded += state == StepState::Succeeded;
        // One that is replaced comes again.
        goes = step.kind == StepKind::DestroyVm || (goes && step.kind != StepKind::CreateVm);
    }
    if (isWorkedOn) {
        return ItemState::Working;
    }
    if (!progress.isRunning || succeeded == 0) {
        return {}; // nothing yet, or the world was looked at since
    }
    if (succeeded < places.size()) {
        const bool runs = isOfLastingMachine(progress, progress.plan->steps.at(places.first()));
        return goes ? ItemState::Leaving : runs ? ItemState::Waiting : ItemState::Starting;
    }
    return goes ? ItemState::Gone : ItemState::Running;
}

std::optional<ItemState> stateInPlan(const PlanProgress &progress, const MachineId &machine)
{
    switch (progress.actions.value(machine.uuid, Action::NoOp)) {
    case Action::Create:
        return ItemState::Planned;
    case Action::Update:
    case Action::Replace:
        return ItemState::Changing;
    case Action::Delete:
        return ItemState::Leaving;
    case Action::Read:
    case Action::NoOp:
        break;
    }
    return {};
}

} // namespace

bool isTrouble(ItemState state)
{
    return state >= ItemState::Failed && state <= ItemState::Unknown;
}

QString toText(ItemState state)
{
    switch (state) {
    case ItemState::Drawn:
        return Text::tr("not deployed", "state of a machine");
    case ItemState::Planned:
        return Text::tr("to be created", "state of a machine");
    case ItemState::Changing:
        return Text::tr("to be changed", "state of a machine");
    case ItemState::Leaving:
        return Text::tr("to be destroyed", "state of a machine");
    case ItemState::Working:
        return Text::tr("in progress", "state of a machine");
    case ItemState::Rebooting:
        return Text::tr("rebooting", "state of a machine");
    case ItemState::Waiting:
        return Text::tr("waiting for its turn", "state of a machine");
    case ItemState::Starting:
        return Text::tr("not ready", "state of a machine");
    case ItemState::Running:
        return Text::tr("running", "state of a machine");
    case ItemState::Drifted:
        return Text::tr("drifted", "state of a machine");
    case ItemState::Failed:
        return Text::tr("failed", "state of a machine");
    case ItemState::Degraded:
        return Text::tr("degraded", "state of a machine");
    case ItemState::Suspended:
        return Text::tr("suspended", "state of a machine");
    case ItemState::Unknown:
        return Text::tr("unknown", "state of a machine");
    case ItemState::Stopped:
        return Text::tr("stopped", "state of a machine");
    case ItemState::Gone:
        return Text::tr("destroyed", "state of a machine");
    }
    return {};
}

bool isSameWorld(const WorldView &before, const WorldView &now)
{
    return withoutRestless(before) == withoutRestless(now);
}

QStringList pathsShowing(const HealthItem &item)
{
    QStringList paths = item.items;
    const QString own = item.kind == HealthKind::Workload ? QString() : paths.value(0);
    paths.removeIf([&own](const QString &path) {
        return path != own && itemKindAt(path) < ItemKind::Endpoint;
    });
    return paths;
}

QHash<QString, ItemState> troubleStates(const QList<HealthItem> &troubles, const Castle &castle)
{
    QHash<QString, ItemState> states;
    for (const HealthItem &item : troubles) {
        for (const QString &path : pathsShowing(item)) {
            states.insert(path, states.value(path, drawnAs(item.state)));
        }
    }
    if (!std::ranges::contains(states.keys(), ItemKind::Machine, itemKindAt)) {
        return states;
    }
    for (const Machine &machine : machinesOf(castle)) {
        if (const QString path = machinePath(machine); states.contains(path)) {
            states.insert(machineKey(machine.id), states.value(path));
        }
    }
    const QString longhorn = u"components.longhorn"_s;
    for (const Machine &machine : storageMachines(castle)) {
        if (states.value(machinePath(machine)) == ItemState::Failed) { // its replicas are gone, too
            states.insert(longhorn, states.value(longhorn, ItemState::Degraded));
        }
    }
    return states;
}

QHash<QString, QString> troubleSymptoms(const QList<HealthItem> &troubles)
{
    QHash<QString, QList<const HealthItem *>> byPath;
    for (const HealthItem &item : troubles) {
        for (const QString &path : pathsShowing(item)) {
            byPath[path].append(&item);
        }
    }
    QHash<QString, QString> symptoms;
    for (const auto &[path, items] : byPath.asKeyValueRange()) {
        symptoms.insert(path, symptomAt(path, items));
    }
    return symptoms;
}

void addCardFacts(ClusterSnapshot &snapshot, const QList<HealthItem> &items)
{
    for (const HealthItem &item : items) {
        if (!item.caption.isEmpty()) {
            snapshot.captions.insert(item.items.first(), item.caption);
        }
        if (item.usedPercent) {
            int &percent = snapshot.diskPercents[item.items.first()];
            percent = std::max(percent, *item.usedPercent);
        }
    }
}

PlanProgress::PlanProgress(Plan planned, const Castle &castle)
    : plan(std::move(planned))
    , isCurrent(true)
{
    QHash<QUuid, QString> paths;
    for (const MachineChange &change : plan->machines) {
        actions.insert(change.id.uuid, change.action);
        paths.insert(change.id.uuid, machinePath(change.name.section(u'-', 0, -2), change.name));
    }
    for (const Machine &machine : machinesOf(castle)) {
        paths.insert(machine.id.uuid, machinePath(machine));
    }
    for (qsizetype place = 0; place < plan->steps.size(); ++place) {
        const Step &step = plan->steps.at(place);
        const QString item = step.machine ? paths.value(step.machine->uuid) : serviceOfStep(step);
        if (step.machine) {
            machineOf.insert(step.id, *step.machine);
            stepsOf[machineKey(*step.machine)].append(place);
        } else if (!item.isEmpty()) {
            stepsOf[item].append(place);
        }
        if (!item.isEmpty()) {
            itemOf.insert(step.id, item);
        }
    }
}

QList<HealthItem> unplannedTroubles(QList<HealthItem> troubles, const PlanProgress &progress)
{
    QStringList paths;
    QStringList names;
    for (const Step &step :
        progress.isRunning &&progress.plan ? progress.plan->steps : QList<Step>()) {
        if (isOfLastingMachine(progress, step)
            && progress.steps.value(step.id).state == StepState::Running) {
            paths.append(progress.itemOf.value(step.id));
            names.append(step.subject);
        }
    }
    troubles.removeIf([&](const HealthItem &item) {
        const auto isPlanned = [&names](const QString &name) { return names.contains(name); };
        return paths.contains(item.items.value(0))
            || (!item.downMachines.isEmpty() && std::ranges::all_of(item.downMachines, isPlanned));
    });
    return troubles;
}

ItemState machineState(
    const ClusterSnapshot &seen, const PlanProgress &progress, const MachineId &machine)
{
    if (progress.plan && !progress.steps.isEmpty()) {
        if (const auto state = stateInRun(progress, machineKey(machine))) {
            return *state;
        }
    }
    if (progress.plan && progress.isCurrent) {
        if (const auto state = stateInPlan(progress, machine)) {
            return *state;
        }
    }
    if (const auto trouble
        = seen.troubles.isEmpty() ? std::nullopt : troubleAt(seen, machineKey(machine))) {
        return *trouble;
    }
    if (!seen.world || !seen.world->ownership.ours.contains(machine)) {
        return ItemState::Drawn;
    }
    if (!seen.world->ownership.ours.constFind(machine)->isRunning) {
        return ItemState::Stopped;
    }
    if (!seen.world->world.machines.value(machine).isReady) {
        return ItemState::Starting;
    }
    return seen.world->drift.contains(machine) ? ItemState::Drifted : ItemState::Running;
}

ItemState serviceState(
    const ClusterSnapshot &seen, const PlanProgress &progress, const QString &item)
{
    if (progress.plan && !progress.steps.isEmpty()) {
        if (const auto state = stateInRun(progress, item)) {
            return *state;
        }
    }
    bool exists = false;
    bool isReady = true;
    bool isSuspended = false;
    if (seen.world && seen.world->world.gitOps) {
        for (const ObservedKustomization &part : seen.world->world.gitOps->kustomizations) {
            if (itemOfKustomization(part.name) == item) {
                exists = true;
                isReady = isReady && part.isReady;
                isSuspended = isSuspended || part.isSuspended;
            }
        }
    }
    if (progress.plan && progress.isCurrent) {
        const bool isKept = item == u"gitops.workloads" || item == u"components.backups";
        if (progress.plan->purpose == Plan::Purpose::Destroy && exists && !isKept) {
            return progress.isRunning && progress.vmsToGo == 0 ? ItemState::Gone
                                                               : ItemState::Leaving;
        }
        if (progress.stepsOf.contains(item)
            && !(exists && isReady && progress.untouched.contains(item))) {
            return exists ? ItemState::Changing : ItemState::Planned;
        }
    }
    // Without Kubernetes' API, what was seen last says nothing.
    const auto api = troubleAt(seen, QStringLiteral("cluster.endpoint"));
    if (api == ItemState::Failed || api == ItemState::Unknown) {
        return troubleAt(seen, item).value_or(ItemState::Unknown);
    }
    return troubleAt(seen, item)
        .value_or(!exists     ? ItemState::Drawn
                : isSuspended ? ItemState::Suspended
                : isReady     ? ItemState::Running
                              : ItemState::Starting);
}

} // namespace castello
