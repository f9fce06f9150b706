// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/signature.h"

#include <QByteArrayList>
#include <QCryptographicHash>
#include <QMap>
#include <QMessageAuthenticationCode>

#include <algorithm>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kAlgorithm = "AWS4-HMAC-SHA256";

using SignedHeaders = QMap<QByteArray, QByteArray>; ///< by name in lower case

QByteArray hexDigest(QByteArrayView bytes)
{
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex();
}

Secret hmac(const Secret &key, QByteArrayView message)
{
    return Secret(
        QMessageAuthenticationCode::hash(message, key.reveal(), QCryptographicHash::Sha256));
}

/// `20260812T100000Z`
QByteArray timestampOf(const SigningScope &scope)
{
    return scope.time.toUTC().toString(Qt::ISODate).remove(u'-').remove(u':').toLatin1();
}

QByteArrayList partsOf(const SigningScope &scope)
{
    return {timestampOf(scope).left(8), scope.region, scope.service, "aws4_request"};
}

QByteArray credentialOf(const AccessKeys &keys, const SigningScope &scope)
{
    return keys.id + '/' + partsOf(scope).join('/');
}

QByteArray canonicalQuery(const QByteArray &query)
{
    const auto normal = [](const QByteArray &text) {
        return QByteArray::fromPercentEncoding(text).toPercentEncoding();
    };
    QList<std::pair<QByteArray, QByteArray>> pairs;
    for (const QByteArray &pair : query.split('&')) {
        const qsizetype equals = pair.contains('=') ? pair.indexOf('=') : pair.size();
        if (!pair.isEmpty()) {
            pairs.append({normal(pair.first(equals)), normal(pair.mid(equals + 1))});
        }
    }
    std::ranges::sort(pairs);
    QByteArrayList joined;
    for (const auto &[name, value] : std::as_const(pairs)) {
        joined.append(name + '=' + value);
    }
    return joined.join('&');
}

QByteArray canonicalRequest(const HttpRequest &request,
    const SignedHeaders &headers,
    const QByteArray &payload,
    const SigningScope &scope)
{
    const QByteArray &target = request.target;
    const qsizetype mark = target.contains('?') ? target.indexOf('?') : target.size();
    const QByteArray path = mark == 0 ? "/"_ba : target.first(mark);
    QByteArrayList lines {request.method,
        scope.service == "s3" ? path : path.toPercentEncoding("/"), // all but S3 encode it twice
        canonicalQuery(target.mid(mark + 1))};
    for (const auto &[name, value] : headers.asKeyValueRange()) {
        lines.append(name + ':' + value);
    }
    return (lines << QByteArray() << headers.keys().join(';') << payload).join('\n');
}

QByteArray signatureOf(
    const QByteArray &canonical, const AccessKeys &keys, const SigningScope &scope)
{
    QByteArray first;
    first.reserve(4 + keys.secret.reveal().size()); // moving would leave a copy behind
    first.append("AWS4").append(keys.secret.reveal());
    Secret key(std::move(first));
    const QByteArrayList parts = partsOf(scope);
    for (const QByteArray &part : parts) {
        key = hmac(key, part);
    }
    const QByteArrayList text {
        kAlgorithm, timestampOf(scope), parts.join('/'), hexDigest(canonical)};
    return hmac(key, text.join('\n')).reveal().toByteArray().toHex();
}

SignedHeaders headersOf(const HttpRequest &request, const QByteArray &host)
{
    SignedHeaders headers {{"host", host}};
    const auto add = [&headers](const QByteArray &name, const QByteArray &value) {
        const auto known = headers.constFind(name.toLower());
        const QByteArray before = known == headers.cend() ? QByteArray() : *known + ',';
        headers.insert(name.toLower(), before + value.simplified());
    };
    for (const HttpHeader &header : request.headers) {
        add(header.name, header.value);
    }
    for (const SecretHeader &header : request.secretHeaders) {
        add(header.name, header.value.reveal().toByteArray());
    }
    return headers;
}

} // namespace

HttpRequest signedRequest(
    HttpRequest request, const QByteArray &host, const AccessKeys &keys, const SigningScope &scope)
{
    request.headers.append({"X-Amz-Date", timestampOf(scope)});
    if (!keys.sessionToken.isEmpty()) {
        request.secretHeaders.append({"X-Amz-Security-Token", keys.sessionToken});
    }
    const SignedHeaders headers = headersOf(request, host);
    const QByteArray payload
        = headers.value("x-amz-content-sha256", hexDigest(request.body.value_or(QByteArray())));
    const QByteArray signature
        = signatureOf(canonicalRequest(request, headers, payload, scope), keys, scope);
    request.authorization = Secret(kAlgorithm + " Credential="_ba + credentialOf(keys, scope)
        + ", SignedHeaders=" + headers.keys().join(';') + ", Signature=" + signature);
    return request;
}

Secret presignedTarget(HttpRequest request,
    const QByteArray &host,
    const AccessKeys &keys,
    const SigningScope &scope,
    std::chrono::seconds lifetime)
{
    const auto add = [&request](const char *name, const QByteArray &value) {
        request.target += request.target.contains('?') ? '&' : '?';
        request.target += "X-Amz-"_ba + name + '=' + value.toPercentEncoding();
    };
    add("Algorithm", kAlgorithm);
    add("Credential", credentialOf(keys, scope));
    add("Date", timestampOf(scope));
    add("Expires", QByteArray::number(qint64(lifetime.count())));
    add("SignedHeaders", "host");
    if (!keys.sessionToken.isEmpty()) {
        add("Security-Token", keys.sessionToken.reveal().toByteArray());
    }
    const QByteArray canonical
        = canonicalRequest(request, {{"host", host}}, "UNSIGNED-PAYLOAD", scope);
    add("Signature", signatureOf(canonical, keys, scope));
    return Secret(std::move(request.target));
}

} // namespace castello::aws
