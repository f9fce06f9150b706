// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Somebody else's server: OpenSSH's, with a key that we made.
#include "backends/git/gitupdate.h"
#include "backends/git/knownhosts.h"
#include "tests/support/await.h"
#include "tests/support/gitserver.h"

namespace tst_gitserver {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestGitServer : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void opensOurKeys();
    void bringsFilesOverSsh();
    void isRefusedWithoutItsKey();
    void namesAMissingRepository();
    void refusesAnUnknownServer();
    void canBeCancelled();

private:
    [[nodiscard]] GitCopy copy(const QString &name) const;

    GitServer m_server;
};

GitCopy TestGitServer::copy(const QString &name) const
{
    return {m_server.path(name), {m_server.url(), u"main"_s, {}}};
}

void TestGitServer::initTestCase()
{
    if (GitServer::program().isEmpty()) {
        QSKIP("there is no sshd");
    }
    m_server.start();
}

void TestGitServer::opensOurKeys()
{
    QProcess keygen;
    keygen.start(u"ssh-keygen"_s, {u"-y"_s, u"-f"_s, m_server.path(u".ssh/id_ed25519"_s)});
    QVERIFY(keygen.waitForFinished());
    QCOMPARE(keygen.readAllStandardOutput().trimmed(), m_server.key().publicKey);
}

void TestGitServer::bringsFilesOverSsh()
{
    const GitCopy ours = copy(u"ours"_s);
    const auto before = await(fetchBranch(ours, {}));
    QVERIFY2(before, qPrintable(before ? QString() : before.error().toString()));
    QVERIFY(before->isEmpty());
    const auto update = await(
        prepareUpdate(ours, {QUuid::createUuid(), u"tazlab"_s, {{u"a.yaml"_s, "a: 1\n", {}}}}, {}));
    QVERIFY(update);
    const auto pushed = await(pushBranch(ours, update->after, {}));
    QVERIFY2(pushed, qPrintable(pushed ? QString() : pushed.error().toString()));

    const GitCopy others = copy(u"others"_s);
    QCOMPARE(await(fetchBranch(others, {})).value_or(QString()), update->after);
    QCOMPARE(readBranchFile(others, u"a.yaml"_s).value().value(), "a: 1\n");
}

void TestGitServer::namesAMissingRepository()
{
    GitCopy missing = copy(u"missing"_s);
    missing.remote.url += u"-typo"_s;
    QCOMPARE(await(fetchBranch(missing, {})).error().code, ErrorCode::NotFound);
}

void TestGitServer::isRefusedWithoutItsKey()
{
    const QString key = m_server.path(u".ssh/id_ed25519"_s);
    QVERIFY(QFile::rename(key, key + u".away"_s));
    const auto fetched = await(fetchBranch(copy(u"refused"_s), {}));
    QVERIFY(QFile::rename(key + u".away"_s, key));
    QVERIFY(!fetched);
    QCOMPARE(fetched.error().code, ErrorCode::PermissionDenied);
    QVERIFY2(fetched.error().message.contains(u"ssh-add"), qPrintable(fetched.error().toString()));
}

void TestGitServer::refusesAnUnknownServer()
{
    const QString known = m_server.path(u".ssh/known_hosts"_s);
    QVERIFY(!knownHostLines(copy({}).remote.url).isEmpty());
    QVERIFY(QFile::rename(known, known + u".away"_s));
    const auto fetched = await(fetchBranch(copy(u"unknown"_s), {}));
    QVERIFY(QFile::rename(known + u".away"_s, known));
    QVERIFY(!fetched);
    QCOMPARE(fetched.error().code, ErrorCode::PermissionDenied);
    QVERIFY2(
        fetched.error().message.contains(u"fingerprint"), qPrintable(fetched.error().toString()));
}

void TestGitServer::canBeCancelled()
{
    std::stop_source stop;
    stop.request_stop();
    const auto fetched = await(fetchBranch(copy(u"cancelled"_s), stop.get_token()));
    QVERIFY(!fetched);
    QCOMPARE(fetched.error().code, ErrorCode::Cancelled);
}

QTEST_GUILESS_MAIN(TestGitServer)

} // namespace tst_gitserver

#include "tst_gitserver.moc"
