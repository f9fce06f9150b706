// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Nothing is given twice, and no machine moves because something else changes.
#include "model/castle/machine.h"
#include "model/edit/alterations.h"
#include "tests/support/property.h"

#include <QSet>
#include <QTest>

#include <algorithm>

namespace tst_identityproperties {

using namespace castello;
using namespace Qt::StringLiterals;

class TestIdentityProperties : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void machinesKeepWhatTheyHave();
};

namespace {

constexpr int kMostGroups = 5; ///< of 25 addresses each: what a network has room for

int anyUpTo(int last)
{
    return *rc::gen::inRange(0, last + 1);
}

void addWorkers(Castle &castle)
{
    if (castle.groups.size() < kMostGroups) {
        Group &group = *groupAt(castle, addGroup(castle, MachineRole::Worker));
        place(castle, group, castle.hosts().first());
        RC_ASSERT(connect(castle, group, castle.networks.firstKey()).has_value());
    }
}

/// One thing that a person does to a castle, which is about other machines than those that stay.
void changeSomething(Castle &castle)
{
    Group &group = castle.groups[anyUpTo(int(castle.groups.size()) - 1)];
    switch (anyUpTo(4)) {
    case 0:
        addWorkers(castle);
        break;
    case 1:
        setCount(castle, group, anyUpTo(usualAddressCount(group.role) + 5));
        break;
    case 2:
        group.key = u"renamed%1"_s.arg(anyUpTo(1'000'000)); // its id stays
        break;
    case 3:
        std::ranges::reverse(castle.groups);
        break;
    default:
        if (group.count > 0) {
            MachineOverride &difference = group.overrides[1 + anyUpTo(group.count - 1)];
            difference.absent = !difference.absent;
        }
    }
}

template <class T>
void claim(QSet<QString> &taken, const T &value)
{
    const QString text = value.toString();
    RC_ASSERT(!taken.contains(text));
    taken.insert(text);
}

void requireNothingTwice(const QList<Machine> &machines)
{
    QSet<QString> taken;
    QSet<QString> vmids;
    for (const Machine &machine : machines) {
        claim(taken, machine.id);
        claim(taken, machine.interfaces.first().address);
        claim(taken, machine.interfaces.first().mac);
        RC_ASSERT(!vmids.contains(machine.preferredId));
        vmids.insert(machine.preferredId);
    }
}

void requireNobodyMoved(const QList<Machine> &before, const QList<Machine> &after)
{
    for (const Machine &machine : before) {
        const auto now = std::ranges::find(after, machine.id, &Machine::id);
        if (now != after.end()) {
            RC_ASSERT(now->interfaces == machine.interfaces);
            RC_ASSERT(now->preferredId == machine.preferredId);
            RC_ASSERT(now->host == machine.host);
        }
    }
}

} // namespace

void TestIdentityProperties::machinesKeepWhatTheyHave()
{
    QVERIFY(test::holds("nothing is given twice, and nobody moves", [] {
        Castle castle;
        castle.name = u"fort"_s;
        (void)addHost(castle);
        (void)addNetwork(castle);
        addWorkers(castle);
        for (int step = anyUpTo(12); step > 0; --step) {
            const QList<Machine> before = machinesOf(castle);
            changeSomething(castle);
            const QList<Machine> after = machinesOf(castle);
            requireNothingTwice(after);
            requireNobodyMoved(before, after);
        }
    }));
}

QTEST_GUILESS_MAIN(TestIdentityProperties)

} // namespace tst_identityproperties

#include "tst_identityproperties.moc"
