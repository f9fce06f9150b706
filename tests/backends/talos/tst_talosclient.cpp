// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/pki/pki.h"
#include "backends/talos/talosclient.h"
#include "backends/talos/talospresence.h"
#include "tests/backends/talos/scriptedreplies.h"
#include "tests/support/await.h"
#include "tests/support/loopback.h"
#include "tests/support/scriptedgrpc.h"
#include "tests/support/timeouts.h"

#include <QTest>

namespace tst_talosclient {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// A machine with a script, and everything that it takes to be let in.
class TestTalosClient : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void asksARunningMachine();
    void asksAMachineInMaintenance();
    void sendsTheConfigInTheModeOfItsTime();
    void bootstrapOutcome_data();
    void bootstrapOutcome();
    void tellsTheMachinesOwnWords();
    void readsEtcdMembers();
    void looksForEtcdData_data();
    void looksForEtcdData();
    void readsResources();
    void answersNoAboutWhatIsNotThere();
    void joinsTheKubeconfigStream();
    void refusesGarbledAnswers();
    void silence_data();
    void silence();
    void deafServer();
    void cancels();
    void cancelledBeforeItStarts();
    void outlivesItsClient();
    void nobodyListens();
    void distrust_data();
    void distrust();
    void cutInMidCall_data();
    void cutInMidCall();
    void aFailedConnectionToAHealthyServerIsTriedOnceMore();
    void aBrokenSocketCountsWhileTheChannelStillSeemsReady();
    void presence_data();
    void presence();

private:
    [[nodiscard]] ScriptedGrpcServer running(ScriptedGrpcServer::Script script) const;
    [[nodiscard]] TalosAccess access() const { return {m_os.certificate, m_admin}; }
    [[nodiscard]] TalosClient clientOf(
        quint16 port, std::optional<TalosEntry> entry = {}, TalosPatience patience = {}) const;

    CertificateAndKey m_os;
    CertificateAndKey m_otherOs;
    CertificateAndKey m_server;
    CertificateAndKey m_admin;
    CertificateAndKey m_stranger; ///< an admin of the other cluster
    CertificateAndKey m_maintenance;
};

static const auto kNotBefore = QDateTime::currentDateTimeUtc().addSecs(-60);

void TestTalosClient::initTestCase()
{
    const auto authority
        = [] { return *createAuthority({KeyType::Ed25519, {u"talos"_s}, {}, {}, {}, kNotBefore}); };
    m_os = authority();
    m_otherOs = authority();
    CertificateProfile server {
        KeyType::Ed25519, {}, {}, {}, {*IpAddress::parse(u"127.0.0.1")}, kNotBefore};
    server.isServer = true;
    m_server = *issueCertificate(server, m_os);
    m_maintenance = *createSelfSigned(server);
    CertificateProfile admin {KeyType::Ed25519, {u"os:admin"_s}, {}, {}, {}, kNotBefore};
    admin.isClient = true;
    m_admin = *issueCertificate(admin, m_os);
    m_stranger = *issueCertificate(admin, m_otherOs);
}

ScriptedGrpcServer TestTalosClient::running(ScriptedGrpcServer::Script script) const
{
    return ScriptedGrpcServer(m_server, m_os.certificate, std::move(script));
}

TalosClient TestTalosClient::clientOf(
    quint16 port, std::optional<TalosEntry> entry, TalosPatience patience) const
{
    return {{u"10.0.0.5"_s, kTalosApiPort},
        entry.value_or(access()),
        std::make_shared<ToLoopback>(port),
        patience};
}

void TestTalosClient::asksARunningMachine()
{
    const auto server
        = running([](const QByteArray &, const QByteArray &) { return versionReply(); });
    const auto version = await(clientOf(server.port()).version({}));
    QVERIFY2(version, version ? "" : qPrintable(version.error().toString()));
    QCOMPARE(*version, (TalosVersion {u"v1.13.9"_s, u"nocloud"_s}));
    QCOMPARE(server.calls(), QList<QByteArray> {"/machine.MachineService/Version"});
}

