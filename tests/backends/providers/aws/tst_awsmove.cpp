// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/move.h"
#include "backends/engine/volumes/takeback.h"
#include "tests/backends/engine/volumes/datastage.h"
#include "tests/backends/providers/aws/awsstage.h"
#include "tests/support/await.h"
#include "tests/support/says.h"

#include <QTest>

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kBucket = u"s3://castles@eu-central-1/tazlab/"_s;
const QString kCloud = u"cloud"_s;

/// For the preflight, which knocks at the addresses of new machines.
class NobodyAnswers : public AddressMap
{
public:
    [[nodiscard]] Async<SocketAddress> resolve(SocketAddress, std::stop_token) const override
    {
        co_return failure(ErrorCode::Unreachable, u"nobody answers"_s);
    }
};

/// Two claims with data, at home.
class MovingStage : public DataStage
{
public:
    explicit MovingStage(const QString &target = kBucket)
        : DataStage(2, castleWith(target))
    { }

    SitePointer at(const QString &provider)
    {
        cloud = provider;
        journal = u"journal"_s + provider;
        const auto site = open();
        site->addresses = std::make_shared<NobodyAnswers>();
        return site;
    }

    /// As the command does it; what it says of a failure. `stages`: how many at most.
    QString move(const QString &from, const QString &to, int stages = 3)
    {
        const SitePointer source = at(from);
        const SitePointer target = at(to);
        if (const auto may = wait(checkMove(source, target, isWithoutData, {})); !may) {
            return may.error().toString();
        }
        for (;; --stages) {
            const auto next = wait(nextOfMove(source, target, isWithoutData, {}));
            if (!next || next->stage == MoveStage::Done || stages == 0) {
                return !next ? next.error().toString() : next->planned ? u"not done"_s : QString();
            }
            QString words;
            const auto taken = takeJournal(*next->planned->cluster->site).value();
            const auto hear = [&words](const RunEvent &event) {
                words += event.error ? event.error->toString() : QString();
            };
            if (!wait(carryOut(next->planned->cluster, taken, next->planned->plan, hear, {}))
                    .value()
                    .isComplete()) {
                return u"not complete: "_s + words;
            }
        }
    }

    bool isWithoutData = false;

private:
    static Castle castleWith(const QString &target)
    {
        Castle wanted = dataCastle();
        wanted.components.backups->target = target;
        wanted.providers.insert(kCloud, AwsSettings {.region = u"eu-central-1"_s});
        return wanted;
    }
};

} // namespace

