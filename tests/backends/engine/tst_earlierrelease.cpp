// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A castle that an earlier release deployed lives on: what this one writes differs from what that
// one wrote in the lines that are listed here, and each of them has its reason in the plan.
#include "backends/secrets/keystores/passphrasekeystore.h"
#include "backends/secrets/pki/talosbundle.h"
#include "backends/secrets/sops/sopsfile.h"
#include "model/document/castledocument.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/talos/generatetalos.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/await.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/files.h"
#include "tests/support/places.h"

#include <QDir>
#include <QDirIterator>
#include <QTest>

namespace tst_earlierrelease {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestEarlierRelease : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void fluxGetsAlmostTheSame();
    void machinesGetAlmostTheSame();
    void filesThatChangeHaveTheirReason();
    void machinesTakeItWithoutARestart_data();
    void machinesTakeItWithoutARestart();

private:
    QDir m_folder {sourcePath(u"tests/data/released/f583555/castle"_s)};
    Castle m_castle;
};

namespace {

/// Lines that are in one text only, the old ones first.
QStringList changedLines(const QByteArray &before, const QByteArray &after)
{
    QStringList old = QString::fromUtf8(before).split(u'\n');
    QStringList added;
    for (const QString &line : QString::fromUtf8(after).split(u'\n')) {
        if (!old.removeOne(line)) {
            added.append(u'+' + line.trimmed());
        }
    }
    QStringList changed;
    for (const QString &line : std::as_const(old)) {
        changed.append(u'-' + line.trimmed());
    }
    return changed + added;
}

} // namespace

void TestEarlierRelease::initTestCase()
{
    const auto document = CastleDocument::open(m_folder.filePath(u"home.castle.yaml"_s));
    QVERIFY(document && document->castle());
    m_castle = *document->castle();
}

void TestEarlierRelease::fluxGetsAlmostTheSame()
{
    const QStringList keepsData {u"+patches:"_s,
        u"+- target:"_s,
        u"+kind: (CustomResourceDefinition|Namespace|PersistentVolumeClaim)"_s,
        u"+patch: |"_s,
        u"+apiVersion: v1"_s,
        u"+kind: Any"_s,
        u"+metadata:"_s,
        u"+name: all"_s,
        u"+annotations:"_s,
        u"+kustomize.toolkit.fluxcd.io/prune: disabled"_s};
    const QMap<QString, QStringList> expected {
        {u".sourceignore"_s, {u"-*.md"_s}},
        {u"clusters/tazlab/apps.yaml"_s, keepsData},
        {u"clusters/tazlab/flux-system/gotk-sync.yaml"_s, keepsData},
        {u"clusters/tazlab/flux-system/kustomization.yaml"_s, {u"+- gotk-components.yaml"_s}},
        {u"clusters/tazlab/infrastructure.yaml"_s, {u"-prune: true"_s, u"+prune: false"_s}},
        {u"infrastructure/tazlab/controllers/longhorn/longhorn.yaml"_s,
            {u"-interval: 24h"_s,
                u"-preUpgradeChecker:"_s,
                u"-jobEnabled: false"_s,
                u"-deletingConfirmationFlag: true"_s,
                u"+annotations:"_s,
                u"+kustomize.toolkit.fluxcd.io/prune: disabled"_s,
                u"+interval: 1h"_s,
                u"+createDefaultDiskLabeledNodes: true"_s,
                u"+offlineReplicaRebuilding: true"_s,
                u"+concurrentAutomaticEngineUpgradePerNodeLimit: 1"_s,
                u"+deletingConfirmationFlag: false"_s,
                u"+storageReservedPercentageForDefaultDisk: 10"_s,
                u"+storageMinimalAvailablePercentage: 10"_s}},
    };
    const auto files = generateFlux(m_castle);
    QVERIFY(files);
    const QDir before(m_folder.filePath(u"generated/workloads"_s));
    QMap<QString, QStringList> changed;
    QStringList paths;
    QStringList added;
    for (const GeneratedFile &file : *files) {
        paths.append(file.path);
        if (!before.exists(file.path)) {
            added.append(file.path);
            continue;
        }
        QStringList lines = changedLines(contentOf(before.filePath(file.path)), file.content);
        lines.removeIf(
            [](const QString &line) { return line.startsWith("+# yaml-language-server:"_L1); });
        if (!lines.isEmpty()) {
            changed.insert(file.path, lines);
        }
    }
    QCOMPARE(added, QStringList {u".renovaterc.json"_s});
    QCOMPARE(changed, expected);
    QDirIterator old(before.path(), QDir::Files, QDirIterator::Subdirectories);
    while (old.hasNext()) {
        const QString path = before.relativeFilePath(old.next());
        QVERIFY2(paths.contains(path), qPrintable(path));
    }
}