void TestTalosClient::asksAMachineInMaintenance()
{
    const ScriptedGrpcServer server(
        m_maintenance, {}, [](const QByteArray &, const QByteArray &request) {
            const auto get = messageOf<::cosi::resource::GetRequest>(request);
            const bool isRight = get.namespace_() == "runtime"
                && get.type() == "MachineStatuses.runtime.talos.dev" && get.id() == "machine";
            return isRight
                ? getReply(u"stage: maintenance\nstatus:\n    ready: false\n    unmetConditions:\n"
                           "        - name: network\n          reason: no address\n"_s)
                : GrpcReply {.status = 3};
        });
    const auto stage = await(clientOf(server.port(), TalosMaintenance()).stage({}));
    QVERIFY2(stage, stage ? "" : qPrintable(stage.error().toString()));
    QCOMPARE(
        *stage, (TalosStage {TalosStage::Stage::Maintenance, false, {u"network: no address"_s}}));
}

void TestTalosClient::sendsTheConfigInTheModeOfItsTime()
{
    QByteArray sent;
    const ScriptedGrpcServer server(
        m_maintenance, {}, [&](const QByteArray &, const QByteArray &request) {
            sent = request;
            machine::ApplyConfiguration item;
            item.set_mode(machine::ApplyConfigurationRequest::REBOOT);
            item.add_warnings("careful");
            machine::ApplyConfigurationResponse response;
            *response.add_messages() = item;
            return GrpcReply {{bytesOf(response)}};
        });
    const auto client = clientOf(server.port(), TalosMaintenance());
    using Mode = machine::ApplyConfigurationRequest;
    for (const ApplyTime when :
        {ApplyTime::Never, ApplyTime::Now, ApplyTime::Soon, ApplyTime::NextStart}) {
        const auto applied = await(client.applyConfiguration(Secret("machine: {}"_ba), when, {}));
        QVERIFY(applied);
        QCOMPARE(*applied, (AppliedConfig {AppliedConfig::Mode::Reboot, {u"careful"_s}}));
        const auto request = messageOf<machine::ApplyConfigurationRequest>(sent);
        QCOMPARE(request.data(), std::string("machine: {}"));
        QCOMPARE(request.mode(),
            when == ApplyTime::NextStart   ? Mode::STAGED
                : when == ApplyTime::Never ? Mode::TRY
                                           : Mode::AUTO);
        QCOMPARE(request.dry_run(), when == ApplyTime::Never || when == ApplyTime::Soon);
    }
}

void TestTalosClient::bootstrapOutcome_data()
{
    QTest::addColumn<int>("status");
    QTest::addColumn<bool>("isDone");
    QTest::addColumn<ErrorCode>("code");
    QTest::newRow("started") << 0 << true << ErrorCode::Unexpected;
    QTest::newRow("was done before") << 6 << true << ErrorCode::Unexpected;
    QTest::newRow("not ready yet") << 9 << false << ErrorCode::Conflict;
    QTest::newRow("says itself that it is unavailable") << 14 << false << ErrorCode::Unreachable;
    QTest::newRow("role too low") << 7 << false << ErrorCode::PermissionDenied;
}

void TestTalosClient::bootstrapOutcome()
{
    QFETCH(int, status);
    const auto server = running([status](const QByteArray &, const QByteArray &) {
        GrpcReply reply {.status = status, .text = "etcd data directory is not empty"};
        if (status == 0) {
            reply.messages = {bytesOf(machine::BootstrapResponse())};
        }
        return reply;
    });
    const auto outcome = await(clientOf(server.port()).bootstrap({}));
    QTEST(outcome.has_value(), "isDone");
    if (outcome) {
        QCOMPARE(*outcome, status == 0 ? BootstrapOutcome::Started : BootstrapOutcome::AlreadyDone);
    } else {
        QTEST(outcome.error().code, "code");
        QCOMPARE(outcome.error().detail, u"etcd data directory is not empty"_s);
    }
}

void TestTalosClient::tellsTheMachinesOwnWords()
{
    const QString words = u"boom: “é” 100% of 5%41"_s;
    const auto server = running([&](const QByteArray &, const QByteArray &) {
        return GrpcReply {.status = 3, .text = words.toUtf8()};
    });
    const auto applied = await(
        clientOf(server.port()).applyConfiguration(Secret("a: b"_ba), ApplyTime::Never, {}));
    QVERIFY(!applied);
    QCOMPARE(applied.error().code, ErrorCode::InvalidInput);
    QCOMPARE(applied.error().detail, words);
}

