// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/generatedfolder.h"
#include "backends/engine/core/sitepointer.h"
#include "model/generate/generatedfile.h"

#include <memory>
#include <stop_token>

namespace castello {

/// Writes every file that follows from the castle below a folder, in one folder for each generator
/// (model/generate/generators.h). Each is brought up to date as updateGeneratedFolder does; the
/// paths returned begin with its name. Makes the secrets bundle when there is none.
[[nodiscard]] Async<FolderFindings> writeRepositories(
    SitePointer site, QString folder, std::stop_token stop);

/// The infrastructure files with the real secrets in them, for a person who asked to see them: not
/// to be kept, logged or written. Makes nothing. Errors: NotFound when there is no secrets bundle
/// yet; those of loadAccess and generateTalos.
[[nodiscard]] Async<QList<GeneratedFile>> revealFiles(SitePointer site, std::stop_token stop);

/// What kubectl needs to reach the cluster as its administrator: a secret. Errors: NotFound before
/// the first deploy; those of loadAccess.
[[nodiscard]] Async<GeneratedFile> administratorKubeconfig(SitePointer site, std::stop_token stop);

/// What talosctl needs to reach the machines: a secret. `roles` as issueTalosClient. Errors: as
/// administratorKubeconfig.
[[nodiscard]] Async<GeneratedFile> clientTalosconfig(
    SitePointer site, QStringList roles, std::chrono::hours validity, std::stop_token stop);

} // namespace castello
