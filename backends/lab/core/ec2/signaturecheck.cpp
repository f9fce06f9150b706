// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/signaturecheck.h"

#include <QByteArrayList>
#include <QCryptographicHash>
#include <QDateTime>
#include <QMessageAuthenticationCode>

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

/// `Credential`, `SignedHeaders` or `Signature` of the Authorization header.
QByteArray authorizationPart(const Request &request, const QByteArray &name)
{
    for (const QByteArray &part : request.headers["authorization"].replace(',', ' ').split(' ')) {
        if (part.startsWith(name + '=')) {
            return part.sliced(name.size() + 1);
        }
    }
    return {};
}

QByteArray expectedSignature(
    const Request &request, const QByteArray &secret, const QString &region)
{
    constexpr auto sha256 = QCryptographicHash::Sha256;
    const QByteArray names = authorizationPart(request, "SignedHeaders");
    QByteArray canonical = "POST\n/\n\n";
    for (const QByteArray &name : names.split(';')) {
        canonical += name + ':' + request.headers[name].simplified() + '\n';
    }
    canonical += '\n' + names + '\n' + QCryptographicHash::hash(request.body, sha256).toHex();
    const QByteArray time = request.headers["x-amz-date"];
    const QByteArray scope
        = time.left(8) + '/' + region.toLatin1() + '/' + request.service() + "/aws4_request";
    const QByteArray text = "AWS4-HMAC-SHA256\n" + time + '\n' + scope + '\n'
        + QCryptographicHash::hash(canonical, sha256).toHex();
    QByteArray key = "AWS4" + secret;
    for (const QByteArray &message : scope.split('/') + QByteArrayList {text}) {
        key = QMessageAuthenticationCode::hash(message, key, sha256);
    }
    return key.toHex();
}

} // namespace

QByteArray Request::service() const
{
    return authorizationPart(*this, "Credential").split('/').value(3);
}

Granted<Login> authenticate(const Region &region, const Logins &logins, const Request &request)
{
    const bool isEc2 = request.service() == "ec2";
    const auto refuseKeys = [isEc2](const char *code) {
        return refuse(isEc2 ? "AuthFailure" : code,
            u"AWS was not able to validate the provided access credentials"_s,
            isEc2 ? 401 : 403);
    };
    const auto login = logins.find(authorizationPart(request, "Credential").split('/').value(0));
    if (login == logins.end() || login->sessionToken != request.headers["x-amz-security-token"]) {
        return refuseKeys("InvalidClientTokenId");
    }
    if (authorizationPart(request, "Signature")
        != expectedSignature(request, login->secret, region.name)) {
        return refuseKeys("SignatureDoesNotMatch");
    }
    const Scheduler::Time now = region.scheduler.now();
    const auto signedAt = QDateTime::fromString(
        QString::fromLatin1(request.headers["x-amz-date"]), u"yyyyMMdd'T'HHmmsst"_s);
    const std::chrono::milliseconds skew(
        signedAt.toMSecsSinceEpoch() - now.time_since_epoch().count());
    const bool isUntimely
        = std::chrono::abs(skew) > std::chrono::minutes(5) * std::max(1.0, region.habits.speed);
    if (!isUntimely && (!login->expiry || now < *login->expiry)) {
        return *login;
    }
    if (isEc2) {
        return refuse("RequestExpired", u"Request has expired."_s);
    }
    return refuse(isUntimely ? "SignatureDoesNotMatch" : "ExpiredToken", u"It has expired."_s, 403);
}

} // namespace castello::lab::ec2
