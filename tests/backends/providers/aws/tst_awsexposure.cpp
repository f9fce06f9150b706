// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/impactbasis.h"
#include "backends/lab/core/ec2/traffic.h"
#include "backends/opening/lab/furniture.h"
#include "tests/backends/git/person.h"
#include "tests/backends/providers/aws/awsstage.h"
#include "tests/support/files.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_awsexposure {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kTraefikFile = u"infrastructure/tazlab-cloud/controllers/traefik/traefik.yaml"_s;

/// A cloud cluster that serves page.example.org.
class WebStage : public AwsStage
{
public:
    WebStage()
        : AwsStage(small())
    {
        castle.gitops.workloads = GitRepository {
            u"ssh://git@example.org/workloads.git"_s, u"main"_s, u"clusters/tazlab"_s};
        castle.components.metallb
            = MetalLb {parsed<AddressRange>(u"192.168.1.240-192.168.1.250"_s)};
        castle.components.traefik = Traefik();
        castle.apps[u"page"_s] = {u"ghcr.io/tazlab/page:1"_s, u"page.example.org"_s};
    }

    [[nodiscard]] QString balancer() const { return region.balancers.first().dnsName; }
    [[nodiscard]] bool isReached() const
    {
        return universe.cloud.route(balancer(), 443).has_value();
    }
    [[nodiscard]] bool sendsProxyHeader() const
    {
        return lab::ec2::reach(region, parsed<IpAddress>(u"192.0.2.1"_s), balancer(), 443)
            ->hasProxyHeader;
    }

    [[nodiscard]] QString exposure()
    {
        const PlannedWorld planned = plan(Plan::Purpose::Deploy)->value();
        return impactOf(planned.plan, impactBasisOf(planned))
            .at(int(Impact::Topic::Exposure))
            .detail;
    }

    /// From now on, each call of the engine counts whether a visitor would be cut off.
    void watchTraffic()
    {
        arrived = [this](const QString &) { outages += isReached() ? 0 : 1; };
    }

    void pushTraefik(const QByteArray &manifest)
    {
        Person(open()->workloads->remote.url).change({{kTraefikFile, manifest}});
    }

    /// Returns the file as Castello wrote it.
    QByteArray removeProxyProtocolFromTraefik()
    {
        const QByteArray generated = Person(open()->workloads->remote.url)
                                         .run({u"show"_s, u"origin/main:"_s + kTraefikFile});
        pushTraefik(QByteArray(generated).replace("proxyProtocol", "forwardedHeaders"));
        universe.scheduler.advance(15min);
        return generated;
    }

    int outages = 0;
};

} // namespace

class TestAwsExposure : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void webAccessDecidesWhoReachesTheIngress()
    {
        WebStage stage;
        QCOMPARE(failureOf(stage), QString());
        const IpAddress stranger = parsed<IpAddress>(u"192.0.2.1"_s);
        QVERIFY(lab::ec2::reach(stage.region, stranger, stage.balancer(), 443)->hasProxyHeader);
        QVERIFY(!lab::ec2::reach(stage.region, stranger, stage.balancer(), 6443)->hasProxyHeader);
        stage.settings().webAccess = {parsed<Cidr>(u"203.0.113.0/24"_s)};
        CASTELLO_SAYS(stage.exposure(), u"Reachable only from 203.0.113.0/24: page.example.org");
        stage.watchTraffic();
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(stage.outages, 0);
        QVERIFY(!lab::ec2::reach(stage.region, stranger, stage.balancer(), 443));
        QVERIFY(isAtRest(stage));
    }

    void thePlanListsTheHostsOfTheUsersOwnManifests()
    {
        WebStage stage;
        stage.cloud.clear();
        QCOMPARE(failureOf(stage), QString());
        Person(stage.open()->workloads->remote.url)
            .change({{u"apps/tazlab/own.yaml"_s,
                         "{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: a}, "
                         "spec: {rules: [{host: longhorn.home.lan}]}}\n---\n"
                         "{apiVersion: traefik.io/v1alpha1, kind: IngressRoute, metadata: {name: "
                         "b}, spec: {routes: [{match: 'Host(`nas.lan`) && Path(`/x`)'}]}}\n---\n"
                         "{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: "
                         "{name: c}, spec: {hostnames: [wiki.lan]}}\n"},
                {u"apps/tazlab/kustomization.yaml"_s, "resources: [own.yaml]\n"}});
        stage.cloud = u"cloud"_s;
        stage.journal = u"at-cloud"_s;
        CASTELLO_SAYS(stage.exposure(),
            u"Reachable from the internet: longhorn.home.lan, nas.lan, page.example.org, wiki.lan");
    }

    /// As in a deployment of an earlier release: neither side has the PROXY protocol.
    void switchingTheProxyProtocolOnCutsNoTraffic()
    {
        WebStage stage;
        QCOMPARE(failureOf(stage), QString());
        const QByteArray generated = stage.removeProxyProtocolFromTraefik();
        QVERIFY(!stage.isReached());
        QCOMPARE(failureOf(stage), QString());
        QVERIFY(stage.isReached() && !stage.sendsProxyHeader());
        CASTELLO_SAYS(notesOf(stage), u"does not accept the PROXY protocol");
        QVERIFY(isAtRest(stage));

        stage.pushTraefik(generated);
        stage.castle.apps[u"page"_s].replicas = 2; // so that the deploy waits for Flux
        stage.watchTraffic();
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(stage.outages, 0);
        QVERIFY(stage.isReached() && stage.sendsProxyHeader());
        QVERIFY(isAtRest(stage));
    }

    void anElasticIpSurvivesARedeploy()
    {
        WebStage stage;
        const IpAddress address = parsed<IpAddress>(u"198.51.100.10"_s);
        stage.settings().elasticIps = {address};
        CASTELLO_SAYS(failureOf(stage), u"198.51.100.10 is not an Elastic IP of this account");
        QVERIFY(stage.inventory().isEmpty());
        QCOMPARE(stage.universe.cloud.furnish(furnitureFor(stage.open()->castle).aws), QString());
        for (int life = 0; life < 2; ++life) {
            QCOMPARE(failureOf(stage), QString());
            QVERIFY(stage.universe.cloud.route(address.toString(), 443));
            QVERIFY(!notesOf(stage).contains(u"elasticIps"));
            QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        }
        QCOMPARE(stage.region.elasticIps.size(), 1);
    }

    void machinesInSeveralZonesHaveZoneLabels()
    {
        AwsStage stage(small().workers(2));
        stage.settings().hosts = {u"a"_s, u"b"_s};
        QCOMPARE(failureOf(stage), QString());
        const ClusterPointer cluster = stage.plan(Plan::Purpose::Deploy)->value().cluster;
        for (const Machine &machine : cluster->machines) {
            QVERIFY(cluster->machineConfig(machine)->content.contains(
                "topology.kubernetes.io/zone: eu-central-1" + machine.host.host.toLatin1()));
        }
    }
};

QTEST_GUILESS_MAIN(TestAwsExposure)

} // namespace tst_awsexposure

#include "tst_awsexposure.moc"
