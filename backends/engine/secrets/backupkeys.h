// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

namespace castello {

/// The `data` of the Secret with the keys of the castle's bucket; empty if it has no bucket.
/// Errors: NotFound, InvalidInput, and Conflict if the keys belong to another endpoint.
[[nodiscard]] Async<QJsonObject> backupKeys(ClusterPointer cluster);

} // namespace castello
