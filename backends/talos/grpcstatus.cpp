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
            Text::tr("%1 is not responding; try again.").arg(server),
            {},
            {}};
    }
    return {ErrorCode::UnknownOutcome,
        Text::tr("%1 closed the connection before it confirmed the request; check the machine "
                 "before you repeat the request.")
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
            Text::tr("%1 rejected the request as invalid; correct the reported problem.")
                .arg(server),
            {},
            {}};
    case GrpcStatus::NotFound:
        return {ErrorCode::NotFound,
            Text::tr("%1 does not have the requested resource.").arg(server),
            {},
            {}};
    case GrpcStatus::AlreadyExists:
        return {ErrorCode::Conflict,
            Text::tr("This operation was already performed on %1.").arg(server),
            {},
            {}};
    case GrpcStatus::FailedPrecondition:
    case GrpcStatus::Aborted:
        return {ErrorCode::Conflict,
            Text::tr("%1 cannot carry out the request in its present state; wait and try again.")
                .arg(server),
            {},
            {}};
    case GrpcStatus::PermissionDenied:
    case GrpcStatus::Unauthenticated:
        return {ErrorCode::PermissionDenied,
            Text::tr("%1 denied the request; the client certificate needs the role os:admin, and "
                     "maintenance mode allows only read requests and applying a config.")
                .arg(server),
            {},
            {}};
    case GrpcStatus::Unavailable: // it answered: nothing was done
        return {ErrorCode::Unreachable,
            Text::tr("%1 is not ready to respond; try again.").arg(server),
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
            Text::tr("The Talos version on %1 does not support this API call.").arg(server),
            {},
            {}};
    default:
        return {ErrorCode::Unexpected, Text::tr("%1 returned an error.").arg(server), {}, {}};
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
