// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/observation/layerbelow.h"

#include "backends/async/clock.h"
#include "backends/engine/volumes/volumeaccess.h"
#include "backends/kubernetes/kubernetesobjects.h"
#include "backends/providers/provider.h"
#include "model/base/text.h"

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds kBeforeFirstLook {120};
constexpr std::chrono::seconds kBetweenLooksBelow {30};

using Troubles = Async<QList<Trouble>>;

Troubles ofPods(ClusterPointer cluster,
    QString space,
    std::function<bool(const QJsonObject &)> isMeant,
    std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const KubernetesRef kind {u"v1"_s, u"Pod"_s, space};
    CASTELLO_CO_TRY(pods, kubernetes->objects().list(kind, stop));
    pods.removeIf(
        [&](const QJsonObject &pod) { return !isMeant(pod) || podTroubles(pod, {}).isEmpty(); });
    QMap<QString, QList<QJsonObject>> events; // by namespace
    QList<Trouble> troubles;
    for (const QJsonObject &pod : std::as_const(pods)) {
        const KubernetesRef itsEvents {u"v1"_s, u"Event"_s, refOf(pod).space};
        if (!events.contains(itsEvents.space)) {
            CASTELLO_CO_TRY(listed, kubernetes->objects().list(itsEvents, stop));
            events.insert(itsEvents.space, listed);
        }
        troubles += podTroubles(pod, events.value(itsEvents.space));
    }
    co_return troubles;
}

Troubles ofVm(ClusterPointer cluster, Step step, std::stop_token stop)
{
    QList<Trouble> troubles;
    const VmRef place = cluster->vms.contains(*step.machine)
        ? cluster->vms.value(*step.machine).ref()
        : VmRef {*step.host, step.vm};
    if (const auto provider = cluster->providerOf(place.host); provider && !place.id.isEmpty()) {
        CASTELLO_CO_TRY(vm, provider->read(place, stop));
        if (!vm || (!vm->isRunning && vm->trouble.isEmpty())) {
            troubles.append({u"VM"_s, vm ? u"stopped"_s : u"gone"_s, {}});
        }
    }
    co_return troubles;
}

Troubles ofMachine(ClusterPointer cluster, Step step, std::stop_token stop)
{
    const auto address = cluster->addressOf(*step.machine);
    if (!address || step.kind == StepKind::AwaitMaintenance) {
        co_return co_await ofVm(cluster, step, stop);
    }
    auto troubles = co_await cluster->runningTalos(*address)->troubles(stop);
    if (!troubles) {
        co_return co_await ofVm(cluster, step, stop);
    }
    if (step.kind == StepKind::AwaitTalos) { // the installer is no service
        CASTELLO_CO_TRY(seen, cluster->runningTalos(*address)->stage(stop));
        if (seen.stage == TalosStage::Stage::Installing) {
            troubles->prepend({u"installer"_s, u"Installing"_s, {}});
        }
    }
    if (!troubles->isEmpty() || step.kind != StepKind::AwaitReady) {
        co_return troubles;
    }
    const auto isHere = [name = step.subject](
                            const QJsonObject &pod) { return pod[u"spec"][u"nodeName"] == name; };
    co_return co_await ofPods(cluster, u"kube-system"_s, isHere, stop);
}

/// None where one of them is well: then the way to it is to blame.
Troubles ofControlPlanes(ClusterPointer cluster, Step, std::stop_token stop)
{
    QList<Trouble> first;
    for (const Machine &machine : cluster->controlPlanes()) {
        const MachineApiPointer talos = cluster->runningTalos(machine);
        auto troubles = co_await talos->troubles(stop);
        if (troubles && troubles->isEmpty()) { // a pod that was never made has no status
            CASTELLO_CO_TRY(stage, talos->stage(stop));
            const QStringList unmet = stage.unmetConditions.filter(u"staticPods");
            if (unmet.isEmpty()) {
                co_return troubles;
            }
            troubles->append({u"kube-apiserver"_s, u"Missing"_s, unmet.first()});
        }
        if (troubles && first.isEmpty()) {
            first = *troubles;
        }
    }
    co_return first;
}

/// Parts are called `infra-NAME` or `app-NAME`, and their pods or namespaces begin with NAME.
Troubles ofFlux(ClusterPointer cluster, Step step, std::stop_token stop)
{
    const QString name = step.kind == StepKind::AwaitFlux
        ? step.subject.mid(step.subject.indexOf(u'-') + 1)
        : u"flux-system"_s;
    const auto isItsOwn = [name](const QJsonObject &pod) {
        return refOf(pod).space.startsWith(name) || refOf(pod).name.startsWith(name);
    };
    return ofPods(std::move(cluster), {}, isItsOwn, std::move(stop));
}

