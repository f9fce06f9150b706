// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// People who come with a password, against the lab's Proxmox in virtual time.
#include "backends/lab/core/tickets.h"
#include "backends/providers/proxmox/api/proxmoxclient.h"
#include "tests/backends/lab/core/labbench.h"
#include "tests/support/await.h"
#include "tests/support/labtransport.h"

#include <QTest>

namespace tst_proxmoxlogins {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QByteArray kLogin = "alice@pve:open:sesame@home!"; // a password may hold anything
const Secret kAppKey("JBSWY3DPEHPK3PXP");

} // namespace

class TestProxmoxLogins : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void readsCredentials_data();
    void readsCredentials();
    void oneLoginForManyRequests();
    void changesCarryTheCsrfToken();
    void renewsBeforeTheTicketEnds();
    void asksForTheSecondFactorOnce();
    void takesARecoveryKey();
    void aWrongCodeIsNotTriedAgain();
    void nobodyIsAskedQuietly();
    void whoDoesNotAnswerCancels();
    void aFactorForBrowsersOnly();
    void aWrongPasswordIsSaidToAllWhoWait();
    void anotherPasswordIsTriedItself();
    void aTicketThatIsRefusedIsForgotten();
    void aLostAnswerIsNoUnknownOutcome();
    void timesOut();
    void cancels();

private:
    [[nodiscard]] ProxmoxClient client(
        const ProxmoxLogins &logins, const QByteArray &login = kLogin)
    {
        ProxmoxConnection connection;
        connection.credentials = Secret(login);
        connection.logins = logins;
        return *ProxmoxClient::create(
            u"home"_s, connection, std::make_shared<const LabTransport>(m_wire));
    }
    /// A person who answers with this; counts how often.
    [[nodiscard]] ProxmoxLogins loginsWith(std::function<QString()> code)
    {
        return ProxmoxLogins(
            [this, code](const QString &user, const QString &server, const std::stop_token &) {
                m_asked.append(user + u' ' + server);
                return answer(code ? code() : QString());
            },
            std::make_shared<VirtualClock>(m_bench->scheduler));
    }
    [[nodiscard]] ProxmoxLogins logins() { return loginsWith({}); }
    static Async<Secret> answer(QString code)
    {
        if (code.isEmpty()) {
            co_return failure(ErrorCode::Cancelled, u"no code"_s);
        }
        co_return Secret(code.toUtf8());
    }
    [[nodiscard]] QString rightCode() const
    {
        return lab::oneTimeCode(kAppKey, m_bench->world.nowSeconds());
    }
    template <class T>
    [[nodiscard]] Result<T> run(Async<T> task)
    {
        return runInVirtualTime(m_bench->scheduler, std::move(task))
            .value_or(std::unexpected(Error {ErrorCode::Unexpected, u"never ended"_s, {}, {}}));
    }
    [[nodiscard]] int loginCount() const
    {
        return int(m_sent.count("POST /api2/json/access/ticket"));
    }

    std::unique_ptr<LabBench> m_bench;
    std::shared_ptr<LabTransport::Wire> m_wire;
    QList<QByteArray> m_sent; ///< method and target
    QList<HttpRequest> m_requests;
    QStringList m_asked;
};

void TestProxmoxLogins::init()
{
    m_bench = std::make_unique<LabBench>();
    m_sent.clear();
    m_requests.clear();
    m_asked.clear();
    lab::User &alice = m_bench->world.access.users[u"alice@pve"_s];
    alice.password = Secret("open:sesame@home!");
    m_bench->world.access.grantLike({u"alice@pve"_s, {}}, {u"castello@pve"_s, {}});
    m_wire = std::make_shared<LabTransport::Wire>(LabTransport::Wire {m_bench->scheduler,
        m_bench->api,
        [] { return 5ms; },
        [](const HttpRequest &) { return Fate::Answered; },
        [this](const HttpRequest &request) {
            m_sent.append(request.method + ' ' + request.target);
            m_requests.append(request);
        }});
}

void TestProxmoxLogins::readsCredentials_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("name"); ///< empty = refused
    QTest::addColumn<bool>("isPassword");
    QTest::newRow("token") << "castello@pve!app=0-1"_ba << u"castello@pve!app"_s << false;
    QTest::newRow("token with a colon in its secret")
        << "castello@pve!app=a:b"_ba << u"castello@pve!app"_s << false;
    QTest::newRow("person") << "root@pam:secret"_ba << u"root@pam"_s << true;
    QTest::newRow("password like a token") << "root@pam:x!y=z"_ba << u"root@pam"_s << true;
    QTest::newRow("password with colons") << "root@pam:a:b\n"_ba << u"root@pam"_s << true;
    QTest::newRow("mail address as a name")
        << "a@example.org@ldap:x"_ba << u"a@example.org@ldap"_s << true;
    QTest::newRow("no realm") << "root:secret"_ba << QString() << false;
    QTest::newRow("no password") << "root@pam:"_ba << QString() << false;
    QTest::newRow("no secret") << "castello@pve!app"_ba << QString() << false;
    QTest::newRow("nothing") << QByteArray() << QString() << false;
}

