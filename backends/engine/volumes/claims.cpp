// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/volumes/claims.h"

#include "model/base/text.h"
#include "model/providers/porting.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kPolicy = u"persistentVolumeReclaimPolicy"_s;
/// Holds the claim that is to be made anew, so that a run which ends in between loses none.
const QString kClaimMark = u"castello/claim"_s;
constexpr auto kClaimPatience = 10min;

QJsonObject markedWith(const QJsonObject &annotations, const QJsonObject &spec)
{
    return {{u"metadata"_s, QJsonObject {{u"annotations"_s, annotations}}}, {u"spec"_s, spec}};
}

/// Without what binds it.
QJsonObject unbound(const QJsonObject &claim)
{
    QJsonObject metadata = ownMetadataOf(claim);
    metadata[u"ownerReferences"] = claim[u"metadata"][u"ownerReferences"].toArray();
    QJsonObject spec = claim[u"spec"].toObject();
    for (const QStringView key : {u"volumeName", u"dataSource", u"dataSourceRef"}) {
        spec.remove(key);
    }
    return {{u"metadata"_s, metadata}, {u"spec"_s, spec}};
}

Async<void> reserve(VolumeAccess access, KeptVolume volume, QJsonObject marks)
{
    const KubernetesRef which = persistentVolumeRef(volume.persistentVolume);
    CASTELLO_CO_TRY(found, access.read(which));
    if (!found.isEmpty() && found.value(u"spec")[u"csi"][u"volumeHandle"] != volume.volume) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("the PersistentVolume %1 already refers to a different volume than the one of "
                     "the PVC %2; set another persistentVolume for that entry in %3")
                .arg(volume.persistentVolume,
                    volume.claim,
                    ownFile(access.cluster->castle, kVolumeListFile)));
    }
    if (found.value(u"status")[u"phase"]
        == "Released"_L1) { // its claim was deleted while it waited
        const QJsonObject free {{u"uid"_s, QJsonValue()}, {u"resourceVersion"_s, QJsonValue()}};
        co_return co_await access.patch(which, {{u"spec"_s, QJsonObject {{u"claimRef"_s, free}}}});
    }
    if (!found.isEmpty()) {
        co_return {};
    }
    QJsonObject spec = unpinned(volume).persistentVolumeSpec;
    QJsonObject csi = spec[u"csi"].toObject();
    csi[u"volumeHandle"] = volume.volume;
    spec[u"csi"] = csi;
    // With a uid it would be Released at once.
    const KubernetesRef claim = claimRef(volume.claim);
    spec[u"claimRef"] = QJsonObject {{u"apiVersion"_s, claim.apiVersion},
        {u"kind"_s, claim.kind},
        {u"namespace"_s, claim.space},
        {u"name"_s, claim.name}};
    marks[kRestoringMark] = spec[kPolicy].toString(u"Retain"_s);
    marks[kBackupMark] = volume.backup;
    marks[u"pv.kubernetes.io/provisioned-by"]
        = kLonghornDriver; // else nobody deletes it with its claim
    spec[kPolicy] = u"Retain"_s;
    co_return co_await access.create(which, markedWith(marks, spec));
}

/// Of two that name a claim, either may get it.
Async<void> dropOtherReservations(VolumeAccess access, KeptVolume volume)
{
    CASTELLO_CO_TRY(all, access.list(persistentVolumeRef()));
    for (const QJsonObject &object : std::as_const(all)) {
        const QJsonValue claim = object[u"spec"][u"claimRef"];
        const KubernetesRef which = persistentVolumeRef(refOf(object).name);
        if (which.name != volume.persistentVolume && claim[u"uid"].toString().isEmpty()
            && object[u"metadata"][u"annotations"][kBackupMark].isString()
            && claim[u"namespace"].toString() + u'/' + claim[u"name"].toString() == volume.claim) {
            const QJsonObject keep {{u"spec"_s, QJsonObject {{kPolicy, u"Retain"_s}}}};
            CASTELLO_CO_CHECK(access.patch(which, keep));
            CASTELLO_CO_CHECK(access.remove(which));
        }
    }
    co_return {};
}

/// A claim goes when its pods have; their successors wait for the next one of its name.
Async<void> unbind(VolumeAccess access, QString claim, QJsonObject object)
{
    if (!object[u"metadata"][u"deletionTimestamp"].isString()) {
        const QJsonObject keep {{u"spec"_s, QJsonObject {{kPolicy, u"Retain"_s}}}};
        CASTELLO_CO_CHECK(
            access.patch(persistentVolumeRef(object[u"spec"][u"volumeName"].toString()), keep));
        CASTELLO_CO_CHECK(access.remove(claimRef(claim)));
    }
    CASTELLO_CO_TRY(pods, access.list({u"v1"_s, u"Pod"_s, claimRef(claim).space}));
    for (const QJsonObject &pod : std::as_const(pods)) { // those that have ended hold it too
        const KubernetesRef which {u"v1"_s, u"Pod"_s, refOf(pod).space, refOf(pod).name};
        if (hasClaim(pod, {claim}) && !pod[u"metadata"][u"deletionTimestamp"].isString()) {
            CASTELLO_CO_CHECK(access.remove(which));
        }
    }
    co_return {};
}

