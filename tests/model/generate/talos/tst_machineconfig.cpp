// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/castlesettings.h"
#include "model/generate/talos/machineconfig.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/fakesecrets.h"

#include <QTest>

namespace tst_machineconfig {

using namespace castello;
using namespace Qt::StringLiterals;
using castello::test::CastleBuilder;
using castello::test::parsed;

class TestMachineConfig : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void givesEachMachineItsAddress();
    void givesOnlyOneDefaultRoute();
    void givesASecondAddress();
    void encryptsDisks_data();
    void encryptsDisks();
    void keepsTheVipToControlPlanes();
    void tellsDataDisksApart();
    void mountsLonghornsFolder();
    void usesTheSystemDiskForLonghorn();
    void runsPodsOnControlPlanesAlone();
    void leavesTheNetworkToOthers();
    void carriesExtraNames();
    void writesTheEndpoint_data();
    void writesTheEndpoint();
    void tellsWhatTheCastleSays_data();
    void tellsWhatTheCastleSays();
    void patchesInOrder();
    void refusesVersions_data();
    void refusesVersions();
};

namespace {

QList<YamlValue> documentsOf(const Castle &castle,
    const QString &machineName,
    const QStringList &extraSans = {},
    const QString &contractName = u"v1.13"_s)
{
    const TalosContract contract = *TalosContract::find(contractName);
    for (const Machine &machine : machinesOf(castle)) {
        if (machine.name == machineName) {
            return machineConfigDocuments(
                talosSettings(castle, machine, extraSans), test::fakeSecrets(), contract);
        }
    }
    qFatal("no machine %s", qPrintable(machineName));
}

/// All documents of a kind.
QList<YamlValue> kindsOf(QList<YamlValue> documents, QStringView kind)
{
    documents.removeIf([kind](const YamlValue &document) {
        const YamlValue *found = document.find(u"kind");
        return !found || found->text() != kind;
    });
    return documents;
}

YamlValue onlyOf(const QList<YamlValue> &documents, QStringView kind)
{
    const QList<YamlValue> found = kindsOf(documents, kind);
    return found.size() == 1 ? found.first() : YamlValue();
}

YamlValue addressList(const QString &address)
{
    return YamlValue::sequence({YamlValue::mapping({{u"address"_s, address}})});
}

} // namespace

void TestMachineConfig::givesEachMachineItsAddress()
{
    Castle castle = CastleBuilder().castle();
    castle.networks[u"lan"_s].ntp = {u"time.example.org"_s};
    const auto documents = documentsOf(castle, u"worker-2"_s);

    const YamlValue hostname = onlyOf(documents, u"HostnameConfig");
    QCOMPARE(hostname.find(u"hostname")->text(), u"worker-2"_s);
    QCOMPARE(hostname.find(u"auto")->text(), u"off"_s);
    QCOMPARE(hostname.find(u"auto")->kind(), YamlValue::Kind::String);

    const QString mac = machinesOf(castle).at(4).interfaces.first().mac.toLower();
    const YamlValue alias = onlyOf(documents, u"LinkAliasConfig");
    QCOMPARE(alias.find(u"selector", u"match")->text(),
        u"mac(link.permanent_addr) == \"%1\""_s.arg(mac));
    const YamlValue link = onlyOf(documents, u"LinkConfig");
    QCOMPARE(link.find(u"name")->text(), alias.find(u"name")->text());
    QCOMPARE(*link.find(u"addresses"), addressList(u"192.168.1.156/24"_s));
    QCOMPARE(*link.find(u"routes"),
        YamlValue::sequence({YamlValue::mapping({{u"gateway"_s, u"192.168.1.1"_s}})}));
    QCOMPARE(
        *onlyOf(documents, u"ResolverConfig").find(u"nameservers"), addressList(u"192.168.1.1"_s));
    QCOMPARE(*onlyOf(documents, u"TimeSyncConfig").find(u"ntp", u"servers"),
        YamlValue::sequence({u"time.example.org"_s}));
}

void TestMachineConfig::givesOnlyOneDefaultRoute()
{
    Castle castle = CastleBuilder().castle();
    Network storage;
    storage.cidr = parsed<Cidr>(u"10.1.0.0/16"_s);
    storage.gateway = parsed<IpAddress>(u"10.1.0.1"_s);
    castle.networks.insert(u"storage"_s, storage);
    castle.groups[1].addresses.insert(u"storage"_s, parsed<AddressRange>(u"10.1.0.10-10.1.0.20"_s));
    const auto links = kindsOf(documentsOf(castle, u"worker-1"_s), u"LinkConfig");
    QCOMPARE(links.size(), 2);
    QVERIFY(links.at(0).find(u"routes"));
    QVERIFY(!links.at(1).find(u"routes"));
    QCOMPARE(*links.at(1).find(u"addresses"), addressList(u"10.1.0.10/16"_s));
    QVERIFY(links.at(0).find(u"name")->text() != links.at(1).find(u"name")->text());
}