void TestEarlierRelease::machinesGetAlmostTheSame()
{
    PassphraseKeyStore keys(m_folder.filePath(u"keys.age"_s),
        [](PassphraseKeyStore::Purpose) { return Result<Secret>(Secret("released")); });
    const auto operatorKey = await(keys.read(kOperatorIdentityName));
    QVERIFY(operatorKey && *operatorKey);
    const auto identities = AgeIdentity::parseFile(**operatorKey);
    QVERIFY(identities);
    const auto yaml = readSopsFile(m_folder.filePath(u"talos/secrets.sops.yaml"_s), *identities);
    QVERIFY(yaml && *yaml);
    const auto bundle = secretsFromYaml(**yaml);
    QVERIFY(bundle);
    const auto files = generateTalos(m_castle, *bundle, {});
    QVERIFY(files);
    int compared = 0;
    for (const GeneratedFile &file : *files) {
        const QString path = m_folder.filePath(u"generated/infrastructure/"_s
            + QString(file.path).replace(u".yaml"_s, u".sops.yaml"_s));
        if (!file.path.startsWith("talos/machines/"_L1) || !QFileInfo::exists(path)) {
            continue;
        }
        const auto before = readSopsFile(path, *identities);
        QVERIFY(before && *before);
        const YamlValue *text = (*before)->find(u"data");
        QVERIFY(text != nullptr);
        const bool holdsData = file.path.contains("worker"_L1);
        QCOMPARE(changedLines(text->text().toUtf8(), file.content),
            holdsData ? QStringList({u"+nodeLabels:"_s,
                            u"+node.longhorn.io/create-default-disk: \"true\""_s})
                      : QStringList());
        ++compared;
    }
    QCOMPARE(compared, 6);
}

void TestEarlierRelease::filesThatChangeHaveTheirReason()
{
    const Castle castle = CastleBuilder().controlPlanes(1).workers(2).castle();
    CastleStage stage(castle);
    stage.castle.gitops = castle.gitops;
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    const lab::ObjectKey part {u"kustomize.toolkit.fluxcd.io/v1"_s,
        u"Kustomization"_s,
        u"flux-system"_s,
        u"infra-longhorn"_s};
    stage.universe.guests.machines().begin()->second->disk().cluster->objects.patch(
        part, QJsonObject {{u"spec"_s, QJsonObject {{u"prune"_s, true}}}}); // as that one had it
    QCOMPARE(
        (*stage.plan(Plan::Purpose::Deploy))->plan.noteTexts(), QStringList()); // nothing changes
    stage.castle.components.longhorn->replicas = 1;
    const auto planned = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(planned && *planned);
    QVERIFY2(
        (*planned)->plan.noteTexts().join(u'\n').contains("only a Castello plan removes them"_L1),
        qPrintable((*planned)->plan.noteTexts().join(u'\n')));
}

void TestEarlierRelease::machinesTakeItWithoutARestart_data()
{
    QTest::addColumn<QString>("contract");
    for (const QString &contract : TalosContract::supportedNames()) {
        QTest::newRow(qPrintable(contract)) << contract;
    }
}

void TestEarlierRelease::machinesTakeItWithoutARestart()
{
    QFETCH(const QString, contract);
    Castle castle = CastleBuilder().controlPlanes(1).workers(2).castle();
    castle.versions.contract = contract;
    castle.versions.talos = contract + u".1"_s;
    castle.versions.kubernetes = u"v1.32.0"_s; // the only one that all of them run
    CastleStage stage(castle);
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    QVERIFY((*stage.plan(Plan::Purpose::Deploy))->plan.isEmpty());
    for (const auto &[vmid, machine] : stage.universe.guests.machines()) {
        QByteArrayList lines = machine->disk().config->text.reveal().toByteArray().split('\n');
        lines.removeIf([](const QByteArray &line) { return line.contains("longhorn.io/"); });
        machine->disk().config
            = lab::parseMachineConfig(lines.join('\n'), castle.versions.talos).value();
    }
    const auto renewed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(renewed && *renewed);
    QVERIFY2((*renewed)->isComplete(), qPrintable((*renewed)->words.join(u'\n')));
    QStringList steps;
    for (const Step &step : (*renewed)->plan.steps) {
        steps.append(step.id);
    }
    QCOMPARE(steps.join(u' '),
        u"update-config/worker-1 await-ready/worker-1 update-config/worker-2 await-ready/worker-2"_s);
    QCOMPARE((*renewed)->plan.noteTexts().size(), 1);
    QVERIFY2((*renewed)->plan.noteTexts().first().contains("nothing restarts"_L1),
        qPrintable((*renewed)->plan.noteTexts().first()));
    QVERIFY((*stage.plan(Plan::Purpose::Deploy))->plan.isEmpty());
}

QTEST_GUILESS_MAIN(TestEarlierRelease)

} // namespace tst_earlierrelease

#include "tst_earlierrelease.moc"
