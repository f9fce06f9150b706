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
    return {Text::tr("Run the scheduled maintenance now to see which of its tasks fails. A cron "
                     "job can run the maintenance while Castello is closed"),
        SuggestedCommand {Suggestion::Upkeep}};
}

HealthItem snapshotsItem(const ObservedCastle &seen)
{
    HealthItem item {HealthKind::Etcd, u"snapshots"_s, u"Schedule"_s};
    const QDateTime born = seen.createdAt();
    const QDateTime last = seen.lastEtcdSnapshot < born ? QDateTime() : seen.lastEtcdSnapshot;
    item.words = last.isValid()
        ? Text::tr("last snapshot: %1")
              .arg(QLocale().toString(last.toLocalTime(), QLocale::ShortFormat))
        : Text::tr("no snapshot yet", "snapshot");
    const QDateTime from = std::max(last, born); // an invalid time is before all others
    const std::chrono::seconds interval = seen.castle.cluster.etcdSnapshotInterval->length;
    if (!from.isValid() || from.secsTo(seen.now) > 2 * interval.count()) {
        item.set(HealthState::Degraded,
            u"Overdue"_s,
            item.words,
            {Text::tr("An etcd snapshot is scheduled every %1, but is overdue.")
                    .arg(durationText(interval)),
                upkeepRemedy()});
        item.consequence
            = Text::tr("Recovering etcd would lose all changes since the last snapshot.");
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
            {Text::tr("The client certificate in the exported kubeconfig or talosconfig was not "
                      "renewed."),
                upkeepRemedy()});
        item.consequence
            = Text::tr("Once the certificate has expired, the cluster rejects clients that use "
                       "this kubeconfig or talosconfig; Castello itself does not need the file.");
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
