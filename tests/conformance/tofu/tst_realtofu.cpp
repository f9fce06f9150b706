// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/filewriter.h"
#include "backends/secrets/pki/talosbundle.h"
#include "model/generate/talos/machineconfig.h"
#include "model/generate/tofu/hclwriter.h"
#include "model/generate/tofu/tofuproject.h"
#include "model/text/linediff.h"
#include "model/yaml/yamljson.h"
#include "tests/model/generate/tofu/anytofucastle.h"
#include "tests/support/goldentree.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

namespace tst_realtofu {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr int kComparedCastles = 60;

/// Ephemeral values leave by a provisioner only. The secrets are those of this test.
const QByteArray kDump = R"(
resource "terraform_data" "dump" {
  for_each = local.machines
  provisioner "local-exec" {
    command = "printenv CONFIG > ${each.key}.config; printenv FACTS > ${each.key}.facts"
    environment = {
      CONFIG = ephemeral.talos_machine_configuration.machine[each.key].machine_configuration
      FACTS = join(" ", flatten([each.value.uuid, each.value.server, each.value.host, each.value.vmid,
        each.value.cores, each.value.memory, each.value.system_disk, each.value.cards[*].mac]))
    }
  }
}
)";

/// In the place of the resource, which would ask the Image Factory.
const QByteArray kLiteralSchematic = "locals { served_schematics = {} }\n";

QString described(const Machine &machine)
{
    QStringList words {machine.id.toString(),
        machine.host.provider,
        machine.host.host,
        machine.preferredId,
        QString::number(machine.cores),
        QString::number(machine.memory.count),
        QString::number(machine.systemDisk.count)};
    for (const MachineInterface &card : machine.interfaces) {
        words.append(card.mac.toLower());
    }
    return words.join(u' ');
}

/// By value, documents in their order.
QByteArray comparable(const QByteArray &config)
{
    QJsonArray documents;
    const QList<YamlValue> read = readYamlDocuments(config).value();
    for (const YamlValue &document : read) {
        documents.append(toJson(document));
    }
    return QJsonDocument(documents).toJson();
}

} // namespace

/// Our projects before OpenTofu and its providers.
class TestRealTofu : public QObject
{
    Q_OBJECT

    QTemporaryDir m_home;
    AgeIdentity m_identity = AgeIdentity::create().value();
    SecretsBundle m_secrets = createSecretsBundle(QDateTime::currentDateTimeUtc()).value();
    QByteArray m_said;

    [[nodiscard]] bool tofu(const QString &folder, const QString &line)
    {
        QProcess process;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"TF_CLI_CONFIG_FILE"_s, m_home.filePath(u"tofurc"_s));
        environment.insert(u"SOPS_AGE_KEY"_s, QString::fromUtf8(m_identity.toText().reveal()));
        process.setProcessEnvironment(environment);
        process.setWorkingDirectory(folder);
        process.start(u"tofu"_s, line.split(u' '));
        const bool isGood = process.waitForFinished(300'000) && process.exitCode() == 0;
        m_said = isGood ? process.readAllStandardOutput()
                        : process.readAllStandardError() + process.readAllStandardOutput();
        return isGood;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QString overrides;
        for (const QString &provider :
            {u"bpg/proxmox"_s, u"siderolabs/talos"_s, u"carlpett/sops"_s}) {
            const QString program = QStandardPaths::findExecutable(
                "terraform-provider-"_L1 + provider.section(u'/', 1));
            if (program.isEmpty() || QStandardPaths::findExecutable(u"tofu"_s).isEmpty()
                || !qEnvironmentVariableIsSet("CASTELLO_CONFORMANCE")) {
                QSKIP(
                    "needs tofu and its providers proxmox, talos and sops: ./dev conformance tofu");
            }
            overrides
                += hclString(provider) + " = "_L1 + hclString(QFileInfo(program).path()) + u'\n';
        }
        QVERIFY(writeFile(m_home.filePath(u"tofurc"_s),
            "provider_installation {\ndev_overrides {\n" + overrides.toUtf8() + "}\n}\n"));
    }

