// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A castle is destroyed and rises with its data, whatever happens on the way.
#include "backends/engine/core/filewriter.h"
#include "backends/engine/upkeep/upkeep.h"
#include "backends/engine/volumes/lastbackup.h"
#include "model/plan/planjson.h"
#include "model/plan/plansummary.h"
#include "model/yaml/yamljson.h"
#include "tests/backends/engine/moment.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/support/says.h"
#include "tests/support/schema.h"
#include "tests/support/shard.h"
#include "tests/support/shared.h"

#include <QRegularExpression>
#include <QTest>

namespace tst_rebirth {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

QString fatesOf(const Plan &plan)
{
    QStringList fates;
    for (const VolumeChange &volume : plan.volumes) {
        fates << volume.name + u' ' + toString(volume.fate);
    }
    return fates.join(u", ");
}

Plan destroyPlanOf(Stage &stage)
{
    return stage.plan(Plan::Purpose::Destroy).value().value().plan;
}

void checkRisen(DataStage &stage, const DataStage::Contents &before)
{
    stage.pass(1min);
    QVERIFY(!before.isEmpty() && !before.values().contains(QByteArray()));
    QCOMPARE(stage.first, before);
    QCOMPARE(stage.answering(u"shop"_s), before.size());
    QCOMPARE(planOf(stage).steps, {});
}

} // namespace

