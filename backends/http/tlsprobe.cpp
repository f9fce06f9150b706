// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/tlsprobe.h"

#include "backends/async/pendingwork.h"
#include "backends/http/httpclient.h"
#include "model/base/text.h"

#include <QCoroTimer>
#include <QNetworkProxy>
#include <QSslSocket>
#include <QTimer>

namespace castello {

Async<TlsFinding> probeTls(SocketAddress dialled,
    QString server,
    TlsTrust trust,
    QByteArray protocol,
    std::chrono::milliseconds patience,
    std::stop_token stop)
{
    auto configuration = tlsConfiguration(trust);
    if (!configuration) {
        co_return std::unexpected(std::move(configuration).error());
    }
    if (!protocol.isEmpty()) {
        configuration->setAllowedNextProtocols({protocol});
    }
    const PendingWork pending;
    QTimer over;
    over.setSingleShot(true);
    QSslSocket socket;
    QList<QSslError> errors;
    bool hasFailed = false;
    QObject::connect(&socket, &QSslSocket::sslErrors, &over, [&](const QList<QSslError> &found) {
        errors = found;
    });
    QObject::connect(&socket, &QSslSocket::readyRead, &over, [&] { over.start(0); });
    QObject::connect(&socket, &QSslSocket::errorOccurred, &over, [&] {
        hasFailed = true;
        over.start(0);
    });
    const CallLog log(logHttp, QStringLiteral("TLS"), server);
    over.start(patience);
    socket.setSslConfiguration(*configuration);
    socket.setProxy(QNetworkProxy::NoProxy);
    socket.connectToHostEncrypted(
        dialled.host, dialled.port, trust.expectedName.isEmpty() ? server : trust.expectedName);
    {
        const std::stop_callback wake(stop, [&over] { over.start(0); });
        co_await over;
    }
    socket.disconnect(&over); // closing it may signal once more, when what is captured is gone
    if (stop.stop_requested()) {
        co_return failure(
            ErrorCode::Cancelled, Text::tr("The check of %1 was cancelled.").arg(server));
    }
    TlsFinding finding;
    finding.certificate = socket.peerCertificate();
    finding.fingerprint
        = finding.certificate.isNull() ? QString() : fingerprintOf(finding.certificate);
    if (!finding.certificate.isNull()) {
        finding.trouble = explainDistrust(trust, server, finding.certificate, errors);
    }
    if (!finding.trouble && (hasFailed || !socket.isEncrypted())) {
        const bool isConnected = !finding.certificate.isNull();
        finding.trouble = Error {isConnected ? ErrorCode::PermissionDenied : ErrorCode::Unreachable,
            isConnected
                ? Text::tr("%1 refused the connection after presenting its certificate; the client "
                           "certificate probably does not belong to this cluster.")
                      .arg(server)
                : Text::tr(
                      "%1 could not be reached; check the address and that the server is running.")
                      .arg(server),
            socket.error() == QAbstractSocket::UnknownSocketError ? QString()
                                                                  : socket.errorString(),
            {}};
    }
    log.finish(finding.trouble ? finding.trouble->toString() : QStringLiteral("trusted"));
    co_return finding;
}

} // namespace castello
