// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// What Castello promises about backups holds at the next deploy or restore.

#include "backends/engine/operations/backupnow.h"
#include "backends/engine/operations/takeback.h"
#include "backends/engine/secrets/backupkeys.h"
#include "backends/engine/upkeep/upkeep.h"
#include "backends/engine/volumes/backuptarget.h"
#include "model/generate/flux/backupcomponents.h"
#include "model/yaml/yamljson.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/support/platform.h"
#include "tests/support/says.h"

#include <QTemporaryDir>
#include <QTest>

#include <ranges>

namespace tst_backups {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kClaim = u"shop/data-1"_s;
const lab::ObjectKey kClaimKey {u"v1"_s, u"PersistentVolumeClaim"_s, u"shop"_s, u"data-1"_s};

Castle withFrequentBackups()
{
    Castle castle = DataStage::dataCastle();
    castle.components.backups->schedule = u"*/10 * * * *"_s;
    return castle;
}

Result<BackupsMade> backUp(DataStage &stage, const QString &claim = {})
{
    return stage.wait(backUpNow(stage.open(), claim, [](const QString &) { }, {}));
}

VolumeList listInGit(DataStage &stage)
{
    Person other(stage.open()->infrastructure->remote.url);
    return readVolumeList(other.run({u"show"_s, u"origin/main:"_s + kVolumeListFile}))
        .value_or(VolumeList());
}

lab::ObjectKey volumeKey(DataStage &stage)
{
    return lab::longhornKey(u"Volume"_s, stage.cluster().volumes.all().firstKey());
}

void patchVolume(DataStage &stage, const QByteArray &yaml)
{
    stage.cluster().objects.patch(volumeKey(stage), toJson(readYaml(yaml).value()).toObject());
}

QString consequencesOfRestore(DataStage &stage, const QString &backup = {})
{
    const Operation restore {Operation::Kind::Restore, kClaim, 0, backup};
    return stage.wait(planOperation(stage.open(), restore, {})).value().consequences.join(u'\n');
}

HealthItem backupItem(DataStage &stage)
{
    stage.report = stage.lookOnce().report;
    return stage.item(u"backup/"_s + kClaim);
}

} // namespace

