// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/observation/layerbelow.h"

#include "backends/async/clock.h"
#include "backends/kubernetes/kubernetesobjects.h"
#include "backends/providers/provider.h"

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
    QList<Trouble> troubles;
    for (const QJsonObject &pod : std::as_const(pods)) {
        if (isMeant(pod)) {
            troubles += containerTroubles(pod[u"status"].toObject());
        }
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
    for (auto pause = ask == ofPull ? kBetweenLooksBelow : kBeforeFirstLook; ask != nullptr;
        pause = kBetweenLooksBelow) {
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(pause, stop));
        auto troubles = co_await ask(cluster, step, stop);
        if (troubles && !stop.stop_requested()) {
            // What only waits for something else says least.
            std::ranges::stable_partition(
                *troubles, [](const Trouble &it) { return !it.words.startsWith(u"Waiting for"); });
            notes->explain(*troubles);
        }
    }
    co_return {};
}

} // namespace castello::steps
