// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A VM that is not surely ours becomes ours because a person says so, and never otherwise.
#include "backends/engine/observation/observer.h"
#include "backends/engine/operations/adoption.h"
#include "model/plan/ownership.h"
#include "model/plan/planner.h"
#include "tests/backends/providers/proxmox/vmstage.h"
#include "tests/support/await.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_adoption {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

using Change = std::function<void(lab::Vm &)>;

namespace {

constexpr int kVmid = 420; ///< the place that the castle has for worker-1
const QString kWorker = u"worker-1"_s;

} // namespace

class TestAdoption : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void noDeployAdopts();
    void aVmMadeByHandBecomesTheMachine();
    void aMachineThatLostItsMarksGetsThemAgain();
    void refuses_data();
    void refuses();
    void refusesWhatTheMachineHasAlready();
    void refusesACopyOfAnotherMachine();
    void changesNothingThatChangedMeanwhile();
    void anAnswerThatWasLostIsLookedFor();
    void cancels();

private:
    /// As a person makes it: in the pool, off, with the disks of a worker.
    void makeByHand();
    [[nodiscard]] Result<Adoption> propose(const QString &machine = kWorker, int vmid = kVmid);
    [[nodiscard]] Result<ObservedVm> adopt(const Adoption &adoption, std::stop_token stop = {});
    [[nodiscard]] Result<Plan> plan();
    void deploy();
    lab::Vm &vm(int vmid = kVmid) { return m_bench->world.vms.at(vmid); }

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<LabBench> m_bench;
    std::shared_ptr<Site> m_site;
    std::function<Fate(const HttpRequest &)> m_fate;
};

template <class T>
static Result<T> ended(const std::optional<Result<T>> &result)
{
    return result.value_or(
        std::unexpected(Error {ErrorCode::Unexpected, u"never ended"_s, {}, {}}));
}

void TestAdoption::init()
{
    m_folder = std::make_unique<QTemporaryDir>();
    m_bench = std::make_unique<LabBench>();
    m_fate = [](const HttpRequest &) { return Fate::Answered; };
    const Castle castle = stageCastle(1, 1);
    provideImage(*m_bench, castle);
    m_site = openStage(*m_bench,
        castle,
        m_folder->path(),
        {m_bench->scheduler,
            m_bench->api,
            [] { return 5ms; },
            [this](const HttpRequest &request) { return m_fate(request); },
            [](const HttpRequest &) {}});
}

void TestAdoption::makeByHand()
{
    const QByteArray more = "&scsi1=vmdata%3A100&description=mine%0Aalone&cores=1";
    const auto made = m_bench->call("POST", "/nodes/pve1/qemu", LabBench::machine(kVmid, more));
    QCOMPARE(m_bench->outcome(made), u"OK"_s);
    const auto grown = m_bench->call("PUT", "/nodes/pve1/qemu/420/resize", "disk=scsi0&size=40G");
    QCOMPARE(m_bench->outcome(grown), u"OK"_s);
    vm().config[u"tags"_s] = u"basement"_s;
    vm().config[u"ipconfig0"_s] = u"ip=dhcp"_s;
}

Result<Adoption> TestAdoption::propose(const QString &machine, int vmid)
{
    return ended(runInVirtualTime(
        m_bench->scheduler, proposeAdoption(m_site, machine, QString::number(vmid), {})));
}

Result<ObservedVm> TestAdoption::adopt(const Adoption &adoption, std::stop_token stop)
{
    return ended(runInVirtualTime(m_bench->scheduler, adoptVm(adoption, std::move(stop))));
}

Result<Plan> TestAdoption::plan()
{
    return ended(runInVirtualTime(m_bench->scheduler, observe(m_site, {}, {})))
        .and_then([this](const ClusterPointer &cluster) {
            return planDeploy(m_site->castle, cluster->world);
        });
}

void TestAdoption::deploy()
{
    const auto run = runOnStage(*m_bench, m_site, Plan::Purpose::Deploy);
    QVERIFY2(run && run->isComplete(), qPrintable(run ? run->words.join(u'\n') : u"no end"_s));
}

