// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Somebody else, a person or Proxmox itself, moves a machine's VM to another host.
#include "backends/engine/core/lease.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/workflow/verify.h"
#include "backends/lab/core/operations/outage.h"
#include "backends/lab/core/operations/vmmigration.h"
#include "backends/providers/proxmox/vmplaces.h"
#include "tests/backends/providers/proxmox/vmstage.h"
#include "tests/support/files.h"

#include <QTemporaryDir>
#include <QTest>

#include <limits>

namespace tst_movedvms {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kWorker = 420;
constexpr int kControlPlane = 400;

enum class Phase { Planning, Run };

/// A castle on the first of two hosts that share their disks.
class Stage
{
public:
    Stage()
    {
        lab::Storage disks = m_bench.world.hosts[u"pve1"_s].storages.take(u"vmdata"_s);
        disks.type = u"nfs"_s;
        m_bench.world.sharedStorages.insert(disks.name, disks);
        addHost(m_bench, u"pve2"_s);
        provideImage(m_bench, castle);
    }

    [[nodiscard]] LabBench &bench() { return m_bench; }
    [[nodiscard]] lab::Vm &worker() { return m_bench.world.vms.at(kWorker); }

    /// The application, newly started.
    [[nodiscard]] std::shared_ptr<Site> open(std::function<void(const HttpRequest &)> arrived)
    {
        return openStage(m_bench,
            castle,
            m_folder.path(),
            {m_bench.scheduler,
                m_bench.api,
                [] { return 5ms; },
                [](const HttpRequest &) { return Fate::Answered; },
                std::move(arrived)});
    }

    /// Plans and runs, and moves the worker when a request arrives that has so many before it, of
    /// the planning or of the run.
    [[nodiscard]] StageRun run(Plan::Purpose purpose,
        Phase phase = Phase::Run,
        int moment = std::numeric_limits<int>::max())
    {
        requests = 0;
        Phase now = Phase::Planning;
        const auto site = open([&](const HttpRequest &request) {
            now = request.isRead() ? now : Phase::Run;
            if (now == phase && requests++ == moment) {
                move(kWorker);
            }
        });
        return runOnStage(m_bench, site, purpose).value_or(StageRun {});
    }

    /// Within a moment, once nothing is at work on the VM any more.
    void move(int vmid)
    {
        const auto vm = m_bench.world.vms.find(vmid);
        if (vm == m_bench.world.vms.end()) {
            return;
        }
        if (!vm->second.lock.isEmpty() || m_bench.world.locks.isHeld(lab::vmLockName(vmid))) {
            m_bench.scheduler.after(50ms, [this, vmid] { move(vmid); });
            return;
        }
        lab::stealVm(m_bench.world, vmid, vm->second.host == u"pve1" ? u"pve2"_s : u"pve1"_s);
        ++moves;
    }

    Castle castle = stageCastle(1, 1);
    int moves = 0;
    int requests = 0; ///< of the last run, in the phase that it was about

private:
    LabBench m_bench;
    QTemporaryDir m_folder {quickFolder()};
};

} // namespace

class TestMovedVms : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void everyRunGoesOnWhereTheVmIs_data();
    void everyRunGoesOnWhereTheVmIs();
    void waitsForOneOnItsWay();
    void saysThatOneDoesNotArrive();
    void readsWhatWasMovedMeanwhile();
    void theLeaseFollowsItsMachine();
    void aFailoverMakesNoSecondMachine();
    void whatWasAgreedMayStillBeDone();
};

void TestMovedVms::everyRunGoesOnWhereTheVmIs_data()
{
    QTest::addColumn<Plan::Purpose>("purpose");
    QTest::addColumn<bool>("isThere");
    QTest::addColumn<Phase>("phase");
    QTest::newRow("the first deploy") << Plan::Purpose::Deploy << false << Phase::Run;
    QTest::newRow("a change") << Plan::Purpose::Deploy << true << Phase::Run;
    QTest::newRow("a destroy") << Plan::Purpose::Destroy << true << Phase::Run;
    QTest::newRow("the plan of a change") << Plan::Purpose::Deploy << true << Phase::Planning;
    QTest::newRow("the plan of a destroy") << Plan::Purpose::Destroy << true << Phase::Planning;
}

/// At whatever moment it is moved; of a run every third is enough, unless CASTELLO_ALL_MOMENTS is
/// set.
void TestMovedVms::everyRunGoesOnWhereTheVmIs()
{
    QFETCH(const Plan::Purpose, purpose);
    QFETCH(const bool, isThere);
    QFETCH(const Phase, phase);
    QStringList failures;
    int moves = 0;
    const bool isThorough
        = phase == Phase::Planning || qEnvironmentVariableIsSet("CASTELLO_ALL_MOMENTS");
    for (int moment = 0, last = 1; moment < last; moment += isThorough ? 1 : 3) {
        Stage stage;
        if (isThere) {
            QVERIFY(stage.run(Plan::Purpose::Deploy).isComplete());
            forgetConfigs(stage.bench());
            stage.castle.groups.last().cores = 3;
            stage.castle.groups.last().systemDisk = Mebibytes::fromGibibytes(100);
        }
        const StageRun done = stage.run(purpose, phase, moment);
        last = std::max(last, stage.requests);
        moves += stage.moves;
        const size_t left = purpose == Plan::Purpose::Deploy ? 2 : 0;
        const bool isRight = done.isComplete() && stage.bench().world.vms.size() == left
            && (left == 0
                || (stage.worker().isRunning
                    && stage.worker().coreCount() == stage.castle.groups.last().cores));
        if (!isRight) {
            failures << u"moved at request %1:\n  %2"_s.arg(moment).arg(done.words.join(u"\n  "_s));
        }
    }
    QVERIFY(moves > 1);
    QVERIFY2(failures.isEmpty(),
        qPrintable(u"%1 moments: %2"_s.arg(failures.size()).arg(failures.mid(0, 3).join(u'\n'))));
}