class TestBackups : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void backsUpOneClaimNowAndListsIt()
    {
        DataStage stage(2);
        const BackupsMade made = backUp(stage, kClaim).value();
        QCOMPARE(made.claims.size(), 1);
        QCOMPARE(stage.stored().size(), 1);
        QCOMPARE(stage.list().volumes.value(0).backup, made.claims.first().backup.value().name);
        QCOMPARE(listInGit(stage), stage.list());
        QCOMPARE(stage.answering(u"shop"_s), 2);

        QCOMPARE(backUp(stage).value().claims.size(), 2);
        QCOMPARE(listInGit(stage).volumes.size(), 2);
        CASTELLO_SAYS(backUp(stage, u"shop/data"_s).error().message, u"shop/data-1, shop/data-2");
    }

    void aFailedBackupIsReportedAndNotListed()
    {
        DataStage stage(1);
        stage.universe.guests.mishaps.add(lab::Mishap::BackupTargetFull);
        CASTELLO_SAYS(
            backUp(stage).value().claims.first().backup.error().toString(), u"no space left");
        QCOMPARE(stage.list().volumes, {});
    }

    void scheduledBackupsSurviveADestroyWithoutData()
    {
        DataStage stage(1, withFrequentBackups());
        stage.pass(11min);
        QVERIFY(stage.destroyWithoutData());
        QCOMPARE(listInGit(stage).volumes.size(), 1);
        const QByteArray backedUp = stage.stored().last().content;
        QCOMPARE(deployFailure(stage), QString());
        stage.pass(1min);
        QCOMPARE(stage.first[kClaim], backedUp);
    }

    void anUnlistedClaimIsReportedUntilItIsCommitted_data()
    {
        QTest::addColumn<bool>("isDeploy");
        QTest::newRow("by the upkeep") << false;
        QTest::newRow("by a deploy without changes") << true;
    }

    void anUnlistedClaimIsReportedUntilItIsCommitted()
    {
        QFETCH(const bool, isDeploy);
        DataStage stage(1, withFrequentBackups());
        stage.pass(11min);
        QCOMPARE(backupItem(stage).reason, u"NotListed"_s);
        if (isDeploy) {
            QVERIFY(!planOf(stage).hasChanges());
            QCOMPARE(deployFailure(stage), QString());
        } else {
            QVERIFY(stage.wait(keepUp(std::make_shared<Cluster>(stage.open()), {})));
        }
        QCOMPARE(listInGit(stage).volumes.size(), 1);
        QCOMPARE(backupItem(stage).reason, QString());
    }

    void aRestoreCommitsTheNewVolume()
    {
        DataStage stage(1);
        QVERIFY(backUp(stage));
        const QString before = listInGit(stage).volumes.value(0).volume;
        QCOMPARE(stage.operate({Operation::Kind::Restore, kClaim}), QString());
        QCOMPARE(listInGit(stage), stage.list());
        QVERIFY(stage.list().volumes.value(0).volume != before);
    }

    void aNewClusterNamesBackupsThatAreNotListed()
    {
        DataStage stage(1, withFrequentBackups());
        stage.pass(11min);
        stage.universe.world.removeVm(400);
        stage.universe.world.removeVm(420);
        const StageOutcome outcome = stage.run(Plan::Purpose::Deploy).value().value();
        CASTELLO_SAYS(everythingSaid(outcome), u"start empty: shop/data-1");
    }

    void healthIsDegradedAfterTwoFailedBackups()
    {
        DataStage stage(1, withFrequentBackups());
        QVERIFY(backUp(stage));
        stage.universe.guests.mishaps.add(lab::Mishap::BackupTargetFull);
        stage.pass(10min);
        QCOMPARE(backupItem(stage).reason, QString());
        stage.pass(16min);
        const HealthItem item = backupItem(stage);
        QCOMPARE(item.state, HealthState::Degraded);
        CASTELLO_SAYS(item.words, u"no space left");
        stage.universe.guests.mishaps = {};
        stage.pass(11min);
        QCOMPARE(backupItem(stage).reason, QString());
    }

    void healthNamesAVolumeOutsideEveryJob()
    {
        DataStage stage(1);
        patchVolume(stage,
            "metadata: {labels: {recurring-job-group.longhorn.io/default: null, "
            "recurring-job-group.longhorn.io/other: enabled}}");
        QCOMPARE(backupItem(stage).reason, u"NoBackupJob"_s);
    }

    void anOperatorFindsItsClaimBeforeFluxStarts()
    {
        DataStage stage(1);
        const QJsonObject owned = toJson(
            readYaml(
                "metadata: {labels: {cnpg.io/cluster: db}, annotations: {cnpg.io/nodeSerial: '2'}, "
                "ownerReferences: [{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, name: db}]}")
                .value())
                                      .toObject();
        stage.cluster().objects.patch(kClaimKey, owned);
        QCOMPARE(stage.destroy(), QString());
        const DataStage::Contents before = stage.last;
        QJsonObject found;
        stage.arrived = [&](const QString &call) {
            const bool connectsFlux
                = call.contains(u"PATCH") && call.contains(u"/gitrepositories/");
            if (connectsFlux && found.isEmpty()) {
                const QJsonObject *claim = stage.cluster().objects.find(kClaimKey);
                found = claim ? claim->value(u"metadata").toObject()
                              : QJsonObject {{u"name"_s, u"missing"_s}};
            }
        };
        QCOMPARE(deployFailure(stage), QString());
        stage.arrived = {};
        QCOMPARE(found.value(u"labels")[u"cnpg.io/cluster"].toString(), u"db"_s);
        QCOMPARE(found.value(u"annotations")[u"cnpg.io/nodeSerial"].toString(), u"2"_s);
        QVERIFY(!found.contains(u"ownerReferences"));
        stage.pass(1min);
        QCOMPARE(stage.first, before);
    }

    void aDestroyIsRefusedWhileLonghornUsesAnotherTarget()
    {
        DataStage stage(1);
        const QString newTarget = u"nfs://new-nas.lan:/castle"_s;
        stage.castle.components.backups->target = newTarget;
        CASTELLO_SAYS(notesOf(stage.plan(Plan::Purpose::Destroy).value().value().plan),
            u"the final backup is refused");
        CASTELLO_SAYS(stage.destroy(), u"Longhorn sends backups to nfs://nas.lan:/castle");
        QCOMPARE(stage.universe.world.vms.size(), 2);
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.destroy(), QString());
        QCOMPARE(stage.list().target, newTarget);
        QCOMPARE(stage.universe.guests.backups[newTarget].size(), 1);
    }

    void aRedeployWarnsOfBackupsInAnotherTarget()
    {
        DataStage stage(1);
        QCOMPARE(stage.destroy(), QString());
        stage.castle.components.backups->target = u"nfs://new-nas.lan:/castle"_s;
        CASTELLO_SAYS(
            notesOf(planOf(stage)), u"were written to the backup target nfs://nas.lan:/castle");
    }

    void aBackupOfAnotherCastleIsRestoredOnlyByName()
    {
        DataStage stage(1);
        const QString own = backUp(stage).value().claims.first().backup.value().name;
        lab::StoredBackup foreign = stage.stored().last();
        QCOMPARE(QUuid::fromString(foreign.labels[kCastleLabel].toString()),
            castleIdOrRehearsalId(stage.castle));
        foreign.name = u"backup-of-staging"_s;
        foreign.volume = u"pvc-of-staging"_s;
        foreign.time += 1min;
        foreign.labels[kCastleLabel] = u"11111111-2222-4333-8444-555555555555"_s;
        stage.stored().append(foreign);
        stage.pass(6min);
        QCOMPARE(
            stage.wait(proposeTakeBack(stage.open(), kClaim, {}, {})).value().backup.name, own);
        QVERIFY(
            stage.wait(proposeTakeBack(stage.open(), kClaim, foreign.name, {})).value().isForeign);
        CASTELLO_SAYS(consequencesOfRestore(stage, foreign.name), u"may come from another cluster");
    }

    void aLinkDoesNotLeadTheVolumeListOutOfItsFolder()
    {
        CASTELLO_SKIP_ON_WINDOWS("creating a symbolic link needs a privilege on Windows");
        DataStage stage(1);
        const QTemporaryDir outside;
        const QString list = QDir(stage.open()->filesFolder).filePath(kVolumeListFile);
        QFile::remove(list);
        QVERIFY(QFile::link(outside.filePath(u"new.yaml"_s), list));
        CASTELLO_SAYS(stage.destroy(), u"points outside");
        QVERIFY(QDir(outside.path()).isEmpty());
        QVERIFY(!stage.universe.world.vms.empty());
    }

    void aStrictLocalVolumeComesBackUnpinned()
    {
        DataStage stage(1);
        patchVolume(stage, "spec: {dataLocality: strict-local}");
        const lab::ObjectKey persistent {u"v1"_s, u"PersistentVolume"_s, {}, volumeKey(stage).name};
        stage.cluster().objects.patch(persistent,
            toJson(readYaml("spec: {nodeAffinity: {required: {}}}").value()).toObject());
        QCOMPARE(stage.destroy(), QString());
        CASTELLO_SAYS(notesOf(planOf(stage)), u"shop/data-1 was strict-local");
        QCOMPARE(deployFailure(stage), QString());
        const lab::ObjectStore &objects = stage.cluster().objects;
        QCOMPARE((*objects.find(volumeKey(stage)))[u"spec"][u"dataLocality"].toString(),
            u"best-effort"_s);
        QVERIFY((*objects.find(persistent))[u"spec"][u"nodeAffinity"].isUndefined());
    }

    void aRestoreWarnsThatAVolumeIsNoLongerStrictLocal()
    {
        DataStage stage(1);
        QVERIFY(backUp(stage));
        patchVolume(stage, "spec: {dataLocality: strict-local}");
        CASTELLO_SAYS(consequencesOfRestore(stage), u"best-effort instead of strict-local");
    }

    void aBackupGoesToTheTargetOfItsVolume()
    {
        DataStage stage(1);
        stage.makeLonghornObject(u"BackupTarget"_s,
            u"offsite"_s,
            {{u"backupTargetURL"_s, u"nfs://offsite.lan:/castle"_s}});
        stage.cluster().objects.setStatus(
            lab::longhornKey(u"BackupTarget"_s, u"offsite"_s), {{u"available"_s, true}});
        patchVolume(stage, "spec: {backupTargetName: offsite}");
        QCOMPARE(stage.destroy(), QString());
        QCOMPARE(stage.list().volumes.value(0).targetName(), u"offsite"_s);
    }

    void aRedeployRestoresTheNewestBackupInTheTargetOfItsVolume()
    {
        DataStage stage(1);
        QCOMPARE(stage.destroy(), QString());
        VolumeList list = stage.list();
        list.volumes.first().volumeSpec[u"backupTargetName"] = u"offsite"_s;
        QVERIFY(saveVolumeList(*stage.open(), list));
        lab::StoredBackup newer = stage.stored().last();
        newer.name = u"backup-newer"_s;
        newer.time += 1min;
        newer.content += " and more";
        stage.stored().append(newer);
        // The lab reads only the default target, so the test relabels the volume's folder.
        stage.everySecond = [&stage, folder = lab::backupVolumeKey(newer.volume)] {
            if (stage.living() && stage.living()->objects.find(folder)) {
                stage.living()->objects.patch(
                    folder, {{u"spec"_s, QJsonObject {{u"backupTargetName"_s, u"offsite"_s}}}});
            }
        };
        QCOMPARE(deployFailure(stage), QString());
        stage.pass(1min);
        QCOMPARE(stage.first[kClaim], newer.content);
    }

    void newKeysOfTheBucketReachTheCluster()
    {
        Castle castle = DataStage::dataCastle();
        castle.components.backups->target = u"s3://castles@garage/tazlab/"_s;
        DataStage stage(1, castle);
        QVERIFY(stage.wait(stage.open()->keys->write(u"backups"_s, Secret("new:CANARY"))));
        const QString notes = notesOf(planOf(stage));
        QVERIFY2(
            notes.contains(u"gets new values") && !notes.contains(u"CANARY"), qPrintable(notes));
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(planOf(stage).steps, {});
    }

    void keysOfTheBucketGoOnlyToTheirFirstServer()
    {
        Castle castle = DataStage::dataCastle();
        castle.components.backups->target = u"s3://castles@garage/tazlab/"_s;
        castle.components.backups->endpoint = u"https://nas.lan:3900"_s;
        DataStage stage(1, castle);
        QVERIFY(stage.wait(stage.open()->keys->write(u"backups"_s, Secret("id:CANARY"))));
        const auto keysFor = [&stage](const QString &endpoint) {
            const auto site = std::make_shared<Site>(*stage.open());
            const ClusterPointer cluster = stage.wait(inspect(site, {})).value()->cluster;
            cluster->castle.components.backups->endpoint = endpoint;
            return stage.wait(backupKeys(cluster));
        };
        QVERIFY(keysFor(u"https://nas.lan:3900"_s));
        const auto elsewhere = keysFor(u"https://elsewhere.example.org"_s);
        QVERIFY(!elsewhere);
        QCOMPARE(elsewhere.error().code, ErrorCode::Conflict);
        QVERIFY(keysFor(u"https://nas.lan:3900"_s));
    }

    void aDestroyNamesBackingImages()
    {
        DataStage stage(1);
        patchVolume(stage, "spec: {backingImage: debian}");
        CASTELLO_SAYS(notesOf(stage.plan(Plan::Purpose::Destroy).value().value().plan),
            u"uses the backing image debian");
    }
};

QTEST_GUILESS_MAIN(TestBackups)

} // namespace tst_backups

#include "tst_backups.moc"
