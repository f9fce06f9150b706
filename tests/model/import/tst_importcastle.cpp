// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "model/generate/talos/generatetalos.h"
#include "model/generate/talos/machineconfig.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/model/import/imported.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/fakesecrets.h"

#include <QStringEncoder>
#include <QTest>

#include <algorithm>

namespace tst_importcastle {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace castello::test;

class TestImportCastle : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void knowsTheExtensionsOfTheArticle();
    void takesATalhelperConfig();
    void takesOurOwnConfigsBack_data();
    void takesOurOwnConfigsBack();
    void takesAProjectOfTalosctl();
    void keepsWhatDiffersAsPatches();
    void takesNoSecret();
    void takesNoSecretOfAPatch();
    void takesThePatchThatIsNamed();
    void terraformAndConfigsTellOfTheSameMachines();
    void takesTheInterfaceThatLeadsToTheMachine();
    void theServerThatNoFileNamesIsNoMachine();
    void theNameOfTheApiStaysGood();
    void refuses_data();
    void refuses();
    void smallFilesGiveWhatTheySay();
    void readsFilesAsWindowsSavesThem();
    void refusesTooManyMachines();
};

namespace {

QList<ForeignFile> configsOf(const Castle &castle)
{
    QList<ForeignFile> files;
    const auto contract = TalosContract::find(castle.versions.contract).value();
    for (const Machine &machine : machinesOf(castle)) {
        const auto file = generateMachineConfig(castle, machine, contract, test::fakeSecrets());
        files.append({machine.name + u".yaml"_s, file.value().content});
    }
    return files;
}

} // namespace

void TestImportCastle::knowsTheExtensionsOfTheArticle()
{
    const Imported read = imported({{u"worker.yaml"_s,
        "version: v1alpha1\nmachine:\n  type: worker\n  install:\n    extensions:\n"
        "      - image: ghcr.io/siderolabs/iscsi-tools:v0.1.4\n"
        "      - image: ghcr.io/siderolabs/util-linux-tools:v2.39.3\n"
        "      - image: ghcr.io/siderolabs/gvisor:v1\n"}});
    QVERIFY2(read.castle, qPrintable(read.error));
    QVERIFY(read.castle->components.longhorn); // which is what they were for
    QVERIFY(read.text.contains("extensions: [siderolabs/gvisor]"));
    QVERIFY(!mentions(read.left, u"gvisor"_s) && !mentions(read.left, u"iscsi-tools"_s));
}

