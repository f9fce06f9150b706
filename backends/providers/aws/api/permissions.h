// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/services.h"

#include <QJsonObject>
#include <QStringList>

/// The IAM permissions of Castello, derived from one table of the calls that it makes.

namespace castello::aws {

/// The call's own permission, then those that AWS checks indirectly.
[[nodiscard]] QStringList permissionsOf(Service service, const QString &action);

/// Those of all calls, sorted.
[[nodiscard]] QStringList neededPermissions();

/// The policy that `castello provider policy` prints.
[[nodiscard]] QJsonObject policyDocument();
/// The same as indented JSON.
[[nodiscard]] QString policyText();

} // namespace castello::aws
