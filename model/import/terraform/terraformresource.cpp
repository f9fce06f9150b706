// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/terraform/terraformresource.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

ForeignValue placedIn(const TerraformResource &resource, QStringView path, YamlValue value)
{
    const QString first = path.toString().section(u'.', 0, 0);
    return {std::move(value),
        {resource.place.source, resource.lines.value(first, resource.place.line)},
        resource.block + u'.' + path.toString(),
        std::nullopt};
}

} // namespace

HclValue hclMemberAt(HclValue value, QStringView path)
{
    for (const QStringView name : path.tokenize(u'.')) {
        value = value.items().value(0, value);
        if (value.isKnown()) {
            value = value.members().value(name.toString());
        }
    }
    return value;
}

HclValue TerraformResource::at(QStringView path) const
{
    return hclMemberAt(attributes, path);
}

ForeignValue TerraformResource::said(QStringView path, FoundCluster &found) const
{
    return said(path, at(path), found);
}

ForeignValue TerraformResource::said(
    QStringView path, const HclValue &value, FoundCluster &found) const
{
    ForeignValue placed = placedIn(*this, path, value.isKnown() ? value.toYaml() : YamlValue());
    if (!value.isKnown()) {
        found.leaveOut(placed, value.why());
    }
    return placed;
}

ForeignValue TerraformResource::rough(QStringView path) const
{
    return placedIn(*this, path, at(path).toYaml());
}

bool isVmType(const QString &type)
{
    return type == u"proxmox_vm_qemu" || type == u"proxmox_virtual_environment_vm"
        || type == u"proxmox_vm";
}

bool isReadType(const QString &type)
{
    static const QStringList images {u"proxmox_download_file"_s,
        u"proxmox_storage_iso"_s,
        u"proxmox_virtual_environment_download_file"_s,
        u"proxmox_virtual_environment_file"_s};
    return isVmType(type) || images.contains(type) || type.startsWith("talos_"_L1);
}

} // namespace castello
