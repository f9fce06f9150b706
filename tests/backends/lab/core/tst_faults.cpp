// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/faults/faultreader.h"
#include "tests/backends/lab/core/labbench.h"

#include <QTest>

namespace tst_faults {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using castello::test::LabBench;

/// Each kind of fault does what its name says, and no more.
class TestFaults : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init() { m_bench = std::make_unique<LabBench>(); }
    void answersInPlaceOfTheServer_data();
    void answersInPlaceOfTheServer();
    void comesAtTheNthOnly();
    void looksAtMethodPathAndHost();
    void aStolenVmidIsSomebodyElses();
    void noQuorumPasses();
    void aFullStorageHasRoomAgain();
    void slowIsLate_data();
    void slowIsLate();
    void aTaskWaitsForALockInVain();
    void aDeadWorker_data();
    void aDeadWorker();
    void aDeadDestroyLeavesAStub();

private:
    void expect(const QByteArray &faults);
    [[nodiscard]] ApiResponse create(int vmid)
    {
        return m_bench->call("POST", "/nodes/pve1/qemu", LabBench::machine(vmid));
    }
    [[nodiscard]] qsizetype volumeCount() const
    {
        return m_bench->world.hosts[u"pve1"_s].storages[u"vmdata"_s].volumes.size();
    }
    [[nodiscard]] QString made(int vmid) { return m_bench->outcome(create(vmid)); }
    std::unique_ptr<LabBench> m_bench;
};

void TestFaults::expect(const QByteArray &faults)
{
    const auto rules = readScenario("{\"faults\": [" + faults + "]}", u"test"_s);
    QVERIFY2(rules.has_value(), rules ? "" : qPrintable(rules.error().join(u'\n')));
    m_bench->world.faults = FaultScript(*rules);
}

void TestFaults::answersInPlaceOfTheServer_data()
{
    QTest::addColumn<QByteArray>("fault");
    QTest::addColumn<int>("status");
    QTest::addColumn<QByteArray>("reason");
    QTest::addColumn<bool>("isDone");
    const auto row
        = [](const char *name,
              const QByteArray &fault,
              int status,
              const QByteArray &reason,
              bool isDone) { QTest::newRow(name) << fault << status << reason << isDone; };
    row("lock",
        "\"lock-timeout\"",
        500,
        "unable to create VM 420 - can't lock file '/var/lock/qemu-server/lock-420.conf' - got "
        "timeout",
        false);
    row("595 before", "\"no-route\"", 595, "No route to host", false);
    row("595 after", R"("no-route", "when": "after")", 595, "No route to host", true);
    row("596 before", R"("no-answer", "when": "before")", 596, "Connection timed out", false);
    row("596 after", R"("no-answer", "when": "after")", 596, "Connection timed out", true);
    row("closed before", "\"closed\"", 0, "", false);
    row("closed after", R"("closed", "when": "after")", 0, "", true);
    row("401", "\"refused\"", 401, "Authentication failed!", false);
    row("no quorum", "\"no-quorum\"", 500, "cluster not ready - no quorum?", false);
    row("stolen",
        "\"stolen-vmid\"",
        500,
        "unable to create VM 420 - VM 420 already exists on node 'pve1'",
        true);
}

void TestFaults::answersInPlaceOfTheServer()
{
    QFETCH(const QByteArray, fault);
    QFETCH(const bool, isDone);
    expect(R"({"request": "POST /nodes/*/qemu", "fault": )" + fault + '}');
    const ApiResponse response = create(420);
    QTEST(response.status, "status");
    QTEST(response.reason, "reason");
    QCOMPARE(response.isLost, response.status == 0);
    m_bench->scheduler.advance(1h);
    QCOMPARE(m_bench->world.vms.contains(420), isDone);
    QCOMPARE(made(421), u"OK"_s);
    QCOMPARE(m_bench->world.faults.cameTrue(), QList<int> {1});
}

void TestFaults::comesAtTheNthOnly()
{
    expect(R"({"request": "GET /cluster/nextid", "nth": 3, "times": 2, "fault": "no-route"},)"
           R"({"request": "* /cluster/**", "nth": 6, "times": 0, "fault": "no-answer"})");
    QList<int> statuses;
    for (int i = 0; i < 8; ++i) {
        statuses << m_bench->call("GET", "/cluster/nextid").status;
    }
    QCOMPARE(statuses, (QList<int> {200, 200, 595, 595, 200, 596, 596, 596}));
    QCOMPARE(m_bench->world.faults.cameTrue(), (QList<int> {2, 3}));
}

void TestFaults::looksAtMethodPathAndHost()
{
    expect(
        R"({"request": "GET /nodes/*/storage", "host": "pve2", "fault": "no-route"},)"
        R"({"request": "POST /nodes/pve1/storage", "fault": "no-route"},)"
        R"({"request": "GET /nodes/*/storage/*", "fault": "no-route"},)"
        R"({"request": "GET /nodes/pve1/storage", "nth": 2, "host": "pve1", "fault": "no-route"})");
    QCOMPARE(m_bench->call("GET", "/nodes/pve1/storage").status, 200);
    QCOMPARE(m_bench->call("GET", "/nodes/pve1/storage").status, 595);
}

void TestFaults::aStolenVmidIsSomebodyElses()
{
    expect(R"({"request": "GET /cluster/nextid", "fault": "stolen-vmid"})");
    QCOMPARE(m_bench->call("GET", "/cluster/nextid?vmid=420").status, 200);
    QCOMPARE(m_bench->call("GET", "/cluster/nextid?vmid=420").status, 400);
    QCOMPARE(m_bench->world.vms.at(420).maker.user, u"root@pam"_s);
}

void TestFaults::noQuorumPasses()
{
    expect(R"({"request": "POST /nodes/*/qemu", "fault": "no-quorum", "seconds": 20})");
    QCOMPARE(create(420).status, 500);
    m_bench->scheduler.advance(19s);
    QCOMPARE(create(420).reason, "cluster not ready - no quorum?");
    QCOMPARE(m_bench->call("GET", "/cluster/nextid").status, 200);
    m_bench->scheduler.advance(1s);
    QCOMPARE(made(420), u"OK"_s);
}