class TestRebirth : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void twentyVolumesAreBackByteForByte()
    {
        DataStage stage(20, DataStage::dataCastle(3));
        const Plan down = destroyPlanOf(stage);
        CASTELLO_SAYS(
            summarySentences(down, stage.castle).last(), u"20 volume(s) to back up first");
        QCOMPARE(planFromJson(planToJson(down)).value(), down);
        QCOMPARE(stage.destroy(), QString());
        QVERIFY(stage.universe.world.vms.empty());
        const DataStage::Contents before = stage.last;
        QCOMPARE(QSet<QByteArray>(before.cbegin(), before.cend()).size(), 20);
        Person anna(stage.open()->infrastructure->remote.url);
        QCOMPARE(readVolumeList(anna.run({u"show"_s, u"origin/main:"_s + kVolumeListFile})).value(),
            stage.list());

        CASTELLO_SAYS(fatesOf(planOf(stage)), u"shop/data-20 restored");
        QCOMPARE(deployFailure(stage), QString());
        checkRisen(stage, before);
        QVERIFY(!stage.list().finalAt.isValid());
    }

    // What we write and what the lab answers, against the definitions of Longhorn and Kubernetes.
    void everyObjectPassesItsSchema()
    {
        CASTELLO_NEED_SHARED(schemas, "gitops/schemas");
        DataStage stage(1);
        QCOMPARE(stage.destroy(), QString());
        QCOMPARE(deployFailure(stage), QString());
        const VolumeAccess access
            = stage
                  .wait(
                      VolumeAccess::open(stage.plan(Plan::Purpose::Destroy).value().value().cluster,
                          [](const QString &) { },
                          {}))
                  .value();
        QVERIFY(stage.wait(makeLastBackup(access)));
        QList<KubernetesRef> kinds {persistentVolumeRef()};
        for (const QString &kind :
            u"Volume Snapshot Backup BackupTarget RecurringJob"_s.split(u' ')) {
            kinds << longhornRef(kind);
        }
        for (const KubernetesRef &kind : std::as_const(kinds)) {
            const QString schema = schemas
                + (kind.space.isEmpty() ? u"/core/%1_v1.json"_s : u"/longhorn.io/%1_v1beta2.json"_s)
                      .arg(kind.kind.toLower());
            const QList<QJsonObject> objects = stage.wait(access.list(kind)).value();
            QVERIFY2(!objects.isEmpty(), qPrintable(kind.kind));
            for (const QJsonObject &object : objects) {
                QCOMPARE(schemaFindings(yamlFromJson(object), schema).join(u'\n'), QString());
            }
        }
    }

    void goesOnAfterABlowAtEveryChange_data()
    {
        QTest::addColumn<Blow>("blow");
        Shard shard;
        shard.addRow("death before", Blow::DeathBeforeCall);
        shard.addRow("death after", Blow::DeathAfterCall);
        shard.addRow("request lost", Blow::RequestLost);
        shard.addRow("answer lost", Blow::AnswerLost);
    }

    // Each kind of call that changes the cluster or takes a VM away is hit once for each of its
    // objects.
    void goesOnAfterABlowAtEveryChange()
    {
        QFETCH(const Blow, blow);
        DataStage stage(qEnvironmentVariableIsSet("CASTELLO_ALL_MOMENTS") ? 20 : 3);
        static const QRegularExpression change(
            u"(PATCH|DELETE) .*(persistentvolumes|longhorn.io|/pods/|v1/nodes|gitrepositories)|DELETE .*qemu|status/stop"_s);
        static const QRegularExpression chance(
            u"backup-[0-9a-f]{16}|(?<=/pods/data-\\d).*|\\?.*"_s);
        int blows = 0;
        DataStage::Contents before;
        for (const auto purpose : {Plan::Purpose::Destroy, Plan::Purpose::Deploy}) {
            QHash<QString, int> hits;
            for (bool isOver = false; !isOver;) {
                Moment moment(stage, blow, 1);
                const auto fate = stage.fate;
                const auto arrived = stage.arrived;
                const auto isNew = [&](const QString &call) {
                    const QString kind = QString(call).remove(chance);
                    return moment.hasCome()
                        || (call.contains(change)
                            && hits[kind] < (kind == call.section(u'?', 0, 0) ? 2 : 3)
                            && ++hits[kind]);
                };
                const int blowsBefore = blows;
                stage.fate = [&](const QString &call) {
                    if (!isDeath(blow) && isNew(call)) { // a run lives through many of these
                        ++blows;
                        return blow == Blow::RequestLost ? Fate::RequestLost : Fate::AnswerLost;
                    }
                    return isDeath(blow)
                            && (blow == Blow::DeathAfterCall ? moment.hasCome() : isNew(call))
                        ? fate(call)
                        : Fate::Answered;
                };
                stage.arrived = [&](const QString &call) {
                    if (blow == Blow::DeathAfterCall && isNew(call)) {
                        arrived(call);
                    }
                };
                const auto outcome = stage.run(purpose, moment.stop()).value();
                moment.settle();
                stage.pass(10s); // a VM that was told to stop has
                blows += moment.hasCome() ? 1 : 0;
                isOver = outcome && outcome->isComplete() && !moment.hasCome();
                QVERIFY2(isOver || blows > blowsBefore,
                    qPrintable(outcome ? outcome->words.join(u'\n') : outcome.error().toString()));
            }
            before = purpose == Plan::Purpose::Destroy ? stage.last : before;
        }
        qInfo("%d blows", blows);
        checkRisen(stage, before);
    }

    void aTargetThatFailsKeepsTheCastleAlive_data()
    {
        QTest::addColumn<lab::Mishap>("mishap");
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("words");
        QTest::newRow("away") << lab::Mishap::BackupTargetAway << u"backuptargets"_s
                              << u"cannot use the backup target"_s;
        QTest::newRow("away in the middle")
            << lab::Mishap::BackupTargetAway << u"/backups/"_s << u"is not available"_s;
        QTest::newRow("full") << lab::Mishap::BackupTargetFull << u"backuptargets"_s
                              << u"no space left"_s;
        QTest::newRow("faulted") << lab::Mishap::LostReplicas << u"backuptargets"_s
                                 << u"is faulted"_s;
    }

    void aTargetThatFailsKeepsTheCastleAlive()
    {
        QFETCH(const lab::Mishap, mishap);
        QFETCH(const QString, from);
        QFETCH(const QString, words);
        DataStage stage;
        stage.arrived = [&](const QString &call) {
            if (call.contains(from)) {
                stage.universe.guests.mishaps.add(mishap);
            }
        };
        const QString told = stage.destroy();
        CASTELLO_SAYS(told, u"nothing was destroyed");
        QVERIFY2(told.contains(words) || told.contains(u"connection refused"), qPrintable(told));
        stage.arrived = {};
        stage.universe.guests.mishaps = {};
        stage.pass(1min);
        QCOMPARE(stage.universe.world.vms.size(), 2);
        QCOMPARE(stage.answering(u"shop"_s), 2);

        stage.universe.guests.mishaps.add(lab::Mishap::BackupTargetSlow);
        QCOMPARE(stage.destroy(), QString());
        const DataStage::Contents before = stage.last;
        QCOMPARE(deployFailure(stage), QString());
        checkRisen(stage, before);
    }

    void aRestoreThatFailsGoesOnWithTheNextDeploy_data()
    {
        QTest::addColumn<QString>("from");
        QTest::addColumn<bool>("isDestroyedMeanwhile");
        QTest::newRow("away") << u"backuptargets"_s << false;
        QTest::newRow("away in the middle") << u"/engines/"_s << false;
        QTest::newRow("away, then destroyed") << u"backuptargets"_s << true;
        QTest::newRow("away in the middle, then destroyed") << u"/engines/"_s << true;
    }

    void aRestoreThatFailsGoesOnWithTheNextDeploy()
    {
        QFETCH(const QString, from);
        QFETCH(const bool, isDestroyedMeanwhile);
        DataStage stage;
        QCOMPARE(stage.destroy(), QString());
        const DataStage::Contents before = stage.last;
        stage.arrived = [&](const QString &call) {
            if (call.contains(from)) {
                stage.universe.guests.mishaps.add(lab::Mishap::BackupTargetAway);
            }
        };
        CASTELLO_SAYS(deployFailure(stage), u"target");
        QCOMPARE(stage.answering(u"shop"_s), 0);
        QCOMPARE(stage.answering(u"page"_s), 1);
        stage.arrived = {};
        stage.universe.guests.mishaps = {};
        if (isDestroyedMeanwhile) {
            QCOMPARE(fatesOf(destroyPlanOf(stage)),
                u"shop/data-1 left-at-backup, shop/data-2 left-at-backup"_s);
            QCOMPARE(stage.destroy(), QString());
        }
        QCOMPARE(stage.stored().size(), 2);
        QCOMPARE(deployFailure(stage), QString());
        checkRisen(stage, before);
        QCOMPARE(stage.cluster().volumes.all().size(), 2);
    }

    void anEmptyVolumeDoesNotTakeThePlaceOfABackup()
    {
        DataStage stage(1);
        QCOMPARE(stage.destroy(), QString());
        const DataStage::Contents before = stage.last;
        stage.writeApps(1, "2Gi"); // which the restored volume is too small for
        CASTELLO_SAYS(deployFailure(stage), u"shop/data-1 has a new volume");
        stage.pass(1min);
        CASTELLO_SAYS(planOf(stage).noteTexts().join(u' '), u"its backup was not restored");
        CASTELLO_SAYS(stage.destroy(), u"its backup was not restored");

        QCOMPARE(stage.operate({.kind = Operation::Kind::Restore,
                     .target = u"shop/data-1"_s,
                     .when = stage.list().volumes.first().backup}),
            QString());
        checkRisen(stage, before);
        QCOMPARE(stage.list().volumes.first().bytes, qint64(2) << 30);
        QCOMPARE(stage.destroy(), QString());
    }

    void aVolumeFromGitIsNotTakenForTheRestoredOne()
    {
        Castle castle = DataStage::dataCastle();
        castle.components.backups
            = Backups {.target = DataStage::kTarget, .schedule = u"*/2 * * * *"_s, .retain = 2};
        DataStage stage(1, castle);
        QCOMPARE(stage.destroy(), QString());
        const KeptVolume kept = stage.list().volumes.first();
        stage.arrived = [&](const QString &call) {
            if (call.contains(u"backuptargets")) {
                stage.makeLonghornObject(u"Volume"_s,
                    kept.volume,
                    {{u"frontend"_s, u"blockdev"_s}, {u"size"_s, QString::number(kept.bytes)}});
            }
        };
        CASTELLO_SAYS(deployFailure(stage), u"was created without its data");
        stage.arrived = {};
        stage.pass(10min);
        QVERIFY(std::ranges::contains(stage.stored(), kept.backup, &lab::StoredBackup::name));
        CASTELLO_SAYS(stage.destroy(), u"its backup was not restored");
    }

    void whatIsWrittenAfterAKilledDeployIsBackedUp()
    {
        DataStage stage(1);
        QCOMPARE(stage.destroy(), QString());
        std::stop_source stop;
        stage.arrived = [&stop](const QString &call) {
            if (call.contains(u"/engines/")) {
                stop.request_stop();
            }
        };
        QVERIFY(!stage.run(Plan::Purpose::Deploy, stop.get_token()).value().value().isComplete());
        stage.arrived = {};
        stage.pass(5min);
        QCOMPARE(fatesOf(destroyPlanOf(stage)), u"shop/data-1 backed-up"_s);
        QCOMPARE(stage.destroy(), QString());
        const DataStage::Contents before = stage.last;
        QCOMPARE(deployFailure(stage), QString());
        checkRisen(stage, before);
    }

    void aDrainedMachineIsNamedAtOnce()
    {
        DataStage stage(1);
        QCOMPARE(stage.operate({Operation::Kind::Cordon, u"worker-1"_s}), QString());
        stage.makeLonghornObject(
            u"InstanceManager"_s, u"evicted"_s, {{u"nodeID"_s, u"worker-1"_s}});
        CASTELLO_SAYS(stage.destroy(), u"worker-1 is drained");
    }

    void refusesAnOlderBackupThanTheListedOne()
    {
        Castle castle = DataStage::dataCastle();
        castle.components.backups->schedule = u"* * * * *"_s;
        DataStage stage(1, castle);
        QCOMPARE(stage.destroy(), QString());
        const DataStage::Contents before = stage.last;
        const lab::StoredBackup listed = stage.stored().takeLast();
        CASTELLO_SAYS(deployFailure(stage), u"only backups of this volume that are older");

        stage.stored().prepend(listed); // an older one ended after it
        QCOMPARE(deployFailure(stage), QString());
        checkRisen(stage, before);
    }

    void aLostClusterRisesFromItsScheduledBackups()
    {
        Castle castle = DataStage::dataCastle();
        castle.components.backups = Backups {.target = u"s3://castles@garage/tazlab/"_s,
            .endpoint = u"https://s3.lan"_s,
            .schedule = u"*/2 * * * *"_s,
            .retain = 3};
        DataStage stage(2, castle);
        stage.pass(3min);
        const auto site = stage.open();
        CASTELLO_SAYS(
            stage.wait(keepUp(std::make_shared<Cluster>(site), {})).value().value(0).words,
            kVolumeListFile);
        stage.pass(10min); // what is listed is pruned by then
        QCOMPARE(stage.wait(keepUp(std::make_shared<Cluster>(site), {})).value().size(), 0);
        for (const int vmid : {400, 420}) {
            stage.universe.world.removeVm(vmid);
        }
        const QList<lab::StoredBackup> stored
            = stage.universe.guests.backups.value(castle.components.backups->target);
        QCOMPARE(stored.size(), 6);
        DataStage::Contents before;
        const QList<KeptVolume> listed = stage.list().volumes;
        for (const lab::StoredBackup &backup : stored) {
            before[std::ranges::find(listed, backup.volume, &KeptVolume::volume)->claim]
                = backup.content;
        }
        QCOMPARE(deployFailure(stage), QString());
        checkRisen(stage, before);
    }

    void aClaimThatWasDeletedStaysSo()
    {
        DataStage stage;
        QCOMPARE(stage.destroy(), QString());
        QCOMPARE(deployFailure(stage), QString());
        stage.writeApps(1, "1Gi");
        stage.pass(2min);
        stage.cluster().objects.remove(
            {u"v1"_s, u"PersistentVolumeClaim"_s, u"shop"_s, u"data-2"_s});
        stage.pass(1min);
        QCOMPARE(stage.cluster().volumes.all().size(), 1);
        QVERIFY(planOf(stage).onlyListsVolumes());
        QCOMPARE(stage.destroy(), QString());
        QCOMPARE(fatesOf(planOf(stage)), u"shop/data-1 restored"_s);
    }

    void aCastleThatIsOffIsDestroyedOnlyWithoutData()
    {
        DataStage stage(1);
        QCOMPARE(stage.destroy(), QString());
        const DataStage::Contents before = stage.last;
        QCOMPARE(deployFailure(stage), QString());
        stage.universe.world.removeVm(400);
        CASTELLO_SAYS(stage.destroy(), u"--without-data");
        QCOMPARE(stage.universe.world.vms.size(), 1);
        QVERIFY(stage.destroyWithoutData());
        QCOMPARE(deployFailure(stage), QString());
        checkRisen(stage, before);
    }

    void aDestroyThatBrokeOffIsTakenBackByADeploy()
    {
        DataStage stage(1);
        std::stop_source stop;
        stage.fate = [&stop](const QString &call) {
            if (call.contains(u"status/stop")) {
                stop.request_stop();
            }
            return stop.stop_requested() ? Fate::NeverSent : Fate::Answered;
        };
        QVERIFY(!stage.destroy(stop.get_token()).isEmpty());
        stage.fate = {};
        QVERIFY(stage.list().finalAt.isValid());
        QCOMPARE(deployFailure(stage), QString());
        stage.pass(1min);
        QCOMPARE(stage.answering(u"shop"_s), 1);
        stage.universe.world.removeVm(400); // that backup is no longer the last word
        CASTELLO_SAYS(stage.destroy(), u"--without-data");
    }

    void withoutBackupsVolumesAreSaidToBeLost()
    {
        Castle castle = DataStage::dataCastle();
        castle.components.backups.reset();
        DataStage stage(1, castle);
        CASTELLO_SAYS(planOf(stage).noteTexts().join(u' '), u"without a backup");
        const Plan down = destroyPlanOf(stage);
        QCOMPARE(toText(down.volumes.value(0)), u"1GiB, the volume has no backup and is lost"_s);
        QCOMPARE(down.steps.size(), 4);
        QCOMPARE(stage.destroy(), QString());
        QVERIFY(stage.stored().isEmpty());
    }

    void aDamagedListStopsADeploy()
    {
        DataStage stage(1);
        QCOMPARE(stage.destroy(), QString());
        const QString path = stage.open()->filesFolder + u'/' + kVolumeListFile;
        QVERIFY(writeWhole(path, readIfThere(path)->replace("driver.longhorn.io", "other")));
        CASTELLO_SAYS(deployFailure(stage), u"volumes.yaml: line ");
        QVERIFY(stage.universe.world.vms.empty());
    }

    void anApplicationWithoutDataDoesNotWaitForOthers()
    {
        QMap<QByteArray, std::pair<int, int>> seconds; // until it answers, and until all do
        for (const QByteArray size : {"1Gi", "100Gi"}) {
            DataStage stage(1, DataStage::dataCastle(), size);
            QCOMPARE(stage.destroy(), QString());
            auto &[page, shop] = seconds[size];
            stage.everySecond = [&] {
                page += stage.answering(u"page"_s) == 0 ? 1 : 0;
                shop += stage.answering(u"shop"_s) == 0 ? 1 : 0;
            };
            QCOMPARE(deployFailure(stage), QString());
            qInfo("%s: the page answers after %d s, the shop after %d s",
                size.constData(),
                page,
                shop);
        }
        QVERIFY(std::abs(seconds["100Gi"].first - seconds["1Gi"].first) <= 10); // boots vary
        QVERIFY(seconds["100Gi"].second > seconds["1Gi"].second + 900);
    }
};

QTEST_GUILESS_MAIN(TestRebirth)

} // namespace tst_rebirth

#include "tst_rebirth.moc"
