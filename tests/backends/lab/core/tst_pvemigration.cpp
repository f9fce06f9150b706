// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/vmmigration.h"
#include "tests/backends/lab/core/labbench.h"

#include <QTest>

namespace tst_pvemigration {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using castello::test::LabBench;

/// Two hosts with storages of their own, VM 420 on the first, and somebody who may move it.
class TestPveMigration : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void movesWhatIsOff();
    void movesWhatRuns();
    void theHaManagerMovesItsOwn();
    void refuses_data();
    void refuses();
    void whatCannotMoveStays_data();
    void whatCannotMoveStays();
    void anInterruptedOneLeavesItsLock();

private:
    [[nodiscard]] Vm &vm() { return m_bench->world.vms.at(420); }
    [[nodiscard]] ApiResponse migrate(const QByteArray &more = {})
    {
        return m_bench->call("POST", "/nodes/pve1/qemu/420/migrate", "target=pve2" + more);
    }
    /// Names of the volumes that a host has for the VM.
    [[nodiscard]] qsizetype volumesOn(const QString &host)
    {
        return std::ranges::count(
            m_bench->world.hosts[host].storages[u"vmdata"_s].volumes, 420, &Volume::vmid);
    }
    void start()
    {
        QCOMPARE(
            m_bench->outcome(m_bench->call("POST", "/nodes/pve1/qemu/420/status/start")), u"OK"_s);
    }

    std::unique_ptr<LabBench> m_bench;
};

void TestPveMigration::init()
{
    m_bench = std::make_unique<LabBench>();
    Host host = m_bench->world.hosts.value(u"pve1"_s);
    host.name = u"pve2"_s;
    m_bench->world.hosts.insert(host.name, host);
    QCOMPARE(m_bench->call("POST", "/nodes/pve1/qemu/420/migrate", "target=pve2").status, 403);
    QCOMPARE(m_bench->outcome(m_bench->call("POST", "/nodes/pve1/qemu", LabBench::machine(420))),
        u"OK"_s);
    for (const Identity &who :
        {Identity {u"castello@pve"_s, {}}, Identity {u"castello@pve"_s, u"app"_s}}) {
        m_bench->world.access.grant(who, u"/pool/tazlab"_s, {u"VM.Migrate"_s});
    }
}

void TestPveMigration::movesWhatIsOff()
{
    const qsizetype volumes = volumesOn(u"pve1"_s);
    QVERIFY(volumes == 2);
    QCOMPARE(m_bench->outcome(migrate()), u"OK"_s);
    QVERIFY(vm().host == u"pve2" && vm().lock.isEmpty());
    QCOMPARE(volumesOn(u"pve1"_s), 0);
    QCOMPARE(volumesOn(u"pve2"_s), volumes);
    const ApiResponse old = m_bench->call("GET", "/nodes/pve1/qemu/420/config");
    QCOMPARE(old.status, 500);
    QVERIFY2(old.body.contains("Configuration file 'nodes/pve1/qemu-server/420.conf' does not "
                               "exist"),
        old.body.constData());
    QCOMPARE(m_bench->call("GET", "/nodes/pve2/qemu/420/config").status, 200);
    QCOMPARE(m_bench->outcome(m_bench->call("POST", "/nodes/pve2/qemu/420/status/start")), u"OK"_s);
}

void TestPveMigration::movesWhatRuns()
{
    start();
    const auto since = vm().powerChanged;
    const ApiResponse begun = migrate("&online=1&with-local-disks=1");
    QVERIFY(LabBench::data(begun).toString().contains(u":qmigrate:420:"));
    m_bench->scheduler.advance(1500ms);
    QCOMPARE(vm().lock, u"migrate"_s);
    const QJsonValue config = LabBench::data(m_bench->call("GET", "/nodes/pve1/qemu/420/config"));
    QCOMPARE(config[u"lock"].toString(), u"migrate"_s);
    QCOMPARE(m_bench->outcome(begun), u"OK"_s);
    QVERIFY(vm().host == u"pve2" && vm().lock.isEmpty());
    QVERIFY(vm().isRunning && vm().powerChanged == since); // the guest noticed nothing
}

