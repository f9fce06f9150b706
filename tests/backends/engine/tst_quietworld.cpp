// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// A castle that stands: what somebody changes by hand is named by the next look, and as long as
// nobody does there is nothing to say, however often one looks.
#include "backends/engine/observation/observer.h"
#include "backends/lab/core/operations/vmconfig.h"
#include "model/plan/drift.h"
#include "model/plan/providerplanner.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_quietworld {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kWorker = 420; ///< VMID of worker-1
constexpr int kLooks = 1'000;

/// Everything that a plan tells a person.
QString wordsOf(const Plan &plan)
{
    QStringList words = plan.noteTexts();
    for (const MachineChange &machine : plan.machines) {
        for (const AttributeChange &change : machine.attributes) {
            words << u"%1 %2: %3 → %4"_s.arg(
                machine.name, change.attribute, change.before, change.after);
        }
        if (machine.action != Action::NoOp) {
            words << machine.name + u" is not as it should be"_s;
        }
    }
    return words.join(u'\n');
}

} // namespace

class TestQuietWorld : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void staysQuiet();
    void namesWhatWasChanged_data();
    void namesWhatWasChanged();

private:
    [[nodiscard]] QString look();
    std::unique_ptr<CastleStage> m_stage;
};

void TestQuietWorld::initTestCase()
{
    m_stage = std::make_unique<CastleStage>(CastleBuilder().castle());
    const auto deployed = m_stage->run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed && (*deployed)->isComplete());
}

QString TestQuietWorld::look()
{
    const auto planned = m_stage->plan(Plan::Purpose::Deploy);
    if (!planned || !*planned) {
        return planned ? planned->error().toString() : u"waits for ever"_s;
    }
    return wordsOf((*planned)->plan);
}

void TestQuietWorld::staysQuiet()
{
    const auto site = m_stage->open();
    std::optional<ObservedWorld> world;
    for (int i = 0; i < kLooks; ++i) {
        auto seen = runInVirtualTime(m_stage->universe.scheduler, observe(site, world, {}));
        QVERIFY(seen && *seen);
        const ClusterPointer cluster = **seen;
        world = cluster->world;
        const Ownership ownership
            = classifyOwnership(site->castleId, site->castle.name, world->vms);
        QCOMPARE(ownership.ours.size(), 6);
        QVERIFY(ownership.disputed.isEmpty());
        for (const Machine &machine : std::as_const(cluster->machines)) {
            const QList<AttributeChange> drift
                = usualKind().planner.driftOf(machine, ownership.ours.value(machine.id));
            QVERIFY2(drift.isEmpty(), qPrintable(drift.value(0).attribute));
            QVERIFY(world->machines.value(machine.id).isReady);
        }
        m_stage->universe.scheduler.advance(i % 10 == 0 ? 1h : 15s);
    }
    QCOMPARE(look(), QString());
}

void TestQuietWorld::namesWhatWasChanged_data()
{
    using Change = std::function<void(lab::Universe &)>;
    QTest::addColumn<Change>("change");
    QTest::addColumn<QString>("named");
    const auto set = [](const QString &key, const QString &value) -> Change {
        return [key, value](
                   lab::Universe &universe) { universe.world.vms.at(kWorker).config[key] = value; };
    };
    QTest::newRow("memory") << set(u"memory"_s, u"2048"_s) << u"memory: 2GiB → 8GiB"_s;
    QTest::newRow("cores") << set(u"cores"_s, u"1"_s) << u"cores: 1 → 4"_s;
    QTest::newRow("address") << set(u"ipconfig0"_s, u"ip=192.168.1.77/24,gw=192.168.1.1"_s)
                             << u"address: 192.168.1.77 → 192.168.1.155"_s;
    QTest::newRow("tag") << set(u"tags"_s, u"mine"_s) << u"VM 420"_s;
    QTest::newRow("another disk") << Change([](lab::Universe &universe) {
        universe.world.vms.at(kWorker).config[u"scsi5"_s] = u"local-lvm:vm-420-disk-9,size=7G"_s;
    }) << u"scsi5"_s;
    QTest::newRow("a VM that is gone")
        << Change([](lab::Universe &universe) { universe.world.removeVm(kWorker); })
        << u"worker-1 is not as it should be"_s;
    QTest::newRow("a setting of Talos") << Change([](lab::Universe &universe) {
        auto &config = universe.guests.machine(kWorker)->disk().config;
        QByteArray text = config->text.reveal().toByteArray();
        text.replace("hostname: worker-1", "hostname: somebody");
        config->text = Secret(text);
    }) << u"hostname"_s;
    QTest::newRow("a clone by hand") << Change([](lab::Universe &universe) {
        lab::Vm clone = universe.world.vms.at(kWorker);
        clone.vmid = 777;
        clone.isRunning = false;
        universe.world.vms.emplace(777, clone);
        universe.world.pools[u"tazlab"_s].vmids.insert(777);
    }) << u"VM 777"_s;
}

void TestQuietWorld::namesWhatWasChanged()
{
    using Change = std::function<void(lab::Universe &)>;
    QFETCH(const Change, change);
    QFETCH(const QString, named);
    initTestCase();
    change(m_stage->universe);
    m_stage->universe.scheduler.advance(2 * lab::timing::kStatisticsPeriod);
    const QString words = look();
    QVERIFY2(words.contains(named), qPrintable(words));
    QVERIFY2(
        !words.contains(u"worker-2"_s) && !words.contains(u"controlplane-1"_s), qPrintable(words));
}

QTEST_GUILESS_MAIN(TestQuietWorld)

} // namespace tst_quietworld

#include "tst_quietworld.moc"
