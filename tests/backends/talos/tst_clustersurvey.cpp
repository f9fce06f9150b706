// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/pki/pki.h"
#include "backends/talos/clustersurvey.h"
#include "tests/backends/talos/scriptedreplies.h"
#include "tests/support/await.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_clustersurvey {

using namespace castello;
using namespace castello::test;
using namespace std::chrono_literals;

namespace {

/// Only the addresses that it knows lead anywhere.
class PortsByHost : public AddressMap
{
public:
    explicit PortsByHost(QMap<QString, quint16> ports)
        : m_ports(std::move(ports))
    { }
    Async<SocketAddress> resolve(SocketAddress address, std::stop_token) const override
    {
        if (!m_ports.contains(address.host)) {
            co_return failure(ErrorCode::Unreachable, u"nobody is there"_s);
        }
        co_return SocketAddress {u"127.0.0.1"_s, m_ports.value(address.host)};
    }

private:
    QMap<QString, quint16> m_ports;
};

/// The keys are those of Talos v1.14 pkg/machinery/resources.
GrpcReply answerAs(const QString &name, const QByteArray &method, const QByteArray &request)
{
    if (method.endsWith("/Version")) {
        return versionReply();
    }
    const QString type
        = QString::fromStdString(messageOf<::cosi::resource::ListRequest>(request).type())
              .section(u'.', 0, 0);
    if (method.endsWith("/Get")) { // the config as older releases serve it
        return getReply(type == u"SystemDisks" ? u"diskID: sda"_s
                                               : u"machine: {type: worker}\n---\nkind: A\n"_s);
    }
    const QMap<QString, QList<std::pair<QString, QString>>> lists {
        {u"HostnameStatuses"_s, {{u"hostname"_s, u"hostname: "_s + name}}},
        {u"Members"_s,
            {{u"oak"_s, u"{hostname: oak.lan, addresses: [10.0.0.5]}"_s},
                {u"elm"_s, u"{hostname: elm.lan, addresses: [10.0.0.5, 10.0.0.6]}"_s},
                {u"ash"_s, u"{hostname: ash.lan, addresses: [10.0.0.7]}"_s}}},
        {u"RouteStatuses"_s,
            {{u"a"_s, u"{dst: 10.244.1.0/24, gateway: 10.244.1.0, table: main}"_s},
                {u"b"_s, u"{dst: '', gateway: 10.0.0.1, table: main}"_s}}},
        {u"Processors"_s, {{u"a"_s, u"coreCount: 2"_s}, {u"b"_s, u"coreCount: 2"_s}}},
        {u"MemoryModules"_s, {{u"a"_s, u"sizeMiB: 16384"_s}, {u"b"_s, u"sizeMiB: 4096"_s}}},
        {u"Disks"_s,
            {{u"loop0"_s, u"{size: 4096, readonly: true}"_s},
                {u"sda"_s, u"{size: 42949672960, transport: virtio}"_s},
                {u"sdb"_s, u"{size: 1073741824, transport: virtio}"_s},
                {u"sdc"_s, u"{size: 2147483648, transport: iscsi}"_s}}},
        {u"ExtensionStatuses"_s,
            {{u"0"_s, u"metadata: {name: i915}"_s}, {u"1"_s, u"metadata: {name: schematic}"_s}}}};
    return listReply(lists.value(type));
}

} // namespace

