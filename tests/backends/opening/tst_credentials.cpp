// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// No castle sends credentials to a server that they are not for.
#include "backends/opening/opensite.h"
#include "backends/providers/proxmox/keeplogin.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/support/await.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/memorykeystore.h"

#include <QTcpServer>
#include <QTest>

namespace tst_credentials {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

const Secret kToken("castello@pve!app=one");
const Secret kRotated("castello@pve!app=two");
const Secret kOther("other@pve!app=three");
const QUrl kMine(u"https://192.0.2.1:8006"_s);
const QUrl kTheirs(u"https://evil.example"_s);

KeptLogin login(const MemoryKeyStore &keys, const QString &name)
{
    return KeptLogin::parse(keys.entries.value(name));
}

} // namespace

class TestKeptLogins : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void entriesReadBack();
    void goesOnlyWhereItMay();
    void anAgeIdentityGoesNowhere();
    void backupKeysAndWebhooksAreNotSentAsLogins();
    void firstUseIsTold();
    void allowsMoreServers();
    void keepsUnderAFreeName();
    void aCastleOfSomebodyElseGetsNothing();
    void aLookThatNobodyWantedIsNoFirstUse();

private:
    std::shared_ptr<MemoryKeyStore> m_keys;
};

void TestKeptLogins::init()
{
    m_keys = std::make_shared<MemoryKeyStore>();
}

void TestKeptLogins::entriesReadBack()
{
    QCOMPARE(KeptLogin::parse(kToken), (KeptLogin {kToken, {}}));
    QCOMPARE((KeptLogin {kToken, {}}).toEntry(), kToken);
    const KeptLogin login {kToken, {u"192.0.2.1:8006"_s, u"[fd00::1]:8006"_s}};
    QCOMPARE(
        login.toEntry(), Secret("castello@pve!app=one\nfor 192.0.2.1:8006\nfor [fd00::1]:8006"));
    QCOMPARE(KeptLogin::parse(login.toEntry()), login);
}

void TestKeptLogins::goesOnlyWhereItMay()
{
    QCOMPARE(codeOf(await(findLogin(m_keys, u"proxmox"_s, kMine))), ErrorCode::NotFound);
    m_keys->entries[u"proxmox"_s] = KeptLogin {kToken, {u"192.0.2.1:8006"_s}}.toEntry();
    const auto mine = await(findLogin(m_keys, u"proxmox"_s, kMine));
    QVERIFY(mine.has_value());
    QCOMPARE(mine->credentials, kToken);
    QVERIFY(!mine->isFirstUse);
    for (const QUrl &other : {kTheirs, QUrl(u"https://192.0.2.1:8007"_s)}) {
        const auto refused = await(findLogin(m_keys, u"proxmox"_s, other));
        QCOMPARE(codeOf(refused), ErrorCode::Conflict);
        QVERIFY(refused.error().message.contains("castello secret allow proxmox https://"_L1));
        QVERIFY(!refused.error().toString().contains("one"_L1));
    }
    m_keys->isEnvironment = true; // bound by its own words there, too
    QCOMPARE(codeOf(await(findLogin(m_keys, u"proxmox"_s, kTheirs))), ErrorCode::Conflict);
}

void TestKeptLogins::anAgeIdentityGoesNowhere()
{
    const Secret identity("# mine\nAGE-SECRET-KEY-1CANARY");
    for (const QString &name : {QString(kOperatorIdentityName), u"AGE_OPERATOR"_s}) {
        m_keys->entries[name] = identity;
        QCOMPARE(codeOf(await(findLogin(m_keys, name, kTheirs))), ErrorCode::InvalidInput);
        QCOMPARE(codeOf(await(allowServer(m_keys, name, kTheirs))), ErrorCode::InvalidInput);
        QCOMPARE(m_keys->entries[name], identity);
    }
}

void TestKeptLogins::backupKeysAndWebhooksAreNotSentAsLogins()
{
    for (const QString &name : {u"backups"_s, u"backups-nas"_s, u"alerts"_s, u"ALERTS"_s}) {
        m_keys->entries[name] = kToken;
        const auto found = await(findLogin(m_keys, name, kTheirs));
        QVERIFY2(!found, qPrintable(name));
        QCOMPARE(found.error().code, ErrorCode::InvalidInput);
    }
}

void TestKeptLogins::firstUseIsTold()
{
    m_keys->entries[u"proxmox"_s] = kToken;
    QVERIFY(await(findLogin(m_keys, u"proxmox"_s, kMine))->isFirstUse);
    QVERIFY(await(allowServer(m_keys, u"proxmox"_s, kMine)).has_value());
    QVERIFY(!await(findLogin(m_keys, u"proxmox"_s, kMine))->isFirstUse);
    QCOMPARE(codeOf(await(findLogin(m_keys, u"proxmox"_s, kTheirs))), ErrorCode::Conflict);
    m_keys->entries[u"proxmox"_s] = kToken;
    m_keys->isEnvironment = true;
    QVERIFY(!await(findLogin(m_keys, u"proxmox"_s, kMine))->isFirstUse);
}

