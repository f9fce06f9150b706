// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// etcd on its way from a machine and back. The lab's machines play the whole of it in
// tst_guestface.
#include "backends/secrets/pki/pki.h"
#include "backends/talos/etcdsnapshot.h"
#include "backends/talos/talosclient.h"
#include "machine.pb.h"
#include "tests/support/await.h"
#include "tests/support/loopback.h"
#include "tests/support/scriptedgrpc.h"
#include "tests/support/timeouts.h"

#include <QTest>

namespace tst_etcdcalls {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const auto kNotBefore = QDateTime::currentDateTimeUtc().addSecs(-60);

/// In messages of a kilobyte, as Talos sends it.
QList<QByteArray> inPieces(const QByteArray &bytes)
{
    QList<QByteArray> messages;
    for (qsizetype at = 0; at < bytes.size(); at += 1024) {
        ::common::Data data;
        data.set_bytes(
            bytes.sliced(at, std::min<qsizetype>(1024, bytes.size() - at)).toStdString());
        messages.append(QByteArray::fromStdString(data.SerializeAsString()));
    }
    return messages;
}

QByteArray withHash(const QByteArray &database)
{
    return database + QCryptographicHash::hash(database, QCryptographicHash::Sha256);
}

} // namespace

class TestEtcdCalls : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void passesOnAWholeSnapshot();
    void refusesWhatIsNotWhole_data();
    void refusesWhatIsNotWhole();
    void endsWhereNobodyTakes();
    void hearsOfRefusals();
    void asksForTheDatabase();
    void silence();
    void cancels();
    void uploadIsRefusedAtOnce();
    void uploadEndsWhereNothingComes();
    void readsTheBootId();

private:
    [[nodiscard]] ScriptedGrpcServer serving(const GrpcReply &reply) const
    {
        return {m_server, m_os.certificate, [reply](const auto &, const auto &) { return reply; }};
    }
    [[nodiscard]] TalosClient client(
        const ScriptedGrpcServer &server, TalosPatience patience = {}) const
    {
        return {{u"10.0.0.5"_s, kTalosApiPort},
            TalosAccess {m_os.certificate, m_admin},
            std::make_shared<ToLoopback>(server.port()),
            patience};
    }
    [[nodiscard]] Result<void> snapshot(const GrpcReply &reply);

    CertificateAndKey m_os;
    CertificateAndKey m_server;
    CertificateAndKey m_admin;
    QByteArray m_taken;
    TakePiece m_take = [this](QByteArrayView piece) -> Result<void> {
        m_taken += piece;
        return {};
    };
};

void TestEtcdCalls::initTestCase()
{
    m_os = *createAuthority({KeyType::Ed25519, {u"talos"_s}, {}, {}, {}, kNotBefore});
    CertificateProfile server {
        KeyType::Ed25519, {}, {}, {}, {*IpAddress::parse(u"127.0.0.1")}, kNotBefore};
    server.isServer = true;
    m_server = *issueCertificate(server, m_os);
    CertificateProfile admin {KeyType::Ed25519, {u"os:admin"_s}, {}, {}, {}, kNotBefore};
    admin.isClient = true;
    m_admin = *issueCertificate(admin, m_os);
}

Result<void> TestEtcdCalls::snapshot(const GrpcReply &reply)
{
    m_taken.clear();
    const auto server = serving(reply);
    return await(client(server).etcdSnapshot(m_take, {}));
}

void TestEtcdCalls::passesOnAWholeSnapshot()
{
    const QByteArray whole = withHash(QByteArray(6'000'000 / 4096 * 4096, 'e')); // 5860 messages
    const auto done = snapshot({inPieces(whole)});
    QVERIFY2(done, done ? "" : qPrintable(done.error().toString()));
    QVERIFY(m_taken == whole);
}

void TestEtcdCalls::refusesWhatIsNotWhole_data()
{
    const QByteArray whole = withHash(QByteArray(8192, 'e'));
    QTest::addColumn<QByteArray>("sent");
    QTest::newRow("nothing") << QByteArray();
    QTest::newRow("a hash and nothing else") << withHash({});
    QTest::newRow("cut off") << whole.first(5000);
    QTest::newRow("without its hash") << whole.first(8192);
    QTest::newRow("changed") << QByteArray(whole).replace(100, 1, "x");
}

void TestEtcdCalls::refusesWhatIsNotWhole()
{
    QFETCH(QByteArray, sent);
    const auto done = snapshot({inPieces(sent)}); // ends without an error
    QVERIFY(!done);
    QCOMPARE(done.error().code, ErrorCode::Unexpected);
    QVERIFY(done.error().message.contains(u"10.0.0.5"_s));
}

