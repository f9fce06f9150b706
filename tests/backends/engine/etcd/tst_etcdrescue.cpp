// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What a castle's etcd holds is kept, and comes back when the cluster has lost its majority.
#include "backends/engine/etcd/etcdfile.h"
#include "backends/engine/etcd/feature.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/operations/recovery.h"
#include "backends/engine/secrets/infrastructure.h"
#include "backends/lab/guests/machinecalls.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/files.h"
#include "tests/support/filesizelimit.h"

#include <QTest>

namespace tst_etcdrescue {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

const QString kMark = u"controlplane-1"_s;

class Said : public StepNotes
{
public:
    void report(const QString &condition) override { words.append(condition); }
    void relay(const QStringList &) override { }
    void warn(const QString &) override { }
    Result<void> record(const QString &, const QString &) override { return {}; }
    std::optional<QString> recorded(const QString &) const override { return {}; }
    QStringList words;
};

} // namespace

class TestEtcdRescue : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void keepsWhatOnlyOperatorsOpen();
    void asksAnotherWhereOneIsLost();
    void asksWhoLivesByAnotherName();
    void saysWhatToDo_data();
    void saysWhatToDo();
    void leavesNothingWhenCancelled();
    void isAStepOfADeploy();
    void recoversNothingThatLives();
    void recoversFromWhoSurvived();
    void recoversFromASnapshot();
    void recoversWhereNobodyHasData();
    void aSnapshotTakesThePlaceOfWhatIsBroken();
    void endsWellWhereverItWasKilled_data();
    void endsWellWhereverItWasKilled();
    void leavesAloneWhatAnEarlierRunRestored_data();
    void leavesAloneWhatAnEarlierRunRestored();

private:
    template <class T>
    [[nodiscard]] Result<T> await(Async<T> task)
    {
        auto done = runInVirtualTime(m_stage->universe.scheduler, std::move(task));
        return done ? *std::move(done) : failure(ErrorCode::Timeout, u"waits for ever"_s);
    }
    /// A program that was started now and has looked around.
    [[nodiscard]] ClusterPointer look()
    {
        return await(observe(m_stage->open(), {}, {})).value_or(nullptr);
    }
    [[nodiscard]] Result<KeptEtcd> keep(std::stop_token stop = {})
    {
        return await(backUpEtcd(look(), {}, [](const QString &, qint64) { }, std::move(stop)));
    }
    [[nodiscard]] Result<EtcdRecovery> recover(const QString &from = {});
    [[nodiscard]] lab::KubernetesCluster &kubernetes()
    {
        return m_stage->universe.guests.machine(400)->disk().cluster->kubernetes;
    }
    void loseMajority()
    {
        m_stage->universe.world.removeVm(401);
        m_stage->universe.world.removeVm(402);
        m_stage->universe.scheduler.advance(10min);
    }
    [[nodiscard]] bool isMarked() { return kubernetes().findNode(kMark)->isUnschedulable; }

    std::unique_ptr<CastleStage> m_stage;
};

void TestEtcdRescue::init()
{
    m_stage = std::make_unique<CastleStage>(CastleBuilder().workers(0).castle());
    const auto outcome = m_stage->run(Plan::Purpose::Deploy);
    QVERIFY(outcome && *outcome && (*outcome)->isComplete());
}

Result<EtcdRecovery> TestEtcdRescue::recover(const QString &from)
{
    RecoveryWorkflow workflow(m_stage->open(), from);
    return await(workflow.perform({}, {})).transform([&](Workflow::End) {
        return workflow.recovery;
    });
}

