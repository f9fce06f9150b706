// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/archive/gzip.h"
#include "backends/lab/guests/machinecalls.h"
#include "backends/providers/aws/api/account.h"
#include "backends/providers/aws/api/balancers.h"
#include "backends/providers/aws/api/instances.h"
#include "backends/providers/aws/api/network.h"
#include "backends/providers/aws/api/permissions.h"
#include "backends/providers/aws/api/securitygroups.h"
#include "backends/providers/aws/awsprovider.h"
#include "tests/backends/engine/guestwire.h"
#include "tests/backends/providers/aws/awsstage.h"
#include "tests/conformance/moto/motoserver.h"

#include <QTest>
#include <QUrlQuery>

namespace tst_motolife {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Asks moto at once, so that no virtual time passes meanwhile.
class Relay : public HttpTransport
{
public:
    using Handler = std::function<Result<HttpResponse>(const HttpRequest &)>;

    Relay(SocketAddress server, GuestWirePointer wire, Handler handler)
        : m_server(std::move(server))
        , m_wire(std::move(wire))
        , m_handler(std::move(handler))
    { }

    [[nodiscard]] SocketAddress endpoint() const override { return m_server; }
    [[nodiscard]] Async<HttpResponse> send(
        HttpRequest request, std::chrono::milliseconds, std::stop_token stop) const override
    {
        const QString call = u"AWS "_s + formOf(request).queryItemValue(u"Action"_s);
        return carry<HttpResponse>(
            m_wire,
            call,
            Effect::Changes,
            [handler = m_handler, request] { return handler(request); },
            stop);
    }

    static QUrlQuery formOf(const HttpRequest &request)
    {
        return QUrlQuery(QString::fromLatin1(request.body.value_or(QByteArray())));
    }

private:
    SocketAddress m_server;
    GuestWirePointer m_wire;
    Handler m_handler;
};

/// The lab's Talos runs in whatever instances moto says are running.
class MotoStage : public Stage
{
public:
    MotoStage(const MotoServer &moto, aws::AccessKeys account)
        : Stage(CastleBuilder().withCloud().castle())
        , m_moto(moto)
        , m_keys(std::move(account))
    {
        cloud = u"cloud"_s;
    }

    /// What moto holds, as it lists it to anybody.
    QStringList state() override
    {
        const aws::Client client = m_moto.client(m_keys);
        QStringList lines;
        const auto list = [&lines](const auto &things, const auto &describe) {
            for (const auto &thing : things.value()) {
                lines << describe(thing);
            }
        };
        const auto plain = [](const auto &it) {
            return QString(it.id.text + u' ' + it.tags.values().join(u' '));
        };
        list(await(aws::vpcs(client, {}, {})), plain);
        list(await(aws::subnets(client, {}, {})), plain);
        list(await(aws::gateways(client, {}, {})), plain);
        list(await(aws::securityGroups(client, {}, {})), plain);
        list(await(aws::volumes(client, {}, {})), plain);
        list(await(aws::balancers(client, {})),
            [](const auto &it) { return u"balancer "_s + it.name; });
        list(await(aws::targetGroups(client, {})),
            [](const auto &it) { return u"targets "_s + it.name; });
        list(await(aws::instances(client, {}, {})), [](const aws::Instance &it) {
            return it.state == aws::InstanceState::Terminated
                ? QString()
                : u"instance %1 %2"_s.arg(it.instanceType).arg(int(it.state));
        });
        lines.removeAll(QString());
        lines.sort();
        return lines;
    }

private:
    void connect(const std::shared_ptr<Site> &site, GuestWire &wire) override
    {
        wire.route = [this](const SocketAddress &dialled) {
            const auto api = std::ranges::find(
                universe.guests.endpoints(), lab::Endpoint::Kind::Kubernetes, &lab::Endpoint::kind);
            return dialled.host.contains(u".elb.") && api != universe.guests.endpoints().end()
                ? SocketAddress {api->address.toString(), dialled.port}
                : dialled;
        };
        const auto transport = m_moto.transport();
        const auto relay = std::make_shared<const Relay>(transport->endpoint(),
            std::make_shared<GuestWire>(wire),
            [this, transport](const HttpRequest &request) {
                auto answer = await(transport->send(request, 2min, {}));
                follow(Relay::formOf(request));
                return answer;
            });
        const auto client
            = aws::Client::create({MotoServer::kRegion, aws::fixedKeys(m_keys), site->clock},
                [&relay](const SocketAddress &) { return relay; });
        site->providers.insert(cloud, makeAws(client.value(), site->castle, site->clock));
    }

