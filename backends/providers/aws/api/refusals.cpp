// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/refusals.h"

#include "backends/providers/aws/api/permissions.h"
#include "model/base/text.h"

#include <QRegularExpression>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

Cause causeOfCode(const QString &code)
{
    const auto row = [](Cause cause, const QString &codes) {
        return std::pair(cause, QRegularExpression(QRegularExpression::anchoredPattern(codes)));
    };
    // The first that fits.
    static const QList<std::pair<Cause, QRegularExpression>> table {
        row(Cause::Throttled,
            u"RequestLimitExceeded|.*Throttl.*|TooManyRequestsException|PriorRequestNotComplete"_s),
        row(Cause::NoCapacity, u"Insufficient.*Capacity|UnfulfillableCapacity|Unsupported"_s),
        row(Cause::Fault,
            u"Internal(Error|Failure|ServiceException)|(Service)?Unavailable|ServiceException|"
            "RequestTimeout(Exception)?"_s),
        row(Cause::Quota, u".*LimitExceeded|MaxSpotInstanceCountExceeded|TooMany.*"_s),
        row(Cause::Unknown, u".*NotFound|NoSuchResourceException|Gateway\\.NotAttached"_s),
        row(Cause::InUse, u"DependencyViolation|ResourceInUse"_s),
        row(Cause::Exists,
            u".*\\.(Duplicate|Conflict|InUse|AlreadyAssociated)|Duplicate.*|.*AlreadyExists"_s),
        row(Cause::WrongState, u"Incorrect.*State|InvalidState|InvalidTarget"_s),
        row(Cause::TokenReused, u"Idempotent(ParameterMismatch|InstanceTerminated)"_s),
        row(Cause::Protected, u"OperationNotPermitted"_s),
        row(Cause::NoRight, u"UnauthorizedOperation|AccessDenied(Exception)?"_s),
        row(Cause::BadKeys,
            u"AuthFailure|SignatureDoesNotMatch|InvalidClientTokenId|"
            "(InvalidSignature|UnrecognizedClient)Exception"_s),
        row(Cause::Expired, u"ExpiredToken(Exception)?|RequestExpired|RequestTimeTooSkewed"_s),
        row(Cause::NotEnabled, u"OptInRequired|Blocked"_s),
        row(Cause::Unverified, u"PendingVerification"_s),
        row(Cause::DryRun, u"DryRunOperation"_s),
        row(Cause::BadValue,
            u"Invalid.*|Missing.*|Validation(Error|Exception)|IllegalArgumentException"_s),
    };
    for (const auto &[cause, codes] : table) {
        if (code.contains(codes)) {
            return cause;
        }
    }
    return Cause::Other;
}

/// AWS names the missing permission in most refusals. It may be one that it checks indirectly.
QString missingPermissions(const Refusal &refusal, const RefusedCall &call)
{
    static const QRegularExpression named(u"not authorized to perform: ([a-z0-9]+:[A-Za-z]+)"_s);
    const auto match = named.match(refusal.message);
    return match.hasMatch() ? match.captured(1)
                            : permissionsOf(call.service, call.action).join(", "_L1);
}

