// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/delayed.h"
#include "backends/lab/guests/mishaps.h"
#include "backends/lab/guests/podnetwork.h"
#include "model/base/units.h"
#include "model/net/ipaddress.h"

#include <QList>
#include <QMap>
#include <QString>

namespace castello::lab {

/// What a kubelet tells about its machine when it registers.
struct KubernetesNodeInfo
{
    QString name;
    bool isControlPlane = false;
    IpAddress address;
    QString systemUuid;
    QString osImage; ///< `Talos (v1.13.9)`
    QString kubeletVersion;
    int cores = 1;
    Mebibytes memory;
    QMap<QString, QString> labels {}; ///< of its machine config
    Mebibytes systemDisk {};
};

struct KubernetesNode
{
    enum class Ready { No, Yes, Unknown };
    KubernetesNodeInfo info;
    QString uid;
    quint64 resourceVersion = 0;
    bool isUnschedulable = false;
    bool isOutOfService = false; ///< by its taint
    QMap<QString, QString> annotations;
    Ready ready = Ready::No;
    Scheduler::Time created {};
    Scheduler::Time readySince {}; ///< when `ready` last changed
    Scheduler::Time lastHeartbeat {};
    Delayed network;
    bool hasApiServer = true; ///< of a control plane: it is not ready without its own etcd
    /// Source: the kubelet's evictionMonitoringPeriod.
    Delayed diskPressure {std::chrono::seconds(10)};
    Scheduler::Time diskPressureSince {}; ///< when it last came or went
};

/// What a controller makes its pods from.
struct PodTemplate
{
    enum class Owner { DaemonSet, ReplicaSet, Machine };
    enum class Failure { None, MissingImage, Crashing };
    QString app; ///< label k8s-app and name of the DaemonSet or Deployment
    Owner owner = Owner::DaemonSet;
    QString replicaSet {};
    QString space = QStringLiteral("kube-system");
    QString container = app;
    QString image = app;
    QStringList claims {};
    Failure failure = Failure::None;
    int port = 0; ///< the first that its container declares
};

struct Pod : PodTemplate
{
    QString name;
    QString uid;
    quint64 resourceVersion = 0;
    QString kubernetesNode; ///< empty while it waits for one
    Scheduler::Time created {};
    bool isReady = false;
    bool isNoisy = false;
    bool cannotMount = false;
    QString configVersion; ///< of a static pod
    Scheduler::Time readySince {}; ///< when isReady last changed
};

/// A claim that is bound, as pods meet it.
struct BoundClaim
{
    QString attachedTo; ///< the machine that has its volume; may be empty
    bool isShared = false; ///< ReadWriteMany: that machine exports it to all others by NFS
    friend bool operator==(const BoundClaim &, const BoundClaim &) = default;
};

/// What a cluster's etcd holds for Kubernetes: its nodes and pods.
class KubernetesCluster
{
public:
    explicit KubernetesCluster(PodNetwork network);

    /// A kubelet starts: makes its object with the DaemonSets' and static pods, or finds it.
    void registerNode(const KubernetesNodeInfo &info, Scheduler::Time now);
    /// A kubelet lives. Nothing when its object was deleted: a kubelet registers at its start only.
    void heartbeat(const QString &name, Scheduler::Time now, bool hasApiServer = true);
    /// Updates the mirror pod of a static pod. An empty image leaves the image as it is.
    void mirrorStaticPod(
        const QString &machine, const QString &app, const QString &image, const QString &version);
    /// All pods of a DaemonSet get another image.
    void setDaemonImage(const QString &app, const QString &image);
    /// Moves readiness on and finds places for pods that wait.
    void tick(Scheduler::Time now, const Mishaps &mishaps = {});
    /// As a Deployment rolls out: pods of an older template go once those of this one run, of which
    /// there is only one meanwhile. Returns how many of its pods do not fail.
    int keepReplicas(const PodTemplate &wanted, int replicas);
    bool setUnschedulable(const QString &name, bool isUnschedulable);
    void setOutOfService(const QString &name, bool isOutOfService);
    /// By `NAMESPACE/NAME`. A pod is placed once its claims are bound, and ready once their volumes
    /// are attached there. Nothing = the cluster has no storage, and claims are not played.
    void setClaims(std::optional<QMap<QString, BoundClaim>> claims)
    {
        m_claims = std::move(claims);
    }
    [[nodiscard]] const auto &claims() const { return m_claims; }
    /// The machines of the pods that have it.
    [[nodiscard]] QStringList usersOf(const QString &claim) const;
    /// Whether its volumes are where it is.
    [[nodiscard]] bool hasVolumes(const Pod &pod) const;
    /// An empty value takes the annotation away. False when there is no such object.
    bool annotate(const QString &name, const QString &key, const QString &value);
    /// Removes the object and its pods. False when there is none.
    bool removeNode(const QString &name);
    /// Removes a pod; its owner makes another one. False when there is none.
    bool evict(const QString &pod);

    [[nodiscard]] const QList<KubernetesNode> &members() const { return m_members; }
    [[nodiscard]] const KubernetesNode *findNode(const QString &name) const;
    [[nodiscard]] const QList<Pod> &pods() const { return m_pods; }
    [[nodiscard]] const Pod *findPod(const QString &name) const;
    [[nodiscard]] quint64 resourceVersion() const { return m_resourceVersion; }
    /// As ObjectStore::lastRemoval.
    [[nodiscard]] quint64 lastRemoval() const { return m_lastRemoval; }

private:
    void addPod(const PodTemplate &made, const QString &kubernetesNode = {});
    /// Those of a ReplicaSet come anew, and wait for a place.
    void replacePods(const std::function<bool(const Pod &)> &goes);
    void tickPods(const Mishaps &mishaps);
    void setReady(KubernetesNode &object, KubernetesNode::Ready ready);
    void placePods();
    KubernetesNode *find(const QString &name);
    QString makeUid(const QString &name) const;
    quint64 nextVersion() { return ++m_resourceVersion; }

    QList<KubernetesNode> m_members;
    QList<Pod> m_pods;
    quint64 m_resourceVersion = 100;
    quint64 m_lastRemoval = 0;
    Scheduler::Time m_now {};
    PodNetwork m_network;
    std::optional<QMap<QString, BoundClaim>> m_claims;
};

} // namespace castello::lab
