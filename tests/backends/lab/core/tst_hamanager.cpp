// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/vmpower.h"
#include "tests/backends/lab/core/labbench.h"

#include <QTest>

namespace tst_hamanager {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using castello::test::LabBench;

/// VMs that the HA manager switches on and off.
class TestHaManager : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void isToldAndActsLater_data();
    void isToldAndActsLater();
    void keepsWhatIsWanted();
    void knowsNothingOfAStopOfWhatIsStopped();
    void refusesToOverrule();
    void givesUpAndHasToBeHelped();
    void goesWithItsVm();
    void isAskedByAdministrators();

private:
    [[nodiscard]] bool isRunning() const { return m_bench->world.vms.at(420).isRunning; }
    [[nodiscard]] QString haState() const
    {
        return LabBench::data(m_bench->call("GET", kVm + "/status/current"))[u"ha"_s][u"state"_s]
            .toString();
    }
    QString post(const QByteArray &call, const QByteArray &body = {})
    {
        return m_bench->outcome(m_bench->call("POST", kVm + "/status/" + call, body));
    }
    void settle() const
    {
        while (m_bench->scheduler.runNext()) { }
    }

    const QByteArray kVm = "/nodes/pve1/qemu/420";
    std::unique_ptr<LabBench> m_bench;
};

/// A VM that runs, and is wanted to.
void TestHaManager::init()
{
    m_bench = std::make_unique<LabBench>();
    QCOMPARE(m_bench->outcome(m_bench->call("POST", "/nodes/pve1/qemu", LabBench::machine(420))),
        u"OK"_s);
    QCOMPARE(post("start"), u"OK"_s);
    m_bench->world.ha.add(420);
    settle();
    QVERIFY(isRunning());
    QCOMPARE(haState(), u"started"_s);
}

void TestHaManager::isToldAndActsLater_data()
{
    QTest::addColumn<QByteArray>("call");
    QTest::addColumn<QString>("type");
    QTest::newRow("stop") << QByteArray("stop") << u"qmstop"_s;
    QTest::newRow("shutdown") << QByteArray("shutdown") << u"qmshutdown"_s;
}

void TestHaManager::isToldAndActsLater()
{
    QFETCH(const QByteArray, call);
    QFETCH(const QString, type);
    const ApiResponse begun = m_bench->call("POST", kVm + "/status/" + call);
    QVERIFY(LabBench::data(begun).toString().contains(u":hastop:420:"_s));
    QCOMPARE(m_bench->outcome(begun), u"OK"_s);
    QVERIFY(isRunning()); // the task has ended, and nothing has happened
    m_bench->scheduler.advance(30s);
    QVERIFY(!isRunning());
    QCOMPARE(m_bench->world.tasks.all().first()->type, type);

    const ApiResponse start = m_bench->call("POST", kVm + "/status/start");
    QVERIFY(LabBench::data(start).toString().contains(u":hastart:420:"_s));
    QCOMPARE(m_bench->outcome(start), u"OK"_s);
    QVERIFY(!isRunning());
    m_bench->scheduler.advance(30s);
    QVERIFY(isRunning());
}

void TestHaManager::keepsWhatIsWanted()
{
    guestWentDown(m_bench->world, 420);
    QVERIFY(!isRunning());
    m_bench->scheduler.advance(30s);
    QVERIFY(isRunning());

    QCOMPARE(post("stop"), u"OK"_s);
    settle();
    QCOMPARE(haState(), u"stopped"_s);
    Task &plain = m_bench->world.tasks.create(
        u"pve1"_s, u"qmstart"_s, u"420"_s, {u"root@pam"_s, {}}); // past the manager
    m_bench->world.tasks.run(plain, startVm(&m_bench->world, &plain, u"pve1"_s, 420));
    m_bench->scheduler.advance(4s);
    QVERIFY(isRunning());
    settle();
    QVERIFY(!isRunning());
}

