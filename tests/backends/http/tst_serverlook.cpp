// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Whom a connection trusts: pinned certificates and authorities, renewed and swapped ones; and what
// can be seen of a server before anything is said to it.
#include "backends/http/httpclient.h"
#include "backends/http/serverlook.h"
#include "backends/secrets/pki/pki.h"
#include "tests/support/await.h"
#include "tests/support/scriptedserver.h"
#include "tests/support/timeouts.h"

#include <QTcpServer>
#include <QTest>

namespace tst_serverlook {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kPatience = 20s;

CertificateProfile profileOf(const QString &name)
{
    CertificateProfile profile;
    profile.commonName = name;
    profile.notBefore = QDateTime::currentDateTimeUtc().addSecs(-3600);
    return profile;
}

/// As the one that Proxmox makes for itself.
CertificateAndKey makeAuthority()
{
    return createAuthority(profileOf(u"Proxmox Virtual Environment"_s)).value();
}

CertificateAndKey makeLeaf(const CertificateAndKey &authority, const QString &name = u"127.0.0.1"_s)
{
    CertificateProfile profile = profileOf(u"pve.lan"_s);
    profile.isServer = true;
    profile.dnsNames = {u"pve.lan"_s};
    if (const auto address = IpAddress::parse(name)) {
        profile.addresses = {*address};
    }
    return issueCertificate(profile, authority).value();
}

ScriptedReply answerOne(const ReceivedRequest &)
{
    return data("1");
}

std::optional<ErrorCode> askWith(const ScriptedServer &server, const TlsTrust &trust)
{
    const HttpClient client(
        {u"127.0.0.1"_s, server.port()}, trust, std::make_shared<DirectAddressMap>());
    HttpRequest request {"GET", "/thing", {}, Secret("do-not-send"), {}};
    return codeOf(await(client.send(request, kPatience, {})));
}

Result<ServerLook> lookAt(quint16 port,
    const TlsTrust &trust = {},
    std::chrono::milliseconds patience = kPatience,
    const std::stop_token &stop = {})
{
    return await(lookAtServer(
        {u"127.0.0.1"_s, port}, trust, std::make_shared<DirectAddressMap>(), patience, stop));
}

} // namespace

class TestServerLook : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aPinnedAuthorityOutlivesARenewedCertificate();
    void anotherAuthorityIsRefused();
    void aPinnedAuthorityForgivesTheNameAndNothingElse();
    void theAuthorityMayStandWithoutItsFrame();
    void anUnreadableAuthorityIsSaid();
    void showsWhatTheServerShows();
    void judgesByThePin();
    void nothingIsSent();
    void nobodyThere();
    void noTls();
    void timesOut();
    void cancels();
};

void TestServerLook::aPinnedAuthorityOutlivesARenewedCertificate()
{
    const CertificateAndKey authority = makeAuthority();
    const TlsTrust byAuthority {PinnedAuthority {authority.certificate}, {}, {}};
    const ScriptedServer before(answerOne, makeLeaf(authority));
    const ScriptedServer after(answerOne, makeLeaf(authority)); // as Proxmox renews it
    QVERIFY(before.fingerprint() != after.fingerprint());
    QCOMPARE(askWith(before, byAuthority), std::nullopt);
    QCOMPARE(askWith(after, byAuthority), std::nullopt);
    const TlsTrust byLeaf {PinnedCertificate {before.fingerprint()}, {}, {}};
    QCOMPARE(askWith(before, byLeaf), std::nullopt);
    QCOMPARE(askWith(after, byLeaf), ErrorCode::PermissionDenied);
    QCOMPARE(before.requests().size(), 2);
    QCOMPARE(after.requests().size(), 1);
}

void TestServerLook::anotherAuthorityIsRefused()
{
    const CertificateAndKey authority = makeAuthority();
    const CertificateAndKey other = makeAuthority(); // of the same name
    const ScriptedServer server(answerOne, makeLeaf(other));
    QCOMPARE(askWith(server, {PinnedAuthority {authority.certificate}, {}, {}}),
        ErrorCode::PermissionDenied);
    QVERIFY(server.requests().isEmpty());
}

void TestServerLook::aPinnedAuthorityForgivesTheNameAndNothingElse()
{
    const CertificateAndKey authority = makeAuthority();
    const TlsTrust trust {PinnedAuthority {authority.certificate}, {}, {}};
    const ScriptedServer elsewhere(answerOne, makeLeaf(authority, u"192.0.2.7"_s));
    QCOMPARE(askWith(elsewhere, trust), std::nullopt);
    const TlsTrust strict {GivenAuthorities {authority.certificate}, {}, {}};
    QCOMPARE(askWith(elsewhere, strict), ErrorCode::Conflict);
    CertificateProfile old = profileOf(u"pve.lan"_s);
    old.isServer = true;
    old.notBefore = QDateTime::currentDateTimeUtc().addDays(-400);
    old.validity = 24h;
    const ScriptedServer expired(answerOne, issueCertificate(old, authority).value());
    QCOMPARE(askWith(expired, trust), ErrorCode::PermissionDenied);
    QVERIFY(expired.requests().isEmpty());
}

