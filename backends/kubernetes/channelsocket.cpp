// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/kubernetes/channelsocket.h"

#include "backends/kubernetes/kubernetesjson.h"

#include <QCoreApplication>
#include <QSslSocket>

namespace castello {

ChannelSocket::ChannelSocket(QAbstractSocket *socket)
    : QObject(socket)
    , m_socket(socket)
{
    socket->setReadBufferSize(kBuffer);
    connect(socket, &QIODevice::readyRead, this, &ChannelSocket::read);
    connect(socket, &QAbstractSocket::disconnected, this, [this] { take(m_socket->readAll()); });
    if (const auto *secure = qobject_cast<QSslSocket *>(socket)) {
        connect(secure, &QSslSocket::encryptedBytesWritten, this, &ChannelSocket::roomMade);
    }
    connect(&m_pings, &QTimer::timeout, this, [this] {
        if (!m_isPaused) { // else a server that has sent all and gone would answer with a reset
            write({WebSocketMessage::Ping});
        }
    });
    m_pings.start(std::chrono::seconds(15));
}

void ChannelSocket::send(quint8 channel, QByteArrayView bytes)
{
    write({WebSocketMessage::Binary, QByteArray(1, char(channel)).append(bytes)});
}

bool ChannelSocket::hasRoom() const
{
    const auto *secure = qobject_cast<QSslSocket *>(m_socket);
    return m_socket->bytesToWrite() + (secure ? secure->encryptedBytesToWrite() : 0) < kBuffer;
}

void ChannelSocket::setPaused(bool isPaused)
{
    if (std::exchange(m_isPaused, isPaused) && !isPaused) {
        read();
    }
}

void ChannelSocket::close()
{
    write({WebSocketMessage::Close, "\x03\xe8"}); // 1000: all is well
    m_socket->disconnectFromHost();
}

void ChannelSocket::take(QByteArrayView bytes)
{
    for (const WebSocketMessage &message : m_reader.take(bytes)) {
        if (message.opcode == WebSocketMessage::Ping) {
            write({WebSocketMessage::Pong, message.payload});
        } else if (message.opcode == WebSocketMessage::Close) {
            close();
        } else if (message.opcode == WebSocketMessage::Binary && message.payload.size() > 1) {
            Q_EMIT received(quint8(message.payload.front()), message.payload.sliced(1));
        }
    }
    if (m_reader.isBroken()) {
        close();
    }
}

void ChannelSocket::write(const WebSocketMessage &message)
{
    if (m_socket->state() == QAbstractSocket::ConnectedState) {
        m_socket->write(toFrame(message));
    }
}

void ChannelSocket::read()
{
    if (!m_isPaused) {
        take(m_socket->readAll());
    }
}

Async<void> openChannels(KubernetesRoute route,
    QByteArray target,
    QByteArray protocols,
    std::function<void(ChannelSocket *)> use,
    std::stop_token stop)
{
    const QByteArray key = newWebSocketKey();
    bool isOpen = false;
    HttpRequest request;
    request.target = target;
    request.headers = {HttpHeader {"Sec-WebSocket-Version", "13"},
        HttpHeader {"Sec-WebSocket-Key", key},
        HttpHeader {"Sec-WebSocket-Protocol", protocols}};
    request.upgrade = "websocket";
    request.onUpgrade = [&](QAbstractSocket *socket, const HttpResponse &answer) {
        isOpen = answer.header("Sec-WebSocket-Accept") == webSocketAccept(key);
        if (!isOpen) {
            socket->disconnectFromHost();
            return;
        }
        auto *channels = new ChannelSocket(socket);
        use(channels);
        channels->take(answer.body);
    };
    const QString host = route.http->endpoint().host;
    CASTELLO_CO_TRY(response, route.http->send(request, route.patience, stop));
    if (stop.stop_requested()) {
        co_return failure(
            ErrorCode::Cancelled, ChannelSocket::tr("The stream from %1 was cancelled.").arg(host));
    }
    if (response.status >= 300) {
        co_return std::unexpected(explainKubernetesAnswer(response, true, host));
    }
    if (!isOpen) {
        co_return failure(ErrorCode::Unexpected,
            ChannelSocket::tr("%1 did not open a WebSocket; check whether a proxy is blocking it.")
                .arg(host));
    }
    co_return {};
}

} // namespace castello
