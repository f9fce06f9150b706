// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/ec2/action.h"

/// Authorization in the lab's AWS. README.md names the sources.

namespace castello::lab::ec2 {

/// The permissions that AWS checks for a request: that of its action first, then the indirect ones.
[[nodiscard]] QStringList permissionsOf(
    const QByteArray &service, const QString &action, const Form &form);

/// Whether an IAM policy document allows the permission. Statements apply to all resources, and the
/// only condition key is `iam:AWSServiceName`.
[[nodiscard]] bool allows(const QJsonObject &policy, const QString &permission);

} // namespace castello::lab::ec2
