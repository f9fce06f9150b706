// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/provider.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/backends/engine/told.h"
#include "tests/support/says.h"
#include "tests/support/virtualclock.h"

#include <QTest>

namespace tst_datacentres {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

QString preflightErrors(CastleStage &stage)
{
    const auto provider = stage.open()->providers.first();
    const auto findings = runInVirtualTime(
        stage.universe.scheduler, provider->preflight(machinesOf(stage.castle), {}))
                              .value();
    QString told = findings ? QString() : findings.error().toString();
    for (const Diagnostic &finding : findings.value_or(QList<Diagnostic>())) {
        if (finding.severity == Severity::Error) {
            told += finding.summary + u": "_s + finding.detail;
        }
    }
    return told;
}

void grant(CastleStage &stage, const QString &path, const QStringList &privileges)
{
    stage.universe.world.access.grant(lab::labUser(), path, privileges);
    stage.universe.world.access.grant(lab::labToken(), path, privileges);
}

} // namespace

/// Data centres that are set up in another way than ours.
class TestDataCentres : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void tagsAreRestricted()
    {
        CastleStage stage(smallCastle());
        lab::World &world = stage.universe.world;
        world.allowedTags = {u"worker"_s};
        CASTELLO_SAYS(deployFailure(stage), u"User Tag Access");
        grant(stage, u"/"_s, {u"Sys.Audit"_s}); // without it Proxmox does not tell beforehand
        CASTELLO_SAYS(
            preflightErrors(stage), u"castello-0b5c1c7e, controlplane: under Datacenter, Options");
        *world.allowedTags << u"castello-0b5c1c7e"_s << u"controlplane"_s;
        world.registeredTags = {u"worker"_s};
        CASTELLO_SAYS(preflightErrors(stage), u"tags: worker:");
        world.registeredTags.clear();
        QCOMPARE(preflightErrors(stage), QString());
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(world.vms.size(), 2);
    }

    void theBridgeIsAVnet()
    {
        CastleStage stage(smallCastle());
        stage.universe.world.vnets.insert(u"vmbr0"_s, u"office"_s);
        CASTELLO_SAYS(preflightErrors(stage), u"pveum acl modify /sdn/zones/ZONE/vmbr0");
        CASTELLO_SAYS(preflightErrors(stage), u"Datacenter, SDN, VNets");
        grant(stage, u"/sdn/zones/office/vmbr0"_s, {u"SDN.Use"_s});
        QCOMPARE(preflightErrors(stage), QString());
    }

    void thereIsNoSdn()
    {
        CastleStage stage(smallCastle());
        stage.universe.world.release = *lab::PveRelease::named(u"8.0"_s);
        QCOMPARE(preflightErrors(stage), QString());
    }

    void theCpuModelIsCustom()
    {
        CastleStage stage(smallCastle());
        stage.castle.groups[1].proxmox.cpuType = u"custom-avx"_s;
        stage.universe.world.access.acl.remove(u"/mapping"_s);
        CASTELLO_SAYS(deployFailure(stage), u"Mapping.Use");
        CASTELLO_SAYS(preflightErrors(stage), u"pveum acl modify /mapping/cpu/avx");
        grant(stage, u"/mapping/cpu/avx"_s, {u"Mapping.Use"_s});
        QCOMPARE(preflightErrors(stage), QString());
        QCOMPARE(deployFailure(stage), QString());
    }

    void theCpuModelIsCustomBeforeMappings()
    {
        CastleStage stage(smallCastle());
        stage.universe.world.release = *lab::PveRelease::named(u"8.4"_s);
        stage.castle.groups[1].proxmox.cpuType = u"custom-avx"_s;
        stage.universe.world.access.acl.remove(u"/nodes"_s);
        CASTELLO_SAYS(preflightErrors(stage), u"pveum acl modify /nodes ");
    }

    void aDiskWasDetachedByHand()
    {
        CastleStage stage(smallCastle());
        QCOMPARE(deployFailure(stage), QString());
        stage.universe.world.vms.at(400).config.insert(u"unused0"_s, u"local-lvm:vm-400-disk-7"_s);
        const Plan plan = planOf(stage);
        QVERIFY(plan.isEmpty());
        CASTELLO_SAYS(plan.noteTexts().join(u'\n'), u"unused disk local-lvm:vm-400-disk-7");
    }

    void storagesHaveOddNames()
    {
        Castle castle = smallCastle();
        proxmoxOf(castle.providers.first()).diskStorage = u"fast_ssd"_s;
        proxmoxOf(castle.providers.first()).imageStorage = u"nas.iso"_s;
        CastleStage stage(castle);
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(stage.run(Plan::Purpose::Destroy).value().value().isComplete());
        QCOMPARE(stage.state().filter(u"fast_ssd"), QStringList());
    }
};

QTEST_GUILESS_MAIN(TestDataCentres)

} // namespace tst_datacentres

#include "tst_datacentres.moc"
