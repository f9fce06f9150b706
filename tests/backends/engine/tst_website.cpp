// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A request for a host goes to the ingress, wherever its name leads, and TLS is checked as a
// browser does.
#include "backends/engine/core/machinenetwork.h"
#include "tests/support/await.h"
#include "tests/support/scriptedserver.h"

#include <QSslConfiguration>
#include <QTest>

namespace tst_website {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestWebsite : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_reply = answer("503 Service Unavailable");
        m_ingress.emplace([this](const ReceivedRequest &) { return m_reply; });
        trust(QSslCertificate::fromData(m_ingress->certificate()));
    }

    void asksTheIngressForTheHost()
    {
        QCOMPARE(visit(u"localhost"_s).value().status, 503);
        QCOMPARE(m_ingress->requests().first().header("Host"),
            "localhost"); // not the port that was dialled
    }

    void sendsNothingWhereTheCertificateIsForAnotherHost()
    {
        QCOMPARE(codeOf(visit(u"blog.invalid"_s)), ErrorCode::PermissionDenied);

        QVERIFY(m_ingress->requests().isEmpty());
    }

    void sendsNothingWhereTheCertificateIsOfNoKnownAuthority()
    {
        trust({});
        QCOMPARE(codeOf(visit(u"localhost"_s)), ErrorCode::PermissionDenied);
        QVERIFY(m_ingress->requests().isEmpty());
    }

    void timesOut()
    {
        m_reply = silence();
        const ErrorCode code = codeOf(visit(u"localhost"_s, 300ms)).value();
        QVERIFY(code == ErrorCode::Timeout
            || code == ErrorCode::Unreachable); // if before the handshake
    }

    void isCancelled()
    {
        m_reply = silence();
        std::stop_source stop;
        connect(&*m_ingress, &ScriptedServer::requested, this, [&stop] { stop.request_stop(); });
        QCOMPARE(codeOf(visit(u"localhost"_s, 60s, stop.get_token())), ErrorCode::Cancelled);
    }

private:
    /// In place of this computer's authorities.
    static void trust(const QList<QSslCertificate> &authorities)
    {
        QSslConfiguration configuration = QSslConfiguration::defaultConfiguration();
        configuration.setCaCertificates(authorities);
        QSslConfiguration::setDefaultConfiguration(configuration);
    }

    Result<HttpResponse> visit(const QString &host,
        std::chrono::milliseconds deadline = 60s,
        const std::stop_token &stop = {})
    {
        const SocketNetwork network(std::make_shared<DirectAddressMap>());
        return await(network.website({u"127.0.0.1"_s, m_ingress->port()}, host)
                ->send({"HEAD", "/", {}, {}, {}}, deadline, stop));
    }

    ScriptedReply m_reply;
    std::optional<ScriptedServer> m_ingress;
};

QTEST_GUILESS_MAIN(TestWebsite)

} // namespace tst_website

#include "tst_website.moc"
