// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/sitepointer.h"
#include "backends/git/gitupdate.h"

/// The workloads repository of a castle. Precondition of all: site->workloads is set.

namespace castello {

/// Flux's own objects in the castle's version, as they lie in the repository. A castle keeps to
/// those that it once took: they come from the repository, else from this computer, else from the
/// release. Errors: those of FluxReleases::manifest and the repository.
[[nodiscard]] Async<QByteArray> fluxManifest(SitePointer site, std::stop_token stop);

/// Fetches the branch and prepares what would bring it to what the castle describes; pushes
/// nothing. Errors: those of fetchBranch, fluxManifest, generateFlux and prepareUpdate.
[[nodiscard]] Async<GitUpdate> prepareWorkloads(SitePointer site, std::stop_token stop);

/// Pushes what was prepared. Errors: as pushBranch; Conflict when somebody else was quicker.
[[nodiscard]] Async<void> pushPrepared(SitePointer site, GitUpdate update, std::stop_token stop);

} // namespace castello
