// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/storage/longhornbackups.h"

#include "backends/lab/guests/objects/conditions.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QUrlQuery>

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kPollInterval = 300s;
constexpr auto kStage = 4s;

void putLonghornObject(const StorageWorld &world, const ObjectKey &key, const QJsonObject &spec)
{
    if (world.objects.find(key) == nullptr) {
        (void)world.objects.apply(
            objectOf(key, {{u"spec"_s, spec}}), u"longhorn-manager"_s, true, world.now);
    }
}

/// Empty when it answers.
QString troubleOfTarget(const StorageWorld &world, const QJsonObject &target)
{
    const QString url = target[u"spec"][u"backupTargetURL"].toString();
    const QJsonObject *keys = world.objects.find({u"v1"_s,
        u"Secret"_s,
        keyOf(target).space,
        target[u"spec"][u"credentialSecret"].toString()});
    if (url.isEmpty()) {
        return u"backup target URL is empty"_s;
    }
    if (url.startsWith(u"s3:")
        && (keys == nullptr || !(*keys)[u"data"][u"AWS_SECRET_ACCESS_KEY"].isString())) {
        return u"could not access s3 without credential secret"_s;
    }
    return world.mishaps.hits(Mishap::BackupTargetAway)
        ? u"failed to list system backups in %1: connection refused"_s.arg(url)
        : QString();
}

QJsonObject statusOfStored(const StoredBackup &backup, const QString &url, Scheduler::Time now)
{
    return {{u"state"_s, u"Completed"_s},
        {u"progress"_s, 100},
        {u"url"_s,
            u"%1?backup=%2&volume=%3"_s.arg(url.section(u'?', 0, 0), backup.name, backup.volume)},
        {u"backupTargetName"_s, u"default"_s}, // the webhook of a restored volume needs it
        {u"volumeName"_s, backup.volume},
        {u"volumeSize"_s, QString::number(backup.bytes)},
        {u"snapshotCreatedAt"_s, timeText(backup.time)},
        {u"labels"_s, backup.labels},
        {u"lastSyncedAt"_s, timeText(now)}};
}

/// Stage 2: the volumes' folders; 1: their newest backups, and that there are backups; 0: what
/// those are.
void tellStored(const StorageWorld &world, const QString &url, int stage)
{
    ObjectStore &objects = world.objects;
    QMap<QString, StoredBackup> newest;
    for (const StoredBackup &backup : world.stores.value(url.section(u'?', 0, 0))) {
        newest.insert(backup.volume, backup);
        const ObjectKey key = longhornKey(u"Backup"_s, backup.name);
        if (stage <= 1) {
            putLonghornObject(world, key, {});
        }
        if (stage == 0 && !objects.find(key)->value(u"status")[u"lastSyncedAt"].isString()) {
            objects.setStatus(key, statusOfStored(backup, url, world.now));
        }
    }
    for (const StoredBackup &last : std::as_const(newest)) {
        putLonghornObject(world,
            backupVolumeKey(last.volume),
            {{u"volumeName"_s, last.volume}, {u"backupTargetName"_s, u"default"_s}});
        if (stage > 1) {
            continue;
        }
        objects.setStatus(backupVolumeKey(last.volume),
            {{u"lastBackupName"_s, last.name},
                {u"lastBackupAt"_s, timeText(last.time)},
                {u"labels"_s, last.labels},
                {u"lastSyncedAt"_s, timeText(world.now)}});
        if (const QJsonObject *volume = objects.find(longhornKey(u"Volume"_s, last.volume))) {
            QJsonObject status = volume->value(u"status").toObject();
            status[u"lastBackup"] = last.name;
            status[u"lastBackupAt"] = timeText(last.time);
            objects.setStatus(keyOf(*volume), status);
        }
    }
}

bool matchesCron(const QString &field, int value)
{
    return std::ranges::any_of(field.split(u','), [value](const QString &term) {
        const QString range = term.section(u'/', 0, 0);
        const int first = range.section(u'-', 0, 0).toInt();
        const int last = range == u"*" || (term.contains(u'/') && !range.contains(u'-'))
            ? 59
            : range.section(u'-', -1).toInt();
        return value >= first && value <= last
            && (value - first) % std::max(term.section(u'/', 1).toInt(), 1) == 0;
    });
}

