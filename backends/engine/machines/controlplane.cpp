// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Talos replaces a static pod some seconds after it has accepted a config, and the pod of the API
// server has no probe: it is Ready for a moment each time that it starts. So neither the answer to
// the config nor a Ready pod shows that a change has worked. Source: Talos v1.13.9
// controllers/k8s/control_plane_static_pod.go and pkg/cluster/kubernetes/talos_managed.go.

#include "backends/engine/machines/feature.h"
#include "model/base/text.h"
#include "model/yaml/yamljson.h"

#include <algorithm>

namespace castello::steps {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kStaticPodPatience = 10min; ///< a container's back-off lasts up to five minutes
constexpr auto kCrashPatience = 2min; ///< with an API server that keeps exiting
constexpr auto kSteadyTime = 30s;
constexpr auto kBetweenChecks = 5s;

Result<KubernetesClient> apiServerOn(const Cluster &cluster, const Machine &machine)
{
    QUrl url(u"https://localhost:6443"_s);
    url.setHost(cluster.addressOf(machine.id).value_or(IpAddress()).toString());
    return cluster.kubernetesAt(url);
}

/// Talos annotates a static pod with the versions of its inputs, and the mirror pod inherits them.
bool isMirrorOf(const QJsonObject &mirror, const QJsonObject &pod)
{
    const QJsonObject wanted = pod[u"metadata"][u"annotations"].toObject();
    return std::ranges::all_of(wanted.keys().filter(u"talos.dev/"_s), [&](const QString &key) {
        return mirror[u"metadata"][u"annotations"][key] == wanted[key];
    });
}

/// The first static pod that does not run with the current config; empty if all do.
Async<QString> findOutdatedPod(ClusterPointer cluster, Machine machine, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!kubernetes) {
        co_return std::unexpected(kubernetes.error());
    }
    const auto pods
        = co_await cluster->runningTalos(machine)->resources(talosresource::kStaticPod, stop);
    if (!pods && (mayPass(pods.error()) || pods.error().code == ErrorCode::Cancelled)) {
        co_return std::unexpected(pods.error());
    }
    // Not all three exist if a patch disables some, and a lab of an earlier release lists none.
    for (const TalosResource &pod : pods.value_or(QList<TalosResource>())) {
        if (!std::ranges::contains(kControlPlanePods, pod.id)) {
            continue;
        }
        const KubernetesRef which {
            u"v1"_s, u"Pod"_s, u"kube-system"_s, pod.id + u'-' + machine.name};
        CASTELLO_CO_TRY(mirror, kubernetes->objects().read(which, stop));
        if (!mirror || !isMirrorOf(*mirror, toJson(pod.spec).toObject())
            || !hasCondition(*mirror, u"Ready"_s)) {
            co_return pod.id;
        }
    }
    co_return QString();
}

/// A firewall may admit this computer only at the cluster's endpoint. Then the pods must suffice.
Async<bool> isApiServerSilent(ClusterPointer cluster, Machine machine, std::stop_token stop)
{
    const auto own = apiServerOn(*cluster, machine);
    if (!own || co_await own->readyz(stop)) {
        co_return false;
    }
    for (const Machine &other : cluster->controlPlanes()) {
        const auto api = apiServerOn(*cluster, other);
        if (other.id != machine.id && api && co_await api->readyz(stop)) {
            co_return true;
        }
    }
    const auto endpoint = cluster->kubernetes();
    co_return !endpoint || !(co_await endpoint->readyz(stop));
}

Async<QList<Trouble>> failingStaticPods(
    ClusterPointer cluster, Machine machine, std::stop_token stop)
{
    auto troubles
        = (co_await cluster->runningTalos(machine)->troubles(stop)).value_or(QList<Trouble>());
    troubles.removeIf(
        [](const Trouble &it) { return !std::ranges::contains(kControlPlanePods, it.part); });
    co_return troubles;
}

/// What is still missing, as a phrase that begins with “waiting for”; empty if nothing is.
Async<QString> findInstability(ClusterPointer cluster, Machine machine, std::stop_token stop)
{
    const auto outdated = co_await findOutdatedPod(cluster, machine, stop);
    if (!outdated && !mayPass(outdated.error())) {
        co_return std::unexpected(outdated.error());
    }
    if (outdated && !outdated->isEmpty()) {
        co_return Text::tr("waiting for %1 to run with the current config").arg(*outdated);
    }
    CASTELLO_CO_TRY(isSilent, isApiServerSilent(cluster, machine, stop));
    co_return !outdated || isSilent
        ? Text::tr("waiting for kube-apiserver on %1 to stay ready").arg(machine.name)
        : QString();
}

Error unstableControlPlane(
    const QString &machine, const QString &condition, const QList<Trouble> &troubles)
{
    QStringList lines {Text::tr("Timed out %1.").arg(condition)};
    std::ranges::transform(troubles, std::back_inserter(lines), &Trouble::toString);
    return {ErrorCode::Unexpected,
        Text::tr(
            "the control plane on %1 is not stable, so no other control plane is changed. If a "
            "patch caused this, correct or remove it and deploy again")
            .arg(machine),
        lines.join(u'\n'),
        {}};
}

bool isCrashingApiServer(const Trouble &trouble)
{
    return trouble.part == kControlPlanePods.front()
        && (trouble.state == u"CrashLoopBackOff" || trouble.state == u"Error");
}

} // namespace

Async<QString> awaitControlPlane(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    const auto found
        = std::ranges::find(std::as_const(cluster->machines), step.subject, &Machine::name);
    if (found == cluster->machines.cend()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("%1 is not in the castle any more; plan again").arg(step.subject));
    }
    const Machine machine = *found;
    const auto begun = cluster->clock->now();
    auto steadySince = begun;
    std::optional<std::chrono::system_clock::time_point> firstCrash;
    for (;;) {
        CASTELLO_CO_TRY(missing, findInstability(cluster, machine, stop));
        const auto now = cluster->clock->now();
        if (missing.isEmpty() && now - steadySince < kSteadyTime) {
            context->report(
                Text::tr("waiting for kube-apiserver on %1 to stay ready").arg(machine.name));
            CASTELLO_CO_CHECK(cluster->clock->sleepFor(kBetweenChecks, stop));
            continue;
        }
        CASTELLO_CO_TRY(troubles, failingStaticPods(cluster, machine, stop));
        if (missing.isEmpty() && troubles.isEmpty()) {
            co_return Text::tr("the control plane is stable");
        }
        if (missing.isEmpty()) {
            missing = Text::tr("waiting for %1 to run with the current config")
                          .arg(troubles.first().part);
        }
        const bool crashes = std::ranges::any_of(troubles, isCrashingApiServer);
        if (crashes && !firstCrash) {
            firstCrash = now;
        }
        if (now - begun >= kStaticPodPatience || (crashes && now - *firstCrash >= kCrashPatience)) {
            co_return std::unexpected(unstableControlPlane(machine.name, missing, troubles));
        }
        context->report(missing);
        context->explain(troubles);
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kBetweenChecks, stop));
        steadySince = cluster->clock->now();
    }
}

QList<StepHandler> controlPlaneSteps()
{
    return {{StepKind::AwaitControlPlane, awaitControlPlane}};
}

} // namespace castello::steps
