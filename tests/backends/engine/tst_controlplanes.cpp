// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// A change that breaks the API server reaches one control plane at most, and can be undone.
// The faults were seen on Talos v1.13.9.

#include "backends/engine/health/logreader.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/operations/operations.h"
#include "backends/engine/operations/recovery.h"
#include "backends/engine/preflight/addresscheck.h"
#include "backends/engine/upkeep/upkeep.h"
#include "backends/lab/core/operations/outage.h"
#include "backends/lab/core/operations/vmpower.h"
#include "model/generate/talos/castlesettings.h"
#include "model/generate/talos/tokenissuer.h"
#include "model/plan/plandraft.h"
#include "tests/backends/engine/hardware/smallcluster.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/backends/engine/moment.h"
#include "tests/support/await.h"
#include "tests/support/loopback.h"
#include "tests/support/says.h"

#include <QRegularExpression>
#include <QTest>

namespace tst_controlplanes {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

Castle plainCastle(int controlPlanes, int workers = 0)
{
    Castle castle
        = CastleBuilder().controlPlanes(controlPlanes).workers(workers).withoutLonghorn().castle();
    castle.gitops = {};
    return castle;
}

/// One control plane whose API server crashes, with a healthy etcd.
struct BrokenStage : LivingStage
{
    BrokenStage()
        : LivingStage(plainCastle(1))
    {
        castle.cluster.patches = {crashingApiServerPatch()};
        failure = deployFailure(*this);
        universe.scheduler.advance(1min);
    }

    QString failure;
};

Result<KeptEtcd> takeSnapshot(Stage &stage)
{
    const ClusterPointer cluster = finish(stage, observe(stage.open(), {}, {})).value();
    return finish(stage, backUpEtcd(cluster, {}, [](const QString &, qint64) { }, {}));
}

QString explanations(const HealthReport &report)
{
    QStringList lines;
    for (const HealthItem &item : report.items) {
        if (item.needsAttention()) {
            lines << item.name + u": "_s + explanationOf(item).join(u' ');
        }
    }
    return lines.join(u'\n');
}

} // namespace

