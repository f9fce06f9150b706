// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/health/healthwatch.h"

#include "backends/engine/core/site.h"
#include "backends/engine/upkeep/upkeep.h"
#include "backends/kubernetes/kubernetesstreams.h"
#include "model/health/workloads.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kPulsesAMeasure = 12;
constexpr int kPulsesARound = 60;
/// Of so many machines each is measured at that pace; of more, more rarely.
constexpr qsizetype kMeasuredAtOnce = 50;
constexpr auto kGathering = 500ms; ///< one change seldom comes alone
constexpr qint64 kKeepingSeconds = 600;

/// What the loops of one watch share. Each loop ends when `stop` is requested.
struct HealthWatch
{
    LookoutPointer lookout;
    std::shared_ptr<WatchPace> pace;
    std::stop_token stop;
    Bell news {};
    Bell chores {};
    QSet<QString> dueMachines {};
    bool areTasksDue = false;
    bool hasNewUsage = false;
    bool haveVmsChanged = false;
    int podChanges = 0;
    std::stop_source connections {}; ///< of the watches on Kubernetes that are open

    [[nodiscard]] const Clock *clock() const { return lookout->site->clock.get(); }
    /// By the castle's clock.
    [[nodiscard]] std::chrono::milliseconds scaled(std::chrono::milliseconds real) const
    {
        return std::chrono::milliseconds(qint64(double(real.count()) * lookout->site->speed));
    }
    [[nodiscard]] std::chrono::milliseconds pulse() const { return scaled(pace->pulse); }

    /// A connection to a machine that lost its power stays silent, and never ends by itself.
    void reconnect() { std::exchange(connections, {}).request_stop(); }
    void ask(const QString &machine)
    {
        dueMachines.insert(machine);
        chores.ring();
    }
};

Async<void> pulseLoop(HealthWatch *watch)
{
    const ObservedCastle &seen = watch->lookout->seen;
    for (;;) {
        CASTELLO_CO_CHECK(watch->pace->lookNow.wait(watch->clock(), watch->pulse(), watch->stop));
        CASTELLO_CO_TRY(others, lookAtProviders(watch->lookout, watch->stop));
        if (std::ranges::any_of(others,
                [&seen](const QString &name) { return seen.machines[name].services.isEmpty(); })) {
            watch->reconnect();
        }
        watch->areTasksDue |= !others.isEmpty();
        watch->haveVmsChanged |= !others.isEmpty();
        watch->news.ring();
    }
}

bool isUnwell(const ObservedCastle &seen, const InspectedMachine &machine)
{
    return machine.talosTrouble || (machine.isControlPlane && seen.kubernetesTrouble)
        || std::ranges::any_of(
            machine.services, [](const TalosService &it) { return it.trouble().has_value(); });
}

Async<void> choreLoop(HealthWatch *watch)
{
    const LookoutPointer lookout = watch->lookout;
    auto lastRound = watch->clock()->now();
    for (;;) {
        CASTELLO_CO_CHECK(watch->chores.wait(watch->clock(), watch->pulse(), watch->stop));
        const bool isRound = watch->clock()->now() - lastRound >= watch->pulse() * kPulsesARound;
        lastRound = isRound ? watch->clock()->now() : lastRound;
        QSet<QString> due = std::exchange(watch->dueMachines, {});
        for (const InspectedMachine &machine : std::as_const(lookout->seen.machines)) {
            if (isRound || isUnwell(lookout->seen, machine)) {
                due.insert(machine.name);
            }
        }
        QStringList names = due.values();
        names.sort(); // the order of a QSet differs from process to process
        CASTELLO_CO_CHECK(lookAtMachines(lookout, names, watch->stop));
        if (!due.isEmpty()) {
            watch->news.ring();
        }
        if (std::exchange(watch->areTasksDue, false)
            || isRound) { // by their start: a backup takes hours
            CASTELLO_CO_CHECK(lookAtTasks(lookout, lookout->site->now().addDays(-1), watch->stop));
        }
    }
}

