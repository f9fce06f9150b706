// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/hostheader.h"
#include "backends/http/httpexchange_p.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello {

namespace {

/// Qt says “Unknown error” of a socket that has none, for example after a timeout of ours.
QString errorTextOf(const QAbstractSocket &socket)
{
    return socket.error() == QAbstractSocket::UnknownSocketError ? QString() : socket.errorString();
}

constexpr qint64 kChunk = 64 * 1024;
constexpr qint64 kAhead = 4 * kChunk; ///< of a file, on its way to the socket

int wholeSeconds(std::chrono::milliseconds duration)
{
    return int(std::chrono::ceil<std::chrono::seconds>(duration).count());
}

} // namespace

HttpExchange::HttpExchange(HttpRequest request, TlsTrust trust, SocketAddress server)
    : m_request(std::move(request))
    , m_trust(std::move(trust))
    , m_server(std::move(server))
    , m_parser(m_request.method)
{
    if (m_request.onUpgrade) {
        m_parser.allowUpgrade();
    }
    m_done.setSingleShot(true);
    connect(&m_socket, &QSslSocket::sslErrors, this, &HttpExchange::judgeErrors);
    connect(&m_socket, &QSslSocket::encrypted, this, &HttpExchange::sendRequest);
    connect(&m_socket, &QSslSocket::encryptedBytesWritten, this, &HttpExchange::sendFile);
    connect(&m_socket, &QSslSocket::readyRead, this, &HttpExchange::receive);
    connect(&m_socket, &QSslSocket::errorOccurred, this, &HttpExchange::hangUp);
    connect(&m_socket, &QSslSocket::disconnected, this, &HttpExchange::hangUp);
}

HttpExchange::~HttpExchange()
{
    m_socket.disconnect(this);
}

Result<void> HttpExchange::openFiles()
{
    if (m_request.upload) {
        m_upload.setFileName(m_request.upload->path);
        if (!m_upload.open(QIODevice::ReadOnly)) {
            return failure(ErrorCode::InvalidInput,
                Text::tr("%1 cannot be read.").arg(m_upload.fileName()),
                m_upload.errorString());
        }
        m_uploadSize = m_upload.size();
    }
    if (m_request.download) {
        m_download.setFileName(m_request.download->path);
        if (!m_download.open(QIODevice::WriteOnly)) {
            return failure(ErrorCode::InvalidInput,
                Text::tr("%1 cannot be written.").arg(m_download.fileName()),
                m_download.errorString());
        }
        m_parser.setSink([this](QByteArrayView bytes) { save(bytes); });
    } else if (m_request.onBody) {
        m_parser.setSink([this](QByteArrayView bytes) {
            extendDeadline();
            m_request.onBody(bytes);
        });
    }
    return {};
}

void HttpExchange::start(const SocketAddress &dialled,
    const QNetworkProxy &proxy,
    const QSslConfiguration &configuration,
    std::chrono::milliseconds deadline)
{
    m_deadline = deadline;
    m_done.start(deadline);
    m_socket.setSslConfiguration(configuration);
    m_socket.setProxy(proxy);
    const QString name = m_trust.expectedName.isEmpty() ? m_server.host : m_trust.expectedName;
    m_socket.connectToHostEncrypted(dialled.host, dialled.port, name);
}

void HttpExchange::cancel()
{
    m_isCancelled = true;
    finish();
}

// Leaves the socket alone: whoever awaits done() takes everything down, outside the socket's
// signals.
void HttpExchange::finish()
{
    if (!m_isOver) {
        m_isOver = true;
        m_done.start(0);
    }
}

void HttpExchange::judgeErrors(const QList<QSslError> &errors)
{
    m_distrust = explainDistrust(m_trust, m_server.host, m_socket.peerCertificate(), errors);
    if (m_distrust) {
        finish();
    } else {
        m_socket.ignoreSslErrors(errors);
    }
}

void HttpExchange::sendRequest()
{
    if (m_isOver) {
        return;
    }
    m_distrust = explainDistrust(m_trust, m_server.host, m_socket.peerCertificate(), {});
    if (m_distrust) {
        finish();
        return;
    }
    m_isBegun = true;
    QByteArray bytes = head();
    m_socket.write(bytes);
    wipe(bytes);
    if (m_request.body) {
        m_socket.write(*m_request.body);
    }
    m_isSent = !m_request.upload;
    sendFile();
}

// Called whenever the socket has room again: little of the file is in memory at a time.
void HttpExchange::sendFile()
{
    if (m_isOver || !m_isBegun || m_isSent) {
        return;
    }
    while (m_socket.bytesToWrite() + m_socket.encryptedBytesToWrite() < kAhead) {
        const QByteArray chunk = m_upload.read(std::min(kChunk, m_uploadSize - m_upload.pos()));
        if (chunk.isEmpty()) {
            break;
        }
        m_socket.write(chunk);
    }
    extendDeadline();
    if (m_request.upload->onProgress) {
        m_request.upload->onProgress(m_upload.pos(), m_uploadSize);
    }
    if (m_upload.pos() == m_uploadSize) {
        m_socket.write(m_request.tail);
        m_isSent = true;
    } else if (m_upload.atEnd()) { // somebody made it shorter
        finish();
    }
}

