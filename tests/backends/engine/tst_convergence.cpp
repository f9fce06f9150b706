// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Random castles are deployed, edited and destroyed between other people's VMs: one run is enough
// for each, etcd can decide at any time, and nobody else notices anything. RC_PARAMS sets how many.
#include "backends/lab/core/operations/vmmigration.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/property.h"

#include <QTest>

#include <tuple>

namespace tst_convergence {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr int kEdits = 3; ///< of one castle

template <class T>
T oneOf(std::initializer_list<T> values)
{
    // Wrapped: rapidcheck cannot pick from libc++'s vector<bool>.
    return std::get<0>(
        *rc::gen::elementOf(std::vector<std::tuple<T>>(values.begin(), values.end())));
}

Mebibytes gibibytes(std::initializer_list<int> values)
{
    return Mebibytes::fromGibibytes(oneOf(values));
}

/// What a person changes in a castle that stands. Disks only grow.
void edit(Castle &castle)
{
    Group &controlPlanes = castle.groups[0];
    Group &workers = castle.groups[1];
    switch (*rc::gen::inRange(0, 8)) {
    case 0:
        controlPlanes.count = oneOf({1, 3});
        break;
    case 1:
        controlPlanes.memory = gibibytes({4, 6});
        break;
    case 2:
        workers.cores = oneOf({2, 4, 6});
        break;
    case 3:
        workers.memory = gibibytes({6, 8});
        break;
    case 4:
        workers.systemDisk = std::max(workers.systemDisk, gibibytes({40, 60}));
        break;
    case 5:
        workers.addresses = {{u"lan"_s,
            parsed<AddressRange>(oneOf<QString>(
                {u"192.168.1.155-192.168.1.179"_s, u"192.168.1.180-192.168.1.199"_s}))}};
        break;
    default:
        workers.count = *rc::gen::inRange(0, 5);
    }
}

/// VMs of others, at VMIDs that ours would take.
QMap<int, lab::Vm::Config> addForeignVms(lab::World &world)
{
    QMap<int, lab::Vm::Config> foreign;
    for (const int vmid : {401, 421, 424}) {
        if (oneOf({true, false})) {
            const QString wrong = lab::addForeignVm(
                world, {{u"vmid"_s, vmid}, {u"name"_s, u"worker-1"_s}, {u"running"_s, true}});
            RC_ASSERT(wrong.isEmpty());
            foreign.insert(vmid, world.vms.at(vmid).config);
        }
    }
    return foreign;
}

/// Looks at etcd whenever something is asked of the world.
class QuorumWatch
{
public:
    explicit QuorumWatch(CastleStage &stage)
    {
        stage.arrived = [this, &stage](const QString &call) {
            for (const auto &[vmid, machine] : stage.universe.guests.machines()) {
                const lab::TalosCluster *cluster = machine->disk().cluster;
                if (cluster == nullptr || cluster->etcd.members().size() < 3) {
                    continue; // one machine alone restarts when it must
                }
                m_hadQuorum = m_hadQuorum || cluster->etcd.hasQuorum();
                if (m_hadQuorum && !cluster->etcd.hasQuorum()) {
                    m_lostAt = call;
                }
            }
        };
    }
    [[nodiscard]] QString lostAt() const { return m_lostAt; }

private:
    bool m_hadQuorum = false;
    QString m_lostAt;
};

/// A second host, which the castle does not name.
void addHost(lab::World &world)
{
    lab::Host other = world.hosts.first();
    other.name = u"another"_s;
    for (lab::Storage &storage : other.storages) {
        storage.volumes.removeIf([](const auto &entry) { return entry.value().vmid != 0; });
    }
    world.hosts.insert(other.name, other);
}

/// Somebody moves a VM to the other host while it runs. It is the same machine there.
void moveOne(CastleStage &stage)
{
    lab::World &world = stage.universe.world;
    std::vector<int> vmids;
    for (const auto &[vmid, vm] : world.vms) {
        vmids.push_back(vmid);
    }
    const int vmid = *rc::gen::elementOf(vmids);
    const QString host = world.vms.at(vmid).host;
    const QString target = host == u"another" ? world.hosts.lastKey() : u"another"_s;
    lab::Task &task
        = world.tasks.create(host, u"qmigrate"_s, QString::number(vmid), {u"root@pam"_s, {}});
    world.tasks.run(task, lab::migrateVm(&world, &task, host, vmid, {target, true, true}));
    while (task.isRunning() && stage.universe.scheduler.runNext()) { }
    RC_ASSERT(task.exitStatus.toStdString() == "OK");
}

void runOnce(CastleStage &stage, Plan::Purpose purpose)
{
    const auto outcome = stage.run(purpose);
    RC_ASSERT(outcome.has_value());
    if (!*outcome) {
        RC_FAIL(outcome->error().toString().toStdString());
    }
    if (!(*outcome)->isComplete()) {
        RC_FAIL((*outcome)->words.join(u'\n').toStdString());
    }
    const auto rest = stage.plan(purpose);
    RC_ASSERT(rest && rest->has_value());
    if (!(*rest)->plan.isEmpty()) {
        QStringList steps;
        for (const Step &step : std::as_const((*rest)->plan.steps)) {
            steps << step.id;
        }
        RC_FAIL("still to do: " + steps.join(u", "_s).toStdString());
    }
}

} // namespace

class TestConvergence : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void oneRunIsEnough();
};

void TestConvergence::oneRunIsEnough()
{
    if (!qEnvironmentVariableIsSet("RC_PARAMS")) {
        qputenv("RC_PARAMS", "seed=20261218 max_success=12");
    }
    QVERIFY(holds("one run is enough", [] {
        Castle castle = CastleBuilder().castle();
        edit(castle);
        CastleStage stage(castle);
        const QMap<int, lab::Vm::Config> foreign = addForeignVms(stage.universe.world);
        const QuorumWatch quorum(stage);
        runOnce(stage, Plan::Purpose::Deploy);
        addHost(stage.universe.world);
        for (int i = 0; i < kEdits; ++i) {
            edit(stage.castle);
            moveOne(stage);
            runOnce(stage, Plan::Purpose::Deploy);
        }
        RC_ASSERT(quorum.lostAt().toStdString().empty());
        runOnce(stage, Plan::Purpose::Destroy);
        RC_ASSERT(stage.universe.world.vms.size() == size_t(foreign.size()));
        for (const auto &[vmid, config] : foreign.asKeyValueRange()) {
            RC_ASSERT(stage.universe.world.vms.at(vmid).config == config);
        }
    }));
}

QTEST_GUILESS_MAIN(TestConvergence)

} // namespace tst_convergence

#include "tst_convergence.moc"
