// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/castlereader.h"
#include "model/generate/talos/generatetalos.h"
#include "model/generate/talos/taloscontract.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/fakesecrets.h"
#include "tests/support/files.h"
#include "tests/support/goldentree.h"
#include "tests/support/places.h"
#include "tests/support/shared.h"
#include "tests/support/talosschema.h"

#include <QTest>

namespace tst_generatetalos {

using namespace castello;
using namespace Qt::StringLiterals;
using castello::test::CastleBuilder;

class TestGenerateTalos : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theBuilderMakesTheSample();
    void equalsTheGoldenTree();
    void marksWhatIsSecret();
    void passesTalosSchema_data();
    void passesTalosSchema();
    void refusesAnUnknownContract();
};

namespace {

QList<GeneratedFile> filesOf(const Castle &castle, const TalosOptions &options = {})
{
    return generateTalos(castle, test::fakeSecrets(), test::fakeCertificate("admin"), options)
        .value_or(QList<GeneratedFile>());
}

/// With everything that a machine config can be told.
Castle fullCastle()
{
    Castle castle = CastleBuilder().dataDisks({{u"a"_s, 10}, {u"longhorn"_s, 10}}).castle();
    castle.networks[u"lan"_s].ntp = {u"192.168.1.1"_s};
    castle.networks[u"lan"_s].mtu = 9000;
    castle.cluster.sysctls = {{u"vm.max_map_count"_s, u"262144"_s}};
    castle.cluster.kernelModules = {u"nvme_tcp"_s};
    castle.cluster.registryMirrors = {{u"docker.io"_s, u"https://mirror.lan"_s}};
    castle.cluster.kubeProxy = false;
    castle.cluster.cni = Cni::None;
    castle.groups[0].labels = {{u"disk"_s, u"ssd"_s}};
    castle.groups[1].taints = {{u"gpu"_s, u"true:NoSchedule"_s}};
    castle.groups[1].patches = {{{YamlValue::mapping({{u"machine"_s,
        YamlValue::mapping({{u"certSANs"_s, YamlValue::sequence({u"castle.test"_s})}})}})}}};
    return castle;
}

} // namespace

void TestGenerateTalos::theBuilderMakesTheSample()
{
    QFile file(test::sourcePath(u"resources/samples/tazlab.castle.yaml"_s));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const auto document = readYaml(file.readAll());
    QVERIFY(document);
    const CastleReading sample = readCastle(*document);
    QVERIFY(sample.castle);
    Castle built = CastleBuilder().castle();
    built.cluster.hasZoneLabels = true;
    QCOMPARE(built.versions, sample.castle->versions);
    QCOMPARE(built.groups, sample.castle->groups);
    QCOMPARE(built.networks, sample.castle->networks);
    QVERIFY(built == *sample.castle);
}

void TestGenerateTalos::equalsTheGoldenTree()
{
    const Castle castle = CastleBuilder().castle();
    const QList<GeneratedFile> files = filesOf(castle);
    QCOMPARE(files.size(), 8);
    QCOMPARE(files, filesOf(castle)); // same input, same bytes
    QCOMPARE(
        test::goldenDifferences(u"generate/tazlab/infrastructure"_s, files).join(u'\n'), QString());
}

void TestGenerateTalos::marksWhatIsSecret()
{
    const SecretsBundle secrets = test::fakeSecrets();
    for (const GeneratedFile &file : filesOf(CastleBuilder().castle())) {
        const bool holdsSecret = file.content.contains(secrets.trustdToken.reveal().toByteArray())
            || file.content.contains(QByteArray("FAKE key of admin\n").toBase64());
        QCOMPARE(file.sensitivity == Sensitivity::Secret, holdsSecret);
    }
}

void TestGenerateTalos::passesTalosSchema_data()
{
    QTest::addColumn<QString>("contract");
    QTest::addColumn<Castle>("castle");
    for (const QString &contract : TalosContract::supportedNames()) {
        const auto row = [&contract](const char *name, const Castle &castle) {
            QTest::addRow("%s, %s", qPrintable(contract), name) << contract << castle;
        };
        row("the sample", CastleBuilder().castle());
        row("one machine", CastleBuilder().controlPlanes(1).workers(0).castle());
        row("Longhorn on the system disk", CastleBuilder().dataDisks({}).castle());
        row("everything", fullCastle());
    }
}

void TestGenerateTalos::passesTalosSchema()
{
    CASTELLO_NEED_SHARED(schemas, "talos/schemas");
    QFETCH(QString, contract);
    QFETCH(Castle, castle);
    const QString schema = schemas + u"/config.schema.%1.json"_s.arg(contract);

    castle.versions.contract = contract;
    castle.versions.talos = contract + u".0"_s;
    castle.versions.kubernetes = u"v1.32.0"_s; // the only one that all of them run
    int checked = 0;
    for (const GeneratedFile &file : filesOf(castle, {.extraSans = {u"127.0.0.1"_s}})) {
        if (!file.path.startsWith(u"talos/machines/"_s)) {
            continue;
        }
        QCOMPARE(test::talosSchemaFindings(file.content, schema).join(u'\n'), QString());
        checked += int(file.content.count("\n---\n")) + 1;
    }
    QVERIFY(checked >= 1);
    // The schema does refuse what is wrong.
    const YamlValue wrong = YamlValue::mapping({{u"version"_s, u"v1alpha1"_s}, {u"nonsense"_s, 1}});
    QCOMPARE(test::schemaFindings(wrong, schema, u"v1alpha1.Config"_s).size(), 1);
}

void TestGenerateTalos::refusesAnUnknownContract()
{
    Castle castle = CastleBuilder().castle();
    castle.versions.contract = u"v1.99"_s;
    const auto files = generateTalos(castle, test::fakeSecrets(), test::fakeCertificate("admin"));
    QVERIFY(!files);
    QCOMPARE(files.error().code, ErrorCode::InvalidInput);
}

QTEST_GUILESS_MAIN(TestGenerateTalos)

} // namespace tst_generatetalos

#include "tst_generatetalos.moc"
