// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

/// Why a repository's files are others after an update than an earlier release of Castello made
/// them, and what that does to a cluster. Translated. Files by path.
[[nodiscard]] QStringList reasonsOfChanges(const Castle &castle,
    const QMap<QString, QByteArray> &before,
    const QMap<QString, QByteArray> &after);

/// The file with the Kustomization of people's own apps, where that lacks what keeps their claims
/// from being pruned: because a change by hand was in the way. Else empty.
[[nodiscard]] QString fileThatPrunesClaims(
    const Castle &castle, const QMap<QString, QByteArray> &files);

} // namespace castello