void TestFaults::aFullStorageHasRoomAgain()
{
    expect(R"({"task": "qmcreate", "fault": "full-storage", "storage": "vmdata", "seconds": 20})");
    const QString outcome = made(420);
    QVERIFY2(outcome.endsWith(u"No space left on device"_s), qPrintable(outcome));
    QVERIFY(!m_bench->world.vms.contains(420));
    QCOMPARE(volumeCount(), 0);
    m_bench->scheduler.advance(20s);
    QCOMPARE(made(420), u"OK"_s);
}

void TestFaults::slowIsLate_data()
{
    QTest::addColumn<QByteArray>("fault");
    QTest::addColumn<bool>("isRequest");
    QTest::newRow("request, before") << R"("request": "POST /nodes/*/qemu")"_ba << true;
    QTest::newRow("request, after")
        << R"("request": "POST /nodes/*/qemu", "when": "after")"_ba << true;
    QTest::newRow("task, before") << R"("task": "qmcreate")"_ba << false;
    QTest::newRow("task, after") << R"("task": "qmcreate", "when": "after")"_ba << false;
}

void TestFaults::slowIsLate()
{
    QFETCH(const QByteArray, fault);
    QFETCH(const bool, isRequest);
    expect('{' + fault + R"(, "fault": "slow", "seconds": 300})");
    const auto begun = m_bench->scheduler.now();
    const ApiResponse response = create(420);
    QCOMPARE(m_bench->scheduler.now() - begun >= 300s, isRequest);
    QCOMPARE(m_bench->outcome(response), u"OK"_s);
    QVERIFY(m_bench->scheduler.now() - begun >= 300s);
}

void TestFaults::aTaskWaitsForALockInVain()
{
    expect(R"({"task": "*", "nth": 2, "fault": "lock-timeout"})");
    QCOMPARE(made(420), u"OK"_s);
    QCOMPARE(made(421),
        u"unable to create VM 421 - can't lock file '/var/lock/qemu-server/lock-421.conf' - got timeout"_s);
    QVERIFY(!m_bench->world.vms.contains(421));
    QCOMPARE(made(421), u"OK"_s);
}

void TestFaults::aDeadWorker_data()
{
    QTest::addColumn<QByteArray>("fault");
    QTest::addColumn<QString>("lock"); ///< of the VM; "gone" = there is none
    QTest::addColumn<int>("volumes");
    QTest::newRow("at once, cleared up") << "\"seconds\": 0"_ba << u"gone"_s << 0;
    QTest::newRow("at once") << R"("leaves": true)"_ba << u"create"_s << 0;
    QTest::newRow("copying, cleared up") << R"("seconds": 2)"_ba << u"gone"_s << 0;
    QTest::newRow("copying") << R"("seconds": 2, "leaves": true)"_ba << u"create"_s << 2;
    QTest::newRow("when all is done") << R"("when": "after")"_ba << QString() << 2;
}

void TestFaults::aDeadWorker()
{
    QFETCH(const QByteArray, fault);
    QFETCH(const QString, lock);
    expect(R"({"task": "qmcreate", "fault": "worker-death", )" + fault + '}');
    QCOMPARE(made(420), u"unexpected status"_s);
    const auto vm = m_bench->world.vms.find(420);
    QCOMPARE(vm == m_bench->world.vms.end() ? u"gone"_s : vm->second.lock, lock);
    QTEST(int(volumeCount()), "volumes");
    QVERIFY(!m_bench->world.locks.isHeld(vmLockName(420)));
    QCOMPARE(made(421), u"OK"_s); // and nothing holds the storage's locks
}

void TestFaults::aDeadDestroyLeavesAStub()
{
    expect(R"({"task": "qmdestroy", "fault": "worker-death", "seconds": 2, "leaves": true})");
    QCOMPARE(made(420), u"OK"_s);
    QCOMPARE(
        m_bench->outcome(m_bench->call("DELETE", "/nodes/pve1/qemu/420")), u"unexpected status"_s);
    QCOMPARE(m_bench->world.vms.at(420).lock, u"destroyed"_s);
    QVERIFY(m_bench->world.vms.at(420).config.isEmpty());
    QCOMPARE(volumeCount(), 0);
}

QTEST_GUILESS_MAIN(TestFaults)

} // namespace tst_faults

#include "tst_faults.moc"
