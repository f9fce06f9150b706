// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/machines/machineidentity.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_machineidentity {

using namespace castello;
using namespace castello::steps;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

TalosDisk disk(double gibibytes)
{
    TalosDisk disk;
    disk.bytes = quint64(gibibytes * 1024 * 1024 * 1024);
    return disk;
}

/// A worker of the sample: 40 GiB for the system, 100 GiB for Longhorn.
Machine worker()
{
    const auto machines = machinesOf(CastleBuilder().castle());
    return machines.last();
}

MachineFacts factsOf(const Machine &machine)
{
    TalosDisk optical = disk(1);
    optical.isOptical = true;
    return {machine.id.uuid,
        {{u"eth0"_s, machine.interfaces.first().mac, {}}},
        {optical, disk(100), disk(40)}};
}

} // namespace

class TestMachineIdentity : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void acceptsThePlannedMachine();
    void refusesAnother_data();
    void refusesAnother();
};

void TestMachineIdentity::acceptsThePlannedMachine()
{
    const Machine machine = worker();
    QVERIFY(requirePlannedMachine(machine, factsOf(machine)));
    MachineFacts rounded = factsOf(machine);
    rounded.disks[1].bytes += 4 * 1024 * 1024; // an extent of LVM
    QVERIFY(requirePlannedMachine(machine, rounded));
    Machine odd = machine;
    odd.dataDisks.first().count -= 512; // is made as 100GiB
    QVERIFY(requirePlannedMachine(odd, rounded));
}

void TestMachineIdentity::refusesAnother_data()
{
    QTest::addColumn<MachineFacts>("facts");
    QTest::addColumn<QString>("named");
    const Machine machine = worker();

    MachineFacts facts = factsOf(machine);
    facts.systemUuid = QUuid(u"3c9b7a52-0f0e-5d8e-9a55-0c1d2e3f4a5b"_s);
    QTest::newRow("another SMBIOS UUID")
        << facts << facts.systemUuid.toString(QUuid::WithoutBraces);
    facts = factsOf(machine);
    facts.links.clear();
    QTest::newRow("no such card") << facts << machine.interfaces.first().mac.toString();
    facts = factsOf(machine);
    facts.disks.removeLast();
    QTest::newRow("a disk is missing") << facts << u"40GiB"_s;
    facts = factsOf(machine);
    facts.disks[1] = disk(99);
    QTest::newRow("a disk is smaller") << facts << u"100GiB"_s;
    facts = factsOf(machine);
    facts.disks[1] = disk(500);
    QTest::newRow("a disk is another one") << facts << u"100GiB"_s;
    facts = factsOf(machine);
    facts.disks[1].isReadOnly = true;
    QTest::newRow("a disk cannot be written") << facts << u"100GiB"_s;
}

void TestMachineIdentity::refusesAnother()
{
    QFETCH(const MachineFacts, facts);
    QFETCH(const QString, named);
    const auto checked = requirePlannedMachine(worker(), facts);
    QVERIFY(!checked);
    QCOMPARE(checked.error().code, ErrorCode::Conflict);
    QVERIFY2(checked.error().message.contains(named), qPrintable(checked.error().message));
}

QTEST_GUILESS_MAIN(TestMachineIdentity)

} // namespace tst_machineidentity

#include "tst_machineidentity.moc"
