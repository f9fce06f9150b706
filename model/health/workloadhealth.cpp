// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Workloads, judged by their pods: a controller's own count lags behind a lost machine.
#include "model/base/text.h"
#include "model/health/assess.h"

#include <QJsonArray>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// What the pods of a workload come to.
struct PodTally
{
    int ready = 0;
    std::optional<Trouble> trouble; ///< the first that will not pass by itself
    bool isRestarting = false; ///< that is a container which runs now, and did not a moment ago
    QStringList lostMachines;
    QDateTime readySince;
    QDateTime unreadySince;
    QList<LogSource> logs;
};

std::optional<Trouble> lastingTroubleOf(const ObservedCastle &seen, const QJsonObject &pod)
{
    constexpr qint64 kSettlingSeconds = 60; // a volume is made or attached, a machine gets ready
    const ObjectCondition scheduled = findCondition(pod[u"status"], u"PodScheduled");
    const QDateTime since = scheduled.since.isValid()
        ? scheduled.since
        : timeOf(pod[u"metadata"][u"creationTimestamp"]);
    const bool isSettling = since.secsTo(seen.now) <= kSettlingSeconds;
    for (const Trouble &trouble : podTroubles(pod, seen.objects[Watched::Events].values())) {
        const bool mayPass
            = trouble.state == u"Unschedulable" || trouble.state.startsWith(u"Failed");
        if (!trouble.isUnderWay() && trouble.state != u"NotReady" && !(mayPass && isSettling)) {
            return trouble;
        }
    }
    return std::nullopt;
}

/// A container that exits until the API server is up has recovered once it has run much longer than
/// the time before.
bool hasRecovered(const ObservedCastle &seen, const QJsonValue &status)
{
    constexpr qint64 kLeastSeconds = 30;
    const QJsonValue last = status[u"lastState"][u"terminated"];
    const QDateTime lastStart = timeOf(last[u"startedAt"]);
    return lastStart.isValid()
        && timeOf(status[u"state"][u"running"][u"startedAt"]).secsTo(seen.now)
        > std::max(kLeastSeconds, 3 * lastStart.secsTo(timeOf(last[u"finishedAt"])));
}

/// Without a readiness probe, a container that keeps dying is ready most of the time.
std::optional<Trouble> restartsOf(const ObservedCastle &seen, const QJsonObject &pod)
{
    constexpr int kSeveral = 3;
    for (const QJsonValue status : pod[u"status"][u"containerStatuses"].toArray()) {
        const QJsonValue last = status[u"lastState"][u"terminated"];
        const QDateTime end = timeOf(last[u"finishedAt"]);
        // Its machine's restart ends it with the reason `Unknown`.
        const bool died = last[u"reason"] == "Error"_L1 || last[u"reason"] == "OOMKilled"_L1;
        if (died && status[u"restartCount"].toInt() >= kSeveral && end.isValid()
            && end.secsTo(seen.now) < kProgressSeconds && !hasRecovered(seen, status)) {
            return Trouble {status[u"name"].toString(),
                last[u"reason"].toString(),
                last[u"message"].toString()};
        }
    }
    return std::nullopt;
}

PodTally tally(const ObservedCastle &seen, const Workload &workload)
{
    PodTally all;
    for (const QJsonObject &pod : workload.pods) {
        const ObjectCondition ready = findCondition(pod[u"status"], u"Ready");
        QList<LogSource> logs = logsOfPod(pod);
        if (seen.isDown(machineOfPod(pod))) {
            all.lostMachines.append(machineOfPod(pod));
        } else if (ready.isTrue()) {
            ++all.ready;
            all.readySince = std::max(all.readySince, ready.since);
            if (!all.trouble) {
                all.trouble = restartsOf(seen, pod);
                all.isRestarting = all.trouble.has_value();
            }
        } else {
            const QDateTime since = ready.since.isValid()
                ? ready.since
                : timeOf(pod[u"metadata"][u"creationTimestamp"]);
            all.unreadySince
                = all.unreadySince.isValid() ? std::min(all.unreadySince, since) : since;
            if (!all.trouble && (all.trouble = lastingTroubleOf(seen, pod))) {
                std::ranges::stable_partition(
                    logs, [&all](const LogSource &it) { return it.name == all.trouble->part; });
                std::swap(logs, all.logs); // so that they come first
            }
        }
        all.logs += logs;
    }
    const ObjectCondition refusal = findCondition(workload.object[u"status"], u"ReplicaFailure");
    if (!all.trouble && refusal.isTrue()) {
        all.trouble = Trouble {u"pod"_s, refusal.reason, refusal.message};
        all.unreadySince = refusal.since;
    }
    const ObjectCondition rollout = findCondition(workload.object[u"status"], u"Progressing");
    if (!all.trouble && rollout.isFalse()) {
        all.trouble = Trouble {u"pod"_s, rollout.reason, rollout.message};
    }
    return all;
}