void beginJobs(const StorageWorld &world, const LonghornVolumes &volumes)
{
    const qint64 minute = world.now.time_since_epoch() / 1min;
    for (const QJsonObject &job : longhornObjects(world.objects, u"RecurringJob"_s)) {
        const QStringList cron = job[u"spec"][u"cron"].toString().split(u' ');
        if (!matchesCron(cron.value(0), int(minute % 60))
            || !matchesCron(cron.value(1), int(minute / 60 % 24))) {
            continue;
        }
        for (const auto &[volume, data] : volumes.all().asKeyValueRange()) {
            const QString name = u"backup-%1-%2"_s.arg(volume.right(8)).arg(minute);
            QJsonObject labels = job[u"spec"][u"labels"].toObject();
            labels[u"RecurringJob"] = keyOf(job).name;
            labels[u"KubernetesStatus"] = QString::fromUtf8(
                QJsonDocument(data.kubernetesStatus).toJson(QJsonDocument::Compact));
            const QJsonObject object = *world.objects.find(longhornKey(u"Volume"_s, volume));
            const QStringList groups = object[u"metadata"][u"labels"].toObject().keys().filter(
                u"recurring-job-group."_s);
            const bool isOfDefaultGroup
                = groups.isEmpty() || groups.contains(u"recurring-job-group.longhorn.io/default");
            if (data.bytesToRestore == 0 && isOfDefaultGroup
                && object[u"status"][u"robustness"] != "faulted"_L1) {
                putLonghornObject(world,
                    longhornKey(u"Snapshot"_s, name),
                    {{u"volume"_s, volume}, {u"createSnapshot"_s, true}, {u"labels"_s, labels}});
                putLonghornObject(world,
                    longhornKey(u"Backup"_s, name),
                    {{u"snapshotName"_s, name}, {u"labels"_s, labels}});
            }
        }
    }
}

/// After its own backup a job deletes the oldest of the volume that bear its name.
void pruneAfter(const StorageWorld &world, QList<StoredBackup> &store, const QJsonObject &snapshot)
{
    const QJsonValue name = snapshot[u"spec"][u"labels"][u"RecurringJob"];
    const QJsonObject *job = world.objects.find(longhornKey(u"RecurringJob"_s, name.toString()));
    const auto isIts = [&](const StoredBackup &it) {
        return it.volume == snapshot[u"spec"][u"volume"] && it.labels[u"RecurringJob"] == name;
    };
    const int retain
        = job ? std::max((*job)[u"spec"][u"retain"].toInt(), 1) : std::numeric_limits<int>::max();
    while (std::ranges::count_if(store, isIts) > retain) {
        const StoredBackup oldest
            = store.takeAt(std::ranges::find_if(store, isIts) - store.begin());
        world.objects.remove(longhornKey(u"Backup"_s, oldest.name));
        world.objects.remove(longhornKey(u"Snapshot"_s, oldest.name));
    }
}

} // namespace

void LonghornBackups::readTarget(
    const StorageWorld &world, const QJsonObject &target, const QString &trouble)
{
    if (world.now - m_readAt < kStage) {
        return;
    }
    QJsonObject status = target[u"status"].toObject();
    const QString url = target[u"spec"][u"backupTargetURL"].toString();
    const QString last = status.value(u"lastSyncedAt").toString();
    if (m_stagesLeft > 0) {
        m_readAt = world.now;
        tellStored(world, url, --m_stagesLeft);
    } else if (last.isEmpty() || target[u"spec"][u"syncRequestedAt"].toString() > last
        || world.now - m_readAt >= kPollInterval) {
        m_readAt = world.now;
        if (trouble.isEmpty() && status.value(u"available").toBool()) {
            status[u"lastSyncedAt"] = timeText(world.now);
            m_stagesLeft = 2;
            tellStored(world, url, m_stagesLeft);
        }
        status[u"available"] = trouble.isEmpty();
        world.objects.setStatus(keyOf(target),
            withCondition(status,
                {u"Unavailable"_s,
                    trouble.isEmpty() ? u"False"_s : u"True"_s,
                    trouble.isEmpty() ? QString() : u"Unavailable"_s,
                    trouble},
                world.now));
    }
}

