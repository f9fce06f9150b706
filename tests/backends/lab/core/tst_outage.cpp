// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/outage.h"
#include "tests/backends/lab/core/labbench.h"

#include <QTest>

namespace tst_outage {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using castello::test::LabBench;

class TestOutage : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void comesBackWithWhatStartsWithIt();
    void staysAway();
    void tasksDieWithTheirHost();
    void runsOnWhileItIsCutOff();
    void isFencedAndReplaced();

private:
    /// Two VMs that run; the first starts with its host.
    static void startTwo(LabBench &bench);
};

void TestOutage::startTwo(LabBench &bench)
{
    for (const int vmid : {420, 421}) {
        const QByteArray path = "/nodes/pve1/qemu/" + QByteArray::number(vmid);
        bench.outcome(bench.call(
            "POST", "/nodes/pve1/qemu", LabBench::machine(vmid, vmid == 420 ? "&onboot=1" : "")));
        QCOMPARE(bench.outcome(bench.call("POST", path + "/status/start")), u"OK"_s);
    }
}

void TestOutage::comesBackWithWhatStartsWithIt()
{
    LabBench bench;
    startTwo(bench);
    loseHost(bench.world, u"pve1"_s, 120s);
    QVERIFY(!bench.world.vms.at(420).isRunning && !bench.world.vms.at(421).isRunning);
    QCOMPARE(bench.call("GET", "/nodes/pve1/qemu/420/status/current").status, 595);
    const QJsonArray hosts
        = LabBench::data(bench.call("GET", "/cluster/resources?type=node")).toArray();
    QCOMPARE(hosts.first()[u"status"].toString(), u"offline"_s);
    bench.scheduler.advance(130s);
    QVERIFY(bench.world.vms.at(420).isRunning && !bench.world.vms.at(421).isRunning);
    QCOMPARE(bench.call("GET", "/nodes/pve1/qemu/420/status/current").status, 200);
}

void TestOutage::staysAway()
{
    LabBench bench;
    startTwo(bench);
    loseHost(bench.world, u"pve1"_s, 60s);
    bench.scheduler.advance(30s);
    loseHost(bench.world, u"pve1"_s, 0s); // again, and for good
    loseHost(bench.world, u"nowhere"_s, 0s);
    bench.scheduler.advance(24h);
    QVERIFY(!bench.world.vms.at(420).isRunning);
    const QJsonArray vms
        = LabBench::data(bench.call("GET", "/cluster/resources?type=vm")).toArray();
    QVERIFY(vms.size() == 2 && vms.first()[u"name"].isUndefined()); // forgotten by then
}

void TestOutage::tasksDieWithTheirHost()
{
    LabBench bench;
    const ApiResponse begun = bench.call("POST", "/nodes/pve1/qemu", LabBench::machine(420));
    loseHost(bench.world, u"pve1"_s, 60s);
    QCOMPARE(bench.outcome(begun), u"unexpected status"_s);
}

void TestOutage::runsOnWhileItIsCutOff()
{
    LabBench bench;
    startTwo(bench);
    const ApiResponse begun = bench.call("POST", "/nodes/pve1/qemu", LabBench::machine(422));
    const auto since = bench.world.vms.at(420).powerChanged;
    cutOffHost(bench.world, u"pve1"_s, 600s);
    QCOMPARE(bench.call("GET", "/nodes/pve1/qemu/420/status/current").status, 595);
    QCOMPARE(LabBench::data(bench.call("GET", "/nodes")).toArray().first()[u"status"].toString(),
        u"offline"_s);
    bench.scheduler.advance(400s);
    const QJsonArray vms
        = LabBench::data(bench.call("GET", "/cluster/resources?type=vm")).toArray();
    QCOMPARE(vms.first()[u"status"].toString(), u"unknown"_s);
    QVERIFY(bench.world.vms.at(420).isRunning && bench.world.vms.at(421).isRunning);
    bench.scheduler.advance(200s);
    const QJsonValue current
        = LabBench::data(bench.call("GET", "/nodes/pve1/qemu/421/status/current"));
    QCOMPARE(current[u"status"].toString(), u"running"_s);
    QVERIFY(bench.world.vms.at(420).powerChanged == since);
    QCOMPARE(bench.outcome(begun), u"unexpected status"_s); // it could write no config
}

void TestOutage::isFencedAndReplaced()
{
    LabBench bench;
    Host other = bench.world.hosts.value(u"pve1"_s);
    other.name = u"pve2"_s;
    bench.world.hosts.insert(other.name, other);
    Storage disks = bench.world.hosts[u"pve1"_s].storages.take(u"vmdata"_s);
    bench.world.hosts[u"pve2"_s].storages.remove(disks.name);
    disks.type = u"nfs"_s;
    bench.world.sharedStorages.insert(disks.name, disks);
    startTwo(bench);
    bench.world.ha.add(420);
    fenceHost(bench.world, u"pve1"_s, u"pve2"_s);
    bench.scheduler.advance(30s);
    QVERIFY(bench.world.vms.at(420).isRunning);
    bench.scheduler.advance(60s);
    QVERIFY(!bench.world.vms.at(420).isRunning); // never at two places
    QCOMPARE(bench.world.vms.at(420).host, u"pve1"_s);
    bench.scheduler.advance(60s);
    QVERIFY(bench.world.vms.at(420).isRunning && !bench.world.vms.at(421).isRunning);
    QCOMPARE(bench.world.vms.at(420).host, u"pve2"_s);
    QCOMPARE(bench.world.vms.at(421).host, u"pve1"_s);
}

QTEST_GUILESS_MAIN(TestOutage)

} // namespace tst_outage

#include "tst_outage.moc"
