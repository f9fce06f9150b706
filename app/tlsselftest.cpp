// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/tlsselftest.h"

#include "backends/http/tlskeys.h"
#include "backends/secrets/pki/pki.h"
#include "model/base/text.h"

#include <QEventLoop>
#include <QNetworkProxy>
#include <QSslConfiguration>
#include <QSslServer>
#include <QTimer>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kPeerName = "self-test.invalid"_L1;

/// For both sides: a fresh certificate, and trust in its authority alone.
Result<QSslConfiguration> mutualTls()
{
    CertificateProfile profile {.keyType = KeyType::Ed25519,
        .commonName = u"authority"_s,
        .notBefore = QDateTime::currentDateTimeUtc().addDays(-1)};
    const auto authority = createAuthority(profile);
    profile.commonName = kPeerName;
    profile.dnsNames = {kPeerName};
    profile.isClient = profile.isServer = true;
    const auto leaf = authority ? issueCertificate(profile, *authority) : authority;
    if (!leaf) {
        return std::unexpected(leaf.error());
    }
    return loadPrivateKey(leaf->key).transform([&](const QSslKey &key) {
        QSslConfiguration tls;
        tls.setCaCertificates({QSslCertificate(authority->certificate)});
        tls.setLocalCertificate(QSslCertificate(leaf->certificate));
        tls.setPrivateKey(key);
        tls.setPeerVerifyMode(QSslSocket::VerifyPeer);
        return tls;
    });
}

Result<void> shakeHands(const QSslConfiguration &tls)
{
    const QString failed
        = Text::tr("a TLS handshake with Ed25519 certificates failed, so no Talos machine can be "
                   "reached; check that Qt and Castello use the same OpenSSL 3");
    QSslServer server;
    server.setProxy(QNetworkProxy::NoProxy);
    server.setSslConfiguration(tls);
    if (!server.listen(QHostAddress::LocalHost)) {
        return failure(ErrorCode::Unexpected, failed, server.errorString());
    }
    QSslSocket client;
    client.setProxy(QNetworkProxy::NoProxy);
    client.setSslConfiguration(tls);
    QEventLoop loop;
    QObject::connect(&server, &QSslServer::pendingConnectionAvailable, &loop, &QEventLoop::quit);
    QObject::connect(
        &client, &QSslSocket::errorOccurred, &loop, &QEventLoop::quit, Qt::QueuedConnection);
    QTimer::singleShot(30s, &loop, &QEventLoop::quit);
    client.connectToHostEncrypted(
        server.serverAddress().toString(), server.serverPort(), kPeerName);
    loop.exec();
    if (!server.hasPendingConnections()) {
        return failure(ErrorCode::Unexpected, failed, client.errorString());
    }
    return {};
}

} // namespace

Result<void> tryEd25519Handshake()
{
    return chooseOpenSslBackend().and_then(mutualTls).and_then(shakeHands);
}

} // namespace castello