void TestMovedVms::waitsForOneOnItsWay()
{
    Stage stage;
    QVERIFY(stage.run(Plan::Purpose::Deploy).isComplete());
    stage.worker().lock = u"migrate"_s;
    const auto begun = stage.bench().scheduler.now();
    stage.bench().scheduler.after(60s, [&stage] {
        lab::stealVm(stage.bench().world, kWorker, u"pve2"_s); // takes the lock away, too
    });
    const StageRun destroyed = stage.run(Plan::Purpose::Destroy);
    QVERIFY2(destroyed.isComplete(), qPrintable(destroyed.words.join(u'\n')));
    QVERIFY(stage.bench().world.vms.empty());
    QVERIFY(stage.bench().scheduler.now() - begun >= 60s);
}

void TestMovedVms::saysThatOneDoesNotArrive()
{
    Stage stage;
    QVERIFY(stage.run(Plan::Purpose::Deploy).isComplete());
    stage.worker().lock = u"migrate"_s; // and its task is gone
    const StageRun destroyed = stage.run(Plan::Purpose::Destroy);
    QVERIFY(!destroyed.isComplete());
    const QString words = destroyed.words.join(u'\n');
    QVERIFY2(words.contains(u"qm unlock 420 on pve1"_s), qPrintable(words));
    QVERIFY(stage.worker().isRunning);
    QCOMPARE(stage.bench().world.vms.size(), 1U);
}

void TestMovedVms::readsWhatWasMovedMeanwhile()
{
    Stage stage;
    QVERIFY(stage.run(Plan::Purpose::Deploy).isComplete());
    bool isMoved = false;
    const auto site = stage.open([&](const HttpRequest &request) {
        if (!isMoved && request.target.contains("/qemu/420/")) { // it was listed where it was
            isMoved = true;
            stage.move(kWorker);
        }
    });
    const auto seen = runInVirtualTime(stage.bench().scheduler, observe(site, {}, {}));
    QVERIFY(seen && *seen && isMoved);
    QList<ObservedVm> vms = (**seen)->world.vms;
    QVERIFY(*runInVirtualTime(stage.bench().scheduler, readMovedVms(homeOf(*site), &vms, {})));
    const auto worker = std::ranges::find(vms, QString::number(kWorker), &ObservedVm::id);
    QVERIFY(worker != vms.end() && worker->trouble.isEmpty());
    QCOMPARE(worker->host.host, u"pve2"_s);
    QVERIFY(readOwnershipClaim(worker->description).has_value());
}

void TestMovedVms::theLeaseFollowsItsMachine()
{
    Stage stage;
    QVERIFY(stage.run(Plan::Purpose::Deploy).isComplete());
    const auto site = stage.open([](const HttpRequest &) { });
    const auto isLeased = [&stage] {
        return stage.bench()
            .world.vms.at(kControlPlane)
            .config.value(u"description"_s)
            .contains(u"lease"_s);
    };
    lab::Scheduler &scheduler = stage.bench().scheduler;
    const auto seen = runInVirtualTime(scheduler, observe(site, {}, {}));
    QVERIFY(seen && *seen);
    QVERIFY(runInVirtualTime(scheduler, takeLease(**seen, {}, {})).value());
    QVERIFY(isLeased());
    stage.move(kControlPlane);
    QVERIFY(runInVirtualTime(scheduler, endLease(**seen, {})).value());
    QVERIFY(!isLeased());
}

/// Its host is cut off when the run begins. Minutes later the VM is up on the other one.
void TestMovedVms::aFailoverMakesNoSecondMachine()
{
    Stage stage;
    QVERIFY(stage.run(Plan::Purpose::Deploy).isComplete());
    forgetConfigs(stage.bench());
    stage.castle.groups.last().cores = 3;
    lab::World &world = stage.bench().world;
    stage.bench().scheduler.after(500ms, [&world] { lab::cutOffHost(world, u"pve1"_s, 0s); });
    QVERIFY(!stage.run(Plan::Purpose::Deploy).isComplete());
    lab::loseHost(world, u"pve1"_s, 0s); // the watchdog
    for (const int vmid : {kControlPlane, kWorker}) {
        lab::stealVm(world, vmid, u"pve2"_s);
    }
    forgetConfigs(stage.bench());
    const StageRun done = stage.run(Plan::Purpose::Deploy);
    QVERIFY2(done.isComplete(), qPrintable(done.words.join(u'\n')));
    QCOMPARE(world.vms.size(), 2U);
    QVERIFY(stage.worker().isRunning && stage.worker().host == u"pve2");
    QCOMPARE(stage.worker().coreCount(), 3);
}

/// A plan was shown, and the machine moved before the person said yes.
void TestMovedVms::whatWasAgreedMayStillBeDone()
{
    Stage stage;
    QVERIFY(stage.run(Plan::Purpose::Deploy).isComplete());
    const auto plan = [&stage] {
        const auto site = stage.open([](const HttpRequest &) { });
        return runInVirtualTime(
            stage.bench().scheduler, observeAndPlan(site, Plan::Purpose::Destroy, {}))
            ->value()
            .plan;
    };
    const Plan agreed = plan();
    stage.move(kWorker);
    const Plan now = plan();
    QCOMPARE(now.steps.size(), agreed.steps.size());
    QVERIFY(staysWithin(now, agreed));
}

QTEST_GUILESS_MAIN(TestMovedVms)

} // namespace tst_movedvms

#include "tst_movedvms.moc"
