// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/flux/fluxcomponents.h"

namespace castello {

/// The Secret in longhorn-system with the keys of a bucket, which a deploy gives the cluster.
inline constexpr QLatin1StringView kBackupsSecret {"castello-backups"};
/// The RecurringJob; it prunes the backups that bear its name as a label.
inline constexpr QLatin1StringView kBackupJob {"castello-backups"};
/// The label of a backup that holds the id of the castle.
inline constexpr QLatin1StringView kCastleLabel {"castello-castle"};

/// The values of Longhorn's chart with the target.
[[nodiscard]] YamlValue withBackupTarget(YamlValue values, const Backups &backups);

/// The schedule and the snapshot controller. Precondition: the castle has backups and Longhorn.
[[nodiscard]] QList<FluxComponent> backupComponents(const Castle &castle);

} // namespace castello