class TestAwsMove : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// Stage by stage, each by a program that was started for it.
    void thereAndBackWithItsData()
    {
        MovingStage stage;
        for (const auto &[from, to] : {std::pair(QString(), kCloud), {kCloud, QString()}}) {
            QCOMPARE(stage.move(from, to, 1), u"not done"_s);
            const DataStage::Contents left = stage.last;
            QCOMPARE(left.size(), 2);
            QVERIFY(left != stage.first);
            QCOMPARE(stage.move(from, to, 1), u"not done"_s);
            QCOMPARE(stage.first, left);
            QCOMPARE(stage.universe.guests.machines().size(), 4);
            QCOMPARE(stage.move(from, to, 1), QString());
            QCOMPARE(stage.universe.world.vms.empty(), to == kCloud);
            QCOMPARE(stage.universe.cloud.things().isEmpty(), to != kCloud);
            stage.pass(3min);
        }
    }

    void homeStaysWhileTheApplicationsDoNotAnswer()
    {
        MovingStage stage;
        QCOMPARE(stage.move({}, kCloud, 1), u"not done"_s);
        stage.universe.guests.mishaps.add(lab::Mishap::CrashingImage, u"ghcr.io/tazlab/page:1"_s);
        QVERIFY(stage.move({}, kCloud).startsWith(u"not complete"));
        QCOMPARE(stage.universe.world.vms.size(), 2);
        stage.universe.guests.mishaps = {};
        QCOMPARE(stage.move({}, kCloud), QString());
        QVERIFY(stage.universe.world.vms.empty());
    }

    void homeStaysWhenTheTargetWasDeployedWithoutItsData()
    {
        MovingStage stage;
        QCOMPARE(stage.move({}, kCloud, 1), u"not done"_s);
        QVERIFY(
            QFile::remove(stage.at(kCloud)->filesFolder + u"/at-cloud/bootstrap/volumes.yaml"_s));
        QCOMPARE(failureOf(stage), QString());
        CASTELLO_SAYS(stage.move({}, kCloud), u"does not have the data of shop/data-1");
        QCOMPARE(stage.universe.world.vms.size(), 2);
        QCOMPARE(loadVolumeList(*stage.at({}))->volumes.size(), 2);
    }

    void afterGivingUpTheCloudGetsNoVolumeThatLivesAtHome()
    {
        MovingStage stage;
        QCOMPARE(stage.move({}, kCloud, 2), u"not done"_s);
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        stage.at({});
        const QString why = failureOf(stage);
        QVERIFY2(why.isEmpty(), qPrintable(why));
        stage.at(kCloud);
        CASTELLO_SAYS(failureOf(stage), u"lives in another cluster");
    }

    void givingUpAsTheManualSaysBringsHomeBackWithItsData()
    {
        MovingStage stage;
        QCOMPARE(stage.move({}, kCloud, 2), u"not done"_s);
        QVERIFY(stage.wait(checkMove(stage.at({}), stage.at(kCloud), false, {})).value().canGoBack);
        const QString list = stage.at(kCloud)->filesFolder + u"/at-cloud/bootstrap/volumes.yaml"_s;
        QVERIFY(stage.destroyWithoutData());
        stage.at({});
        CASTELLO_SAYS(failureOf(stage), u"If that cluster is destroyed, delete that file");
        QVERIFY(QFile::remove(list));
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(stage.answering(u"shop"_s), 2);
        QCOMPARE(stage.move({}, kCloud), QString());
        QVERIFY(
            !stage.wait(checkMove(stage.at({}), stage.at(kCloud), false, {})).value().canGoBack);
    }

    void aRestoreDoesNotChooseTheOtherClustersBackup()
    {
        MovingStage stage;
        stage.at(kCloud);
        QCOMPARE(failureOf(stage), QString());
        stage.pass(3min);
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        stage.pass(10min);
        const QString claim = u"shop/data-1"_s;
        const auto backups = stage.wait(backupsByClaim(stage.at({}), {})).value().first().backups;
        QCOMPARE(backups.size(), 1);
        QCOMPARE(
            codeOf(stage.wait(proposeTakeBack(stage.open(), claim, {}, {}))), ErrorCode::NotFound);
        QVERIFY(stage.wait(proposeTakeBack(stage.open(), claim, backups.first().name, {})));
    }

    void dataOnNfsStopsItBeforeAnythingIsDone()
    {
        MovingStage stage(DataStage::kTarget);
        CASTELLO_SAYS(stage.move({}, kCloud), u"cannot move");
        QCOMPARE(stage.answering(u"shop"_s), 2);
        QVERIFY(stage.universe.cloud.things().isEmpty());
    }

    void withoutDataNoVolumeIsRestoredAndTheListAtHomeStays()
    {
        MovingStage stage;
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString()); // which lists them
        QCOMPARE(failureOf(stage), QString());
        stage.isWithoutData = true;
        QCOMPARE(stage.move({}, kCloud), QString());
        QVERIFY(stage.universe.world.vms.empty());
        QCOMPARE(stage.answering(u"shop"_s), 2);
        const QList<KeptVolume> atHome = loadVolumeList(*stage.at({}))->volumes;
        QCOMPARE(atHome.size(), 2);
        const QList<KeptVolume> inCloud = loadVolumeList(*stage.at(kCloud))->volumes;
        for (const KeptVolume &volume : inCloud) {
            QVERIFY(!std::ranges::contains(atHome, volume.volume, &KeptVolume::volume));
        }
        const MoveOutlook back
            = stage.wait(checkMove(stage.at(kCloud), stage.at({}), false, {})).value();
        QCOMPARE(back.forgotten.size(), 2);
    }

    void aHintNamesTheReplicasOwnList()
    {
        MovingStage stage;
        CASTELLO_SAYS(
            displacedText(stage.at(kCloud)->castle, {}), u"at-cloud/bootstrap/volumes.yaml");
    }

    void aReplicaThatLivesIsNotOverwritten()
    {
        MovingStage stage;
        stage.at(kCloud);
        QCOMPARE(failureOf(stage), QString());
        CASTELLO_SAYS(stage.move({}, kCloud), u"both have machines");
    }
};

QTEST_GUILESS_MAIN(TestAwsMove)
#include "tst_awsmove.moc"
