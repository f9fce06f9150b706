// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/plan/filechange.h"

/// Versions stand in the castle and in its workloads repository, where Renovate or a person may
/// write others. Whoever wrote last is right: docs/decisions/0012-generated-files-in-git.md.

namespace castello {

/// A workloads repository, its files by path.
struct WorkloadsFiles
{
    QMap<QString, QByteArray> generated; ///< as they were last made of the castle
    QMap<QString, QByteArray> branch; ///< as they are
};

struct CastleAfterGit
{
    Castle castle;
    QList<VersionChange> taken;
};

/// The castle with the versions that Git has got since its files were made, where the castle itself
/// has got no other. Not those that it could not have: a range, a release that cannot work.
[[nodiscard]] CastleAfterGit withVersionsOfGit(const Castle &castle, const WorkloadsFiles &files);

/// Versions that somebody wrote into Git, and in whose place the castle has written others.
[[nodiscard]] QList<VersionChange> overruledVersions(
    const Castle &castle, const WorkloadsFiles &files);

/// Generated files as if they had had Git's version all along, where that is the castle's or is
/// overruled by it: then that line is no change of a person's that a merge would keep.
[[nodiscard]] QMap<QString, QByteArray> generatedWithVersionsOfGit(
    const Castle &castle, const WorkloadsFiles &files, const QList<VersionChange> &overruled);

} // namespace castello
