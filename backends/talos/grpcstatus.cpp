// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/grpcstatus.h"

#include "model/base/text.h"

#include <QRegularExpression>

#include <cctype>

namespace castello {

namespace {

// The machine broke off: for a question nothing is lost, a change has to be looked at.
Error brokenOff(const QString &server, Effect effect)
{
    if (effect == Effect::Reads) {
        return {ErrorCode::Unreachable,
            Text::tr("%1 does not answer now; try again.").arg(server),
            {},
            {}};
    }
    return {ErrorCode::UnknownOutcome,
        Text::tr("%1 broke off before it said whether it was done; look at the machine before "
                 "repeating it.")
            .arg(server),
        {},
        {}};
}

Error errorOf(GrpcStatus status, const QString &server, Effect effect)
{
    switch (status) {
    case GrpcStatus::InvalidArgument:
    case GrpcStatus::OutOfRange:
        return {ErrorCode::InvalidInput,
            Text::tr("%1 does not accept this; correct what it names.").arg(server),
            {},
            {}};
    case GrpcStatus::NotFound:
        return {ErrorCode::NotFound, Text::tr("%1 does not have this.").arg(server), {}, {}};
    case GrpcStatus::AlreadyExists:
        return {ErrorCode::Conflict, Text::tr("On %1 this was done before.").arg(server), {}, {}};
    case GrpcStatus::FailedPrecondition:
    case GrpcStatus::Aborted:
        return {ErrorCode::Conflict,
            Text::tr("%1 cannot do this in its present state; wait and try again.").arg(server),
            {},
            {}};
    case GrpcStatus::PermissionDenied:
    case GrpcStatus::Unauthenticated:
        return {ErrorCode::PermissionDenied,
            Text::tr("%1 does not allow this; the client certificate needs the role os:admin, and "
                     "in maintenance mode "
                     "only reading and applying a config are allowed.")
                .arg(server),
            {},
            {}};
    case GrpcStatus::Unavailable: // it answered: nothing was done
        return {ErrorCode::Unreachable,
            Text::tr("%1 is not ready to answer; try again.").arg(server),
            {},
            {}};
    case GrpcStatus::DeadlineExceeded:
        if (effect == Effect::Reads) {
            return {
                ErrorCode::Timeout, Text::tr("%1 took too long; try again.").arg(server), {}, {}};
        }
        return brokenOff(server, effect);
    case GrpcStatus::Cancelled:
        return brokenOff(server, effect);
    case GrpcStatus::Unimplemented:
        return {ErrorCode::Unexpected,
            Text::tr("The Talos version on %1 does not know this call.").arg(server),
            {},
            {}};
    default:
        return {ErrorCode::Unexpected,
            Text::tr("%1 failed; its own words follow.").arg(server),
            {},
            {}};
    }
}

/// Talos returns the errors of its etcd client without a status code. Source: Talos v1.13.9
/// machined, EtcdMemberList and EtcdStatus.
bool isEtcdNotReady(const QString &message)
{
    static const QRegularExpression pattern(
        QStringLiteral("etcd client|failed to query etcd|etcdserver: |context deadline exceeded"));
    return pattern.match(message).hasMatch();
}

} // namespace

GrpcFailure explainStatus(
    GrpcStatus status, const QString &message, const QString &server, Effect effect)
{
    const bool mayPass
        = status == GrpcStatus::Unknown && effect == Effect::Reads && isEtcdNotReady(message);
    GrpcFailure failure {
        errorOf(mayPass ? GrpcStatus::FailedPrecondition : status, server, effect), status};
    failure.error.detail = message;
    return failure;
}

} // namespace castello
