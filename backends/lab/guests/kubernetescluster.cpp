// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/kubernetescluster.h"

#include <QCryptographicHash>
#include <QHash>
#include <QUuid>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// The CNI's image, then its DaemonSet's pod; Cilium's chart is installed before.
constexpr auto kFlannelDelay = 20s;
constexpr auto kCiliumDelay = 70s;
constexpr auto kGrace = 40s; ///< the controller manager's node-monitor-grace-period
constexpr int kDnsReplicas = 2;
constexpr auto kToleration = 300s; ///< of a lost machine, as the API server gives it to every pod
const QString kDns = u"kube-dns"_s;

} // namespace

KubernetesCluster::KubernetesCluster(PodNetwork network)
    : m_network(network)
{
    for (int i = 0; i < kDnsReplicas; ++i) {
        addPod({kDns, Pod::Owner::ReplicaSet, u"coredns-7859998f6"_s});
    }
}

void KubernetesCluster::registerNode(const KubernetesNodeInfo &info, Scheduler::Time now)
{
    m_now = now;
    if (KubernetesNode *known = find(info.name)) {
        known->info = info;
        known->resourceVersion = nextVersion();
        return;
    }
    KubernetesNode object;
    object.info = info;
    object.resourceVersion = nextVersion();
    object.uid = makeUid(info.name);
    object.created = object.readySince = object.diskPressureSince = object.lastHeartbeat = now;
    object.network = Delayed(m_network == PodNetwork::Cilium ? kCiliumDelay : kFlannelDelay);
    m_members.append(object);
    if (m_network != PodNetwork::None) {
        addPod({m_network == PodNetwork::Cilium ? u"cilium"_s : u"kube-flannel"_s}, info.name);
    }
    if (m_network != PodNetwork::Cilium) { // which does its work
        addPod({u"kube-proxy"_s}, info.name);
    }
    if (info.isControlPlane) {
        for (const auto &app :
            {u"kube-apiserver"_s, u"kube-controller-manager"_s, u"kube-scheduler"_s}) {
            addPod({app, Pod::Owner::Machine}, info.name);
        }
    }
}

void KubernetesCluster::heartbeat(const QString &name, Scheduler::Time now, bool hasApiServer)
{
    if (KubernetesNode *object = find(name)) {
        object->lastHeartbeat = now;
        object->hasApiServer = hasApiServer;
    }
}

void KubernetesCluster::mirrorStaticPod(
    const QString &machine, const QString &app, const QString &image, const QString &version)
{
    for (Pod &pod : m_pods) {
        if (pod.owner == Pod::Owner::Machine && pod.app == app && pod.kubernetesNode == machine
            && pod.configVersion != version) {
            pod.image = image.isEmpty() ? pod.image : image;
            pod.configVersion = version;
            pod.resourceVersion = nextVersion();
        }
    }
}

void KubernetesCluster::setDaemonImage(const QString &app, const QString &image)
{
    for (Pod &pod : m_pods) {
        if (pod.owner == Pod::Owner::DaemonSet && pod.app == app) {
            pod.image = image;
            pod.resourceVersion = nextVersion();
        }
    }
}

void KubernetesCluster::tick(Scheduler::Time now, const Mishaps &mishaps)
{
    m_now = now;
    for (KubernetesNode &object : m_members) {
        const bool isAlive = now - object.lastHeartbeat < kGrace;
        const bool hasNetwork
            = object.network.update(m_network != PodNetwork::None && isAlive, now);
        setReady(object,
            !isAlive         ? KubernetesNode::Ready::Unknown
                : hasNetwork ? KubernetesNode::Ready::Yes
                             : KubernetesNode::Ready::No);
        const bool hadPressure = object.diskPressure.isOn();
        if (object.diskPressure.update(mishaps.hits(Mishap::FullDisk, object.info.name), now)
            != hadPressure) {
            object.diskPressureSince = now;
            object.resourceVersion = nextVersion();
        }
        if (object.isOutOfService || (!isAlive && now - object.readySince >= kToleration)) {
            replacePods([&object](const Pod &pod) {
                return pod.owner == Pod::Owner::ReplicaSet
                    && pod.kubernetesNode == object.info.name;
            });
        }
    }
    placePods();
    tickPods(mishaps);
}

