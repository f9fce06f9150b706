// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/talosimage.h"

#include "model/providers/providerkind.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

Schematic proxmoxSchematic(const Castle &castle)
{
    return schematicOf(castle, ProxmoxSettings::kind()->platform);
}

QString factoryFile(ImagePath way)
{
    return way == ImagePath::Iso ? u"nocloud-amd64.iso"_s : u"nocloud-amd64.qcow2"_s;
}

QString imagePath(const QString &schematic, const QString &talosVersion, ImagePath way)
{
    return u"/image/%1/%2/%3"_s.arg(schematic, talosVersion, factoryFile(way));
}

QString imageFileName(const Schematic &schematic, const QString &talosVersion, ImagePath way)
{
    static const QRegularExpression refused(u"[^A-Za-z0-9._+=-]"_s);
    return u"talos-%1-%2-%3"_s.arg(talosVersion, schematicId(schematic).first(12), factoryFile(way))
        .replace(refused, u"-"_s);
}

bool isImageFileName(const QString &fileName)
{
    static const QRegularExpression name(
        u"^talos-[A-Za-z0-9._+=-]+-[0-9a-f]{12}-nocloud-amd64\\.(qcow2|iso)$"_s);
    return name.match(fileName).hasMatch();
}

} // namespace castello
