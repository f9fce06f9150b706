// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"
#include "backends/http/httptransport.h"
#include "backends/kubernetes/kubeconfig.h"
#include "backends/kubernetes/kubernetesobjects.h"
#include "backends/kubernetes/kubernetestypes.h"

#include <functional>
#include <memory>
#include <stop_token>

namespace castello {

/// The few things that Castello asks of a cluster's Kubernetes API. A value: calls do not need the
/// client to live on.
///
/// Errors of every call: as HttpClient::send, and as explainKubernetesAnswer (kubernetesjson.h) for
/// what the API refuses; detail = the API's own words. Every change may be repeated after
/// UnknownOutcome: cordoning and deleting twice is the same as once.
class KubernetesClient
{
public:
    /// Errors: InvalidInput (no https URL).
    [[nodiscard]] static Result<KubernetesClient> create(KubernetesAccess access,
        std::shared_ptr<const AddressMap> addresses,
        std::chrono::milliseconds patience = kPatience);
    /// Over a transport of the caller's.
    explicit KubernetesClient(
        std::shared_ptr<const HttpTransport> http, std::chrono::milliseconds patience = kPatience);

    /// Succeeds when the API says that it is ready; Unreachable (detail: what it says) while it is
    /// not.
    [[nodiscard]] Async<void> readyz(std::stop_token stop) const;
    [[nodiscard]] Async<QString> version(std::stop_token stop) const; ///< `v1.36.2`
    [[nodiscard]] Async<QList<KubernetesNode>> kubernetesNodes(std::stop_token stop) const;
    /// Nothing when there is none of that name.
    [[nodiscard]] Async<std::optional<KubernetesNode>> kubernetesNode(
        QString name, std::stop_token stop) const;

    /// No new pods there; marked as ours, so that it can be taken back.
    [[nodiscard]] Async<void> cordon(QString kubernetesNode, std::stop_token stop) const;
    /// Pods may come again, and our mark goes.
    [[nodiscard]] Async<void> uncordon(QString kubernetesNode, std::stop_token stop) const;
    /// Writes the annotation `castello/upgrade`; an empty mark takes it away.
    [[nodiscard]] Async<void> markUpgrade(
        QString kubernetesNode, QString mark, std::stop_token stop) const;
    /// Evicts the pods of the scope and waits until they are gone. Cordon first. While a disruption
    /// budget forbids an eviction it is tried again, and `onProgress` is told, until `limit` of the
    /// clock's time is over: Timeout, naming what is left.
    [[nodiscard]] Async<void> drain(QString kubernetesNode,
        DrainScope scope,
        std::shared_ptr<const Clock> clock,
        std::chrono::seconds limit,
        std::function<void(DrainProgress)> onProgress,
        std::stop_token stop) const;
    /// Succeeds also when it is gone already.
    [[nodiscard]] Async<void> deleteKubernetesNode(
        QString kubernetesNode, std::stop_token stop) const;

    /// Everything else that the API keeps.
    [[nodiscard]] KubernetesObjects objects() const;
    /// For kubernetesstreams.h, and what else takes one.
    [[nodiscard]] KubernetesRoute route() const { return {m_http, m_patience}; }

private:
    static constexpr std::chrono::milliseconds kPatience {15'000};
    std::shared_ptr<const HttpTransport> m_http;
    std::chrono::milliseconds m_patience;
};

} // namespace castello
