// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/volumes/leftvolumes.h"

#include "backends/engine/volumes/claims.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "model/base/text.h"
#include "model/generate/flux/fluxapps.h"

#include <QJsonArray>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kDeletionTimeout = 5min;

/// The PVCs that Flux applies. Source: kustomize-controller 1.9, ResourceRef.
QStringList claimsAppliedBy(const QList<QJsonObject> &kustomizations)
{
    QStringList claims;
    for (const QJsonObject &kustomization : kustomizations) {
        for (const QJsonValue entry :
            kustomization[u"status"][u"inventory"][u"entries"].toArray()) {
            const QStringList id = entry[u"id"].toString().split(u'_');
            if (id.last() == claimRef({}).kind) {
                claims.append(id.first() + u'/' + id.value(1));
            }
        }
    }
    return claims;
}

/// Pods that wait for a machine count too.
QStringList claimsMountedBy(const QList<QJsonObject> &pods)
{
    QStringList claims;
    for (const QJsonObject &pod : pods) {
        for (const QJsonValue volume : pod[u"spec"][u"volumes"].toArray()) {
            claims.append(refOf(pod).space + u'/'
                + volume[u"persistentVolumeClaim"][u"claimName"].toString());
        }
    }
    return claims;
}

QString namesOfVolumes(const QList<LivingVolume> &volumes)
{
    QStringList names;
    std::ranges::transform(volumes, std::back_inserter(names), &LivingVolume::name);
    return names.join(u", ");
}

} // namespace

Result<LivingVolume> VolumeInventory::findLeftBehind(const QString &name) const
{
    const auto isMeant
        = [&name](const LivingVolume &it) { return it.name() == name || it.volume == name; };
    if (const auto found = std::ranges::find_if(leftBehind, isMeant); found != leftBehind.cend()) {
        return *found;
    }
    if (std::ranges::any_of(inUse, isMeant)) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 is in use; remove it from the castle or from Git, and deploy first")
                .arg(name));
    }
    return failure(ErrorCode::NotFound,
        leftBehind.isEmpty()
            ? Text::tr("there is no volume %1, and no volume is left behind").arg(name)
            : Text::tr("there is no volume %1; these are left behind: %2")
                  .arg(name, namesOfVolumes(leftBehind)));
}

Result<LivingVolume> VolumeInventory::findReplaced(
    const QString &claim, const LivingVolume &volume) const
{
    const auto found = std::ranges::find(inUse, claim, &LivingVolume::claim);
    if (found == inUse.cend() || found->isRestoring) {
        return failure(ErrorCode::NotFound,
            Text::tr("%1 is not a PVC in use; deploy its application first").arg(claim));
    }
    if (volume.persistentVolume.isEmpty() || !volume.hasData) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("%1 has no PersistentVolume or no readable data; check it in the Longhorn UI")
                .arg(volume.name()));
    }
    // Kubernetes would bind the PVC to a new, empty volume instead.
    const auto differsIn = [&](QStringView key) {
        return volume.persistentVolumeSpec[key] != found->persistentVolumeSpec[key];
    };
    if (volume.bytes < found->bytes || differsIn(u"accessModes") || differsIn(u"storageClassName")
        || differsIn(u"volumeMode")) {
        return failure(ErrorCode::InvalidInput,
            Text::tr(
                "%1 does not fit the PVC %2. The PVC must have the same access mode and storage "
                "class, and request at most %3")
                .arg(volume.name(), claim, Mebibytes {volume.bytes >> 20}.toString()));
    }
    return *found;
}

Async<VolumeInventory> takeVolumeInventory(VolumeAccess access)
{
    const KubernetesRef anyPod {u"v1"_s, u"Pod"_s};
    const KubernetesRef anyClaim {u"v1"_s, u"PersistentVolumeClaim"_s};
    const KubernetesRef anyKustomization {u"kustomize.toolkit.fluxcd.io/v1"_s, u"Kustomization"_s};
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    CASTELLO_CO_TRY(pods, access.list(anyPod));
    CASTELLO_CO_TRY(claims, access.list(anyClaim));
    CASTELLO_CO_TRY(kustomizations, access.list(anyKustomization));
    QStringList used = appClaims(access.cluster->castle) + claimsAppliedBy(kustomizations)
        + claimsMountedBy(pods);
    // Helm, an operator or the user may need a PVC that Flux never applied.
    for (const QJsonObject &claim : std::as_const(claims)) {
        if (!claim[u"metadata"][u"labels"][u"kustomize.toolkit.fluxcd.io/name"].isString()) {
            used.append(refOf(claim).space + u'/' + refOf(claim).name);
        }
    }
    VolumeInventory inventory;
    for (const LivingVolume &volume : std::as_const(seen.living)) {
        const bool isUsed
            = (volume.isRestoring && !volume.isFaulted) || used.contains(volume.claim);
        (isUsed ? inventory.inUse : inventory.leftBehind).append(volume);
    }
    co_return inventory;
}

Async<void> attachVolume(VolumeAccess access, LivingVolume volume, QString claim)
{
    const QString oldClaim = std::exchange(volume.claim, claim);
    CASTELLO_CO_CHECK(rebindVolume(access, volume, oldClaim));
    // A restore suspends the scheduled backups of the volume that it replaces.
    const QJsonObject labels {{kNoJobsLabel, QJsonValue()}};
    const QJsonObject fields {{u"metadata"_s, QJsonObject {{u"labels"_s, labels}}}};
    co_return co_await access.patch(longhornRef(u"Volume"_s, volume.volume), fields);
}

Async<void> deleteVolume(VolumeAccess access, LivingVolume volume)
{
    if (!volume.claim.isEmpty()) {
        CASTELLO_CO_CHECK(access.remove(claimRef(volume.claim)));
    }
    if (!volume.persistentVolume.isEmpty()) {
        CASTELLO_CO_CHECK(access.remove(persistentVolumeRef(volume.persistentVolume)));
    }
    const KubernetesRef which = longhornRef(u"Volume"_s, volume.volume);
    const auto end = access.now() + kDeletionTimeout;
    for (int attempt = 0; access.now() < end; ++attempt) {
        CASTELLO_CO_TRY(object, access.read(which));
        if (object.isEmpty()) {
            co_return {};
        }
        if (!deletesClaimWithIt(object)) {
            CASTELLO_CO_CHECK(access.remove(which));
        }
        access.say(Text::tr("waiting for Longhorn to delete %1").arg(volume.name()));
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
    co_return failure(ErrorCode::Timeout,
        Text::tr("Longhorn has not deleted %1; check that the volume is detached, and try again")
            .arg(volume.volume));
}

} // namespace castello
