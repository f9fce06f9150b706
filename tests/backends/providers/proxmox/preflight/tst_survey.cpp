// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What a server offers to somebody who connects to it, from the lab's Proxmox in virtual time.
#include "backends/engine/core/site.h"
#include "backends/engine/preflight/preflight.h"
#include "backends/providers/proxmox/preflight/grants.h"
#include "backends/providers/proxmox/preflight/survey.h"
#include "backends/secrets/keystores/environmentkeystore.h"
#include "tests/backends/lab/core/labbench.h"
#include "tests/support/await.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/labtransport.h"
#include "tests/support/proxmoxover.h"

#include <QTest>

namespace tst_survey {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestSurvey : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void seesWhatThereIs();
    void aTokenWithoutRightsSeesHostsOnly();
    void theCommandsGiveWhatIsMissing();
    void usesAVnetOfAnotherZone();
    void onlyChosenHostsAreJudged();
    void aHostThatCannotBeAskedIsATrouble();
    void refused();
    void timesOut();
    void cancels();
    void offersWhatAllHostsHave();
    void slowAnswersAreNoWrongClock();

private:
    [[nodiscard]] std::shared_ptr<const ProxmoxClient> client(const QByteArray &token)
    {
        ProxmoxConnection connection;
        connection.credentials = Secret(token);
        return std::make_shared<const ProxmoxClient>(
            *ProxmoxClient::create({}, connection, std::make_shared<const LabTransport>(m_wire)));
    }
    [[nodiscard]] Result<ProviderSurvey> survey(
        const QByteArray &token = "castello@pve!app=secret", const std::stop_token &stop = {})
    {
        return runInVirtualTime(m_bench->scheduler, surveyProvider(client(token), stop))
            .value_or(std::unexpected(Error {ErrorCode::Unexpected, u"never ended"_s, {}, {}}));
    }

    std::unique_ptr<LabBench> m_bench;
    std::shared_ptr<LabTransport::Wire> m_wire;
    bool m_isSlow = false;
};

namespace {

/// No address leads anywhere.
class Nowhere : public AddressMap
{
public:
    [[nodiscard]] Async<SocketAddress> resolve(SocketAddress, std::stop_token) const override
    {
        co_return failure(ErrorCode::Unreachable, u"nowhere"_s);
    }
};

ProxmoxSettings choice()
{
    ProxmoxSettings provider;
    provider.pool = u"tazlab"_s;
    provider.diskStorage = u"vmdata"_s;
    provider.imageStorage = u"local"_s;
    provider.bridges = {{u"lan"_s, u"vmbr0"_s}};
    provider.hosts = {u"pve1"_s};
    return provider;
}

} // namespace

void TestSurvey::init()
{
    m_bench = std::make_unique<LabBench>();
    m_bench->world.hosts[u"pve1"_s].cpuCount = 8;
    m_bench->world.certificates = {QJsonObject {
        {u"filename"_s, u"pve-root-ca.pem"_s}, {u"pem"_s, u"-----BEGIN CERTIFICATE-----"_s}}};
    m_wire = std::make_shared<LabTransport::Wire>(LabTransport::Wire {m_bench->scheduler,
        m_bench->api,
        [] { return 5ms; },
        [](const HttpRequest &) { return Fate::Answered; },
        [](const HttpRequest &) {}});
}

void TestSurvey::seesWhatThereIs()
{
    const auto seen = survey();
    QVERIFY2(seen.has_value(), qPrintable(seen ? QString() : seen.error().toString()));
    QCOMPARE(seen->view.token, u"castello@pve!app"_s);
    QCOMPARE(seen->view.release.release, u"9.2"_s);
    QCOMPARE(seen->view.hosts.size(), 1);
    QCOMPARE(seen->view.hosts.first().cores, 8);
    QCOMPARE(seen->view.bridges.value(u"pve1"_s), QStringList {u"vmbr0"_s});
    QCOMPARE(seen->view.storages.value(u"pve1"_s).size(), 2);
    QCOMPARE(seen->pools, QStringList {u"tazlab"_s});
    QCOMPARE(seen->authority, "-----BEGIN CERTIFICATE-----"_ba);
    QVERIFY(seen->view.troubles.isEmpty());
    const auto findings = judgeProvider(u"home"_s, choice(), {u"pve1"_s}, seen->view);
    QVERIFY2(
        findings.isEmpty(), qPrintable(findings.isEmpty() ? QString() : findings.first().summary));
}

