// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/ec2/action.h"

namespace castello::lab::ec2 {

/// A `POST /` to any of the services.
struct Request
{
    QMap<QByteArray, QByteArray> headers; ///< by name in lower case, `host` and `authorization` too
    QByteArray body;

    /// As its signature says; empty without one.
    [[nodiscard]] QByteArray service() const;
};

/// Access keys that the lab knows.
struct Login
{
    QByteArray secret;
    QByteArray sessionToken {};
    std::optional<Scheduler::Time> expiry {};
    QSet<QString> denied {}; ///< actions: `RunInstances`
    std::optional<QJsonObject> policy {}; ///< an IAM policy document; none = an administrator
};

using Logins = QMap<QByteArray, Login>; ///< by the key's id

/// Who signed it, with Signature Version 4, for this region and within five minutes of now.
[[nodiscard]] Granted<Login> authenticate(
    const Region &region, const Logins &logins, const Request &request);

} // namespace castello::lab::ec2