void TestImportCastle::takesATalhelperConfig()
{
    const Imported read = imported({
        {u"talconfig.yaml"_s,
            R"(clusterName: Home Lab
talosVersion: v1.10.4
kubernetesVersion: v1.33.1
endpoint: https://10.1.0.10:6443
domain: lab.local
clusterPodNets: [10.42.0.0/16]
clusterSvcNets: [10.43.0.0/16]
cniConfig: {name: none}
patches:
  - "@./global.yaml"
  - |-
    - op: add
      path: /machine/env/https_proxy
      value: http://proxy.lan
controlPlane:
  patches:
    - |-
      cluster: {apiServer: {extraArgs: {feature-gates: X=true}}}
worker:
  nodeLabels: {zone: cellar}
nodes:
  - hostname: anna
    ipAddress: 10.1.0.11
    controlPlane: true
    installDisk: /dev/sda
    networkInterfaces:
      - interface: eth0
        addresses: [10.1.0.11/24]
        routes: [{network: 0.0.0.0/0, gateway: 10.1.0.1}]
        vip: {ip: 10.1.0.10}
        mtu: 9000
  - hostname: bert
    ipAddress: 10.1.0.21
    controlPlane: false
    nodeLabels: {disk: ssd}
    schematic:
      customization:
        systemExtensions:
          officialExtensions: [siderolabs/iscsi-tools, siderolabs/nvidia-container-toolkit]
  - hostname: carl
    ipAddress: 10.1.0.22
    controlPlane: false
    machineFiles: [{path: /x, content: TOKEN, op: create}]
)"},
        {u"global.yaml"_s, "machine: {sysctls: {vm.max_map_count: \"262144\"}}\n"},
    });
    QVERIFY2(read.castle, qPrintable(read.error + QString::fromUtf8(read.text)));
    const Castle &castle = *read.castle;
    QCOMPARE(castle.name, u"home-lab"_s);
    QCOMPARE(castle.versions.talos, u"v1.10.4"_s);
    QCOMPARE(castle.versions.contract, u"v1.10"_s);
    QCOMPARE(castle.versions.kubernetes, u"v1.33.1"_s);
    QCOMPARE(castle.cluster.endpoint.vip->toString(), u"10.1.0.10"_s);
    QCOMPARE(castle.cluster.cni, Cni::None);
    QCOMPARE(castle.cluster.dnsDomain, u"lab.local"_s);
    QCOMPARE(castle.cluster.podSubnet.toString(), u"10.42.0.0/16"_s);
    QCOMPARE(castle.cluster.serviceSubnet.toString(), u"10.43.0.0/16"_s);
    QCOMPARE(castle.cluster.patches.size(), 1);
    QCOMPARE(castle.cluster.sysctls.keys(), QStringList {u"vm.max_map_count"_s});
    const Network lan = castle.networks.value(u"lan"_s);
    QCOMPARE(lan.cidr.toString(), u"10.1.0.0/24"_s);
    QCOMPARE(lan.mtu, 9000);
    QCOMPARE(castle.groups.size(), 3); // the workers have different images
    QCOMPARE(castle.groups.first().patches.size(), 1);
    // A machine's own labels replace those of its role.
    QCOMPARE(castle.groups[1].labels.keys(), {u"disk"_s});
    QCOMPARE(castle.groups[2].labels.keys(), {u"zone"_s});
    QVERIFY(castle.components.longhorn);
    QVERIFY(mentions(read.left, u"talconfig.yaml:25: machine.install.disk"_s));
    QCOMPARE(castle.groups[1].extensions.filter(u"nvidia-container-toolkit").size(), 1);
    QVERIFY(mentions(read.left, u"machine.files"_s));
    QCOMPARE(read.machines().first(), u"anna controlplane 10.1.0.11"_s);
    QVERIFY(!read.text.contains("TOKEN"));
}

void TestImportCastle::takesOurOwnConfigsBack_data()
{
    QTest::addColumn<QString>("talos");
    QTest::addColumn<QString>("contract");
    QTest::addColumn<QString>("kubernetes");
    QTest::newRow("v1.9") << u"v1.9.5"_s << u"v1.9"_s << u"v1.32.0"_s;
    QTest::newRow("v1.11") << u"v1.11.1"_s << u"v1.11"_s << u"v1.34.0"_s;
    QTest::newRow("v1.13") << u"v1.13.9"_s << u"v1.13"_s << u"v1.36.2"_s;
    QTest::newRow("v1.14") << u"v1.14.0"_s << u"v1.14"_s << u"v1.37.0"_s;
}

/// What Castello wrote says nothing that a castle cannot: no patch is needed, only secrets stay
/// behind.
void TestImportCastle::takesOurOwnConfigsBack()
{
    QFETCH(QString, talos);
    QFETCH(QString, contract);
    QFETCH(QString, kubernetes);
    Castle original = CastleBuilder().withoutLonghorn().dataDisks({}).castle();
    original.versions.talos = talos;
    original.versions.contract = contract;
    original.versions.kubernetes = kubernetes;
    original.groups.last().labels = {{u"disk"_s, u"ssd"_s}};
    original.networks.first().ntp = {u"time.lan"_s};
    const Imported read = imported(configsOf(original));
    QVERIFY2(read.castle, qPrintable(read.error + QString::fromUtf8(read.text)));
    const Castle &castle = *read.castle;
    QCOMPARE(castle.name, original.name);
    QCOMPARE(castle.versions.talos, talos);
    QCOMPARE(castle.versions.contract, contract);
    QCOMPARE(castle.versions.kubernetes, kubernetes);
    QVERIFY2(castle.cluster == original.cluster, read.text);
    QCOMPARE(castle.groups.size(), 2);
    for (qsizetype i = 0; i < castle.groups.size(); ++i) {
        const Group &group = castle.groups.at(i);
        QCOMPARE(group.role, original.groups.at(i).role);
        QCOMPARE(group.count, original.groups.at(i).count);
        QCOMPARE(group.labels, original.groups.at(i).labels);
        QCOMPARE(group.addresses.first().at(0), original.groups.at(i).addresses.first().at(0));
        QVERIFY2(group.patches.isEmpty() && group.overrides.isEmpty(), read.text);
    }
    const Network lan = castle.networks.value(u"lan"_s);
    QCOMPARE(lan.cidr, original.networks.first().cidr);
    QCOMPARE(lan.gateway, original.networks.first().gateway);
    QCOMPARE(lan.dns, original.networks.first().dns);
    QCOMPARE(lan.ntp, original.networks.first().ntp);
    QCOMPARE(read.left.filter(u"secrets import"_s), read.left);
    QVERIFY(!read.left.isEmpty());
}

