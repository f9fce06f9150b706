// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/etcd/etcdbackups.h"

#include "backends/engine/core/site.h"
#include "model/base/text.h"
#include "model/document/realpath.h"
#include "model/providers/porting.h"
#include "model/system/files.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kEncrypted = u".snapshot.age"_s;
const QString kDescription = u".snapshot.json"_s;
constexpr qint64 kLongestDescription = 64 * 1024;
constexpr qsizetype kDays = 7;
constexpr qsizetype kNewest = 10; ///< whatever their day: a person took them for a reason
/// Whoever still writes has written within that time.
constexpr qint64 kDeadAfterSeconds = 3600;

QString descriptionOf(const QString &path)
{
    return path.chopped(kEncrypted.size()) + kDescription;
}

std::unexpected<Error> notWritable(const QString &folder)
{
    return failure(ErrorCode::PermissionDenied,
        Text::tr("etcd cannot be backed up into the folder %1; check who owns it, its permissions "
                 "and whether its disk is full or mounted read-only")
            .arg(QDir::toNativeSeparators(folder)));
}

Result<void> writeSmall(const QString &path, const QByteArray &content)
{
    // The folder may be a link to a larger disk, but no file in it may lead elsewhere.
    const QString folder = QFileInfo(path).path();
    const auto written
        = requireInside(folder, path).and_then([&] { return replaceFile(path, content); });
    return written
        ? written
        : writeFailure(
              written.error(), ErrorCode::PermissionDenied, notWritable(folder).error().message);
}

std::optional<EtcdBackup> readDescription(const QString &path)
{
    QFile file(path);
    const QString encrypted = path.chopped(kDescription.size()) + kEncrypted;
    if (!QFileInfo::exists(encrypted) || !file.open(QIODevice::ReadOnly)) {
        return std::nullopt;
    }
    const QJsonObject json = QJsonDocument::fromJson(file.read(kLongestDescription)).object();
    EtcdBackup backup;
    backup.path = encrypted;
    backup.castle = QUuid::fromString(json[u"castle"_s].toString());
    backup.castleName = json[u"name"_s].toString();
    backup.takenAt = QDateTime::fromString(json[u"time"_s].toString(), Qt::ISODate);
    backup.talos = json[u"talos"_s].toString();
    backup.kubernetes = json[u"kubernetes"_s].toString();
    backup.bytes = json[u"size"_s].toInteger();
    backup.sha256 = json[u"sha256"_s].toString();
    if (json.contains(u"run"_s)) {
        backup.run = QDateTime::fromString(json[u"run"_s].toString(), Qt::ISODate);
    }
    return backup.takenAt.isValid() ? std::optional(backup) : std::nullopt;
}

} // namespace

QString etcdBackupFolder(const Site &site)
{
    return QDir(site.filesFolder).filePath(ownFile(site.castle, u"backups/etcd"_s));
}

Result<void> prepareEtcdBackupFolder(const Site &site)
{
    const QString folder = etcdBackupFolder(site);
    if (!QDir().mkpath(folder)) {
        return notWritable(folder);
    }
    const QString ignored = QDir(folder).filePath(u".gitignore"_s);
    return QFileInfo::exists(ignored)
        ? Result<void>()
        : writeSmall(ignored, "# etcd snapshots are large binary files. Git ignores them.\n*\n"_ba);
}

QString newEtcdBackupPath(const Site &site, const QDateTime &takenAt)
{
    const QDir folder(etcdBackupFolder(site));
    for (QDateTime time = takenAt;; time = time.addSecs(1)) { // two in one second
        const QString path = folder.filePath(
            site.castle.name + u'-' + time.toString(u"yyyyMMdd'T'HHmmss'Z'"_s) + kEncrypted);
        if (!QFileInfo::exists(path) && !QFileInfo::exists(path + ".part"_L1)) {
            return path;
        }
    }
}

Result<void> describeEtcdBackup(const EtcdBackup &backup)
{
    QJsonObject json {{u"castle"_s, backup.castle.toString(QUuid::WithoutBraces)},
        {u"name"_s, backup.castleName},
        {u"time"_s, backup.takenAt.toString(Qt::ISODate)},
        {u"talos"_s, backup.talos},
        {u"kubernetes"_s, backup.kubernetes},
        {u"size"_s, backup.bytes},
        {u"sha256"_s, backup.sha256}};
    if (backup.run) {
        json[u"run"_s] = backup.run->toString(Qt::ISODate);
    }
    return writeSmall(descriptionOf(backup.path), QJsonDocument(json).toJson());
}

QList<EtcdBackup> etcdBackups(const Site &site)
{
    const QDir folder(etcdBackupFolder(site));
    QList<EtcdBackup> backups;
    for (const QString &name : folder.entryList({u'*' + kDescription}, QDir::Files)) {
        const auto backup = readDescription(folder.filePath(name));
        if (backup && backup->castle == site.castleId) {
            backups.append(*backup);
        }
    }
    std::ranges::stable_sort(backups, std::ranges::greater(), &EtcdBackup::takenAt);
    return backups;
}

QList<EtcdBackup> etcdBackupsOf(const Site &site, const QList<ObservedVm> &vms)
{
    QList<EtcdBackup> backups = etcdBackups(site);
    backups.removeIf(
        [since = oldestCreation(vms)](const EtcdBackup &it) { return it.takenAt < since; });
    return backups;
}

QList<EtcdBackup> superfluousEtcdBackups(const QList<EtcdBackup> &backups)
{
    QList<EtcdBackup> superfluous;
    QList<QDate> days;
    QList<QDateTime> runs;
    for (const EtcdBackup &backup : backups) {
        const QDate day = backup.takenAt.date();
        const bool isFirstOfDay = !days.contains(day);
        const bool isFirstOfRun = backup.run && !runs.contains(*backup.run);
        if (isFirstOfDay) {
            days.append(day);
        }
        if (isFirstOfRun) {
            runs.append(*backup.run);
        }
        const bool isRecent = &backup - &backups.first() < kNewest;
        if (!isRecent && !(isFirstOfDay && days.size() <= kDays) && !isFirstOfRun) {
            superfluous.append(backup);
        }
    }
    return superfluous;
}

QString shownPath(const Site &site, const EtcdBackup &backup)
{
    return QDir(site.filesFolder).relativeFilePath(backup.path);
}

QStringList pruneEtcdBackups(const Site &site)
{
    QStringList deleted;
    for (const EtcdBackup &backup : superfluousEtcdBackups(etcdBackups(site))) {
        if (QFile::remove(backup.path)) {
            QFile::remove(descriptionOf(backup.path));
            deleted.append(QFileInfo(backup.path).fileName());
        }
    }
    const QDir folder(etcdBackupFolder(site));
    const QString parts = site.castle.name + u"-????????T??????Z"_s + kEncrypted + u".part"_s;
    for (const QFileInfo &part : folder.entryInfoList({parts}, QDir::Files)) {
        const auto age = part.lastModified().secsTo(QDateTime::currentDateTime());
        if (age > kDeadAfterSeconds && QFile::remove(part.filePath())) {
            deleted.append(part.fileName());
        }
    }
    return deleted;
}

} // namespace castello