void TestSurvey::aTokenWithoutRightsSeesHostsOnly()
{
    const auto seen = survey("castello@pve!none=secret");
    QVERIFY2(seen.has_value(), qPrintable(seen ? QString() : seen.error().toString()));
    QVERIFY(seen->view.permissions.isEmpty());
    QCOMPARE(seen->view.hosts.size(), 1);
    QCOMPARE(seen->view.hosts.first().cores, 0);
    QVERIFY(seen->pools.isEmpty());
    QVERIFY(commonStorages(seen->view, {u"pve1"_s}).isEmpty());
    const auto findings = judgeProvider(u"home"_s, choice(), {u"pve1"_s}, seen->view);
    QCOMPARE(findings.size(), 1); // not also everything that it cannot see
    QCOMPARE(findings.first().rule, u"preflight-rights"_s);
    QVERIFY(findings.first().detail.contains("pveum acl modify"_L1));
}

void TestSurvey::theCommandsGiveWhatIsMissing()
{
    const QList<RequiredRight> required = requiredRights(choice(), {u"pve1"_s});
    const auto before = survey("castello@pve!none=secret");
    QVERIFY(before.has_value());
    QCOMPARE(missingRights(required, before->view.permissions), required);
    const QStringList setup = setupCommands(choice(), {u"pve1"_s}, u"castello@pve!none"_s);
    QCOMPARE(setup.first(), u"pveum pool add tazlab"_s);
    QCOMPARE(setup.at(1), u"pveum user add castello@pve"_s);
    QCOMPARE(setup.at(2), u"pveum user token add castello@pve none"_s);
    QCOMPARE(setup.mid(3), grantCommands(required, u"castello@pve!none"_s));
    for (const RequiredRight &right : required) { // what they do
        m_bench->world.access.grant({u"castello@pve"_s, {}}, right.path, right.privileges);
        m_bench->world.access.grant({u"castello@pve"_s, u"none"_s}, right.path, right.privileges);
    }
    const auto after = survey("castello@pve!none=secret");
    QVERIFY(after.has_value());
    QVERIFY(missingRights(required, after->view.permissions).isEmpty());
    QVERIFY(judgeProvider(u"home"_s, choice(), {u"pve1"_s}, after->view).isEmpty());
}

void TestSurvey::usesAVnetOfAnotherZone()
{
    m_bench->world.hosts[u"pve1"_s].bridges << u"blue"_s;
    m_bench->world.vnets = {{u"blue"_s, u"office"_s}};
    const auto grant = [this](const QStringList &privileges) {
        for (const lab::Identity &who :
            {lab::Identity {u"castello@pve"_s, {}}, lab::Identity {u"castello@pve"_s, u"app"_s}}) {
            m_bench->world.access.grant(who, u"/sdn/zones/office"_s, privileges);
        }
    };
    ProxmoxSettings provider = choice();
    provider.bridges = {{u"lan"_s, u"blue"_s}};
    const auto judge = [&](const ProviderView &view) {
        return judgeProvider(u"home"_s, provider, {u"pve1"_s}, view);
    };
    grant({u"SDN.Use"_s}); // its zone is not told then
    const auto used = survey();
    QVERIFY(used.has_value());
    QVERIFY(used->view.bridges.value(u"pve1"_s).contains(u"blue"_s));
    QVERIFY(judge(used->view).isEmpty());
    grant({u"SDN.Audit"_s});
    const auto audited = survey();
    QVERIFY(audited.has_value());
    QCOMPARE(audited->view.vnets.value(u"blue"_s), u"office"_s);
}

void TestSurvey::onlyChosenHostsAreJudged()
{
    m_bench->world.hosts[u"pve2"_s] = m_bench->world.hosts[u"pve1"_s];
    m_bench->world.hosts[u"pve2"_s].name = u"pve2"_s;
    m_bench->world.hosts[u"pve2"_s].bridges = {u"vmbr9"_s};
    m_bench->world.hosts[u"pve2"_s].storages.remove(u"vmdata"_s);
    const auto seen = survey();
    QVERIFY(seen.has_value());
    QCOMPARE(seen->view.hosts.size(), 2);
    QVERIFY(judgeProvider(u"home"_s, choice(), {u"pve1"_s}, seen->view).isEmpty());
    const auto both = judgeProvider(u"home"_s, choice(), {u"pve1"_s, u"pve2"_s}, seen->view);
    QVERIFY(both.size() >= 2);
    QVERIFY(judgeProvider(u"home"_s, choice(), {}, seen->view).isEmpty()); // none is chosen yet
}