void TestTalosClient::readsEtcdMembers()
{
    const auto server = running([](const QByteArray &, const QByteArray &) {
        machine::EtcdMember member;
        member.set_id(0xfedcba9876543210ULL);
        member.set_hostname("cp-1");
        member.set_is_learner(true);
        machine::EtcdMembers members;
        *members.add_members() = member;
        machine::EtcdMemberListResponse response;
        *response.add_messages() = members;
        return GrpcReply {{bytesOf(response)}};
    });
    const auto members = await(clientOf(server.port()).etcdMembers({}));
    QVERIFY(members);
    QCOMPARE(*members, (QList<EtcdMember> {{0xfedcba9876543210ULL, u"cp-1"_s, true}}));
}

void TestTalosClient::looksForEtcdData_data()
{
    QTest::addColumn<QString>("state");
    QTest::addColumn<QStringList>("files"); // empty = no such folder
    QTest::addColumn<std::optional<bool>>("expected");
    const QStringList empty {u"."_s};
    const QStringList full {u"."_s, u"member"_s};
    QTest::newRow("runs") << u"Running"_s << full << std::optional(true);
    QTest::newRow("waits to join") << u"Preparing"_s << empty << std::optional(false);
    QTest::newRow("is about to run") << u"Preparing"_s << full << std::optional(true);
    QTest::newRow("has no volumes yet") << u"Waiting"_s << empty << std::optional<bool>();
    QTest::newRow("boots") << u"Waiting"_s << QStringList() << std::optional<bool>();
    QTest::newRow("waits, with data") << u"Waiting"_s << full << std::optional(true);
    QTest::newRow("unreadable folder") << u"Preparing"_s << QStringList() << std::optional<bool>();
}

void TestTalosClient::looksForEtcdData()
{
    QFETCH(QString, state);
    QFETCH(QStringList, files);
    QFETCH(std::optional<bool>, expected);
    QString root;
    const auto server = running([&](const QByteArray &method, const QByteArray &request) {
        if (method.endsWith("/ServiceList")) {
            machine::ServiceInfo etcd;
            etcd.set_id("etcd");
            etcd.set_state(state.toStdString());
            machine::ServiceList list;
            *list.add_services() = etcd;
            machine::ServiceListResponse response;
            *response.add_messages() = list;
            return GrpcReply {{bytesOf(response)}};
        }
        root = QString::fromStdString(messageOf<machine::ListRequest>(request).root());
        GrpcReply reply;
        for (const QString &name : files) {
            machine::FileInfo file;
            file.set_relative_name(name.toStdString());
            reply.messages.append(bytesOf(file));
        }
        reply.status = files.isEmpty() ? 2 : 0;
        return reply;
    });
    const auto hasData = await(clientOf(server.port()).hasEtcdData({}));
    QVERIFY2(hasData, hasData ? "" : qPrintable(hasData.error().toString()));
    QCOMPARE(*hasData, expected);
    QCOMPARE(root, u"/var/lib/etcd"_s);
}

