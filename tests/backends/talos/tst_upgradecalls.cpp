// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Bytes are written by hand, from the numbers in Talos v1.14's image.proto and lifecycle.proto.
#include "backends/secrets/pki/pki.h"
#include "backends/talos/talosclient.h"
#include "tests/support/await.h"
#include "tests/support/loopback.h"
#include "tests/support/scriptedgrpc.h"

#include <QTest>

namespace tst_upgradecalls {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestUpgradeCalls : public QObject
{
    Q_OBJECT
    CertificateAndKey m_os;
    CertificateAndKey m_server;
    CertificateAndKey m_admin;
    std::optional<ScriptedGrpcServer> m_machine;
    QByteArray m_asked;

    TalosClient answering(const GrpcReply &reply, TalosPatience patience = {})
    {
        m_machine.emplace(m_server,
            m_os.certificate,
            [this, reply](const QByteArray &method, const QByteArray &request) {
                m_asked = method + ' ' + request.toHex();
                return reply;
            });
        return {{u"10.0.0.5"_s, kTalosApiPort},
            TalosAccess {m_os.certificate, m_admin},
            std::make_shared<ToLoopback>(m_machine->port()),
            patience};
    }
    QByteArray asked()
    {
        m_machine.reset(); // whose thread wrote it
        return m_asked;
    }

private Q_SLOTS:
    void initTestCase()
    {
        const auto notBefore = QDateTime::currentDateTimeUtc().addSecs(-60);
        m_os = *createAuthority({KeyType::Ed25519, {u"talos"_s}, {}, {}, {}, notBefore});
        CertificateProfile server {
            KeyType::Ed25519, {}, {}, {}, {*IpAddress::parse(u"127.0.0.1")}, notBefore};
        server.isServer = true;
        m_server = *issueCertificate(server, m_os);
        CertificateProfile admin {KeyType::Ed25519, {u"os:admin"_s}, {}, {}, {}, notBefore};
        admin.isClient = true;
        m_admin = *issueCertificate(admin, m_os);
    }

    void pullsPastTheProgressOfLayers()
    {
        const GrpcReply reply {{QByteArray::fromHex("12030a016c"), "\n\003i@s"}};
        QCOMPARE(await(answering(reply).pullInstaller(u"i"_s, {})).value(), u"i@s"_s);
        QCOMPARE(asked(), "/machine.ImageService/Pull 0a04080110011a0169");
        QCOMPARE(await(answering({.status = 5}).pullInstaller(u"i"_s, {})).error().code,
            ErrorCode::NotFound);
    }

    void takesOnlyAnExitCodeForAnEnd()
    {
        const QByteArray words = "\n\004\n\002no";
        QCOMPARE(
            await(answering({{QByteArray::fromHex("0a021000")}}).install(u"i"_s, {}))->exitCode, 0);
        QCOMPARE(asked(), "/machine.LifecycleService/Upgrade 0a040801100112030a0169");
        const auto failed = await(
            answering({{words, words, QByteArray::fromHex("0a021001")}}).install(u"i"_s, {}));
        QCOMPARE(failed->exitCode, 1);
        QCOMPARE(failed->lastWords, u"nono"_s);
        QCOMPARE(await(answering({{words}}).install(u"i"_s, {})).error().code,
            ErrorCode::UnknownOutcome);
        QCOMPARE(
            await(answering({.status = 9}).install(u"i"_s, {})).error().code, ErrorCode::Conflict);
    }

    void asksAnOlderTalosToKeepItsData()
    {
        QVERIFY(await(answering({{QByteArray::fromHex("0a00")}}).installAndReboot(u"i"_s, {})));
        QCOMPARE(asked(), "/machine.MachineService/Upgrade 0a01691001");
    }

    void givesUpAndIsCancelled()
    {
        const GrpcReply silence {.isSilent = true};
        QCOMPARE(await(answering(silence, {60ms, 60ms}).pullInstaller(u"i"_s, {})).error().code,
            ErrorCode::Timeout);
        QCOMPARE(await(answering(silence, {60ms, 60ms}).installAndReboot(u"i"_s, {})).error().code,
            ErrorCode::UnknownOutcome);
        std::stop_source stop;
        auto task = answering(silence).install(u"i"_s, stop.get_token());
        stop.request_stop();
        QCOMPARE(await(std::move(task)).error().code, ErrorCode::Cancelled);
    }
};

QTEST_GUILESS_MAIN(TestUpgradeCalls)

} // namespace tst_upgradecalls

#include "tst_upgradecalls.moc"
