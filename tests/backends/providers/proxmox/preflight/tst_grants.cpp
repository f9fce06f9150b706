// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What becomes of people's rights when an administrator runs what Castello prints.
#include "backends/providers/proxmox/preflight/grants.h"
#include "backends/providers/proxmox/preflight/survey.h"
#include "tests/backends/lab/core/pveshell.h"
#include "tests/support/labtransport.h"

#include <QTest>

namespace tst_grants {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestGrants : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void nobodyLosesARight_data();
    void nobodyLosesARight();
    void theCommandsSuffice_data();
    void theCommandsSuffice();
    void saysWhatTheUserMayLack();
    void aPersonIsGivenNothing();
    void aTokenThatDoesOtherWorkIsLeftAlone();

    void theCommandsSufficeOnTheOldestRelease()
    {
        m_bench->world.release = *lab::PveRelease::named(u"8.0"_s);
        runAll(setupCommands(m_provider, m_provider.hosts, u"castello-new@pve!a"_s));
        QCOMPARE(rightsOf(u"castello-new@pve"_s).value(u"/nodes/pve1"_s), {u"Sys.Audit"_s});
        m_bench->world.access.users[u"castello-new@pve"_s].tokens[u"a"_s].secret = Secret("secret");
        QVERIFY(!hasErrors(findings("castello-new@pve!a=secret")));
    }

private:
    /// A user with a role on everything, and a token of theirs that has nothing yet.
    void addUser(const QString &user, const QString &role)
    {
        m_bench->world.access.users[user] = {};
        m_bench->world.access.acl[u"/"_s][user][role] = true;
        m_bench->world.access.addToken({user, u"castello"_s}, Secret("secret"));
    }
    /// What a deploy finds missing, as whoever shows these credentials.
    [[nodiscard]] QList<Diagnostic> findings(const QByteArray &credentials);
    void runAll(const QStringList &commands)
    {
        PveShell shell(*m_bench);
        for (const QString &command : commands) {
            shell.run(command);
        }
        QCOMPARE(shell.strange, QStringList());
    }
    [[nodiscard]] QMap<QString, QStringList> rightsOf(const QString &user) const
    {
        QMap<QString, QStringList> rights;
        for (const RequiredRight &right : m_required) {
            rights.insert(right.path, m_bench->world.privileges({user, {}}, right.path).keys());
        }
        return rights;
    }

    std::unique_ptr<LabBench> m_bench;
    std::shared_ptr<LabTransport::Wire> m_wire;
    ProxmoxSettings m_provider;
    QList<RequiredRight> m_required;
};

namespace {

/// The commands that a text holds, each on its own line.
QStringList commandsIn(const QString &text)
{
    QStringList commands;
    for (const QString &line : text.split(u'\n')) {
        if (line.trimmed().startsWith("pveum "_L1)) {
            commands.append(line.trimmed());
        }
    }
    return commands;
}

} // namespace

void TestGrants::init()
{
    m_bench = std::make_unique<LabBench>();
    m_wire = std::make_shared<LabTransport::Wire>(LabTransport::Wire {m_bench->scheduler,
        m_bench->api,
        [] { return std::chrono::milliseconds {5}; },
        [](const HttpRequest &) { return Fate::Answered; },
        [](const HttpRequest &) {}});
    m_provider.pool = u"tazlab"_s;
    m_provider.diskStorage = u"vmdata"_s;
    m_provider.imageStorage = u"local"_s;
    m_provider.bridges = {{u"lan"_s, u"vmbr0"_s}};
    m_provider.hosts = {u"pve1"_s};
    m_required = requiredRights(m_provider, m_provider.hosts);
}

QList<Diagnostic> TestGrants::findings(const QByteArray &credentials)
{
    ProxmoxConnection connection;
    connection.credentials = Secret(credentials);
    const auto client = std::make_shared<const ProxmoxClient>(
        *ProxmoxClient::create({}, connection, std::make_shared<const LabTransport>(m_wire)));
    const auto seen = runInVirtualTime(m_bench->scheduler, surveyProvider(client, {}));
    return seen && *seen
        ? judgeProvider(u"home"_s, m_provider, m_provider.hosts, (*seen)->view)
        : QList<Diagnostic> {{Severity::Error, u"no answer"_s, {}, {}, {}, {}, {}}};
}