void HttpExchange::save(QByteArrayView bytes)
{
    if (m_download.write(bytes.data(), bytes.size()) != bytes.size()) {
        finish();
        return;
    }
    m_saved += bytes.size();
    extendDeadline();
    if (m_request.download->onProgress) {
        m_request.download->onProgress(
            m_saved, m_parser.response().header("Content-Length").toLongLong());
    }
}

void HttpExchange::extendDeadline()
{
    if (!m_isOver) {
        m_done.start(m_deadline);
    }
}

QByteArray HttpExchange::head() const
{
    QByteArray head = m_request.method + ' ' + m_request.target + " HTTP/1.1\r\n";
    const auto add = [&head](QByteArrayView name, QByteArrayView value) {
        head.append(name).append(": ").append(value).append("\r\n");
    };
    add("Host", hostHeaderFor(m_server));
    add("User-Agent", "castello/" CASTELLO_VERSION);
    add("Connection", m_request.onUpgrade ? "Upgrade" : "close");
    if (m_request.onUpgrade) {
        add("Upgrade", m_request.upgrade);
    }
    for (const HttpHeader &header : m_request.headers) {
        add(header.name, header.value);
    }
    if (!m_request.authorization.isEmpty()) {
        add("Authorization", m_request.authorization.reveal());
    }
    for (const SecretHeader &header : m_request.secretHeaders) {
        add(header.name, header.value.reveal());
    }
    if (m_request.body) {
        const qint64 size = m_request.body->size() + m_uploadSize + m_request.tail.size();
        add("Content-Length", QByteArray::number(size));
    }
    return head + "\r\n";
}

void HttpExchange::receive()
{
    if (m_isHandedOver
        || m_parser.feed(m_socket.readAll()) == HttpResponseParser::State::Incomplete) {
        return;
    }
    if (m_parser.state() == HttpResponseParser::State::Complete && m_parser.response().status == 101
        && !m_isOver) {
        m_isHandedOver = true;
        m_done.stop();
        m_request.onUpgrade(&m_socket, m_parser.response());
        return;
    }
    if (m_download.isOpen()) {
        m_download.flush();
    }
    finish();
}

void HttpExchange::hangUp()
{
    if (!m_isOver) {
        receive();
        m_parser.finish();
        finish();
    }
}

Result<HttpResponse> HttpExchange::result() const
{
    if (m_distrust) {
        return std::unexpected(*m_distrust);
    }
    if (m_download.error() != QFileDevice::NoError) {
        return failure(ErrorCode::Unexpected,
            Text::tr("%1 cannot be written; is the disk full?").arg(m_download.fileName()),
            m_download.errorString());
    }
    if (m_parser.state() == HttpResponseParser::State::Complete) {
        return m_parser.response();
    }
    if (m_isCancelled) {
        return failure(
            ErrorCode::Cancelled, Text::tr("The request to %1 was cancelled.").arg(m_server.host));
    }
    if (m_isSent) {
        return std::unexpected(lostAnswer());
    }
    if (m_isBegun) {
        return std::unexpected(lostOnTheWay());
    }
    if (const QNetworkProxy proxy = m_socket.proxy(); proxy.type() != QNetworkProxy::NoProxy) {
        return failure(ErrorCode::Unreachable,
            Text::tr(
                "%1 could not be reached through the proxy %2; check HTTPS_PROXY and NO_PROXY.")
                .arg(m_server.host, proxy.hostName()),
            errorTextOf(m_socket));
    }
    if (!m_isOver) {
        return failure(ErrorCode::Unreachable,
            Text::tr("%1 could not be reached within %n second(s); check the address and that the "
                     "server is running.",
                nullptr,
                wholeSeconds(m_deadline))
                .arg(m_server.host));
    }
    return failure(ErrorCode::Unreachable,
        Text::tr(
            "%1, port %2, could not be reached; check the address and that the server is running.")
            .arg(m_server.host)
            .arg(m_server.port),
        errorTextOf(m_socket));
}

// The request went out. A read that was lost has done nothing; of anything else we do not know.
Error HttpExchange::lostAnswer() const
{
    const bool isTimeout = !m_isOver;
    if (!m_request.isRead()) {
        return {ErrorCode::UnknownOutcome,
            Text::tr("The request was sent to %1, but the response was lost, so it is not known "
                     "whether the request was carried out.")
                .arg(m_server.host),
            isTimeout
                ? Text::tr("no response within %n second(s)", nullptr, wholeSeconds(m_deadline))
                : errorTextOf(m_socket),
            {}};
    }
    if (isTimeout) {
        return {ErrorCode::Timeout,
            Text::tr("%1 did not respond within %n second(s).", nullptr, wholeSeconds(m_deadline))
                .arg(m_server.host),
            {},
            {}};
    }
    return {ErrorCode::Unreachable,
        Text::tr("%1 closed the connection before it responded.").arg(m_server.host),
        errorTextOf(m_socket),
        {}};
}

// Nobody acts on half a request.
Error HttpExchange::lostOnTheWay() const
{
    return {ErrorCode::Unreachable,
        Text::tr("%1 did not accept the complete upload of %2; the server may be out of space, or "
                 "Castello may lack permission to upload files.")
            .arg(m_server.host, m_upload.fileName()),
        errorTextOf(m_socket),
        {}};
}

} // namespace castello
