// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/engine/core/generatedfolder.h"

namespace castello {

/// The castle's OpenTofu project on the disk.

/// Beside the castle's file.
[[nodiscard]] QString usualTofuFolder(const Site &site);

struct TofuExport
{
    QString folder;
    QStringList files; ///< all of the project, as they lie there
    QStringList deleted; ///< as we had written them, and no part of it any more
    QStringList leftAlone; ///< somebody else wrote or changed them
    QStringList remarks; ///< translated
    int living = 0; ///< machines that its first apply takes over
};

/// Brings the project in a folder up to date, as updateGeneratedFolder does, with the machines that
/// `cluster` has seen. Makes the secrets bundle when there is none.
/// Errors: NotFound (machines live, and their bundle is not here); those of generateTofu,
/// ensureAccess and updateGeneratedFolder.
[[nodiscard]] Async<TofuExport> writeTofu(
    ClusterPointer cluster, QString folder, std::stop_token stop);

/// The same after a look at what lives. Errors: also those of observe.
[[nodiscard]] Async<TofuExport> exportTofu(SitePointer site, QString folder, std::stop_token stop);

/// The same beside the castle, committed and pushed. Precondition: site->infrastructure is set.
/// Errors: also those of keepFiles.
[[nodiscard]] Async<TofuExport> keepTofu(SitePointer site, std::stop_token stop);

/// ObservedWorld::isTofuCurrent
[[nodiscard]] bool isTofuCurrent(const Cluster &cluster);

/// In what somebody made the variables in that folder differ from the castle, translated; empty =
/// nobody did.
[[nodiscard]] QString describeTofuEdits(const Cluster &cluster, const QString &folder);

} // namespace castello
