// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/talosimage.h"

#include "model/providers/providerkind.h"

#include <QRegularExpression>

#include <ranges>

namespace castello {

using namespace Qt::StringLiterals;

Schematic proxmoxSchematic(const Castle &castle)
{
    return schematicOf(castle, ProxmoxSettings::kind()->platform);
}

QString ProxmoxImage::factoryFile() const
{
    return u"nocloud-amd64%1.%2"_s.arg(
        isSigned ? u"-secureboot"_s : QString(), way == ImagePath::Iso ? u"iso"_s : u"qcow2"_s);
}

QString ProxmoxImage::factoryPath() const
{
    return u"/image/%1/%2/%3"_s.arg(schematicId(schematic), version, factoryFile());
}

QString ProxmoxImage::fileName() const
{
    static const QRegularExpression refused(u"[^A-Za-z0-9._+=-]"_s);
    return u"talos-%1-%2-%3"_s.arg(version, schematicId(schematic).first(12), factoryFile())
        .replace(refused, u"-"_s);
}

ProxmoxImage proxmoxImage(const Castle &castle, ImagePath way, const QString &group)
{
    const Group *own = castle.findGroup(group);
    const bool isSigned = own != nullptr && own->hasSecureBoot;
    return {schematicOf(castle, ProxmoxSettings::kind()->platform, group),
        castle.versions.talos,
        isSigned ? ImagePath::Iso : way,
        isSigned};
}

QStringList imageOwnersOn(const Castle &castle, const HostRef &host)
{
    QStringList owners;
    for (const Group &group : castle.groups) {
        if (std::ranges::any_of(std::views::iota(1, group.count + 1),
                [&](int ordinal) { return hostOf(group, ordinal) == host; })) {
            owners.append(imageOwner(castle, group.key));
        }
    }
    owners.removeDuplicates();
    return owners;
}

bool isImageFileName(const QString &fileName)
{
    static const QRegularExpression name(
        u"^talos-[A-Za-z0-9._+=-]+-[0-9a-f]{12}-nocloud-amd64(-secureboot)?\\.(qcow2|iso)$"_s);
    return name.match(fileName).hasMatch();
}

} // namespace castello
