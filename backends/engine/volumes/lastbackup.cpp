// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Source: longhorn-manager 1.12.1, snapshot_controller.go, backup_controller.go and their webhooks.
// A cordon keeps no volume from being attached for its backup.
#include "backends/engine/volumes/lastbackup.h"

#include "backends/async/lanes.h"
#include "backends/engine/volumes/volumebackup.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "backends/kubernetes/kubernetesjson.h"
#include "backends/kubernetes/outofservice.h"
#include "model/base/text.h"

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kPodPatience = 10min;

Async<void> setCordoned(VolumeAccess access, bool isCordoned)
{
    CASTELLO_CO_TRY(machines, access.list({u"v1"_s, u"Node"_s}));
    for (const QJsonObject &object : std::as_const(machines)) {
        const KubernetesNode machine = toKubernetesNode(object);
        const KubernetesRef which {u"v1"_s, u"Node"_s, {}, machine.name};
        if (!machine.isReady) { // and perhaps out of service, which it stays
            continue;
        }
        if (!isCordoned && machine.isCordonedByUs) {
            co_await setOutOfService(access.objects, machine.name, false, access.stop);
        }
        if (isCordoned ? !machine.isUnschedulable : machine.isCordonedByUs) {
            CASTELLO_CO_CHECK(access.patch(which, cordonPatch(isCordoned)));
        }
    }
    co_return {};
}

QStringList claimsOf(const QList<LivingVolume> &volumes)
{
    QStringList claims;
    std::ranges::transform(volumes, std::back_inserter(claims), &LivingVolume::claim);
    return claims;
}

/// Their successors find no machine. Returns those that would come back at once, or never.
Async<QStringList> stopPods(VolumeAccess access, QStringList claims)
{
    const auto end = access.now() + kPodPatience;
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(pods, podsUsing(access, claims));
        QStringList staying;
        QStringList going;
        for (const QJsonObject &object : std::as_const(pods)) {
            const KubernetesPod pod = toKubernetesPod(object);
            const KubernetesRef which {u"v1"_s, u"Pod"_s, pod.space, pod.name};
            (pod.isDaemon || pod.isBare ? staying : going).append(pod.space + u'/' + pod.name);
            if (!pod.isDaemon && !pod.isBare && !pod.isEnding) {
                CASTELLO_CO_CHECK(access.remove(which));
            }
        }
        if (going.isEmpty()) {
            co_return staying;
        }
        if (access.now() > end) {
            co_return failureWithRemedy(ErrorCode::Timeout,
                Text::tr("these pods do not terminate: %1").arg(going.join(u", ")),
                {Text::tr("If the machine that runs those pods has failed, mark it out of service"),
                    access.cluster->suggest(Suggestion::OutOfService)});
        }
        access.say(Text::tr(
            "waiting for %n pod(s) with volumes to terminate", nullptr, int(going.size())));
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

QList<LivingVolume> volumesWithData(const ObservedVolumes &seen)
{
    QList<LivingVolume> volumes = seen.living;
    volumes.removeIf([](const LivingVolume &it) { return !it.hasData; });
    return volumes;
}

Async<LastBackup> backUpAll(VolumeAccess access, QStringList runningPods)
{
    CASTELLO_CO_TRY(before, lookAtVolumes(access));
    const QList<LivingVolume> due = volumesWithData(before);
    CASTELLO_CO_TRY(backups, backUpAllOrStop(access, due));
    CASTELLO_CO_TRY(pods, podsUsing(access, claimsOf(due)));
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));

    QStringList failures;
    for (LivingVolume &volume : seen.living) {
        const qsizetype which
            = std::ranges::find(due, volume.volume, &LivingVolume::volume) - due.cbegin();
        if (which < due.size() && backups.at(which)) {
            volume.backup = backups.at(which)->name;
            volume.backedUpAt = backups.at(which)->time;
        } else if (which < due.size() && backups.at(which).error().code == ErrorCode::Cancelled) {
            failures << volume.name() + u": "_s
                    + Text::tr("its backup was stopped after the failure of another volume");
        } else if (volume.hasData) {
            failures << volume.name() + u": "_s
                    + (which < due.size()
                            ? backups.at(which).error().toString()
                            : Text::tr("the volume is new and was not backed up; try again"));
        }
    }
    for (const QJsonObject &pod : std::as_const(pods)) {
        if (const QString name = refOf(pod).space + u'/' + refOf(pod).name;
            !toKubernetesPod(pod).isDaemon && !runningPods.contains(name)) {
            failures << Text::tr(
                "the pod %1 started during the backup and may have written data; try again")
                            .arg(name);
        }
    }
    VolumeList list = seen.nextList();
    if (!failures.isEmpty()) { // those that were made are not forgotten
        co_return saveVolumeList(*access.cluster->site, list).and_then([&failures] {
            return Result<LastBackup>(failure(ErrorCode::Unexpected, failures.join(u'\n')));
        });
    }
    list.finalAt = access.cluster->now();
    co_return LastBackup {list, int(due.size()), runningPods};
}

} // namespace

Async<LastBackup> makeLastBackup(VolumeAccess access)
{
    CASTELLO_CO_TRY(seen, lookAtVolumes(access));
    if (const QList<KeptVolume> displaced = seen.displaced(); !displaced.isEmpty()) {
        co_return failureWithRemedy(ErrorCode::Conflict,
            displacedNote(access.cluster->castle, displaced.first(), access.cluster->world.scope));
    }
    const QList<LivingVolume> due = volumesWithData(seen);
    if (!due.isEmpty()) {
        CASTELLO_CO_CHECK(requireBackupTarget(access, seen));
    }
    CASTELLO_CO_CHECK(setCordoned(access, true));
    CASTELLO_CO_TRY(runningPods, stopPods(access, claimsOf(due)));
    co_return co_await backUpAll(access, runningPods);
}

Async<void> uncordonAll(VolumeAccess access)
{
    return setCordoned(std::move(access), false);
}

} // namespace castello
