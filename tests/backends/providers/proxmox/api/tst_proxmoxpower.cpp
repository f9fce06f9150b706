// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxpower.h"
#include "tests/backends/providers/proxmox/api/proxmoxfake.h"
#include "tests/support/await.h"

#include <QTest>

namespace tst_proxmoxpower {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// What is known of a VM's power, and how long its HA manager is waited for.
class TestProxmoxPower : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void staysAsItIs_data();
    void staysAsItIs();
    void waitsNoLongerThanSomethingComes_data();
    void waitsNoLongerThanSomethingComes();
    void doesNotWaitForAnOldRequest();
    void canBeCancelled();
};

void TestProxmoxPower::staysAsItIs_data()
{
    QTest::addColumn<QByteArray>("status");
    QTest::addColumn<bool>("staysOn");
    QTest::addColumn<bool>("staysOff");
    const auto row = [](const char *name, const char *status, bool staysOn, bool staysOff) {
        QTest::newRow(name) << QByteArray(status) << staysOn << staysOff;
    };
    row("on", R"({"status":"running","ha":{"managed":0}})", true, false);
    row("off", R"({"status":"stopped","ha":{"managed":0}})", false, true);
    row("on, and wanted so",
        R"({"status":"running","ha":{"managed":1,"state":"started"}})",
        true,
        false);
    row("about to stop",
        R"({"status":"running","ha":{"managed":1,"state":"request_stop"}})",
        false,
        false);
    row("about to start",
        R"({"status":"stopped","ha":{"managed":1,"state":"started"}})",
        false,
        false);
    row("off, and wanted so",
        R"({"status":"stopped","ha":{"managed":1,"state":"stopped"}})",
        false,
        true);
    row("off, and the manager does not know it yet",
        R"({"status":"stopped","ha":{"managed":1,"state":null}})",
        false,
        false);
}

void TestProxmoxPower::staysAsItIs()
{
    QFETCH(const QByteArray, status);
    ScriptedServer server(table({{"/nodes/pve1/qemu/420/status/current", status}}));
    const auto power = await(clientOf(server).power(kHost, 420, {}));
    QVERIFY(power.has_value());
    QTEST(power->staysOn(), "staysOn");
    QTEST(power->staysOff(), "staysOff");
}

void TestProxmoxPower::waitsNoLongerThanSomethingComes_data()
{
    QTest::addColumn<QByteArray>("haState");
    QTest::addColumn<std::chrono::seconds>("patience");
    QTest::addColumn<std::chrono::seconds>("atLeast");
    QTest::addColumn<bool>("usesItUp");
    QTest::newRow("it has given the VM up") << QByteArray("error") << 6000s << 0s << false;
    QTest::newRow("it has forgotten the request") << QByteArray("started") << 6000s << 60s << false;
    QTest::newRow("it is at it") << QByteArray("request_stop") << 100s << 100s << true;
}

void TestProxmoxPower::waitsNoLongerThanSomethingComes()
{
    QFETCH(const QByteArray, haState);
    QFETCH(const std::chrono::seconds, patience);
    QFETCH(const std::chrono::seconds, atLeast);
    const QByteArray upid = kTaskText.toLatin1().replace("qmcreate", "hastop");
    const QByteArray path = "/nodes/pve1/tasks/" + upid.toPercentEncoding();
    ScriptedServer server([&](const ReceivedRequest &request) {
        return request.target.endsWith("/status/current")
            ? data(R"({"status":"running","ha":{"managed":1,"state":")" + haState + R"("}})")
            : request.target.endsWith("/status") ? data(R"({"status":"stopped","exitstatus":"OK"})")
                                                 : data("[]");
    });
    const auto clock = std::make_shared<SystemClock>(200); // times faster than life
    const auto begin = clock->now();
    const auto task = Upid::parse(QString::fromLatin1(upid));
    QVERIFY(task && isHaRequest(*task));
    QVERIFY(await(clientOf(server).await(*task, clock, patience, {}, {})));
    const auto waited = clock->now() - begin;
    QVERIFY(waited >= atLeast);
    QTEST(waited >= patience, "usesItUp");
}

/// An earlier run asked for a start, and an administrator has disabled the VM since.
void TestProxmoxPower::doesNotWaitForAnOldRequest()
{
    const Upid task = Upid::parse(QString(kTaskText).replace(u"qmcreate"_s, u"hastart"_s)).value();
    const QByteArray date
        = QLocale::c()
              .toString(task.startedAt.addSecs(600), u"ddd, dd MMM yyyy HH:mm:ss 'GMT'")
              .toLatin1();
    int looks = 0;
    ScriptedServer server([&](const ReceivedRequest &request) {
        if (!request.target.endsWith("/status/current")) {
            return data(request.target.endsWith("/status")
                    ? R"({"status":"stopped","exitstatus":"OK"})"
                    : "[]");
        }
        ++looks;
        ScriptedReply reply = data(R"({"status":"stopped","ha":{"managed":1,"state":"stopped"}})");
        reply.bytes.insert(reply.bytes.indexOf('\n') + 1, "Date: " + date + "\r\n");
        return reply;
    });
    QVERIFY(await(clientOf(server).await(task, std::make_shared<SystemClock>(200), 600s, {}, {})));
    QCOMPARE(looks, 1);
}

void TestProxmoxPower::canBeCancelled()
{
    const QString upid = QString(kTaskText).replace(u"qmcreate"_s, u"hastart"_s);
    std::stop_source stop;
    ScriptedServer server([&](const ReceivedRequest &request) {
        if (request.target.endsWith("/status/current")) {
            stop.request_stop();
        }
        return request.target.endsWith("/status")
            ? data(R"({"status":"stopped","exitstatus":"OK"})")
            : data("[]");
    });
    const auto ended = await(clientOf(server).await(
        Upid::parse(upid).value(), std::make_shared<SystemClock>(), 600s, {}, stop.get_token()));
    QVERIFY(!ended);
    QCOMPARE(ended.error().code, ErrorCode::Cancelled);
}

QTEST_GUILESS_MAIN(TestProxmoxPower)

} // namespace tst_proxmoxpower

#include "tst_proxmoxpower.moc"
