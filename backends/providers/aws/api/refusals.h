// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/answer.h"

/// What AWS's error codes mean. The code decides; the text only where one code has
/// several meanings.
/// Source: botocore 1.45, retries/standard.py and its models. Those name no codes for EC2, whose
/// rarer ones have not been seen from a real account.

namespace castello::aws {

/// Each with the ErrorCode that it becomes.
enum class Cause {
    Other, ///< Unexpected; also every error that is no refusal of AWS
    Throttled, ///< Unreachable: nothing happened there
    Fault, ///< AWS's own. Unreachable for a read, UnknownOutcome for a change
    NoCapacity, ///< Conflict: no such machine is free in the zone
    Quota, ///< Conflict
    Unknown, ///< NotFound: gone, or too new to be known everywhere
    InUse, ///< Conflict: something still depends on it
    Exists, ///< Conflict
    WrongState, ///< Conflict
    TokenReused, ///< Conflict: the client token was used for another wish
    Protected, ///< PermissionDenied
    NoRight, ///< PermissionDenied
    BadKeys, ///< PermissionDenied
    Expired, ///< PermissionDenied: the keys, or the request by a wrong clock
    NotEnabled, ///< PermissionDenied: the account or the region
    Unverified, ///< PermissionDenied: AWS verifies the account's first launch in a region
    FreePlan, ///< PermissionDenied: the account's plan does not include the instance type
    BadValue, ///< InvalidInput
    DryRun, ///< Unexpected: it would have worked
};

[[nodiscard]] Cause causeOf(const Refusal &refusal);

/// The call that was refused.
struct RefusedCall
{
    Service service;
    QString action;
    QString region;
    bool isRead = false;
};

/// The detail has AWS's code and message, and the request id.
[[nodiscard]] Error explainRefusal(const Refusal &refusal, const RefusedCall &call);

/// AWS's code in an error of explainRefusal; empty in any other.
[[nodiscard]] QString awsCodeOf(const Error &error);
[[nodiscard]] Cause causeOf(const Error &error);

} // namespace castello::aws