void TestAdoption::noDeployAdopts()
{
    makeByHand();
    const auto before = vm().config;
    deploy();
    QCOMPARE(vm().config, before);
    QVERIFY(!vm().isRunning);
    QCOMPARE(m_bench->world.vms.size(), 3); // a worker of its own beside it
}

void TestAdoption::aVmMadeByHandBecomesTheMachine()
{
    makeByHand();
    const auto planned = plan();
    QVERIFY(planned && planned->findStep(u"create-vm/worker-1"_s));
    const auto adoption = propose();
    QVERIFY2(adoption.has_value(), qPrintable(adoption ? QString() : adoption.error().toString()));
    QCOMPARE(adoption->vm.id, QString::number(kVmid));
    QVERIFY(adoption->changes.contains(AttributeChange {u"cores"_s, u"1"_s, u"4"_s}));
    const QString disk = vm().config.value(u"scsi0"_s);

    const auto adopted = adopt(*adoption);
    QVERIFY2(adopted.has_value(), qPrintable(adopted ? QString() : adopted.error().toString()));
    QCOMPARE(adopted->systemUuid, adoption->machine.id.uuid);
    QVERIFY(adopted->description.startsWith(u"mine\nalone\n{"_s));
    QVERIFY(adopted->tags.contains(u"basement"_s)
        && adopted->tags.contains(ownershipTag(m_site->castleId)));
    QCOMPARE(vm().config.value(u"scsi0"_s), disk);

    const auto then = plan();
    QVERIFY2(then.has_value(), qPrintable(then ? QString() : then.error().toString()));
    QVERIFY(!then->findStep(u"create-vm/worker-1"_s));
    const Step *start = then->findStep(u"start-vm/worker-1"_s);
    QVERIFY(start && start->vm == QString::number(kVmid));
    QVERIFY(then->findStep(u"apply-config/worker-1"_s)); // nobody knows what it holds
    QVERIFY(!readOwnershipClaim(adopted->description)->configDigest.isEmpty()); // perhaps data
    const auto again = propose();
    QVERIFY(!again && again.error().message.contains(u"already"_s));
}

void TestAdoption::aMachineThatLostItsMarksGetsThemAgain()
{
    deploy();
    vm().isRunning = false;
    vm().config.remove(u"tags"_s);
    QVERIFY(!plan().has_value()); // not surely ours
    auto adoption = propose();
    QVERIFY2(adoption.has_value(), qPrintable(adoption ? QString() : adoption.error().toString()));
    QVERIFY(adoption->changes.isEmpty());
    QVERIFY(adopt(*adoption).has_value());
    const auto planned = plan();
    QVERIFY(planned && planned->findStep(u"start-vm/worker-1"_s));
    QVERIFY(!planned->findStep(u"apply-config/worker-1"_s)); // its claim knew the config

    vm().config[u"description"_s] = u"cleaned up"_s;
    adoption = propose();
    QVERIFY2(adoption.has_value(), qPrintable(adoption ? QString() : adoption.error().toString()));
    QVERIFY(adopt(*adoption).has_value());
    QVERIFY(vm().config.value(u"description"_s).startsWith(u"cleaned up\n{"_s));
    QVERIFY(plan()->findStep(u"start-vm/worker-1"_s));
}

