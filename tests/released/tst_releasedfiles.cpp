// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/arguments.h"
#include "app/cli/commandhelp.h"
#include "app/cli/savedplan.h"
#include "backends/providers/proxmox/api/vmwire.h"
#include "backends/run/history.h"
#include "backends/run/journal.h"
#include "model/castle/machine.h"
#include "model/document/castledocument.h"
#include "model/plan/ownership.h"
#include "model/plan/planjson.h"
#include "tests/support/files.h"
#include "tests/support/manualclock.h"
#include "tests/support/places.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>
#include <QUrl>

namespace tst_releasedfiles {

using namespace castello;
using namespace Qt::StringLiterals;
using test::contentOf;

/// What a released version wrote opens in every later one, and means the same: README.md beside the
/// files. What needs the whole program is in tst_releasedcastle.py.
class TestReleasedFiles : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theCastleIsInOrder();
    void machinesKeepTheirIdentity();
    void aSavedPlanIsRead();
    void runsAreTold();
    void aKilledRunIsGoneOnWith();
    void aVmIsOurs();
    void commandsAreTaken_data();
    void commandsAreTaken();
    void everyCommandIsThere();
};

namespace {

QString released(const QString &name)
{
    return test::sourcePath(u"tests/data/released/f583555/"_s + name);
}

CastleDocument castle()
{
    return CastleDocument::fromText(contentOf(released(u"castle/home.castle.yaml"_s)));
}

QJsonObject answer(const QString &name)
{
    return QJsonDocument::fromJson(contentOf(released(u"json/"_s + name))).object();
}

/// Where a value no longer says all that it said: a path; empty = it does. New keys may come.
QString lostFrom(const QJsonValue &before, const QJsonValue &now, const QString &path = u"$"_s)
{
    if (before.type() != now.type()) {
        return path;
    }
    const QJsonObject object = before.toObject();
    for (auto it = object.begin(); it != object.end(); ++it) {
        const QString lost = lostFrom(*it, now.toObject().value(it.key()), path + u'.' + it.key());
        if (!lost.isEmpty()) {
            return lost;
        }
    }
    const QJsonArray items = before.toArray();
    if (items.size() != now.toArray().size()) {
        return path;
    }
    for (qsizetype i = 0; i < items.size(); ++i) {
        const QString lost
            = lostFrom(items.at(i), now.toArray().at(i), u"%1[%2]"_s.arg(path).arg(i));
        if (!lost.isEmpty()) {
            return lost;
        }
    }
    return before.isObject() || before.isArray() || before == now ? QString() : path;
}

/// The journals of a real server, in a folder that may be written to.
QString journalIn(const QTemporaryDir &folder)
{
    const QString source = released(u"journal/62d2cc69-41ac-434b-b917-56c1e98eb5e6/"_s);
    QDir(folder.path()).mkdir(u"history"_s);
    for (const QString &name :
        QStringList {u"journal.jsonl"_s} + QDir(source).entryList({u"history"_s}, QDir::Dirs)) {
        const QFileInfo entry(source + name);
        const QStringList files = entry.isDir() ? QDir(entry.filePath()).entryList(QDir::Files)
                                                : QStringList {QString()};
        for (const QString &file : files) {
            const QString path = file.isEmpty() ? name : name + u'/' + file;
            if (!test::writeFile(folder.filePath(path), contentOf(source + path))) {
                return {};
            }
        }
    }
    return folder.path();
}

} // namespace

void TestReleasedFiles::theCastleIsInOrder()
{
    const CastleDocument document = castle();
    QVERIFY(document.castle().has_value());
    QCOMPARE(answer(u"validate.json"_s).value("diagnostics"_L1).toArray().size(), 0);
    QVERIFY2(document.diagnostics().isEmpty(), qPrintable(document.diagnostics().value(0).summary));
}

void TestReleasedFiles::machinesKeepTheirIdentity()
{
    // Proxmox knows them by it: another one, and a deploy would make them all anew.
    const QList<Machine> machines = machinesOf(*castle().castle());
    const QJsonArray before = answer(u"plan.json"_s).value("machines"_L1).toArray();
    QCOMPARE(machines.size(), 7);
    QCOMPARE(machines.size(), before.size());
    for (qsizetype i = 0; i < machines.size(); ++i) {
        QCOMPARE(machines.at(i).id.toString(), before.at(i)["id"_L1].toString());
        QCOMPARE(machines.at(i).name, before.at(i)["name"_L1].toString());
    }
    const QJsonArray living = answer(u"status.json"_s).value("machines"_L1).toArray();
    QCOMPARE(living.size(), 6);
    for (qsizetype i = 0; i < living.size(); ++i) {
        const QJsonValue machine = living.at(i);
        QCOMPARE(machines.at(i).name, machine["name"_L1].toString());
        QCOMPARE(machines.at(i).address().toString(), machine["address"_L1].toString());
        QCOMPARE(machines.at(i).preferredId, QString::number(machine["vmid"_L1].toInt()));
        QCOMPARE(machines.at(i).host.toString(), machine["host"_L1].toString());
    }
}