void TestTalosClient::readsResources()
{
    const auto server = running([](const QByteArray &method, const QByteArray &request) {
        if (method.endsWith("/Get")) {
            const auto get = messageOf<::cosi::resource::GetRequest>(request);
            if (get.type().starts_with("SystemDisks")) {
                return getReply(u"diskID: sda\ndevPath: /dev/sda\n"_s);
            }
            return getReply(u"uuid: 0b5c3c9e-1111-4222-8333-444455556666\n"_s);
        }
        const auto list = messageOf<::cosi::resource::ListRequest>(request);
        if (list.type().starts_with("Disks")) {
            return listReply(
                {{u"sda"_s,
                     u"dev_path: /dev/sda\nsize: 42949672960\nreadonly: false\ncdrom: false\ntransport: virtio\n"_s},
                    {u"sr0"_s,
                        u"dev_path: /dev/sr0\nsize: 4194304\nreadonly: true\ncdrom: true\n"_s}});
        }
        if (list.type().starts_with("LinkStatuses")) {
            return listReply(
                {{u"eth0"_s,
                     u"hardwareAddr: bc:24:11:00:01:55\npermanentAddr: bc:24:11:00:01:55\n"_s},
                    {u"lo"_s, u"hardwareAddr: 00:00:00:00:00:00\npermanentAddr: \"\"\n"_s}});
        }
        return listReply(
            {{u"0"_s, u"image: x\nmetadata:\n    name: iscsi-tools\n    version: v0.2.0\n"_s}});
    });
    const auto client = clientOf(server.port());
    const auto uuid = await(client.systemUuid({}));
    QVERIFY(uuid);
    QCOMPARE(*uuid, QUuid(u"0b5c3c9e-1111-4222-8333-444455556666"_s));
    const auto disks = await(client.disks({}));
    QVERIFY(disks);
    QCOMPARE(*disks,
        (QList<TalosDisk> {{u"sda"_s, u"/dev/sda"_s, 42949672960, u"virtio"_s, false, false, true},
            {u"sr0"_s, u"/dev/sr0"_s, 4194304, {}, true, true, false}}));
    const auto links = await(client.links({}));
    QVERIFY(links);
    QCOMPARE(links->size(), 2);
    QCOMPARE(links->at(0).permanentAddress->toString(), u"BC:24:11:00:01:55"_s);
    QVERIFY(!links->at(1).permanentAddress);
    const QStringList extensions = await(client.image({}))->extensions;
    QVERIFY(extensions.contains(u"siderolabs/iscsi-tools"));
    QVERIFY(!extensions.contains(u"siderolabs/util-linux-tools"));
}

void TestTalosClient::answersNoAboutWhatIsNotThere()
{
    int status = 5;
    const auto server = running([&](const QByteArray &, const QByteArray &request) {
        const auto get = messageOf<::cosi::resource::GetRequest>(request);
        return get.id() == "apid" ? getReply(u"running: true\nhealthy: false\nunknown: true\n"_s)
            : get.id() == "etcd"  ? getReply(u"running: true\nhealthy: false\nunknown: false\n"_s)
                                  : GrpcReply {.status = status};
    });
    const auto client = clientOf(server.port());
    QCOMPARE(await(client.isServiceHealthy(u"apid"_s, {})), Result<bool>(true));
    QCOMPARE(await(client.isServiceHealthy(u"etcd"_s, {})), Result<bool>(false));
    QCOMPARE(await(client.isServiceHealthy(u"kubelet"_s, {})), Result<bool>(false));
    QCOMPARE(await(client.isVolumeReady(u"u-longhorn"_s, {})), Result<bool>(false));
    QCOMPARE(await(client.isTimeSynced({})), Result<bool>(false));
    status = 7;
    QCOMPARE(await(client.isTimeSynced({})).error().code, ErrorCode::PermissionDenied);
}

void TestTalosClient::joinsTheKubeconfigStream()
{
    // tar.gz with one file `kubeconfig` that says `kind: Config`, ustar.
    const QByteArray archive = QByteArray::fromBase64(
        "H4sIAAAAAAACA+3SMQrCUBAE0K1zihxhLfSDrSdRoxICETS5v+E3FtYKwfeaWaaZZof5dDnfx2t/"
        "i6/JxS6zZn5m5mb7vmtfSsloM35gfk7HxzIZ/2nox27fHuoHNAEAAAAAAAAAAMBavAC6mAgwACgA"
        "AA==");
    const auto server = running([&](const QByteArray &, const QByteArray &) {
        GrpcReply reply;
        for (const QByteArray &piece :
            {archive.first(7), archive.sliced(7, 50), archive.sliced(57)}) {
            ::common::Data data;
            data.set_bytes(piece.toStdString());
            reply.messages.append(bytesOf(data));
        }
        return reply;
    });
    const auto kubeconfig = await(clientOf(server.port()).kubeconfig({}));
    QVERIFY2(kubeconfig, kubeconfig ? "" : qPrintable(kubeconfig.error().toString()));
    QCOMPARE(kubeconfig->reveal().toByteArray(), "kind: Config\n"_ba);
}

void TestTalosClient::refusesGarbledAnswers()
{
    const auto server = running(
        [](const QByteArray &, const QByteArray &) { return GrpcReply {{"\xff\xff\xff"_ba}}; });
    const auto client = clientOf(server.port());
    QCOMPARE(await(client.version({})).error().code, ErrorCode::Unexpected);
    QCOMPARE(await(client.bootstrap({})).error().code, ErrorCode::UnknownOutcome);
    QCOMPARE(await(client.kubeconfig({})).error().code, ErrorCode::Unexpected);
    const auto empty = running(
        [](const QByteArray &, const QByteArray &) { return GrpcReply {{QByteArray("")}}; });
    QCOMPARE(await(clientOf(empty.port()).version({})).error().code, ErrorCode::Unexpected);
}