/// The readiness probe of an application tries its port.
std::optional<Diagnosis> portDiagnosis(const ObservedCastle &seen, const Workload &workload)
{
    const auto app = seen.castle.apps.constFind(workload.space);
    const auto isRunning = [](const QJsonObject &pod) {
        return pod[u"status"][u"containerStatuses"][0][u"state"][u"running"].isObject();
    };
    if (app == seen.castle.apps.cend() || workload.name != app.key()
        || std::ranges::none_of(workload.pods, isRunning)) {
        return std::nullopt;
    }
    return Diagnosis {
        Text::tr("The pods are running, but do not respond on port %1.").arg(app->port),
        (app->healthPath.isEmpty()
                ? Text::tr("Set apps.%1.port to the port on which the image listens.")
                : Text::tr("Set apps.%1.port to the port on which the image listens, and check its "
                           "healthPath."))
            .arg(app.key())};
}

/// Longhorn's default nodeDownPodDeletionPolicy, do-nothing, leaves the volume with the lost pod.
QString machineDownRemedy(const Workload &workload)
{
    const bool hasClaim
        = std::ranges::any_of(workload.object[u"spec"][u"template"][u"spec"][u"volumes"].toArray(),
            [](const QJsonValue &volume) { return volume[u"persistentVolumeClaim"].isObject(); });
    if (workload.type != u"Deployment") {
        return Text::tr("Bring the machines that are down back online.");
    }
    return hasClaim
        ? Text::tr("Bring the machines that are down back online, or mark them as out of service. "
                   "A pod with a ReadWriteOnce volume does not move by itself.")
        : Text::tr("Bring the machines that are down back online; otherwise Kubernetes starts the "
                   "pods on other nodes after five minutes.");
}

} // namespace

HealthItem healthOf(const ObservedCastle &seen, const Workload &workload)
{
    HealthItem item {
        HealthKind::Workload, workload.fullName(), workload.type, seen.itemsIn(workload.space)};
    const PodTally pods = tally(seen, workload);
    item.logs = pods.logs;
    item.replicas = workload.wantedReplicas();
    for (const QJsonObject &pod :
        workload.type == u"DaemonSet" ? QList<QJsonObject>() : workload.pods) {
        item.items += seen.machines[machineOfPod(pod)].items;
    }
    item.words = Text::tr("%1 of %2 ready").arg(pods.ready).arg(item.replicas);
    if (item.replicas == 0 && workload.type != u"DaemonSet"
        && (workload.space == u"flux-system"
            || (seen.castle.apps.contains(workload.space)
                && seen.castle.apps[workload.space].replicas > 0))) {
        item.set(HealthState::Suspended,
            u"ScaledToZero"_s,
            item.words,
            {Text::tr("The workload was scaled to 0."),
                {Text::tr("Scale the workload up again"),
                    SuggestedCommand {Suggestion::Scale, {}, {item.id()}}}});
        item.consequence = Text::tr("No replica is ready: the workload is unavailable.");
        return item;
    }
    if (!pods.trouble && pods.ready >= item.replicas) {
        item.since = pods.readySince;
        return item;
    }
    const HealthState state = pods.ready == 0 ? HealthState::Failed : HealthState::Degraded;
    // Without any pod, since its controller misses one.
    item.since = workload.pods.isEmpty() && !pods.trouble
        ? findCondition(workload.object[u"status"], u"Available").since
        : pods.unreadySince;
    const Diagnosis unknown {Text::tr("The workload's pods do not become ready."),
        Text::tr("Check the resource's events and logs for the cause.")};
    if (pods.trouble) {
        item.set(state,
            pods.trouble->state,
            pods.trouble->words,
            diagnose(*pods.trouble).value_or(unknown));
    } else if (!pods.lostMachines.isEmpty()) {
        item.downMachines = pods.lostMachines;
        item.set(state,
            u"MachineDown"_s,
            item.words,
            {Text::tr("The workload has pods on machines that are down: %1.")
                    .arg(someOf(pods.lostMachines)),
                machineDownRemedy(workload)});
    } else if (item.since.isValid() && item.since.secsTo(seen.now) > kProgressSeconds) {
        item.set(state, u"NotReady"_s, item.words, portDiagnosis(seen, workload).value_or(unknown));
    } else {
        item.state = HealthState::Progressing;
        return item;
    }
    item.consequence = pods.isRestarting
        ? Text::tr("The workload has restarted several times, and is available between restarts.")
        : pods.ready == 0 ? Text::tr("No replica is ready: the workload is unavailable.")
        : pods.ready >= item.replicas
        ? Text::tr("The rollout is stuck; the old replicas are still available.")
        : Text::tr("%1 of %2 replicas are available.").arg(pods.ready).arg(item.replicas);
    return item;
}

QList<HealthItem> workloadHealth(const ObservedCastle &seen)
{
    QList<HealthItem> items;
    for (const Workload &workload : workloadsOf(seen)) {
        const HealthItem item = healthOf(seen, workload);
        if (workload.type != u"Job" || item.needsAttention()) { // which come and go
            items.append(item);
        }
    }
    return items;
}

} // namespace castello
