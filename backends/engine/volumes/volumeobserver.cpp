// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/volumes/volumeobserver.h"

#include "backends/engine/core/filewriter.h"
#include "backends/engine/core/site.h"
#include "model/base/text.h"
#include "model/document/realpath.h"
#include "model/providers/porting.h"

#include <QDir>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString volumeListPath(const Site &site)
{
    return QDir(site.filesFolder).filePath(ownFile(site.castle, kVolumeListFile));
}

/// Where the castle's other clusters have theirs.
QStringList otherVolumeLists(const Site &site)
{
    const QDir folder(site.filesFolder);
    QStringList paths {folder.filePath(kVolumeListFile)};
    for (const QString &replica : folder.entryList({kReplicaFolderPrefix + u'*'}, QDir::Dirs)) {
        paths.append(folder.filePath(replica + u'/' + kVolumeListFile));
    }
    paths.removeAll(volumeListPath(site));
    return paths;
}

/// Empty where it cannot be read.
VolumeList otherVolumeList(const QString &path)
{
    return readVolumeList(readIfThere(path).value_or(QByteArray())).value_or(VolumeList());
}

/// Without the list.
Async<ObservedVolumes> askForVolumes(KubernetesObjects objects, std::stop_token stop)
{
    const KubernetesRef system {u"v1"_s, u"Namespace"_s, {}, u"kube-system"_s};
    CASTELLO_CO_TRY(space, objects.read(system, stop));
    CASTELLO_CO_TRY(persistentVolumes, objects.list(persistentVolumeRef(), stop));
    CASTELLO_CO_TRY(volumes, objects.list(longhornRef(u"Volume"_s), stop));
    CASTELLO_CO_TRY(target, objects.read(longhornRef(u"BackupTarget"_s, u"default"_s), stop));
    const KubernetesRef anyClaim {u"v1"_s, u"PersistentVolumeClaim"_s};
    QList<QJsonObject> claims;
    if (!volumes.isEmpty()) {
        CASTELLO_CO_TRY(listed, objects.list(anyClaim, stop));
        claims = listed;
    }
    if (!space) { // for a moment, in a new cluster
        co_return failure(ErrorCode::Unreachable,
            Text::tr("the cluster has no namespace kube-system yet; try again"));
    }
    co_return ObservedVolumes {{},
        space->value(u"metadata")[u"uid"].toString(),
        livingVolumes(persistentVolumes, volumes, claims),
        target && !target->value(u"status")[u"available"].toBool(),
        target.value_or(QJsonObject()).value(u"spec")[u"backupTargetURL"].toString()};
}

Result<ObservedVolumes> withList(ObservedVolumes seen, const Site &site)
{
    return loadVolumeList(site).transform([&seen](const VolumeList &list) {
        seen.list = list;
        return seen;
    });
}

} // namespace

Result<VolumeList> loadVolumeList(const Site &site)
{
    const QString path = volumeListPath(site);
    const QString shown = QDir::toNativeSeparators(path);
    if (!QFileInfo::exists(path)) {
        return VolumeList {site.castleId};
    }
    const auto text = readIfThere(path);
    if (!text) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("%1 cannot be read; check its permissions").arg(shown));
    }
    auto list = readVolumeList(*text);
    if (!list) {
        return std::unexpected(std::move(list).error().within(shown));
    }
    if (list->castle != site.castleId) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("%1 lists the volumes of another castle; give each castle a folder of its own")
                .arg(shown));
    }
    return list;
}

Result<void> saveVolumeList(const Site &site, const VolumeList &list)
{
    const QString path = volumeListPath(site);
    return requireInside(site.filesFolder, path).and_then([&] {
        return writeWhole(path, writeVolumeList(list));
    });
}

bool sharesBackupTarget(const Site &site)
{
    return !otherVolumeLists(site).isEmpty();
}