Async<void> upkeepLoop(HealthWatch *watch)
{
    const LookoutPointer lookout = watch->lookout;
    for (;;) {
        Result<QList<Chore>> chores;
        if (watch->pace->keepsUp) {
            chores = co_await keepUp(lookout->cluster, watch->stop);
        }
        const QDateTime now = lookout->site->now();
        for (const Chore &chore : chores.value_or(QList<Chore>())) { // a failure is told once a day
            const QString when
                = chore.hasFailed ? now.date().toString(Qt::ISODate) : now.toString(Qt::ISODate);
            lookout->pendingEvents.append({u"upkeep/%1/%2"_s.arg(chore.subject, when),
                now,
                CastleEvent::Source::Castello,
                chore.hasFailed,
                chore.subject,
                {},
                u"Upkeep"_s,
                quoted(chore.words)});
        }
        lookAtUpkeep(*lookout->site, lookout->seen);
        CASTELLO_CO_CHECK(watch->clock()->sleepFor(watch->pulse() * kPulsesARound, watch->stop));
    }
}

Async<void> usageLoop(HealthWatch *watch)
{
    const LookoutPointer lookout = watch->lookout;
    for (;;) {
        const qsizetype heaps
            = std::min<qsizetype>(1 + lookout->seen.machines.size() / kMeasuredAtOnce, 4);
        CASTELLO_CO_CHECK(
            watch->clock()->sleepFor(watch->pulse() * kPulsesAMeasure * heaps, watch->stop));
        CASTELLO_CO_TRY(
            didAllAnswer, lookAtUsage(lookout, lookout->seen.machines.keys(), watch->stop));
        watch->hasNewUsage = true;
        if (!didAllAnswer) {
            watch->reconnect();
        }
    }
}

void takeObject(HealthWatch &watch, Watched kind, const QString &name, const QJsonObject &object)
{
    ObservedCastle &seen = watch.lookout->seen;
    const QJsonObject before = seen.objects[kind].take(name);
    if (!object.isEmpty()) {
        seen.objects[kind].insert(name, object);
    }
    const bool isReadyOther = findCondition(before[u"status"], u"Ready").status
        != findCondition(object[u"status"], u"Ready").status;
    if (kind == Watched::KubernetesNodes && isReadyOther) {
        watch.ask(name);
    } else if (kind == Watched::Pods) {
        ++watch.podChanges;
        if (isReadyOther && name.startsWith(u"kube-system/kube-apiserver-")) { // as its etcd is
            watch.ask(machineOfPod(object.isEmpty() ? before : object));
        }
    } else if (kind == Watched::Events && !object.isEmpty()) {
        watch.lookout->pendingEvents.append(kubernetesEvent(seen, object));
    }
    watch.news.ring();
}

/// Until the connection breaks, or the server no longer knows what we missed.
Async<void> followKind(HealthWatch *watch, Watched kind)
{
    const std::stop_token stop = watch->connections.get_token();
    const OnObject take = [watch, kind](const QString &name, const QJsonObject &object) {
        takeObject(*watch, kind, name, object);
    };
    const auto kubernetes = watch->lookout->cluster->kubernetes();
    for (QString version = watch->lookout->versions[kind]; kubernetes;) {
        CASTELLO_CO_TRY(reached, watchKubernetes(kubernetes->route(), kind, version, take, stop));
        version = reached;
        CASTELLO_CO_CHECK(watch->clock()->sleepFor(watch->scaled(kGathering), stop));
    }
    co_return {};
}

/// A kind comes with the controller that defines it, and so with new pods.
Async<void> awaitKind(HealthWatch *watch)
{
    const int podChanges = watch->podChanges;
    for (int waits = 0; waits < 10 && watch->podChanges == podChanges; ++waits) {
        CASTELLO_CO_CHECK(watch->clock()->sleepFor(watch->pulse() * kPulsesAMeasure, watch->stop));
    }
    co_return {};
}

