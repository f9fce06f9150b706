// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/machinecalls.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/yaml/yamlreader.h"
#include "tests/backends/engine/told.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_talosways {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

using namespace std::chrono_literals;

const QByteArray kNeedsARestart = "machine: {files: [{path: /var/a, op: create, content: CANARY}]}";

} // namespace

/// What Talos's own source does in another way than one would think.
class TestTalosWays : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theBootstrapDoesNotAskAStoppedEtcd()
    {
        CastleStage stage(smallCastle());
        QStringList calls;
        stage.arrived = [&](const QString &call) {
            if (stage.runningSteps.values().contains(StepKind::Bootstrap)) {
                calls << call.section(u' ', 1);
            }
        };
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(calls.contains(u"Bootstrap"_s));
        QVERIFY(!calls.first(calls.indexOf(u"Bootstrap"_s)).contains(u"EtcdMemberList"_s));
    }
    void aFailedInstallationIsHealed()
    {
        CastleStage stage(smallCastle());
        proxmoxOf(stage.castle.providers.first()).image = ImagePath::Iso;
        stage.universe.guests.troubles = {{{}, u"installer"_s}};
        CASTELLO_SAYS(deployFailure(stage), u"installation failed");
        QCOMPARE(stage.state().filter(u"VM 4").filter(u".iso").size(), 2);
        stage.universe.guests.troubles.clear();
        stage.universe.scheduler.advance(5min);
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(planOf(stage).isEmpty());
    }

    void aResumedRunLeavesTheIsoToTheInstaller()
    {
        CastleStage stage(smallCastle());
        proxmoxOf(stage.castle.providers.first()).image = ImagePath::Iso;
        std::stop_source stop;
        stage.arrived = [&stop](const QString &call) {
            if (call.endsWith(u" cri")) {
                stop.request_stop();
            }
        };
        QCOMPARE(deployFailure(stage, stop.get_token()), QString());
        QVERIFY(stage.universe.guests.machine(400)->hardware().isFromIso);
        const Plan plan = planOf(stage);
        QVERIFY(plan.findStep(u"eject-iso/controlplane-1"_s)
                ->after.contains(u"await-talos/controlplane-1"));
    }

    void aPlanLeavesATrialItsRollback()
    {
        CastleStage stage(smallCastle());
        QCOMPARE(deployFailure(stage), QString());
        lab::TalosMachine &machine = *stage.universe.guests.machine(420);
        const Secret before = machine.disk().config->text;
        QVERIFY(lab::applyConfiguration(
            machine, before.reveal().toByteArray() + "# risky\n", lab::ApplyMode::Try, false));
        stage.castle.cluster.patches = {patchOf("machine: {sysctls: {a: b}}")};
        QVERIFY(planOf(stage).findStep(u"update-config/worker-1"_s));
        stage.universe.scheduler.advance(2min);
        QVERIFY(machine.disk().config->text == before);
    }

    void aRestartHidesNoOtherPodNetwork()
    {
        CastleStage stage(smallCastle());
        QCOMPARE(deployFailure(stage), QString());
        stage.castle.cluster.patches = {patchOf(kNeedsARestart)};
        stage.castle.cluster.cni = Cni::None;
        const QString told = deployFailure(stage);
        CASTELLO_SAYS(told, u"has a different CNI");
        QVERIFY(!told.contains(u"CANARY"));
        QVERIFY(!stage.universe.guests.machine(400)->disk().nextConfig);
    }

    void aLoginNeedsARestart()
    {
        CastleStage stage(smallCastle());
        QCOMPARE(deployFailure(stage), QString());
        stage.castle.sources.credentials = {{u"docker.io"_s, u"registry"_s}};
        QVERIFY(planOf(stage).findStep(u"shut-down-vm/worker-1"_s));
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(stage.universe.guests.machine(420)->disk().config->pulls.logins.contains(
            u"registry-1.docker.io"_s));
    }

    void aMachineThatGoesDownIsNotReady()
    {
        CastleStage stage(smallCastle());
        QCOMPARE(deployFailure(stage), QString());
        stage.universe.guests.machine(420)->session().resetOrder = {true, false, false, false};
        QVERIFY(planOf(stage).findStep(u"await-ready/worker-1"_s));
    }

    void theSmallestDiskBecomesAVolume()
    {
        CastleStage stage(
            CastleBuilder().controlPlanes(1).workers(1).dataDisks({{u"longhorn"_s, 1}}).castle());
        QCOMPARE(deployFailure(stage), QString());
    }

    void aDiskThatCannotShrinkIsStillFound()
    {
        CastleStage stage(smallCastle());
        QCOMPARE(deployFailure(stage), QString());
        stage.castle.groups[1].dataDisks.first() = Mebibytes::fromGibibytes(50);
        const Plan plan = planOf(stage);
        QVERIFY(plan.isEmpty());
        CASTELLO_SAYS(plan.noteTexts().join(u'\n'), u"100");
    }

    void longhornIsNotIsolated()
    {
        CastleStage stage(smallCastle());
        stage.castle.versions.talos = u"v1.14.0"_s;
        stage.castle.versions.contract = u"v1.14"_s;
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(stage.universe.guests.machine(420)->disk().config->text.reveal().contains(
            "workloadIsolation: false"));
        stage.castle.cluster.patches = {patchOf("machine: {install: {disk: /dev/sda}}")};
        CASTELLO_SAYS(deployFailure(stage), u".machine.install");
    }

    void chartsSkipNoMinorVersion()
    {
        CastleStage stage(smallCastle());
        stage.castle.gitops = smallCastle().gitops;
        stage.castle.versions.longhorn = u"1.9.2"_s;
        QCOMPARE(deployFailure(stage), QString());
        stage.castle.versions.longhorn = u"1.12.1"_s;
        CASTELLO_SAYS(deployFailure(stage), u"1.10.2 → 1.11.3 → 1.12.1");
        stage.castle.versions.longhorn = u"1.10.2"_s;
        QCOMPARE(deployFailure(stage), QString());
    }
};

QTEST_GUILESS_MAIN(TestTalosWays)

} // namespace tst_talosways

#include "tst_talosways.moc"
