// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/face/kubeletapi.h"

#include "backends/lab/guests/face/kubernetesapi.h"
#include "backends/lab/guests/guestlogs.h"
#include "backends/lab/guests/storage/longhornvolumes.h"

#include <QJsonArray>

#include <cmath>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kBytesAMebibyte = 1 << 20;

std::optional<HttpResponse> unreachable(const KubernetesNode *machine, Scheduler::Time now)
{
    if (machine == nullptr || now - machine->lastHeartbeat < std::chrono::seconds(5)) {
        return std::nullopt;
    }
    return kubernetesStatus(500,
        u"InternalError"_s,
        u"dial tcp %1:10250: connect: no route to host"_s.arg(machine->info.address.toString()));
}

/// Between a half and one and a half of the mean.
qint64 swinging(qint64 mean, const QString &name, Scheduler::Time now)
{
    const double minutes
        = double(now.time_since_epoch().count()) / 60'000 + qChecksum(name.toUtf8());
    return qint64(double(mean) * (1 + 0.3 * std::sin(minutes / 37) + 0.2 * std::sin(minutes / 5)));
}

QJsonObject fileSystem(qint64 used, qint64 size)
{
    return {{u"usedBytes"_s, used}, {u"availableBytes"_s, size - used}, {u"capacityBytes"_s, size}};
}

/// Only a card called eth0 is summed up at the top, and a machine's need not be.
QJsonObject statsOf(qint64 millicores, qint64 memory, qint64 traffic, const QString &card)
{
    const QJsonObject counters {
        {u"name"_s, card}, {u"rxBytes"_s, traffic}, {u"txBytes"_s, traffic / 2}};
    QJsonObject network = card == u"eth0" ? counters : QJsonObject();
    network[u"interfaces"] = QJsonArray {counters};
    return {{u"cpu"_s, QJsonObject {{u"usageNanoCores"_s, millicores * 1'000'000}}},
        {u"memory"_s, QJsonObject {{u"workingSetBytes"_s, memory}}},
        {u"network"_s, network}};
}

QJsonObject podStats(const Pod &pod, Scheduler::Time now)
{
    const qint64 weight = pod.owner == Pod::Owner::Machine ? 4 : 1;
    QJsonObject stats = statsOf(swinging(15 * weight, pod.name, now),
        swinging(48 * weight * kBytesAMebibyte, pod.uid, now),
        (now - pod.created).count() * weight,
        u"eth0"_s);
    stats[u"podRef"]
        = QJsonObject {{u"name"_s, pod.name}, {u"namespace"_s, pod.space}, {u"uid"_s, pod.uid}};
    stats[u"ephemeral-storage"] = QJsonObject {{u"usedBytes"_s, weight * kBytesAMebibyte}};
    QJsonArray volumes;
    for (const QString &claim : pod.claims) {
        QJsonObject volume = fileSystem(kVolumeBytes / 4, kVolumeBytes);
        volume[u"pvcRef"] = QJsonObject {{u"name"_s, claim}, {u"namespace"_s, pod.space}};
        volumes.append(volume);
    }
    stats[u"volume"] = volumes;
    return stats;
}

} // namespace

HttpResponse answerPodLog(
    const KubernetesCluster &cluster, const Pod &pod, const QUrlQuery &query, Scheduler::Time now)
{
    const auto refusal
        = [](const QString &words) { return kubernetesStatus(400, u"BadRequest"_s, words); };
    const QString container = query.queryItemValue(u"container"_s);
    if (!container.isEmpty() && container != pod.container) {
        return refusal(u"container %1 is not valid for pod %2"_s.arg(container, pod.name));
    }
    if (const auto silence = unreachable(cluster.findNode(pod.kubernetesNode), now)) {
        return *silence;
    }
    if (query.queryItemValue(u"previous"_s) == u"true" && pod.failure != Pod::Failure::Crashing) {
        return refusal(u"previous terminated container \"%1\" in pod \"%2\" not found"_s.arg(
            pod.container, pod.name));
    }
    if (pod.failure == Pod::Failure::MissingImage) {
        return refusal(
            u"container \"%1\" in pod \"%2\" is waiting to start: trying and failing to pull image"_s
                .arg(pod.container, pod.name));
    }
    const GuestLog log = pod.kubernetesNode.isEmpty()
        ? GuestLog()
        : podLog(pod, query.queryItemValue(u"timestamps"_s) == u"true", now);
    const QString next = query.queryItemValue(QString::fromLatin1(kNextLogLine));
    const QString tail = query.queryItemValue(u"tailLines"_s);
    return {.headers = {{"Content-Type", "text/plain"},
                {kNextLogLine.toByteArray(), QByteArray::number(log.end)}},
        .body = log
            .from(next.isEmpty() ? log.startOfTail(tail.isEmpty() ? -1 : tail.toInt())
                                 : next.toLongLong())
            .join()};
}

HttpResponse answerStatsSummary(
    const KubernetesCluster &cluster, const KubernetesNode &machine, Scheduler::Time now)
{
    if (const auto silence = unreachable(&machine, now)) {
        return *silence;
    }
    const KubernetesNodeInfo &info = machine.info;
    QJsonArray pods;
    for (const Pod &pod : cluster.pods()) {
        if (pod.kubernetesNode == info.name && pod.isReady) {
            pods.append(podStats(pod, now));
        }
    }
    const qint64 memory = info.memory.count * kBytesAMebibyte;
    const qint64 used = swinging(memory / 4, info.systemUuid, now);
    const qint64 disk = info.systemDisk.count * kBytesAMebibyte;
    QJsonObject own = statsOf(swinging(120 + 30 * pods.size(), info.name, now),
        used,
        (now - machine.created).count() * 40,
        u"ens18"_s);
    own[u"nodeName"] = info.name;
    own[u"memory"]
        = QJsonObject {{u"workingSetBytes"_s, used}, {u"availableBytes"_s, memory - used}};
    own[u"fs"] = fileSystem(machine.diskPressure.isOn() ? disk / 100 * 97 : disk / 6, disk);
    return kubernetesJson(200, {{u"node"_s, own}, {u"pods"_s, pods}});
}

} // namespace castello::lab