Async<void> kindLoop(HealthWatch *watch, Watched kind)
{
    const LookoutPointer lookout = watch->lookout;
    for (;;) {
        const auto begun = watch->clock()->now();
        if (lookout->versions.contains(kind)) {
            co_await followKind(watch, kind);
        } else if (!lookout->seen.kubernetesTrouble && !lookout->seen.listTroubles.contains(kind)) {
            co_await awaitKind(watch);
        }
        // At most one list a pulse; and while the API is away, only one kind asks for it.
        const auto spent
            = std::chrono::floor<std::chrono::milliseconds>(watch->clock()->now() - begun);
        CASTELLO_CO_CHECK(
            watch->clock()->sleepFor(std::max(watch->pulse() - spent, 0ms), watch->stop));
        while (kind != Watched::KubernetesNodes
            && lookout->seen.listTroubles.contains(Watched::KubernetesNodes)) {
            CASTELLO_CO_CHECK(watch->clock()->sleepFor(watch->pulse(), watch->stop));
        }
        const bool wasAway = lookout->seen.kubernetesTrouble.has_value();
        CASTELLO_CO_CHECK(lookAtObjects(lookout, kind, watch->stop));
        if (kind == Watched::KubernetesNodes
            || wasAway != lookout->seen.kubernetesTrouble.has_value()) {
            for (const InspectedMachine &machine : std::as_const(lookout->seen.machines)) {
                if (machine.isControlPlane) {
                    watch->ask(machine.name);
                }
            }
        }
        watch->news.ring();
    }
}

void keepRecords(Lookout &lookout)
{
    lookout.records.keepReport(lookout.report);
    lookout.records.keepUsage(lookout.seen.usage, lookout.site->now());
}

Async<void> tellLoop(HealthWatch *watch, std::function<void(const HealthNews &)> tell)
{
    Lookout &lookout = *watch->lookout;
    auto lastKept = watch->clock()->now();
    while (lookout.seen.isDeployed()) {
        CASTELLO_CO_CHECK(watch->news.wait(watch->clock(), watch->pulse() * 2, watch->stop));
        CASTELLO_CO_CHECK(watch->clock()->sleepFor(watch->scaled(kGathering), watch->stop));
        HealthNews news = digest(lookout);
        if (std::exchange(watch->hasNewUsage, false)) {
            news.usage = lookout.seen.usage;
        }
        news.haveVmsChanged = std::exchange(watch->haveVmsChanged, false);
        tell(news);
        if (watch->clock()->now() - lastKept
            >= watch->scaled(std::chrono::seconds(kKeepingSeconds))) {
            lastKept = watch->clock()->now();
            keepRecords(lookout);
        }
    }
    co_return {};
}

} // namespace

Async<void> watchHealth(LookoutPointer lookout,
    std::shared_ptr<WatchPace> pace,
    std::function<void(const HealthNews &)> tell,
    std::stop_token stop)
{
    if (!lookout->seen.isDeployed()) {
        co_return {};
    }
    std::stop_source end;
    HealthWatch watch {lookout, std::move(pace), end.get_token()};
    const std::stop_callback link(stop, [&end] { end.request_stop(); });
    std::vector<Async<void>> loops;
    loops.push_back(pulseLoop(&watch));
    loops.push_back(choreLoop(&watch));
    loops.push_back(usageLoop(&watch));
    loops.push_back(upkeepLoop(&watch));
    for (const Watched kind : allWatched()) {
        loops.push_back(kindLoop(&watch, kind));
    }
    const auto outcome = co_await tellLoop(&watch, std::move(tell));
    end.request_stop();
    watch.connections.request_stop();
    for (auto &loop : loops) {
        co_await loop;
    }
    keepRecords(*lookout);
    co_return outcome;
}

} // namespace castello