void TestMachineConfig::givesASecondAddress()
{
    Castle castle = CastleBuilder().castle();
    Network &lan = castle.networks[u"lan"_s];
    lan.ipv6 = parsed<Cidr>(u"fd00:1::/64"_s);
    lan.ipv6Gateway = parsed<IpAddress>(u"fd00:1::1"_s);
    const auto single = documentsOf(castle, u"controlplane-1"_s);
    const YamlValue link = onlyOf(single, u"LinkConfig");
    QCOMPARE(
        link.find(u"addresses")->items().at(1), addressList(u"fd00:1::151/64"_s).items().first());
    QCOMPARE(link.find(u"routes")->items().size(), 2);
    const YamlValue subnets = YamlValue::sequence({u"192.168.1.0/24"_s, u"!192.168.1.150/32"_s});
    QCOMPARE(*single.first().find(u"machine", u"kubelet", u"nodeIP", u"validSubnets"), subnets);

    castle.cluster.dualStack = true;
    const auto dual = documentsOf(castle, u"controlplane-1"_s);
    QCOMPARE(*dual.first().find(u"cluster", u"network", u"podSubnets"),
        YamlValue::sequence({u"10.244.0.0/16"_s, u"fd00:10:244::/56"_s}));
    QCOMPARE(*dual.first().find(u"cluster", u"network", u"serviceSubnets"),
        YamlValue::sequence({u"10.96.0.0/12"_s, u"fd00:10:96::/112"_s}));
    QCOMPARE(dual.first().find(u"machine", u"kubelet", u"nodeIP", u"validSubnets")->items().last(),
        YamlValue(u"fd00:1::/64"_s));
    QCOMPARE(*dual.first().find(u"cluster", u"etcd", u"advertisedSubnets"), subnets);
}

void TestMachineConfig::encryptsDisks_data()
{
    QTest::addColumn<QString>("contract");
    QTest::addColumn<QStringList>("volumes");
    QTest::newRow("in the machine section") << u"v1.9"_s << QStringList();
    QTest::newRow("data disks first") << u"v1.10"_s << QStringList {u"longhorn"_s};
    for (const QString &contract : {u"v1.11"_s, u"v1.13"_s, u"v1.14"_s}) {
        QTest::newRow(qPrintable(contract))
            << contract << QStringList {u"STATE"_s, u"EPHEMERAL"_s, u"longhorn"_s};
    }
}

void TestMachineConfig::encryptsDisks()
{
    QFETCH(const QString, contract);
    QFETCH(const QStringList, volumes);
    Castle castle = CastleBuilder().castle();
    castle.cluster.diskEncryption = kKeyOfMachine;
    const auto documents = documentsOf(castle, u"worker-1"_s, {}, contract);
    const YamlValue encryption = YamlValue::mapping({{u"provider"_s, u"luks2"_s},
        {u"keys"_s,
            YamlValue::sequence(
                {YamlValue::mapping({{u"slot"_s, 0}, {u"nodeID"_s, YamlValue::mapping()}})})}});
    QStringList encrypted;
    for (const YamlValue &document : documents) {
        if (const YamlValue *found = document.find(u"encryption")) {
            QCOMPARE(*found, encryption);
            encrypted.append(document.find(u"name")->text());
        }
    }
    QCOMPARE(encrypted, volumes);
    const YamlValue *section = documents.first().find(u"machine", u"systemDiskEncryption");
    QCOMPARE(section != nullptr, !volumes.contains(u"STATE"_s));
    QVERIFY(!section || *section->find(u"ephemeral") == encryption);

    castle.cluster.diskEncryption = u"https://kms.lan:4050"_s;
    const auto byServer = documentsOf(castle, u"worker-1"_s, {}, u"v1.14"_s);
    QCOMPARE(kindsOf(byServer, u"VolumeConfig")
                 .first()
                 .find(u"encryption", u"keys")
                 ->items()
                 .first()
                 .find(u"kms", u"endpoint")
                 ->text(),
        castle.cluster.diskEncryption);
}

