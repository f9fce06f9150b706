// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/volumes/volumelist.h"

#include "model/base/text.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kListVersion = u"castello/volumes/v1"_s;

QJsonObject withOnly(const QJsonObject &object, const QString &keys)
{
    QJsonObject kept;
    for (const QString &key : keys.split(u' ')) {
        if (object.contains(key) && !object[key].isNull() && object[key] != ""_L1) {
            kept.insert(key, object[key]);
        }
    }
    return kept;
}

QString stampOf(const QDateTime &time)
{
    return time.toUTC().toString(Qt::ISODate);
}

YamlValue entryOf(const KeptVolume &volume)
{
    YamlValue entry = YamlValue::mapping({{u"claim"_s, volume.claim},
        {u"volume"_s, volume.volume},
        {u"bytes"_s, volume.bytes},
        {u"backup"_s, volume.backup}});
    if (volume.backedUpAt.isValid()) {
        entry.insert(u"time"_s, stampOf(volume.backedUpAt));
    }
    if (volume.isWaiting) {
        entry.insert(u"waiting"_s, true);
    }
    entry.insert(u"persistentVolume"_s, volume.persistentVolume);
    entry.insert(u"persistentVolumeSpec"_s, yamlFromJson(volume.persistentVolumeSpec));
    entry.insert(u"volumeSpec"_s, yamlFromJson(volume.volumeSpec));
    if (!volume.claimMetadata.isEmpty()) {
        entry.insert(u"claimMetadata"_s, yamlFromJson(volume.claimMetadata));
    }
    entry.insert(u"volumeLabels"_s, yamlFromJson(volume.volumeLabels));
    return entry;
}

std::unexpected<Error> damagedAt(int line, const QString &what)
{
    return failure(ErrorCode::InvalidInput,
        Text::tr("line %1: %2. Correct the line, or restore the file from Git; without this file, "
                 "volumes start empty")
            .arg(line)
            .arg(what));
}

std::unexpected<Error> badKey(const YamlValue &within, const QString &key)
{
    const YamlValue *value = within.find(key);
    return damagedAt((value ? *value : within).position().line,
        Text::tr("the field “%1” is missing or wrong").arg(key));
}

/// Invalid where there is none; nothing where it is no time.
std::optional<QDateTime> timeAt(const QJsonObject &object, const QString &key)
{
    const QDateTime time = QDateTime::fromString(object[key].toString(), Qt::ISODate).toUTC();
    const bool isGood = time.isValid() && time.date().year() >= 2000 && time.date().year() < 9999;
    return isGood || !object.contains(key) ? std::optional(time.addMSecs(-time.time().msec()))
                                           : std::nullopt;
}

Result<KeptVolume> readEntry(const YamlValue &entry)
{
    static const QRegularExpression name(uR"(\A[a-z0-9][a-z0-9_.-]{0,252}\z)"_s);
    const auto isName = [](const QString &text) { return name.match(text).hasMatch(); };
    const QJsonObject json = toJson(entry).toObject();
    const auto time = timeAt(json, u"time"_s);
    const KeptVolume volume = portable({json[u"claim"].toString(),
        json[u"volume"].toString(),
        json[u"bytes"].toInteger(),
        json[u"backup"].toString(),
        time.value_or(QDateTime()),
        json[u"waiting"].toBool(),
        json[u"persistentVolume"].toString(),
        json[u"persistentVolumeSpec"].toObject(),
        json[u"volumeSpec"].toObject(),
        json[u"volumeLabels"].toObject(),
        json[u"claimMetadata"].toObject()});
    const QJsonValue csi = volume.persistentVolumeSpec[u"csi"];
    const QList<std::pair<QString, bool>> checks {
        {u"claim"_s,
            isName(volume.claim.section(u'/', 0, 0)) && isName(volume.claim.section(u'/', 1))},
        {u"volume"_s, isName(volume.volume)},
        {u"bytes"_s, volume.bytes > 0 && volume.bytes < (qint64(1) << 52)},
        {u"backup"_s, isName(volume.backup)},
        {u"time"_s, time.has_value()},
        {u"persistentVolume"_s, isName(volume.persistentVolume)},
        {u"persistentVolumeSpec"_s,
            csi[u"driver"] == kLonghornDriver && volume.persistentVolumeSpec.contains(u"capacity")
                && volume.persistentVolumeSpec.contains(u"accessModes")},
        {u"volumeSpec"_s, volume.volumeSpec.contains(u"frontend")},
        {u"volumeLabels"_s,
            json[u"volumeLabels"].isObject()}, // last, and so missed in a file that was cut
    };
    for (const auto &[key, holds] : checks) {
        if (!holds) {
            return badKey(entry, key);
        }
    }
    return volume;
}

} // namespace

