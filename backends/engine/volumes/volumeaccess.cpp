// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/volumes/volumeaccess.h"

#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Async<QJsonObject> readOrEmpty(
    KubernetesObjects objects, KubernetesRef object, std::stop_token stop)
{
    CASTELLO_CO_TRY(found, objects.read(object, stop));
    co_return found.value_or(QJsonObject());
}

Async<void> createPatiently(VolumeAccess access, QJsonObject object)
{
    constexpr int kMostAttempts = 60;
    // Flux strips what it takes over, and with it the marks on a PersistentVolume that is in Git
    // too.
    const QString manager
        = refOf(object).kind == claimRef({}).kind ? QString(steps::kHandedOver) : u"castello"_s;
    for (int attempt = 0;; ++attempt) {
        const auto made = co_await access.objects.apply(object, manager, access.stop);
        if (made || made.error().code == ErrorCode::PermissionDenied || attempt == kMostAttempts) {
            co_return made;
        }
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

} // namespace

KubernetesRef longhornRef(const QString &kind, const QString &name)
{
    return {u"longhorn.io/v1beta2"_s, kind, u"longhorn-system"_s, name};
}

KubernetesRef persistentVolumeRef(const QString &name)
{
    return {u"v1"_s, u"PersistentVolume"_s, {}, name};
}

KubernetesRef claimRef(const QString &claim)
{
    return {u"v1"_s, u"PersistentVolumeClaim"_s, claim.section(u'/', 0, 0), claim.section(u'/', 1)};
}

Async<VolumeAccess> VolumeAccess::open(ClusterPointer cluster, steps::Say say, std::stop_token stop)
{
    co_return cluster->kubernetes().transform([&](const KubernetesClient &kubernetes) {
        return VolumeAccess {cluster, kubernetes.objects(), say, stop};
    });
}

Async<VolumeAccess> VolumeAccess::forStep(
    ClusterPointer cluster, StepNotes *context, std::stop_token stop)
{
    return open(
        std::move(cluster),
        [context](const QString &condition) { context->report(condition); },
        std::move(stop));
}

Async<QList<QJsonObject>> VolumeAccess::list(const KubernetesRef &kind) const
{
    return steps::persist<QList<QJsonObject>>(
        cluster, [it = *this, kind] { return it.objects.list(kind, it.stop); }, stop);
}

Async<QJsonObject> VolumeAccess::read(const KubernetesRef &object) const
{
    return steps::persist<QJsonObject>(
        cluster, [it = *this, object] { return readOrEmpty(it.objects, object, it.stop); }, stop);
}

Async<void> VolumeAccess::create(const KubernetesRef &object, QJsonObject fields) const
{
    QJsonObject metadata = fields.value(u"metadata").toObject();
    metadata.insert(u"name", object.name);
    if (!object.space.isEmpty()) {
        metadata.insert(u"namespace", object.space);
    }
    fields.insert(u"apiVersion", object.apiVersion);
    fields.insert(u"kind", object.kind);
    fields.insert(u"metadata", metadata);
    return createPatiently(*this, fields);
}

Async<void> VolumeAccess::patch(const KubernetesRef &object, const QJsonObject &fields) const
{
    return steps::persist<void>(
        cluster,
        [it = *this, object, fields] { return it.objects.patch(object, fields, it.stop); },
        stop);
}

Async<void> VolumeAccess::remove(const KubernetesRef &object) const
{
    return steps::persist<void>(
        cluster, [it = *this, object] { return it.objects.remove(object, it.stop); }, stop);
}

Async<void> VolumeAccess::pause(int attempt) const
{
    return cluster->clock->sleepFor(steps::kPoll.after(attempt), stop);
}

bool deletesClaimWithIt(const QJsonObject &volume)
{
    const QJsonValue owner = volume[u"status"][u"kubernetesStatus"];
    return !owner[u"pvcName"].toString().isEmpty() && owner[u"lastPVCRefAt"].toString().isEmpty();
}

bool hasClaim(const QJsonObject &pod, const QStringList &claims)
{
    const QJsonArray volumes = pod[u"spec"][u"volumes"].toArray();
    return !pod[u"spec"][u"nodeName"].toString().isEmpty()
        && std::any_of(volumes.begin(), volumes.end(), [&](const QJsonValue &volume) {
               return claims.contains(refOf(pod).space + u'/'
                   + volume[u"persistentVolumeClaim"][u"claimName"].toString());
           });
}

Async<QList<QJsonObject>> podsUsing(VolumeAccess access, QStringList claims)
{
    const KubernetesRef kind {u"v1"_s, u"Pod"_s};
    CASTELLO_CO_TRY(pods, access.list(kind));
    pods.removeIf([&claims](const QJsonObject &pod) {
        const QString phase = pod[u"status"][u"phase"].toString();
        return !hasClaim(pod, claims) || phase == u"Succeeded" || phase == u"Failed";
    });
    co_return pods;
}

} // namespace castello
