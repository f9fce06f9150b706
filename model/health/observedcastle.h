// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/castle/castle.h"
#include "model/health/usage.h"
#include "model/plan/observed.h"
#include "model/plan/trouble.h"

namespace castello {

/// The kinds of Kubernetes objects that health is judged by.
enum class Watched {
    KubernetesNodes,
    Pods,
    Events,
    Deployments,
    StatefulSets,
    DaemonSets,
    GitRepositories,
    Kustomizations,
    HelmReleases,
    Volumes,
    LonghornMachines,
    Replicas,
    InstanceManagers,
    BackupTargets,
    Backups,
    RecurringJobs,
    ImageRepositories,
    ImagePolicies,
    ImageAutomations,
    Challenges,
    Certificates,
};

/// By `NAMESPACE/NAME`, or by name where there are no namespaces.
using ObjectsByName = QMap<QString, QJsonObject>;

struct InspectedMachine
{
    QString name;
    QStringList items; ///< as HealthItem::items: itself and its host
    bool isControlPlane = false;
    HostRef host;
    std::optional<ObservedVm> vm {}; ///< ours, as it was last seen
    /// As Talos told them when it was last asked; empty = it did not, or its VM was lost since.
    QList<TalosService> services {};
    QList<Trouble> staticPods {}; ///< that do not run; asked only while Kubernetes does not answer
    std::optional<Error> talosTrouble {};
};

/// Everything that was seen inside a castle.
struct ObservedCastle
{
    Castle castle;
    QDateTime now {};
    QMap<QString, Error> providerTroubles {}; ///< by key; their VMs and hosts are as last seen
    QMap<HostRef, HostCapacity> hosts {};
    QMap<QString, InspectedMachine> machines {}; ///< by name; drawn or living
    std::optional<Error> kubernetesTrouble {}; ///< then `objects` are as last seen
    QMap<Watched, ObjectsByName> objects {};
    QMap<Watched, Error> listTroubles {}; ///< of single kinds too, whose objects are as last seen
    UsageHistory usage {};
    QDateTime lastEtcdSnapshot {}; ///< on this computer
    CommandScope scope {}; ///< where it was observed
    QStringList unlistedClaims {}; ///< have a backup, and no entry in the list of volumes
    QMap<QString, int>
        daysOfExports {}; ///< that exported kubeconfigs and talosconfigs have left, by file

    /// Whether anything of the castle is there, or may be where nobody can look.
    [[nodiscard]] bool isDeployed() const;
    /// When its oldest VM was created; invalid if that is not known.
    [[nodiscard]] QDateTime createdAt() const;
    [[nodiscard]] bool isOffline(const HostRef &host) const;
    /// Its VM is off, or its host is and Talos does not say otherwise. Known long before Kubernetes
    /// misses it.
    [[nodiscard]] bool hasNoPower(const InspectedMachine &machine) const;
    /// That, or Kubernetes has lost it.
    [[nodiscard]] bool isDown(const QString &machine) const;
    /// Empty when there is none, or nobody can tell how it is now.
    [[nodiscard]] QJsonObject kubernetesNode(const QString &machine) const;
    /// The items of the castle that run in a namespace: one or none.
    [[nodiscard]] QStringList itemsIn(const QString &space) const;
};

/// One of an object's conditions, in `status` or in whatever else has `conditions`.
struct ObjectCondition
{
    QString status; ///< `True`, `False`, `Unknown`; empty = there is none
    QString reason;
    QString message;
    QDateTime since;

    [[nodiscard]] bool isTrue() const { return status == u"True"; }
    [[nodiscard]] bool isFalse() const { return status == u"False"; }
};
[[nodiscard]] ObjectCondition findCondition(const QJsonValue &status, QStringView type);

/// RFC 3339; invalid for anything else.
[[nodiscard]] QDateTime timeOf(const QJsonValue &text);

} // namespace castello
