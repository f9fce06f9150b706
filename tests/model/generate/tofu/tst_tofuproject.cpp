// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/castlegrammar.h"
#include "model/document/castledocument.h"
#include "model/edit/castlewriter.h"
#include "model/generate/tofu/hclwriter.h"
#include "model/generate/tofu/tofuproject.h"
#include "model/generate/tofu/tofuvariables.h"
#include "model/import/hcl/hclsyntax.h"
#include "model/import/importcastle.h"
#include "model/import/terraform/ownproject.h"
#include "model/providers/proxmox/machinedisks.h"
#include "model/yaml/yamlpath.h"
#include "tests/model/generate/tofu/anytofucastle.h"
#include "tests/support/goldentree.h"
#include "tests/support/says.h"

#include <QRegularExpression>
#include <QTest>

namespace tst_tofuproject {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

const QByteArray kAuthority = "-----BEGIN CERTIFICATE-----\nMIIBAAAA\n-----END CERTIFICATE-----\n";

QByteArray textOf(const QList<GeneratedFile> &files, const QString &path)
{
    const auto found = std::ranges::find(files, path, &GeneratedFile::path);
    return found == files.cend() ? QByteArray() : found->content;
}

QString variable(const TofuInput &input, const QString &path)
{
    const YamlValue all
        = readTofuVariables({}, textOf(*generateTofu(input), kTofuVariablesFile)).value();
    const YamlValue *value = findYamlValue(all, path.split(u'.'));
    return value == nullptr ? QString() : value->text();
}

/// Whether the README has a row for that key, or for one around it.
bool isNamedIn(const QString &readme, const QStringList &path)
{
    static const QRegularExpression key(u"`([A-Za-z.*]+)`(?=[^|\\n]* \\| )"_s);
    const QString table = readme.section(u"| key in the castle file | in this project |"_s, 1);
    for (const auto &match : key.globalMatch(table)) {
        const QStringList named = match.captured(1).split(u'.');
        if (std::ranges::equal(named,
                path.mid(0, named.size()),
                [](const QString &a, const QString &b) { return a == u"*" || a == b; })) {
            return true;
        }
    }
    return false;
}

/// What a castle says, a line each, but for what the README names.
QStringList toldBy(const Castle &castle, const QString &readme)
{
    QStringList lines;
    for (const Leaf &leaf : leavesOf(castle)) {
        if (!isNamedIn(readme, leaf.path)) {
            lines.append(leaf.path.join(u'.') + ": "_L1 + leaf.yaml);
        }
    }
    lines.sort();
    return lines;
}

TofuInput living(const Castle &castle)
{
    TofuInput input {castle};
    for (const Machine &machine : machinesOf(castle)) {
        ObservedVm vm;
        vm.host = machine.host;
        vm.id = machine.preferredId;
        vm.disks = disksOf(machine);
        vm.claim = OwnershipClaim {{}, castle.name, machine.id.uuid, machine.name, {}};
        input.living.insert(machine.id, vm);
    }
    return input;
}

} // namespace