class TestClusterSurvey : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        const QDateTime now = QDateTime::currentDateTimeUtc().addSecs(-60);
        m_os = *createAuthority({KeyType::Ed25519, {u"talos"_s}, {}, {}, {}, now});
        CertificateProfile server {
            KeyType::Ed25519, {}, {}, {}, {*IpAddress::parse(u"127.0.0.1")}, now};
        server.isServer = true;
        m_server = *issueCertificate(server, m_os);
        CertificateProfile profile {KeyType::Ed25519, {u"os:admin"_s}, {}, {}, {}, now};
        profile.isClient = true;
        const CertificateAndKey admin = *issueCertificate(profile, m_os);
        m_talosconfig = Secret(
            "context: a\ncontexts:\n  a:\n    endpoints: ['10.0.0.5:50000', 10.0.0.5]\n    ca: "
            + m_os.certificate.toBase64() + "\n    crt: " + admin.certificate.toBase64()
            + "\n    key: " + admin.key.reveal().toByteArray().toBase64());
    }

    void asksEveryMemberOnceAndNamesTheSilent()
    {
        const auto oak = running(std::bind_front(answerAs, u"oak"_s));
        const auto elm = running(std::bind_front(answerAs, u"elm"_s));
        const auto survey = await(surveyCluster(m_talosconfig,
            std::make_shared<PortsByHost>(
                QMap<QString, quint16> {{u"10.0.0.5"_s, oak.port()}, {u"10.0.0.6"_s, elm.port()}}),
            {}));
        QVERIFY2(survey, survey ? "" : qPrintable(survey.error().toString()));
        QCOMPARE(survey->machines.size(), 2);
        const LivingMachine &second = survey->machines.last();
        QCOMPARE(second.hostname, u"elm"_s);
        QCOMPARE(second.askedAt, u"10.0.0.6"_s);
        QCOMPARE(second.gateway->toString(), u"10.0.0.1"_s);
        QCOMPARE(second.cores, 4);
        QCOMPARE(second.memory, Mebibytes::fromGibibytes(20));
        QCOMPARE(second.systemDisk, Mebibytes::fromGibibytes(40));
        QCOMPARE(second.dataDisks, QList {Mebibytes::fromGibibytes(1)});
        QCOMPARE(second.extensions, QStringList {u"i915"_s});
        QVERIFY(second.config.reveal().endsWith("kind: A\n"));
        QCOMPARE(survey->notes.size(), 1);
        CASTELLO_SAYS(survey->notes.first().toString(), u"ash: does not respond");
    }

    void saysWhichRoleItTakes()
    {
        const auto server = running([](const QByteArray &method, const QByteArray &) {
            return method.endsWith("/Version") ? versionReply()
                                               : GrpcReply {{}, 7, "not authorized"};
        });
        const auto survey = await(surveyCluster(m_talosconfig, only(server), {}));
        QCOMPARE(survey.error().code, ErrorCode::PermissionDenied);
        CASTELLO_SAYS(survey.error().message, u"os:admin");
    }

    void timesOutAndIsCancelled()
    {
        const auto server
            = running([](const QByteArray &, const QByteArray &) { return noAnswer(); });
        const ErrorCode late
            = await(surveyCluster(m_talosconfig, only(server), {}, {200ms, 200ms})).error().code;
        QVERIFY(late == ErrorCode::Timeout || late == ErrorCode::Unreachable);
        std::stop_source stop;
        auto asking = surveyCluster(m_talosconfig, only(server), stop.get_token());
        stop.request_stop();
        QCOMPARE(await(std::move(asking)).error().code, ErrorCode::Cancelled);
    }

    void refusesWhatIsNoTalosconfig()
    {
        const auto survey = await(surveyCluster(Secret("key: [HIDDEN"), nullptr, {}));
        QCOMPARE(survey.error().code, ErrorCode::InvalidInput);
        QVERIFY(!survey.error().toString().contains(u"HIDDEN"));
    }

private:
    [[nodiscard]] ScriptedGrpcServer running(ScriptedGrpcServer::Script script) const
    {
        return {m_server, m_os.certificate, std::move(script)};
    }
    static std::shared_ptr<const AddressMap> only(const ScriptedGrpcServer &server)
    {
        return std::make_shared<PortsByHost>(
            QMap<QString, quint16> {{u"10.0.0.5"_s, server.port()}});
    }

    CertificateAndKey m_os;
    CertificateAndKey m_server;
    Secret m_talosconfig;
};

QTEST_GUILESS_MAIN(TestClusterSurvey)

} // namespace tst_clustersurvey

#include "tst_clustersurvey.moc"
