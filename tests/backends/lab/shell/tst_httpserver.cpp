// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The limits of Proxmox's own HTTP server, byte for byte: recordings 95 to 98 of a running one.
#include "backends/http/tlskeys.h"
#include "backends/lab/shell/httpserver.h"
#include "backends/secrets/pki/pki.h"
#include "tests/support/timeouts.h"

#include <QSslSocket>
#include <QTest>

namespace tst_httpserver {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestHttpServer : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init() { start(1min); }
    void refuses_data();
    void refuses();
    void leavesALongHeadToTheIdleClose();
    void waitsForWhoStillSends();
    void closesWhenNobodyAsks();
    void closesAfterAnErrorAndAfterSoManyRequests();

private:
    void start(std::chrono::milliseconds idleClose);
    /// Sends the text; what comes back until the server closes, or nothing more of `answers`.
    [[nodiscard]] QByteArray exchange(const QByteArray &text, int answers = 1);

    HttpServerOptions m_options;
    std::unique_ptr<HttpServer> m_server;
    std::unique_ptr<QSslSocket> m_socket;
    int m_requests = 0; ///< that reached the lab
};

void TestHttpServer::initTestCase()
{
    CertificateProfile profile;
    profile.commonName = u"lab"_s;
    profile.notBefore = QDateTime::currentDateTimeUtc().addSecs(-3600);
    profile.isServer = true;
    const auto identity = createSelfSigned(profile);
    QVERIFY(identity);
    m_options.certificates = QSslCertificate::fromData(identity->certificate);
    m_options.key = loadPrivateKey(identity->key).value();
}

void TestHttpServer::start(std::chrono::milliseconds idleClose)
{
    m_options.idleClose = idleClose;
    m_requests = 0;
    m_socket.reset();
    m_server = std::make_unique<HttpServer>(
        m_options, [this](const HttpRequest &request, const HttpResponder &respond) {
            ++m_requests;
            HttpResponse response;
            response.status = request.path() == "/missing" ? 500 : 200;
            response.body = "done";
            respond(response);
        });
    QVERIFY(m_server->listen());
    m_socket = std::make_unique<QSslSocket>();
    m_socket->setPeerVerifyMode(QSslSocket::VerifyNone);
    m_socket->connectToHostEncrypted(u"127.0.0.1"_s, m_server->port());
    QTRY_VERIFY(m_socket->isEncrypted());
}

QByteArray TestHttpServer::exchange(const QByteArray &text, int answers)
{
    QByteArray received;
    m_socket->write(text);
    [&] {
        QTRY_VERIFY_WITH_TIMEOUT((received += m_socket->readAll()).count("done") == answers
                || m_socket->state() == QAbstractSocket::UnconnectedState,
            30'000);
    }();
    return received + m_socket->readAll();
}

void TestHttpServer::refuses_data()
{
    QTest::addColumn<QByteArray>("request");
    QTest::addColumn<QByteArray>("answer");
    QTest::newRow("a body over 512 KiB")
        << "POST /api2/json/pools HTTP/1.1\r\nContent-Length: 530018\r\n\r\n"_ba
        << "HTTP/1.1 501 for data too large\r\n"_ba;
    QTest::newRow("a chunked body")
        << "POST /api2/json/pools HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n9\r\npoolid=x4\r\n0\r\n\r\n"_ba
        << "HTTP/1.1 501 chunked transfer encoding not supported\r\n"_ba;
    QTest::newRow("another version of HTTP")
        << "GET /api2/json/version HTTP/2.0\r\n\r\n"_ba
        << "HTTP/1.1 506 http protocol version 2.0 not supported\r\n"_ba;
}

void TestHttpServer::refuses()
{
    QFETCH(const QByteArray, request);
    QFETCH(const QByteArray, answer);
    const QByteArray received = exchange(request);
    QVERIFY2(received.startsWith(answer), received.constData());
    QVERIFY(received.contains("\r\nConnection: close\r\n"));
    QCOMPARE(m_socket->state(), QAbstractSocket::UnconnectedState);
    QCOMPARE(m_requests, 0);
}

void TestHttpServer::leavesALongHeadToTheIdleClose()
{
    start(100ms);
    const QByteArray head
        = "GET /api2/json/version HTTP/1.1\r\nX-Long: " + QByteArray(9000, 'a') + "\r\n\r\n";
    QCOMPARE(exchange(head), QByteArray());
    QCOMPARE(m_requests, 0);
}

/// A large file on a slow line takes longer than anybody may be idle.
void TestHttpServer::waitsForWhoStillSends()
{
    constexpr int kPieces = 8;
    start(1500ms);
    m_socket->write(
        "POST / HTTP/1.1\r\nContent-Length: " + QByteArray::number(kPieces) + "\r\n\r\n");
    QTimer pieces;
    int sent = 0;
    connect(&pieces, &QTimer::timeout, m_socket.get(), [&] {
        if (sent++ < kPieces) {
            m_socket->write("x");
        }
    });
    pieces.start(300ms);
    QTRY_COMPARE_WITH_TIMEOUT(m_requests, 1, 30'000);
}

void TestHttpServer::closesWhenNobodyAsks()
{
    start(3s);
    QVERIFY(exchange("GET / HTTP/1.1\r\n\r\n").contains("\r\nConnection: Keep-Alive\r\n"));
    QTRY_COMPARE(m_socket->state(), QAbstractSocket::UnconnectedState);
}

void TestHttpServer::closesAfterAnErrorAndAfterSoManyRequests()
{
    const QByteArray failed = exchange("GET /missing HTTP/1.1\r\n\r\nGET / HTTP/1.1\r\n\r\n", 2);
    QVERIFY(failed.contains("\r\nConnection: close\r\n"));
    QCOMPARE(m_requests, 1);
    start(1min);
    const QByteArray many = exchange(QByteArray("GET / HTTP/1.1\r\n\r\n").repeated(101), 101);
    QCOMPARE(m_requests, 100);
    QCOMPARE(many.count("\r\nConnection: Keep-Alive\r\n"), 99);
    QCOMPARE(many.count("\r\nConnection: close\r\n"), 1);
}

QTEST_GUILESS_MAIN(TestHttpServer)

} // namespace tst_httpserver

#include "tst_httpserver.moc"