void TestSurvey::aHostThatCannotBeAskedIsATrouble()
{
    m_wire->fate = [](const HttpRequest &request) {
        return request.target.contains("/storage") ? Fate::NeverSent : Fate::Answered;
    };
    const auto seen = survey();
    QVERIFY(seen.has_value());
    QCOMPARE(seen->view.troubles.keys(), QStringList {u"pve1"_s});
    const auto findings = judgeProvider(u"home"_s, choice(), {u"pve1"_s}, seen->view);
    QVERIFY(!findings.isEmpty());
    QCOMPARE(findings.first().rule, u"preflight-host"_s);
}

void TestSurvey::refused()
{
    const auto before = m_bench->scheduler.now();
    QCOMPARE(codeOf(survey("castello@pve!app=wrong")), ErrorCode::PermissionDenied);
    QVERIFY(m_bench->scheduler.now() - before < 4s); // the refusal comes late, but once
}

void TestSurvey::timesOut()
{
    m_wire->fate = [](const HttpRequest &) { return Fate::RequestLost; };
    QCOMPARE(codeOf(survey()), ErrorCode::Unreachable);
}

void TestSurvey::cancels()
{
    std::stop_source source;
    m_wire->arrived = [&source](const HttpRequest &request) {
        if (request.target.contains("/storage")) {
            source.request_stop();
        }
    };
    QCOMPARE(codeOf(survey("castello@pve!app=secret", source.get_token())), ErrorCode::Cancelled);
}

void TestSurvey::offersWhatAllHostsHave()
{
    const auto storage = [](const QString &name, qint64 free) {
        return ProxmoxStorage {name, u"dir"_s, {u"images"_s}, true, free, 100};
    };
    ProviderView view;
    view.storages = {{u"a"_s, {storage(u"z"_s, 9), storage(u"only-a"_s, 9), storage(u"b"_s, 9)}},
        {u"b"_s, {storage(u"b"_s, 9), storage(u"z"_s, 4)}}};
    view.bridges = {{u"a"_s, {u"vmbr1"_s, u"vmbr0"_s}}, {u"b"_s, {u"vmbr0"_s}}};
    const QList<ProxmoxStorage> common = commonStorages(view, {u"a"_s, u"b"_s});
    QCOMPARE(common.size(), 2);
    QCOMPARE(common.last().name, u"z"_s);
    QCOMPARE(common.last().availableBytes, 4); // on the host that has least
    QCOMPARE(commonBridges(view, {u"a"_s, u"b"_s}), QStringList {u"vmbr0"_s});
    QCOMPARE(commonBridges(view, {u"a"_s}), (QStringList {u"vmbr0"_s, u"vmbr1"_s}));
    QVERIFY(commonBridges(view, {}).isEmpty());
    QVERIFY(commonStorages(view, {}).isEmpty());
}

void TestSurvey::slowAnswersAreNoWrongClock()
{
    // Each list takes 50 s, and four are asked for at a time.
    m_wire->delay = [this] { return m_isSlow ? 50s : 5ms; };
    m_wire->arrived
        = [this](const HttpRequest &request) { m_isSlow = !request.target.endsWith("/version"); };
    auto site = std::make_shared<Site>();
    site->castle = CastleBuilder().controlPlanes(1).workers(0).castle();
    site->castle.groups.first().hosts = {{u"home"_s, u"pve1"_s}};
    site->clock = std::make_shared<VirtualClock>(m_bench->scheduler);
    site->addresses = std::make_shared<Nowhere>();
    site->keys = std::make_shared<EnvironmentKeyStore>();
    site->providers.insert(u"home"_s,
        proxmoxOver(std::make_shared<const LabTransport>(m_wire), site->castle, site->clock));
    Plan plan;
    Step step;
    step.kind = StepKind::CreateVm;
    step.machine = machinesOf(site->castle).first().id;
    plan.steps.append(step);
    const auto begin = m_bench->scheduler.now();
    const auto findings = runInVirtualTime(
        m_bench->scheduler, preflight(std::make_shared<Cluster>(site), plan, {}));
    QVERIFY(findings && *findings);
    QVERIFY(m_bench->scheduler.now() - begin > 100s);
    for (const Diagnostic &finding : **findings) {
        QVERIFY2(finding.rule != "preflight-clock"_L1, qPrintable(finding.summary));
    }
}

QTEST_GUILESS_MAIN(TestSurvey)

} // namespace tst_survey

#include "tst_survey.moc"
