// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/secrets/secret.h"

#include <QDateTime>

namespace castello::aws {

/// What requests are signed with.
struct AccessKeys
{
    QByteArray id; ///< `AKIA…`; travels in the clear
    Secret secret; ///< never travels
    Secret sessionToken {}; ///< of temporary keys
    QDateTime expiry {}; ///< invalid = not known
    friend bool operator==(const AccessKeys &, const AccessKeys &) = default;

    /// Whether they look like AWS's, so that no other secret is sent there by mistake.
    [[nodiscard]] bool isPlausible() const;
};

/// `KEY:SECRET` or `KEY:SECRET:TOKEN`, as the key store holds them. Errors: InvalidInput.
[[nodiscard]] Result<AccessKeys> keysFromText(const Secret &text);

/// What a `credential_process` prints; nothing when it is something else.
/// Source: botocore 1.45, ProcessProvider in credentials.py.
[[nodiscard]] std::optional<AccessKeys> keysFromProcessOutput(const QByteArray &json);

} // namespace castello::aws
