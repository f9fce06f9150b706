// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/engine/flux/workloads.h"
#include "backends/kubernetes/kubernetesobjects.h"

#include <QJsonObject>

/// What Flux's objects on a cluster say. Source: the status fields of Flux 2.9's own API.

namespace castello {

/// Flux's source and root, by their name on every cluster.
[[nodiscard]] KubernetesRef fluxSource();
[[nodiscard]] KubernetesRef fluxKustomization(const QString &name = QStringLiteral("flux-system"));

/// The revision that a source has ready for the others: `main@sha1:…`; empty = none yet.
[[nodiscard]] QString revisionOf(const QJsonObject &source);

/// Whether a person told Flux to leave it as it is.
[[nodiscard]] bool isSuspended(const QJsonObject &object);

/// Whether a Kustomization has brought about everything of a revision, or of its own other source.
/// One that is suspended counts as if it had: nothing will come of waiting.
[[nodiscard]] ObservedKustomization stateOf(
    const QJsonObject &kustomization, const QString &revision);

/// The Deployments among Flux's own objects, which are YAML.
[[nodiscard]] QList<QJsonObject> controllersIn(const QByteArray &manifest);
/// Whether a controller of the manifest runs, with whatever image.
[[nodiscard]] bool isAvailable(const QJsonObject &found, const QJsonObject &told);

/// The objects of a YAML file. Errors: InvalidInput (no YAML).
[[nodiscard]] Result<QList<QJsonObject>> objectsIn(const QByteArray &yaml);

/// How far repository and cluster are: completes world->gitOps, for a deploy. What cannot be read
/// is told in it and is no error. Errors: Cancelled.
[[nodiscard]] Async<void> observeGitOps(ClusterPointer cluster,
    Result<WorkloadsFiles> files,
    ObservedWorld *world,
    std::stop_token stop);

/// Only how far Flux is with its parts and what they lack, for a display. Errors: Cancelled.
[[nodiscard]] Async<void> observeFluxParts(
    ClusterPointer cluster, bool isKubernetesReachable, ObservedGitOps *seen, std::stop_token stop);

/// A Deployment of Flux with the castle's proxy, as the patch in the repository gives it. Flux
/// needs the proxy before it can read that patch.
[[nodiscard]] QJsonObject withProxy(const Castle &castle, const QJsonObject &object);

} // namespace castello
