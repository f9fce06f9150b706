// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/upkeep/upkeep.h"

#include "backends/engine/core/site.h"
#include "backends/engine/etcd/etcdkeeping.h"
#include "backends/engine/secrets/exports.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "model/base/text.h"
#include "model/health/assess.h"
#include "model/health/upkeep.h"
#include "model/providers/porting.h"

#include <QDir>
#include <QLocale>

#include <algorithm>
#include <cmath>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QDateTime lastEtcdSnapshot(const Site &site)
{
    return site.castle.cluster.etcdSnapshotInterval ? etcdBackups(site).value(0).takenAt
                                                    : QDateTime();
}

/// A snapshot from before this time is of a cluster that was destroyed. The upkeep of cron does not
/// log in to a provider, so it goes by the oldest Kubernetes node.
Async<QDateTime> clusterCreation(ClusterPointer cluster, std::stop_token stop)
{
    const auto kubernetes = cluster->kubernetes();
    if (!cluster->vms.isEmpty() || !kubernetes) {
        co_return oldestCreation(cluster->vms.values());
    }
    const KubernetesRef kind {u"v1"_s, u"Node"_s};
    CASTELLO_CO_TRY(objects, kubernetes->objects().list(kind, stop));
    QList<QDateTime> times;
    for (const QJsonObject &object : std::as_const(objects)) {
        times.append(timeOf(object[u"metadata"][u"creationTimestamp"]));
    }
    co_return times.isEmpty() ? QDateTime() : std::ranges::min(times);
}

/// PVCs that have a backup which a new cluster would not restore.
QStringList unlistedClaims(const Site &site, const ObservedCastle &seen)
{
    QStringList claims;
    const auto list = loadVolumeList(site);
    if (!site.castle.components.backups || !list) {
        return claims;
    }
    for (const QJsonObject &volume : seen.objects[Watched::Volumes]) {
        if (const QString claim = nameOfVolume(volume); claim.contains(u'/')
            && timeOf(volume[u"status"][u"lastBackupAt"]).isValid()
            && !std::ranges::contains(list->volumes, claim, &KeptVolume::claim)) {
            claims.append(claim);
        }
    }
    return claims;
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
    const QDateTime last = lastEtcdSnapshot(*site);
    bool isDue = isEtcdSnapshotDue(site->castle, last, site->now());
    if (!isDue && last.isValid()) {
        isDue = last < (co_await clusterCreation(cluster, stop)).value_or(QDateTime());
    }
    if (isDue) {
        note(u"etcd"_s, co_await takeScheduledSnapshot(cluster, stop));
    }
    if (site->castle.components.backups && !isListClosed(*site)) {
        auto refreshed = co_await refreshVolumeList(cluster, stop);
        if (refreshed.value_or(false)) {
            refreshed = (co_await commitVolumeList(site, stop)).transform([] { return true; });
        }
        note(kVolumeListFile, refreshed.transform([&site](bool isNew) {
            return isNew ? Text::tr("%1 was updated with the current volumes.")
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
    seen.unlistedClaims = unlistedClaims(site, seen);
    seen.daysOfExports.clear();
    const QMap<QString, QDateTime> ends = exportedConfigs(site.stateFolder);
    for (const auto &[path, end] : ends.asKeyValueRange()) {
        seen.daysOfExports.insert(shownFile(site, path),
            int(std::floor(double(QDateTime::currentDateTimeUtc().secsTo(end)) / kDay)));
    }
}

} // namespace castello
