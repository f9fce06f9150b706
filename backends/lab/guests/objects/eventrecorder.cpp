// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/objects/eventrecorder.h"

#include "backends/lab/guests/objects/conditions.h"

#include <QJsonArray>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::hours kEventLife {1};

/// Becomes an Event when it begins to hold.
struct Statement
{
    ObjectKey about;
    QString uid;
    QString component;
    QString host;
    bool isWarning = false;
    QString reason;
    QString message;
};

void addOfMachines(QList<Statement> &all, const KubernetesCluster &kubernetes)
{
    for (const KubernetesNode &object : kubernetes.members()) {
        const QString &name = object.info.name;
        const auto add = [&](const QString &component, const QString &reason) {
            all.append({{u"v1"_s, u"Node"_s, {}, name},
                object.uid,
                component,
                name,
                false,
                reason,
                u"Node %1 status is now: %2"_s.arg(name, reason)});
        };
        if (object.ready == KubernetesNode::Ready::Yes) {
            add(u"kubelet"_s, u"NodeReady"_s);
        } else if (object.ready == KubernetesNode::Ready::Unknown) {
            add(u"node-controller"_s, u"NodeNotReady"_s);
        }
        if (object.diskPressure.isOn()) {
            add(u"kubelet"_s, u"NodeHasDiskPressure"_s);
        }
    }
}

void addOfPods(QList<Statement> &all, const KubernetesCluster &kubernetes)
{
    for (const Pod &pod : kubernetes.pods()) {
        if (pod.kubernetesNode.isEmpty() || pod.owner != Pod::Owner::ReplicaSet) {
            continue;
        }
        if (pod.cannotMount) { // Source: recorded on Kubernetes v1.34.3 with Longhorn 1.12.1.
            all.append({{u"v1"_s, u"Pod"_s, pod.space, pod.name},
                pod.uid,
                u"kubelet"_s,
                pod.kubernetesNode,
                true,
                u"FailedMount"_s,
                u"MountVolume.MountDevice failed for volume \"%1\" : rpc error: code = Internal desc = mount failed"_s
                    .arg(pod.claims.first())});
            continue;
        }
        const bool isMissing = pod.failure == Pod::Failure::MissingImage;
        const bool fails = pod.failure != Pod::Failure::None;
        all.append({{u"v1"_s, u"Pod"_s, pod.space, pod.name},
            pod.uid,
            u"kubelet"_s,
            pod.kubernetesNode,
            fails,
            isMissing   ? u"Failed"_s
                : fails ? u"BackOff"_s
                        : u"Started"_s,
            isMissing
                ? u"Failed to pull image \"%1\": rpc error: code = NotFound desc = failed to pull and unpack image \"%1\": failed to resolve reference \"%1\": %1: not found"_s
                      .arg(pod.image)
                : fails ? u"Back-off restarting failed container %1 in pod %2_%3(%4)"_s.arg(
                              pod.container, pod.name, pod.space, pod.uid)
                        : u"Started container "_s + pod.container});
    }
}

void addOfControllers(QList<Statement> &all, const ObjectStore &objects)
{
    for (const auto &[version, kind] :
        {std::pair(u"source.toolkit.fluxcd.io/v1"_s, u"GitRepository"_s),
            std::pair(u"kustomize.toolkit.fluxcd.io/v1"_s, u"Kustomization"_s),
            std::pair(u"helm.toolkit.fluxcd.io/v2"_s, u"HelmRelease"_s)}) {
        for (const QJsonObject &object : objects.list(version, kind)) {
            for (const QJsonValue it : object[u"status"][u"conditions"].toArray()) {
                if (it[u"type"] == "Ready"_L1 && it[u"status"] != "Unknown"_L1) {
                    all.append({keyOf(object),
                        object[u"metadata"][u"uid"].toString(),
                        version.section(u'.', 0, 0) + u"-controller"_s,
                        {},
                        it[u"status"] == "False"_L1 && it[u"reason"] != "DependencyNotReady"_L1,
                        it[u"reason"].toString(),
                        it[u"message"].toString()});
                }
            }
        }
    }
    for (const QJsonObject &volume : objects.list(u"longhorn.io/v1beta2"_s, u"Volume"_s)) {
        const QString robustness = volume[u"status"][u"robustness"].toString();
        if (robustness == u"healthy" || robustness == u"degraded") { // both are Normal
            all.append({keyOf(volume),
                volume[u"metadata"][u"uid"].toString(),
                u"longhorn-volume-controller"_s,
                {},
                false,
                robustness.front().toUpper() + robustness.sliced(1),
                u"volume %1 became %2"_s.arg(keyOf(volume).name, robustness)});
        }
    }
}

QJsonObject eventOf(const Statement &said, quint64 number, Scheduler::Time now)
{
    const ObjectKey &about = said.about;
    QJsonObject involved {{u"apiVersion"_s, about.apiVersion},
        {u"kind"_s, about.kind},
        {u"name"_s, about.name},
        {u"uid"_s, said.uid}};
    if (!about.space.isEmpty()) {
        involved[u"namespace"] = about.space;
    }
    return {{u"apiVersion"_s, u"v1"_s},
        {u"kind"_s, u"Event"_s},
        {u"metadata"_s,
            QJsonObject {{u"name"_s, about.name + u'.' + QString::number(number, 16)},
                {u"namespace"_s, about.space.isEmpty() ? u"default"_s : about.space}}},
        {u"involvedObject"_s, involved},
        {u"source"_s, QJsonObject {{u"component"_s, said.component}, {u"host"_s, said.host}}},
        {u"type"_s, said.isWarning ? u"Warning"_s : u"Normal"_s},
        {u"reason"_s, said.reason},
        {u"message"_s, said.message},
        {u"count"_s, 1},
        {u"firstTimestamp"_s, timeText(now)},
        {u"lastTimestamp"_s, timeText(now)}};
}

} // namespace

void EventRecorder::tick(
    ObjectStore &objects, const KubernetesCluster &kubernetes, Scheduler::Time now)
{
    while (!m_written.isEmpty() && now - m_written.first().first >= kEventLife) {
        objects.remove(m_written.takeFirst().second);
    }
    if (m_versions == objects.resourceVersion() + kubernetes.resourceVersion()) {
        return;
    }
    QList<Statement> all;
    addOfMachines(all, kubernetes);
    addOfPods(all, kubernetes);
    addOfControllers(all, objects);
    const QSet<QString> before = std::exchange(m_said, {});
    for (const Statement &said : std::as_const(all)) {
        const QString key = said.uid + said.reason + said.message;
        m_said.insert(key);
        if (!before.contains(key)) {
            const QJsonObject event = eventOf(said, objects.resourceVersion(), now);
            (void)objects.apply(event, said.component, true, now);
            m_written.append({now, keyOf(event)});
        }
    }
    m_versions = objects.resourceVersion() + kubernetes.resourceVersion();
}

} // namespace castello::lab
