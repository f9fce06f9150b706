// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/importsources.h"

namespace castello {

struct ImportedCastle
{
    QByteArray text; ///< a castle document; what it lacks for a deploy, its diagnostics say
    QList<ImportNote> notes;
    QString talosconfig; ///< the file by which its machines can be asked, if there is one
};

/// Makes a castle of what is known of one cluster; docs/importing.md says of what. No secret is
/// taken over. Errors: InvalidInput, naming file and line, also when there is no machine.
[[nodiscard]] Result<ImportedCastle> importCastle(const ImportSources &sources);

/// The config of a control plane, which has the cluster's secrets, from a Terraform state or as
/// Talos serves it; any other text as it is, in plain UTF-8.
[[nodiscard]] Secret controlPlaneConfigIn(const Secret &text);

} // namespace castello
