// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/lab/core/labbench.h"

#include <QTest>

namespace tst_pvedrives {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;
using castello::test::LabBench;

/// What becomes of a drive when another one is put into its place.
class TestPveDrives : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aReplacedDiskStaysBehind();
    void aReplacedCloudInitDriveIsGone();
    void aMediumIsNotChangedWhileItRuns();

private:
    [[nodiscard]] QString change(const QByteArray &body)
    {
        return m_bench->outcome(m_bench->call("POST", "/nodes/pve1/qemu/420/config", body));
    }
    [[nodiscard]] const Vm &vm() const { return m_bench->world.vms.at(420); }
    [[nodiscard]] bool has(const QString &volume) const
    {
        return m_bench->world.findVolume(u"pve1"_s, volume) != nullptr;
    }

    std::unique_ptr<LabBench> m_bench;
    QString m_cloudInit; ///< the volume
};

void TestPveDrives::init()
{
    m_bench = std::make_unique<LabBench>();
    QCOMPARE(m_bench->outcome(m_bench->call("POST", "/nodes/pve1/qemu", LabBench::machine(420))),
        u"OK"_s);
    m_cloudInit = vm().drive(u"ide2"_s).head;
    QVERIFY(has(m_cloudInit));
}

void TestPveDrives::aReplacedDiskStaysBehind()
{
    QCOMPARE(change("scsi1=vmdata%3A1"), u"OK"_s);
    const QString first = vm().drive(u"scsi1"_s).head;
    QCOMPARE(change("scsi1=vmdata%3A2"), u"OK"_s);
    QVERIFY(vm().drive(u"scsi1"_s).head != first);
    QCOMPARE(vm().config.value(u"unused0"_s), first);
    QVERIFY(has(first));
}

void TestPveDrives::aReplacedCloudInitDriveIsGone()
{
    QCOMPARE(change("ide2=vmdata%3A1"), u"OK"_s);
    QVERIFY(!has(m_cloudInit));
    QVERIFY(!vm().config.contains(u"unused0"_s));
}

void TestPveDrives::aMediumIsNotChangedWhileItRuns()
{
    QCOMPARE(m_bench->outcome(m_bench->call("POST", "/nodes/pve1/qemu/420/status/start")), u"OK"_s);
    QCOMPARE(change("ide2=vmdata%3A1"), u"OK"_s);
    QCOMPARE(vm().drive(u"ide2"_s).head, m_cloudInit);
    QVERIFY(has(m_cloudInit));
    QCOMPARE(m_bench->outcome(m_bench->call("POST", "/nodes/pve1/qemu/420/status/stop")), u"OK"_s);
    QVERIFY(!has(m_cloudInit)); // the next start takes what has waited
}

QTEST_GUILESS_MAIN(TestPveDrives)

} // namespace tst_pvedrives

#include "tst_pvedrives.moc"