void TestAdoption::refuses_data()
{
    QTest::addColumn<Change>("change");
    QTest::addColumn<QString>("reason");
    const auto row = [](const char *name, const QString &reason, const Change &change) {
        QTest::newRow(name) << change << reason;
    };
    row("it runs", u"shut it down"_s, [](lab::Vm &vm) { vm.isRunning = true; });
    row("a template", u"template"_s, [](lab::Vm &vm) { vm.config[u"template"_s] = u"1"_s; });
    row("locked", u"backup"_s, [](lab::Vm &vm) { vm.lock = u"backup"_s; });
    row("a small disk", u"enlarge them"_s, [](lab::Vm &vm) {
        vm.config[u"scsi0"_s].replace(u"size=40G"_s, u"size=4G"_s);
    });
    row("no data disk", u"dataDisks.longhorn"_s, [](lab::Vm &vm) { vm.config.remove(u"scsi1"_s); });
    const QUuid other = QUuid::createUuid();
    row("another castle's claim", u"another castle"_s, [other](lab::Vm &vm) {
        vm.config[u"description"_s]
            = writeOwnershipClaim({other, u"rival"_s, QUuid::createUuid(), u"worker-1"_s, {}});
    });
    row("another castle's tag", u"another castle"_s, [other](lab::Vm &vm) {
        vm.config[u"tags"_s] = ownershipTag(other);
    });
}

void TestAdoption::refuses()
{
    QFETCH(Change, change);
    QFETCH(QString, reason);
    makeByHand();
    change(vm());
    const auto before = vm().config;
    const auto adoption = propose();
    QCOMPARE(codeOf(adoption), ErrorCode::Conflict);
    QVERIFY2(adoption.error().message.contains(reason), qPrintable(adoption.error().message));
    QCOMPARE(vm().config, before);
}

void TestAdoption::refusesWhatTheMachineHasAlready()
{
    QCOMPARE(codeOf(propose(u"worker-9"_s)), ErrorCode::NotFound);
    QCOMPARE(codeOf(propose()), ErrorCode::NotFound); // no such VM
    makeByHand();
    deploy();
    const auto adoption = propose();
    QCOMPARE(codeOf(adoption), ErrorCode::Conflict);
    QVERIFY2(adoption.error().message.contains(u"remove that VM first"_s),
        qPrintable(adoption.error().message));
}

/// Its disk holds the other one's address and keys: two of them would break both.
void TestAdoption::refusesACopyOfAnotherMachine()
{
    makeByHand();
    const Machine controlPlane = Cluster(m_site).controlPlanes().first();
    vm().config[u"description"_s] = writeOwnershipClaim({m_site->castleId,
        m_site->castle.name,
        controlPlane.id.uuid,
        controlPlane.name,
        QString(64, u'a')});
    const auto adoption = propose();
    QCOMPARE(codeOf(adoption), ErrorCode::Conflict);
    QVERIFY(adoption.error().message.contains(u"copy of "_s + controlPlane.name));
}

void TestAdoption::changesNothingThatChangedMeanwhile()
{
    makeByHand();
    const auto adoption = propose();
    QVERIFY(adoption.has_value());
    vm().config[u"description"_s] = u"somebody's"_s;
    const auto before = vm().config;
    QVERIFY(!adopt(*adoption).has_value());
    QCOMPARE(vm().config, before);
}

void TestAdoption::anAnswerThatWasLostIsLookedFor()
{
    makeByHand();
    const auto adoption = propose();
    QVERIFY(adoption.has_value());
    m_fate = [](const HttpRequest &request) {
        return request.isRead() ? Fate::Answered : Fate::AnswerLost;
    };
    const auto adopted = adopt(*adoption);
    QVERIFY2(adopted.has_value(), qPrintable(adopted ? QString() : adopted.error().toString()));
    m_fate = [](const HttpRequest &request) {
        return request.isRead() ? Fate::Answered : Fate::NeverSent;
    };
    vm().config.remove(u"tags"_s);
    const auto second = propose();
    QVERIFY(second.has_value());
    QCOMPARE(codeOf(adopt(*second)), ErrorCode::Unreachable);
}

void TestAdoption::cancels()
{
    makeByHand();
    const auto adoption = propose();
    QVERIFY(adoption.has_value());
    const auto before = vm().config;
    std::stop_source source;
    source.request_stop();
    QCOMPARE(codeOf(adopt(*adoption, source.get_token())), ErrorCode::Cancelled);
    QCOMPARE(vm().config, before);
}

QTEST_GUILESS_MAIN(TestAdoption)

} // namespace tst_adoption

#include "tst_adoption.moc"
