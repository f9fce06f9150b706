// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/tlskeys.h"

#include "model/base/text.h"

#include <QCoreApplication>
#include <QSslSocket>

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/x509.h>

namespace castello {

namespace {

std::unexpected<Error> unreadableKey()
{
    return failure(ErrorCode::InvalidInput,
        QCoreApplication::translate("castello::Tls",
            "The private key cannot be read; give an unencrypted PEM key (RSA, EC or Ed25519)."));
}

// The bytes between the first BEGIN and END lines, whatever their label says.
QByteArray bodyOfPem(QByteArrayView pem)
{
    const qsizetype begin = pem.indexOf("-----BEGIN ");
    const qsizetype body = begin < 0 ? -1 : pem.indexOf('\n', begin);
    const qsizetype end = body < 0 ? -1 : pem.indexOf("-----END ", body);
    if (end < 0) {
        return {};
    }
    QByteArray encoded = pem.sliced(body, end - body).toByteArray();
    QByteArray der = QByteArray::fromBase64(encoded);
    wipe(encoded);
    return der;
}

} // namespace

Result<void> chooseOpenSslBackend()
{
    const QString name = QStringLiteral("openssl");
    if (QSslSocket::availableBackends().contains(name) && QSslSocket::setActiveBackend(name)) {
        return {};
    }
    return failure(ErrorCode::NotFound,
        Text::tr("Qt's TLS backend for OpenSSL cannot be loaded, and Talos's Ed25519 certificates "
                 "need it; install OpenSSL 3 and Qt's plugin tls/qopensslbackend, or unpack "
                 "Castello's archive again"));
}

Result<QSslKey> loadPrivateKey(const Secret &pem)
{
    QByteArray der = bodyOfPem(pem.reveal());
    const auto *bytes = reinterpret_cast<const unsigned char *>(der.constData());
    EVP_PKEY *key = der.isEmpty() ? nullptr : d2i_AutoPrivateKey(nullptr, &bytes, long(der.size()));
    ERR_clear_error(); // what was tried on the way would confuse the next TLS call of this thread
    wipe(der);
    if (key == nullptr) {
        return unreadableKey();
    }
    return QSslKey(Qt::HANDLE(key), QSsl::PrivateKey); // takes the key over
}

Result<QList<QSslCertificate>> loadCertificates(const QByteArray &pem)
{
    const QList<QSslCertificate> certificates = QSslCertificate::fromData(pem, QSsl::Pem);
    if (certificates.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate(
                "castello::Tls", "The certificate cannot be read; provide it in PEM format."));
    }
    return certificates;
}

} // namespace castello