/// What it has for stopped it does not stop, although it starts it next.
void TestHaManager::knowsNothingOfAStopOfWhatIsStopped()
{
    QCOMPARE(post("stop"), u"OK"_s);
    settle();
    QCOMPARE(post("start"), u"OK"_s);
    QCOMPARE(post("stop"), u"OK"_s);
    settle();
    QVERIFY(isRunning());
}

void TestHaManager::refusesToOverrule()
{
    const ApiResponse refused = m_bench->call("POST", kVm + "/status/stop", "overrule-shutdown=1");
    QCOMPARE(refused.status, 400);
    QVERIFY2(refused.body.contains("\"overrule-shutdown\":\"Not applicable for HA resources.\""),
        refused.body.constData());
    settle();
    QVERIFY(isRunning());
    m_bench->world.ha.want(420, u"ignored"_s);
    QCOMPARE(post("stop", "overrule-shutdown=1"), u"OK"_s);
    QVERIFY(!isRunning());
    settle();
    QVERIFY(!isRunning());
}

void TestHaManager::givesUpAndHasToBeHelped()
{
    QCOMPARE(post("stop"), u"OK"_s);
    settle();
    const QStringList bridges = std::exchange(m_bench->world.hosts[u"pve1"_s].bridges, {});
    QCOMPARE(post("start"), u"OK"_s);
    settle();
    QCOMPARE(haState(), u"error"_s);
    m_bench->world.hosts[u"pve1"_s].bridges = bridges;
    QCOMPARE(
        post("start"), u"command 'ha-manager set vm:420 --state started' failed: exit code 255"_s);
    m_bench->world.ha.want(420, u"disabled"_s);
    settle();
    QCOMPARE(post("start"), u"OK"_s);
    settle();
    QVERIFY(isRunning());
}

void TestHaManager::goesWithItsVm()
{
    QCOMPARE(post("stop"), u"OK"_s);
    settle();
    QCOMPARE(m_bench->call("DELETE", kVm).reason,
        "unable to remove VM 420 - used in HA resources and purge parameter not set.");
    QCOMPARE(m_bench->outcome(m_bench->call("DELETE", kVm + "?purge=1")), u"OK"_s);
    QVERIFY(m_bench->world.ha.resources().isEmpty());
}

void TestHaManager::isAskedByAdministrators()
{
    const QByteArray path = "/cluster/ha/resources";
    QCOMPARE(m_bench->call("POST", path, "sid=vm%3A420").status, 403);
    const Identity token {u"admin@pve"_s, u"test"_s};
    m_bench->world.access.addToken(token, Secret("secret"));
    m_bench->authorization = "PVEAPIToken=admin@pve!test=secret";
    for (const Identity &who : {token, Identity {token.user, {}}}) {
        m_bench->world.access.grant(who, u"/"_s, {u"Sys.Audit"_s, u"Sys.Console"_s, u"VM.Audit"_s});
    }
    QCOMPARE(m_bench->call("POST", path, "sid=vm%3A420").reason,
        "create resource failed: resource ID 'vm:420' already defined");
    QCOMPARE(m_bench->call("POST", path, "sid=vm%3A421").status, 500);
    QCOMPARE(m_bench->call("POST", path, "sid=no+id").status, 400);
    QCOMPARE(m_bench->call("PUT", path + "/vm%3A420", "state=disabled").status, 200);
    settle();
    QVERIFY(!isRunning());
    QCOMPARE(LabBench::data(m_bench->call("GET", path + "/420"))[u"state"_s], u"disabled"_s);
    const QJsonArray vms
        = LabBench::data(m_bench->call("GET", "/cluster/resources?type=vm")).toArray();
    QCOMPARE(vms.first()[u"hastate"_s], u"stopped"_s);
    QCOMPARE(m_bench->call("DELETE", path + "/vm%3A420").status, 200);
    QCOMPARE(LabBench::data(m_bench->call("GET", path)).toArray(), QJsonArray());
    QCOMPARE(m_bench->call("DELETE", path + "/vm%3A420").reason,
        "cannot delete service 'vm:420', not HA managed!");
}

QTEST_GUILESS_MAIN(TestHaManager)

} // namespace tst_hamanager

#include "tst_hamanager.moc"