// Source: Kubernetes 1.34 PersistentVolumeSpec; longhorn-manager 1.12.1 VolumeSpec.
KeptVolume portable(KeptVolume volume)
{
    volume.persistentVolumeSpec = withOnly(volume.persistentVolumeSpec,
        u"accessModes capacity csi mountOptions nodeAffinity persistentVolumeReclaimPolicy storageClassName volumeMode"_s);
    volume.volumeSpec = withOnly(volume.volumeSpec,
        u"accessMode backupBlockSize backupTargetName "
        u"dataEngine dataLocality diskSelector encrypted frontend "
        u"migratable nodeSelector numberOfReplicas "
        "replicaAutoBalance replicaSoftAntiAffinity replicaZoneSoftAntiAffinity staleReplicaTimeout"_s);
    volume.volumeLabels = withOnly(volume.volumeLabels,
        volume.volumeLabels.keys()
            .filter(QRegularExpression(uR"(^recurring-job(-group)?\.longhorn\.io/)"_s))
            .join(u' '));
    volume.volumeLabels.remove(kNoJobsLabel);
    if (volume.volumeSpec.value(u"backupTargetName") == "default"_L1) {
        volume.volumeSpec.remove(u"backupTargetName");
    }
    volume.claimMetadata = withOnly(volume.claimMetadata, u"annotations labels"_s);
    return volume;
}

bool isStrictLocal(const KeptVolume &volume)
{
    return volume.volumeSpec.value(u"dataLocality") == "strict-local"_L1;
}

KeptVolume unpinned(KeptVolume volume)
{
    if (!isStrictLocal(volume)) {
        return volume;
    }
    QJsonObject csi = volume.persistentVolumeSpec.value(u"csi").toObject();
    QJsonObject attributes = csi.value(u"volumeAttributes").toObject();
    attributes[u"dataLocality"] = u"best-effort"_s;
    volume.volumeSpec[u"dataLocality"] = u"best-effort"_s;
    csi[u"volumeAttributes"] = attributes;
    volume.persistentVolumeSpec[u"csi"] = csi;
    volume.persistentVolumeSpec.remove(u"nodeAffinity");
    return volume;
}

bool isSameTarget(QString one, QString other)
{
    static const QRegularExpression end(uR"(/+\z)"_s);
    return one.remove(end) == other.remove(end);
}

QByteArray writeVolumeList(const VolumeList &list)
{
    YamlValue volumes = YamlValue::sequence();
    for (const KeptVolume &volume : list.volumes) {
        volumes.append(entryOf(volume));
    }
    YamlValue document = YamlValue::mapping({{u"version"_s, kListVersion},
        {u"castle"_s, list.castle.toString(QUuid::WithoutBraces)},
        {u"volumes"_s, volumes}});
    if (list.finalAt.isValid()) {
        document.insert(u"final"_s, stampOf(list.finalAt));
    }
    if (!list.target.isEmpty()) {
        document.insert(u"target"_s, list.target);
    }
    document.insert(u"cluster"_s, list.cluster); // last, and so missed in a file that was cut
    return "# The volumes that a deploy restores from their backups. If you remove an entry, "
           "its PVC starts empty.\n"
        + emitYaml(document);
}

Result<VolumeList> readVolumeList(QByteArrayView text)
{
    const auto document = readYaml(text);
    if (!document) {
        return damagedAt(document.error().position.line, document.error().message);
    }
    const QJsonObject json = toJson(*document).toObject();
    const auto finalAt = timeAt(json, u"final"_s);
    VolumeList list {QUuid::fromString(json[u"castle"].toString()),
        json[u"cluster"].toString(),
        finalAt.value_or(QDateTime()),
        {},
        json[u"target"].toString()};
    const YamlValue *volumes = document->find(u"volumes");
    const QList<std::pair<QString, bool>> checks {{u"version"_s, json[u"version"] == kListVersion},
        {u"castle"_s, !list.castle.isNull()},
        {u"volumes"_s, volumes != nullptr && (volumes->isSequence() || volumes->isNull())},
        {u"final"_s, finalAt.has_value()},
        {u"cluster"_s, !list.cluster.isEmpty()}};
    for (const auto &[key, holds] : checks) {
        if (!holds) {
            return badKey(*document, key);
        }
    }
    for (const YamlValue &entry : volumes->items()) {
        const auto volume = readEntry(entry);
        if (!volume) {
            return std::unexpected(volume.error());
        }
        if (std::ranges::contains(list.volumes, volume->claim, &KeptVolume::claim)
            || std::ranges::contains(list.volumes, volume->volume, &KeptVolume::volume)) {
            return damagedAt(entry.position().line,
                Text::tr("PVC %1 or its volume is listed twice").arg(volume->claim));
        }
        list.volumes.append(*volume);
    }
    return list;
}

} // namespace castello
