// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/guests/objects/objectstore.h"

/// The requests that Longhorn's validating webhook denies. Each function returns the reason, or an
/// empty string if the request is allowed. Source: longhorn-manager 1.12.1, webhook/resources.

namespace castello::lab {

[[nodiscard]] QString refusalToCreate(const ObjectStore &objects, const QJsonObject &object);
[[nodiscard]] QString refusalToPatch(const QJsonObject &object, const QJsonObject &patch);
[[nodiscard]] QString refusalToDelete(const ObjectStore &objects, const QJsonObject &object);

} // namespace castello::lab
