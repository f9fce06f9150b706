// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/flux/longhorn.h"
#include "backends/lab/guests/storage/longhornvolumes.h"

namespace castello::lab {

inline constexpr qint64 kLonghornDiskBytes = qint64(100) << 30;

/// A disk that Longhorn can read and write now.
struct UsableDisk
{
    QString machine;
    bool takesReplicas = false;
    bool isEvicting = false;
};

/// By disk UUID.
using UsableDisks = QMap<QString, UsableDisk>;

/// Writes the status of Longhorn's Node objects. A disk keeps the UUID that was first found on it,
/// and is not ready on a recreated machine. Source: longhorn-manager 1.12.1, node_controller.go.
[[nodiscard]] UsableDisks updateLonghornNodes(
    const StorageWorld &world, const QList<LabelledMachine> &machines);

} // namespace castello::lab
