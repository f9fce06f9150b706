// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/workspace/livestate.h"

#include "model/base/text.h"
#include "model/edit/itempath.h"
#include "model/generate/flux/fluxitems.h"
#include "model/generate/generators.h"
#include "model/preview/preview.h"
#include "model/providers/porting.h"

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
QString keyOf(const MachineId &machine)
{
    return machine.uuid.toString();
}

/// The service that a step is about; empty = none.
QString serviceOf(const Step &step)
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

} // namespace

bool isSameWorld(const WorldView &before, const WorldView &now)
{
    return withoutRestless(before) == withoutRestless(now);
}

Castle LiveState::lookedAt(const Castle &drawn) const
{
    return m_cloud.isEmpty() ? drawn : castleAt(drawn, m_cloud);
}

void LiveState::setCloud(const QString &cloud)
{
    if (std::exchange(m_cloud, cloud) != cloud) {
        Q_EMIT worldChanged();
    }
}

void LiveState::setWorld(std::optional<WorldView> world)
{
    if (world != m_world) {
        const QList<Diagnostic> before = findings();
        m_world = std::move(world);
        if (!m_world || m_world->ownership.ours.isEmpty()) {
            m_deployed.reset();
        }
        Q_EMIT worldChanged();
        if (findings() != before) {
            Q_EMIT planChanged();
        }
    }
}

void LiveState::setDeployed(const Castle &castle)
{
    if (!m_world || m_world->ownership.ours.isEmpty()) {
        return;
    }
    m_deployed = {castleAt(castle, m_cloud), {}};
    const ObservedGitOps seen = m_world->world.gitOps.value_or(ObservedGitOps());
    for (const FileChange &change : seen.changes) {
        const QString item = itemOfFile(m_deployed->castle, kWorkloadsFolder + change.path);
        if (change.kind != FileChange::Kind::Deleted && itemKindAt(item) != ItemKind::Flux
            && itemKindAt(item) != ItemKind::Repository) {
            m_deployed->unpushedItems.append(item);
        }
    }
    Q_EMIT worldChanged();
}

void LiveState::setPlan(std::optional<Plan> plan, const Castle &castle)
{
    m_plan = std::move(plan);
    m_plannedActions.clear();
    m_stepsOf.clear();
    m_machineOf.clear();
    m_itemOf.clear();
    if (m_plan) {
        QHash<QUuid, QString> paths;
        for (const MachineChange &change : m_plan->machines) {
            m_plannedActions.insert(change.id.uuid, change.action);
            paths.insert(
                change.id.uuid, machinePath(change.name.section(u'-', 0, -2), change.name));
        }
        for (const Machine &machine : machinesOf(castle)) {
            paths.insert(machine.id.uuid, machinePath(machine));
        }
        for (qsizetype place = 0; place < m_plan->steps.size(); ++place) {
            const Step &step = m_plan->steps.at(place);
            const QString item = step.machine ? paths.value(step.machine->uuid) : serviceOf(step);
            if (step.machine) {
                m_machineOf.insert(step.id, *step.machine);
                m_stepsOf[keyOf(*step.machine)].append(place);
            } else if (!item.isEmpty()) {
                m_stepsOf[item].append(place);
            }
            if (!item.isEmpty()) {
                m_itemOf.insert(step.id, item);
            }
        }
    }
    m_isPlanCurrent = m_plan.has_value();
    m_planFailure.reset();
    m_progress.clear();
    Q_EMIT planChanged();
}

QList<Diagnostic> LiveState::findings() const
{
    const bool hasFlux = m_world && m_world->world.gitOps;
    return (m_planFailure ? m_planFailure->findings : QList<Diagnostic>())
        + (hasFlux ? m_world->world.gitOps->findings : QList<Diagnostic>());
}

void LiveState::setPlanFailure(std::optional<PlanFailure> failure)
{
    if (failure != m_planFailure) {
        m_planFailure = std::move(failure);
        Q_EMIT planChanged();
    }
}

void LiveState::outdatePlan()
{
    if (m_isPlanCurrent || m_planFailure) {
        m_isPlanCurrent = false;
        m_planFailure.reset();
        Q_EMIT planChanged();
    }
}

void LiveState::setTroubles(
    const QHash<QString, ItemState> &troubles, int attention, const Castle &castle)
{
    QHash<QString, ItemState> all = troubles;
    const bool isOfMachines = std::ranges::contains(troubles.keys(), ItemKind::Machine, itemKindAt);
    for (const Machine &machine : isOfMachines ? machinesOf(castle) : QList<Machine>()) {
        if (const QString path = machinePath(machine); troubles.contains(path)) {
            all.insert(keyOf(machine.id), troubles[path]);
        }
    }
    if (all != m_troubles || attention != m_attention) {
        m_troubles = all;
        m_attention = attention;
        Q_EMIT troublesChanged();
    }
}

std::optional<ItemState> LiveState::troubleOf(const QString &item) const
{
    const auto found = m_troubles.constFind(item);
    return found == m_troubles.cend() ? std::nullopt : std::optional(*found);
}

void LiveState::beginRun()
{
    m_isRunning = true;
    const bool isDestroy = m_plan && m_plan->purpose == Plan::Purpose::Destroy;
    m_vmsToGo
        = isDestroy ? std::ranges::count(m_plan->steps, StepKind::DestroyVm, &Step::kind) : -1;
    m_progress.clear();
    Q_EMIT progressChanged({});
}