void TestGrants::nobodyLosesARight_data()
{
    QTest::addColumn<QString>("user");
    QTest::addColumn<QString>("role");
    QTest::newRow("an administrator") << u"tom@pam"_s << u"Administrator"_s;
    QTest::newRow("one who may not change hosts") << u"tom@pam"_s << u"PVEAdmin"_s;
    QTest::newRow("somebody called Castello") << u"castello@pam"_s << u"PVEAdmin"_s;
}

void TestGrants::nobodyLosesARight()
{
    QFETCH(QString, user);
    QFETCH(QString, role);
    addUser(user, role);
    const auto before = rightsOf(user);
    QVERIFY(before.value(u"/nodes/pve1"_s).contains(u"Sys.Console"_s));
    const QString token = user + u"!castello"_s;
    for (const Diagnostic &finding : findings(token.toLatin1() + "=secret")) {
        runAll(commandsIn(finding.detail));
    }
    QCOMPARE(rightsOf(user), before);
    runAll(setupCommands(m_provider, m_provider.hosts, token));
    QCOMPARE(rightsOf(user), before);
}

void TestGrants::theCommandsSuffice_data()
{
    QTest::addColumn<QString>("user");
    QTest::addColumn<bool>("isNew");
    QTest::newRow("an administrator's token") << u"tom@pam"_s << false;
    QTest::newRow("a new user for Castello") << u"castello-home@pve"_s << true;
    QTest::newRow("a new user of another name") << u"kube@pve"_s << true;
}

void TestGrants::theCommandsSuffice()
{
    QFETCH(QString, user);
    QFETCH(bool, isNew);
    if (!isNew) {
        addUser(user, u"Administrator"_s);
    }
    runAll(setupCommands(m_provider, m_provider.hosts, user + u"!new"_s));
    auto &tokens = m_bench->world.access.users[user].tokens;
    QVERIFY(tokens.contains(u"new"_s));
    tokens[u"new"_s].secret = Secret("secret");
    const auto left = findings(user.toLatin1() + "!new=secret");
    QVERIFY2(left.isEmpty(), qPrintable(left.isEmpty() ? QString() : left.first().summary));
}

void TestGrants::saysWhatTheUserMayLack()
{
    addUser(u"tom@pam"_s, u"PVEAdmin"_s); // without Sys.AccessNetwork
    runAll(setupCommands(m_provider, m_provider.hosts, u"tom@pam!castello"_s));
    const auto left = findings("tom@pam!castello=secret");
    QCOMPARE(left.size(), 1);
    QCOMPARE(left.first().rule, u"preflight-transfer"_s);
    QVERIFY2(left.first().detail.contains("cannot have a privilege that the user lacks"_L1),
        qPrintable(left.first().detail));
}

void TestGrants::aPersonIsGivenNothing()
{
    addUser(u"tom@pam"_s, u"PVEAdmin"_s);
    m_bench->world.access.users[u"tom@pam"_s].password = Secret("password");
    const auto found = findings("tom@pam:password");
    QCOMPARE(found.size(), 1);
    QCOMPARE(found.first().rule, u"preflight-transfer"_s);
    QCOMPARE(commandsIn(found.first().detail), QStringList());
    QVERIFY2(
        found.first().detail.contains("castello@pve!app"_L1), qPrintable(found.first().detail));
}

void TestGrants::aTokenThatDoesOtherWorkIsLeftAlone()
{
    addUser(u"tom@pam"_s, u"Administrator"_s);
    m_bench->world.access.acl[u"/"_s][u"tom@pam!castello"_s][u"PVEAdmin"_s] = true;
    const auto found = findings("tom@pam!castello=secret");
    QCOMPARE(found.size(), 1); // the host is not to fetch images
    QCOMPARE(commandsIn(found.first().detail), QStringList());
    QVERIFY2(
        found.first().detail.contains("castello@pve!app"_L1), qPrintable(found.first().detail));
}

QTEST_GUILESS_MAIN(TestGrants)

} // namespace tst_grants

#include "tst_grants.moc"
