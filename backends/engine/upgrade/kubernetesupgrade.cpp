// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Source: Talos v1.14 pkg/cluster/kubernetes/talos_managed.go; Kubernetes' version skew policy.
#include "backends/engine/machines/feature.h"
#include "backends/engine/upgrade/feature.h"
#include "backends/engine/upgrade/upgradewaits.h"
#include "model/base/text.h"
#include "model/generate/talos/commonconfig.h"
#include "model/plan/upgraderoute.h"

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::minutes kRolloutPatience {10};
const QStringList kStaticPods(kControlPlanePods.begin(), kControlPlanePods.end());

QString KubernetesVersions::*partOf(StepKind kind)
{
    return kind == StepKind::UpgradeApiServer  ? &KubernetesVersions::apiServer
        : kind == StepKind::UpgradeControllers ? &KubernetesVersions::controllers
                                               : &KubernetesVersions::kubelet;
}

Note stuckRollout(const Cluster &cluster)
{
    return {Text::tr("the upgrade timed out %1, and makes no further changes"),
        checkHealthAndDeploy(cluster)};
}

bool isAtLeast(const QString &version, const QString &wanted)
{
    return !version.isEmpty() && !isOlderVersion(version, wanted);
}

Async<QString> findOldPart(KubernetesClient kubernetes, Step step, std::stop_token stop)
{
    const QString condition = Text::tr("waiting for %1 to be ready in version %2");
    if (step.kind == StepKind::UpgradeKubelet) {
        CASTELLO_CO_TRY(own, kubernetes.kubernetesNode(step.subject, stop));
        const bool isThere = own && own->isReady && isAtLeast(own->kubeletVersion, step.version);
        co_return isThere ? QString() : condition.arg(u"kubelet"_s, step.version);
    }
    const QStringList parts
        = step.kind == StepKind::UpgradeApiServer ? kStaticPods.first(1) : kStaticPods.sliced(1);
    for (const QString &part : parts) {
        const KubernetesRef mirror {
            u"v1"_s, u"Pod"_s, u"kube-system"_s, part + u'-' + step.subject};
        CASTELLO_CO_TRY(found, kubernetes.objects().read(mirror, stop));
        const QJsonObject pod = found.value_or(QJsonObject());
        const QString image = pod[u"spec"][u"containers"][0][u"image"].toString();
        if (!isAtLeast(versionOfImage(image), step.version) || !hasCondition(pod, u"Ready"_s)) {
            co_return condition.arg(part, step.version);
        }
    }
    co_return QString();
}

/// As `kubectl rollout status` judges; other kinds have no rollout.
bool isRolledOut(const QJsonObject &object)
{
    const QJsonValue status = object[u"status"];
    const bool isDaemonSet = object[u"kind"] == "DaemonSet"_L1;
    const int wanted = isDaemonSet ? status[u"desiredNumberScheduled"].toInt()
                                   : object[u"spec"][u"replicas"].toInt();
    return status[u"observedGeneration"].toInt() >= object[u"metadata"][u"generation"].toInt()
        && status[isDaemonSet ? u"updatedNumberScheduled" : u"updatedReplicas"].toInt() >= wanted
        && status[isDaemonSet ? u"numberAvailable" : u"availableReplicas"].toInt() >= wanted;
}

Async<QString> findRollout(
    KubernetesObjects objects, QList<QJsonObject> manifests, std::stop_token stop)
{
    for (const QJsonObject &manifest : std::as_const(manifests)) {
        const KubernetesRef ref = refOf(manifest);
        if (ref.kind == u"DaemonSet" || ref.kind == u"Deployment") {
            CASTELLO_CO_TRY(object, objects.read(ref, stop));
            if (!object || !isRolledOut(*object)) {
                co_return Text::tr("waiting for the rollout of %1").arg(ref.name);
            }
        }
    }
    co_return QString();
}

/// When the rollout was first seen complete, and how often its containers had restarted by then.
struct SteadyRollout
{
    std::optional<std::chrono::system_clock::time_point> since;
    int restarts = 0;
};

/// Flannel has no readiness probe, so a pod that crashes is available for a moment after each
/// start.
Async<QString> findUnsteadyRollout(ClusterPointer cluster,
    QList<QJsonObject> manifests,
    SteadyRollout *steady,
    std::stop_token stop)
{
    constexpr std::chrono::seconds kSteadyTime {30};
    const KubernetesObjects objects = cluster->kubernetes()->objects();
    CASTELLO_CO_TRY(rollout, findRollout(objects, manifests, stop));
    if (!rollout.isEmpty()) {
        steady->since.reset();
        co_return rollout;
    }
    const KubernetesRef anyPod {u"v1"_s, u"Pod"_s, u"kube-system"_s};
    CASTELLO_CO_TRY(pods, objects.list(anyPod, stop));
    int restarts = 0;
    for (const QJsonObject &pod : std::as_const(pods)) {
        const auto ownsIt = [&pod](const QJsonObject &it) {
            return refOf(pod).name.startsWith(refOf(it).name + u'-');
        };
        for (const QJsonValue container : pod[u"status"][u"containerStatuses"].toArray()) {
            restarts
                += std::ranges::any_of(manifests, ownsIt) ? container[u"restartCount"].toInt() : 0;
        }
    }
    if (std::exchange(steady->restarts, restarts) != restarts || !steady->since) {
        steady->since = cluster->clock->now();
    }
    co_return cluster->clock->now() - *steady->since >= kSteadyTime
        ? QString()
        : Text::tr("waiting for the pod network, kube-proxy and CoreDNS to run without restarts");
}

