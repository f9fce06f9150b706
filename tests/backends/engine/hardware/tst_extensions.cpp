// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/secrets/machinesecrets.h"
#include "model/generate/talos/schematic.h"
#include "model/plan/planjson.h"
#include "model/yaml/yamlreader.h"
#include "tests/backends/engine/hardware/smallcluster.h"
#include "tests/backends/engine/moment.h"
#include "tests/support/shard.h"

#include <QObject>
#include <QTest>

namespace tst_extensions {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace castello::test;
using namespace std::chrono_literals;

const QString kZfs = u"siderolabs/zfs"_s;

bool hasZfs(Stage &stage, int vmid)
{
    return stage.universe.guests.machine(vmid)->image().extensions.contains(kZfs);
}

class TestExtensions : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aChangeIsARollingUpgradeOfTheGroup()
    {
        LivingStage stage(smallCluster());
        for (const QStringList &extensions : {QStringList {kZfs}, QStringList()}) {
            stage.castle.groups[1].extensions = extensions;
            const Plan plan = planOf(stage);
            QCOMPARE(subjectsOf(plan, StepKind::UpgradeTalos),
                (QStringList {u"worker-1"_s, u"worker-2"_s}));
            QCOMPARE(plan.machines.last().attributes.first().attribute, u"extensions"_s);
            QCOMPARE(deployCompletely(stage), QString());
            QCOMPARE(hasZfs(stage, 421), !extensions.isEmpty());
            QVERIFY(!hasZfs(stage, 400));
        }
        stage.castle.cluster.kernelArgs = {u"iommu=pt"_s};
        QCOMPARE(subjectsOf(planOf(stage), StepKind::UpgradeTalos).size(), 3);
        QCOMPARE(deployCompletely(stage), QString());
    }

    void aNewVersionAndANewExtensionTakeOneReboot()
    {
        LivingStage stage(smallCluster());
        stage.castle.versions.talos = u"v1.13.10"_s;
        stage.castle.cluster.extensions = {kZfs};
        QCOMPARE(subjectsOf(planOf(stage), StepKind::UpgradeTalos).size(), 3);
        QCOMPARE(deployCompletely(stage), QString());
        QVERIFY(hasZfs(stage, 400));
    }

    void longhornBringsItsExtensionsToRunningMachines()
    {
        LivingStage stage(smallCluster());
        const Castle withLonghorn = CastleBuilder().castle();
        stage.castle.components.longhorn = Longhorn {1};
        stage.castle.versions = withLonghorn.versions;
        stage.castle.groups[1].dataDisks = withLonghorn.groups[1].dataDisks;
        QCOMPARE(deployCompletely(stage), QString());
        QVERIFY(stage.universe.guests.machine(420)->image().extensions.contains(
            u"siderolabs/iscsi-tools"));
    }

    void anImageInstalledByHandIsKept()
    {
        LivingStage stage(smallCluster());
        stage.universe.guests.machine(420)->disk().upgraded
            = lab::TalosImage {stage.castle.versions.talos,
                u"nocloud"_s,
                QString(64, u'a'),
                {kZfs, u"siderolabs/qemu-guest-agent"_s}};
        stage.castle.groups[1].cores += 1; // restarts it
        QCOMPARE(deployCompletely(stage), QString());
        QVERIFY(hasZfs(stage, 420));
    }

    void newMachinesOnAwsInstallThem()
    {
        Castle castle = smallCluster();
        castle.providers.insert(u"cloud"_s, AwsSettings {.region = u"eu-central-1"_s});
        castle.groups[1].extensions = {kZfs};
        castle.groups[1].hasSecureBoot = true; // left out there
        CastleStage stage(castle);
        stage.cloud = u"cloud"_s;
        const auto withZfs = [&stage] {
            return std::ranges::count_if(stage.universe.guests.machines(),
                [&stage](const auto &machine) { return hasZfs(stage, machine.first); });
        };
        QCOMPARE(deployCompletely(stage), QString());
        QCOMPARE(withZfs(), 2);
        stage.castle.groups[1].extensions.clear();
        QCOMPARE(deployCompletely(stage), QString());
        QCOMPARE(withZfs(), 0);
    }

    void theFactoryIsAskedForTheNames()
    {
        CastleStage stage(smallCluster());
        stage.castle.groups[1].extensions = {u"siderolabs/tailscael"_s};
        CASTELLO_SAYS(deployRefusal(stage), u"did you mean siderolabs/tailscale?");
    }

    void aSecretOfAPatchReachesOnlyTheMachines()
    {
        Castle castle = smallCluster();
        castle.groups[1].patches
            = {{{*readYaml("{apiVersion: v1alpha1, kind: ExtensionServiceConfig, name: tailscale, "
                           "environment: [TS_AUTHKEY=$(secret:patch-key)]}")}}};
        LivingStage stage(castle);
        const auto bare = stage.open();
        bare->keys = stage.keys; // without placeholders
        CASTELLO_SAYS(stage.wait(loadMachineSecrets(bare)).error().message, u"has no “patch-key”");

        const QByteArray value = "CANARY\", kind: x $(secret:patch-key)";
        QVERIFY(stage.wait(stage.keys->write(u"patch-key"_s, Secret(value))));
        const PlannedWorld planned = stage.plan(Plan::Purpose::Deploy)->value();
        QCOMPARE(subjectsOf(planned.plan, StepKind::UpdateConfig).size(), 2);
        QVERIFY(!planToJson(planned.plan).contains("CANARY"));
        const auto config = readYamlDocuments(
            planned.cluster->machineConfig(planned.cluster->machines.last())->content);
        QCOMPARE(config->last().find(u"environment")->items().first().text().toUtf8(),
            "TS_AUTHKEY=" + value);
        QCOMPARE(deployCompletely(stage), QString());
        QVERIFY(!stage.files().values().join().contains("CANARY"));
    }

    void survivesAKill_data()
    {
        QTest::addColumn<bool>("isAdded");
        Shard shard;
        shard.addRow("an extension is added", true);
        shard.addRow("the last one is removed", false);
    }

    void survivesAKill()
    {
        QFETCH(const bool, isAdded);
        Castle castle = smallCluster();
        castle.groups[1].extensions = isAdded ? QStringList() : QStringList {kZfs};
        bool wasHit = true;
        for (int nth = 1; wasHit; nth += 3) {
            LivingStage stage(castle);
            stage.castle.groups[1].extensions = isAdded ? QStringList {kZfs} : QStringList();
            QString where;
            {
                Moment moment(stage, Blow::DeathAfterCall, nth);
                (void)stage.run(Plan::Purpose::Deploy, moment.stop());
                moment.settle();
                wasHit = moment.hasCome();
                where = u"call %1, %2: "_s.arg(nth).arg(moment.what());
            }
            QCOMPARE(where + deployCompletely(stage), where);
            QVERIFY2(hasZfs(stage, 420) == isAdded && hasZfs(stage, 421) == isAdded
                    && stage.universe.guests.lostSlots == 0,
                qPrintable(where));
        }
    }
};

QTEST_GUILESS_MAIN(TestExtensions)

} // namespace tst_extensions

#include "tst_extensions.moc"
