// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Source: longhorn-manager 1.12.1, backup_target_controller.go and backup_controller.go.
#include "backends/engine/volumes/backuptarget.h"

#include "backends/engine/core/site.h"
#include "backends/engine/secrets/backupkeys.h"
#include "backends/kubernetes/kubernetesjson.h"
#include "model/base/text.h"
#include "model/generate/flux/backupcomponents.h"

#include <QJsonDocument>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kTargetPatience = 2min; ///< with one that Longhorn has a complaint about
constexpr auto kLongestSync = 12min; ///< a new Longhorn first pulls the images that it reads with

/// A drain evicts the instance manager, and Longhorn makes none on a cordoned machine. Yet the
/// machine goes on owning target and volumes, for which nothing is then done. Source: also
/// instance_manager_controller.go.
Async<void> refuseDrainedMachines(VolumeAccess access)
{
    CASTELLO_CO_TRY(managers, access.list(longhornRef(u"InstanceManager"_s)));
    for (const QJsonObject &manager : std::as_const(managers)) {
        const QString name = manager[u"spec"][u"nodeID"].toString();
        if (manager[u"status"][u"currentState"] == "running"_L1 || name.isEmpty()) {
            continue;
        }
        CASTELLO_CO_TRY(object, access.read({u"v1"_s, u"Node"_s, {}, name}));
        if (const KubernetesNode machine = toKubernetesNode(object);
            machine.isReady && machine.isUnschedulable) {
            co_return failureWithRemedy(ErrorCode::Conflict,
                Text::tr("%1 is drained, so Longhorn may not read its backup target until the node "
                         "is uncordoned")
                    .arg(name),
                {Text::tr("Uncordon the node"),
                    access.cluster->suggest(Suggestion::Uncordon, {name})});
        }
    }
    co_return {};
}

QDateTime lastSyncOf(const QJsonObject &target)
{
    return QDateTime::fromString(target[u"status"][u"lastSyncedAt"].toString(), Qt::ISODate);
}

} // namespace

Async<void> plantBackupKeys(VolumeAccess access)
{
    const KubernetesRef secret {u"v1"_s, u"Secret"_s, longhornRef({}).space, kBackupsSecret};
    const auto keys = co_await backupKeys(access.cluster);
    if (!keys) {
        CASTELLO_CO_TRY(planted, access.read(secret));
        const bool isOfAnother = !planted.isEmpty() && keys.error().code != ErrorCode::InvalidInput
            && keys.error().code != ErrorCode::Conflict; // operator
        co_return isOfAnother ? Result<void>() : std::unexpected(keys.error());
    }
    if (keys->isEmpty()) {
        co_return {};
    }
    const QJsonObject fields {{u"data"_s, *keys}};
    co_return co_await access.create(secret, fields);
}

Async<void> syncBackupTarget(VolumeAccess access)
{
    const KubernetesRef which = longhornRef(u"BackupTarget"_s, u"default"_s);
    CASTELLO_CO_TRY(before, access.read(which));
    if (before.isEmpty()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("Longhorn is not running with a backup target; deploy the castle first"));
    }
    CASTELLO_CO_CHECK(refuseDrainedMachines(access));
    CASTELLO_CO_CHECK(plantBackupKeys(access));
    const auto begun = access.now();
    auto calmAt = begun;
    const QDateTime last = lastSyncOf(before);
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(target, access.read(which));
        const bool isAvailable = target[u"status"][u"available"].toBool();
        if (isAvailable && lastSyncOf(target) > last) {
            co_return {};
        }
        const QString words = isAvailable ? QString() : conditionMessage(target, u"Unavailable"_s);
        calmAt = words.isEmpty() ? access.now() : calmAt;
        if (access.now() - begun > kLongestSync || access.now() - calmAt > kTargetPatience) {
            co_return failure(ErrorCode::Unreachable,
                Text::tr("Longhorn cannot use the backup target %1; check that the target is "
                         "running, that it allows access from the machines, and that you have "
                         "deployed the castle with this target")
                    .arg(access.cluster->castle.components.backups.value_or(Backups()).target),
                words);
        }
        access.say(Text::tr("waiting for Longhorn to read its backup target")
            + (words.isEmpty() ? QString() : u": "_s + words));
        if (attempt % 5
            == 0) { // by the cluster's own clock: a time ahead of it would have it read without end
            const QDateTime asked = (last.isValid() ? last : access.cluster->now().addDays(-1))
                                        .addSecs(1 + attempt / 5);
            const QJsonObject request {{u"spec"_s,
                QJsonObject {{u"syncRequestedAt"_s, asked.toUTC().toString(Qt::ISODate)}}}};
            CASTELLO_CO_CHECK(access.patch(which, request));
        }
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

BackupOwner ownerOfBackup(const QJsonValue &labels)
{
    const auto status = QJsonDocument::fromJson(labels[u"KubernetesStatus"].toString().toUtf8());
    const bool wasClaimed
        = !status[u"pvcName"].toString().isEmpty() && status[u"lastPVCRefAt"].toString().isEmpty();
    return {wasClaimed ? status[u"namespace"].toString() + u'/' + status[u"pvcName"].toString()
                       : QString(),
        QUuid::fromString(labels[kCastleLabel].toString())};
}

std::optional<VolumeBackup> wholeBackup(const QJsonObject &object)
{
    const QJsonValue status = object[u"status"];
    if (status[u"state"] != "Completed"_L1 || status[u"lastSyncedAt"].toString().isEmpty()
        || status[u"url"].toString().isEmpty()
        || object[u"metadata"][u"deletionTimestamp"].isString()) {
        return std::nullopt;
    }
    return VolumeBackup {refOf(object).name,
        status[u"volumeName"].toString(),
        ownerOfBackup(status[u"labels"]),
        QDateTime::fromString(status[u"snapshotCreatedAt"].toString(), Qt::ISODate),
        status[u"volumeSize"].toString().toLongLong(),
        status[u"url"].toString()};
}

Async<QList<VolumeBackup>> volumeBackups(VolumeAccess access)
{
    CASTELLO_CO_TRY(objects, access.list(longhornRef(u"Backup"_s)));
    QList<VolumeBackup> backups;
    for (const QJsonObject &object : std::as_const(objects)) {
        if (const auto backup = wholeBackup(object)) {
            backups.append(*backup);
        }
    }
    std::ranges::stable_sort(backups, std::ranges::greater(), &VolumeBackup::time);
    co_return backups;
}

} // namespace castello