void TestPveMigration::theHaManagerMovesItsOwn()
{
    start();
    m_bench->world.ha.add(420);
    const ApiResponse begun = migrate("&online=1");
    QVERIFY(LabBench::data(begun).toString().contains(u":hamigrate:420:"));
    QCOMPARE(m_bench->outcome(begun), u"OK"_s);
    QCOMPARE(vm().host, u"pve1"_s); // it was only told to
    m_bench->scheduler.advance(30s);
    QVERIFY(vm().host == u"pve2" && vm().isRunning && vm().lock.isEmpty());
}

void TestPveMigration::refuses_data()
{
    QTest::addColumn<bool>("isRunning");
    QTest::addColumn<QByteArray>("parameters");
    QTest::addColumn<QByteArray>("words");
    const QByteArray target = "target=pve2";
    QTest::newRow("to where it is")
        << false << QByteArray("target=pve1") << QByteArray("local node");
    QTest::newRow("to nowhere") << false << QByteArray("target=pve9")
                                << QByteArray("no such cluster node 'pve9'");
    QTest::newRow("one that runs") << true << target << QByteArray("without --online");
    QTest::newRow("by force") << false << target + "&force=1" << QByteArray("Only root");
}

void TestPveMigration::refuses()
{
    QFETCH(const bool, isRunning);
    QFETCH(const QByteArray, parameters);
    QFETCH(const QByteArray, words);
    if (isRunning) {
        start();
    }
    const ApiResponse refused = m_bench->call("POST", "/nodes/pve1/qemu/420/migrate", parameters);
    QVERIFY(refused.status >= 400);
    QVERIFY2(refused.body.contains(words), refused.body.constData());
    QVERIFY(vm().host == u"pve1" && vm().lock.isEmpty());
}

void TestPveMigration::whatCannotMoveStays_data()
{
    QTest::addColumn<QString>("obstacle");
    QTest::addColumn<QString>("words");
    QTest::newRow("a local disk of one that runs")
        << u"disk"_s << u"without with-local-disks option"_s;
    QTest::newRow("a local ISO") << u"iso"_s << u"local cdrom image"_s;
    QTest::newRow("the other host is down") << u"host"_s << u"Can't connect"_s;
    QTest::newRow("no space there") << u"space"_s << u"No space left"_s;
}

void TestPveMigration::whatCannotMoveStays()
{
    QFETCH(const QString, obstacle);
    QFETCH(const QString, words);
    Host &other = m_bench->world.hosts[u"pve2"_s];
    if (obstacle == u"disk") {
        start();
    } else if (obstacle == u"iso") {
        vm().config[u"ide0"_s] = u"local:import/guest.qcow2,media=cdrom"_s;
    } else if (obstacle == u"host") {
        other.isReachable = false;
    } else {
        other.storages[u"vmdata"_s].isFull = true;
    }
    const ApiResponse begun = migrate("&online=1");
    QCOMPARE(m_bench->outcome(begun), u"migration aborted"_s);
    const Task *task = m_bench->world.tasks.find(LabBench::data(begun).toString());
    QVERIFY2(task->log.join(u'\n').contains(words), qPrintable(task->log.join(u'\n')));
    QVERIFY(vm().host == u"pve1" && vm().lock.isEmpty());
    QVERIFY(volumesOn(u"pve1"_s) == 2 && volumesOn(u"pve2"_s) == 0);
}

void TestPveMigration::anInterruptedOneLeavesItsLock()
{
    const ApiResponse begun = migrate();
    m_bench->scheduler.advance(1500ms);
    m_bench->world.tasks.kill(LabBench::data(begun).toString(), true);
    QVERIFY(vm().host == u"pve1" && vm().lock == u"migrate");
    stealVm(m_bench->world, 420, u"pve2"_s); // as when its host was fenced
    QVERIFY(vm().host == u"pve2" && vm().lock.isEmpty());
}

QTEST_GUILESS_MAIN(TestPveMigration)

} // namespace tst_pvemigration

#include "tst_pvemigration.moc"
