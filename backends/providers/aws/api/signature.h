// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/httpmessage.h"
#include "backends/providers/aws/api/accesskeys.h"

#include <chrono>

/// AWS Signature Version 4. Source: botocore 1.45, auth.py.

namespace castello::aws {

/// For whom and when a signature holds.
struct SigningScope
{
    QByteArray region;
    QByteArray service; ///< `ec2`
    QDateTime time;
};

/// The request with `X-Amz-Date`, the session token if there is one, and its Authorization. `host`
/// is the Host header that it will be sent with. All its headers are signed, and its body, unless
/// `x-amz-content-sha256` stands in for that.
[[nodiscard]] HttpRequest signedRequest(
    HttpRequest request, const QByteArray &host, const AccessKeys &keys, const SigningScope &scope);

/// Path and query with which anybody may make this request of S3, without a header, for so long.
[[nodiscard]] Secret presignedTarget(HttpRequest request,
    const QByteArray &host,
    const AccessKeys &keys,
    const SigningScope &scope,
    std::chrono::seconds lifetime);

} // namespace castello::aws