void TestEtcdRescue::keepsWhatOnlyOperatorsOpen()
{
    const auto kept = keep();
    QVERIFY2(kept, kept ? "" : qPrintable(kept.error().toString()));
    const EtcdBackup &backup = kept->backup;
    const QByteArray file = contentOf(backup.path);
    QCOMPARE(backup.bytes, file.size());
    QCOMPARE(backup.sha256.toLatin1(),
        QCryptographicHash::hash(file, QCryptographicHash::Sha256).toHex());
    QCOMPARE(backup.talos, u"v1.13.9"_s);
    QVERIFY(file.startsWith("age-encryption.org/v1\n"));
    QVERIFY(await(EtcdFile::open(look()->site, backup.path, {})));
    for (const auto &[path, content] : m_stage->files().asKeyValueRange()) {
        QVERIFY2(!content.contains("etcd of the lab"), qPrintable(path));
        QVERIFY2(!path.endsWith(u".part"), qPrintable(path));
    }
    const SitePointer site = look()->site;
    QCOMPARE(etcdBackups(*site), QList<EtcdBackup> {backup});
    QVERIFY(filesToKeep(*site).filter(u"backups"_s).isEmpty());
}

void TestEtcdRescue::asksAnotherWhereOneIsLost()
{
    m_stage->universe.world.removeVm(400);
    m_stage->universe.scheduler.advance(2min);
    QVERIFY(keep());
    // One that breaks off in the middle does no harm either.
    m_stage->fate = [](const QString &call) {
        return call == u"192.168.1.152 EtcdSnapshot"_s ? Fate::AnswerLost : Fate::Answered;
    };
    const auto kept = keep();
    QVERIFY2(kept, kept ? "" : qPrintable(kept.error().toString()));
}

void TestEtcdRescue::asksWhoLivesByAnotherName()
{
    const auto cluster = look();
    for (Machine &machine : cluster->machines) {
        machine.name = u"renamed-"_s + machine.name;
    }
    QVERIFY(await(backUpEtcd(cluster, {}, [](const QString &, qint64) { }, {})));
}

void TestEtcdRescue::saysWhatToDo_data()
{
    QTest::addColumn<QString>("trouble");
    QTest::addColumn<ErrorCode>("code");
    QTest::addColumn<QString>("words");
    QTest::newRow("a full disk") << u"disk"_s << ErrorCode::Unexpected << u"free up space"_s;
    QTest::newRow("a folder that cannot be made")
        << u"folder"_s << ErrorCode::PermissionDenied << u"mounted read-only"_s;
    QTest::newRow("nobody who may read it")
        << u"operators"_s << ErrorCode::InvalidInput << u"castello identity new"_s;
    QTest::newRow("no majority") << u"majority"_s << ErrorCode::Unreachable
                                 << u"castello recover"_s;
}

