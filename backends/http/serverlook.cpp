// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/serverlook.h"

#include "backends/async/deadline.h"
#include "model/base/text.h"

#include <QCoroTimer>
#include <QHostAddress>
#include <QNetworkProxy>
#include <QSslSocket>
#include <QTimer>

#include <algorithm>

namespace castello {

namespace {

/// A handshake that is left as soon as the server has shown its certificate.
class Handshake : public QObject
{
public:
    Handshake()
    {
        m_over.setSingleShot(true);
        connect(&m_socket, &QSslSocket::sslErrors, this, [this](const QList<QSslError> &errors) {
            m_errors = errors;
            leave();
        });
        connect(&m_socket, &QSslSocket::encrypted, this, &Handshake::leave);
        connect(&m_socket, &QSslSocket::errorOccurred, this, &Handshake::leave);
    }
    ~Handshake() override { m_socket.disconnect(this); }

    void start(const SocketAddress &dialled,
        const QString &name,
        const QSslConfiguration &configuration,
        std::chrono::milliseconds patience)
    {
        m_over.start(patience);
        m_socket.setSslConfiguration(configuration);
        m_socket.setProxy(QNetworkProxy::NoProxy);
        m_socket.connectToHostEncrypted(dialled.host, dialled.port, name);
    }
    /// Leaves the socket alone: whoever awaits over() takes it down, outside its signals.
    void leave()
    {
        m_hasEnded = true;
        m_over.start(0);
    }

    [[nodiscard]] QTimer &over() { return m_over; }
    [[nodiscard]] bool hasEnded() const { return m_hasEnded; } ///< else the patience has
    [[nodiscard]] const QSslSocket &socket() const { return m_socket; }
    [[nodiscard]] const QList<QSslError> &errors() const { return m_errors; }

private:
    bool m_hasEnded = false;
    QList<QSslError> m_errors;
    QTimer m_over;
    QSslSocket m_socket;
};

QStringList namesOf(const QSslCertificate &certificate)
{
    const QMultiMap<QSsl::AlternativeNameEntryType, QString> all
        = certificate.subjectAlternativeNames();
    QStringList names = all.values(QSsl::DnsEntry) + all.values(QSsl::IpAddressEntry);
    names.removeDuplicates();
    return names;
}

/// Wildcards are for servers with public names, whose certificates Qt has judged itself.
bool carriesName(const QStringList &names, const QString &wanted)
{
    const QHostAddress address(wanted);
    return std::ranges::any_of(names, [&](const QString &name) {
        return name.compare(wanted, Qt::CaseInsensitive) == 0
            || (!address.isNull() && QHostAddress(name) == address);
    });
}

ServerLook lookOf(const QSslSocket &socket,
    const QList<QSslError> &errors,
    const TlsTrust &trust,
    const QString &server)
{
    const QSslCertificate presented = socket.peerCertificate();
    ServerLook look;
    look.fingerprint = fingerprintOf(presented);
    look.issuer = presented.issuerDisplayName();
    look.names = namesOf(presented);
    look.validUntil = presented.expiryDate();
    look.chain = socket.peerCertificateChain();
    look.distrust = explainDistrust(trust, server, presented, errors);
    const bool isJudgedByQt = std::holds_alternative<SystemAuthorities>(trust.anchor);
    look.carriesName = carriesName(look.names, server) || (isJudgedByQt && errors.isEmpty());
    return look;
}

} // namespace

Async<ServerLook> lookAtServer(SocketAddress endpoint,
    TlsTrust trust,
    std::shared_ptr<const AddressMap> addresses,
    std::chrono::milliseconds patience,
    std::stop_token stop,
    quint16 usualPort)
{
    const auto configuration = tlsConfiguration(trust);
    if (!configuration) {
        co_return std::unexpected(configuration.error());
    }
    const Deadline deadline(patience, stop);
    const auto dialled = co_await addresses->resolve(endpoint, deadline.token());
    if (!dialled) {
        co_return std::unexpected(deadline.explain(dialled.error()));
    }
    const QString name = trust.expectedName.isEmpty() ? endpoint.host : trust.expectedName;
    Handshake handshake;
    handshake.start(*dialled, name, *configuration, patience);
    {
        const std::stop_callback wake(stop, [&handshake] { handshake.leave(); });
        co_await handshake.over();
    }
    if (stop.stop_requested()) {
        co_return failure(
            ErrorCode::Cancelled, Text::tr("The check of %1 was cancelled.").arg(endpoint.host));
    }
    if (!handshake.socket().peerCertificate().isNull()) {
        co_return lookOf(handshake.socket(), handshake.errors(), trust, name);
    }
    if (!handshake.hasEnded()) {
        co_return failure(ErrorCode::Timeout,
            Text::tr("%1, port %2, did not respond in time; check the address, and that no "
                     "firewall blocks the connection.")
                .arg(endpoint.host)
                .arg(endpoint.port));
    }
    const bool isConnected = handshake.socket().error() == QAbstractSocket::SslHandshakeFailedError
        || handshake.socket().error() == QAbstractSocket::RemoteHostClosedError;
    co_return failure(ErrorCode::Unreachable,
        isConnected ? Text::tr("%1, port %2, does not serve HTTPS; the usual port is %3.")
                          .arg(endpoint.host)
                          .arg(endpoint.port)
                          .arg(usualPort)
                    : Text::tr("%1, port %2, could not be reached; check the address and that the "
                               "server is running.")
                          .arg(endpoint.host)
                          .arg(endpoint.port),
        handshake.socket().errorString());
}

} // namespace castello
