// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/storage/persistentvolumes.h"

#include "backends/lab/guests/flux/longhorn.h"
#include "backends/lab/guests/storage/longhornvolumes.h"

#include <QJsonArray>
#include <QRegularExpression>

#include <cmath>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

const QString kProvisioner = u"driver.longhorn.io"_s;
const QString kProvisionedBy = u"pv.kubernetes.io/provisioned-by"_s;

qint64 bytesOf(const QJsonValue &quantity)
{
    static const QRegularExpression form(uR"(\A(\d{1,15})(?:([MGT])(i?))?\z)"_s);
    const auto match = form.match(quantity.toVariant().toString());
    const qsizetype powers = match.hasCaptured(2) ? u"MGT"_s.indexOf(match.captured(2)) + 2 : 0;
    const double bytes = match.captured(1).toDouble()
        * std::pow(match.captured(3).isEmpty() ? 1000 : 1024, powers);
    return match.hasMatch() ? qint64(std::min(bytes, 1e15)) : kVolumeBytes;
}

qint64 requestOf(const QJsonObject &claim)
{
    return bytesOf(claim[u"spec"][u"resources"][u"requests"][u"storage"]);
}

ObjectKey claimNamedBy(const QJsonObject &volume)
{
    const QJsonValue claim = volume[u"spec"][u"claimRef"];
    return {u"v1"_s,
        u"PersistentVolumeClaim"_s,
        claim[u"namespace"].toString(),
        claim[u"name"].toString()};
}

QJsonObject provision(ObjectStore &objects, const QJsonObject &claim, Scheduler::Time now)
{
    const QString name = u"pvc-"_s + claim[u"metadata"][u"uid"].toString();
    const QString size = QString::number(requestOf(claim));
    const QJsonObject volume {{u"size"_s, size},
        {u"frontend"_s, u"blockdev"_s},
        {u"dataEngine"_s, u"v1"_s},
        {u"accessMode"_s, u"rwo"_s}};
    (void)objects.apply(objectOf(longhornKey(u"Volume"_s, name), {{u"spec"_s, volume}}),
        u"longhorn-manager"_s,
        true,
        now);
    const QJsonObject spec {{u"capacity"_s, QJsonObject {{u"storage"_s, size}}},
        {u"accessModes"_s, QJsonArray {u"ReadWriteOnce"_s}},
        {u"storageClassName"_s, u"longhorn"_s},
        {u"persistentVolumeReclaimPolicy"_s, u"Delete"_s},
        {u"volumeMode"_s, u"Filesystem"_s},
        {u"csi"_s,
            QJsonObject {
                {u"driver"_s, kProvisioner}, {u"fsType"_s, u"ext4"_s}, {u"volumeHandle"_s, name}}}};
    const QJsonObject meta {{u"annotations"_s, QJsonObject {{kProvisionedBy, kProvisioner}}}};
    return *objects.apply(objectOf({u"v1"_s, u"PersistentVolume"_s, {}, name},
                              {{u"metadata"_s, meta}, {u"spec"_s, spec}}),
        u"csi-provisioner"_s,
        true,
        now);
}

void bindTo(ObjectStore &objects, const QJsonObject &claim, const ObjectKey &volume)
{
    const ObjectKey key = keyOf(claim);
    const QJsonObject reference {
        {u"namespace"_s, key.space}, {u"name"_s, key.name}, {u"uid"_s, claim[u"metadata"][u"uid"]}};
    objects.patch(volume, {{u"spec"_s, QJsonObject {{u"claimRef"_s, reference}}}});
    objects.patch(key,
        {{u"metadata"_s,
             QJsonObject {{u"annotations"_s,
                 QJsonObject {{u"pv.kubernetes.io/bound-by-controller"_s, u"yes"_s}}}}},
            {u"spec"_s, QJsonObject {{u"volumeName"_s, volume.name}}}});
    objects.setStatus(key, {{u"phase"_s, u"Bound"_s}});
}

void findVolume(ObjectStore &objects, const QJsonObject &claim, Scheduler::Time now)
{
    for (const QJsonObject &volume : objects.list(u"v1"_s, u"PersistentVolume"_s)) {
        if (claimNamedBy(volume) == keyOf(claim)
            && volume[u"spec"][u"claimRef"][u"uid"].toString().isEmpty()
            && bytesOf(volume[u"spec"][u"capacity"][u"storage"]) >= requestOf(claim)) {
            bindTo(objects, claim, keyOf(volume));
            return;
        }
    }
    if (!longhornMachines(objects).isEmpty()) {
        bindTo(objects, claim, keyOf(provision(objects, claim, now)));
    }
}

void settlePhase(ObjectStore &objects, const QJsonObject &volume)
{
    const QString uid = volume[u"spec"][u"claimRef"][u"uid"].toString();
    const QJsonObject *claim = objects.find(claimNamedBy(volume));
    const bool isBound = claim != nullptr && (*claim)[u"metadata"][u"uid"] == uid;
    objects.setStatus(keyOf(volume),
        {{u"phase"_s,
            uid.isEmpty() ? u"Available"_s
                : isBound ? u"Bound"_s
                          : u"Released"_s}});
    if (!uid.isEmpty() && !isBound && volume[u"status"][u"phase"] == "Released"_L1
        && volume[u"spec"][u"persistentVolumeReclaimPolicy"] == "Delete"_L1
        && volume[u"metadata"][u"annotations"][kProvisionedBy] == kProvisioner) {
        objects.remove(
            longhornKey(u"Volume"_s, volume[u"spec"][u"csi"][u"volumeHandle"].toString()));
        objects.remove(keyOf(volume));
    }
}

} // namespace

void bindClaims(ObjectStore &objects, const KubernetesCluster &kubernetes, Scheduler::Time now)
{
    for (const QJsonObject &claim : objects.list(u"v1"_s, u"PersistentVolumeClaim"_s)) {
        const ObjectKey key = keyOf(claim);
        if (!isEnding(claim)) {
            objects.hold(key, u"kubernetes.io/pvc-protection"_s);
        } else if (kubernetes.usersOf(key.space + u'/' + key.name).isEmpty()) {
            objects.letGo(key);
        }
        if (!isEnding(claim) && !claim[u"spec"][u"volumeName"].isString()) {
            findVolume(objects, claim, now);
        }
    }
    for (const QJsonObject &volume : objects.list(u"v1"_s, u"PersistentVolume"_s)) {
        settlePhase(objects, volume);
    }
}

} // namespace castello::lab