void TestEtcdCalls::endsWhereNobodyTakes()
{
    const auto server = serving({inPieces(withHash(QByteArray(1 << 20, 'e')))});
    int pieces = 0;
    const auto refuse = [&pieces](QByteArrayView) -> Result<void> {
        return ++pieces < 3 ? Result<void>() : failure(ErrorCode::NotFound, u"no room"_s);
    };
    const auto done = await(client(server).etcdSnapshot(refuse, {}));
    QVERIFY(!done);
    QCOMPARE(done.error().message, u"no room"_s);
    QCOMPARE(pieces, 3);
}

void TestEtcdCalls::hearsOfRefusals()
{
    QCOMPARE(snapshot({.status = 7}).error().code, ErrorCode::PermissionDenied);
    QCOMPARE(snapshot({.status = 14, .text = "etcd is not running"}).error().code,
        ErrorCode::Unreachable);
    // A machine that goes down in the middle of it.
    const auto half = snapshot({inPieces(QByteArray(4096, 'e')), 14, "going down"});
    QCOMPARE(half.error().detail, u"going down"_s);
}

void TestEtcdCalls::asksForTheDatabase()
{
    m_taken.clear();
    const auto none = serving(
        {.status = 2, .text = "lstat /var/lib/etcd/member/snap/db: no such file or directory"});
    QCOMPARE(await(client(none).etcdDatabase(m_take, {})).error().code, ErrorCode::NotFound);
    const auto garbled = serving({inPieces("no archive")});
    QCOMPARE(await(client(garbled).etcdDatabase(m_take, {})).error().code, ErrorCode::Unexpected);
    QVERIFY(m_taken.isEmpty());
}

void TestEtcdCalls::silence()
{
    GrpcReply reply {inPieces(QByteArray(4096, 'e'))};
    reply.isSilent = true;
    const auto server = serving(reply);
    const TalosPatience patience {300ms, 300ms};
    const auto done = await(client(server, patience).etcdSnapshot(m_take, {}));
    QVERIFY(!done);
    QCOMPARE(done.error().code, ErrorCode::Timeout);
}

void TestEtcdCalls::cancels()
{
    m_taken.clear();
    GrpcReply reply {inPieces(QByteArray(4096, 'e'))};
    reply.isSilent = true;
    const auto server = serving(reply);
    std::stop_source stop;
    auto task = client(server).etcdSnapshot(m_take, stop.get_token());
    QTRY_COMPARE(m_taken.size(), 4096);
    stop.request_stop();
    QCOMPARE(await(std::move(task)).error().code, ErrorCode::Cancelled);
}

void TestEtcdCalls::uploadIsRefusedAtOnce()
{
    const auto server
        = serving({.status = 9, .text = "etcd service is not ready for recovery yet"});
    int pieces = 0;
    const auto give = [&pieces]() -> Result<Secret> {
        return ++pieces <= 50 ? Secret(QByteArray(65536, 'e')) : Secret();
    };
    const auto done = await(client(server).uploadEtcd(give, {}));
    QVERIFY(!done);
    QCOMPARE(done.error().code, ErrorCode::Conflict);
    QCOMPARE(done.error().detail, u"etcd service is not ready for recovery yet"_s);
}

void TestEtcdCalls::uploadEndsWhereNothingComes()
{
    const auto server = serving({.isSilent = true});
    int pieces = 0;
    const auto breaks = [&pieces]() -> Result<Secret> {
        return ++pieces < 3 ? Result<Secret>(Secret("e"_ba))
                            : failure(ErrorCode::InvalidInput, u"damaged"_s);
    };
    QCOMPARE(await(client(server).uploadEtcd(breaks, {})).error().message, u"damaged"_s);

    const GivePiece onePiece
        = [rest = "e"_ba]() mutable -> Result<Secret> { return Secret(std::exchange(rest, {})); };
    const auto late = await(client(server, {300ms, 300ms}).uploadEtcd(onePiece, {}));
    QVERIFY(!late);
    QCOMPARE(late.error().code, ErrorCode::UnknownOutcome);
    const auto another = serving({.isSilent = true});
    std::stop_source stop;
    auto task = client(another).uploadEtcd(onePiece, stop.get_token());
    QTRY_COMPARE(another.calls().size(), 1);
    stop.request_stop();
    QCOMPARE(await(std::move(task)).error().code, ErrorCode::Cancelled);
}

void TestEtcdCalls::readsTheBootId()
{
    const auto server = serving({inPieces("0b5c3c9e-1111-4222-8333-444455556666\n")});
    QCOMPARE(await(client(server).bootId({})),
        Result<QString>(u"0b5c3c9e-1111-4222-8333-444455556666"_s));
}

QTEST_GUILESS_MAIN(TestEtcdCalls)

} // namespace tst_etcdcalls

#include "tst_etcdcalls.moc"
