// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/talosresource.h"

#include "model/base/text.h"
#include "model/versions/extensions.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"

#include <QRegularExpression>

#include <array>

namespace castello {

namespace {

std::unexpected<Error> unreadable(const TalosResource &resource, QStringView key)
{
    return failure(ErrorCode::Unexpected,
        Text::tr("Castello cannot read the Talos resource “%1”; the Talos version may be too new.")
            .arg(resource.id),
        key.toString());
}

// An absent or empty address is none; a loopback or a tunnel has all zeros or another length.
std::optional<MacAddress> toMac(const YamlValue *value)
{
    const auto mac = MacAddress::parse(textOf(value));
    return mac ? std::optional(*mac) : std::nullopt;
}

} // namespace

Result<TalosResource> readTalosResource(const QString &id, const QString &yamlSpec)
{
    auto spec = readYaml(yamlSpec.toUtf8());
    if (!spec) {
        return unreadable({id, {}}, spec.error().message);
    }
    return TalosResource {id, std::move(*spec)};
}

QString textOf(const YamlValue *value)
{
    return value && value->isScalar() ? value->text() : QString();
}

// Source: Talos v1.14 controllers/k8s/manifest.go; others are 30 and 99, or 05 with a URL.
QList<QJsonObject> ownManifests(const QList<TalosResource> &resources)
{
    static const QRegularExpression own(QStringLiteral("^[01][0-9]-[a-z-]+$"));
    QList<QJsonObject> objects;
    for (const TalosResource &resource : resources) {
        if (own.match(resource.id).hasMatch()) {
            for (const YamlValue &object : resource.spec.items()) {
                objects.append(toJson(object).toObject());
            }
        }
    }
    return objects;
}

bool isTrue(const TalosResource &resource, QStringView key)
{
    const YamlValue *value = resource.spec.find(key);
    return value && value->kind() == YamlValue::Kind::Boolean && value->toBool();
}

Result<TalosStage> toTalosStage(const TalosResource &resource)
{
    // In the order of TalosStage::Stage.
    static constexpr std::array kNames {"unknown",
        "booting",
        "installing",
        "maintenance",
        "running",
        "rebooting",
        "shutting down",
        "resetting",
        "upgrading"};
    const QString name = textOf(resource.spec.find(u"stage"));
    const auto place = std::ranges::find_if(
        kNames, [&](const char *known) { return name == QLatin1StringView(known); });
    if (place == kNames.end()) {
        return unreadable(resource, u"stage");
    }
    TalosStage stage;
    stage.stage = TalosStage::Stage(place - kNames.begin());
    const YamlValue *ready = resource.spec.find(u"status", u"ready");
    stage.isReady = ready && ready->kind() == YamlValue::Kind::Boolean && ready->toBool();
    if (const YamlValue *conditions = resource.spec.find(u"status", u"unmetConditions")) {
        for (const YamlValue &condition : conditions->items()) {
            stage.unmetConditions.append(QStringLiteral("%1: %2").arg(
                textOf(condition.find(u"name")), textOf(condition.find(u"reason"))));
        }
    }
    return stage;
}

Result<QUuid> toSystemUuid(const TalosResource &resource)
{
    const QUuid uuid = QUuid::fromString(textOf(resource.spec.find(u"uuid")));
    if (uuid.isNull()) {
        return unreadable(resource, u"uuid");
    }
    return uuid;
}

Result<TalosDisk> toTalosDisk(const TalosResource &resource, const QString &systemDisk)
{
    bool isNumber = false;
    TalosDisk disk;
    disk.id = resource.id;
    disk.path = textOf(resource.spec.find(u"dev_path"));
    disk.bytes = textOf(resource.spec.find(u"size")).toULongLong(&isNumber);
    disk.transport = textOf(resource.spec.find(u"transport"));
    disk.isReadOnly = isTrue(resource, u"readonly");
    disk.isOptical = isTrue(resource, u"cdrom");
    disk.isSystemDisk = resource.id == systemDisk;
    if (!isNumber) {
        return unreadable(resource, u"size");
    }
    return disk;
}

Result<TalosLink> toTalosLink(const TalosResource &resource)
{
    if (!resource.spec.isMapping()) {
        return unreadable(resource, u"");
    }
    return TalosLink {resource.id,
        toMac(resource.spec.find(u"hardwareAddr")),
        toMac(resource.spec.find(u"permanentAddr"))};
}

bool isTimeSynced(const TalosResource &resource)
{
    return isTrue(resource, u"synced");
}

bool isServiceHealthy(const TalosResource &resource)
{
    return isTrue(resource, u"running")
        && (isTrue(resource, u"healthy") || isTrue(resource, u"unknown"));
}

bool isVolumeReady(const TalosResource &resource)
{
    return textOf(resource.spec.find(u"phase")) == u"ready";
}

bool isVolumeEncrypted(const TalosResource &resource)
{
    const QString provider = textOf(resource.spec.find(u"encryptionProvider"));
    return !provider.isEmpty() && provider != u"none";
}

InstalledImage imageOf(const QList<TalosResource> &extensions)
{
    InstalledImage image;
    for (const TalosResource &extension : extensions) {
        const QString name = textOf(extension.spec.find(u"metadata", u"name"));
        if (name == u"schematic") {
            image.schematic = textOf(extension.spec.find(u"metadata", u"version"));
        } else if (name != u"modules.dep" && name != u"embedded-config") { // made by Talos's imager
            image.extensions.append(officialExtensionName(name));
        }
    }
    image.extensions.sort();
    return image;
}

} // namespace castello