void TestImportCastle::takesAProjectOfTalosctl()
{
    Castle original = CastleBuilder().withoutLonghorn().castle();
    QList<ForeignFile> files = configsOf(original);
    // As talosctl writes them: no names, no addresses.
    const auto plain = [](const ForeignFile &file, const QString &name) {
        return ForeignFile {name, file.text.first(file.text.indexOf("\n---\n") + 1)};
    };
    const Imported read = imported({plain(files.first(), u"controlplane.yaml"_s),
        plain(files.last(), u"worker.yaml"_s),
        {u"talosconfig"_s,
            "context: attic\ncontexts:\n  attic:\n    endpoints: [10.0.0.5, 10.0.0.6, 10.0.0.7]\n"
            "    nodes: [10.0.0.5, 10.0.0.8]\n"}});
    QVERIFY2(read.castle, qPrintable(read.error + QString::fromUtf8(read.text)));
    QCOMPARE(read.castle->groups.size(), 2);
    QCOMPARE(read.castle->groups.first().count, 3);
    QCOMPARE(read.castle->groups.first().role, MachineRole::ControlPlane);
    QCOMPARE(read.castle->groups.last().count, 1);
    QCOMPARE(read.castle->cluster.endpoint.host(), original.cluster.endpoint.host());
}

void TestImportCastle::keepsWhatDiffersAsPatches()
{
    Castle original = CastleBuilder().withoutLonghorn().dataDisks({}).castle();
    const auto patch = [](const QByteArray &text) {
        return TalosPatch {{CastleDocument::fromText(text).value().value()}, {}};
    };
    original.cluster.patches = {patch("machine: {env: {https_proxy: 'http://proxy.lan'}}")};
    original.groups.first().patches = {patch("cluster: {apiServer: {extraArgs: {v: '4'}}}"),
        patch("{apiVersion: v1alpha1, kind: WatchdogTimerConfig, device: /dev/watchdog0}")};
    const Imported read = imported(configsOf(original));
    QVERIFY2(read.castle, qPrintable(read.error + QString::fromUtf8(read.text)));
    QCOMPARE(read.castle->cluster.patches, original.cluster.patches);
    QCOMPARE(read.castle->groups.first().patches, original.groups.first().patches);
    QVERIFY(read.castle->groups.last().patches.isEmpty());
}

void TestImportCastle::takesNoSecret()
{
    for (const QString &contract : {u"v1.9"_s, u"v1.13"_s}) {
        Castle original = CastleBuilder().castle();
        original.versions.contract = contract;
        const Imported read = imported(configsOf(original));
        QVERIFY2(read.castle, qPrintable(read.error));
        const QByteArray all = read.text + read.left.join(u'\n').toUtf8();
        QVERIFY2(!all.contains("FAKE") && !all.contains("fake"), all);
        QVERIFY2(!all.contains(QByteArray("FAKE key").toBase64().first(8)), all);
    }
}

