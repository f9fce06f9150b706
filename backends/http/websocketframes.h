// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QList>

namespace castello {

/// A client's side of WebSocket, without extensions. Source: RFC 6455, sections 4 and 5.

struct WebSocketMessage
{
    enum Opcode : quint8 { Continuation = 0, Text = 1, Binary = 2, Close = 8, Ping = 9, Pong = 10 };
    Opcode opcode = Binary;
    QByteArray payload {};
    friend bool operator==(const WebSocketMessage &, const WebSocketMessage &) = default;
};

/// For `Sec-WebSocket-Key`.
[[nodiscard]] QByteArray newWebSocketKey();
/// What `Sec-WebSocket-Accept` must be.
[[nodiscard]] QByteArray webSocketAccept(const QByteArray &key);
/// One masked frame.
[[nodiscard]] QByteArray toFrame(const WebSocketMessage &message);

/// Makes whole messages of a server's bytes, however they are cut.
class WebSocketReader
{
public:
    static constexpr qsizetype kLongestMessage = 16 << 20;

    /// The messages that these bytes complete.
    [[nodiscard]] QList<WebSocketMessage> take(QByteArrayView bytes);
    /// The server has broken the protocol; nothing is read after that.
    [[nodiscard]] bool isBroken() const { return m_isBroken; }

private:
    /// Returns the frame's length; nought when it is not whole yet, or broken.
    qsizetype readFrame(QByteArrayView bytes, QList<WebSocketMessage> &messages);

    QByteArray m_rest;
    WebSocketMessage m_begun {WebSocketMessage::Continuation}; ///< with that opcode: none
    bool m_isBroken = false;
};

} // namespace castello