void LiveState::handle(const RunEvent &event)
{
    const ItemState before = stateAround(event.step);
    if (!event.step.isEmpty()) {
        const QString message = event.error ? event.error->toString() : event.message;
        m_progress.insert(event.step, {event.state, message, event.elapsed, event.log});
    }
    Q_EMIT progressChanged(event.step);
    if (const ItemState now = stateAround(event.step); now != before) {
        Q_EMIT itemChanged(m_itemOf.value(event.step), now);
        if (now == ItemState::Gone && --m_vmsToGo == 0) {
            Q_EMIT progressChanged({}); // every service went with it
        }
    }
}

void LiveState::endRun()
{
    m_isRunning = false;
    m_isPlanCurrent = false; // what it said was done, or must be looked at again
    Q_EMIT progressChanged({});
    Q_EMIT planChanged();
}

ItemState LiveState::stateAround(const StepId &step) const
{
    const auto machine = m_machineOf.constFind(step);
    return machine == m_machineOf.cend() ? stateOfService(m_itemOf.value(step)) : stateOf(*machine);
}

std::optional<ItemState> LiveState::stateInRun(const QString &key) const
{
    const QList<qsizetype> places = m_stepsOf.value(key);
    qsizetype succeeded = 0;
    bool isWorkedOn = false;
    bool goes = false;
    for (const qsizetype place : places) {
        const Step &step = m_plan->steps.at(place);
        const StepState state = m_progress.value(step.id).state;
        if (state == StepState::Failed) {
            return ItemState::Failed;
        }
        isWorkedOn = isWorkedOn || state == StepState::Running;
        succeeded += state == StepState::Succeeded;
        // One that is replaced comes again.
        goes = step.kind == StepKind::DestroyVm || (goes && step.kind != StepKind::CreateVm);
    }
    if (isWorkedOn) {
        return ItemState::Working;
    }
    if (!m_isRunning || succeeded == 0) {
        return {}; // nothing yet, or the world was looked at since
    }
    if (succeeded < places.size()) {
        return goes ? ItemState::Leaving : ItemState::Starting; // between two steps
    }
    return goes ? ItemState::Gone : ItemState::Running;
}

std::optional<ItemState> LiveState::stateInPlan(const MachineId &machine) const
{
    switch (m_plannedActions.value(machine.uuid, Action::NoOp)) {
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

ItemState LiveState::stateOf(const MachineId &machine) const
{
    if (m_plan && !m_progress.isEmpty()) {
        if (const auto state = stateInRun(keyOf(machine))) {
            return *state;
        }
    }
    if (m_plan && m_isPlanCurrent) {
        if (const auto state = stateInPlan(machine)) {
            return *state;
        }
    }
    if (const auto trouble = m_troubles.isEmpty() ? std::nullopt : troubleOf(keyOf(machine))) {
        return *trouble;
    }
    const ObservedVm *vm = vmOf(machine);
    if (vm == nullptr) {
        return ItemState::Drawn;
    }
    if (!vm->isRunning) {
        return ItemState::Stopped;
    }
    if (!m_world->world.machines.value(machine).isReady) {
        return ItemState::Starting;
    }
    return m_world->drift.contains(machine) ? ItemState::Drifted : ItemState::Running;
}

ItemState LiveState::stateOfService(const QString &item) const
{
    if (m_plan && !m_progress.isEmpty()) {
        if (const auto state = stateInRun(item)) {
            return *state;
        }
    }
    bool exists = false;
    bool isReady = true;
    bool isSuspended = false;
    if (m_world && m_world->world.gitOps) {
        for (const ObservedKustomization &part : m_world->world.gitOps->kustomizations) {
            if (itemOfKustomization(part.name) == item) {
                exists = true;
                isReady = isReady && part.isReady;
                isSuspended = isSuspended || part.isSuspended;
            }
        }
    }
    if (m_plan && m_isPlanCurrent) {
        const bool isInGit = item == u"gitops.workloads"; // which no destroy touches
        if (m_plan->purpose == Plan::Purpose::Destroy && exists && !isInGit) {
            return m_isRunning && m_vmsToGo == 0 ? ItemState::Gone : ItemState::Leaving;
        }
        if (m_stepsOf.contains(item)) {
            return exists ? ItemState::Changing : ItemState::Planned;
        }
    }
    // Without Kubernetes' API, what was seen last says nothing.
    const auto api = troubleOf(QStringLiteral("cluster.endpoint"));
    if (api == ItemState::Failed || api == ItemState::Unknown) {
        return troubleOf(item).value_or(ItemState::Unknown);
    }
    return troubleOf(item).value_or(!exists ? ItemState::Drawn
            : isSuspended                   ? ItemState::Suspended
            : isReady                       ? ItemState::Running
                                            : ItemState::Starting);
}

QStringList LiveState::wordsOfService(const QString &item) const
{
    QStringList words;
    if (m_world && m_world->world.gitOps) {
        for (const ObservedKustomization &part : m_world->world.gitOps->kustomizations) {
            if (itemOfKustomization(part.name) == item) {
                words.append(part.name + u": "_s + part.message);
            }
        }
    }
    return words;
}

std::optional<std::chrono::seconds> LiveState::forecastOf(const QString &item) const
{
    if (m_world && m_world->world.gitOps && stateOfService(item) == ItemState::Planned) {
        const QString name
            = itemKindAt(item) == ItemKind::App ? u"app-"_s + keyOf(item) : keyOf(item);
        for (const FluxForecast &forecast : m_world->world.gitOps->forecasts) {
            if (forecast.name == name) {
                return forecast.time;
            }
        }
    }
    return std::nullopt;
}

const ObservedVm *LiveState::vmOf(const MachineId &machine) const
{
    if (!m_world) {
        return nullptr;
    }
    const auto it = m_world->ownership.ours.constFind(machine);
    return it == m_world->ownership.ours.cend() ? nullptr : &*it;
}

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

} // namespace castello