void TestReleasedFiles::aSavedPlanIsRead()
{
    cli::Arguments arguments;
    arguments.target.place = Place::Lab;
    const auto plan
        = cli::readSavedPlan(released(u"castle/plan.saved.json"_s), castle(), arguments);
    QVERIFY2(plan, plan ? "" : qPrintable(plan.error().toString()));
    const QJsonObject now = QJsonDocument::fromJson(planToJson(*plan)).object();
    QCOMPARE(lostFrom(answer(u"plan.json"_s), now), QString());
    QVERIFY(plan->steps.size() > 5);
}

void TestReleasedFiles::runsAreTold()
{
    using enum RunRecord::Outcome;
    const QTemporaryDir folder;
    const QList<RunRecord> runs = readHistory(journalIn(folder));
    QList<RunRecord::Outcome> outcomes;
    QList<int> succeeded;
    for (const RunRecord &run : runs) {
        outcomes.append(run.outcome);
        succeeded.append(run.succeeded());
        QCOMPARE(run.castleName, u"tazlab"_s);
        QVERIFY(run.began.isValid() && run.ended >= run.began);
    }
    // The newest first; Open ones were killed.
    QCOMPARE(outcomes,
        (QList {Open,
            Failed,
            Cancelled,
            Complete,
            Cancelled,
            Open,
            Open,
            Open,
            Open,
            Complete,
            Cancelled}));
    QCOMPARE(succeeded.mid(1, 4), (QList {2, 10, 12, 13}));
    QCOMPARE(runs.at(3).purpose, Plan::Purpose::Destroy);
    QCOMPARE(runs.at(4).purpose, Plan::Purpose::Deploy);
    QCOMPARE(runs.at(4).plannedSteps, 43);
    QCOMPARE(runs.at(1).steps.last().step, u"await-kubernetes/tazlab"_s);
    QCOMPARE(runs.at(1).steps.last().state, StepState::Failed);
    QVERIFY(runs.at(1).steps.last().message.startsWith("given up after 15 minutes"_L1));
}

void TestReleasedFiles::aKilledRunIsGoneOnWith()
{
    const QTemporaryDir folder;
    const QString journals = journalIn(folder);
    QCOMPARE(Journal::unfinishedPurpose(journals), Plan::Purpose::Deploy);

    // The same file as it was when its first run had been killed.
    const QByteArray whole
        = contentOf(journals + u"/history/94a3ecaf-6b10-4763-b167-eda2fea2eb94.jsonl"_s);
    const qsizetype second = whole.indexOf("\"event\":\"run-begins\"", whole.indexOf('\n'));
    const QByteArray first = whole.first(whole.lastIndexOf('\n', second) + 1);
    QVERIFY(test::writeFile(journals + u"/journal.jsonl"_s, first));
    test::ManualClock clock;
    const auto journal = Journal::open(journals, &clock);
    QVERIFY(journal.has_value());
    QVERIFY((*journal)->hasUnfinishedRun());
    const QList<JournalFact> facts = Journal::readOpenFacts(journals);
    QVERIFY(!facts.isEmpty());
    for (const JournalFact &fact : facts) {
        QCOMPARE((*journal)->fact(fact.step, fact.key), fact.value);
        QVERIFY2(first.contains(fact.value.toUtf8()), qPrintable(fact.value));
    }
}

