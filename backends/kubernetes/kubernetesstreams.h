// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/kubernetes/kubernetesapi.h"
#include "model/health/loglines.h"
#include "model/health/observedcastle.h"

/// Looking into a cluster. Errors of every call: as those of KubernetesClient.
/// Source: Kubernetes API concepts, “Efficient detection of changes”; core/v1 PodLogOptions.
namespace castello {

/// All objects of a kind, as of a resourceVersion.
struct KubernetesList
{
    ObjectsByName objects;
    QString version;
};

/// Objects come without managed fields, annotations and the environment of containers.
/// Errors: also NotFound, for a kind that the API does not know.
[[nodiscard]] Async<KubernetesList> listWatched(
    KubernetesRoute route, Watched kind, std::stop_token stop);

/// Told of an object that came or changed; of one that went, with an empty object.
using OnObject = std::function<void(const QString &name, const QJsonObject &object)>;

/// Tells what happens after a version, until the server ends the watch after some minutes. Returns
/// the version to go on from. Errors: also Conflict, when the server no longer knows what happened
/// since: list anew.
[[nodiscard]] Async<QString> watchKubernetes(
    KubernetesRoute route, Watched kind, QString version, OnObject tell, std::stop_token stop);

struct LogOrder
{
    LogSource source;
    int tail = 500; ///< lines of the past; -1 = all
    bool follows = false;
    bool isPrevious = false; ///< of a container: its run before this one
};

/// A container's log, each line behind its time. One that is followed ends with the container.
/// Errors: also Timeout, when nothing came for a minute; InvalidInput, when it has not run.
[[nodiscard]] Async<void> streamPodLog(KubernetesRoute route,
    LogOrder order,
    std::function<void(QByteArrayView)> take,
    std::stop_token stop);

/// What a machine's kubelet has measured: see readStatsSummary.
[[nodiscard]] Async<QJsonObject> askStatsSummary(
    KubernetesRoute route, QString machine, std::stop_token stop);

} // namespace castello
