// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/upkeep/upkeep.h"

#include "backends/engine/etcd/etcdkeeping.h"
#include "backends/engine/files/sitesecrets.h"
#include "backends/engine/site.h"
#include "backends/engine/upkeep/exports.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "model/base/text.h"
#include "model/health/upkeep.h"
#include "model/providers/porting.h"

#include <QDir>
#include <QLocale>

#include <cmath>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QDateTime lastEtcdSnapshot(const Site &site)
{
    return site.castle.cluster.etcdSnapshotInterval ? etcdBackups(site).value(0).takenAt
                                                    : QDateTime();
}

QString shownFile(const Site &site, const QString &path)
{
    const QString inside = QDir(site.filesFolder).relativeFilePath(path);
    return QDir::toNativeSeparators(inside.startsWith(u"..") ? path : inside);
}

Async<QString> takeScheduledSnapshot(ClusterPointer cluster, std::stop_token stop)
{
    const EtcdProgress unheard = [](const QString &, qint64) { };
    CASTELLO_CO_TRY(kept, backUpEtcd(cluster, {}, unheard, stop));
    co_return Text::tr("etcd snapshot saved to %1 (%2).", "file, size")
        .arg(shownFile(*cluster->site, kept.backup.path),
            QLocale().formattedDataSize(kept.backup.bytes));
}

} // namespace

Async<QList<Chore>> keepUp(ClusterPointer cluster, std::stop_token stop)
{
    const SitePointer site = cluster->site;
    QList<Chore> chores;
    const auto note = [&chores](const QString &subject, const Result<QString> &done) {
        if (!done || !done->isEmpty()) {
            chores.append({subject, done ? *done : done.error().toString(), !done});
        }
    };
    CASTELLO_CO_TRY(wasDeployed, loadAccess(site, stop));
    if (!wasDeployed) {
        co_return chores;
    }
    if (isEtcdSnapshotDue(site->castle, lastEtcdSnapshot(*site), site->now())) {
        note(u"etcd"_s, co_await takeScheduledSnapshot(cluster, stop));
    }
    if (site->castle.components.backups && !isListClosed(*site)) {
        const auto refreshed = co_await refreshVolumeList(cluster, stop);
        note(kVolumeListFile, refreshed.transform([&site](bool isNew) {
            return isNew ? Text::tr("%1 lists the volumes that there are now.")
                               .arg(ownFile(site->castle, kVolumeListFile))
                         : QString();
        }));
    }
    const QDateTime now = QDateTime::currentDateTimeUtc(); // which TLS goes by, also in the lab
    for (const QString &path : dueExports(*site, now)) {
        const QString file = shownFile(*site, path);
        const auto renewed = co_await renewExport(site, path, now, stop);
        note(file, renewed.transform([&file](bool isNew) {
            return isNew ? Text::tr("The certificate in %1 was renewed for a year.").arg(file)
                         : QString();
        }));
    }
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    co_return chores;
}

void lookAtUpkeep(const Site &site, ObservedCastle &seen)
{
    constexpr double kDay = 24 * 3600;
    seen.lastEtcdSnapshot = lastEtcdSnapshot(site);
    seen.daysOfExports.clear();
    const QMap<QString, QDateTime> ends = exportedConfigs(site.stateFolder);
    for (const auto &[path, end] : ends.asKeyValueRange()) {
        seen.daysOfExports.insert(shownFile(site, path),
            int(std::floor(double(QDateTime::currentDateTimeUtc().secsTo(end)) / kDay)));
    }
}

} // namespace castello