void TestMachineConfig::keepsTheVipToControlPlanes()
{
    const Castle castle = CastleBuilder().castle();
    const YamlValue subnets = YamlValue::sequence({u"192.168.1.0/24"_s, u"!192.168.1.150/32"_s});

    const auto controlPlane = documentsOf(castle, u"controlplane-1"_s);
    const YamlValue vip = onlyOf(controlPlane, u"Layer2VIPConfig");
    QCOMPARE(vip.find(u"name")->text(), u"192.168.1.150"_s);
    QCOMPARE(
        vip.find(u"link")->text(), onlyOf(controlPlane, u"LinkAliasConfig").find(u"name")->text());
    QCOMPARE(*controlPlane.first().find(u"cluster", u"etcd", u"advertisedSubnets"), subnets);
    QCOMPARE(
        *controlPlane.first().find(u"machine", u"kubelet", u"nodeIP", u"validSubnets"), subnets);

    const auto worker = documentsOf(castle, u"worker-1"_s);
    QVERIFY(kindsOf(worker, u"Layer2VIPConfig").isEmpty());
    QVERIFY(!worker.first().find(u"cluster", u"etcd"));
    QCOMPARE(*worker.first().find(u"machine", u"kubelet", u"nodeIP", u"validSubnets"), subnets);
}

void TestMachineConfig::tellsDataDisksApart()
{
    const auto selectors = [](const QMap<QString, qint64> &disks) {
        QStringList found;
        for (const YamlValue &volume :
            kindsOf(documentsOf(CastleBuilder().dataDisks(disks).castle(), u"worker-1"_s),
                u"UserVolumeConfig")) {
            found.append(volume.find(u"provisioning", u"diskSelector", u"match")->text());
        }
        return found;
    };
    const QString hundred
        = u"!system_disk && disk.size >= 102400u * MiB && disk.size < 103424u * MiB"_s;
    const QString fifty
        = u"!system_disk && disk.size >= 51200u * MiB && disk.size < 52224u * MiB"_s;
    const QString slot
        = u" && \"/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_drive-scsi%1\" in disk.symlinks"_s;
    QCOMPARE(selectors({{u"longhorn"_s, 100}}), QStringList {hundred});
    QCOMPARE(selectors({{u"longhorn"_s, 100}, {u"scratch"_s, 50}}), QStringList({hundred, fifty}));
    QCOMPARE(selectors({{u"longhorn"_s, 100}, {u"scratch"_s, 100}}),
        QStringList({hundred + slot.arg(1), hundred + slot.arg(2)}));
}

void TestMachineConfig::mountsLonghornsFolder()
{
    const auto mounts = [](const Castle &castle, const QString &machine) {
        return documentsOf(castle, machine).first().find(u"machine", u"kubelet", u"extraMounts");
    };
    const Castle castle = CastleBuilder().castle();
    const auto documents = documentsOf(castle, u"worker-1"_s);
    const YamlValue *extraMounts = documents.first().find(u"machine", u"kubelet", u"extraMounts");
    QVERIFY(extraMounts);
    QCOMPARE(extraMounts->items().size(), 1);
    const YamlValue mount = extraMounts->items().first();
    QCOMPARE(mount.find(u"destination")->text(), u"/var/mnt/longhorn"_s);
    QCOMPARE(mount.find(u"source")->text(), u"/var/mnt/longhorn"_s);
    QCOMPARE(*mount.find(u"options"), YamlValue::sequence({u"bind"_s, u"rshared"_s, u"rw"_s}));
    QVERIFY(!mounts(castle, u"controlplane-1"_s));
    QVERIFY(!mounts(CastleBuilder().withoutLonghorn().castle(), u"worker-1"_s));
}

void TestMachineConfig::usesTheSystemDiskForLonghorn()
{
    const auto documents = documentsOf(CastleBuilder().dataDisks({}).castle(), u"worker-1"_s);
    const YamlValue volume = onlyOf(documents, u"UserVolumeConfig");
    QCOMPARE(volume.find(u"name")->text(), u"longhorn"_s);
    QCOMPARE(volume.find(u"volumeType")->text(), u"directory"_s);
    QVERIFY(!volume.find(u"provisioning"));
    QVERIFY(documents.first().find(u"machine", u"kubelet", u"extraMounts"));
}

