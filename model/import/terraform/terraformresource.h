// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foundcluster.h"
#include "model/import/hcl/hclvalue.h"

namespace castello {

/// One instance of a resource or data source, of a state or worked out of sources alike; a
/// provider's configuration has the type `provider.NAME`.
struct TerraformResource
{
    QString type;
    QString address; ///< `module.talos.proxmox_vm_qemu.worker["a"]`
    QString block; ///< the same without keys
    SourcePlace place;
    HclValue attributes; ///< blocks are lists of objects
    QMap<QString, int> lines {}; ///< of attributes and blocks, where there are sources

    /// By names with dots between them; of a list on the way its first item.
    [[nodiscard]] HclValue at(QStringView path) const;
    /// The same with its place; null, with a note, when it is not known.
    [[nodiscard]] ForeignValue said(QStringView path, FoundCluster &found) const;
    /// The same of a value that was taken from there.
    [[nodiscard]] ForeignValue said(
        QStringView path, const HclValue &value, FoundCluster &found) const;
    /// With kUnknownPart for what is not known, and no note.
    [[nodiscard]] ForeignValue rough(QStringView path) const;
};

[[nodiscard]] HclValue hclMemberAt(HclValue value, QStringView path);

[[nodiscard]] bool isVmType(const QString &type);
/// VMs, their images, and the Talos provider's.
[[nodiscard]] bool isReadType(const QString &type);
/// Makes machines of the resources. Errors: InvalidInput (too many).
[[nodiscard]] Result<void> takeResources(
    const QList<TerraformResource> &resources, FoundCluster &found);

} // namespace castello