void TestTalosClient::silence_data()
{
    QTest::addColumn<bool>("isChange");
    QTest::addColumn<ErrorCode>("code");
    QTest::newRow("a question") << false << ErrorCode::Timeout;
    QTest::newRow("a change") << true << ErrorCode::UnknownOutcome;
}

void TestTalosClient::silence()
{
    QFETCH(bool, isChange);
    const auto server = running([](const QByteArray &, const QByteArray &) { return noAnswer(); });
    const auto client = clientOf(server.port(), {}, {300ms, 300ms});
    const auto done = isChange ? await(client.etcdLeave({}))
                               : await(client.version({})).transform([](const auto &) { });
    QVERIFY(!done);
    QTEST(done.error().code, "code");
}

void TestTalosClient::deafServer()
{
    QTcpServer deaf; // takes connections, speaks no TLS
    QVERIFY(deaf.listen(QHostAddress::LocalHost));
    const auto version = await(clientOf(deaf.serverPort(), {}, {300ms, 300ms}).version({}));
    QVERIFY(!version);
    QCOMPARE(version.error().code, ErrorCode::Timeout);
}

void TestTalosClient::cancels()
{
    const auto server = running([](const QByteArray &, const QByteArray &) { return noAnswer(); });
    std::stop_source stop;
    auto task = clientOf(server.port()).bootstrap(stop.get_token());
    QTRY_COMPARE(server.calls().size(), 1);
    stop.request_stop();
    const auto outcome = await(std::move(task));
    QVERIFY(!outcome);
    QCOMPARE(outcome.error().code, ErrorCode::Cancelled);
}

void TestTalosClient::cancelledBeforeItStarts()
{
    const auto server
        = running([](const QByteArray &, const QByteArray &) { return versionReply(); });
    std::stop_source stop;
    stop.request_stop();
    QCOMPARE(await(clientOf(server.port()).version(stop.get_token())).error().code,
        ErrorCode::Cancelled);
    QVERIFY(server.calls().isEmpty());
}

void TestTalosClient::outlivesItsClient()
{
    const auto server
        = running([](const QByteArray &, const QByteArray &) { return versionReply(); });
    auto client = std::make_unique<TalosClient>(clientOf(server.port()));
    auto task = client->version({});
    client.reset();
    QVERIFY(await(std::move(task)).has_value());
}

void TestTalosClient::nobodyListens()
{
    quint16 port = 0;
    {
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        port = server.serverPort();
    }
    QCOMPARE(await(clientOf(port).version({})).error().code, ErrorCode::Unreachable);
    // Nothing was sent: a change is just as certain.
    QCOMPARE(await(clientOf(port).bootstrap({})).error().code, ErrorCode::Unreachable);
}

void TestTalosClient::distrust_data()
{
    QTest::addColumn<TalosEntry>("entry");
    QTest::newRow("the server is of another cluster")
        << TalosEntry(TalosAccess {m_otherOs.certificate, m_admin});
    QTest::newRow("we are of another cluster")
        << TalosEntry(TalosAccess {m_os.certificate, m_stranger});
    QTest::newRow("we show no certificate") << TalosEntry(TalosMaintenance());
}

void TestTalosClient::distrust()
{
    QFETCH(TalosEntry, entry);
    const auto server
        = running([](const QByteArray &, const QByteArray &) { return versionReply(); });
    const auto client = clientOf(server.port(), entry);
    const auto version = await(client.version({}));
    QVERIFY(!version);
    QCOMPARE(version.error().code, ErrorCode::PermissionDenied);
    QVERIFY(version.error().message.contains(u"10.0.0.5"));
    QCOMPARE(await(client.bootstrap({})).error().code, ErrorCode::PermissionDenied);
    QVERIFY(server.calls().isEmpty());
}