void TestProxmoxLogins::readsCredentials()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, name);
    const auto read = ProxmoxCredentials::parse(Secret(text));
    QCOMPARE(read.has_value(), !name.isEmpty());
    if (read) {
        QCOMPARE(read->name, name);
        QTEST(read->kind == ProxmoxCredentials::Kind::Password, "isPassword");
    } else {
        QCOMPARE(read.error().code, ErrorCode::InvalidInput);
        QVERIFY(!read.error().toString().contains("secret"_L1));
    }
}

void TestProxmoxLogins::oneLoginForManyRequests()
{
    const ProxmoxLogins all = logins();
    const ProxmoxClient first = client(all);
    // Four at once, as the preflight asks; then another client of the same person.
    auto hosts = first.hosts({});
    auto pools = first.pools({});
    auto permissions = first.permissions({});
    const auto release = run(first.release({}));
    QVERIFY2(release.has_value(), qPrintable(release ? QString() : release.error().toString()));
    QVERIFY(run(std::move(hosts)).has_value());
    QCOMPARE(run(std::move(pools)).value(), QStringList {u"tazlab"_s});
    QVERIFY(!run(std::move(permissions)).value().isEmpty());
    QVERIFY(run(client(all).release({})).has_value());
    QCOMPARE(loginCount(), 1);
    QVERIFY(m_asked.isEmpty());
    for (const HttpRequest &request : std::as_const(m_requests)) {
        QVERIFY(request.authorization.isEmpty()); // a cookie would win over a token
    }
}

void TestProxmoxLogins::changesCarryTheCsrfToken()
{
    m_bench->world.access.grant(
        {u"alice@pve"_s, {}}, u"/storage/local"_s, {u"Datastore.Allocate"_s});
    const auto removed = run(
        client(logins()).removeVolume({u"home"_s, u"pve1"_s}, u"local:import/guest.qcow2"_s, {}));
    QVERIFY2(removed.has_value(), qPrintable(removed ? QString() : removed.error().toString()));
    for (const HttpRequest &request : std::as_const(m_requests)) {
        const bool isLogin = request.target.endsWith("/access/ticket");
        QCOMPARE(request.secretHeaders.size(), isLogin ? 0 : request.isRead() ? 1 : 2);
    }
}

void TestProxmoxLogins::renewsBeforeTheTicketEnds()
{
    m_bench->world.access.users[u"alice@pve"_s].factors.oneTimeKey = kAppKey;
    const ProxmoxClient alice = client(loginsWith([this] { return rightCode(); }));
    for (int hour = 0; hour < 12; ++hour) { // a run that takes half a day
        QVERIFY(run(alice.release({})).has_value());
        m_bench->scheduler.advance(60min);
    }
    QCOMPARE(m_asked.size(), 1); // the ticket renews itself
    QVERIFY(loginCount() >= 6);
    m_bench->scheduler.advance(3h); // asleep for too long: from the start
    QVERIFY(run(alice.release({})).has_value());
    QCOMPARE(m_asked.size(), 2);
}

void TestProxmoxLogins::asksForTheSecondFactorOnce()
{
    m_bench->world.access.users[u"alice@pve"_s].factors.oneTimeKey = kAppKey;
    const ProxmoxClient alice = client(loginsWith([this] { return rightCode(); }));
    auto hosts = alice.hosts({});
    QVERIFY(run(alice.release({})).has_value());
    QVERIFY(run(std::move(hosts)).has_value());
    QCOMPARE(m_asked, QStringList {u"alice@pve pve1"_s});
    QCOMPARE(loginCount(), 2); // password, then code
}

void TestProxmoxLogins::takesARecoveryKey()
{
    m_bench->world.access.users[u"alice@pve"_s].factors.recoveryKeys = {Secret("0a1b-2c3d-4e5f")};
    QVERIFY(run(client(loginsWith([] { return u" 0a1b-2c3d-4e5f "_s; })).release({})).has_value());
}

void TestProxmoxLogins::aWrongCodeIsNotTriedAgain()
{
    m_bench->world.access.users[u"alice@pve"_s].factors.oneTimeKey = kAppKey;
    const auto refused = run(client(loginsWith([] { return u"000000"_s; })).release({}));
    QCOMPARE(codeOf(refused), ErrorCode::PermissionDenied);
    QCOMPARE(loginCount(), 2);
    QCOMPARE(m_asked.size(), 1);
    QVERIFY(!refused.error().toString().contains("sesame"_L1));
}

void TestProxmoxLogins::nobodyIsAskedQuietly()
{
    m_bench->world.access.users[u"alice@pve"_s].factors.oneTimeKey = kAppKey;
    const ProviderLogins person(
        [this](const QString &user, const QString &, const std::stop_token &) {
            m_asked.append(user);
            return answer(rightCode());
        });
    const ProxmoxLogins all(person);
    const ProxmoxLogins quiet(person.quietly());
    QCOMPARE(codeOf(run(client(quiet).release({}))), ErrorCode::PermissionDenied);
    QVERIFY(m_asked.isEmpty());
    QVERIFY(run(client(all).release({})).has_value());
    QVERIFY(run(client(quiet).release({})).has_value()); // with the same ticket
    QCOMPARE(m_asked.size(), 1);
}

