// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/waits.h"
#include "backends/kubernetes/kubernetesobjects.h"
#include "model/volumes/livingvolumes.h"

namespace castello {

[[nodiscard]] KubernetesRef longhornRef(const QString &kind, const QString &name = {});
[[nodiscard]] KubernetesRef persistentVolumeRef(const QString &name = {});
/// `claim`: `NAMESPACE/NAME`.
[[nodiscard]] KubernetesRef claimRef(const QString &claim);

/// A cluster's storage while a step or a person works on it. Calls are made again for some minutes
/// while the API is away.
struct VolumeAccess
{
    ClusterPointer cluster;
    KubernetesObjects objects;
    steps::Say say; ///< what is waited for
    std::stop_token stop;

    /// Precondition: hasAccess. Errors: as Cluster::kubernetes.
    [[nodiscard]] static Async<VolumeAccess> open(
        ClusterPointer cluster, steps::Say say, std::stop_token stop);
    /// The same for a step, which reports what it waits for.
    [[nodiscard]] static Async<VolumeAccess> forStep(
        ClusterPointer cluster, StepNotes *context, std::stop_token stop);

    [[nodiscard]] Async<QList<QJsonObject>> list(const KubernetesRef &kind) const;
    /// Empty when there is none.
    [[nodiscard]] Async<QJsonObject> read(const KubernetesRef &object) const;
    /// `fields` are all but its kind and name; `metadata` may be among them. Also waits for
    /// Longhorn's webhook, which refuses what it has not heard of yet.
    [[nodiscard]] Async<void> create(const KubernetesRef &object, QJsonObject fields) const;
    [[nodiscard]] Async<void> patch(const KubernetesRef &object, const QJsonObject &fields) const;
    [[nodiscard]] Async<void> remove(const KubernetesRef &object) const;

    [[nodiscard]] std::chrono::system_clock::time_point now() const
    {
        return cluster->clock->now();
    }
    /// Between two looks. Errors: Cancelled.
    [[nodiscard]] Async<void> pause(int attempt) const;
};

/// Whether Longhorn would delete a PVC together with this Volume. It goes by the PVC's name, which
/// may belong to another volume by now. Source: longhorn-manager 1.12.1, volume_controller.go.
[[nodiscard]] bool deletesClaimWithIt(const QJsonObject &volume);

/// Whether the pod is on a machine, and has one of these claims.
[[nodiscard]] bool hasClaim(const QJsonObject &pod, const QStringList &claims);
/// The pods on a machine that have one of these claims and have not ended.
[[nodiscard]] Async<QList<QJsonObject>> podsUsing(VolumeAccess access, QStringList claims);

} // namespace castello