void KubernetesCluster::tickPods(const Mishaps &mishaps)
{
    QHash<QString, bool> ready; // whether it has its API server
    for (const KubernetesNode &object : std::as_const(m_members)) {
        if (object.ready == KubernetesNode::Ready::Yes) {
            ready.insert(object.info.name, object.hasApiServer);
        }
    }
    for (Pod &pod : m_pods) {
        pod.isNoisy = mishaps.hits(Mishap::NoisyLog, pod.image);
        const bool mayRun = pod.app == u"kube-apiserver" ? ready.value(pod.kubernetesNode)
                                                         : ready.contains(pod.kubernetesNode);
        const bool cannotMount = !pod.isReady && !pod.kubernetesNode.isEmpty()
            && std::ranges::any_of(pod.claims, [&](const QString &claim) {
                   return mishaps.hits(Mishap::FailingMount, pod.space + u'/' + claim);
               });
        if (std::exchange(pod.cannotMount, cannotMount) != cannotMount) {
            pod.resourceVersion = nextVersion();
        }
        if (pod.isReady
            != (pod.failure == Pod::Failure::None && mayRun && hasVolumes(pod) && !cannotMount)) {
            pod.isReady = !pod.isReady;
            pod.readySince = m_now;
            pod.resourceVersion = nextVersion();
        }
    }
}

int KubernetesCluster::keepReplicas(const PodTemplate &wanted, int replicas)
{
    const auto isIts
        = [&wanted](const Pod &pod) { return pod.app == wanted.app && pod.space == wanted.space; };
    const bool fails = wanted.failure != Pod::Failure::None;
    int old = 0;
    int current = 0;
    const auto goes = [&](const Pod &pod) {
        return isIts(pod)
            && (pod.replicaSet == wanted.replicaSet
                    ? ++current > replicas
                    : !fails || pod.failure != Pod::Failure::None || ++old > replicas);
    };
    if (m_pods.removeIf(goes) > 0) {
        m_lastRemoval = nextVersion();
    }
    for (; current < (old > 0 ? std::min(replicas, 1) : replicas); ++current) {
        addPod(wanted);
    }
    for (Pod &pod : m_pods) {
        if (isIts(pod) && pod.replicaSet == wanted.replicaSet && pod.failure != wanted.failure) {
            pod.failure = wanted.failure;
            pod.resourceVersion = nextVersion();
        }
    }
    return fails ? std::min(old, replicas) : replicas;
}

void KubernetesCluster::setReady(KubernetesNode &object, KubernetesNode::Ready ready)
{
    if (object.ready != ready) {
        object.ready = ready;
        object.readySince = m_now;
        object.resourceVersion = nextVersion();
    }
}

void KubernetesCluster::placePods()
{
    const bool hasWorkers = std::ranges::any_of(
        m_members, [](const KubernetesNode &it) { return !it.info.isControlPlane; });
    for (Pod &pod : m_pods) {
        const auto isUnbound = [&](const QString &claim) {
            return m_claims && !m_claims->contains(pod.space + u'/' + claim);
        };
        if (!pod.kubernetesNode.isEmpty()
            || std::ranges::any_of(std::as_const(pod.claims), isUnbound)) {
            continue;
        }
        const KubernetesNode *best = nullptr;
        qsizetype fewest = 0;
        for (const KubernetesNode &object : std::as_const(m_members)) {
            if (object.ready != KubernetesNode::Ready::Yes || object.isUnschedulable
                || object.isOutOfService
                || (object.info.isControlPlane && hasWorkers && pod.app != kDns)) {
                continue;
            }
            const auto there = std::ranges::count_if(m_pods, [&](const Pod &other) {
                return other.space == pod.space && other.owner == pod.owner
                    && other.kubernetesNode == object.info.name;
            });
            if (!best || there < fewest) {
                best = &object;
                fewest = there;
            }
        }
        if (best) {
            pod.kubernetesNode = best->info.name;
            pod.resourceVersion = nextVersion();
        }
    }
}

bool KubernetesCluster::setUnschedulable(const QString &name, bool isUnschedulable)
{
    KubernetesNode *object = find(name);
    if (object && object->isUnschedulable != isUnschedulable) {
        object->isUnschedulable = isUnschedulable;
        object->resourceVersion = nextVersion();
    }
    return object;
}

