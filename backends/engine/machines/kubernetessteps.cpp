// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/etcd/feature.h"
#include "backends/engine/machines/feature.h"
#include "backends/engine/machines/machinereadiness.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/engine/volumes/feature.h"
#include "backends/kubernetes/outofservice.h"
#include "model/base/text.h"
#include "model/generate/talos/castlesettings.h"

#include <algorithm>

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

/// The Kubernetes node that runs on the machine of the step; none when it left, or when another
/// machine bears its name by now.
Async<std::optional<KubernetesNode>> ownKubernetesNode(
    ClusterPointer cluster, KubernetesClient kubernetes, Step step, std::stop_token stop)
{
    CASTELLO_CO_TRY(all, kubernetes.kubernetesNodes(stop));
    const auto own = std::ranges::find_if(all,
        [&](const KubernetesNode &object) { return cluster->machineOf(object) == *step.machine; });
    co_return own == all.cend() ? std::nullopt : std::optional(*own);
}

/// The same, waiting for an API that is away while a control plane restarts.
Async<std::optional<KubernetesNode>> awaitOwnKubernetesNode(ClusterPointer cluster,
    KubernetesClient kubernetes,
    Step step,
    StepNotes *context,
    std::stop_token stop)
{
    for (int attempt = 0;; ++attempt) {
        const auto own = co_await ownKubernetesNode(cluster, kubernetes, step, stop);
        if (own || !mayPass(own.error())) {
            co_return own;
        }
        context->report(Text::tr("waiting for the Kubernetes API to respond"));
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

constexpr int kLooksForPodNetwork = 90; ///< three minutes, for a patch or a script to bring one

/// Every pod network is a DaemonSet.
Async<void> requirePodNetwork(
    ClusterPointer cluster, KubernetesClient kubernetes, std::stop_token stop)
{
    if (cluster->castle.cluster.cni != Cni::None) {
        co_return {};
    }
    const KubernetesRef kind {QStringLiteral("apps/v1"), QStringLiteral("DaemonSet")};
    const auto sets = co_await kubernetes.objects().list(kind, stop);
    if (sets && std::ranges::all_of(*sets, [](const QJsonObject &set) {
            return refOf(set).name == u"kube-proxy";
        })) {
        co_return failureWithRemedy(ErrorCode::NotFound,
            Text::tr("the machine has joined the cluster and needs a pod network, but Castello "
                     "installs none with “cni: none”"),
            {Text::tr("Install your CNI, then deploy again. To get access to the cluster, run"),
                cluster->suggest(Suggestion::Kubeconfig)});
    }
    co_return {};
}

Async<QString> fetchKubeconfig(
    ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    context->report(Text::tr("waiting for a control plane to provide the kubeconfig"));
    for (int attempt = 0;; ++attempt) {
        for (const Machine &machine : cluster->controlPlanes()) {
            const auto kubeconfig = co_await cluster->runningTalos(machine)->kubeconfig(stop);
            if (kubeconfig) {
                CASTELLO_CO_TRY(folder, keepKubeconfig(cluster->site, *kubeconfig, stop));
                co_return Text::tr("the kubeconfig is stored encrypted in %1").arg(folder);
            }
            if (!mayPass(kubeconfig.error())) {
                co_return std::unexpected(kubeconfig.error());
            }
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

Async<QString> awaitKubernetes(
    ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    const QString condition = Text::tr("waiting for the Kubernetes API to be ready at %1")
                                  .arg(clusterEndpointUrl(cluster->castle));
    context->report(condition);
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    for (int attempt = 0;; ++attempt) {
        const auto isReady = co_await kubernetes->readyz(stop);
        if (isReady) {
            co_return Text::tr("the Kubernetes API responds at %1")
                .arg(clusterEndpointUrl(cluster->castle));
        }
        if (!mayPass(isReady.error())) {
            co_return std::unexpected(isReady.error());
        }
        const bool saysWhy = isReady.error().code == ErrorCode::Conflict; // its certificate is old
        context->report(saysWhy ? isReady.error().message : condition);
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

Async<QString> awaitReady(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    int looksAtNotReady = 0;
    for (int attempt = 0;; ++attempt) {
        QString condition = Text::tr("waiting for the Kubernetes node to be Ready");
        const auto own = co_await kubernetes->kubernetesNode(step.subject, stop);
        if (!own && !mayPass(own.error())) {
            co_return std::unexpected(own.error());
        }
        const bool isReady
            = own && *own && cluster->machineOf(**own) == *step.machine && (*own)->isReady;
        if (own && *own && (*own)->isReady && !isReady) {
            condition = Text::tr("waiting for the machine to register; the Ready node %1 has the "
                                 "system UUID of another machine")
                            .arg(step.subject);
        }
        if (isReady) {
            const auto missing = co_await missingOnMachine(cluster, *step.machine, stop);
            if (!missing && !mayPass(missing.error())) {
                co_return std::unexpected(missing.error());
            }
            condition = missing ? missing->condition
                                : Text::tr("waiting for the machine to report its state");
        }
        if (!isReady && own && *own && ++looksAtNotReady == kLooksForPodNetwork) {
            CASTELLO_CO_CHECK(requirePodNetwork(cluster, *kubernetes, stop));
        }
        if (condition.isEmpty()) {
            co_return Text::tr("the node is Ready");
        }
        CASTELLO_CO_CHECK(reportWait(cluster, step, context, condition, attempt, stop));
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

Async<QString> deleteKubernetesNode(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    // The API may move to another control plane right now: asking twice is the same as once.
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(own, awaitOwnKubernetesNode(cluster, *kubernetes, step, context, stop));
        if (!own) {
            co_return Text::tr("the machine is no longer a Kubernetes node");
        }
        context->report(Text::tr("waiting for the Kubernetes node to be deleted"));
        const auto deleted = co_await kubernetes->deleteKubernetesNode(own->name, stop);
        if (!deleted && !mayPass(deleted.error())) {
            co_return std::unexpected(deleted.error());
        }
        if (!deleted) {
            CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
        }
    }
}

} // namespace

Async<QString> cordonAndDrain(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    CASTELLO_CO_CHECK(
        awaitEtcdElsewhere(cluster, step, context, stop)); // it may not come back soon
    CASTELLO_CO_TRY(own, awaitOwnKubernetesNode(cluster, *kubernetes, step, context, stop));
    if (!own) {
        co_return Text::tr("the machine is no longer a Kubernetes node");
    }
    for (int attempt = 0; !own->isUnschedulable; ++attempt) { // else a person did, and it stays so
        const auto cordoned = co_await kubernetes->cordon(own->name, stop);
        if (cordoned) {
            break;
        }
        if (cordoned.error().code == ErrorCode::NotFound) {
            co_return Text::tr("the machine is no longer a Kubernetes node");
        }
        if (!mayPass(cordoned.error())) {
            co_return std::unexpected(cordoned.error());
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
    const auto progress = [context](const DrainProgress &drain) {
        context->report(drain.blockedPod.isEmpty()
                ? Text::tr("waiting for pods to be evicted (%1 left)").arg(drain.remaining)
                : Text::tr("waiting until %1 can be evicted: %2")
                      .arg(drain.blockedPod, drain.reason));
    };
    const DrainScope scope = cluster->findMachine(*step.machine) != nullptr
        ? DrainScope::WhatMovesOn // it comes back
        : DrainScope::All;
    const auto limit = step.deadline * 9 / 10; // leaves time to find out what held it up
    const auto drained
        = co_await kubernetes->drain(own->name, scope, cluster->clock, limit, progress, stop);
    if (!drained) {
        CASTELLO_CO_TRY(explained, withBlockingVolumes(cluster, own->name, drained.error(), stop));
        co_return std::unexpected(explained);
    }
    co_return Text::tr("the node is drained");
}

Async<QString> uncordon(ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(own, awaitOwnKubernetesNode(cluster, *kubernetes, step, context, stop));
        if (!own || !own->isCordonedByUs) {
            co_return own && own->isUnschedulable
                ? Text::tr("the node stays cordoned, because it was cordoned manually")
                : Text::tr("the node is schedulable");
        }
        auto done = co_await setOutOfService(kubernetes->objects(), own->name, false, stop);
        if (done) {
            done = co_await kubernetes->uncordon(own->name, stop);
        }
        if (done) {
            co_return Text::tr("the node is schedulable again");
        }
        if (!mayPass(done.error())) {
            co_return std::unexpected(done.error());
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

QList<StepHandler> kubernetesSteps()
{
    return {
        {StepKind::FetchKubeconfig, fetchKubeconfig},
        {StepKind::AwaitKubernetes, awaitKubernetes},
        {StepKind::AwaitReady, awaitReady},
        {StepKind::CordonAndDrain, cordonAndDrain},
        {StepKind::Uncordon, uncordon},
        {StepKind::DeleteKubernetesNode, deleteKubernetesNode},
    };
}

} // namespace castello::steps
