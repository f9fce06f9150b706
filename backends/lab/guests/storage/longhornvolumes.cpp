// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/storage/longhornvolumes.h"

#include "backends/lab/guests/flux/longhorn.h"
#include "backends/lab/guests/objects/conditions.h"

#include <QCryptographicHash>
#include <QUrlQuery>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kWriteInterval = 10s;
constexpr qsizetype kBlock = 4096;

ObjectKey claimKey(const QJsonObject &owner)
{
    return {u"v1"_s,
        u"PersistentVolumeClaim"_s,
        owner[u"namespace"].toString(),
        owner[u"pvcName"].toString()};
}

/// It takes along what it believes to be its PersistentVolume and its claim.
void forgetVolume(ObjectStore &objects, const QString &name, const QJsonObject &owner)
{
    objects.remove(longhornKey(u"Engine"_s, name + u"-e-0"_s));
    objects.remove({u"v1"_s, u"PersistentVolume"_s, {}, owner[u"pvName"].toString()});
    if (owner[u"lastPVCRefAt"].toString().isEmpty()) {
        objects.remove(claimKey(owner));
    }
}

void followPersistentVolume(VolumeData &data, const QJsonObject &bound, Scheduler::Time now)
{
    const QJsonValue claim = bound[u"spec"][u"claimRef"];
    const bool wasClaimed = !std::exchange(data.claim, {}).isEmpty();
    if (bound[u"status"][u"phase"] == "Bound"_L1) {
        data.claim = claim[u"namespace"].toString() + u'/' + claim[u"name"].toString();
        data.kubernetesStatus = {{u"pvName"_s, keyOf(bound).name},
            {u"namespace"_s, claim[u"namespace"]},
            {u"pvcName"_s, claim[u"name"]}};
    } else if (wasClaimed) {
        data.kubernetesStatus[u"lastPVCRefAt"] = timeText(now);
    }
}

/// Returns the status with how far it is.
QJsonObject restoreOn(
    const StorageWorld &world, const QJsonObject &volume, VolumeData &data, qint64 moved)
{
    QJsonObject status = volume[u"status"].toObject();
    const QString url = volume[u"spec"][u"fromBackup"].toString();
    const bool isNew = !status.value(u"restoreInitiated").toBool();
    if (url.isEmpty() || (!isNew && !status.value(u"restoreRequired").toBool())) {
        return status;
    }
    const QList<StoredBackup> store = world.stores.value(url.section(u'?', 0, 0));
    const auto backup = std::ranges::find(
        store, QUrlQuery(url.section(u'?', 1)).queryItemValue(u"backup"_s), &StoredBackup::name);
    const qint64 size = std::max<qint64>(volume[u"spec"][u"size"].toString().toLongLong(), 1);
    data.hasRestoreFailed |= backup == store.cend() || world.mishaps.hits(Mishap::BackupTargetAway);
    data.bytesToRestore = isNew
        ? size
        : std::max<qint64>(data.bytesToRestore - (data.hasRestoreFailed ? 0 : moved), 0);
    status[u"restoreInitiated"] = true;
    status[u"restoreRequired"] = data.bytesToRestore > 0;
    if (data.hasRestoreFailed) {
        return withCondition(status,
            {u"Restore"_s,
                u"False"_s,
                u"RestoreFailure"_s,
                u"All replica restore failed and the volume became Faulted"_s},
            world.now);
    }
    if (data.bytesToRestore == 0) {
        data.content = backup->content;
    }
    const ObjectKey engine = longhornKey(u"Engine"_s, keyOf(volume).name + u"-e-0"_s);
    if (isNew) {
        (void)world.objects.apply(objectOf(engine, {}), u"longhorn-manager"_s, true, world.now);
    }
    world.objects.setStatus(engine,
        {{u"restoreStatus"_s,
            QJsonObject {{u"tcp://replica"_s,
                QJsonObject {{u"progress"_s, 100 - data.bytesToRestore * 100 / size}}}}}});
    return status;
}

void attachVolume(const StorageWorld &world, VolumeData &data, const QStringList &running)
{
    const KubernetesCluster &kubernetes = world.kubernetes;
    const QStringList users = data.claim.isEmpty() ? QStringList() : kubernetes.usersOf(data.claim);
    const auto hasUnmounted = [&](const QString &machine) {
        return isReadyThere(kubernetes, machine) && !users.contains(machine);
    };
    const KubernetesNode *holder = kubernetes.findNode(data.attachedTo);
    if (holder == nullptr || holder->isOutOfService || hasUnmounted(data.attachedTo)) {
        data.attachedTo.clear();
    }
    data.writers.removeIf(
        [&](const QString &it) { return !running.contains(it) || hasUnmounted(it); });
    const auto taker = std::ranges::find_if(
        users, [&](const QString &it) { return isReadyThere(kubernetes, it); });
    if (data.attachedTo.isEmpty() && data.bytesToRestore == 0 && taker != users.cend()) {
        data.attachedTo = *taker;
    }
    if (users.contains(data.attachedTo) && running.contains(data.attachedTo)
        && isReadyThere(kubernetes, data.attachedTo) && !data.writers.contains(data.attachedTo)) {
        data.writers.append(data.attachedTo);
        data.wroteAt = world.now;
    }
}

