// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The lab skips its controllers at ticks at which they would change nothing. A cluster must go
// through the same states, second by second, as when they run at every tick.
#include "tests/backends/engine/volumes/datastage.h"

#include <QRandomGenerator>
#include <QTest>

namespace tst_idlecontrollers {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// The resource versions count every change to an object, pod or node.
QString stateOf(DataStage &stage)
{
    const lab::TalosCluster *cluster = stage.living();
    if (cluster == nullptr) {
        return {};
    }
    QString state = u"objects %1, pods and nodes %2, backups %3, volumes"_s
                        .arg(cluster->objects.resourceVersion())
                        .arg(cluster->kubernetes.resourceVersion())
                        .arg(stage.stored().size());
    for (const lab::VolumeData &volume : cluster->volumes.all()) {
        state += u" %1/%2"_s.arg(qHash(volume.content)).arg(volume.bytesToRestore);
    }
    return state;
}

/// Each kind of fault begins and ends once, in random order and overlapping with the next one.
void injectFaults(DataStage &stage, QRandomGenerator &random)
{
    QList<lab::Mishap> faults = lab::Mishaps::names().values();
    for (std::optional<lab::Mishap> previous; previous || !faults.isEmpty();) {
        std::optional<lab::Mishap> fault;
        if (!faults.isEmpty()) {
            fault = faults.takeAt(random.bounded(faults.size()));
            stage.universe.guests.mishaps.add(*fault);
        }
        stage.pass(std::chrono::seconds(random.bounded(1, 60)));
        if (const auto ending = std::exchange(previous, fault)) {
            stage.universe.guests.mishaps.end(*ending, {});
        }
        stage.pass(std::chrono::seconds(random.bounded(1, 120)));
    }
}

void recordHistory(QStringList &states, quint32 seed, bool skipsIdleControllers)
{
    Castle castle = DataStage::dataCastle(2);
    const Castle whole = LivingStage::wholeCastle();
    castle.components = whole.components;
    castle.components.longhorn = Longhorn {2};
    castle.components.backups = Backups {DataStage::kTarget};
    castle.apps = whole.apps;
    DataStage stage(2, castle);
    stage.universe.guests.skipsIdleControllers = skipsIdleControllers;
    stage.everySecond = [&] { states << stateOf(stage); };

    QCOMPARE(stage.destroy(), QString());
    QCOMPARE(deployFailure(stage), QString());
    stage.makeLonghornObject(u"RecurringJob"_s, u"often"_s, {{u"cron"_s, u"*/7 * * * *"_s}});
    stage.writeApps(3, "1Gi");
    QRandomGenerator random(seed);
    injectFaults(stage, random);
    stage.universe.guests.poweredOff(stage.universe.guests.machines().rbegin()->first);
    stage.pass(12min);
}

class TestIdleControllers : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void skippingThemChangesNoState()
    {
        const quint32 seed = qEnvironmentVariable("CASTELLO_SEED", u"20261122"_s).toUInt();
        QStringList atEveryTick;
        QStringList whenDue;
        recordHistory(atEveryTick, seed, false);
        recordHistory(whenDue, seed, true);
        QVERIFY(QSet<QString>(atEveryTick.cbegin(), atEveryTick.cend()).size() > 200);
        QCOMPARE(whenDue.size(), atEveryTick.size());
        QCOMPARE(whenDue, atEveryTick);
    }
};

QTEST_GUILESS_MAIN(TestIdleControllers)

} // namespace tst_idlecontrollers

#include "tst_idlecontrollers.moc"