void TestMachineConfig::runsPodsOnControlPlanesAlone()
{
    const auto alone
        = documentsOf(CastleBuilder().controlPlanes(1).workers(0).castle(), u"controlplane-1"_s);
    QVERIFY(alone.first().find(u"cluster", u"allowSchedulingOnControlPlanes")->toBool());
    QVERIFY(!alone.first().find(
        u"machine", u"nodeLabels", u"node.kubernetes.io/exclude-from-external-load-balancers"));
    const auto withWorkers = documentsOf(CastleBuilder().castle(), u"controlplane-1"_s);
    QVERIFY(!withWorkers.first().find(u"cluster", u"allowSchedulingOnControlPlanes"));
    QVERIFY(withWorkers.first().find(
        u"machine", u"nodeLabels", u"node.kubernetes.io/exclude-from-external-load-balancers"));
    Castle castle = CastleBuilder().castle();
    for (const QString &contract : {u"v1.9"_s, u"v1.12"_s, u"v1.14"_s}) {
        for (const bool runsPods : {false, true}) {
            castle.cluster.workloadsOnControlPlanes = runsPods;
            const QByteArray text
                = emitYamlDocuments(documentsOf(castle, u"controlplane-1"_s, {}, contract));
            QCOMPARE(text.contains("exclude-from-external-load-balancers"), !runsPods);
        }
    }
}

void TestMachineConfig::leavesTheNetworkToOthers()
{
    Castle castle = CastleBuilder().castle();
    castle.cluster.cni = Cni::None;
    castle.cluster.podSubnet = parsed<Cidr>(u"10.32.0.0/16"_s);
    castle.cluster.dnsDomain = u"castle.test"_s;
    const auto documents = documentsOf(castle, u"worker-1"_s);
    const YamlValue *network = documents.first().find(u"cluster", u"network");
    QCOMPARE(network->find(u"cni", u"name")->text(), u"none"_s);
    QCOMPARE(*network->find(u"podSubnets"), YamlValue::sequence({u"10.32.0.0/16"_s}));
    QCOMPARE(network->find(u"dnsDomain")->text(), u"castle.test"_s);
    const auto usual = documentsOf(CastleBuilder().castle(), u"worker-1"_s);
    QVERIFY(!usual.first().find(u"cluster", u"network", u"cni"));
}

void TestMachineConfig::carriesExtraNames()
{
    const Castle castle = CastleBuilder().castle();
    const YamlValue names = YamlValue::sequence({u"127.0.0.1"_s});
    const auto controlPlane = documentsOf(castle, u"controlplane-1"_s, {u"127.0.0.1"_s});
    QCOMPARE(*controlPlane.first().find(u"machine", u"certSANs"), names);
    QCOMPARE(*controlPlane.first().find(u"cluster", u"apiServer", u"certSANs"), names);
    QVERIFY(controlPlane.first().find(u"cluster", u"apiServer", u"image")); // is still there
    const auto worker = documentsOf(castle, u"worker-1"_s, {u"127.0.0.1"_s});
    QCOMPARE(*worker.first().find(u"machine", u"certSANs"), names);
    QVERIFY(!worker.first().find(u"cluster", u"apiServer"));
}

void TestMachineConfig::writesTheEndpoint_data()
{
    QTest::addColumn<Endpoint>("endpoint");
    QTest::addColumn<QString>("url");
    QTest::newRow("VIP") << Endpoint {parsed<IpAddress>(u"192.168.1.150"_s), {}, {}}
                         << u"https://192.168.1.150:6443"_s;
    QTest::newRow("address") << Endpoint {{}, parsed<IpAddress>(u"fd00::5"_s), {}}
                             << u"https://[fd00::5]:6443"_s;
    QTest::newRow("name") << Endpoint {{}, {}, u"k8s.example.org"_s}
                          << u"https://k8s.example.org:6443"_s;
}

void TestMachineConfig::writesTheEndpoint()
{
    QFETCH(Endpoint, endpoint);
    Castle castle = CastleBuilder().castle();
    castle.cluster.endpoint = endpoint;
    QTEST(clusterEndpointUrl(castle), "url");
    const auto documents = documentsOf(castle, u"worker-1"_s);
    QTEST(documents.first().find(u"cluster", u"controlPlane", u"endpoint")->text(), "url");
}

