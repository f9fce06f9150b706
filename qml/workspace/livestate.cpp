// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/workspace/livestate.h"

#include "model/edit/itempath.h"
#include "model/generate/flux/fluxitems.h"
#include "model/generate/generators.h"
#include "model/preview/preview.h"
#include "model/providers/porting.h"

namespace castello {

namespace {

/// A deploy waits for every Kustomization, also for those whose files it does not change.
QSet<QString> untouchedServices(const PlanProgress &progress, const Castle &castle)
{
    QSet<QString> items;
    if (!progress.plan) {
        return items;
    }
    const auto onlyWaits = [&progress](qsizetype place) {
        return progress.plan->steps.at(place).kind == StepKind::AwaitFlux;
    };
    for (const auto &[item, places] : progress.stepsOf.asKeyValueRange()) {
        if (std::ranges::all_of(places, onlyWaits)) {
            items.insert(item);
        }
    }
    for (const FileChange &file : progress.plan->files) {
        items.remove(itemOfFile(castle, kWorkloadsFolder + file.path));
    }
    return items;
}

} // namespace

using namespace Qt::StringLiterals;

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

void LiveState::publish(ClusterSnapshot seen)
{
    const bool hasOtherWorld = seen.world != m_seen.world;
    const bool hasOtherTroubles = seen.troubles != m_seen.troubles
        || seen.attention != m_seen.attention || seen.captions != m_seen.captions
        || seen.diskPercents != m_seen.diskPercents || seen.symptoms != m_seen.symptoms;
    const QList<Diagnostic> before = findings();
    m_seen = std::move(seen);
    if (!m_seen.world || m_seen.world->ownership.ours.isEmpty()) {
        m_deployed.reset();
    }
    if (hasOtherWorld) {
        Q_EMIT worldChanged();
    }
    if (findings() != before) {
        Q_EMIT planChanged();
    }
    if (hasOtherTroubles) {
        Q_EMIT troublesChanged();
    }
}

void LiveState::requestMigration(const Machine &machine)
{
    const ObservedVm *vm = vmOf(machine.id);
    if (!m_deployed || vm == nullptr) {
        return;
    }
    const QUuid castle = castleIdOrRehearsalId(m_deployed->castle);
    for (Group &group : m_deployed->castle.groups) {
        if (machineId(castle, group.id, machine.ordinal) == machine.id
            && hostOf(group, machine.ordinal) != vm->host) {
            group.overrides[machine.ordinal].host = vm->host;
        }
    }
    outdatePlan();
    Q_EMIT worldChanged();
}

QList<MachineId> LiveState::migrations(const Castle &castle) const
{
    QList<MachineId> moved;
    if (!m_deployed || m_deployed->castle.replica || m_deployed->castle.groups == castle.groups) {
        return moved;
    }
    QMap<MachineId, HostRef> before;
    for (const Machine &machine : machinesOf(m_deployed->castle)) {
        before.insert(machine.id, machine.host);
    }
    for (const Machine &machine : machinesOf(castle)) {
        const ObservedVm *vm = vmOf(machine.id);
        if (vm != nullptr && vm->host != machine.host
            && before.value(machine.id, machine.host) != machine.host) {
            moved.append(machine.id);
        }
    }
    return moved;
}

void LiveState::setDeployed(const Castle &castle)
{
    if (!m_seen.world || m_seen.world->ownership.ours.isEmpty()) {
        return;
    }
    m_deployed = {castleAt(castle, m_cloud), {}};
    const ObservedGitOps seen = m_seen.world->world.gitOps.value_or(ObservedGitOps());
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
    const bool wasRunning = m_progress.isRunning;
    m_progress = plan ? PlanProgress(*std::move(plan), castle) : PlanProgress();
    m_progress.isRunning = wasRunning;
    m_progress.untouched = untouchedServices(m_progress, castle);
    m_planFailure.reset();
    Q_EMIT planChanged();
}

QList<Diagnostic> LiveState::findings() const
{
    const bool hasFlux = m_seen.world && m_seen.world->world.gitOps;
    return (m_planFailure ? m_planFailure->findings : QList<Diagnostic>())
        + (hasFlux ? m_seen.world->world.gitOps->findings : QList<Diagnostic>());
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
    if (m_progress.isCurrent || m_planFailure) {
        m_progress.isCurrent = false;
        m_planFailure.reset();
        Q_EMIT planChanged();
    }
}

std::optional<ItemState> LiveState::troubleOf(const QString &item) const
{
    const auto found = m_seen.troubles.constFind(item);
    return found == m_seen.troubles.cend() ? std::nullopt : std::optional(*found);
}

void LiveState::beginRun()
{
    m_progress.isRunning = true;
    const bool isDestroy = m_progress.plan && m_progress.plan->purpose == Plan::Purpose::Destroy;
    m_progress.vmsToGo = isDestroy
        ? std::ranges::count(m_progress.plan->steps, StepKind::DestroyVm, &Step::kind)
        : -1;
    m_progress.steps.clear();
    Q_EMIT progressChanged({});
}

void LiveState::handle(const RunEvent &event)
{
    const ItemState before = stateAround(event.step);
    if (!event.step.isEmpty()) {
        const QString message = event.error ? event.error->toString() : event.message;
        m_progress.steps.insert(event.step, {event.state, message, event.elapsed, event.log});
    }
    Q_EMIT progressChanged(event.step);
    if (const ItemState now = stateAround(event.step); now != before) {
        Q_EMIT itemChanged(m_progress.itemOf.value(event.step), now);
        if (now == ItemState::Gone && --m_progress.vmsToGo == 0) {
            Q_EMIT progressChanged({}); // every service went with it
        }
    }
}

void LiveState::endRun()
{
    m_progress.isRunning = false;
    m_progress.isCurrent = false; // what it said was done, or must be looked at again
    Q_EMIT progressChanged({});
    Q_EMIT planChanged();
}

ItemState LiveState::stateAround(const StepId &step) const
{
    const auto machine = m_progress.machineOf.constFind(step);
    return machine == m_progress.machineOf.cend() ? stateOfService(m_progress.itemOf.value(step))
                                                  : stateOf(*machine);
}

ItemState LiveState::stateOf(const MachineId &machine) const
{
    return machineState(m_seen, m_progress, machine);
}

ItemState LiveState::stateOfService(const QString &item) const
{
    return serviceState(m_seen, m_progress, item);
}

QStringList LiveState::wordsOfService(const QString &item) const
{
    QStringList words;
    if (m_seen.world && m_seen.world->world.gitOps) {
        for (const ObservedKustomization &part : m_seen.world->world.gitOps->kustomizations) {
            if (itemOfKustomization(part.name) == item) {
                words.append(part.name + u": "_s + part.message);
            }
        }
    }
    return words;
}

std::optional<std::chrono::seconds> LiveState::forecastOf(const QString &item) const
{
    if (m_seen.world && m_seen.world->world.gitOps && stateOfService(item) == ItemState::Planned) {
        const QString name
            = itemKindAt(item) == ItemKind::App ? u"app-"_s + keyOf(item) : keyOf(item);
        for (const FluxForecast &forecast : m_seen.world->world.gitOps->forecasts) {
            if (forecast.name == name) {
                return forecast.time;
            }
        }
    }
    return std::nullopt;
}

const ObservedVm *LiveState::vmOf(const MachineId &machine) const
{
    if (!m_seen.world) {
        return nullptr;
    }
    const auto it = m_seen.world->ownership.ours.constFind(machine);
    return it == m_seen.world->ownership.ours.cend() ? nullptr : &*it;
}

} // namespace castello