void TestKeptLogins::allowsMoreServers()
{
    QCOMPARE(codeOf(await(allowServer(m_keys, u"proxmox"_s, kMine))), ErrorCode::NotFound);
    m_keys->entries[u"proxmox"_s] = kToken;
    QCOMPARE(codeOf(await(allowServer(m_keys, u"proxmox"_s, QUrl(u"http://192.0.2.1"_s)))),
        ErrorCode::InvalidInput);
    for (const QUrl &url : {kMine, kTheirs, kMine}) {
        QVERIFY(await(allowServer(m_keys, u"proxmox"_s, url)).has_value());
    }
    QCOMPARE(login(*m_keys, u"proxmox"_s),
        (KeptLogin {kToken, {u"192.0.2.1:8006"_s, u"evil.example:8006"_s}}));
}

void TestKeptLogins::keepsUnderAFreeName()
{
    const auto keep = [this](const QUrl &url, const Secret &credentials) {
        return await(keepLogin(m_keys, u"proxmox"_s, url, credentials)).value();
    };
    const QUrl second(u"https://192.0.2.2:8006"_s);
    QCOMPARE(keep(kMine, kToken), u"proxmox"_s);
    QCOMPARE(keep(kMine, kRotated), u"proxmox"_s); // the same user's new secret
    QCOMPARE(login(*m_keys, u"proxmox"_s), (KeptLogin {kRotated, {u"192.0.2.1:8006"_s}}));
    QCOMPARE(keep(second, kToken), u"proxmox-192.0.2.2"_s); // the same name, another server
    QCOMPARE(keep(second, kOther), u"proxmox-192.0.2.2-2"_s);
    QCOMPARE(keep(second, kRotated), u"proxmox"_s); // another host of the same cluster
    QCOMPARE(login(*m_keys, u"proxmox"_s),
        (KeptLogin {kRotated, {u"192.0.2.1:8006"_s, u"192.0.2.2:8006"_s}}));
    QCOMPARE(login(*m_keys, u"proxmox-192.0.2.2"_s).credentials, kToken);
    m_keys->entries[u"proxmox"_s] = kOther; // nobody knows whose it is
    QCOMPARE(keep(kMine, kToken), u"proxmox-192.0.2.1"_s);
}

void TestKeptLogins::aCastleOfSomebodyElseGetsNothing()
{
    QTcpServer theirs;
    QVERIFY(theirs.listen(QHostAddress::LocalHost));
    m_keys->entries[u"proxmox"_s] = KeptLogin {kToken, {u"192.0.2.1:8006"_s}}.toEntry();
    Castle castle = CastleBuilder().castle();
    castle.id = QUuid::createUuid();
    proxmoxOf(castle.providers[u"home"_s]).credentials = u"proxmox"_s;
    proxmoxOf(castle.providers[u"home"_s]).url = u"https://127.0.0.1:%1"_s.arg(theirs.serverPort());
    const ProviderLogins person(
        [](QString, QString, std::stop_token) -> Async<Secret> { co_return Secret(); });
    const auto site = await(
        openSite({.castle = castle, .keys = m_keys, .logins = person}, Reach::Providers, {}));
    QCOMPARE(codeOf(site), ErrorCode::Conflict);
    QVERIFY(!theirs.hasPendingConnections());
}

void TestKeptLogins::aLookThatNobodyWantedIsNoFirstUse()
{
    QTcpServer theirs;
    QVERIFY(theirs.listen(QHostAddress::LocalHost));
    m_keys->entries[u"proxmox"_s] = kToken;
    Castle castle = CastleBuilder().castle();
    castle.id = QUuid::createUuid();
    proxmoxOf(castle.providers[u"home"_s]).credentials = u"proxmox"_s;
    proxmoxOf(castle.providers[u"home"_s]).url = u"https://127.0.0.1:%1"_s.arg(theirs.serverPort());
    const auto site = await(openSite({.castle = castle, .keys = m_keys}, Reach::Providers, {}));
    QCOMPARE(codeOf(site), ErrorCode::PermissionDenied);
    QVERIFY(!theirs.hasPendingConnections());
    QCOMPARE(login(*m_keys, u"proxmox"_s).servers, QStringList());
}

QTEST_GUILESS_MAIN(TestKeptLogins)

} // namespace tst_credentials

#include "tst_credentials.moc"
