// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/websocketframes.h"

#include <QCryptographicHash>
#include <QRandomGenerator>
#include <QtEndian>

namespace castello {

namespace {

constexpr quint8 kFinalBit = 0x80;
constexpr quint8 kMaskBit = 0x80;
constexpr quint8 kTwoByteLength = 126;
constexpr quint8 kEightByteLength = 127;

template <class Number>
QByteArray bigEndianBytes(Number number)
{
    QByteArray bytes(sizeof number, 0);
    qToBigEndian(number, bytes.data());
    return bytes;
}

} // namespace

QByteArray newWebSocketKey()
{
    QRandomGenerator *random = QRandomGenerator::system();
    return QByteArray(bigEndianBytes(random->generate64()) + bigEndianBytes(random->generate64()))
        .toBase64();
}

QByteArray webSocketAccept(const QByteArray &key)
{
    const QByteArray salted = key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    return QCryptographicHash::hash(salted, QCryptographicHash::Sha1).toBase64();
}

QByteArray toFrame(const WebSocketMessage &message)
{
    const qsizetype size = message.payload.size();
    QByteArray frame(1, char(kFinalBit | message.opcode));
    if (size < kTwoByteLength) {
        frame += char(kMaskBit | size);
    } else if (size <= 0xffff) {
        frame += char(kMaskBit | kTwoByteLength) + bigEndianBytes(quint16(size));
    } else {
        frame += char(kMaskBit | kEightByteLength) + bigEndianBytes(quint64(size));
    }
    const QByteArray mask = bigEndianBytes(QRandomGenerator::system()->generate());
    QByteArray payload = message.payload;
    for (qsizetype at = 0; char &byte : payload) {
        byte = char(byte ^ mask[at++ % 4]);
    }
    return frame + mask + payload;
}

QList<WebSocketMessage> WebSocketReader::take(QByteArrayView bytes)
{
    QList<WebSocketMessage> messages;
    if (m_isBroken) {
        return messages;
    }
    m_rest += bytes;
    qsizetype from = 0;
    while (const qsizetype length = readFrame(QByteArrayView(m_rest).sliced(from), messages)) {
        from += length;
    }
    m_rest.remove(0, from);
    return messages;
}

qsizetype WebSocketReader::readFrame(QByteArrayView bytes, QList<WebSocketMessage> &messages)
{
    using Message = WebSocketMessage;
    const quint8 shortLength = bytes.size() < 2 ? 0 : quint8(bytes[1]);
    const qsizetype head = shortLength == kEightByteLength ? 10
        : shortLength == kTwoByteLength                    ? 4
                                                           : 2;
    if (bytes.size() < head) {
        return 0;
    }
    const quint64 length = head == 2 ? shortLength
        : head == 4                  ? qFromBigEndian<quint16>(bytes.data() + 2)
                                     : qFromBigEndian<quint64>(bytes.data() + 2);
    const bool isFinal = (quint8(bytes[0]) & kFinalBit) != 0;
    const auto opcode
        = Message::Opcode(bytes[0] & 0x7f); // with the reserved bits, which make it unknown
    const bool isControl = opcode >= Message::Close && opcode <= Message::Pong;
    const bool isInTurn = opcode <= Message::Binary
        && (opcode == Message::Continuation) != (m_begun.opcode == Message::Continuation);
    m_isBroken = (shortLength & kMaskBit) != 0
        || (isControl ? !isFinal || head > 2
                      : !isInTurn || length > quint64(kLongestMessage - m_begun.payload.size()));
    if (m_isBroken || bytes.size() - head < qsizetype(length)) {
        return 0;
    }
    const QByteArrayView payload = bytes.sliced(head, qsizetype(length));
    if (isControl) {
        messages.append({opcode, payload.toByteArray()});
    } else {
        m_begun.opcode = std::max(m_begun.opcode, opcode);
        m_begun.payload += payload;
        if (isFinal) {
            messages.append(std::exchange(m_begun, {Message::Continuation}));
        }
    }
    return head + payload.size();
}

} // namespace castello