    void aThousandProjectsAreAsFmtLeavesThem()
    {
        const QTemporaryDir all;
        QRandomGenerator random(29);
        QSet<QByteArray> written;
        for (int round = 0; round < 1000; ++round) {
            QList<GeneratedFile> files
                = generateTofu({anyTofuCastle(m_secrets.os.certificate, random)}).value();
            files.removeIf(
                [&written](const GeneratedFile &file) { return written.contains(file.content); });
            writeTree(all.filePath(QString::number(round)), files);
            for (const GeneratedFile &file : std::as_const(files)) {
                written.insert(file.content);
            }
        }
        QVERIFY2(tofu(all.path(), u"fmt -check -diff -recursive -no-color"_s), m_said.left(4000));
    }

    void awkwardTextsStayText()
    {
        YamlValue texts = YamlValue::mapping();
        for (const QString &text : awkwardTexts()) {
            texts.insert(text, text);
        }
        const QTemporaryDir folder;
        writeTree(folder.path(),
            {{u"main.tf"_s, "variable \"a\" {}\noutput \"a\" { value = var.a }\n"},
                {u"a.auto.tfvars"_s, hclVariables(YamlValue::mapping({{u"a"_s, texts}}))}});
        QVERIFY2(tofu(folder.path(), u"fmt -check -diff"_s), m_said);
        QVERIFY2(tofu(folder.path(), u"apply -auto-approve"_s), m_said);
        QVERIFY(tofu(folder.path(), u"output -json a"_s));
        QCOMPARE(QJsonDocument::fromJson(m_said).object(), toJson(texts).toObject());
    }

    void machinesAndConfigsAreThoseOfCastello_data()
    {
        QTest::addColumn<int>("seed");
        for (int seed = 0; seed < kComparedCastles; ++seed) {
            QTest::addRow("%d", seed) << seed;
        }
    }

    void machinesAndConfigsAreThoseOfCastello()
    {
        QFETCH(int, seed);
        QRandomGenerator random {quint32(seed)};
        TofuInput input {anyTofuCastle(m_secrets.os.certificate, random)};
        const Castle &castle = input.castle;
        for (const QString &server : castle.sources.credentials.keys()) {
            input.logins.insert(server, Secret("robot$a:0123: #'"));
        }
        const QTemporaryDir folder;
        QList<GeneratedFile> files = generateTofu(input).value();
        files += {{u"schematic.tf"_s, kLiteralSchematic},
            {u"dump.tf"_s, kDump},
            {u"talos/secrets.yaml"_s,
                writeSecretsYaml(m_secrets).reveal().toByteArray(),
                Sensitivity::Secret}};
        QVERIFY(writeGeneratedFiles(folder.path(),
            files,
            {{m_identity.recipient()}, {m_identity}, QDateTime::currentDateTimeUtc()}));
        if (seed < 10) {
            QVERIFY2(tofu(folder.path(), u"validate -no-color"_s), m_said);
        }
        QVERIFY2(
            tofu(folder.path(), u"apply -no-color -auto-approve -target=terraform_data.dump"_s),
            m_said);
        QCOMPARE(QDir(folder.path()).entryList({u"*.facts"_s}).size(), machinesOf(castle).size());
        for (const Machine &machine : machinesOf(castle)) {
            QCOMPARE(readIfThere(folder.filePath(machine.name + u".facts"_s)).value().trimmed(),
                described(machine).toUtf8());
            const auto ours = generateMachineConfig(castle,
                machine,
                *TalosContract::find(castle.versions.contract),
                m_secrets,
                {},
                input.logins);
            const QByteArray difference = unifiedDiff(
                diffLines(comparable(ours->content),
                    comparable(readIfThere(folder.filePath(machine.name + u".config"_s)).value())),
                0);
            QVERIFY2(difference.isEmpty(),
                castle.versions.contract.toUtf8() + '\n' + difference.left(600));
        }
    }
};

QTEST_GUILESS_MAIN(TestRealTofu)

} // namespace tst_realtofu

#include "tst_realtofu.moc"
