// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/waits.h"
#include "backends/kubernetes/kubernetesobjects.h"

#include <functional>

/// What Flux on a cluster is asked for, and how its answer is awaited: by deploys, and by a person
/// who steers it. Source: the requests of Flux 2.9's own command line.

namespace castello::steps {

/// Flux leaves what these set: requests to it, whether it shall rest, and what it never takes away.
inline constexpr QLatin1StringView kRequests {"flux-client-side-apply"};
inline constexpr QLatin1StringView kRests {"castello-rests"};
inline constexpr QLatin1StringView kKeeps {"castello-keeps"};

/// Applies the object, again while the API moves to another control plane or does not know its kind
/// yet. Errors: those that do not pass.
[[nodiscard]] Async<void> applyPatiently(ClusterPointer cluster,
    KubernetesObjects objects,
    QJsonObject object,
    QString manager,
    std::stop_token stop);

/// The object once it satisfies; `say` tells what is waited for, given the object that is there.
/// One that is not there is empty.
[[nodiscard]] Async<QJsonObject> awaitObject(ClusterPointer cluster,
    KubernetesObjects objects,
    KubernetesRef which,
    std::function<bool(const QJsonObject &)> satisfies,
    std::function<void(const QJsonObject &)> say,
    std::stop_token stop);

/// Asks for a look at once. Returns the time of the request, by which the answer is known.
[[nodiscard]] Async<QString> requestLook(
    ClusterPointer cluster, KubernetesObjects objects, KubernetesRef which, std::stop_token stop);
/// Whether Flux has looked at the object since it was asked to at this time.
[[nodiscard]] bool hasLooked(const QJsonObject &object, const QString &asked);

/// Has Flux read the repository now, and waits until it has; and the indexes of charts.
/// `deployKey`: what the repository's server must know for that; may be empty. Errors: what waiting
/// does not cure.
[[nodiscard]] Async<void> refreshSource(ClusterPointer cluster,
    KubernetesObjects objects,
    QByteArray deployKey,
    Say say,
    std::stop_token stop);

/// Waits until Flux has brought about everything of a part, as the repository has it now: people go
/// on pushing. Returns the revision; empty when there is no such part. Errors: what waiting does
/// not cure.
[[nodiscard]] Async<QString> awaitPart(
    ClusterPointer cluster, KubernetesObjects objects, QString name, Say say, std::stop_token stop);

} // namespace castello::steps