void TestMachineConfig::tellsWhatTheCastleSays_data()
{
    QTest::addColumn<QString>("contract");
    QTest::addColumn<QStringList>("expected");
    QTest::newRow("v1.11") << u"v1.11"_s
                           << QStringList {u"disk: ssd"_s,
                                  u"registerWithTaints:"_s,
                                  u"vm.max_map_count: \"262144\""_s,
                                  u"name: nvme_tcp"_s,
                                  u"https://mirror.lan"_s,
                                  u"mtu: 9000"_s,
                                  u"hardwareAddr: "_s};
    QTest::newRow("v1.13") << u"v1.13"_s
                           << QStringList {u"disk: ssd"_s,
                                  u"registerWithTaints:"_s,
                                  u"vm.max_map_count: \"262144\""_s,
                                  u"name: nvme_tcp"_s,
                                  u"url: https://mirror.lan"_s,
                                  u"mtu: 9000"_s};
    QTest::newRow("v1.14") << u"v1.14"_s
                           << QStringList {u"disk: ssd"_s,
                                  u"registerWithTaints:"_s,
                                  u"vm.max_map_count: \"262144\""_s,
                                  u"kind: KernelModuleConfig\nname: nvme_tcp"_s,
                                  u"url: https://mirror.lan"_s,
                                  u"mtu: 9000"_s};
}

void TestMachineConfig::tellsWhatTheCastleSays()
{
    QFETCH(QString, contract);
    QFETCH(QStringList, expected);
    Castle castle = CastleBuilder().castle();
    castle.networks[u"lan"_s].mtu = 9000;
    castle.cluster.sysctls = {{u"vm.max_map_count"_s, u"262144"_s}};
    castle.cluster.kernelModules = {u"nvme_tcp"_s};
    castle.cluster.registryMirrors = {{u"docker.io"_s, u"https://mirror.lan"_s}};
    castle.groups[1].labels = {{u"disk"_s, u"ssd"_s}};
    castle.groups[1].taints = {{u"gpu"_s, u"true:NoSchedule"_s}};
    const QString text = QString::fromUtf8(
        emitYamlDocuments(machineConfigDocuments(talosSettings(castle, machinesOf(castle).last()),
            test::fakeSecrets(),
            *TalosContract::find(contract))));
    for (const QString &part : std::as_const(expected)) {
        QVERIFY2(text.contains(part), qPrintable(part + u"\nis not in\n"_s + text));
    }
}

void TestMachineConfig::patchesInOrder()
{
    const auto patch = [](const QString &domain) {
        return TalosPatch {{YamlValue::mapping({{u"cluster"_s,
            YamlValue::mapping(
                {{u"network"_s, YamlValue::mapping({{u"dnsDomain"_s, domain}})}})}})}};
    };
    Castle castle = CastleBuilder().castle();
    castle.cluster.patches = {patch(u"cluster.test"_s)};
    castle.groups[1].patches = {patch(u"group.test"_s)};
    castle.groups[1].overrides[2].patches = {patch(u"machine.test"_s)};
    const auto domainOf = [&castle](const QString &name) {
        for (const Machine &machine : machinesOf(castle)) {
            const auto file = generateMachineConfig(
                castle, machine, *TalosContract::find(u"v1.13"), test::fakeSecrets());
            if (machine.name == name) {
                return readYamlDocuments(file->content)
                    ->first()
                    .find(u"cluster", u"network", u"dnsDomain")
                    ->text();
            }
        }
        return QString();
    };
    QCOMPARE(domainOf(u"controlplane-1"_s), u"cluster.test"_s);
    QCOMPARE(domainOf(u"worker-1"_s), u"group.test"_s);
    QCOMPARE(domainOf(u"worker-2"_s), u"machine.test"_s);
}

void TestMachineConfig::refusesVersions_data()
{
    QTest::addColumn<QString>("talos");
    QTest::addColumn<QString>("kubernetes");
    QTest::newRow("a Talos that is too old") << u"v1.12.4"_s << u"v1.36.2"_s;
    QTest::newRow("a Kubernetes that is too new") << u"v1.13.9"_s << u"v1.37.0"_s;
}

void TestMachineConfig::refusesVersions()
{
    QFETCH(QString, talos);
    QFETCH(QString, kubernetes);
    Castle castle = CastleBuilder().castle();
    castle.versions.talos = talos;
    castle.versions.kubernetes = kubernetes;
    const auto file = generateMachineConfig(
        castle, machinesOf(castle).first(), *TalosContract::find(u"v1.13"), test::fakeSecrets());
    QVERIFY(!file);
    QCOMPARE(file.error().code, ErrorCode::InvalidInput);
    QVERIFY(file.error().message.contains(u"versions."_s));
}

QTEST_GUILESS_MAIN(TestMachineConfig)

} // namespace tst_machineconfig

#include "tst_machineconfig.moc"