void TestReleasedFiles::aVmIsOurs()
{
    QJsonObject config; // as the API gives it, of which `qm config` shows a line a key
    for (const QByteArray &line : contentOf(released(u"vm-config.txt"_s)).split('\n')) {
        const qsizetype colon = line.indexOf(": ");
        if (colon > 0) {
            const QByteArray value = line.sliced(colon + 2);
            config.insert(QString::fromUtf8(line.first(colon)),
                line.startsWith("description") ? QUrl::fromPercentEncoding(value)
                                               : QString::fromUtf8(value));
        }
    }
    ObservedVm vm;
    vm.host = {u"home"_s, u"pve"_s};
    vm.id = u"400"_s;
    vm.isRunning = true;
    readVmConfig(config, &vm);
    QCOMPARE(vm.disks, (QMap<QString, Mebibytes> {{u"scsi0"_s, Mebibytes::fromGibibytes(32)}}));
    QCOMPARE(vm.memory, Mebibytes {3072});
    QCOMPARE(vm.address->toString(), u"192.168.1.151"_s);

    const QUuid castle(u"62d2cc69-41ac-434b-b917-56c1e98eb5e6"_s);
    const Ownership ownership = classifyOwnership(castle, u"tazlab"_s, {vm});
    QCOMPARE(ownership.ours.size(), 1);
    QCOMPARE(ownership.ours.firstKey(), machineId(castle, u"controlplane"_s, 1));
    const auto claim = readOwnershipClaim(vm.description);
    QVERIFY(claim && claim->hasConfig() && claim->lease && claim->bornAt);
    QCOMPARE(claim->lease->who, u"root@vm"_s);
    QCOMPARE(claim->bornAt->toString(Qt::ISODate), u"2026-12-23T05:12:48Z"_s);
}

void TestReleasedFiles::commandsAreTaken_data()
{
    QTest::addColumn<QString>("usage");
    for (const QString &release : {u"f583555"_s, u"1b89464"_s}) {
        const QDir folder(test::sourcePath(u"tests/data/released/%1/help"_s.arg(release)));
        for (const QString &name : folder.entryList({u"*.txt"_s})) {
            const QString usage
                = QString::fromUtf8(contentOf(folder.filePath(name))).section(u'\n', 0, 0);
            if (usage.startsWith("castello "_L1)) {
                QTest::newRow(qPrintable(release + u'/' + name)) << usage.sliced(9);
            }
        }
    }
}

void TestReleasedFiles::commandsAreTaken()
{
    QFETCH(QString, usage);
    static const QMap<QString, QString> examples {{u"FACTOR"_s, u"60"_s},
        {u"STORE"_s, u"environment"_s},
        {u"ROLE"_s, u"os:reader"_s},
        {u"NUMBER"_s, u"24"_s},
        {u"tofu"_s, u"tofu"_s},
        {u"lab"_s, u"lab"_s}};
    static const QRegularExpression option(uR"(\[--([a-z][a-z-]*)(?: ([^\]]+))?\])"_s);
    QStringList options;
    for (const QRegularExpressionMatch &match : option.globalMatch(usage)) {
        options.append(u"--"_s + match.captured(1));
        if (const QString value = match.captured(2); !value.isEmpty()) {
            options.append(examples.value(value, u"file"_s));
        }
    }
    QStringList words = QString(usage).remove(option).split(u' ', Qt::SkipEmptyParts);
    const QStringList all = words;
    words.removeIf([](const QString &word) { return word.startsWith(u'['); }); // may be left out
    const QStringList command = words.filter(QRegularExpression(uR"(\A[a-z][a-z-]*\z)"_s));
    if (usage.contains(u"[--to NAME]")) { // it was never optional
        words << u"--to=cloud"_s;
    }
    const auto isPositional = [](const QString &word) { return !word.startsWith(u"--"); };
    for (const QStringList &line : {words, words + options, all + options}) {
        const auto arguments = cli::parseArguments(line);
        QVERIFY2(arguments, arguments ? "" : qPrintable(arguments.error().message));
        QCOMPARE(arguments->command, command.join(u' '));
        QCOMPARE(arguments->positional.size(),
            std::ranges::count_if(line == all + options ? all : words, isPositional)
                - command.size());
    }
}

void TestReleasedFiles::everyCommandIsThere()
{
    static const QRegularExpression line(uR"((?m)^  ([a-z-]+(?: [a-z-]+)?)(?=  | [A-Z\[]))"_s);
    const QString help = QString::fromUtf8(contentOf(released(u"help/castello.txt"_s)));
    int count = 0;
    for (const QRegularExpressionMatch &match : line.globalMatch(help)) {
        const cli::CommandHelp *command = cli::findCommand(match.captured(1).split(u' '));
        QVERIFY2(command && command->name == match.captured(1), qPrintable(match.captured(1)));
        ++count;
    }
    QVERIFY(count > 30);
}

QTEST_GUILESS_MAIN(TestReleasedFiles)

} // namespace tst_releasedfiles

#include "tst_releasedfiles.moc"
