// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/workloads.h"

#include "model/base/text.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// A Deployment's ReplicaSet is called after it, with the hash of the template behind.
Workload ownerOf(const QJsonObject &pod)
{
    const QJsonValue meta = pod[u"metadata"];
    const QString space = meta[u"namespace"].toString();
    const QString kind = meta[u"ownerReferences"][0][u"kind"].toString();
    const QString name = meta[u"ownerReferences"][0][u"name"].toString();
    if (kind.isEmpty() || kind == u"Node") {
        return {u"Pod"_s, space, meta[u"name"].toString()};
    }
    return kind == u"ReplicaSet" ? Workload {u"Deployment"_s, space, name.section(u'-', 0, -2)}
                                 : Workload {kind, space, name};
}

QString idOf(const Workload &workload)
{
    return workload.type.toLower() + u'/' + workload.fullName();
}

/// On a lost machine a pod never ends, and a StatefulSet makes no other in its place.
bool isOver(const ObservedCastle &seen, const QJsonObject &pod)
{
    const QString phase = pod[u"status"][u"phase"].toString();
    return phase == u"Succeeded" || phase == u"Failed"
        || (pod[u"metadata"][u"deletionTimestamp"].isString() && !seen.isDown(machineOfPod(pod)));
}

bool isRunningIn(const QJsonObject &pod, const QString &container)
{
    const QJsonArray statuses = pod[u"status"][u"containerStatuses"].toArray();
    return std::any_of(statuses.begin(), statuses.end(), [&container](const QJsonValue &it) {
        return it[u"name"] == container && it[u"state"][u"running"].isObject();
    });
}

QString listOf(const QList<Workload> &workloads)
{
    QStringList ids;
    for (const Workload &workload : workloads) {
        ids.append(idOf(workload));
    }
    return ids.join(u", "_s);
}

} // namespace

int Workload::wantedReplicas() const
{
    if (object.isEmpty()) {
        return int(pods.size());
    }
    return type == u"DaemonSet" ? object[u"status"][u"desiredNumberScheduled"].toInt()
                                : object[u"spec"][u"replicas"].toInt(1);
}

QList<Workload> workloadsOf(const ObservedCastle &seen)
{
    QMap<QString, Workload> all;
    for (const auto &[kind, type] : {std::pair(Watched::Deployments, u"Deployment"_s),
             std::pair(Watched::StatefulSets, u"StatefulSet"_s),
             std::pair(Watched::DaemonSets, u"DaemonSet"_s)}) {
        for (const QJsonObject &object : seen.objects[kind]) {
            const QJsonValue meta = object[u"metadata"];
            const Workload workload {
                type, meta[u"namespace"].toString(), meta[u"name"].toString(), object};
            all.insert(idOf(workload), workload);
        }
    }
    for (const QJsonObject &pod : seen.objects[Watched::Pods]) {
        if (!isOver(seen, pod)) {
            const Workload owner = ownerOf(pod);
            const auto known = all.find(idOf(owner));
            (known == all.end() ? all.insert(idOf(owner), owner) : known)->pods.append(pod);
        }
    }
    return all.values();
}

Result<Workload> findWorkload(const ObservedCastle &seen, const QString &name)
{
    const QList<Workload> all = workloadsOf(seen);
    QList<Workload> found = all;
    found.removeIf([&name](const Workload &it) {
        return name != idOf(it) && name != it.fullName() && name != it.name;
    });
    if (found.size() == 1) {
        return found.first();
    }
    if (found.size() > 1) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” matches several workloads; specify one of these: %2")
                .arg(name, listOf(found)));
    }
    if (const QJsonObject pod = seen.objects[Watched::Pods].value(name); !pod.isEmpty()) {
        return Workload {u"Pod"_s, name.section(u'/', 0, 0), name.section(u'/', 1), {}, {pod}};
    }
    return failureWithRemedy(ErrorCode::NotFound,
        Text::tr("No machine, workload or pod is called “%1”").arg(name),
        {Text::tr("List the names of the machines and workloads"),
            SuggestedCommand {Suggestion::HealthOfAll, seen.scope}});
}

Result<LogSource> findContainer(const ObservedCastle &seen, const QString &name)
{
    const QString podName = name.section(u'/', 0, 1);
    const bool isOfPod = seen.objects[Watched::Pods].contains(podName);
    const QString wanted = isOfPod ? name.section(u'/', 2) : QString();
    return findWorkload(seen, isOfPod ? podName : name)
        .and_then([&](Workload workload) -> Result<LogSource> {
            std::ranges::stable_partition(workload.pods, [](const QJsonObject &pod) {
                return findCondition(pod[u"status"], u"Ready").isTrue();
            });
            for (const QJsonObject &pod : std::as_const(workload.pods)) {
                for (const LogSource &container : logsOfPod(pod)) {
                    if (container.name == (wanted.isEmpty() ? logsOfPod(pod).first().name : wanted)
                        && isRunningIn(pod, container.name) && !seen.isDown(container.machine)) {
                        return container;
                    }
                }
            }
            return failure(ErrorCode::NotFound,
                Text::tr("No container of %1 is running; check its health status for the cause")
                    .arg(name));
        });
}

quint16 firstPortOf(const ObservedCastle &seen, const LogSource &container)
{
    const QJsonObject pod
        = seen.objects[Watched::Pods].value(container.space + u'/' + container.pod);
    for (const QJsonValue each : pod[u"spec"][u"containers"].toArray()) {
        for (const QJsonValue port : each[u"ports"].toArray()) {
            if (port[u"protocol"].toString(u"TCP"_s) == u"TCP") {
                return quint16(port[u"containerPort"].toInt());
            }
        }
    }
    return 0;
}

QString machineOfPod(const QJsonObject &pod)
{
    return pod[u"spec"][u"nodeName"].toString();
}

QList<LogSource> logsOfPod(const QJsonObject &pod)
{
    QList<LogSource> logs;
    for (const QStringView list : {u"containers", u"initContainers"}) {
        for (const QJsonValue container : pod[u"spec"][list].toArray()) {
            logs.append({LogSource::Kind::Container,
                machineOfPod(pod),
                container[u"name"].toString(),
                pod[u"metadata"][u"namespace"].toString(),
                pod[u"metadata"][u"name"].toString()});
        }
    }
    return logs;
}

} // namespace castello