Async<void> moveClaim(VolumeAccess access, KeptVolume volume, QJsonObject anew)
{
    CASTELLO_CO_CHECK(dropOtherReservations(access, volume));
    const auto end = access.now() + kClaimPatience;
    for (int attempt = 0; access.now() < end; ++attempt) {
        CASTELLO_CO_TRY(claim, access.read(claimRef(volume.claim)));
        const QString bound = claim.value(u"spec")[u"volumeName"].toString();
        if (bound == volume.persistentVolume) {
            co_return {};
        }
        if (claim.isEmpty()) {
            CASTELLO_CO_CHECK(access.create(claimRef(volume.claim), anew));
        } else if (!bound.isEmpty()) {
            CASTELLO_CO_CHECK(unbind(access, volume.claim, claim));
        }
        access.say(Text::tr("waiting for %1 to be bound to its new volume").arg(volume.claim));
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
    co_return failure(ErrorCode::Timeout,
        Text::tr("%1 is not bound to its new volume, because a pod that uses it does not "
                 "terminate. Make sure that the pod terminates, and try again")
            .arg(volume.claim));
}

} // namespace

Async<void> reserveVolume(VolumeAccess access, KeptVolume volume)
{
    return reserve(std::move(access), std::move(volume), {});
}

Async<void> createClaimForOperator(VolumeAccess access, KeptVolume volume)
{
    const KubernetesRef which = claimRef(volume.claim);
    if (volume.claimMetadata.isEmpty()) {
        co_return {};
    }
    CASTELLO_CO_TRY(existing, access.read(which));
    if (!existing.isEmpty()) {
        co_return {};
    }
    const KubernetesRef space {u"v1"_s, u"Namespace"_s, {}, which.space};
    CASTELLO_CO_TRY(knownSpace, access.read(space));
    if (knownSpace.isEmpty()) {
        CASTELLO_CO_CHECK(access.create(space, {}));
    }
    const QJsonObject &source = volume.persistentVolumeSpec;
    const QJsonObject spec {{u"accessModes"_s, source[u"accessModes"]},
        {u"storageClassName"_s, source[u"storageClassName"].toString()},
        {u"volumeMode"_s, source[u"volumeMode"].toString(u"Filesystem"_s)},
        {u"resources"_s, QJsonObject {{u"requests"_s, source[u"capacity"]}}}};
    const QJsonObject fields {{u"metadata"_s, volume.claimMetadata}, {u"spec"_s, spec}};
    co_return co_await access.create(which, fields);
}

Async<void> reserveInstead(VolumeAccess access, KeptVolume volume)
{
    CASTELLO_CO_TRY(claim, access.read(claimRef(volume.claim)));
    QJsonObject marks;
    if (!claim.isEmpty()) {
        marks[kClaimMark]
            = QString::fromUtf8(QJsonDocument(unbound(claim)).toJson(QJsonDocument::Compact));
    }
    CASTELLO_CO_CHECK(reserve(access, volume, marks));
    co_return co_await dropOtherReservations(access, volume);
}

Async<void> rebindVolume(VolumeAccess access, KeptVolume volume, QString oldClaim)
{
    const KubernetesRef which = persistentVolumeRef(volume.persistentVolume);
    const KubernetesRef target = claimRef(volume.claim);
    CASTELLO_CO_TRY(claim, access.read(target));
    CASTELLO_CO_TRY(old,
        access.read(persistentVolumeRef(
            claim.value(u"spec")[u"volumeName"].toString(volume.persistentVolume))));
    // First, so that deleting the old PVC cannot delete the data.
    const QJsonObject retained {{u"spec"_s, QJsonObject {{kPolicy, u"Retain"_s}}}};
    CASTELLO_CO_CHECK(access.patch(which, retained));
    if (!oldClaim.isEmpty()) {
        CASTELLO_CO_CHECK(access.remove(claimRef(oldClaim)));
    }
    const QJsonObject reference {{u"namespace"_s, target.space},
        {u"name"_s, target.name},
        {u"uid"_s, QJsonValue()},
        {u"resourceVersion"_s, QJsonValue()}};
    const QJsonObject reserved {{u"spec"_s, QJsonObject {{u"claimRef"_s, reference}}}};
    CASTELLO_CO_CHECK(access.patch(which, reserved));
    CASTELLO_CO_CHECK(moveClaim(access, volume, unbound(claim)));
    const QJsonObject policy {
        {u"spec"_s, QJsonObject {{kPolicy, old.value(u"spec")[kPolicy].toString(u"Retain"_s)}}}};
    co_return co_await access.patch(which, policy);
}

Async<void> handOverVolume(VolumeAccess access, KeptVolume volume)
{
    const KubernetesRef which = persistentVolumeRef(volume.persistentVolume);
    CASTELLO_CO_TRY(reserved, access.read(which));
    const QJsonValue marks = reserved.value(u"metadata")[u"annotations"];
    if (!marks[kRestoringMark].isString()) {
        co_return {};
    }
    if (marks[kClaimMark].isString()) {
        CASTELLO_CO_CHECK(moveClaim(access,
            volume,
            QJsonDocument::fromJson(marks[kClaimMark].toString().toUtf8()).object()));
    }
    const QJsonObject done {{kRestoringMark, QJsonValue()},
        {kClaimMark, QJsonValue()},
        {kBackupMark, volume.backup},
        {kBackupTimeMark, volume.backedUpAt.toUTC().toString(Qt::ISODate)}};
    // One that has lost its claim meanwhile would be deleted.
    const QJsonObject policy {{kPolicy,
        reserved[u"status"][u"phase"] == "Released"_L1 ? u"Retain"_s
                                                       : marks[kRestoringMark].toString()}};
    co_return co_await access.patch(which, markedWith(done, policy));
}

} // namespace castello
