// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "backends/engine/flux/appsecrets.h"
#include "backends/git/gitupdate.h"
#include "model/generate/flux/gitversions.h"

/// The workloads repository of a castle. Precondition of all: site->workloads is set.

namespace castello {

/// Flux's own objects in the castle's version, as they lie in the repository. A castle keeps to
/// those that it once took: they come from the repository, else from this computer, else from the
/// release. Errors: those of FluxReleases::manifest and the repository.
[[nodiscard]] Async<QByteArray> fluxManifest(SitePointer site, std::stop_token stop);

/// The same as it was published, without a look into the repository. Errors: those of
/// FluxReleases::manifest.
[[nodiscard]] Async<QByteArray> publishedFluxManifest(SitePointer site, std::stop_token stop);

/// Fetches the branch. Errors: those of fetchBranch; Site::workloadsTrouble.
[[nodiscard]] Async<WorkloadsFiles> fetchWorkloads(SitePointer site, std::stop_token stop);

/// The same place with a castle that has the versions that Renovate or a person wrote into Git. A
/// rehearsal takes none: it leaves the castle's file alone.
[[nodiscard]] SitePointer withVersionsOfGit(const SitePointer &site, const WorkloadsFiles &files);

/// Writes those into the castle's file. Returns its name. Errors: Conflict when it has yet another
/// version by now; those of CastleDocument.
[[nodiscard]] Result<QString> writeTakenVersions(const Site &site);

struct WorkloadsUpdate : GitUpdate
{
    QList<VersionChange> overruled; ///< see overruledVersions
    AppSecrets secrets {};
    QList<GitConflict> overrides {}; ///< as ObservedGitOps::overrides
};

/// Prepares what would bring the branch to what the castle describes; pushes nothing. Errors: those
/// of fluxManifest, generateFlux and prepareUpdate.
[[nodiscard]] Async<WorkloadsUpdate> prepareWorkloads(
    SitePointer site, WorkloadsFiles files, std::stop_token stop);

/// Pushes what was prepared. Errors: as pushBranch; Conflict when somebody else was quicker.
[[nodiscard]] Async<void> pushPrepared(SitePointer site, QString commit, std::stop_token stop);

} // namespace castello