Result<void> requireOwnVolumes(const Site &site, const ObservedVolumes &seen)
{
    for (const QString &path : otherVolumeLists(site)) {
        const VolumeList other = otherVolumeList(path);
        for (const KeptVolume &kept :
            other.finalAt.isValid() ? QList<KeptVolume>() : seen.awaited()) {
            if (std::ranges::contains(other.volumes, kept.volume, &KeptVolume::volume)) {
                return failure(ErrorCode::Conflict,
                    Text::tr(
                        "according to the file %2, the volume of the PVC %1 is in use in another "
                        "cluster of this castle, and two clusters would mix up its backups. If "
                        "that cluster has been destroyed, delete that file. If it is still "
                        "running, delete %3: a deploy then starts with empty volumes, and a move "
                        "of the cluster to another provider transfers the data")
                        .arg(kept.claim,
                            QDir::toNativeSeparators(path),
                            QDir::toNativeSeparators(volumeListPath(site))));
            }
        }
    }
    return {};
}

QString livingListElsewhere(const Site &site)
{
    for (const QString &path : otherVolumeLists(site)) {
        const VolumeList other = otherVolumeList(path);
        if (!other.volumes.isEmpty() && !other.finalAt.isValid()) {
            return QDir::toNativeSeparators(QDir(site.filesFolder).relativeFilePath(path));
        }
    }
    return {};
}

bool isListClosed(const Site &site)
{
    return loadVolumeList(site).value_or(VolumeList()).finalAt.isValid();
}

Async<ObservedVolumes> lookAtVolumes(VolumeAccess access)
{
    const std::function ask = [&access] { return askForVolumes(access.objects, access.stop); };
    CASTELLO_CO_TRY(seen, steps::persist<ObservedVolumes>(access.cluster, ask, access.stop));
    co_return withList(seen, *access.cluster->site);
}

Async<void> observeVolumes(ClusterPointer cluster, ObservedWorld *world, std::stop_token stop)
{
    Result<ObservedVolumes> seen;
    if (cluster->castle.components.longhorn && world->isKubernetesReachable) {
        const KubernetesObjects objects = cluster->kubernetes()->objects(); // it has answered
        seen = co_await askForVolumes(objects, stop);
        if (!seen) { // one lost answer is no news
            seen = co_await askForVolumes(objects, stop);
        }
    }
    if (stop.stop_requested()) {
        co_return failure(ErrorCode::Cancelled, Text::tr("cancelled"));
    }
    world->volumes = seen.value_or(ObservedVolumes());
    const auto list = loadVolumeList(*cluster->site);
    if (!list && cluster->castle.components.backups) {
        co_return std::unexpected(list.error());
    }
    world->volumes.list = list.value_or(VolumeList());
    co_return {};
}

Async<void> commitVolumeList(SitePointer site, std::stop_token stop)
{
    if (!site->infrastructure) {
        co_return {};
    }
    Result<void> kept;
    if (site->infrastructureTrouble) {
        kept = std::unexpected(*site->infrastructureTrouble);
    } else {
        const QStringList files {ownFile(site->castle, kVolumeListFile)};
        kept = co_await keepFiles(*site->infrastructure,
            files,
            u"Update the volume list of %1\n"_s.arg(site->castle.name),
            site->now(),
            stop);
    }
    co_return kept.transform_error([&site](Error error) {
        return std::move(error).within(
            Text::tr("%1 is saved on this computer, but not in the Git repository")
                .arg(ownFile(site->castle, kVolumeListFile)));
    });
}

Async<bool> refreshVolumeList(ClusterPointer cluster, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, VolumeAccess::open(cluster, {}, stop));
    CASTELLO_CO_TRY(asked, askForVolumes(access.objects, stop));
    const Site &site = *cluster->site;
    co_return withList(asked, site).and_then([&site](const ObservedVolumes &seen) {
        return seen.isListOutdated()
            ? saveVolumeList(site, seen.nextList()).transform([] { return true; })
            : Result<bool>(false);
    });
}

} // namespace castello