void writeOn(VolumeData &data, Scheduler::Time now)
{
    data.isCorrupt |= data.writers.size() > 1;
    if (data.writers.isEmpty() || now - data.wroteAt < kWriteInterval) {
        return;
    }
    data.wroteAt = now;
    const QByteArray written = QCryptographicHash::hash(
        data.content + (data.claim + timeText(now)).toUtf8(), QCryptographicHash::Sha256);
    data.content.resize(kBlock, '\0');
    data.content.replace(quint8(written.front()) % (kBlock / written.size()) * written.size(),
        written.size(),
        written);
}

} // namespace

ObjectKey longhornKey(const QString &kind, const QString &name)
{
    return {u"longhorn.io/v1beta2"_s, kind, u"longhorn-system"_s, name};
}

QList<QJsonObject> longhornObjects(const ObjectStore &objects, const QString &kind)
{
    return objects.list(longhornKey({}, {}).apiVersion, kind);
}

ObjectKey backupVolumeKey(const QString &volume)
{
    return longhornKey(u"BackupVolume"_s, volume + u"-0a1b2c3d"_s);
}

bool isReadyThere(const KubernetesCluster &kubernetes, const QString &machine)
{
    const KubernetesNode *object = kubernetes.findNode(machine);
    return object != nullptr && object->ready == KubernetesNode::Ready::Yes;
}

qint64 StorageWorld::bytesMovedIn(std::chrono::milliseconds time) const
{
    constexpr qint64 kBytesAMillisecond = 100'000;
    return time.count() * kBytesAMillisecond / (mishaps.hits(Mishap::BackupTargetSlow) ? 20 : 1);
}

const VolumeData *LonghornVolumes::ofClaim(const QString &claim) const
{
    const auto found = std::ranges::find(m_volumes, claim, &VolumeData::claim);
    return found == m_volumes.cend() ? nullptr : &*found;
}

void LonghornVolumes::skipTick(Scheduler::Time now)
{
    m_last = now;
    for (VolumeData &data : m_volumes) {
        writeOn(data, now);
    }
}

Timers LonghornVolumes::timers() const
{
    const bool isRestoring = std::ranges::any_of(m_volumes,
        [](const VolumeData &data) { return data.bytesToRestore > 0 && !data.hasRestoreFailed; });
    return isRestoring ? Timers {m_last + 1ms} : Timers();
}

void LonghornVolumes::tick(const StorageWorld &world, const QStringList &running)
{
    ObjectStore &objects = world.objects;
    const qint64 moved = world.bytesMovedIn(
        std::min<std::chrono::milliseconds>(world.now - std::exchange(m_last, world.now), 1s));
    m_volumes.removeIf([&objects](QMap<QString, VolumeData>::iterator volume) {
        const bool isGone = objects.find(longhornKey(u"Volume"_s, volume.key())) == nullptr;
        if (isGone) {
            forgetVolume(objects, volume.key(), volume->kubernetesStatus);
        }
        return isGone;
    });
    QMap<QString, QJsonObject> persistentVolumes;
    for (const QJsonObject &it : objects.list(u"v1"_s, u"PersistentVolume"_s)) {
        persistentVolumes.insert(it[u"spec"][u"csi"][u"volumeHandle"].toString(), it);
    }
    for (const QJsonObject &volume : objects.list(longhornKey({}, {}).apiVersion, u"Volume"_s)) {
        if (!volume[u"spec"][u"frontend"].isString()) { // Longhorn would have refused it
            continue;
        }
        VolumeData &data = m_volumes[keyOf(volume).name];
        followPersistentVolume(data, persistentVolumes.value(keyOf(volume).name), world.now);
        QJsonObject status = restoreOn(world, volume, data, moved);
        attachVolume(world, data, running);
        writeOn(data, world.now);
        status[u"kubernetesStatus"] = data.kubernetesStatus;
        status[u"currentNodeID"] = data.attachedTo;
        objects.setStatus(keyOf(volume), status);
    }
    QMap<QString, BoundClaim> claims;
    for (const QJsonObject &claim : objects.list(u"v1"_s, u"PersistentVolumeClaim"_s)) {
        const QString name = keyOf(claim).space + u'/' + keyOf(claim).name;
        if (claim[u"spec"][u"volumeName"].isString() && !isEnding(claim)) {
            claims.insert(name,
                {ofClaim(name) ? ofClaim(name)->attachedTo : QString(),
                    claim[u"spec"][u"accessModes"][0] == "ReadWriteMany"_L1});
        }
    }
    const bool hasStorage = !persistentVolumes.isEmpty() || !longhornMachines(objects).isEmpty();
    world.kubernetes.setClaims(hasStorage ? std::optional(claims) : std::nullopt);
}

} // namespace castello::lab
