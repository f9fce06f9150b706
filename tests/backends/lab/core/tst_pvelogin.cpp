// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/lab/core/labbench.h"

#include <QTest>

namespace tst_pvelogin {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;
using castello::test::LabBench;

/// People who log in with a password and, when they have one, a second factor.
class TestPveLogin : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void password();
    void wrongPasswordIsToldLate();
    void writesNeedTheCsrfToken();
    void ticketsEnd();
    void ticketRenewsItself();
    void ticketsOfOthers();
    void secondFactor();
    void recoveryKey();
    void halfALoginIsNone();
    void oneTimeCodes_data();
    void oneTimeCodes();
    void tokensCannotLogIn();

private:
    struct Session
    {
        QString ticket;
        QString csrf;
    };
    ApiResponse logIn(const QByteArray &parameters);
    Session session(const ApiResponse &answer);
    ApiResponse as(const Session &session,
        const QByteArray &method,
        const QByteArray &target,
        bool withCsrf = true);

    std::unique_ptr<LabBench> m_bench;
};

namespace {
constexpr auto kAlice = "username=alice%40pve&password=";
}

void TestPveLogin::init()
{
    m_bench = std::make_unique<LabBench>();
    User &alice = m_bench->world.access.users[u"alice@pve"_s];
    alice.password = Secret("open sesame");
    m_bench->world.access.grantLike({u"alice@pve"_s, {}}, {u"castello@pve"_s, {}});
}

ApiResponse TestPveLogin::logIn(const QByteArray &parameters)
{
    m_bench->authorization.clear();
    return m_bench->call("POST", "/access/ticket", parameters);
}

TestPveLogin::Session TestPveLogin::session(const ApiResponse &answer)
{
    const QJsonValue data = LabBench::data(answer);
    return {data[u"ticket"_s].toString(), data[u"CSRFPreventionToken"_s].toString()};
}

ApiResponse TestPveLogin::as(
    const Session &session, const QByteArray &method, const QByteArray &target, bool withCsrf)
{
    std::optional<ApiResponse> answer;
    const QByteArray cookie
        = "theme=dark; PVEAuthCookie=" + QUrl::toPercentEncoding(session.ticket);
    m_bench->api.handle({.method = method,
                            .path = "/api2/json" + target,
                            .query = {},
                            .contentType = {},
                            .body = {},
                            .cookie = cookie,
                            .csrfToken = withCsrf ? session.csrf.toLatin1() : QByteArray()},
        [&answer](const ApiResponse &response) { answer = response; });
    while (!answer && m_bench->scheduler.runNext()) { }
    return answer.value_or(bareResponse(0, "never answered"));
}

void TestPveLogin::password()
{
    const ApiResponse answer = logIn(QByteArray(kAlice) + "open+sesame");
    QCOMPARE(answer.status, 200);
    const QJsonValue data = LabBench::data(answer);
    QCOMPARE(data[u"username"_s].toString(), u"alice@pve"_s);
    QVERIFY(data[u"ticket"_s].toString().startsWith(u"PVE:alice@pve:"_s));
    QVERIFY(!data.toObject().contains(u"NeedTFA"_s));
    QCOMPARE(data[u"cap"_s][u"vms"_s][u"VM.Allocate"_s].toInt(), 1);
    QCOMPARE(data[u"cap"_s][u"dc"_s], QJsonValue(QJsonObject()));
    QCOMPARE(as(session(answer), "GET", "/version").status, 200);
}

void TestPveLogin::wrongPasswordIsToldLate()
{
    for (const char *parameters : {"username=alice%40pve&password=x",
             "username=ghost%40pve&password=x",
             "username=alice&password=open+sesame",
             "username=castello%40pve&password="}) {
        const auto before = m_bench->scheduler.now();
        const ApiResponse answer = logIn(parameters);
        QCOMPARE(answer.status, 401);
        QCOMPARE(answer.reason, "authentication failure");
        QVERIFY(m_bench->scheduler.now() - before >= std::chrono::seconds(3));
    }
    QCOMPARE(logIn("username=alice%40pve").status, 400);
}

void TestPveLogin::writesNeedTheCsrfToken()
{
    const Session own = session(logIn(QByteArray(kAlice) + "open+sesame"));
    const ApiResponse refused = as(own, "DELETE", "/nodes/pve1/qemu/100", false);
    QCOMPARE(refused.status, 401);
    QCOMPARE(refused.reason, "Permission denied - invalid csrf token");
    QVERIFY(refused.body.isEmpty());
    QCOMPARE(as(own, "DELETE", "/nodes/pve1/qemu/100").status, 403); // known by now, not allowed
    const Session other = session(logIn(QByteArray(kAlice) + "open+sesame"));
    QCOMPARE(as({own.ticket, other.csrf}, "DELETE", "/nodes/pve1/qemu/100").status, 403);
    QCOMPARE(as({own.ticket, u"00000000:AAAA"_s}, "DELETE", "/nodes/pve1/qemu/100").status, 401);
}

void TestPveLogin::ticketsEnd()
{
    const Session own = session(logIn(QByteArray(kAlice) + "open+sesame"));
    m_bench->scheduler.advance(std::chrono::minutes(119));
    QCOMPARE(as(own, "GET", "/version").status, 200);
    m_bench->scheduler.advance(std::chrono::minutes(2));
    const ApiResponse refused = as(own, "GET", "/version");
    QCOMPARE(refused.status, 401);
    QCOMPARE(refused.reason, "Authentication failed!");
}

