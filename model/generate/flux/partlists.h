// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/generate/generatedfile.h"

#include <QMap>

/// The castle's Kustomizations are listed in `infrastructure.yaml` and `apps.yaml`. Repositories in
/// Flux's usual layout have files of these names already.

namespace castello {

/// Starts the name of a list that stands beside the user's file.
inline constexpr QLatin1StringView kOwnListPrefix {"castello-"};

/// The files of the workloads repository, by path.
struct RepositoryState
{
    QMap<QString, QByteArray> generated; ///< as they were last generated
    QMap<QString, QByteArray> branch;
    QStringList conflicts; ///< where the user's version would stay in place of ours
};

/// Moves each list whose place the user's own file takes to `castello-NAME.yaml`, without the
/// Kustomizations that the user's file defines. A list that was moved once stays there.
[[nodiscard]] QList<GeneratedFile> besideUsersLists(
    const Castle &castle, QList<GeneratedFile> files, const RepositoryState &repository);

} // namespace castello
