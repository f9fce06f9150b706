// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/health/upkeep.h"

#include "model/base/duration.h"
#include "model/base/text.h"

#include <QLocale>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Remedy upkeepRemedy()
{
    return {Text::tr("Run the maintenance tasks, which report what fails. cron can run them while "
                     "no window is open"),
        SuggestedCommand {Suggestion::Upkeep}};
}

HealthItem snapshotsItem(const ObservedCastle &seen)
{
    HealthItem item {HealthKind::Etcd, u"snapshots"_s, u"Schedule"_s};
    const QDateTime born = seen.createdAt();
    const QDateTime last = seen.lastEtcdSnapshot < born ? QDateTime() : seen.lastEtcdSnapshot;
    item.words = last.isValid()
        ? Text::tr("the last one is of %1")
              .arg(QLocale().toString(last.toLocalTime(), QLocale::ShortFormat))
        : Text::tr("none yet", "snapshot");
    const QDateTime from = std::max(last, born); // an invalid time is before all others
    const std::chrono::seconds interval = seen.castle.cluster.etcdSnapshotInterval->length;
    if (!from.isValid() || from.secsTo(seen.now) > 2 * interval.count()) {
        item.set(HealthState::Degraded,
            u"Overdue"_s,
            item.words,
            {Text::tr("An etcd snapshot is due every %1, and none was taken.")
                    .arg(durationText(interval)),
                upkeepRemedy()});
        item.consequence = Text::tr("A recovery would lose everything since the last one.");
    }
    return item;
}

HealthItem exportItem(const QString &file, int days)
{
    constexpr int kLastDays = 14;
    HealthItem item {HealthKind::Certificate, file};
    item.words = days < 0 ? QString() : Text::tr("%n day(s) left", nullptr, days);
    if (days <= kLastDays) {
        item.set(days < 0 ? HealthState::Failed : HealthState::Degraded,
            days < 0 ? u"Expired"_s : u"NotRenewed"_s,
            item.words,
            {Text::tr("The client certificate in this file was not renewed."), upkeepRemedy()});
        item.consequence = Text::tr("Once it has expired, the cluster refuses whoever uses the "
                                    "file; Castello does not need it.");
    }
    return item;
}

} // namespace

bool isEtcdSnapshotDue(const Castle &castle, const QDateTime &last, const QDateTime &now)
{
    const auto &interval = castle.cluster.etcdSnapshotInterval;
    return interval
        && (!last.isValid()
            || last.secsTo(now) * 10 >= std::chrono::seconds(interval->length).count() * 9);
}

QList<HealthItem> upkeepHealth(const ObservedCastle &seen)
{
    QList<HealthItem> items;
    if (seen.castle.cluster.etcdSnapshotInterval) {
        items.append(snapshotsItem(seen));
    }
    for (const auto &[file, days] : seen.daysOfExports.asKeyValueRange()) {
        items.append(exportItem(file, days));
    }
    return items;
}

} // namespace castello