/// Under Talos's own names, so that talosctl goes on with the same objects. Nothing is pruned.
Async<void> applyManifests(ClusterPointer cluster,
    KubernetesObjects objects,
    QList<QJsonObject> manifests,
    std::stop_token stop)
{
    for (QJsonObject manifest : std::as_const(manifests)) {
        QJsonObject metadata = manifest.value(u"metadata").toObject();
        QJsonObject annotations = metadata.value(u"annotations").toObject();
        annotations[u"config.k8s.io/owning-inventory"] = u"talos-bootstrap-manifests-inventory"_s;
        metadata[u"annotations"] = annotations;
        manifest[u"metadata"] = metadata;
        const std::function apply = [=] { return objects.apply(manifest, u"talos"_s, stop); };
        CASTELLO_CO_CHECK(persist<void>(cluster, apply, stop));
    }
    co_return {};
}

Async<void> clearMarks(ClusterPointer cluster, std::stop_token stop)
{
    for (const Machine &machine : std::as_const(cluster->machines)) {
        CASTELLO_CO_TRY(mark, readUpgradeMark(cluster, machine.name, stop));
        if (mark.state == UpgradeMark::State::None) {
            continue;
        }
        const std::function ask = [=] { return cluster->runningTalos(machine)->bootId(stop); };
        CASTELLO_CO_TRY(boot, persist<QString>(cluster, ask, stop));
        if (!mark.awaitsReboot(boot)) {
            CASTELLO_CO_CHECK(writeUpgradeMark(cluster, machine.name, {}, stop));
        }
    }
    co_return {};
}

Async<QString> pullKubernetes(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto machine = plannedMachine(*cluster, step);
    if (!machine) {
        co_return std::unexpected(machine.error());
    }
    TalosSettings settings;
    settings.kubernetes = KubernetesVersions().orElse(step.version);
    QStringList images {kubeletImage(settings)};
    for (const QString &part :
        machine->role == MachineRole::ControlPlane ? kStaticPods : QStringList()) {
        images.append(kubernetesImage(part, settings));
    }
    for (const QString &image : std::as_const(images)) {
        context->report(Text::tr("waiting for the machine to pull %1").arg(image));
        const ImageSpace space = image == images.first() ? ImageSpace::System : ImageSpace::Cri;
        const std::function pull
            = [=] { return cluster->runningTalos(*machine)->pullImage(image, space, stop); };
        if (const auto pulled = co_await persist<void>(cluster, pull, stop); !pulled) {
            co_return std::unexpected(failedPull(pulled.error(), step.subject, image));
        }
    }
    co_return Text::tr("the machine is prepared for the upgrade to %1").arg(step.version);
}

/// API server, controllers or kubelet, by the kind of the step.
Async<QString> upgradeKubernetesPart(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto machine = plannedMachine(*cluster, step);
    const auto kubernetes = cluster->kubernetes();
    if (!machine || !kubernetes) {
        co_return std::unexpected(machine ? kubernetes.error() : machine.error());
    }
    const std::function ask
        = [=] { return cluster->runningTalos(*machine)->kubernetesVersions(stop); };
    CASTELLO_CO_TRY(versions, persist<KubernetesVersions>(cluster, ask, stop));
    QString &part = versions.*partOf(step.kind);
    if (!isAtLeast(part, step.version)) {
        CASTELLO_CO_CHECK(awaitHealthyCluster(cluster, context, stop));
        CASTELLO_CO_TRY(mark, readUpgradeMark(cluster, step.subject, stop));
        if (mark.state == UpgradeMark::State::None) {
            CASTELLO_CO_CHECK(
                writeUpgradeMark(cluster, step.subject, {UpgradeMark::State::Begun}, stop));
        }
        part = step.version;
        CASTELLO_CO_CHECK(sendConfig(cluster, step, versions, context, stop));
    }
    const LookForObstacle look = [=] { return findOldPart(*kubernetes, step, stop); };
    CASTELLO_CO_CHECK(
        awaitNoObstacle(cluster, look, kRolloutPatience, stuckRollout(*cluster), context, stop));
    if (step.kind == StepKind::UpgradeApiServer) {
        CASTELLO_CO_CHECK(awaitControlPlane(cluster, step, context, stop));
    }
    co_return Text::tr("the Kubernetes component is ready and runs version %1").arg(part);
}

Async<QString> syncManifests(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_CHECK(awaitHealthyCluster(cluster, context, stop));
    const KubernetesObjects objects = cluster->kubernetes()->objects();
    const std::function ask = [=] {
        return cluster->runningTalos(cluster->controlPlanes().first())->bootstrapManifests(stop);
    };
    CASTELLO_CO_TRY(manifests, persist<QList<QJsonObject>>(cluster, ask, stop));
    CASTELLO_CO_CHECK(applyManifests(cluster, objects, manifests, stop));
    SteadyRollout steady;
    const LookForObstacle look
        = [=, &steady] { return findUnsteadyRollout(cluster, manifests, &steady, stop); };
    CASTELLO_CO_CHECK(
        awaitNoObstacle(cluster, look, kRolloutPatience, stuckRollout(*cluster), context, stop));
    if (step.version.isEmpty()) {
        CASTELLO_CO_CHECK(clearMarks(cluster, stop));
    }
    co_return Text::tr("%n Kubernetes object(s) applied", nullptr, int(manifests.size()));
}

} // namespace

QList<StepHandler> kubernetesUpgradeSteps()
{
    return {
        {StepKind::PullKubernetes, pullKubernetes},
        {StepKind::UpgradeApiServer, upgradeKubernetesPart},
        {StepKind::UpgradeControllers, upgradeKubernetesPart},
        {StepKind::UpgradeKubelet, upgradeKubernetesPart},
        {StepKind::SyncManifests, syncManifests},
    };
}

} // namespace castello::steps
