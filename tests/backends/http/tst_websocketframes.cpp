// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The examples are those of RFC 6455, sections 1.3 and 5.7.
#include "backends/http/websocketframes.h"

#include <QTest>

namespace tst_websocketframes {

using namespace castello;
using Message = WebSocketMessage;

class TestWebSocketFrames : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void acceptsAsTheStandardShows()
    {
        QCOMPARE(webSocketAccept("dGhlIHNhbXBsZSBub25jZQ=="), "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
        QCOMPARE(QByteArray::fromBase64(newWebSocketKey()).size(), 16);
    }

    void readsFragmentsAroundAPingAndEveryLength()
    {
        const QByteArray medium(256, 'm');
        const QByteArray large(65536, 'l');
        const QByteArray bytes = QByteArray::fromHex("010348656c 8900 80026c6f 827e0100") + medium
            + QByteArray::fromHex("827f0000000000010000") + large;
        WebSocketReader reader;
        QList<Message> messages;
        for (qsizetype at = 0; at < bytes.size(); at += 3) {
            messages += reader.take(bytes.mid(at, 3));
        }
        const QList<Message> expected {{Message::Ping},
            {Message::Text, "Hello"},
            {Message::Binary, medium},
            {Message::Binary, large}};
        QVERIFY(messages == expected);
    }

    void refuses_data()
    {
        QTest::addColumn<QByteArray>("hex");
        QTest::newRow("a mask") << QByteArray("818537fa213d7f9f4d5158");
        QTest::newRow("a reserved bit") << QByteArray("c200");
        QTest::newRow("an unknown opcode") << QByteArray("8300");
        QTest::newRow("the rest of nothing") << QByteArray("8000");
        QTest::newRow("a message within a message") << QByteArray("0200 8200");
        QTest::newRow("half a ping") << QByteArray("0900");
        QTest::newRow("more than memory") << QByteArray("827fffffffffffffffff");
    }

    void refuses()
    {
        QFETCH(const QByteArray, hex);
        WebSocketReader reader;
        QVERIFY(reader.take(QByteArray::fromHex(hex + "8200")).isEmpty());
        QVERIFY(reader.isBroken());
    }

    void masksWhatItWrites()
    {
        for (const auto &[size, head] :
            {std::pair(125, "82fd"), {126, "82fe007e"}, {65536, "82ff0000000000010000"}}) {
            const QByteArray frame = toFrame({Message::Binary, QByteArray(size, 0)});
            const QByteArray begin = QByteArray::fromHex(head);
            QCOMPARE(frame, begin + frame.mid(begin.size(), 4).repeated(size).first(size + 4));
        }
    }
};

QTEST_GUILESS_MAIN(TestWebSocketFrames)

} // namespace tst_websocketframes

#include "tst_websocketframes.moc"
