// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/websocketframes.h"
#include "backends/kubernetes/kubernetesapi.h"

#include <QTimer>

class QAbstractSocket;

namespace castello {

/// Kubernetes' streams over one WebSocket: the first byte of a message is its channel. Pings keep
/// it open and let TCP notice a lost server; no pong is awaited, since one whose command reads no
/// input sends none. Source: k8s.io/apimachinery pkg/util/httpstream/wsstream.
class ChannelSocket : public QObject
{
    Q_OBJECT
public:
    /// Of what waits to be read or written, on each side.
    static constexpr qint64 kBuffer = 256 * 1024;

    /// It belongs to the socket.
    explicit ChannelSocket(QAbstractSocket *socket);

    void send(quint8 channel, QByteArrayView bytes);
    /// Else whoever has more to send waits for roomMade().
    [[nodiscard]] bool hasRoom() const;
    /// While it is paused the other side is held up, and nothing is received but the rest at the
    /// end.
    void setPaused(bool isPaused);
    /// After what was sent.
    void close();
    /// Bytes that were read from the socket before it was ours.
    void take(QByteArrayView bytes);

Q_SIGNALS:
    void received(quint8 channel, const QByteArray &bytes);
    void roomMade();

private:
    void write(const WebSocketMessage &message);
    void read();

    QAbstractSocket *m_socket;
    WebSocketReader m_reader;
    QTimer m_pings;
    bool m_isPaused = false;
};

/// Connects, gives `use` the socket, and returns when the connection has ended. `protocols`: by
/// comma, the best first. Errors: those of askKubernetes; Unexpected when the answer is no
/// WebSocket.
[[nodiscard]] Async<void> openChannels(KubernetesRoute route,
    QByteArray target,
    QByteArray protocols,
    std::function<void(ChannelSocket *)> use,
    std::stop_token stop);

} // namespace castello
