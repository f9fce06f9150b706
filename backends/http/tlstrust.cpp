// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/tlstrust.h"

#include "backends/http/tlskeys.h"
#include "model/base/text.h"

#include <QCryptographicHash>

#include <algorithm>

namespace castello {

namespace {

// Upper-case hex without separators; empty when it is no SHA-256.
QByteArray bareFingerprint(const QString &fingerprint)
{
    const QByteArray bytes = QByteArray::fromHex(QString(fingerprint).remove(u':').toLatin1());
    return bytes.size() == 32 ? bytes.toHex().toUpper() : QByteArray();
}

// A certificate's base64 may stand alone, without the lines around it.
QByteArray asPem(const QByteArray &certificate)
{
    return certificate.contains("-----BEGIN ") ? certificate
                                               : "-----BEGIN CERTIFICATE-----\n"
            + certificate.simplified() + "\n-----END CERTIFICATE-----\n";
}

bool isOnlyTheName(const QList<QSslError> &errors)
{
    return !errors.isEmpty() && std::ranges::all_of(errors, [](const QSslError &error) {
        return error.error() == QSslError::HostNameMismatch;
    });
}

/// One of the cluster's own servers that goes by an older name or address.
bool isOldName(const TlsTrust &trust, const QList<QSslError> &errors)
{
    return std::holds_alternative<GivenAuthorities>(trust.anchor) && isOnlyTheName(errors);
}

QString remedyFor(const TlsTrust &trust, const QList<QSslError> &errors)
{
    if (isOldName(trust, errors)) {
        return Text::tr(
            "%1 belongs to this cluster, but its certificate (fingerprint %2) was issued for "
            "another name or address. The cluster renews the certificate shortly after a config "
            "change; if the error persists, check that the address is correct.");
    }
    if (isOnlyTheName(errors)) {
        return Text::tr("The certificate of %1 is trusted, but was issued for another name; use a "
                        "name that is in the certificate, or set the fingerprint to %2.");
    }
    if (std::holds_alternative<PinnedCertificate>(trust.anchor)) {
        return Text::tr("%1 presents a certificate that differs from the pinned one. If it was "
                        "renewed and you trust it, set the fingerprint to %2.");
    }
    if (std::holds_alternative<PinnedAuthority>(trust.anchor)) {
        return Text::tr(
            "%1 presents a certificate that the pinned CA did not sign, or that is not currently "
            "valid (fingerprint %2); check that the address belongs to this server. If the "
            "server's CA was recreated and you trust it, pin the new CA.");
    }
    if (std::holds_alternative<GivenAuthorities>(trust.anchor)) {
        return Text::tr(
            "%1 presents a certificate that the cluster's CA did not sign (fingerprint %2); check "
            "that the address and the secrets bundle both belong to this cluster.");
    }
    return Text::tr(
        "%1 shows a certificate that this computer does not trust. If it is your server, set its "
        "fingerprint to %2 after comparing it with the one that the server itself shows.");
}

} // namespace

QString fingerprintOf(const QSslCertificate &certificate)
{
    return QString::fromLatin1(certificate.digest(QCryptographicHash::Sha256).toHex(':').toUpper());
}

Result<QSslConfiguration> tlsConfiguration(const TlsTrust &trust)
{
    QSslConfiguration configuration = QSslConfiguration::defaultConfiguration();
    configuration.setProtocol(QSsl::TlsV1_2OrLater);
    if (const auto *pinned = std::get_if<PinnedCertificate>(&trust.anchor)) {
        if (bareFingerprint(pinned->fingerprint).isEmpty()) {
            return failure(ErrorCode::InvalidInput,
                Text::tr("“%1” is not a SHA-256 fingerprint; use 32 pairs of hex digits: AA:BB:…")
                    .arg(pinned->fingerprint));
        }
        configuration.setPeerVerifyMode(QSslSocket::VerifyNone);
        // The fingerprint alone decides. Qt would copy the system's CAs for every connection.
        configuration.setCaCertificates({});
    } else if (const auto *given = std::get_if<GivenAuthorities>(&trust.anchor)) {
        auto authorities = loadCertificates(given->pem);
        if (!authorities) {
            return std::unexpected(std::move(authorities).error());
        }
        configuration.setCaCertificates(*authorities);
    } else if (const auto *authority = std::get_if<PinnedAuthority>(&trust.anchor)) {
        auto authorities = loadCertificates(asPem(authority->certificate));
        if (!authorities) {
            return std::unexpected(std::move(authorities).error());
        }
        configuration.setCaCertificates(*authorities);
    }
    if (trust.client) {
        auto chain = loadCertificates(trust.client->certificate);
        if (!chain) {
            return std::unexpected(std::move(chain).error());
        }
        auto key = loadPrivateKey(trust.client->key);
        if (!key) {
            return std::unexpected(std::move(key).error());
        }
        configuration.setLocalCertificateChain(*chain);
        configuration.setPrivateKey(*key);
    }
    return configuration;
}

std::optional<Error> explainDistrust(const TlsTrust &trust,
    const QString &server,
    const QSslCertificate &presented,
    const QList<QSslError> &errors)
{
    QStringList details;
    if (const auto *pinned = std::get_if<PinnedCertificate>(&trust.anchor)) {
        if (bareFingerprint(fingerprintOf(presented)) == bareFingerprint(pinned->fingerprint)) {
            return std::nullopt;
        }
        details << QStringLiteral("pinned: ") + pinned->fingerprint;
    } else if (errors.isEmpty()
        || (std::holds_alternative<PinnedAuthority>(trust.anchor) && isOnlyTheName(errors))) {
        return std::nullopt;
    }
    for (const QSslError &error : errors) {
        details << error.errorString();
    }
    return Error {isOldName(trust, errors) ? ErrorCode::Conflict : ErrorCode::PermissionDenied,
        remedyFor(trust, errors).arg(server, fingerprintOf(presented)),
        details.join(QStringLiteral("; ")),
        {}};
}

} // namespace castello
