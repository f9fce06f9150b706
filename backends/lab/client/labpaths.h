// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

/// The entry of the lab's key store that holds the age identity of simulated clusters.
inline constexpr QLatin1StringView kLabClusterIdentityName {"age-cluster"};

/// `$XDG_STATE_HOME/castello/lab`, by default below `~/.local/state`.
[[nodiscard]] QString defaultLabFolder();

/// The control socket of the lab with this state folder: `lab.sock` in it, or, where that is too
/// long for a socket, a name made of its hash in the runtime folder.
[[nodiscard]] QString labSocketPath(const QString &stateFolder);

/// The lab's repository behind a remote, as a folder below `folder`: `github.com/tazlab/k8s.git`.
[[nodiscard]] QString labRepositoryPath(const QString &folder, const QString &remote);

} // namespace castello
