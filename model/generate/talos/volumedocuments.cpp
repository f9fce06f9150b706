// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/volumedocuments.h"

#include "model/generate/talos/talosdocument.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString diskSelector(const VolumeSettings &volume)
{
    QString selector = u"!system_disk && disk.size >= %1u * MiB && disk.size < %2u * MiB"_s
                           .arg(volume.size.count)
                           .arg(volume.size.count + kDiskSizeTolerance.count);
    if (volume.hasTwin && !volume.link.isEmpty()) {
        selector += u" && \"%1\" in disk.symlinks"_s.arg(volume.link);
    }
    return selector;
}

YamlValue encryption(const QString &source)
{
    YamlValue key = YamlValue::mapping({{u"slot"_s, 0}});
    if (source == kKeyOfMachine) {
        key.insert(source, YamlValue::mapping());
    } else if (source == kKeyOfTpm) {
        key.insert(source, YamlValue::mapping({{u"checkSecurebootStatusOnEnroll"_s, true}}));
    } else {
        key.insert(u"kms"_s, YamlValue::mapping({{u"endpoint"_s, source}}));
    }
    return YamlValue::mapping(
        {{u"provider"_s, u"luks2"_s}, {u"keys"_s, YamlValue::sequence({key})}});
}

YamlValue diskVolume(const VolumeSettings &volume, const TalosSettings &settings)
{
    YamlValue document = talosDocument(u"UserVolumeConfig"_s, volume.name);
    document.insert(u"provisioning"_s,
        YamlValue::mapping({
            {u"diskSelector"_s, YamlValue::mapping({{u"match"_s, diskSelector(volume)}})},
            // The partition table takes room too. Source: Talos block/internal/volumes/disk.go.
            {u"minSize"_s, volume.size < Mebibytes::fromGibibytes(2) ? u"512MiB"_s : u"1GiB"_s},
            {u"grow"_s, true},
        }));
    document.insert(u"filesystem"_s, YamlValue::mapping({{u"type"_s, u"xfs"_s}}));
    if (!settings.diskEncryption.isEmpty()) {
        document.insert(u"encryption"_s, encryption(settings.diskEncryption));
    }
    return document;
}

} // namespace

QList<YamlValue> volumeDocuments(const TalosSettings &settings, const TalosContract &contract)
{
    QList<YamlValue> documents;
    for (const VolumeSettings &volume : settings.volumes) {
        if (volume.slot > 0) {
            documents.append(diskVolume(volume, settings));
        } else if (contract.hasFolderVolumes()) { // before, the kubelet makes what it mounts
            YamlValue folder = talosDocument(u"UserVolumeConfig"_s, volume.name);
            folder.insert(u"volumeType"_s, u"directory"_s);
            documents.append(std::move(folder));
        }
    }
    return documents;
}

QList<YamlValue> systemVolumes(const TalosSettings &settings, const TalosContract &contract)
{
    const bool isEncrypted = !settings.diskEncryption.isEmpty();
    QList<YamlValue> documents;
    if (isEncrypted) {
        documents.append(talosDocument(u"VolumeConfig"_s, u"STATE"_s));
    }
    if (isEncrypted || contract.securesVolumes()) {
        documents.append(talosDocument(u"VolumeConfig"_s, u"EPHEMERAL"_s));
    }
    if (contract.securesVolumes()) {
        documents.last().insert(u"mount"_s, YamlValue::mapping({{u"secure"_s, true}}));
    }
    for (YamlValue &document : documents) {
        if (isEncrypted) {
            document.insert(u"encryption"_s, encryption(settings.diskEncryption));
        }
    }
    return documents;
}

YamlValue encryptionSection(const TalosSettings &settings)
{
    YamlValue section = YamlValue::mapping();
    if (!settings.diskEncryption.isEmpty()) {
        section.insert(u"state"_s, encryption(settings.diskEncryption));
        section.insert(u"ephemeral"_s, encryption(settings.diskEncryption));
    }
    return section;
}

YamlValue diskSection(const TalosSettings &settings)
{
    YamlValue disks = YamlValue::sequence();
    for (const VolumeSettings &volume : settings.volumes) {
        if (volume.slot > 0) {
            disks.append(YamlValue::mapping({
                {u"device"_s, volume.link},
                {u"partitions"_s,
                    YamlValue::sequence(
                        {YamlValue::mapping({{u"mountpoint"_s, u"/var/mnt/"_s + volume.name}})})},
            }));
        }
    }
    return disks;
}

QString volumeStatusId(const VolumeSettings &volume, const TalosContract &contract)
{
    return contract.hasUserVolumes() ? u"u-"_s + volume.name : volume.link + u"-1"_s;
}

} // namespace castello
