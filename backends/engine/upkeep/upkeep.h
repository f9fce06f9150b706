// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

namespace castello {

struct ObservedCastle;

/// Something that was due.
struct Chore
{
    QString subject; ///< `etcd`, or a file
    QString words; ///< what came of it, translated
    bool hasFailed = false;
};

/// Does what is due and changes nothing on the cluster: an etcd snapshot by the castle's schedule,
/// the list of volumes, and the renewal of exported configs. One that fails holds up no other.
/// Errors: as loadAccess; Cancelled.
[[nodiscard]] Async<QList<Chore>> keepUp(ClusterPointer cluster, std::stop_token stop);

/// Tells Health how those are; reads a few small files.
void lookAtUpkeep(const Site &site, ObservedCastle &seen);

} // namespace castello
