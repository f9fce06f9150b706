// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

#include <QString>
#include <QUuid>

namespace castello {

/// `$XDG_STATE_HOME/castello` (or `~/.local/state/castello`): journals and the lab.
[[nodiscard]] QString stateFolder();
/// The log of all castles, in the state folder.
[[nodiscard]] QString logFile();
/// The journal and history of one castle: `castles/<id>` below the state folder.
[[nodiscard]] QString castleStateFolder(const QUuid &castle);
/// `$XDG_CACHE_HOME/castello/images` (or `~/.cache/castello/images`): Talos images on their way to
/// hosts that do not fetch them themselves.
[[nodiscard]] QString imageFolder();
/// `$XDG_CACHE_HOME/castello/flux` (or `~/.cache/castello/flux`): releases of Flux, `v2.9.4.yaml`.
/// Whoever has no internet puts the release's install.yaml there.
[[nodiscard]] QString fluxFolder();
/// What this computer has of a remote branch, below `$XDG_CACHE_HOME/castello/git`.
[[nodiscard]] QString gitCopyFolder(const GitRepository &repository);
/// Site::stateFolder: each cluster of a castle has its own.
[[nodiscard]] QString journalFolderOf(const Castle &castle);

} // namespace castello