std::pair<ErrorCode, QString> meaningOf(const Refusal &refusal, const RefusedCall &call)
{
    const QString right = factsOf(call.service).rights + u':' + call.action;
    switch (causeOf(refusal)) {
    case Cause::Throttled:
        return {ErrorCode::Unreachable,
            Text::tr("AWS is throttling requests from this account in %1; try again in a minute.")
                .arg(call.region)};
    case Cause::Fault:
        if (call.isRead) {
            return {ErrorCode::Unreachable,
                Text::tr("AWS reported an internal error in %1; try again later.")
                    .arg(call.region)};
        }
        return {ErrorCode::UnknownOutcome,
            Text::tr("AWS reported an internal error during %1; check whether the operation was "
                     "carried out.")
                .arg(right)};
    case Cause::NoCapacity:
        return {ErrorCode::Conflict,
            Text::tr("AWS has no capacity for this instance type in this zone; try again later, or "
                     "choose another instance type.")};
    case Cause::Quota:
        return {ErrorCode::Conflict,
            Text::tr("This AWS account has reached a quota in %1; request an increase under "
                     "Service Quotas in the AWS console, or delete resources that you do not need.")
                .arg(call.region)};
    case Cause::Unknown:
        return {ErrorCode::NotFound,
            Text::tr("AWS cannot find the resource for the operation %1: it was deleted, or is too "
                     "new to be visible. Plan again in a minute.")
                .arg(right)};
    case Cause::InUse:
        return {ErrorCode::Conflict,
            Text::tr("AWS refused %1 because the resource is still in use; remove the resources "
                     "that use it, or try again in a few minutes.")
                .arg(right)};
    case Cause::Exists:
        return {ErrorCode::Conflict,
            Text::tr("AWS refused %1 because the name, address or rule already exists; plan again "
                     "to see the current state.")
                .arg(right)};
    case Cause::WrongState:
        return {ErrorCode::Conflict,
            Text::tr("AWS refused %1 because of the instance's current state; try again when the "
                     "instance has started or stopped.")
                .arg(right)};
    case Cause::TokenReused:
        return {ErrorCode::Conflict,
            Text::tr("AWS already received a request for this instance with different settings; "
                     "plan again to see the current state.")};
    case Cause::Protected:
        if (call.action == u"CreateLoadBalancer") {
            return {ErrorCode::PermissionDenied,
                Text::tr("This AWS account may not create load balancers yet, which is common for "
                         "new accounts. Ask AWS Support to enable them in %1, then deploy again.")
                    .arg(call.region)};
        }
        return {ErrorCode::PermissionDenied,
            Text::tr("AWS does not permit %1 on this resource; if it has deletion protection, turn "
                     "that off first.")
                .arg(right)};
    case Cause::NoRight:
        return {ErrorCode::PermissionDenied,
            Text::tr(
                "These AWS keys lack permission for %1; allow it in the policy of their user or "
                "role. “castello provider policy” prints all permissions that Castello needs.")
                .arg(missingPermissions(refusal, call))};
    case Cause::BadKeys:
        return {ErrorCode::PermissionDenied,
            Text::tr("AWS does not accept these keys; check them, and that the region %1 is "
                     "enabled for the account.")
                .arg(call.region)};
    case Cause::Expired:
        return {ErrorCode::PermissionDenied,
            Text::tr("The AWS keys have expired, or this computer's clock is wrong; log in again, "
                     "and check the clock.")};
    case Cause::NotEnabled:
        return {ErrorCode::PermissionDenied,
            Text::tr("This AWS account is not enabled for the operation %1 in %2; enable it in the "
                     "AWS console.")
                .arg(right, call.region)};
    case Cause::Unverified:
        return {ErrorCode::PermissionDenied,
            Text::tr("AWS is verifying this account's first launch in %1. Wait for its e-mail, "
                     "which can take up to four hours, then deploy again.")
                .arg(call.region)};
    case Cause::FreePlan:
        return {ErrorCode::PermissionDenied,
            Text::tr("The free plan of this AWS account does not include this instance type. "
                     "Upgrade to the paid plan in the Billing console, or set the group's "
                     "instanceType to t3.small or m7i-flex.large.")};
    case Cause::BadValue:
        return {ErrorCode::InvalidInput,
            Text::tr("AWS rejected a parameter of %1; correct the value in the castle file.")
                .arg(right)};
    case Cause::DryRun:
    case Cause::Other:
        break;
    }
    return {ErrorCode::Unexpected,
        Text::tr("AWS refused %1; look up the error code in the AWS API reference.").arg(right)};
}

} // namespace

Cause causeOf(const Refusal &refusal)
{
    const Cause cause = causeOfCode(refusal.code);
    if (cause == Cause::Throttled || refusal.status == 429) {
        return Cause::Throttled;
    }
    if (cause == Cause::BadValue && refusal.message.contains(u"not eligible for Free Tier")) {
        return Cause::FreePlan;
    }
    // It passes soon after a change of type. Source: terraform-provider-aws, ec2_instance.go.
    if (cause == Cause::BadValue
        && refusal.message.contains(u"LaunchPlan instance type does not match")) {
        return Cause::WrongState;
    }
    const bool isFault = refusal.status >= 500 || refusal.status == 408;
    return isFault && cause != Cause::NoCapacity ? Cause::Fault : cause;
}

Error explainRefusal(const Refusal &refusal, const RefusedCall &call)
{
    const auto [code, message] = meaningOf(refusal, call);
    QString detail = u"HTTP %1"_s.arg(refusal.status);
    if (!refusal.code.isEmpty()) {
        detail += u' ' + refusal.code;
    }
    detail += u": "_s + refusal.message;
    if (!refusal.requestId.isEmpty()) {
        detail += u" (request id %1)"_s.arg(refusal.requestId);
    }
    return {code, message, detail, {}};
}

namespace {

/// Status, code and message, from the detail.
Refusal refusalIn(const Error &error)
{
    static const QRegularExpression head(u"\\AHTTP (\\d+)(?: (\\S+))?: "_s);
    const auto match = head.match(error.detail);
    return {match.captured(1).toInt(), match.captured(2), error.detail.mid(match.capturedLength())};
}

} // namespace

QString awsCodeOf(const Error &error)
{
    return refusalIn(error).code;
}

Cause causeOf(const Error &error)
{
    return causeOf(refusalIn(error));
}

} // namespace castello::aws