void TestPveLogin::ticketRenewsItself()
{
    const Session first = session(logIn(QByteArray(kAlice) + "open+sesame"));
    m_bench->scheduler.advance(std::chrono::minutes(90));
    const Session second
        = session(logIn(QByteArray(kAlice) + QUrl::toPercentEncoding(first.ticket)));
    m_bench->scheduler.advance(std::chrono::minutes(90));
    QCOMPARE(as(first, "GET", "/version").status, 401);
    QCOMPARE(as(second, "GET", "/version").status, 200);
}

void TestPveLogin::ticketsOfOthers()
{
    m_bench->world.access.users[u"bob@pve"_s].password = Secret("b");
    const Session bob = session(logIn("username=bob%40pve&password=b"));
    QCOMPARE(logIn(QByteArray(kAlice) + QUrl::toPercentEncoding(bob.ticket)).status, 401);
    m_bench->world.access.users[u"root@pam"_s].password = Secret("r");
    const Session root = session(logIn("username=root&realm=pam&password=r"));
    QCOMPARE(logIn(QByteArray(kAlice) + QUrl::toPercentEncoding(root.ticket)).status, 200);
    QString forged = bob.ticket;
    forged.replace(u"bob@pve"_s, u"root@pam"_s);
    QCOMPARE(as({forged, bob.csrf}, "GET", "/version").status, 401);
}

void TestPveLogin::secondFactor()
{
    SecondFactors &factors = m_bench->world.access.users[u"alice@pve"_s].factors;
    factors.oneTimeKey = Secret("JBSWY3DPEHPK3PXP");
    const ApiResponse first = logIn(QByteArray(kAlice) + "open+sesame");
    QCOMPARE(LabBench::data(first)[u"NeedTFA"_s].toInt(), 1);
    QVERIFY(!LabBench::data(first).toObject().contains(u"cap"_s));
    const QString challenge = session(first).ticket;
    QVERIFY2(challenge.startsWith(u"PVE:!tfa!{\"totp\"%3Atrue}:"_s), qPrintable(challenge));
    const auto answerWith = [&](const QString &password) {
        return logIn(QByteArray(kAlice) + QUrl::toPercentEncoding(password)
            + "&tfa-challenge=" + QUrl::toPercentEncoding(challenge));
    };
    QCOMPARE(answerWith(u"totp:000000"_s).status, 401);
    const QString code = oneTimeCode(factors.oneTimeKey, m_bench->world.nowSeconds());
    QCOMPARE(answerWith(code).status, 401); // lacks its kind
    const ApiResponse second = answerWith(u"totp:"_s + code);
    QCOMPARE(second.status, 200);
    QVERIFY(!LabBench::data(second).toObject().contains(u"NeedTFA"_s));
    QCOMPARE(as(session(second), "GET", "/version").status, 200);
    QCOMPARE(answerWith(u"totp:"_s + code).status, 401); // each works once
}

void TestPveLogin::recoveryKey()
{
    SecondFactors &factors = m_bench->world.access.users[u"alice@pve"_s].factors;
    factors.recoveryKeys = {Secret("0a1b-2c3d"), Secret("4e5f-6789")};
    const QString challenge = session(logIn(QByteArray(kAlice) + "open+sesame")).ticket;
    QVERIFY(challenge.contains(u"\"recovery\"%3A[0,1]"_s));
    const QByteArray answer = QByteArray(kAlice)
        + "recovery%3A4e5f-6789&tfa-challenge=" + QUrl::toPercentEncoding(challenge);
    QCOMPARE(logIn(answer).status, 200);
    QCOMPARE(logIn(answer).status, 401);
    QCOMPARE(factors.recoveryKeys.size(), 1);
}

void TestPveLogin::halfALoginIsNone()
{
    m_bench->world.access.users[u"alice@pve"_s].factors.oneTimeKey = Secret("JBSWY3DPEHPK3PXP");
    const Session half = session(logIn(QByteArray(kAlice) + "open+sesame"));
    QCOMPARE(as(half, "GET", "/version").status, 401);
    QCOMPARE(logIn(QByteArray(kAlice) + QUrl::toPercentEncoding(half.ticket)).status, 401);
}

void TestPveLogin::oneTimeCodes_data()
{
    QTest::addColumn<qint64>("seconds");
    QTest::addColumn<QString>("code");
    // RFC 6238, appendix B, its last six digits.
    QTest::newRow("1970") << qint64(59) << u"287082"_s;
    QTest::newRow("2005") << qint64(1111111109) << u"081804"_s;
    QTest::newRow("2009") << qint64(1234567890) << u"005924"_s;
    QTest::newRow("2033") << qint64(2000000000) << u"279037"_s;
}

void TestPveLogin::oneTimeCodes()
{
    QFETCH(qint64, seconds);
    QTEST(oneTimeCode(Secret("GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ"), seconds), "code");
}

void TestPveLogin::tokensCannotLogIn()
{
    // The login itself looks at no credential; what needs a person says so.
    QCOMPARE(m_bench->call("POST", "/access/ticket", "username=a%40pve&password=x").status, 401);
    const ApiResponse refused
        = m_bench->call("PUT", "/access/password", "userid=castello%40pve&password=secret1");
    QCOMPARE(refused.status, 403);
    QCOMPARE(refused.reason,
        "Permission check failed (URI '/access/password' not available with API token, need "
        "proper ticket.");
}

QTEST_GUILESS_MAIN(TestPveLogin)

} // namespace tst_pvelogin

#include "tst_pvelogin.moc"