void TestTalosClient::cutInMidCall_data()
{
    QTest::addColumn<bool>("isChange");
    QTest::addColumn<ErrorCode>("code");
    QTest::newRow("a question") << false << ErrorCode::Unreachable;
    QTest::newRow("a change") << true << ErrorCode::UnknownOutcome;
}

void TestTalosClient::cutInMidCall()
{
    QFETCH(bool, isChange);
    const auto server = running([](const QByteArray &, const QByteArray &) { return noAnswer(); });
    Relay relay(server.port());
    const auto client = clientOf(relay.port());
    const auto check = [&](auto task) {
        QTRY_COMPARE(server.calls().size(), 1);
        relay.cut();
        const auto end = await(std::move(task));
        QVERIFY(!end);
        QTEST(end.error().code, "code");
    };
    isChange ? check(client.bootstrap({})) : check(client.etcdMembers({}));
}

void TestTalosClient::aFailedConnectionToAHealthyServerIsTriedOnceMore()
{
    const auto server = running([](const QByteArray &, const QByteArray &) {
        return GrpcReply {.status = 7, .text = "the server's answer"};
    });
    const Relay failsTwice(server.port(), {1, 3}); // the second connection is the TLS probe
    QCOMPARE(codeOf(await(clientOf(failsTwice.port()).bootstrap({}))), ErrorCode::Unreachable);
    QCOMPARE(server.calls().size(), 0);

    const Relay failsOnce(server.port(), {1});
    QCOMPARE(codeOf(await(clientOf(failsOnce.port()).bootstrap({}))), ErrorCode::PermissionDenied);
    QCOMPARE(server.calls().size(), 1);
}

void TestTalosClient::aBrokenSocketCountsWhileTheChannelStillSeemsReady()
{
    const QList<GrpcReply> replies {{.status = 14, .text = "Socket closed"},
        {.status = 14, .text = "End of TCP stream"},
        {.status = 14, .text = "WSA Error"},
        {.status = 2, .text = "Stream removed"}};
    for (const GrpcReply &reply : replies) {
        const auto server
            = running([reply](const QByteArray &, const QByteArray &) { return reply; });
        QVERIFY2(codeOf(await(clientOf(server.port()).bootstrap({}))) == ErrorCode::UnknownOutcome,
            reply.text.constData());
    }
}

void TestTalosClient::presence_data()
{
    using Kind = TalosPresence::Kind;
    QTest::addColumn<CertificateAndKey>("server");
    QTest::addColumn<QByteArray>("demanded");
    QTest::addColumn<Kind>("kind");
    QTest::newRow("runs, ours") << m_server << m_os.certificate << Kind::Running;
    QTest::newRow("waits for a config") << m_maintenance << QByteArray() << Kind::Maintenance;
    QTest::newRow("runs, of another cluster") << *issueCertificate(
        {KeyType::Ed25519,
            {},
            {},
            {},
            {*IpAddress::parse(u"127.0.0.1")},
            kNotBefore,
            24h,
            false,
            true},
        m_otherOs) << m_otherOs.certificate << Kind::Stranger;
    QTest::newRow("ours, but refuses us") << m_server << m_otherOs.certificate << Kind::Stranger;
    QTest::newRow("nobody") << CertificateAndKey() << QByteArray() << Kind::Nobody;
}

void TestTalosClient::presence()
{
    QFETCH(CertificateAndKey, server);
    QFETCH(QByteArray, demanded);
    std::optional<ScriptedGrpcServer> machine;
    if (!server.certificate.isEmpty()) {
        machine.emplace(server, demanded, [](const QByteArray &, const QByteArray &) {
            return versionReply();
        });
    }
    const auto map = std::make_shared<ToLoopback>(machine ? machine->port() : 1);
    const auto presence = await(probeTalos({u"10.0.0.5"_s, kTalosApiPort}, access(), map, {}));
    QVERIFY(presence);
    QTEST(presence->kind, "kind");
    const bool isGood = presence->kind == TalosPresence::Kind::Running
        || presence->kind == TalosPresence::Kind::Maintenance;
    QCOMPARE(presence->trouble.has_value(), !isGood);
    QCOMPARE(presence->fingerprint.isEmpty(), presence->kind == TalosPresence::Kind::Nobody);
}

QTEST_GUILESS_MAIN(TestTalosClient)

} // namespace tst_talosclient

#include "tst_talosclient.moc"
