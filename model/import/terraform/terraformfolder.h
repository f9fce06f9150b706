// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foreignfiles.h"
#include "model/import/hcl/hclsyntax.h"

namespace castello {

struct PlacedBlock
{
    QString file;
    HclBlock block;
};

/// The sources of one module, by what they are referred to with.
struct TerraformFolder
{
    QString path;
    QStringList files;
    /// `var.NAME`, `local.NAME` (a block of that one attribute), `module.NAME`, `output.NAME`,
    /// `TYPE.NAME`, `data.TYPE.NAME`, `provider.NAME`.
    QHash<QString, PlacedBlock> blocks;
    QStringList order; ///< of the keys, as they are written
    std::optional<ImportNote> flaw; ///< a file that is no Terraform
};

/// `X.tofu` takes the place of `X.tf`, and override files go over the others.
[[nodiscard]] TerraformFolder readTerraformFolder(const QString &path, ForeignFiles &files);

/// The folder of a module that lies on this computer; nothing for one of a registry or of Git.
[[nodiscard]] std::optional<QString> localSourceOf(const HclBlock &module, const QString &folder);

} // namespace castello