void TestEtcdRescue::saysWhatToDo()
{
    QFETCH(const QString, trouble);
    if (trouble == u"majority") {
        loseMajority();
    }
    const auto site = m_stage->open();
    const auto cluster = await(observe(site, {}, {}));
    QVERIFY(cluster);
    if (trouble == u"operators") {
        site->operators.clear();
    }
    if (trouble == u"folder") {
        QVERIFY(writeFile(site->filesFolder + u"/backups"_s, "a file"));
    }
    std::optional<FileSizeLimit> limit;
    if (trouble == u"disk") {
        CASTELLO_REQUIRE_FILE_SIZE_LIMIT();
        limit.emplace(300'000);
    }
    const auto kept = await(backUpEtcd(*cluster, {}, [](const QString &, qint64) { }, {}));
    QVERIFY(!kept);
    QTEST(kept.error().code, "code");
    QFETCH(const QString, words);
    QVERIFY2(kept.error().toString().contains(words), qPrintable(kept.error().toString()));
    QVERIFY(m_stage->files().keys().filter(u".snapshot."_s).isEmpty());
}

void TestEtcdRescue::leavesNothingWhenCancelled()
{
    std::stop_source stop;
    m_stage->arrived = [&stop](const QString &call) {
        if (call.contains(u"EtcdSnapshot"_s)) {
            stop.request_stop();
        }
    };
    QCOMPARE(keep(stop.get_token()).error().code, ErrorCode::Cancelled);
    m_stage->arrived = {};
    QVERIFY(m_stage->files().keys().filter(u".snapshot."_s).isEmpty());
}

void TestEtcdRescue::isAStepOfADeploy()
{
    const auto cluster = look();
    Said said;
    for (int i = 0; i < 2; ++i) {
        const auto done = await(steps::snapshotEtcd(cluster, Step(), &said, {}));
        QVERIFY2(done, done ? "" : qPrintable(done.error().toString()));
        QVERIFY2(done->contains(u"backups/etcd/tazlab-"_s), qPrintable(*done));
    }
    QCOMPARE(said.words.size(), 2);
}

void TestEtcdRescue::recoversNothingThatLives()
{
    QCOMPARE(recover().error().code, ErrorCode::Conflict);
    m_stage->universe.world.removeVm(401);
    m_stage->universe.scheduler.advance(10min);
    const auto refused = recover();
    QVERIFY(!refused);
    QVERIFY2(refused.error().toString().contains(u"castello deploy"_s),
        qPrintable(refused.error().message));
    m_stage->universe.guests.poweredOff(402);
    m_stage->universe.world.vms.at(402).isRunning = false;
    const auto wait = recover(); // it may be switched on again
    QVERIFY(!wait);
    QVERIFY2(wait.error().message.contains(u"controlplane-3"_s), qPrintable(wait.error().message));
}

void TestEtcdRescue::recoversFromWhoSurvived()
{
    QVERIFY(keep());
    QVERIFY(kubernetes().setUnschedulable(kMark, true)); // after the snapshot
    loseMajority();
    const auto recovered = recover();
    QVERIFY2(recovered, recovered ? "" : qPrintable(recovered.error().toString()));
    QCOMPARE(recovered->survivor->name, kMark);
    QVERIFY(isMarked());
    QCOMPARE(recover().error().code, ErrorCode::Conflict); // is over
    const auto deployed = m_stage->run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY2((*deployed)->isComplete(), qPrintable((*deployed)->words.join(u'\n')));
    QCOMPARE(m_stage->universe.guests.machine(400)->disk().cluster->etcd.members().size(), 3);
}

void TestEtcdRescue::recoversFromASnapshot()
{
    QVERIFY(kubernetes().setUnschedulable(kMark, true));
    const auto kept = keep();
    QVERIFY(kept);
    QVERIFY(kubernetes().setUnschedulable(kMark, false));
    loseMajority();
    const QString path = kept->backup.path;
    QVERIFY(writeFile(path + u".bad"_s, contentOf(path).chopped(1)));
    QCOMPARE(recover(path + u".bad"_s).error().code, ErrorCode::InvalidInput);
    QCOMPARE(recover(u"/no/such/file"_s).error().code, ErrorCode::NotFound);
    const auto recovered = recover(path);
    QVERIFY2(recovered, recovered ? "" : qPrintable(recovered.error().toString()));
    QCOMPARE(recovered->takenAt, std::optional(kept->backup.takenAt));
    QVERIFY(isMarked());
}

void TestEtcdRescue::recoversWhereNobodyHasData()
{
    QVERIFY(kubernetes().setUnschedulable(kMark, true));
    const auto kept = keep();
    QVERIFY(kept);
    loseMajority();
    lab::GuestPark &guests = m_stage->universe.guests;
    const lab::ResetOrder order {.reboots = true, .wipesEverything = false, .wipesState = false};
    QVERIFY(lab::reset(guests, *guests.machine(400), false, order));
    m_stage->universe.scheduler.advance(5min);
    const auto recovered = recover();
    QVERIFY2(recovered, recovered ? "" : qPrintable(recovered.error().toString()));
    QCOMPARE(recovered->snapshot, kept->backup.path); // the newest that lies there
    QVERIFY(recovered->wiped.isEmpty());
    QVERIFY(isMarked());
}

void TestEtcdRescue::aSnapshotTakesThePlaceOfWhatIsBroken()
{
    QVERIFY(kubernetes().setUnschedulable(kMark, true));
    const auto kept = keep();
    QVERIFY(kept);
    lab::GuestPark &guests = m_stage->universe.guests;
    for (const int vmid : {401, 402}) {
        guests.machine(vmid)->session().isEtcdStopped = true; // it does not start any more
    }
    m_stage->universe.scheduler.advance(10min);
    const auto refused = recover();
    QVERIFY(!refused);
    QVERIFY2(refused.error().message.contains(u"--from"_s), qPrintable(refused.error().message));
    const auto recovered = recover(kept->backup.path);
    QVERIFY2(recovered, recovered ? "" : qPrintable(recovered.error().toString()));
    QCOMPARE(recovered->wiped.size(), 3);
    QVERIFY(isMarked());
    m_stage->universe.scheduler.advance(10min);
    QCOMPARE(guests.machine(400)->disk().cluster->etcd.members().size(), 3); // by themselves
}

void TestEtcdRescue::endsWellWhereverItWasKilled_data()
{
    QTest::addColumn<QString>("call");
    QTest::addColumn<Fate>("fate");
    for (const auto *call : {"Reset of EPHEMERAL", "EtcdRecover", "Bootstrap from a snapshot"}) {
        QTest::addRow("before %s", call) << QString::fromLatin1(call) << Fate::NeverSent;
        QTest::addRow("after %s", call) << QString::fromLatin1(call) << Fate::AnswerLost;
    }
}

void TestEtcdRescue::endsWellWhereverItWasKilled()
{
    QFETCH(const QString, call);
    QFETCH(const Fate, fate);
    QVERIFY(kubernetes().setUnschedulable(kMark, true));
    loseMajority();
    bool isDead = false;
    std::stop_source stop;
    m_stage->fate = [&](const QString &made) {
        if (isDead) {
            return Fate::NeverSent;
        }
        isDead = made.endsWith(call);
        if (isDead) { // what is told to nobody is not written down either
            m_stage->universe.scheduler.after(12ms, [&stop] { stop.request_stop(); });
        }
        return isDead ? fate : Fate::Answered;
    };
    {
        const auto site = m_stage->open();
        const auto proposed = await(proposeRecovery(site, {}, {}));
        QVERIFY(proposed);
        QVERIFY(!await(recoverEtcd(*proposed, [](const QString &) { }, stop.get_token())));
    }
    QVERIFY(isDead);
    m_stage->fate = {};
    const auto again = recover();
    QVERIFY2(again, again ? "" : qPrintable(again.error().toString()));
    QVERIFY(isMarked());
    QCOMPARE(m_stage->universe.guests.machine(400)->disk().cluster->etcd.members().size(), 1);
    QVERIFY(m_stage->files().keys().filter(u"recovery.json"_s).isEmpty());
}

void TestEtcdRescue::leavesAloneWhatAnEarlierRunRestored_data()
{
    QTest::addColumn<bool>("isInTime");
    QTest::newRow("etcd comes up in a minute") << true;
    QTest::newRow("etcd comes up while a person is asked") << false;
}

void TestEtcdRescue::leavesAloneWhatAnEarlierRunRestored()
{
    QFETCH(const bool, isInTime);
    loseMajority();
    bool isStarting = true;
    int wipes = 0;
    m_stage->fate = [&](const QString &call) {
        wipes += call.endsWith(u"Reset of EPHEMERAL");
        return isStarting && call.endsWith(u"EtcdMemberList") ? Fate::NeverSent : Fate::Answered;
    };
    QCOMPARE(recover().error().code, ErrorCode::Timeout);
    if (isInTime) {
        m_stage->universe.scheduler.after(1min, [&isStarting] { isStarting = false; });
    } else {
        m_stage->universe.guests.troubles = {{{}, u"etcd"_s, u"Preparing"_s}};
        m_stage->universe.scheduler.advance(5s);
    }
    const auto proposed = await(proposeRecovery(m_stage->open(), {}, {}));
    QVERIFY(proposed);
    QCOMPARE(proposed->isRestored, isInTime);
    isStarting = false;
    m_stage->universe.guests.troubles.clear();
    m_stage->universe.scheduler.advance(1min);
    const auto done = await(recoverEtcd(*proposed, [](const QString &) { }, {}));
    m_stage->fate = {};
    QVERIFY2(done, done ? "" : qPrintable(done.error().toString()));
    QCOMPARE(wipes, 1);
}

QTEST_GUILESS_MAIN(TestEtcdRescue)

} // namespace tst_etcdrescue

#include "tst_etcdrescue.moc"
