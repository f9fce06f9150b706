// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/machinedisks.h"

#include <QTest>

namespace tst_machinedisks {

using namespace castello;
using namespace Qt::StringLiterals;

class TestMachineDisks : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void matches_data();
    void matches();
};

namespace {

/// `a=50 b=100`, in GiB.
QMap<QString, Mebibytes> sizes(const QString &text)
{
    QMap<QString, Mebibytes> read;
    for (const QString &part : text.split(u' ', Qt::SkipEmptyParts)) {
        read.insert(
            part.section(u'=', 0, 0), Mebibytes::fromGibibytes(part.section(u'=', 1).toLongLong()));
    }
    return read;
}

} // namespace

void TestMachineDisks::matches_data()
{
    QTest::addColumn<QString>("asked");
    QTest::addColumn<QString>("found");
    QTest::addColumn<QString>("places"); // volume:place, or volume:place> when it is to grow
    QTest::addColumn<QString>("surplus");
    QTest::addColumn<bool>("isClear");
    const auto row = [](const char *name,
                         const char *asked,
                         const char *found,
                         const char *places,
                         const char *surplus = "",
                         bool isClear = true) {
        QTest::newRow(name) << QString::fromLatin1(asked) << QString::fromLatin1(found)
                            << QString::fromLatin1(places) << QString::fromLatin1(surplus)
                            << isClear;
    };
    row("as made", "a=50 b=100", "scsi1=50 scsi2=100", "a:scsi1 b:scsi2");
    row("alike", "a=50 b=50", "scsi1=50 scsi2=50", "a:scsi1 b:scsi2");
    row("grows", "a=80 b=100", "scsi1=50 scsi2=100", "a:scsi1> b:scsi2");
    row("rounded up by the storage", "a=50", "scsi1=50", "a:scsi1");
    row("one more, first by name", "a=50 b=100", "scsi1=100", "a: b:scsi1");
    row("added later", "a=50 b=100", "scsi1=100 scsi2=50", "a:scsi2 b:scsi1");
    row("added later, and grows",
        "a=120 b=100",
        "scsi1=100 scsi2=50",
        "a:scsi2> b:scsi1",
        "",
        false);
    row("both are doubled", "a=200 b=400", "scsi1=100 scsi2=200", "a:scsi2 b:scsi1>", "", false);
    row("larger than asked for", "a=20 b=100", "scsi1=50 scsi2=100", "a:scsi1 b:scsi2");
    row("grows beside one made by hand", "a=80", "scsi1=50 scsi4=7", "a:scsi1>", "scsi4");
    row("one more of the same size", "a=50 b=50", "scsi1=50", "a:scsi1 b:", "", false);
    row("one more, and one grows", "a=50 b=200", "scsi1=100", "a: b:", "scsi1", false);
    row("one less", "b=100", "scsi1=50 scsi2=100", "b:scsi2", "scsi1");
    row("one made by hand", "a=50", "scsi1=50 scsi10=7", "a:scsi1", "scsi10");
    row("none", "", "", "");
}

void TestMachineDisks::matches()
{
    QFETCH(const QString, asked);
    QFETCH(const QString, found);
    Machine machine;
    machine.systemDisk = Mebibytes::fromGibibytes(32);
    machine.dataDisks = sizes(asked);
    ObservedVm vm;
    vm.disks = sizes(found + u" scsi0=32"_s);
    const QList<DiskMatch> matched = matchDisks(machine, vm);
    QCOMPARE(matched.first().place, u"scsi0"_s);
    QStringList places;
    for (const DiskMatch &disk : matched.sliced(1)) {
        places << disk.volume + u':' + disk.place + (disk.isTooSmall() ? u">"_s : QString());
    }
    QTEST(places.join(u' '), "places");
    QTEST(surplusDisks(machine, vm).join(u' '), "surplus");
    QTEST(canTellDisks(machine, vm), "isClear");
}

QTEST_GUILESS_MAIN(TestMachineDisks)

} // namespace tst_machinedisks

#include "tst_machinedisks.moc"