void LonghornBackups::takeSnapshots(const StorageWorld &world, const LonghornVolumes &volumes)
{
    m_snapshots.removeIf([&world](const auto &it) {
        return world.objects.find(longhornKey(u"Snapshot"_s, it.key())) == nullptr;
    });
    for (const QJsonObject &snapshot : longhornObjects(world.objects, u"Snapshot"_s)) {
        const QString name = snapshot[u"spec"][u"volume"].toString();
        const QJsonObject *volume = world.objects.find(longhornKey(u"Volume"_s, name));
        if (m_snapshots.contains(keyOf(snapshot).name) || volume == nullptr) {
            continue;
        }
        const VolumeData data = volumes.all().value(name);
        const bool hasEngine = (*volume)[u"status"][u"robustness"] != "faulted"_L1
            && (data.attachedTo.isEmpty() || isReadyThere(world.kubernetes, data.attachedTo));
        if (hasEngine) {
            m_snapshots.insert(keyOf(snapshot).name,
                {{},
                    name,
                    (*volume)[u"spec"][u"size"].toString().toLongLong(),
                    data.content,
                    world.now});
        }
        world.objects.setStatus(keyOf(snapshot),
            {{u"readyToUse"_s, hasEngine},
                {u"error"_s, hasEngine ? QString() : u"the volume's engine is not running"_s}});
    }
}

void LonghornBackups::upload(const StorageWorld &world,
    const QJsonObject &backup,
    const QString &url,
    const QString &trouble)
{
    const ObjectKey key = keyOf(backup);
    const QString snapshot = backup[u"spec"][u"snapshotName"].toString();
    const QString state = backup[u"status"][u"state"].toString();
    if (!m_snapshots.contains(snapshot) || state == u"Error" || state == u"Completed") {
        return;
    }
    StoredBackup made = m_snapshots[snapshot];
    QList<StoredBackup> &store = world.stores[url.section(u'?', 0, 0)];
    const bool isIncremental = std::ranges::contains(store, made.volume, &StoredBackup::volume);
    Upload &upload = m_uploads[key.name];
    upload.bytes = upload.bytes > 0 ? upload.bytes
                                    : std::max<qint64>(made.bytes / (isIncremental ? 10 : 1), 1);
    upload.sent += world.bytesMovedIn(std::min<std::chrono::milliseconds>(world.now - m_last, 1s));
    const int progress = int(std::min(upload.sent, upload.bytes) * 100 / upload.bytes);
    const QString error = world.mishaps.hits(Mishap::BackupTargetFull) && progress >= 50
        ? u"failed to write data during saving blocks: no space left on device"_s
        : trouble;
    QJsonObject status {{u"state"_s,
                            !error.isEmpty()     ? u"Error"_s
                                : progress < 100 ? u"InProgress"_s
                                                 : u"Completed"_s},
        {u"progress"_s, progress},
        {u"volumeName"_s, made.volume},
        {u"error"_s, error}};
    world.objects.setStatus(key, status);
    if (!error.isEmpty() || progress == 100) {
        m_uploads.remove(key.name);
    }
    if (error.isEmpty() && progress == 100) {
        made.name = key.name;
        made.labels = backup[u"spec"][u"labels"].toObject();
        store.append(made);
        pruneAfter(world, store, *world.objects.find(longhornKey(u"Snapshot"_s, snapshot)));
        m_stagesLeft = std::max(m_stagesLeft, 1); // it is read back
    }
}

Timers LonghornBackups::timers() const
{
    const Scheduler::Time nextMinute = std::chrono::floor<std::chrono::minutes>(m_last) + 1min;
    return {m_readAt + kStage,
        m_readAt + kPollInterval,
        m_uploads.isEmpty() ? nextMinute : m_last + 1ms};
}

void LonghornBackups::tick(const StorageWorld &world, const LonghornVolumes &volumes)
{
    const QJsonObject *found = world.objects.find(longhornKey(u"BackupTarget"_s, u"default"_s));
    if (found == nullptr) {
        m_last = world.now;
        return;
    }
    const QJsonObject target = *found;
    const QString trouble = troubleOfTarget(world, target);
    readTarget(world, target, trouble);
    if (trouble.isEmpty()
        && world.now.time_since_epoch() / 1min != m_last.time_since_epoch() / 1min) {
        beginJobs(world, volumes);
    }
    takeSnapshots(world, volumes);
    for (const QJsonObject &backup : longhornObjects(world.objects, u"Backup"_s)) {
        upload(world, backup, target[u"spec"][u"backupTargetURL"].toString(), trouble);
    }
    m_last = world.now;
}

} // namespace castello::lab