void TestImportCastle::takesNoSecretOfAPatch()
{
    const Imported read = imported({{u"talconfig.yaml"_s, R"(clusterName: x
endpoint: https://10.0.0.2:6443
patches:
  - cluster: {aescbcEncryptionSecret: HIDDEN1, aggregatorCA: {crt: a, key: HIDDEN2}, apiServer: {extraArgs: {v: '4'}}}
  - machine: {env: {TS_AUTHKEY: HIDDEN3, https_proxy: 'http://proxy.lan'}}
  - cluster: {extraManifestHeaders: {Authorization: Bearer HIDDEN4}}
  - {apiVersion: v1alpha1, kind: ExtensionServiceConfig, name: tailscale, environment: [TS_AUTHKEY=HIDDEN5]}
nodes: [{hostname: a, ipAddress: 10.0.0.3, controlPlane: true}]
)"}});
    QVERIFY2(read.castle, qPrintable(read.error));
    QVERIFY2(
        !read.text.contains("HIDDEN") && !read.left.join(u' ').contains(u"HIDDEN"_s), read.text);
    QVERIFY(read.text.contains("proxy.lan") && read.text.contains("extraArgs"));
    for (const QString &path :
        {u"secrets import"_s, u"machine.env.TS_AUTHKEY"_s, u"ExtensionServiceConfig"_s}) {
        QVERIFY2(mentions(read.left, path), qPrintable(path));
    }
}

void TestImportCastle::takesThePatchThatIsNamed()
{
    const Imported read = imported({{u"talos/talconfig.yaml"_s, R"(clusterName: x
endpoint: https://10.0.0.2:6443
defaults: &defaults {controlPlane: true}
patches: ["@./patches/global/cluster.yaml"]
controlPlane: {patches: ["@./patches/controller/cluster.yaml"]}
nodes: [{<<: *defaults, hostname: a, ipAddress: 10.0.0.3}, {hostname: b, ipAddress: 10.0.0.9, controlPlane: false}]
)"},
        {u"talos/patches/global/cluster.yaml"_s, "machine: {env: {A: global}}"},
        {u"talos/patches/controller/cluster.yaml"_s, "machine: {env: {B: controller}}"},
        {u"talos/talenv.yaml"_s, "secretDomain: lan"}});
    QVERIFY2(read.castle, qPrintable(read.error));
    QCOMPARE(read.castle->groups.size(), 2); // the merge key says that a is a control plane
    QCOMPARE(read.castle->cluster.patches.size(), 1);
    QCOMPARE(read.castle->groups.first().patches.size(), 1);
    QVERIFY(read.text.contains("A: global") && read.text.contains("B: controller"));
}

void TestImportCastle::terraformAndConfigsTellOfTheSameMachines()
{
    const QList<ForeignFile> configs = configsOf(CastleBuilder().withoutLonghorn().castle());
    const auto plain = [](const ForeignFile &file, const QString &name) {
        return ForeignFile {name, file.text.first(file.text.indexOf("\n---\n") + 1)};
    };
    const Imported read = imported({plain(configs.first(), u"controlplane.yaml"_s),
        plain(configs.last(), u"worker.yaml"_s),
        {u"main.tf"_s, R"(resource "proxmox_vm_qemu" "talos_control_plane" {
  count = 3
  name = "talos-${count.index}"
  ipconfig0 = "ip=10.0.0.1${count.index}/24,gw=10.0.0.1"
}
resource "proxmox_vm_qemu" "others" {
  count = 2
  vmid = 401 + count.index
  ipconfig0 = "ip=10.0.0.2${count.index}/24"
}
)"},
        {u"modules/vm/vm.tf"_s, "resource \"proxmox_vm_qemu\" \"vm\" {}"}});
    QVERIFY2(read.castle, qPrintable(read.error));
    QCOMPARE(read.castle->groups.size(), 2);
    QCOMPARE(read.castle->groups.first().role, MachineRole::ControlPlane);
    QCOMPARE(read.castle->groups.first().count, 3);
    QCOMPARE(read.castle->groups.last().count, 2);
    QCOMPARE(read.castle->groups.last().proxmox.vmids, (VmidRange {401, 402}));
    QVERIFY(read.castle->groups.first().proxmox.vmids.first > 402
        || read.castle->groups.first().proxmox.vmids.last < 401);
    QVERIFY(mentions(read.left, u"modules/vm/vm.tf"_s));
}

void TestImportCastle::takesTheInterfaceThatLeadsToTheMachine()
{
    const Imported read = imported({{u"talconfig.yaml"_s, R"(clusterName: x
endpoint: https://192.168.42.2:6443
nodes:
  - hostname: a
    controlPlane: true
    networkInterfaces:
      - {interface: thunderbolt0, addresses: [169.254.255.10/32], mtu: 65520}
      - {interface: eth0, addresses: [192.168.42.10/24], routes: [{network: 0.0.0.0/0, gateway: 192.168.42.1}]}
    ipAddress: 192.168.42.10
)"}});
    QVERIFY2(read.castle, qPrintable(read.error));
    QCOMPARE(read.castle->networks.size(), 1);
    QCOMPARE(read.castle->networks.first().cidr.toString(), u"192.168.42.0/24"_s);
    QVERIFY(!read.castle->networks.first().mtu);
    QVERIFY(mentions(read.left, u"talconfig.yaml:7: machine.network.interfaces.0"_s));
}

void TestImportCastle::theServerThatNoFileNamesIsNoMachine()
{
    QByteArray machines;
    for (int number = 10; number < 13; ++number) {
        machines += "  - hostname: n%1\n    ipAddress: 192.168.1.%1\n    controlPlane: true\n"
                    "    networkInterfaces: [{interface: eth0, addresses: [192.168.1.%1/24]}]\n"_ba
                        .replace("%1", QByteArray::number(number));
    }
    const Imported read = imported({{u"talconfig.yaml"_s,
        "clusterName: home\nendpoint: https://192.168.1.13:6443\nnodes:\n"_ba + machines}});
    QVERIFY2(read.castle, qPrintable(read.error));
    QCOMPARE(read.castle->groups.first().addresses.value(u"lan"_s).toString(),
        u"192.168.1.10-192.168.1.12"_s);
    QCOMPARE(proxmoxOf(read.castle->providers.first()).url, u"https://192.168.1.14:8006"_s);
}

void TestImportCastle::theNameOfTheApiStaysGood()
{
    const Imported read = imported({{u"talconfig.yaml"_s, R"(clusterName: x
endpoint: https://k8s.home.lan:6443
nodes:
  - {hostname: a, ipAddress: 10.0.0.3, controlPlane: true, networkInterfaces: [{interface: eth0, vip: {ip: 10.0.0.2}}]}
)"}});
    QVERIFY2(read.castle, qPrintable(read.error));
    QCOMPARE(read.castle->cluster.endpoint.vip->toString(), u"10.0.0.2"_s);
    QVERIFY(read.text.contains("k8s.home.lan"));
}

void TestImportCastle::refuses_data()
{
    QTest::addColumn<QString>("name");
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("says");
    QTest::newRow("no YAML") << u"a.yaml"_s << QByteArray("machine: [") << u"a.yaml"_s;
    QTest::newRow("no Terraform") << u"a.tf"_s << QByteArray("resource {") << u"a.tf"_s;
    QTest::newRow("no machine") << u"a.yaml"_s << QByteArray("a: 1") << u"talconfig.yaml"_s;
    QTest::newRow("nothing") << u"a.yaml"_s << QByteArray() << u"a.yaml: empty file"_s;
}

void TestImportCastle::refuses()
{
    QFETCH(QString, name);
    QFETCH(QByteArray, text);
    QFETCH(QString, says);
    const auto result = importCastle({.files = {{name, text}}});
    QVERIFY(!result);
    QVERIFY2(result.error().toString().contains(says), qPrintable(result.error().toString()));
}

void TestImportCastle::smallFilesGiveWhatTheySay()
{
    const auto small
        = [](const QString &name) { return imported(importSample(u"small/"_s + name)); };
    Imported read = small(u"01-ipaddress-only.talconfig.yaml"_s);
    QCOMPARE(read.machines(),
        (QStringList {u"oak controlplane 192.168.7.40"_s, u"elm worker 192.168.7.41"_s}));
    QCOMPARE(read.castle->cluster.endpoint.host(), u"192.168.7.40"_s);
    QCOMPARE(read.errors, QStringList());

    read = small(u"02-anchor-before-block.talconfig.yaml"_s);
    QVERIFY2(read.castle, qPrintable(read.error));
    QCOMPARE(read.castle->cluster.sysctls.value(u"vm.nr_hugepages"_s), u"1024"_s);

    read = small(u"03-network-without-address.tf"_s);
    QCOMPARE(read.castle->networks.first().cidr.toString(), u"192.168.1.0/24"_s);
    QCOMPARE(read.errors, QStringList());

    read = small(u"05-encrypted-machine-config.yaml"_s);
    QVERIFY2(read.castle && !read.text.contains("sops:") && !read.text.contains("ENC["), read.text);
    CASTELLO_MENTIONS(read.left, "secrets import");

    read = small(u"06-count-without-value.tf"_s);
    CASTELLO_MENTIONS(QStringList {read.error},
        "tf:5: proxmox_vm_qemu.cp: count = var.n: var.n has no value in any file; "
        "also specify the .tfvars file");

    read = small(u"07-ephemeral-larger-than-disk.talconfig.yaml"_s);
    QVERIFY2(read.castle && !read.text.contains("VolumeConfig"), read.text);
    CASTELLO_MENTIONS(read.left, "talconfig.yaml:17: VolumeConfig EPHEMERAL.provisioning");

    read = small(u"08-escaped-dollar.talconfig.yaml"_s);
    QCOMPARE(read.castle->cluster.patches.size(), 1);
    QCOMPARE(*read.castle->cluster.patches.first().documents.first().find(
                 u"cluster", u"apiServer", u"admissionControl"),
        YamlValue::mapping({{u"$patch"_s, u"delete"_s}}));

    read = small(u"09-card-names.talconfig.yaml"_s);
    QVERIFY2(!read.text.contains("wan") && !read.text.contains("02:00"), read.text);
    QCOMPARE(read.castle->cluster.endpoint.vip->toString(), u"192.168.7.20"_s);
    QCOMPARE(read.errors, QStringList());

    const auto ofProxmox = CastleDocument::fromText(
        importSample(u"small/10-address-of-proxmox.castle.yaml"_s).first().text);
    QVERIFY(
        std::ranges::contains(ofProxmox.diagnostics(), u"address-duplicate"_s, &Diagnostic::rule));
}

void TestImportCastle::readsFilesAsWindowsSavesThem()
{
    for (const QString &sample :
        {u"talhelper"_s, u"topf"_s, u"layers"_s, u"bpg"_s, u"shown.json"_s}) {
        const QByteArray clean = imported(importSample(sample)).text;
        QVERIFY(!clean.isEmpty());
        for (const auto encoding : {QStringConverter::Utf8, QStringConverter::Utf16LE}) {
            QList<ForeignFile> files = importSample(sample);
            for (ForeignFile &file : files) {
                file.text = QStringEncoder(encoding, QStringConverter::Flag::WriteBom)(
                    QString::fromUtf8(file.text).replace(u'\n', u"\r\n"_s));
            }
            QCOMPARE(imported(files).text, clean);
        }
    }
}

void TestImportCastle::refusesTooManyMachines()
{
    CASTELLO_MENTIONS(QStringList {imported(
                          {{u"talconfig.yaml"_s,
                              "clusterName: a\nnodes:\n" + "- {hostname: a}\n"_ba.repeated(5001)}})
                              .error},
        "more than 5000 machines");
    CASTELLO_MENTIONS(QStringList {imported(
                          {{u"a.tf"_s, "resource \"proxmox_vm_qemu\" \"a\" {\n count = 5001\n}\n"}})
                              .error},
        "more than 5000 machines");
}

QTEST_GUILESS_MAIN(TestImportCastle)

} // namespace tst_importcastle

#include "tst_importcastle.moc"