void TestProxmoxLogins::whoDoesNotAnswerCancels()
{
    m_bench->world.access.users[u"alice@pve"_s].factors.oneTimeKey = kAppKey;
    QCOMPARE(codeOf(run(client(logins()).release({}))), ErrorCode::Cancelled);
}

void TestProxmoxLogins::aFactorForBrowsersOnly()
{
    // The lab has none: an answer as a server with a security key gives it.
    class Browsers : public HttpTransport
    {
    public:
        [[nodiscard]] SocketAddress endpoint() const override { return {u"pve1"_s, 8006}; }
        [[nodiscard]] Async<HttpResponse> send(
            HttpRequest, std::chrono::milliseconds, std::stop_token) const override
        {
            co_return HttpResponse {200,
                u"OK"_s,
                {},
                R"({"data":{"username":"a@pve","NeedTFA":1,"CSRFPreventionToken":"x",)"
                R"("ticket":"PVE:!tfa!{\"webauthn\"%3A{\"a\"%3A1}}:6B000001::c2ln"}})"};
        }
    };
    ProxmoxConnection connection;
    connection.credentials = Secret("a@pve:x");
    connection.logins = logins();
    const auto client
        = *ProxmoxClient::create(u"home"_s, connection, std::make_shared<const Browsers>());
    const auto refused = await(client.release({}));
    QCOMPARE(codeOf(refused), ErrorCode::PermissionDenied);
    QVERIFY2(refused.error().message.contains("token"_L1), qPrintable(refused.error().message));
    QVERIFY(m_asked.isEmpty());
}

void TestProxmoxLogins::aWrongPasswordIsSaidToAllWhoWait()
{
    const ProxmoxClient wrong = client(logins(), "alice@pve:close sesame");
    auto hosts = wrong.hosts({});
    auto pools = wrong.pools({});
    const auto release = run(wrong.release({}));
    QCOMPARE(codeOf(release), ErrorCode::PermissionDenied);
    QVERIFY(!release.error().toString().contains("sesame"_L1));
    QCOMPARE(codeOf(run(std::move(hosts))), ErrorCode::PermissionDenied);
    QCOMPARE(codeOf(run(std::move(pools))), ErrorCode::PermissionDenied);
    QCOMPARE(loginCount(), 1); // three seconds once, and no lock-out
}

void TestProxmoxLogins::anotherPasswordIsTriedItself()
{
    const ProxmoxLogins all = logins();
    QVERIFY(run(client(all).release({})).has_value());
    const ProxmoxClient wrong = client(all, "alice@pve:close sesame");
    QCOMPARE(codeOf(run(wrong.release({}))), ErrorCode::PermissionDenied); // despite the ticket
    QVERIFY(run(client(all).release({})).has_value());
    QCOMPARE(loginCount(), 2);
}

void TestProxmoxLogins::aTicketThatIsRefusedIsForgotten()
{
    const ProxmoxClient alice = client(logins());
    QVERIFY(run(alice.release({})).has_value());
    m_bench->world.tickets = lab::Tickets("another key"); // as after a restart with new keys
    QCOMPARE(codeOf(run(alice.release({}))), ErrorCode::PermissionDenied);
    QCOMPARE(loginCount(), 1);
    QVERIFY(run(alice.release({})).has_value()); // asked for again: logs in anew
    QCOMPARE(loginCount(), 2);
}

void TestProxmoxLogins::aLostAnswerIsNoUnknownOutcome()
{
    m_wire->fate = [](const HttpRequest &) { return Fate::AnswerLost; };
    QCOMPARE(codeOf(run(client(logins()).release({}))), ErrorCode::Unreachable);
}

void TestProxmoxLogins::timesOut()
{
    m_wire->fate = [](const HttpRequest &) { return Fate::NeverSent; };
    QCOMPARE(codeOf(run(client(logins()).release({}))), ErrorCode::Unreachable);
}

void TestProxmoxLogins::cancels()
{
    std::stop_source source;
    const ProxmoxClient alice = client(logins());
    auto first = alice.hosts({});
    auto second = alice.pools(source.get_token()); // waits for the first one's login
    source.request_stop();
    QCOMPARE(codeOf(run(std::move(second))), ErrorCode::Cancelled);
    QVERIFY(run(std::move(first)).has_value());
    std::stop_source stopped;
    stopped.request_stop();
    QCOMPARE(codeOf(run(client(logins()).release(stopped.get_token()))), ErrorCode::Cancelled);
}

QTEST_GUILESS_MAIN(TestProxmoxLogins)

} // namespace tst_proxmoxlogins

#include "tst_proxmoxlogins.moc"