class TestControlPlanes : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aNewControlPlaneIsReadyOnlyWithItsApiServer()
    {
        Castle castle = smallCastle();
        CastleStage stage(castle);
        QCOMPARE(deployFailure(stage), QString());
        stage.castle.groups.first().count = 3;
        stage.universe.guests.troubles = {{u"controlplane-3"_s,
            u"kube-apiserver"_s,
            u"CrashLoopBackOff"_s,
            u"exec format error"_s}};
        CASTELLO_SAYS(deployFailure(stage), u"the control plane on controlplane-3 is not stable");
    }
    void aBadPatchStopsAtTheFirstControlPlane()
    {
        LivingStage stage(plainCastle(3));
        stage.castle.cluster.patches = {crashingApiServerPatch()};
        CASTELLO_SAYS(deployFailure(stage), u"unknown flag: --insecure-port");
        stage.universe.scheduler.advance(5min);
        QCOMPARE(countApiServers(stage), 2);

        CASTELLO_SAYS(deployFailure(stage), u"unknown flag: --insecure-port"); // a second attempt
        stage.universe.scheduler.advance(5min);
        QCOMPARE(countApiServers(stage), 2);

        stage.castle.cluster.patches.clear();
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(countApiServers(stage), 3);
    }

    void aBadPatchDoesNotSpreadAfterAKilledDeploy()
    {
        LivingStage stage(plainCastle(3));
        stage.castle.cluster.patches = {crashingApiServerPatch()};
        {
            Moment moment(stage, Blow::DeathBeforeCall, 0, StepKind::AwaitControlPlane);
            (void)stage.run(Plan::Purpose::Deploy, moment.stop());
            QVERIFY(moment.hasCome());
            moment.settle();
        }
        CASTELLO_SAYS(deployFailure(stage), u"unknown flag");
        stage.universe.scheduler.advance(5min);
        QCOMPARE(countApiServers(stage), 2);
    }

    void recreatingControlPlanesEndsWithRunningApiServers()
    {
        LivingStage stage(plainCastle(3));
        stage.castle.groups.first().addresses
            = {{u"lan"_s, parsed<AddressRange>(u"192.168.1.201-192.168.1.204"_s)}};
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(countApiServers(stage), 3);
    }

    void removingThePatchRepairsAClusterWithoutApiServer()
    {
        BrokenStage stage;
        CASTELLO_SAYS(stage.failure, u"unknown flag: --insecure-port");
        QCOMPARE(countApiServers(stage), 0);
        stage.castle.cluster.patches.clear();
        QCOMPARE(
            finish(stage, planAndCheck(stage.open(), Plan::Purpose::Deploy, {})).value().findings,
            {});
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(countApiServers(stage), 1);
        QCOMPARE(stage.universe.guests.bootstrapCount(), 1);
    }

    void aFirstDeployNamesTheCrashingApiServerAndCanBeResumed()
    {
        CastleStage stage(plainCastle(1));
        stage.castle.cluster.patches = {crashingApiServerPatch()};
        CASTELLO_SAYS(deployFailure(stage), u"unknown flag: --insecure-port");
        stage.castle.cluster.patches.clear();
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.universe.guests.bootstrapCount(), 1);
    }

    void aResumedDeployAcceptsAResponseAtItsOwnVip()
    {
        CastleStage stage(plainCastle(1));
        QTcpServer listener;
        QVERIFY(listener.listen(QHostAddress::LocalHost));
        Plan plan;
        plan.steps = {makeStep(StepKind::Bootstrap, u"controlplane-1"_s)};
        const auto isVipRefused = [&] {
            const auto site = stage.open();
            site->addresses = std::make_shared<ToLoopback>(listener.serverPort());
            const ClusterPointer cluster = finish(stage, observe(site, {}, {})).value();
            const QList<Diagnostic> findings = await(checkAddresses(cluster, plan, {})).value();
            return std::ranges::contains(findings, u"cluster.endpoint.vip"_s, &Diagnostic::subject);
        };
        QVERIFY(isVipRefused());
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(!isVipRefused());
    }

    void aRestartEndsWithARunningApiServer()
    {
        LivingStage stage(plainCastle(3));
        const Operation restart {Operation::Kind::Restart, u"controlplane-1"_s};
        const OperationPlan told = stage.wait(planOperation(stage.open(), restart, {})).value();
        QVERIFY(
            stage.wait(performOperation(stage.open(), restart, told, [](const QString &) { }, {})));
        QCOMPARE(countApiServers(stage), 3);
    }

    void etcdIsSeenWithoutApiServer()
    {
        BrokenStage stage;
        const auto kept = takeSnapshot(stage);
        QVERIFY(kept);
        const auto proposed = stage.wait(proposeRecovery(stage.open(), kept->backup.path, {}));
        QCOMPARE(codeOf(proposed), ErrorCode::Conflict);
    }

    void silenceIsNoEvidenceOfALostQuorum_data()
    {
        QTest::addColumn<QString>("lostCalls");
        QTest::newRow("the member list") << u"EtcdMemberList"_s;
        QTest::newRow("every question about etcd") << u"Etcd|ServiceList"_s;
        QTest::newRow("every call of Talos") << u"^192\\.168\\."_s;
    }

    void silenceIsNoEvidenceOfALostQuorum()
    {
        QFETCH(const QString, lostCalls);
        LivingStage stage(plainCastle(3));
        const QString snapshot = takeSnapshot(stage).value().backup.path;
        stage.fate = [pattern = QRegularExpression(lostCalls)](const QString &call) {
            return call.contains(pattern) ? Fate::RequestLost : Fate::Answered;
        };
        QCOMPARE(
            codeOf(stage.wait(proposeRecovery(stage.open(), snapshot, {}))), ErrorCode::Conflict);
    }

    void healthNamesTheCrashingApiServer()
    {
        CastleStage stage(plainCastle(1));
        stage.castle.cluster.patches = {crashingApiServerPatch()};
        QVERIFY(!deployFailure(stage).isEmpty());
        const LookoutPointer lookout = finish(stage, inspect(stage.open(), {})).value();
        const QString told = explanations(finish(stage, firstNews(lookout, {})).value().report);
        CASTELLO_SAYS(told, u"Message: Error: unknown flag");
        CASTELLO_SAYS(told, u"does not serve the Kubernetes API");
    }

    void logsComeFromTheRunningContainer()
    {
        LivingStage stage(plainCastle(1));
        stage.lookOnce();
        const auto lastLine = [&stage](bool isPrevious) {
            QString last;
            const LogListener listener {[&last](const QStringList &lines) { last = lines.last(); },
                [](const std::optional<Error> &) {}};
            const LogOrder order {
                .source = findLog(stage.lookout->seen, u"controlplane-1/kube-scheduler"_s).value(),
                .tail = 1,
                .isPrevious = isPrevious};
            return stage.wait(readLog(stage.lookout, order, listener, {})) ? last : QString();
        };
        const QString current = lastLine(false);
        QVERIFY2(!current.isEmpty() && !current.contains(u"command failed")
                && !current.contains(u"stderr F"),
            qPrintable(current));
        CASTELLO_SAYS(lastLine(true), u"Z command failed");
    }

    void theLastNodeOfASilentWatchGivesNoAllClear()
    {
        LivingStage stage(plainCastle(1, 1));
        (void)stage.lookOnce(); // Kubernetes objects are not read again, as with a silent watch
        const auto etcdState = [&stage] {
            stage.universe.scheduler.advance(15s);
            (void)stage.wait(lookAtProviders(stage.lookout, {})).value();
            stage.report = digest(*stage.lookout).report;
            return std::ranges::find(stage.report.items, HealthKind::Etcd, &HealthItem::kind)
                ->state;
        };
        lab::guestWentDown(stage.universe.world, 400);
        QCOMPARE(etcdState(), HealthState::Failed);
        lab::restoreVm(stage.universe.world, 400);
        QCOMPARE_NE(etcdState(), HealthState::Healthy); // the VM runs, but has not booted yet
    }

    void aRecreatedControlPlaneGivesNoAllClear()
    {
        LivingStage stage(plainCastle(1, 1));
        stage.watch();
        stage.universe.world.removeVm(400);
        QVERIFY(stage.until([&stage] { return stage.report.needsAttention(); }));
        int allClears = 0;
        stage.onNews = [&allClears](const HealthNews &news) {
            allClears += news.report.needsAttention() ? 0 : 1;
        };
        QVERIFY(!deployFailure(stage).isEmpty());
        stage.onNews = {};
        QCOMPARE(allClears, 0);
    }

    void noEmptyClusterStartsUnderJoinedWorkers()
    {
        LivingStage stage(plainCastle(1, 1));
        stage.universe.world.removeVm(400);
        CASTELLO_SAYS(deployFailure(stage), u"worker-1 still belongs to the old cluster");
        QCOMPARE(stage.universe.guests.bootstrapCount(), 1);
    }

    void aSnapshotOfADestroyedClusterDoesNotCount()
    {
        Castle castle = plainCastle(1, 1);
        castle.cluster.etcdSnapshotInterval = Lifetime {24h};
        LivingStage stage(castle);
        QVERIFY(takeSnapshot(stage));
        QVERIFY(stage.run(Plan::Purpose::Destroy).value().value().isComplete());
        stage.universe.scheduler.advance(15min);
        QCOMPARE(deployFailure(stage), QString());
        stage.report = stage.lookOnce().report;
        QCOMPARE(stage.item(u"schedule/snapshots"_s).words, u"no snapshot yet"_s);

        const Stage::Files files = stage.files();
        QCOMPARE(stage.wait(keepUp(std::make_shared<Cluster>(stage.open()), {})).value().size(), 1);
        stage.restore(files); // without that new snapshot
        stage.universe.world.removeVm(400);
        QVERIFY(!deployFailure(stage).isEmpty());
        const auto proposal = stage.wait(proposeRecovery(stage.open(), {}, {}));
        QVERIFY(!proposal);
        CASTELLO_SAYS(proposal.error().message, u"older than every machine");
    }

    void aNewClusterIsNotHealthySinceTheOldOne()
    {
        LivingStage stage(plainCastle(1));
        stage.lookOnce();
        QVERIFY(stage.run(Plan::Purpose::Destroy).value().value().isComplete());
        const QDateTime destroyed = stage.open()->now();
        stage.universe.scheduler.advance(1min);
        QCOMPARE(deployFailure(stage), QString());
        const HealthReport report = stage.lookOnce().report;
        QVERIFY(std::ranges::min(report.items, {}, &HealthItem::since).since >= destroyed);
    }

    void aRecoveryNamesTheWorkersToRestart()
    {
        LivingStage stage(plainCastle(1, 1));
        QVERIFY(takeSnapshot(stage));
        stage.universe.world.removeVm(400);
        CASTELLO_SAYS(deployFailure(stage), u"castello recover");
        QCOMPARE(workersToRestart(stage.wait(proposeRecovery(stage.open(), {}, {})).value()),
            QStringList {u"worker-1"_s});
    }

    void aPullThatIsRetriedShowsItsError()
    {
        Castle castle = plainCastle(1);
        castle.versions.talos = u"v1.13.8"_s;
        LivingStage stage(castle);
        stage.castle.versions.talos = u"v1.13.9"_s;
        stage.fate = [](const QString &call) {
            return call.contains(u"Pull") ? Fate::NeverSent : Fate::Answered;
        };
        stage.universe.guests.mishaps.add(lab::Mishap::RegistryAway);
        const StageOutcome outcome = stage.run(Plan::Purpose::Deploy).value().value();
        CASTELLO_SAYS(everythingSaid(outcome), u"pull [Retrying]");
    }

    void growingBehindAVipKeepsTheTokenIssuer_data()
    {
        QTest::addColumn<QString>("talos");
        QTest::newRow("arguments") << u"v1.13.9"_s;
        QTest::newRow("a document") << u"v1.14.0"_s;
    }

    void growingBehindAVipKeepsTheTokenIssuer()
    {
        QFETCH(const QString, talos);
        Castle castle = plainCastle(1, 1);
        castle.versions.talos = talos;
        const Castle grown = plainCastle(3, 1);
        castle.cluster.endpoint = {{}, machinesOf(castle).first().address(), {}};
        LivingStage stage(castle);
        const QString issuer = clusterEndpointUrl(castle);
        stage.castle.cluster.endpoint = grown.cluster.endpoint;
        stage.castle.groups = grown.groups;
        CASTELLO_SAYS(planOf(stage).noteTexts().join(u'\n'), u"the pods' tokens stay valid");
        QCOMPARE(deployCompletely(stage), QString());
        const ClusterPointer cluster = finish(stage, observe(stage.open(), {}, {})).value();
        QCOMPARE(cluster->controlPlanes().size(), 3);
        for (const Machine &machine : cluster->controlPlanes()) {
            QCOMPARE(
                finish(stage, cluster->runningTalos(machine)->tokenIssuer({})).value(), issuer);
        }
    }

    void namesAChangedSubnet()
    {
        LivingStage stage(plainCastle(3));
        Network &lan = stage.castle.networks.first();
        lan.cidr = Cidr::parse(u"192.168.50.0/24").value();
        lan.gateway = IpAddress::parse(u"192.168.50.1").value();
        stage.castle.cluster.endpoint.vip = IpAddress::parse(u"192.168.50.150").value();
        stage.castle.groups.first().addresses.first()
            = AddressList::parse(u"192.168.50.151-192.168.50.155").value();
        CASTELLO_SAYS(deployRefusal(stage), u"subnet has changed");
    }
};

QTEST_GUILESS_MAIN(TestControlPlanes)

} // namespace tst_controlplanes

#include "tst_controlplanes.moc"
