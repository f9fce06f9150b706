// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Whether Longhorn's scheduled backups succeed. Its job exits with 0 when all of them fail, and a
// full target stays available. Source: longhorn-manager 1.12.1, app/recurringjob/volume.go.

#include "model/base/text.h"
#include "model/health/assess.h"
#include "model/volumes/cronline.h"
#include "model/volumes/volumelist.h"

#include <QJsonArray>
#include <QLocale>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kBackupStartSeconds = 300; ///< until a job has begun with a volume

bool isBackedUpBy(const QJsonObject &volume, const QJsonObject &job)
{
    const QString group = u"recurring-job-group.longhorn.io/"_s;
    const QString single = u"recurring-job.longhorn.io/"_s;
    QStringList labels = volume[u"metadata"][u"labels"].toObject().keys();
    labels.removeIf([&](const QString &it) {
        return (!it.startsWith(group) && !it.startsWith(single)) || it == single + u"source"_s;
    });
    if (labels.isEmpty()) {
        labels.append(group + u"default"_s);
    }
    const QJsonArray groups = job[u"spec"][u"groups"].toArray();
    const auto isMember
        = [&](const QJsonValue &name) { return labels.contains(group + name.toString()); };
    return job[u"spec"][u"task"].toString().startsWith(u"backup")
        && (labels.contains(single + job[u"metadata"][u"name"].toString())
            || std::any_of(groups.begin(), groups.end(), isMember));
}

bool hasMissedTwoTurns(const QJsonObject &volume, const QJsonObject &job, const QDateTime &now)
{
    const auto schedule = CronLine::parse(job[u"spec"][u"cron"].toString());
    const QDateTime since = std::max({timeOf(volume[u"status"][u"lastBackupAt"]),
        timeOf(volume[u"metadata"][u"creationTimestamp"]),
        timeOf(job[u"metadata"][u"creationTimestamp"])});
    const QDateTime first = schedule && since.isValid() ? schedule->next(since) : QDateTime();
    const QDateTime second = first.isValid() ? schedule->next(first) : QDateTime();
    return second.isValid() && second.secsTo(now) >= kBackupStartSeconds;
}

/// The status of the newest backup of the volume that is in this state; undefined if there is none.
QJsonValue newestBackupIn(
    const ObservedCastle &seen, const QJsonObject &volume, QLatin1StringView state)
{
    const QJsonValue name = volume[u"metadata"][u"name"];
    QDateTime newest = timeOf(volume[u"status"][u"lastBackupAt"]);
    QJsonValue found = QJsonValue::Undefined;
    for (const QJsonObject &backup : seen.objects[Watched::Backups]) {
        const QDateTime time = timeOf(backup[u"metadata"][u"creationTimestamp"]);
        const bool isOfVolume = backup[u"metadata"][u"labels"][u"backup-volume"] == name
            || backup[u"status"][u"volumeName"] == name;
        if (isOfVolume && backup[u"status"][u"state"] == state && time >= newest) {
            newest = time;
            found = backup[u"status"];
        }
    }
    return found;
}

void judgeBackups(const ObservedCastle &seen, const QJsonObject &volume, HealthItem &item)
{
    QList<QJsonObject> jobs = seen.objects[Watched::RecurringJobs].values();
    jobs.removeIf([&volume](const QJsonObject &job) { return !isBackedUpBy(volume, job); });
    const auto isLate
        = [&](const QJsonObject &job) { return hasMissedTwoTurns(volume, job, seen.now); };
    const QString error = newestBackupIn(seen, volume, "Error"_L1)[u"error"].toString();
    const bool isUploading
        = error.isEmpty() && newestBackupIn(seen, volume, "InProgress"_L1).isObject();
    const QDateTime last = timeOf(volume[u"status"][u"lastBackupAt"]);
    const QString loss = last.isValid()
        ? Text::tr("If the cluster is lost, so is everything written since %1.")
              .arg(QLocale().toString(last.toLocalTime(), QLocale::ShortFormat))
        : Text::tr("If the cluster is lost, so is all data of this volume.");
    if (jobs.isEmpty()) {
        item.set(HealthState::Degraded,
            u"NoBackupJob"_s,
            {},
            {Text::tr("No recurring backup job includes this volume."),
                Text::tr(
                    "Add the volume to the job group “default”. To exclude it on purpose, give it "
                    "the label %1=enabled.")
                    .arg(kNoJobsLabel)});
        item.consequence = loss;
    } else if (std::ranges::any_of(jobs, isLate) && !isUploading) {
        item.set(HealthState::Degraded,
            u"BackupOverdue"_s,
            error,
            {Text::tr("At least two scheduled backups have failed or did not run."),
                {error.contains(u"AccessDenied")
                            || error.contains(u"permission denied", Qt::CaseInsensitive)
                        ? Text::tr(
                              "Allow Longhorn to write to the backup target, then start a backup")
                        : Text::tr(
                              "Check that the backup target has free space, then start a backup"),
                    SuggestedCommand {Suggestion::Backup, {}, {item.name}}}});
        item.consequence = loss;
    } else if (seen.unlistedClaims.contains(item.name)) {
        item.set(HealthState::Degraded,
            u"NotListed"_s,
            {},
            {Text::tr("The PVC has a backup, but is not yet in the list of volumes that a redeploy "
                      "restores."),
                {Text::tr("Deploy, or update the list of backed-up volumes without a deploy"),
                    SuggestedCommand {Suggestion::Upkeep}}});
        item.consequence
            = Text::tr("If the cluster is lost, the next deploy creates this PVC empty.");
    }
}

} // namespace

QList<HealthItem> backupHealth(const ObservedCastle &seen)
{
    QList<HealthItem> items;
    if (!seen.castle.components.backups || seen.kubernetesTrouble
        || !seen.objects.contains(Watched::RecurringJobs)) {
        return items;
    }
    for (const QJsonObject &volume : seen.objects[Watched::Volumes]) {
        HealthItem item {
            HealthKind::Volume, nameOfVolume(volume), u"Backup"_s, {u"components.backups"_s}};
        if (item.name.contains(u'/') && !volume[u"metadata"][u"labels"][kNoJobsLabel].isString()) {
            judgeBackups(seen, volume, item);
        }
        if (item.needsAttention()) { // the volume's own item shows its last backup
            items.append(item);
        }
    }
    return items;
}

} // namespace castello