void TestServerLook::theAuthorityMayStandWithoutItsFrame()
{
    const CertificateAndKey authority = makeAuthority();
    const ScriptedServer server(answerOne, makeLeaf(authority));
    QByteArray bare = authority.certificate;
    bare.replace("-----BEGIN CERTIFICATE-----", "").replace("-----END CERTIFICATE-----", "");
    bare = bare.simplified().replace(" ", "");
    QCOMPARE(askWith(server, {PinnedAuthority {bare}, {}, {}}), std::nullopt);
}

void TestServerLook::anUnreadableAuthorityIsSaid()
{
    const ScriptedServer server(answerOne);
    for (const char *junk : {"", "junk", "-----BEGIN CERTIFICATE-----\nAAAA\n"}) {
        QCOMPARE(askWith(server, {PinnedAuthority {junk}, {}, {}}), ErrorCode::InvalidInput);
    }
    QCOMPARE(server.connectionCount(), 0);
}

void TestServerLook::showsWhatTheServerShows()
{
    const CertificateAndKey authority = makeAuthority();
    const ScriptedServer server(answerOne, makeLeaf(authority, u"192.0.2.7"_s));
    const auto look = lookAt(server.port());
    QVERIFY2(look.has_value(), qPrintable(look ? QString() : look.error().toString()));
    QCOMPARE(look->fingerprint, server.fingerprint());
    QCOMPARE(look->fingerprint.size(), 32 * 3 - 1);
    QCOMPARE(look->fingerprint, look->fingerprint.toUpper());
    QCOMPARE(look->issuer, u"Proxmox Virtual Environment"_s);
    QCOMPARE(look->names, (QStringList {u"pve.lan"_s, u"192.0.2.7"_s}));
    QVERIFY(!look->carriesName);
    QVERIFY(look->validUntil > QDateTime::currentDateTimeUtc());
    QCOMPARE(look->chain.size(), 1);
    QCOMPARE(look->distrust.value().code, ErrorCode::PermissionDenied); // no authority of ours
}

void TestServerLook::judgesByThePin()
{
    const CertificateAndKey authority = makeAuthority();
    const ScriptedServer server(answerOne, makeLeaf(authority));
    const auto byAuthority
        = lookAt(server.port(), {PinnedAuthority {authority.certificate}, {}, {}});
    QVERIFY(byAuthority.has_value() && !byAuthority->distrust.has_value());
    QVERIFY(byAuthority->carriesName);
    const auto byLeaf = lookAt(server.port(), {PinnedCertificate {server.fingerprint()}, {}, {}});
    QVERIFY(byLeaf.has_value() && !byLeaf->distrust.has_value());
    const auto changed
        = lookAt(server.port(), {PinnedCertificate {u"AA:"_s.repeated(31) + u"AA"_s}, {}, {}});
    QVERIFY(changed.has_value() && changed->distrust.has_value());
    QCOMPARE(changed->fingerprint, server.fingerprint());
}

void TestServerLook::nothingIsSent()
{
    const ScriptedServer server(answerOne);
    QVERIFY(lookAt(server.port(), {PinnedCertificate {server.fingerprint()}, {}, {}}).has_value());
    QVERIFY(lookAt(server.port()).has_value());
    QTRY_VERIFY(server.connectionCount() >= 1); // the trusted one came through
    QVERIFY(server.requests().isEmpty());
}

void TestServerLook::nobodyThere()
{
    quint16 port = 0;
    {
        QTcpServer closed;
        QVERIFY(closed.listen(QHostAddress::LocalHost));
        port = closed.serverPort();
    }
    const auto look = lookAt(port);
    QCOMPARE(codeOf(look), ErrorCode::Unreachable);
    QVERIFY(look.error().message.contains(QString::number(port)));
}

void TestServerLook::noTls()
{
    QTcpServer plain;
    QVERIFY(plain.listen(QHostAddress::LocalHost));
    connect(&plain, &QTcpServer::newConnection, &plain, [&plain] {
        QTcpSocket *socket = plain.nextPendingConnection();
        socket->write("SSH-2.0-OpenSSH\r\n");
        connect(socket, &QTcpSocket::readyRead, socket, &QTcpSocket::disconnectFromHost);
    });
    const auto look = lookAt(plain.serverPort());
    QCOMPARE(codeOf(look), ErrorCode::Unreachable);
    QVERIFY2(
        look.error().message.contains("usual port is 443"_L1), qPrintable(look.error().toString()));
}

void TestServerLook::timesOut()
{
    QTcpServer mute; // takes the connection, never speaks TLS
    QVERIFY(mute.listen(QHostAddress::LocalHost));
    QCOMPARE(codeOf(lookAt(mute.serverPort(), {}, 100ms)), ErrorCode::Timeout);
}

void TestServerLook::cancels()
{
    QTcpServer mute;
    QVERIFY(mute.listen(QHostAddress::LocalHost));
    std::stop_source source;
    connect(&mute, &QTcpServer::newConnection, &mute, [&source] { source.request_stop(); });
    QCOMPARE(codeOf(lookAt(mute.serverPort(), {}, 1h, source.get_token())), ErrorCode::Cancelled);
}

QTEST_GUILESS_MAIN(TestServerLook)

} // namespace tst_serverlook

#include "tst_serverlook.moc"
