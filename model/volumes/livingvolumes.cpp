// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Source: longhorn-manager 1.12.1, k8s/pkg/apis/longhorn/v1beta2/volume.go.
#include "model/volumes/livingvolumes.h"

#include "model/base/text.h"
#include "model/providers/porting.h"

#include <QJsonArray>
#include <QMap>
#include <QSet>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

LivingVolume readLonghornVolume(const QJsonObject &object)
{
    const QJsonValue status = object[u"status"];
    LivingVolume volume;
    volume.volume = object[u"metadata"][u"name"].toString();
    volume.bytes = object[u"spec"][u"size"].toString().toLongLong();
    volume.backup = status[u"lastBackup"].toString();
    volume.backedUpAt = QDateTime::fromString(status[u"lastBackupAt"].toString(), Qt::ISODate);
    volume.volumeSpec = object[u"spec"].toObject();
    volume.volumeLabels = object[u"metadata"][u"labels"].toObject();
    volume.wasRestored = !object[u"spec"][u"fromBackup"].toString().isEmpty();
    volume.isRestoring = status[u"restoreRequired"].toBool()
        || (volume.wasRestored && !status[u"restoreInitiated"].toBool());
    volume.hasData = !volume.isRestoring;
    volume.isFaulted = status[u"robustness"] == "faulted"_L1;
    volume.backingImage = object[u"spec"][u"backingImage"].toString();
    return volume;
}

void takePersistentVolume(LivingVolume &volume, const QJsonObject &object)
{
    const QJsonValue marks = object[u"metadata"][u"annotations"];
    const QJsonValue claim = object[u"spec"][u"claimRef"];
    const QString phase = object[u"status"][u"phase"].toString();
    volume.persistentVolume = object[u"metadata"][u"name"].toString();
    volume.persistentVolumeSpec = object[u"spec"].toObject();
    const bool isMissing
        = std::exchange(volume.volume, object[u"spec"][u"csi"][u"volumeHandle"].toString())
              .isEmpty();
    volume.isFaulted |= isMissing && !marks[kRestoringMark].isString();
    if (marks[kRestoringMark].isString()) {
        volume.persistentVolumeSpec[u"persistentVolumeReclaimPolicy"] = marks[kRestoringMark];
        volume.isRestoring |= isMissing || volume.wasRestored;
        volume.hasData &= !isMissing;
    }

    if (claim.isObject() && phase != u"Released" && phase != u"Failed") {
        volume.claim = claim[u"namespace"].toString() + u'/' + claim[u"name"].toString();
    }
    if (volume.backup.isEmpty()) {
        volume.backup = marks[kBackupMark].toString();
        volume.backedUpAt = QDateTime::fromString(marks[kBackupTimeMark].toString(), Qt::ISODate);
    }
}

/// Whether it was restored, or another backup in its place. A volume of its name may be empty: Git
/// can hold one.
bool isBack(const ObservedVolumes &seen, const KeptVolume &kept)
{
    if (const LivingVolume *holder = seen.holderOf(kept.claim)) {
        return !holder->isRestoring && holder->wasRestored;
    }
    return std::ranges::any_of(seen.living, [&kept](const LivingVolume &it) {
        return it.volume == kept.volume && !it.isRestoring && it.wasRestored;
    });
}

/// Kubernetes's own controllers take any PVC of the right name.
bool isOwnedByOperator(const QJsonObject &claim)
{
    const QJsonArray owners = claim[u"metadata"][u"ownerReferences"].toArray();
    return std::any_of(owners.begin(), owners.end(), [](const QJsonValue &owner) {
        return owner[u"apiVersion"].toString().section(u'/', 0, 0).contains(u'.');
    });
}

QList<KeptVolume> withoutBackups(QList<KeptVolume> volumes)
{
    for (KeptVolume &volume : volumes) {
        volume.backup.clear();
        volume.backedUpAt = {};
    }
    return volumes;
}

} // namespace

QJsonObject ownMetadataOf(const QJsonObject &claim)
{
    QJsonObject annotations = claim[u"metadata"][u"annotations"].toObject();
    for (const QString &key : annotations.keys()) {
        if (key.section(u'/', 0, 0).endsWith(u".kubernetes.io")) {
            annotations.remove(key);
        }
    }
    return {
        {u"labels"_s, claim[u"metadata"][u"labels"].toObject()}, {u"annotations"_s, annotations}};
}

