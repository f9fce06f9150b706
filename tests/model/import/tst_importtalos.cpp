// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/machineconfig.h"
#include "model/import/talos/gotemplate.h"
#include "model/yaml/yamlreader.h"
#include "tests/model/import/imported.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/fakesecrets.h"

#include <QTest>

namespace tst_importtalos {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

QList<ForeignFile> generatedConfigs(const Castle &castle)
{
    QList<ForeignFile> files;
    for (const Machine &machine : machinesOf(castle)) {
        files.append({machine.name + u".yaml"_s,
            generateMachineConfig(
                castle, machine, *TalosContract::find(castle.versions.contract), fakeSecrets())
                .value()
                .content});
    }
    return files;
}

QByteArray configOf(const Imported &read, qsizetype machine)
{
    return generatedConfigs(*read.castle).at(machine).text;
}

} // namespace

class TestImportTalos : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void takesTalhelperWithItsSurroundings()
    {
        const Imported read = imported(importSample(u"talhelper"_s));
        QCOMPARE(read.machines(),
            (QStringList {u"oak controlplane 10.1.0.11"_s, u"elm worker 10.1.0.21"_s}));
        QCOMPARE(read.errors, QStringList());
        QCOMPARE(read.castle->versions.talos, u"v1.12.6"_s);
        QCOMPARE(read.castle->versions.kubernetes, u"v1.34.3"_s);
        QCOMPARE(read.castle->networks.first().cidr.toString(), u"10.1.0.0/23"_s);
        const QByteArray elm = configOf(read, 1);
        QVERIFY2(elm.contains("ZONE: cellar") && elm.contains("$5") && !elm.contains("$$")
                && !elm.contains("OWNER") && elm.contains("disableDefault: true"),
            elm);
        CASTELLO_MENTIONS(read.all, "talconfig.yaml:1: metadata.name: Cantina Über → cantina-uber");
        CASTELLO_MENTIONS(read.all, "patches/vip.yaml:3: cluster.endpoint.vip: 10.1.0.10");
        CASTELLO_MENTIONS(read.left,
            "patches/all.yaml:5: machine.env.OWNER: OWNER is not defined in any readable "
            "talenv.yaml");
        CASTELLO_MENTIONS(read.left, "patches/README.md");
        CASTELLO_MENTIONS(read.assumed, "worker.memory: 8GiB");
    }

    void whatWasEncryptedStaysOutOfPatches()
    {
        ImportSources sources;
        sources.files = {{u"talconfig.yaml"_s,
                             "clusterName: a\nendpoint: https://${API}:6443\n"
                             "additionalApiServerCertSans: [plain.lan, 'k8s.${DOMAIN}']\n"
                             "patches: ['@p.sops.yaml', 'machine: {nodeLabels: {\"${DOMAIN}/a\": "
                             "b, c: \"${DOMAIN}\"}}']\n"
                             "nodes: [{hostname: a, ipAddress: 10.0.0.3, controlPlane: true}]\n"},
            {u"talenv.sops.yaml"_s, "API: ENC[a]\nDOMAIN: ENC[b]\nsops: {mac: env}\n"},
            {u"p.sops.yaml"_s,
                "machine:\n  env:\n    OPEN: kept\n    SHUT: ENC[c]\nsops: {mac: patch}\n"}};
        Imported read = importedOf(sources);
        CASTELLO_MENTIONS(read.left, "API is not defined");
        CASTELLO_MENTIONS(read.left, "p.sops.yaml:4: machine.env.SHUT: the value is encrypted");
        sources.decrypt = [](const QByteArray &file) -> Result<QList<YamlValue>> {
            return *readYamlDocuments(file.contains("mac: env")
                    ? "{API: 10.0.0.2, DOMAIN: 'HIDDEN, HIDDEN'}"
                    : "machine: {env: {OPEN: kept, SHUT: HIDDEN}}");
        };
        read = importedOf(sources);
        QCOMPARE(read.castle->cluster.endpoint.host(), u"10.0.0.2"_s);
        CASTELLO_MENTIONS(read.all,
            "10.0.0.2: this value was encrypted, and is now in plaintext in the castle file");
        CASTELLO_MENTIONS(read.left, "machine.env.SHUT: this value was encrypted");
        QVERIFY2(read.text.contains("plain.lan") && read.text.contains("OPEN: kept")
                && !read.text.contains("HIDDEN"),
            read.text);
        QVERIFY2(!mentions(read.all, u"HIDDEN"_s), qPrintable(read.all.join(u'\n')));
    }

    void aConfigBesideTalhelpersIsNoFurtherMachine()
    {
        const Imported read = imported(importSample(u"talhelper"_s)
            + QList<ForeignFile> {
                {u"machineconfig.yaml"_s, "version: v1alpha1\nmachine: {type: controlplane}\n"},
                {u"clusterconfig/oak.yaml"_s,
                    "version: v1alpha1\nmachine: {type: controlplane, network: {hostname: "
                    "oak}}\n"}});
        QCOMPARE(read.machines().size(), 2);
        CASTELLO_MENTIONS(read.left,
            "machineconfig.yaml: the config of these machines is taken from other imported files");
    }

    void namesThatCountFromZeroStay()
    {
        const Imported read = imported({{u"talconfig.yaml"_s,
            "nodes:\n- {hostname: cp, ipAddress: 10.0.0.3, controlPlane: true}\n"
            "- {hostname: worker-0, ipAddress: 10.0.0.10}\n- {hostname: worker-1, ipAddress: "
            "10.0.0.11}\n"}});
        QCOMPARE(read.machines(),
            (QStringList {u"cp controlplane 10.0.0.3"_s,
                u"worker-0 worker 10.0.0.10"_s,
                u"worker-1 worker 10.0.0.11"_s}));
        QCOMPARE(read.errors, QStringList());
    }

    void kubernetesIsNeverMadeOlder()
    {
        const Imported read = imported({{u"talconfig.yaml"_s,
            "talosVersion: v1.12.4\nkubernetesVersion: v1.36.3\nnodes: [{hostname: a, "
            "controlPlane: true}]"}});
        QCOMPARE(read.castle->versions.kubernetes, u"v1.36.3"_s);
        QVERIFY(!read.errors.isEmpty());
    }

    void whatPatchesSayOfOneLinkGoesTogether()
    {
        const Imported read = imported({{u"common.yaml"_s,
                                            "machine: {network: {interfaces: [{interface: eth0, "
                                            "mtu: 9000, routes: [{gateway: 10.0.0.1}]}],"
                                            " nameservers: [9.9.9.9]}}"},
            {u"cp1.yaml"_s,
                "machine: {network: {hostname: a, nameservers: {$patch: delete}, interfaces: "
                "[{interface: eth0, addresses: [10.0.0.5/24]}]}}\n"
                "---\nmachine: {network: {nameservers: [1.1.1.1]}}"}});
        QCOMPARE(read.machines(), QStringList {u"a controlplane 10.0.0.5"_s});
        const Network lan = read.castle->networks.first();
        QCOMPARE(lan.gateway->toString(), u"10.0.0.1"_s);
        QCOMPARE(lan.mtu, 9000);
        QCOMPARE(read.after[u"networks.lan.gateway"_s], u"10.0.0.1"_s);
        QCOMPARE(lan.dns, QList {*IpAddress::parse(u"1.1.1.1")});
    }

    void noSecretComesByAnotherWay()
    {
        const Imported read = imported(
            {{u"talconfig.yaml"_s,
                 "endpoint: https://admin:HIDDEN@10.0.0.9:6443\nnodes:\n"
                 "- hostname: a\n  nodeLabels: {api-token: HIDDEN, b: token=HIDDEN}\n  patches:\n"
                 "  - machine: {env: {DB_PASS: HIDDEN}, kubelet: {extraArgs: {token: [HIDDEN]}}}\n"
                 "  - machine: {systemDiskEncryption: {state: {keys: [{kms: {endpoint: "
                 "'https://u:HIDDEN@kms'}}]}}}\n"},
                {u"talenv.yaml"_s, "A: *HIDDEN"},
                {u"talenv.yml"_s, "A: !HIDDEN"}});
        QVERIFY2(read.castle && !read.text.contains("HIDDEN"), read.text);
        QVERIFY2(!mentions(read.all, u"HIDDEN"_s), qPrintable(read.all.join(u'\n')));
    }

    void nothingUnresolvedGoesInSilence()
    {
        const Imported read = imported({{u"talconfig.yaml"_s,
            "kubernetesVersion: v1.33.1-fat\nnodes:\n- hostname: a\n  controlPlane: ${CP}\n  "
            "nodeTaints: {gpu: '${T}:NoSchedule'}\n"
            "  nameservers: [dns.lan]\n  patches:\n  - machine: {install: {image: "
            "'own.lan/installer:v1.13.2'}}\n"
            "  - cluster: {apiServer: {image: 'registry.k8s.io/kube-apiserver:v1.34.4'}}\n"}});
        QCOMPARE(read.castle->versions.kubernetes, u"v1.33.1"_s);
        for (const QString &word : {u"CP is not defined"_s,
                 u"nodeTaints"_s,
                 u"nameservers.0"_s,
                 u"install.image"_s,
                 u"v1.34.4"_s}) {
            QVERIFY2(mentions(read.left, word), qPrintable(word));
        }
    }

    void aPrivateImageFactoryIsKept()
    {
        Castle castle = CastleBuilder().castle();
        QCOMPARE(imported(generatedConfigs(castle)).castle->sources.imageFactory, QString());
        castle.sources.imageFactory = u"https://factory.lan:8443"_s;
        const Imported read = imported(generatedConfigs(castle));
        QCOMPARE(read.castle->sources.imageFactory, castle.sources.imageFactory);
        CASTELLO_MENTIONS(read.all, "sources.imageFactory");
    }

    void variablesUnfoldWithinALimit()
    {
        const Imported read = imported({{u"talenv.yaml"_s, "A: " + QByteArray(1'000'000, 'x')},
            {u"talconfig.yaml"_s,
                "nodes: [{hostname: a}]\nother: [" + "$A, "_ba.repeated(5000) + "]"}});
        QCOMPARE(read.machines().size(), 1);
    }

    void aHostnameLeadsToItsOwnMachine()
    {
        Castle castle = CastleBuilder().castle();
        castle.groups.last().overrides[2].hostname = u"controlplane-4"_s;
        const auto place = placeNamed(castle, u"controlplane-4"_s);
        QCOMPARE(place->group->key, u"worker"_s);
        QCOMPARE(place->ordinal, 2);
        QCOMPARE(placeNamed(castle, u"worker-9"_s)->ordinal, 9);
        QVERIFY(!placeNamed(castle, u"worker-2"_s) && !placeNamed(castle, u"worker-01"_s));
    }

    void takesTopf()
    {
        const Imported read = imported(importSample(u"topf"_s));
        QCOMPARE(read.machines(),
            (QStringList {u"ash controlplane 10.2.0.11"_s, u"fir worker 10.2.0.21"_s}));
        QCOMPARE(read.errors, QStringList());
        QCOMPARE(read.castle->versions.talos, u"v1.13.7"_s);
        QCOMPARE(read.castle->networks.first().gateway->toString(), u"10.2.0.1"_s);
        QCOMPARE(read.castle->networks.first().mtu, 9000);
        QCOMPARE(read.castle->cluster.kernelModules, QStringList {u"nbd"_s});
        QVERIFY(configOf(read, 0).contains("v: \"4\"") && !configOf(read, 0).contains("dm_crypt"));
        QVERIFY(configOf(read, 1).contains("dm_crypt") && configOf(read, 1).contains("disk: ssd"));
        CASTELLO_MENTIONS(read.left,
            "all/30-mirror.yaml.tpl: cannot evaluate {{ env \"MIRROR\" }} in line 3 "
            "of this template");
    }

    void rendersGoTemplates()
    {
        const YamlValue data = *readYaml("{A: x, No: false, List: [1, 2], In: {B: y}}");
        const auto rendered = [&data](const QString &text) {
            return renderGoTemplate(text, data).value_or(u"refused"_s);
        };
        QCOMPARE(rendered(u"a \n{{- .A -}}\n b{{/* c */}}"_s), u"axb"_s);
        QCOMPARE(
            rendered(
                u"{{ if .No }}1{{ else if and (eq .A \"x\") (not .No) }}2{{ else }}3{{ end }}"_s),
            u"2"_s);
        QCOMPARE(
            rendered(
                u"{{ range .List }}{{ . }}{{ $.A }}{{ end }}{{ with .In }}{{ .B | quote }}{{ end }}"_s),
            u"1x2x\"y\""_s);
        QCOMPARE(rendered(u"{{ if .No }}{{ toYaml .In }}{{ end }}"_s), QString());
        for (const QString &text : {u"{{ .Missing }}"_s,
                 u"{{ if .A }}"_s,
                 u"{{ end }}"_s,
                 u"{{ \" }}{{ ( }}"_s,
                 u"{{ if .A }}"_s.repeated(9999)}) {
            QCOMPARE(rendered(text), u"refused"_s);
        }
    }

    void takesLayersInTheirOrder()
    {
        const Imported read = imported(importSample(u"layers"_s));
        QCOMPARE(read.machines(),
            (QStringList {u"yew controlplane 10.3.0.11"_s, u"box worker 10.3.0.21"_s}));
        QCOMPARE(read.castle->versions.talos, u"v1.13.4"_s);
        const QByteArray box = configOf(read, 1);
        QVERIFY2(box.contains("LEVEL: later") && box.contains("ALL:") && !box.contains("GPU")
                && !box.contains("bond0"),
            box);
        CASTELLO_MENTIONS(read.left, "gpu.yaml: no machine references this patch");
        CASTELLO_MENTIONS(read.left, "base.yaml.j2: templates cannot be imported");
        CASTELLO_MENTIONS(read.assumed, "worker.role");
    }

    void aCommonPatchStaysBehindOneThatItOverrides()
    {
        const Imported read = imported({{u"talconfig.yaml"_s,
            "patches: ['machine: {env: {A: all}}']\nnodes:\n"
            "- {hostname: a, controlPlane: true, patches: ['machine: {env: {A: own}}']}\n- "
            "{hostname: b}\n"}});
        QVERIFY(configOf(read, 0).contains("A: all") && configOf(read, 1).contains("A: all"));
    }

    void givesTheSameConfigsAgain_data()
    {
        QTest::addColumn<QString>("contract");
        QTest::addColumn<bool>("isAdorned");
        for (const QString &contract : TalosContract::supportedNames()) {
            QTest::addRow("%s plain", qPrintable(contract)) << contract << false;
            QTest::addRow("%s adorned", qPrintable(contract)) << contract << true;
        }
    }

    /// Byte for byte, on a Talos that was upgraded since, once the castle has its id again.
    void givesTheSameConfigsAgain()
    {
        QFETCH(QString, contract);
        QFETCH(bool, isAdorned);
        Castle castle = CastleBuilder().castle();
        castle.versions.talos = u"v1.14.0"_s;
        castle.versions.contract = contract;
        if (isAdorned) {
            castle.cluster.cni = Cni::Cilium;
            castle.versions.cilium = u"1.19.3"_s;
            castle.cluster.diskEncryption = kKeyOfMachine;
            castle.cluster.sysctls = {{u"vm.max_map_count"_s, u"262144"_s}};
            castle.cluster.kernelModules = {u"nbd"_s};
            castle.groups.first().taints = {{u"own"_s, u"x:NoSchedule"_s}};
            castle.groups.last().key = castle.groups.last().id = u"big"_s;
            castle.groups.last().overrides[1].absent = true;
            castle.groups.last().labels = {{u"disk"_s, u"ssd"_s}};
        }
        const QList<ForeignFile> configs = generatedConfigs(castle);
        Imported read = imported(configs);
        QVERIFY2(read.castle, qPrintable(read.error));
        read.castle->id = castleIdOrRehearsalId(castle);
        const QList<ForeignFile> again = generatedConfigs(*read.castle);
        QCOMPARE(again.size(), configs.size());
        for (qsizetype i = 0; i < configs.size(); ++i) {
            QCOMPARE(again.at(i).text.split('\n'), configs.at(i).text.split('\n'));
        }
    }

    void theLivingBeatTheirFiles()
    {
        LivingMachine oak;
        oak.askedAt = u"10.1.0.10"_s; // the VIP
        oak.hostname = u"oak"_s;
        oak.talosVersion = u"v1.13.2"_s;
        oak.addresses = {u"10.1.0.10/32"_s, u"10.1.0.77/23"_s};
        oak.gateway = *IpAddress::parse(u"10.1.1.254");
        oak.cores = 6;
        oak.config = Secret("version: v1alpha1\nmachine: {type: controlplane}\n---\n"
                            "{apiVersion: v1alpha1, kind: Layer2VIPConfig, name: 10.1.0.10}\n");
        const Imported read = importedOf({.files = importSample(u"talhelper"_s), .living = {oak}});
        QCOMPARE(read.machines(), QStringList {u"oak controlplane 10.1.0.77"_s});
        QCOMPARE(read.castle->versions.talos, u"v1.13.2"_s);
        QCOMPARE(read.castle->groups.first().cores, 6);
        QCOMPARE(read.castle->networks.first().gateway, oak.gateway);
        CASTELLO_MENTIONS(
            read.left, "v1.12.6 → v1.13.2: the import source oak has a different value");
        CASTELLO_MENTIONS(read.left, "elm: this machine is not in the running cluster");
    }
};

QTEST_GUILESS_MAIN(TestImportTalos)

} // namespace tst_importtalos

#include "tst_importtalos.moc"