    void follow(const QUrlQuery &form)
    {
        const QString action = form.queryItemValue(u"Action"_s);
        if (!action.endsWith(u"Instances") || action == u"DescribeInstances") {
            return;
        }
        const auto all = await(aws::instances(m_moto.client(m_keys), {}, {})).value();
        for (const aws::Instance &instance : all) {
            if (!m_instances.contains(instance.id.text)) {
                m_instances << instance.id.text;
            }
            const int vmid = int(m_instances.indexOf(instance.id.text));
            const lab::TalosMachine *known = universe.guests.machine(vmid);
            if (instance.state == aws::InstanceState::Terminated) {
                universe.guests.destroyed(vmid);
            } else if (instance.state != aws::InstanceState::Running) {
                universe.guests.poweredOff(vmid);
            } else if (!known || known->stage() == lab::TalosMachine::Stage::Off) {
                boot(vmid,
                    instance,
                    QByteArray::fromBase64(
                        form.queryItemValue(u"UserData"_s, QUrl::FullyDecoded).toLatin1()));
            }
        }
    }

    void boot(int vmid, const aws::Instance &instance, const QByteArray &userData)
    {
        lab::GuestHardware hardware;
        hardware.vmid = vmid;
        hardware.smbiosUuid = QUuid::createUuidV5({}, instance.id.text);
        hardware.interfaces = {{{}, instance.privateAddress, 24, {}}};
        hardware.publicAddress = instance.publicAddress;
        hardware.memory = Mebibytes::fromGibibytes(8);
        for (qsizetype i = 0; i < instance.volumes.size(); ++i) {
            hardware.disks.insert(u"scsi%1"_s.arg(i), Mebibytes::fromGibibytes(i == 0 ? 40 : 100));
        }
        lab::TalosMachine &machine
            = universe.guests.start(hardware, {castle.versions.talos, u"aws"_s, {}, {}});
        if (const auto config = gunzipped(userData, 1 << 20); config && !machine.disk().config) {
            QVERIFY(lab::applyConfiguration(machine, *config, lab::ApplyMode::Auto, false));
        }
    }

    const MotoServer &m_moto;
    aws::AccessKeys m_keys;
    QStringList m_instances;
};

} // namespace

class TestMotoLife : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// With the rights of `castello provider policy` and no others; each run is killed twice.
    void aCastleLivesThroughTenKillsAndLeavesNothing()
    {
        if (MotoServer::program().isEmpty()) {
            QSKIP("needs moto_server on the PATH: pip install 'moto[server]'");
        }
        MotoServer moto;
        QVERIFY(moto.start());
        const auto keys = moto.addUser(u"builder"_s, aws::neededPermissions());
        moto.checkRights();
        const aws::Tags foreign {{u"Name"_s, u"tazlab-cloud"_s}};
        QVERIFY(await(
            aws::createVpc(moto.client(keys), parsed<Cidr>(u"192.168.1.0/24"_s), foreign, {})));
        QVERIFY(await(aws::createGateway(moto.client(keys), foreign, {})));
        MotoStage stage(moto, keys);
        const QStringList before = stage.state();
        QList<qsizetype> machines;
        for (const Chapter &chapter : wholeLife()) {
            chapter.edit(stage.castle);
            for (int kill = 0; kill < 2; ++kill) { // right after its first change, wherever that is
                std::stop_source stop;
                stage.arrived = [&](const QString &call) {
                    static const QRegularExpression change(
                        u" (Create|Run|Stop|Start|Modify|Terminate|Delete|Reset|PATCH)"_s);
                    if (call.contains(change)) {
                        stop.request_stop();
                    }
                };
                std::ignore = stage.run(chapter.purpose, stop.get_token());
                stage.arrived = {};
                QVERIFY2(stop.stop_requested(), qPrintable(chapter.name));
            }
            QCOMPARE(chapter.name + failureOf(stage, chapter.purpose), chapter.name);
            QVERIFY2(isAtRest(stage, chapter.purpose), qPrintable(chapter.name));
            machines << stage.state().filter(u"instance "_s).size();
        }
        QCOMPARE(machines, (QList<qsizetype> {6, 7, 7, 6, 0}));
        QCOMPARE(stage.state(), before);
    }
};

QTEST_GUILESS_MAIN(TestMotoLife)

} // namespace tst_motolife

#include "tst_motolife.moc"
