// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// The records that release 1b89464 wrote about a running cluster open whole.

#include "backends/engine/etcd/etcdbackups.h"
#include "backends/engine/health/healthrecords.h"
#include "backends/engine/secrets/exports.h"
#include "backends/run/history.h"
#include "model/document/castledocument.h"
#include "model/volumes/volumelist.h"
#include "tests/support/files.h"
#include "tests/support/places.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

namespace tst_releasedrecords {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

QString released(const QString &name)
{
    return sourcePath(u"tests/data/released/1b89464/"_s + name);
}

void copyReleased(const QString &name, const QString &path)
{
    QVERIFY(QDir().mkpath(QFileInfo(path).path()));
    QVERIFY(writeFile(path, contentOf(released(name))));
}

} // namespace

class TestReleasedRecords : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theCastleIsValid()
    {
        const CastleDocument document
            = CastleDocument::open(released(u"castle/home.castle.yaml"_s)).value();
        QVERIFY(document.castle());
        QVERIFY(
            !std::ranges::contains(document.diagnostics(), Severity::Error, &Diagnostic::severity));
    }

    void theVolumeListIsWrittenBackUnchanged()
    {
        const QByteArray text = contentOf(released(u"castle/bootstrap/volumes.yaml"_s));
        const VolumeList list = readVolumeList(text).value();
        QCOMPARE(list.volumes.value(0).backup, u"backup-b20b87f2d8c839c0"_s);
        QCOMPARE(list.volumes.value(0).targetName(), u"default"_s);
        const auto afterComment = [](const QByteArray &all) { return all.mid(all.indexOf('\n')); };
        QCOMPARE(afterComment(writeVolumeList(list)), afterComment(text));
    }

    void aSnapshotIsFoundByItsDescription()
    {
        const QTemporaryDir folder;
        const QString name = u"backups/etcd/tazlab-20261227T001433Z.snapshot"_s;
        copyReleased(u"castle/"_s + name + u".json"_s, folder.filePath(name + u".json"_s));
        QVERIFY(writeFile(
            folder.filePath(name + u".age"_s), QByteArray(524'648, 'x'))); // not among the samples
        Site site;
        site.castle
            = *CastleDocument::open(released(u"castle/home.castle.yaml"_s)).value().castle();
        site.castleId = *site.castle.id;
        site.filesFolder = folder.path();
        const QList<EtcdBackup> backups = etcdBackups(site);
        QCOMPARE(backups.size(), 1);
        QCOMPARE(backups.first().takenAt.toString(Qt::ISODate), u"2026-12-27T00:14:33Z"_s);
        QCOMPARE(backups.first().kubernetes, u"v1.36.2"_s);
    }

    void healthRecordsAreRead()
    {
        const QTemporaryDir folder;
        for (const QString &name : {u"report.json"_s, u"usage.jsonl"_s, u"events.jsonl"_s}) {
            copyReleased(u"journal/health/"_s + name, folder.filePath(u"health/"_s + name));
        }
        const auto kept
            = [](const QString &name) { return contentOf(released(u"journal/health/"_s + name)); };
        HealthRecords records(folder.path());
        const HealthReport report = records.readReport();
        QCOMPARE(report.items.size(),
            QJsonDocument::fromJson(kept(u"report.json"_s))[u"items"].toArray().size());
        QCOMPARE(records.readUsage(report.time).size(), kept(u"usage.jsonl"_s).count('\n'));
        QCOMPARE(records.readEvents(report.time).size(), kept(u"events.jsonl"_s).count('\n'));
    }

    void runsAndExportsAreRead()
    {
        const QList<RunRecord> runs = readHistory(released(u"journal"_s));
        QCOMPARE(runs.size(), 2);
        QCOMPARE(std::ranges::count(runs, RunRecord::Outcome::Complete, &RunRecord::outcome), 2);

        const QTemporaryDir folder;
        const QByteArray exports = contentOf(released(u"journal/exports.json"_s))
                                       .replace("STATE", folder.path().toUtf8());
        QVERIFY(writeFile(folder.filePath(u"exports.json"_s), exports));
        copyReleased(u"json/upkeep.json"_s,
            QJsonDocument::fromJson(exports).object().keys().first()); // any file
        QCOMPARE(exportedConfigs(folder.path()).values().value(0).date(), QDate(2027, 12, 26));
    }
};

QTEST_GUILESS_MAIN(TestReleasedRecords)

} // namespace tst_releasedrecords

#include "tst_releasedrecords.moc"