Troubles ofSystemPods(ClusterPointer cluster, Step, std::stop_token stop)
{
    return ofPods(
        std::move(cluster),
        u"kube-system"_s,
        [](const QJsonObject &) { return true; },
        std::move(stop));
}

/// Longhorn does its work in instance managers. It starts none on a cordoned node, and deletes a
/// pod that the kubelet has rejected, so only an event says why that is missing.
Troubles ofLonghorn(ClusterPointer cluster, Step step, std::stop_token stop)
{
    const QString space = longhornRef({}).space;
    const auto any = [](const QJsonObject &) { return true; };
    CASTELLO_CO_TRY(troubles, ofPods(cluster, space, any, stop));
    const KubernetesClient kubernetes = *cluster->kubernetes(); // it has answered
    const KubernetesRef anyEvent {u"v1"_s, u"Event"_s, space};
    CASTELLO_CO_TRY(events, kubernetes.objects().list(anyEvent, stop));
    CASTELLO_CO_TRY(managers, kubernetes.objects().list(longhornRef(u"InstanceManager"_s), stop));
    for (const QJsonObject &manager : std::as_const(managers)) {
        if (const auto trouble = troubleOfInstanceManager(manager, events)) {
            troubles.append(*trouble);
        }
    }
    if (step.kind != StepKind::AwaitReplicas && step.kind != StepKind::MoveReplicas) {
        co_return troubles;
    }
    CASTELLO_CO_TRY(machines, kubernetes.kubernetesNodes(stop));
    for (const KubernetesNode &machine : std::as_const(machines)) {
        if (machine.isUnschedulable && machine.name != step.subject) {
            troubles.prepend({machine.name,
                u"SchedulingDisabled"_s,
                Text::tr("Longhorn builds no replica on a cordoned node. Uncordon it; this wait "
                         "then continues")});
        }
    }
    co_return troubles;
}

/// Talos retries a pull for 20 minutes and reports the errors only in its log. Source: Talos
/// v1.13.9 internal/pkg/containers/image/image.go.
Troubles ofPull(ClusterPointer cluster, Step step, std::stop_token stop)
{
    constexpr int kLines = 50;
    QList<Trouble> troubles;
    const Machine *machine = cluster->findMachine(*step.machine);
    QByteArray log;
    const TakePiece take = [&log](QByteArrayView piece) {
        log += piece;
        return Result<void>();
    };
    const LogSource source {LogSource::Kind::Service, step.subject, u"machined"_s};
    if (machine != nullptr) {
        CASTELLO_CO_CHECK(cluster->runningTalos(*machine)->log(source, kLines, false, take, stop));
    }
    const QString marker = u"retrying error: "_s;
    const QStringList lines = QString::fromUtf8(log).split(u'\n').filter(marker).filter(u"pull"_s);
    if (!lines.isEmpty()) {
        troubles.append({u"pull"_s, u"Retrying"_s, lines.last().section(marker, 1)});
    }
    co_return troubles;
}

decltype(&ofMachine) layerBelow(StepKind kind)
{
    switch (kind) {
    case StepKind::AwaitMaintenance:
    case StepKind::AwaitTalos:
    case StepKind::Bootstrap:
    case StepKind::AwaitEtcdMember:
    case StepKind::AwaitReady:
        return ofMachine;
    case StepKind::FetchKubeconfig:
    case StepKind::AwaitKubernetes:
        return ofControlPlanes;
    case StepKind::InstallFlux:
    case StepKind::ConnectFlux:
    case StepKind::AwaitFlux:
        return ofFlux;
    case StepKind::SyncManifests:
        return ofSystemPods;
    case StepKind::AwaitBackupTarget:
    case StepKind::RestoreVolume:
    case StepKind::BackUpVolumes:
    case StepKind::AwaitReplicas:
    case StepKind::MoveReplicas:
    case StepKind::ResetLonghornNode:
        return ofLonghorn;
    case StepKind::PullInstaller:
    case StepKind::PullKubernetes:
        return ofPull;
    default:
        return nullptr;
    }
}

} // namespace

Async<void> watchLayerBelow(
    ClusterPointer cluster, Step step, StepNotes *notes, std::stop_token stop)
{
    const auto ask = layerBelow(step.kind);
    for (auto pause = ask == ofPull || ask == ofLonghorn ? kBetweenLooksBelow : kBeforeFirstLook;
        ask != nullptr;
        pause = kBetweenLooksBelow) {
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(pause, stop));
        auto troubles = co_await ask(cluster, step, stop);
        if (troubles && !stop.stop_requested()) {
            sortBySpecificity(*troubles);
            notes->explain(*troubles);
        }
    }
    co_return {};
}

} // namespace castello::steps