void KubernetesCluster::setOutOfService(const QString &name, bool isOutOfService)
{
    if (KubernetesNode *object = find(name); object && object->isOutOfService != isOutOfService) {
        object->isOutOfService = isOutOfService;
        object->resourceVersion = nextVersion();
    }
}

QStringList KubernetesCluster::usersOf(const QString &claim) const
{
    const QString space = claim.section(u'/', 0, 0);
    const QString name = claim.section(u'/', 1);
    QStringList machines;
    for (const Pod &pod : m_pods) {
        if (pod.space == space && pod.claims.contains(name) && !pod.kubernetesNode.isEmpty()) {
            machines.append(pod.kubernetesNode);
        }
    }
    return machines;
}

bool KubernetesCluster::hasVolumes(const Pod &pod) const
{
    return !m_claims || std::ranges::all_of(pod.claims, [&](const QString &claim) {
        const BoundClaim bound = m_claims->value(pod.space + u'/' + claim);
        return !pod.kubernetesNode.isEmpty()
            && (bound.attachedTo == pod.kubernetesNode
                || (bound.isShared && !bound.attachedTo.isEmpty()));
    });
}

bool KubernetesCluster::annotate(const QString &name, const QString &key, const QString &value)
{
    KubernetesNode *object = find(name);
    if (object && object->annotations.value(key) != value) {
        if (value.isEmpty()) {
            object->annotations.remove(key);
        } else {
            object->annotations.insert(key, value);
        }
        object->resourceVersion = nextVersion();
    }
    return object;
}

bool KubernetesCluster::removeNode(const QString &name)
{
    if (m_members.removeIf([&](const KubernetesNode &object) { return object.info.name == name; })
        == 0) {
        return false;
    }
    replacePods([&name](const Pod &pod) { return pod.kubernetesNode == name; });
    m_lastRemoval = nextVersion();
    return true;
}

bool KubernetesCluster::evict(const QString &name)
{
    const auto found = std::ranges::find(m_pods, name, &Pod::name);
    if (found == m_pods.end()) {
        return false;
    }
    const Pod old = *found;
    replacePods([&old](const Pod &pod) { return pod.uid == old.uid; });
    if (old.owner != Pod::Owner::ReplicaSet) {
        addPod(old, old.kubernetesNode);
    }
    return true;
}

void KubernetesCluster::replacePods(const std::function<bool(const Pod &)> &goes)
{
    QList<Pod> gone;
    std::ranges::copy_if(std::as_const(m_pods), std::back_inserter(gone), goes);
    if (m_pods.removeIf(goes) > 0) {
        m_lastRemoval = nextVersion();
    }
    for (const Pod &pod : std::as_const(gone)) {
        if (pod.owner == Pod::Owner::ReplicaSet) {
            addPod(pod);
        }
    }
}

void KubernetesCluster::addPod(const PodTemplate &made, const QString &kubernetesNode)
{
    Pod pod;
    static_cast<PodTemplate &>(pod) = made;
    pod.kubernetesNode = kubernetesNode;
    pod.resourceVersion = nextVersion();
    pod.uid = makeUid(made.app);
    pod.created = pod.readySince = m_now;
    pod.name = made.owner == Pod::Owner::Machine
        ? made.app + u'-' + kubernetesNode
        : (made.replicaSet.isEmpty() ? made.app : made.replicaSet) + u'-' + pod.uid.left(5);
    m_pods.append(pod);
}

const KubernetesNode *KubernetesCluster::findNode(const QString &name) const
{
    return const_cast<KubernetesCluster *>(this)->find(name);
}

KubernetesNode *KubernetesCluster::find(const QString &name)
{
    const auto found = std::ranges::find_if(
        m_members, [&](const KubernetesNode &object) { return object.info.name == name; });
    return found == m_members.end() ? nullptr : &*found;
}

const Pod *KubernetesCluster::findPod(const QString &name) const
{
    const auto found = std::ranges::find(m_pods, name, &Pod::name);
    return found == m_pods.end() ? nullptr : &*found;
}

QString KubernetesCluster::makeUid(const QString &name) const
{
    static const QUuid space(u"9c1b6d1e-6f0d-4c39-8f4e-27a1f3f0c0de"_s);
    return QUuid::createUuidV5(space, name + QString::number(m_resourceVersion))
        .toString(QUuid::WithoutBraces);
}

} // namespace castello::lab
