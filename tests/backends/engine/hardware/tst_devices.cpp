// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/engine/hardware/smallcluster.h"

#include <QObject>
#include <QRegularExpression>
#include <QTest>

namespace tst_devices {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace castello::test;
using namespace std::chrono_literals;

class TestDevices : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void areAttachedAndDetachedBesideThoseAddedByHand()
    {
        LivingStage stage(smallCluster());
        stage.universe.world.mappings = {
            {u"pci/gpu"_s, {u"pve"_s}}, {u"pci/hba"_s, {u"pve"_s}}, {u"usb/zigbee"_s, {u"pve"_s}}};
        lab::Vm::Config &config = labVm(stage, 420).config;
        config[u"hostpci0"_s] = u"mapping=hba"_s;
        QCOMPARE(planOf(stage).steps, {});

        MachineOverride &own = stage.castle.groups[1].overrides[1];
        own.pciDevices = {u"gpu"_s};
        own.usbDevices = {u"zigbee"_s};
        QCOMPARE(subjectsOf(planOf(stage), StepKind::ShutDownVm), {u"worker-1"_s});
        QCOMPARE(deployCompletely(stage), QString());
        QCOMPARE(config.value(u"hostpci1"_s), u"mapping=gpu,pcie=1"_s);
        QCOMPARE(config.value(u"usb0"_s), u"mapping=zigbee"_s);

        stage.castle.groups[1].overrides.clear();
        QCOMPARE(deployCompletely(stage), QString());
        QCOMPARE(config.keys().filter(QRegularExpression(u"hostpci|usb"_s)), {u"hostpci0"_s});
    }

    void thePreflightNeedsAFreeDeviceOnTheHost()
    {
        CastleStage stage(smallCluster());
        lab::World &world = stage.universe.world;
        stage.castle.groups[1].pciDevices = {u"gpu"_s};
        world.mappings[u"pci/gpu"_s] = {u"pve2"_s};
        CASTELLO_SAYS(deployRefusal(stage), u"pve has no device in the resource mapping pci/gpu");
        world.mappings[u"pci/gpu"_s] = {u"pve"_s};
        CASTELLO_SAYS(deployRefusal(stage), u"too few for: worker-1, worker-2");
        world.mappings[u"pci/gpu"_s] << u"pve"_s;
        QCOMPARE(deployRefusal(stage), QString());

        QCOMPARE(lab::addForeignVm(world,
                     {{u"vmid"_s, 100},
                         {u"name"_s, u"games"_s},
                         {u"pool"_s, u"tazlab"_s},
                         {u"running"_s, true}}),
            QString());
        labVm(stage, 100).config[u"hostpci0"_s] = u"mapping=gpu"_s;
        stage.universe.scheduler.advance(1min);
        CASTELLO_SAYS(deployRefusal(stage), u"games");
        world.access.withhold(u"/mapping"_s, u"Mapping.Use"_s);
        CASTELLO_SAYS(deployRefusal(stage), u"Mapping.Use on the path /mapping/pci/gpu");
    }

    void aLaterDiskGoesToItsOwnStorage()
    {
        Castle castle = smallCluster();
        castle.groups[0].proxmox.storage = u"tank"_s;
        LivingStage stage(castle);
        const auto volumes = labVm(stage, 400).volumes();
        QCOMPARE(QStringList(volumes.begin(), volumes.end()).filter(u"local-lvm"), {});
        stage.castle.groups[1].dataDisks[u"osd"_s] = Mebibytes::fromGibibytes(300);
        stage.castle.groups[1].diskOptions[u"osd"_s] = {u"tnak"_s, DiskFormat::None};
        CASTELLO_SAYS(deployRefusal(stage), u"tnak");
        stage.castle.groups[1].diskOptions[u"osd"_s].storage = u"tank"_s;
        QCOMPARE(deployCompletely(stage), QString());
        CASTELLO_SAYS(labVm(stage, 420).config.values().filter(u"tank:").join(u' '), u"size=300G");
    }

    void secureBootInstallsFromTheSignedIsoAndStaysOn()
    {
        Castle castle = smallCluster();
        castle.groups[1].hasSecureBoot = true;
        CastleStage stage(castle);
        QCOMPARE(subjectsOf(planOf(stage), StepKind::EjectIso),
            (QStringList {u"worker-1"_s, u"worker-2"_s}));
        QCOMPARE(deployCompletely(stage), QString());
        stage.castle.groups[1].extensions = {u"siderolabs/zfs"_s};
        QCOMPARE(deployCompletely(stage), QString());
        stage.castle.groups[1].hasSecureBoot = false;
        CASTELLO_SAYS(deployRefusal(stage), u"Secure Boot cannot be turned on or off for worker-1");
    }

    void vmidsAvoidOtherRangesAndHiddenVms()
    {
        Castle castle = smallCluster();
        castle.groups[1].proxmox.vmids = {};
        CastleStage stage(castle);
        QCOMPARE(lab::addForeignVm(stage.universe.world, {{u"vmid"_s, 420}}), QString());
        QCOMPARE(deployCompletely(stage), QString());
        QCOMPARE(labVm(stage, 421).name(), u"worker-1"_s);
        QCOMPARE(labVm(stage, 422).name(), u"worker-2"_s);
        QCOMPARE(notesOf(planOf(stage)), QString());
    }

    void longhornChangesItsNetworkByRestarts()
    {
        LivingStage stage(CastleBuilder().controlPlanes(1).workers(1).castle());
        stage.castle.components.longhorn->network = u"lan"_s;
        QCOMPARE(subjectsOf(planOf(stage), StepKind::ShutDownVm).size(), 2);
        QCOMPARE(deployCompletely(stage), QString());
    }

    void refusesToAddAnExtensionWithoutItsConfig()
    {
        CastleStage stage(smallCluster());
        stage.castle.groups[1].extensions = {u"siderolabs/cloudflared"_s};
        CASTELLO_SAYS(deployRefusal(stage), u"reboot every 70 minutes");
        stage.castle.groups[1].extensions.clear();
        QCOMPARE(deployCompletely(stage), QString());
        stage.castle.groups[1].extensions = {u"siderolabs/cloudflared"_s};
        CASTELLO_SAYS(deployRefusal(stage), u"ExtensionServiceConfig with the name cloudflared");
    }
};

QTEST_GUILESS_MAIN(TestDevices)

} // namespace tst_devices

#include "tst_devices.moc"
