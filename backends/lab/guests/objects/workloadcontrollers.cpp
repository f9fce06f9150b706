// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/objects/workloadcontrollers.h"

#include "backends/lab/guests/objects/conditions.h"
#include "backends/lab/guests/objects/endpointslices.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kImagePull = 15s;

void establish(ObjectStore &objects, Scheduler::Time now)
{
    for (const QJsonObject &definition :
        objects.list(u"apiextensions.k8s.io/v1"_s, u"CustomResourceDefinition"_s)) {
        if (!isTrue(definition, u"Established"_s)) {
            objects.setStatus(keyOf(definition),
                withCondition({},
                    {u"Established"_s,
                        u"True"_s,
                        u"InitialNamesAccepted"_s,
                        u"the initial names have been accepted"_s},
                    now));
        }
    }
}

PodTemplate templateOf(const QJsonObject &deployment)
{
    const ObjectKey key = keyOf(deployment);
    const QJsonObject told = deployment[u"spec"][u"template"].toObject();
    const QByteArray hash
        = QCryptographicHash::hash(QJsonDocument(told).toJson(), QCryptographicHash::Sha1);
    const QJsonValue container = told[u"spec"][u"containers"][0];
    PodTemplate pods {key.name,
        Pod::Owner::ReplicaSet,
        key.name + u'-' + QString::fromLatin1(hash.toHex().left(9)),
        key.space,
        container[u"name"].toString(key.name),
        container[u"image"].toString()};
    pods.port = container[u"ports"][0][u"containerPort"].toInt();
    for (const QJsonValue volume : told[u"spec"][u"volumes"].toArray()) {
        if (volume[u"persistentVolumeClaim"].isObject()) {
            pods.claims.append(volume[u"persistentVolumeClaim"][u"claimName"].toString());
        }
    }
    return pods;
}

} // namespace

Timers WorkloadControllers::timers() const
{
    Timers timers;
    for (const Rollout &rollout : m_rollouts) {
        timers << rollout.running.dueAt();
    }
    return timers;
}

void WorkloadControllers::tick(ObjectStore &objects,
    KubernetesCluster &kubernetes,
    const Mishaps &mishaps,
    Scheduler::Time now)
{
    establish(objects, now);
    const bool hasMachine = std::ranges::contains(
        kubernetes.members(), KubernetesNode::Ready::Yes, &KubernetesNode::ready);
    m_rollouts.removeIf([&](QMap<ObjectKey, Rollout>::iterator rollout) {
        return objects.find(rollout.key()) == nullptr
            && kubernetes.keepReplicas(rollout->pods, 0) == 0;
    });
    for (const QJsonObject &deployment : objects.list(u"apps/v1"_s, u"Deployment"_s)) {
        const qint64 generation = deployment["metadata"_L1]["generation"_L1].toInteger();
        Rollout &rollout = m_rollouts[keyOf(deployment)];
        if (rollout.generation != generation) {
            rollout = {generation, Delayed(kImagePull), templateOf(deployment)};
        }
        PodTemplate &pods = rollout.pods;
        pods.failure = mishaps.hits(Mishap::MissingImage, pods.image) ? Pod::Failure::MissingImage
            : mishaps.hits(Mishap::CrashingImage, pods.image)         ? Pod::Failure::Crashing
                                                                      : Pod::Failure::None;
        const int wanted = deployment["spec"_L1]["replicas"_L1].toInt(1);
        const int well = kubernetes.keepReplicas(pods, wanted);
        const bool lacksVolumes
            = !pods.claims.isEmpty() && std::ranges::any_of(kubernetes.pods(), [&](const Pod &pod) {
                  return pod.app == pods.app && pod.space == pods.space
                      && (!kubernetes.hasVolumes(pod) || pod.cannotMount);
              });
        const bool isRunning
            = rollout.running.update(hasMachine, now) && well == wanted && !lacksVolumes;
        const int available = isRunning ? wanted : 0;
        const QJsonObject status {{u"observedGeneration"_s, generation},
            {u"conditions"_s, deployment["status"_L1]["conditions"_L1]},
            {u"replicas"_s, wanted},
            {u"updatedReplicas"_s, wanted},
            {u"availableReplicas"_s, available},
            {u"readyReplicas"_s, available}};
        const QString state = isRunning ? u"True"_s : u"False"_s;
        objects.setStatus(keyOf(deployment),
            withCondition(status,
                {u"Available"_s,
                    state,
                    isRunning ? u"MinimumReplicasAvailable"_s : u"MinimumReplicasUnavailable"_s,
                    {}},
                now));
    }
    keepEndpointSlices(objects, kubernetes, now);
}

} // namespace castello::lab