QList<LivingVolume> livingVolumes(const QList<QJsonObject> &persistentVolumes,
    const QList<QJsonObject> &longhornVolumes,
    const QList<QJsonObject> &claimObjects)
{
    QMap<QString, LivingVolume> byName;
    for (const QJsonObject &object : longhornVolumes) {
        const LivingVolume volume = readLonghornVolume(object);
        byName.insert(volume.volume, volume);
    }
    QList<QJsonObject> boundFirst = persistentVolumes;
    std::ranges::stable_partition(
        boundFirst, [](const QJsonObject &it) { return it[u"status"][u"phase"] == "Bound"_L1; });
    QSet<QString> claims;
    for (const QJsonObject &object : std::as_const(boundFirst)) {
        const QJsonValue csi = object[u"spec"][u"csi"];
        const QString name = csi[u"volumeHandle"].toString();
        if (csi[u"driver"] != kLonghornDriver || !byName.value(name).claim.isEmpty()) {
            continue;
        }
        LivingVolume &volume = byName[name];

        takePersistentVolume(volume, object);

        if (claims.contains(volume.claim)) { // reserved in vain
            volume.claim.clear();
        }
        claims.insert(volume.claim);
    }
    QList<LivingVolume> volumes = byName.values();
    for (const QJsonObject &claim : claimObjects) {
        const QJsonValue metadata = claim[u"metadata"];
        const auto volume = std::ranges::find(volumes,
            QString(metadata[u"namespace"].toString() + u'/' + metadata[u"name"].toString()),
            &LivingVolume::claim);
        if (volume != volumes.end() && isOwnedByOperator(claim)) {
            volume->claimMetadata = ownMetadataOf(claim);
        }
    }
    for (KeptVolume &volume : volumes) {
        volume = portable(volume);
    }
    for (LivingVolume &volume : volumes) { // such as the one that a restore has replaced
        volume.hasData &= !(volume.isFaulted && volume.claim.isEmpty());
    }
    std::ranges::sort(volumes, {}, &LivingVolume::name);
    return volumes;
}

const LivingVolume *ObservedVolumes::holderOf(const QString &claim) const
{
    const auto found = std::ranges::find(living, claim, &LivingVolume::claim);
    return found == living.cend() ? nullptr : &*found;
}

QList<KeptVolume> ObservedVolumes::awaited() const
{
    QList<KeptVolume> volumes = list.volumes;
    volumes.removeIf([this](const KeptVolume &kept) {
        const LivingVolume *holder = holderOf(kept.claim);
        const bool wasHere
            = list.cluster == cluster && !kept.isWaiting && !(holder && holder->isRestoring);
        return wasHere || isBack(*this, kept);
    });
    return volumes;
}

QList<KeptVolume> ObservedVolumes::displaced() const
{
    QList<KeptVolume> volumes = awaited();
    volumes.removeIf([this](const KeptVolume &kept) {
        const LivingVolume *holder = holderOf(kept.claim);
        return holder == nullptr || holder->isRestoring
            || (holder->volume == kept.volume && holder->bytes == 0); // a PersistentVolume alone
    });
    return volumes;
}

VolumeList ObservedVolumes::nextList() const
{
    QMap<QString, KeptVolume> byClaim;
    for (KeptVolume kept : list.volumes) { // also while Longhorn does not know its backups
        kept.isWaiting = false;
        if (const LivingVolume *holder = holderOf(kept.claim);
            holder && (holder->volume == kept.volume || holder->wasRestored)) {
            byClaim.insert(kept.claim, kept);
        }
    }
    for (const LivingVolume &volume : living) {
        const bool isBehind = byClaim.contains(volume.claim)
            && byClaim[volume.claim].volume == volume.volume
            && volume.backedUpAt < byClaim[volume.claim].backedUpAt;
        if (!volume.claim.isEmpty() && !volume.isRestoring && !volume.backup.isEmpty()
            && volume.bytes > 0 && !isBehind) {
            KeptVolume entry = volume;
            if (entry.claimMetadata.isEmpty()) { // the operator may not have adopted the PVC yet
                entry.claimMetadata = byClaim.value(volume.claim).claimMetadata;
            }
            byClaim.insert(volume.claim, entry);
        }
    }
    for (KeptVolume kept : awaited()) {
        if (const LivingVolume *holder = holderOf(kept.claim); holder && holder->wasRestored
            && holder->hasData && holder->backedUpAt > kept.backedUpAt) {
            kept = *holder; // its pods have written since
        }
        kept.isWaiting = true;
        byClaim.insert(kept.claim, kept);
    }
    return {list.castle, cluster, {}, byClaim.values(), target.isEmpty() ? list.target : target};
}

bool ObservedVolumes::isListOutdated() const
{
    if (cluster.isEmpty() || (list.cluster == cluster && list.finalAt.isValid())) {
        return false;
    }
    const VolumeList next = nextList();
    return withoutBackups(next.volumes) != withoutBackups(list.volumes)
        || (!next.volumes.isEmpty()
            && (next.cluster != list.cluster || next.target != list.target));
}

QString ObservedVolumes::targetMismatch(const Castle &castle) const
{
    const QString wanted = castle.components.backups.value_or(Backups()).target;
    return target.isEmpty() || wanted.isEmpty() || isSameTarget(target, wanted)
        ? QString()
        : Text::tr(
              "Longhorn sends backups to %1, but the castle names %2. Deploy the castle first, or "
              "set components.backups.target back")
              .arg(target, wanted);
}

Note displacedNote(const Castle &castle, const KeptVolume &volume, const CommandScope &scope)
{
    return {Text::tr("%1 has a new volume, and its backup was not restored. To keep the new "
                     "volume, remove the PVC from %2")
                .arg(volume.claim, ownFile(castle, kVolumeListFile)),
        {Text::tr("To get the PVC's old data back, restore its backup"),
            SuggestedCommand {Suggestion::Restore, scope, {volume.claim, volume.backup}}}};
}

} // namespace castello
