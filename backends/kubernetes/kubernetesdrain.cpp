// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/kubernetes/kubernetesdrain.h"

#include "backends/http/formencoding.h"
#include "backends/kubernetes/kubernetesjson.h"
#include "model/base/text.h"

#include <QSet>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr Backoff kBackoff {2s, 10s, 1.5};

// The API can be away for a moment when a control plane is drained, or show the certificate of an
// old endpoint; asking again settles it, for the list is the truth and an eviction is for one pod's
// uid. Conflict is also what a disruption budget answers.
bool isWorthRepeating(ErrorCode code)
{
    return code == ErrorCode::Unreachable || code == ErrorCode::UnknownOutcome
        || code == ErrorCode::Timeout || code == ErrorCode::Conflict;
}

// Asks one pod to leave. Returns why it may not now; nothing when it leaves or is gone.
Async<std::optional<QString>> evict(KubernetesRoute route, KubernetesPod pod, std::stop_token stop)
{
    HttpRequest request;
    request.method = "POST";
    request.target = "/api/v1/namespaces/" + percentEncode(pod.space) + "/pods/"
        + percentEncode(pod.name) + "/eviction";
    request.headers = {HttpHeader {"Content-Type", "application/json"}};
    request.body = evictionBody(pod);
    const auto response = co_await askKubernetes(route, request, stop);
    if (response || response.error().code == ErrorCode::NotFound) {
        co_return std::nullopt;
    }
    const Error &error = response.error();
    if (isWorthRepeating(error.code)) {
        co_return error.detail.isEmpty() ? error.message : error.detail;
    }
    co_return std::unexpected(error);
}

// Longhorn keeps an instance manager while a volume is attached to its machine, or has its last
// healthy replica there. That passes, by a rebuild, unless the volume is to have no other.
// Source: longhorn-manager 1.12.1, canDeleteInstanceManagerPDB.
Async<bool> willLonghornLetGo(KubernetesRoute route, QString kubernetesNode, std::stop_token stop)
{
    const QByteArray api = "/apis/longhorn.io/v1beta2/";
    const auto volumes = co_await listKubernetes(route, api + "volumes", {}, stop);
    const auto replicas = co_await listKubernetes(route, api + "replicas", {}, stop);
    if (!volumes || !replicas) {
        co_return true;
    }
    QSet<QString> healthyHere;
    QSet<QString> healthyElsewhere;
    for (const QJsonValue replica : *replicas) {
        const QJsonValue spec = replica[u"spec"];
        if (!spec[u"healthyAt"].toString().isEmpty() && spec[u"failedAt"].toString().isEmpty()) {
            (spec[u"nodeID"] == kubernetesNode ? healthyHere : healthyElsewhere)
                .insert(spec[u"volumeName"].toString());
        }
    }
    const QSet<QString> lastHere = healthyHere - healthyElsewhere;
    co_return lastHere.isEmpty() || std::ranges::any_of(*volumes, [&](const QJsonValue &volume) {
        return volume[u"status"][u"currentNodeID"] == kubernetesNode
            || (lastHere.contains(volume[u"metadata"][u"name"].toString())
                && volume[u"spec"][u"numberOfReplicas"].toInt() != 1);
    });
}

// One round: asks every pod that has not been asked. Says what is left.
Async<DrainProgress> drainOnce(
    KubernetesRoute route, QString kubernetesNode, DrainScope scope, std::stop_token stop)
{
    const auto pods = co_await listPodsOn(route, kubernetesNode, stop);
    if (!pods) {
        if (isWorthRepeating(pods.error().code)) {
            co_return DrainProgress {1, {}, pods.error().message};
        }
        co_return std::unexpected(pods.error());
    }
    DrainProgress progress;
    for (const KubernetesPod &pod : *pods) {
        const bool staysHere = pod.isBare && scope == DrainScope::WhatMovesOn;
        if (pod.isDaemon || pod.isMirror || staysHere) {
            continue;
        }
        ++progress.remaining;
        if (!pod.isEnding) {
            CASTELLO_CO_TRY(reason, evict(route, pod, stop));
            if (reason && pod.isInstanceManager && scope == DrainScope::WhatMovesOn) {
                CASTELLO_CO_TRY(isWorthWaiting, willLonghornLetGo(route, kubernetesNode, stop));
                if (!isWorthWaiting) {
                    --progress.remaining;
                    continue;
                }
            }
            if (reason) {
                progress.blockedPod = pod.space + u'/' + pod.name;
                progress.reason = *reason;
            }
        }
    }
    co_return progress;
}

Error tooSlow(const QString &kubernetesNode, const DrainProgress &progress)
{
    const QString message = Text::tr(
        "%n pod(s) still running on %1; check what prevents the eviction, then try again.",
        nullptr,
        progress.remaining)
                                .arg(kubernetesNode);
    const QString detail = progress.blockedPod.isEmpty()
        ? progress.reason
        : progress.blockedPod + u": "_s + progress.reason;
    return {ErrorCode::Timeout, message, detail, {}};
}

} // namespace

Async<void> drainKubernetesNode(KubernetesRoute route,
    QString kubernetesNode,
    DrainScope scope,
    std::shared_ptr<const Clock> clock,
    std::chrono::seconds limit,
    std::function<void(DrainProgress)> onProgress,
    std::stop_token stop)
{
    const auto end = clock->now() + limit;
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(progress, drainOnce(route, kubernetesNode, scope, stop));
        if (onProgress) {
            onProgress(progress);
        }
        if (progress.remaining == 0) {
            co_return {};
        }
        if (clock->now() >= end) {
            co_return std::unexpected(tooSlow(kubernetesNode, progress));
        }
        CASTELLO_CO_CHECK(clock->sleepFor(kBackoff.after(attempt), stop));
    }
}

} // namespace castello