class TestTofuProject : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theSampleHasTheseVariables()
    {
        QList<GeneratedFile> files = *generateTofu(living(CastleBuilder().castle()));
        files.removeIf([](const GeneratedFile &file) { return !file.path.endsWith(u".tfvars"); });
        QCOMPARE(goldenDifferences(u"tofu/tazlab"_s, files), QStringList());
    }

    void aThousandCastlesReadBackAsTheyWere()
    {
        QRandomGenerator random(29);
        QSet<QByteArray> read;
        for (int round = 0; round < 1000; ++round) {
            Castle castle = anyTofuCastle(kAuthority, random);
            const QList<GeneratedFile> files = generateTofu({castle}).value();
            ImportSources sources;
            for (const GeneratedFile &file : files) {
                sources.files.append({"tofu/"_L1 + file.path, file.content});
                if (file.path.endsWith(u".tf") && !read.contains(file.content)) {
                    read.insert(file.content);
                    QVERIFY2(readHcl(QString::fromUtf8(file.content)), qPrintable(file.path));
                }
            }
            const auto imported = importCastle(sources);
            QVERIFY2(imported, qPrintable(imported ? QString() : imported.error().toString()));
            const auto back = CastleDocument::fromText(imported->text).castle();
            QVERIFY(back);
            castle.id = castleIdOrRehearsalId(castle);
            const QString readme = QString::fromUtf8(textOf(files, u"README.md"_s));
            QCOMPARE(toldBy(*back, readme), toldBy(castle, readme));
            QVERIFY(toldBy(castle, readme).size() > 25);
        }
    }

    void everyKeyIsAVariableOrNamedInTheReadme()
    {
        const QList<GeneratedFile> files = *generateTofu({CastleBuilder().castle()});
        const QString readme = QString::fromUtf8(textOf(files, u"README.md"_s));
        const QString declared = QString::fromUtf8(textOf(files, u"variables.tf"_s)).remove(u'_');
        grammar::Outline sections;
        grammar::outlineFields<Castle>(sections, {}, grammar::castleFields());
        QStringList lost;
        for (const grammar::SectionKeys &section : std::as_const(sections)) {
            const bool isOfOthers = section.path.startsWith(u".providers.*")
                && !section.path.startsWith(u".providers.*proxmox");
            for (const QString &key : section.required + section.optional) {
                const QStringList path
                    = QString(section.path.mid(1) + u'.' + key).remove(u"proxmox"_s).split(u'.');
                const QRegularExpression member(
                    u"\\s%1 += (optional|string|number|list|map|object)"_s.arg(key),
                    QRegularExpression::CaseInsensitiveOption);
                if (!section.path.isEmpty() && !isOfOthers && key != u"type"
                    && !isNamedIn(readme, path) && !declared.contains(member)) {
                    lost.append(path.join(u'.'));
                }
            }
        }
        // The size is the value in `data_disks`, as in the short form.
        QCOMPARE(lost, {u"groups.*.dataDisks.*.size"_s});
    }

    void awkwardTextsStayText()
    {
        for (const QString &text : awkwardTexts()) {
            const YamlValue given = YamlValue::mapping({{u"a"_s,
                YamlValue::mapping({{text, text}, {u"b"_s, YamlValue::sequence({text})}})}});
            QVERIFY2(readTofuVariables({}, hclVariables(given)).value() == given, qPrintable(text));
        }
    }

    void noDataStandsInTheCode()
    {
        Castle other = CastleBuilder().workers(9).withoutLonghorn().dataDisks({}).castle();
        other.name = u"other"_s;
        other.cluster.dnsDomain = u"k8s.lan"_s;
        const QList<GeneratedFile> theirs = *generateTofu(living(other));
        const QList<GeneratedFile> files = *generateTofu(living(CastleBuilder().castle()));
        for (const GeneratedFile &file : files) {
            QVERIFY2(!file.path.endsWith(u".tf") || textOf(theirs, file.path) == file.content,
                qPrintable(file.path));
        }
    }

    // Any of these, left to the group, has the provider destroy the VM or a disk.
    void livingMachinesAreDescribedAsTheyAre()
    {
        const Castle castle
            = CastleBuilder().dataDisks({{u"a"_s, 10}, {u"longhorn"_s, 100}}).castle();
        TofuInput input = living(castle);
        QVERIFY(!textOf(*generateTofu(input), kTofuVariablesFile).contains("found"));
        ObservedVm &vm = input.living[machinesOf(castle).last().id];
        vm.id = u"430"_s;
        vm.host.host = u"nuc"_s;
        vm.proxmox.cpuType = u"host"_s;
        vm.claim->machineName = u"old-3"_s;
        vm.disks = {{u"scsi0"_s, {65536}}, {u"scsi1"_s, {102400}}, {u"scsi2"_s, {10240}}};
        QCOMPARE(variable(input, u"found.worker-3.vmid"_s), u"430"_s);
        QCOMPARE(variable(input, u"found.worker-3.host"_s), u"home/nuc"_s);
        QCOMPARE(variable(input, u"found.worker-3.cpu_type"_s), u"host"_s);
        QCOMPARE(variable(input, u"found.worker-3.hostname"_s), u"old-3"_s);
        QCOMPARE(variable(input, u"found.worker-3.disk_sizes.scsi0"_s), u"64"_s);
        QCOMPARE(variable(input, u"found.worker-3.disk_slots.longhorn"_s), u"1"_s);
        QCOMPARE(variable(input, u"found.worker-3.disk_slots.a"_s), u"2"_s);
        vm.disks.remove(u"scsi2"_s); // the castle has just got it
        QCOMPARE(variable(input, u"found.worker-3.disk_slots.longhorn"_s), u"1"_s);
        QCOMPARE(variable(input, u"found.worker-3.disk_slots.a"_s), u"2"_s);
    }

    void loginsStandOnlyInASecretFile()
    {
        TofuInput input {CastleBuilder().castle()};
        input.logins.insert(u"docker.io"_s, Secret("anna:hunter2"));
        const QList<GeneratedFile> files = *generateTofu(input);
        for (const GeneratedFile &file : files) {
            QCOMPARE(file.content.contains("hunter2"), file.sensitivity == Sensitivity::Secret);
        }
    }

    void aContractThatTheProviderLacksIsRefused()
    {
        Castle castle = CastleBuilder().castle();
        castle.versions.contract = u"v1.14"_s;
        QVERIFY(generateTofu({castle}).error().message.contains(u"up to contract v1.13"));
    }

    void variablesThatAreNoCastleAreRefusedByName()
    {
        QByteArray text = textOf(*generateTofu({CastleBuilder().castle()}), kTofuVariablesFile);
        const auto imported = importCastle({{{kTofuVariablesFile, text.replace("8GiB", "lots")}}});
        QVERIFY(imported.error().message.contains(u"groups.worker.memory"));
    }
};

QTEST_GUILESS_MAIN(TestTofuProject)

} // namespace tst_tofuproject

#include "tst_tofuproject.moc"
