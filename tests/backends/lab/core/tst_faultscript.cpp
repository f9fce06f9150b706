// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/faults/faultreader.h"
#include "backends/lab/core/faults/faultscript.h"
#include "backends/lab/core/scheduler.h"
#include "tests/support/property.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

namespace tst_faultscript {

using namespace castello;
using namespace castello::lab;
using namespace Qt::StringLiterals;

/// Scenarios: what the reader takes, what it says of what it does not take, and when faults come.
class TestFaultScript : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void readsEveryKey();
    void saysWhatIsWrong_data();
    void saysWhatIsWrong();
    void takesEveryNameOfAFault();
    void brokenTextsAreRefused();
    void comesAsOftenAsItSays();

    void anOverloadedLabFallsBehind()
    {
        using std::chrono::seconds;
        castello::lab::Scheduler scheduler({});
        int played = 0;
        for (int i = 1; i <= 5; ++i) {
            scheduler.after(seconds(i), [&played] { ++played; });
        }
        QCOMPARE(scheduler.advanceWhile(seconds(9), [&played] { return played < 2; }), seconds(7));
        QCOMPARE(scheduler.advanceWhile(seconds(7), [] { return true; }), seconds(0));
        QCOMPARE(played, 5);
    }
};

void TestFaultScript::readsEveryKey()
{
    const auto rules = readScenario(R"({"faults": [
        {"request": "POST /nodes/*/qemu", "host": "pve1", "nth": 2, "times": 0, "fault": "closed", "when": "after"},
        {"task": "qmcreate", "fault": "worker-death", "seconds": 5, "leaves": true},
        {"task": "*", "fault": "full-storage", "storage": "vmdata"}]})",
        u"s"_s);
    QVERIFY2(rules.has_value(), rules ? "" : qPrintable(rules.error().join(u'\n')));
    const FaultRule first = rules->at(0);
    QCOMPARE(first.method, u"POST"_s);
    QCOMPARE(first.path, (QStringList {u"nodes"_s, u"*"_s, u"qemu"_s}));
    QCOMPARE(first.host, u"pve1"_s);
    QCOMPARE(first.nth, 2);
    QCOMPARE(first.times, 0);
    QCOMPARE(first.fault.kind, FaultKind::Closed);
    QCOMPARE(first.fault.when, FaultMoment::After);
    QVERIFY(rules->at(1).isAboutTask() && rules->at(1).fault.leavesHalfMade);
    QCOMPARE(rules->at(1).fault.duration, std::chrono::seconds(5));
    QCOMPARE(rules->at(2).fault.storage, u"vmdata"_s);
    QCOMPARE(rules->at(2).fault.duration, std::chrono::seconds(30));
}

void TestFaultScript::saysWhatIsWrong_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("place");
    QTest::addColumn<QString>("word");
    const auto row
        = [](const char *name, const QByteArray &text, const QString &place, const QString &word) {
              QTest::newRow(name) << text << place << word;
          };
    row("no JSON", "{\"faults\": [\n}", u"s:2:2: "_s, u"object"_s);
    row("nothing", "", u"s:1:1: "_s, u"illegal"_s);
    row("no list", "{\"faults\": 1}", u"s:1:"_s, u"faults"_s);
    row("unknown key", "{\"faults\": [],\n \"fault\": 1}", u"s:2:2: "_s, u"fault"_s);
    const auto one = [](const QByteArray &rule) { return "{\"faults\": [\n  {" + rule + "}]}"; };
    row("unknown fault", one(R"("task": "*", "fault": "fire")"), u"s:2:"_s, u"worker-death"_s);
    row("no fault", one(R"("task": "*")"), u"s:2:"_s, u"fault"_s);
    row("no target", one(R"("fault": "slow")"), u"s:2:"_s, u"request"_s);
    row("two targets",
        one(R"("task": "*", "request": "* /**", "fault": "slow")"),
        u"s:2:"_s,
        u"either"_s);
    row("death of a request",
        one(R"("request": "* /**", "fault": "worker-death")"),
        u"s:2:"_s,
        u"task"_s);
    row("closed task", one(R"("task": "*", "fault": "closed")"), u"s:2:"_s, u"request"_s);
    row("no method", one(R"("request": "/nodes", "fault": "slow")"), u"s:2:15: "_s, u"POST"_s);
    row("never", one(R"("task": "*", "nth": 0, "fault": "slow")"), u"s:2:24: "_s, u"nth"_s);
    row("half", one(R"("task": "*", "nth": 1.5, "fault": "slow")"), u"s:2:24: "_s, u"nth"_s);
    row("after",
        one(R"("task": "*", "when": "after", "fault": "lock-timeout")"),
        u"s:2:"_s,
        u"before"_s);
    row("twice", one(R"("task": "*", "task": "*", "fault": "slow")"), u"s:2:"_s, u"task"_s);
}

void TestFaultScript::saysWhatIsWrong()
{
    QFETCH(const QByteArray, text);
    QFETCH(const QString, place);
    QFETCH(const QString, word);
    const auto rules = readScenario(text, u"s"_s);
    QVERIFY(!rules);
    const QString said = rules.error().join(u'\n');
    QVERIFY2(said.startsWith(place) && said.contains(word), qPrintable(said));
}

void TestFaultScript::takesEveryNameOfAFault()
{
    const QStringList names {u"lock-timeout"_s,
        u"no-route"_s,
        u"no-answer"_s,
        u"closed"_s,
        u"refused"_s,
        u"stolen-vmid"_s,
        u"no-quorum"_s,
        u"full-storage"_s,
        u"slow"_s,
        u"worker-death"_s};
    for (const QString &name : names) {
        const auto read = [&name](const QByteArray &target) {
            return readScenario(
                "{\"faults\": [{" + target + ", \"fault\": \"" + name.toUtf8() + "\"}]}", u"s"_s)
                .has_value();
        };
        QVERIFY2(read(R"("request": "* /**")") || read(R"("task": "*")"), qPrintable(name));
    }
}

/// Any byte of a good scenario lost or changed: rules or an error with a place, never a crash.
void TestFaultScript::brokenTextsAreRefused()
{
    const QByteArray good = R"({"faults": [{"request": "POST /nodes/*/qemu", "nth": 2,
        "times": 3, "fault": "slow", "when": "after", "seconds": 7}]})";
    QVERIFY(test::holds("a broken scenario has an error with a place", [&good] {
        QByteArray text = good;
        const auto at = *rc::gen::inRange<qsizetype>(0, text.size());
        if (*rc::gen::arbitrary<bool>()) {
            text.remove(at, *rc::gen::inRange<qsizetype>(1, 20));
        } else {
            text[at] = *rc::gen::arbitrary<char>();
        }
        const auto rules = readScenario(text, u"s"_s);
        if (!rules) {
            RC_ASSERT(!rules.error().isEmpty());
            RC_ASSERT(rules.error().first().startsWith(u"s:"_s));
        } else {
            for (const FaultRule &rule : *rules) {
                RC_ASSERT(rule.nth >= 1 && rule.times >= 0);
                RC_ASSERT(rule.method.isEmpty() != rule.task.isEmpty());
            }
        }
    }));
}

void TestFaultScript::comesAsOftenAsItSays()
{
    QVERIFY(test::holds("a fault comes from the nth on, so many times in a row", [] {
        const int nth = *rc::gen::inRange(1, 20);
        const int times = *rc::gen::inRange(0, 20);
        const int asked = *rc::gen::inRange(0, 50);
        const int others = *rc::gen::inRange(0, 5);
        const QJsonObject rule {{u"request"_s, u"GET /nodes/*/status"_s},
            {u"fault"_s, u"no-route"_s},
            {u"nth"_s, nth},
            {u"times"_s, times}};
        const auto rules = readScenario(
            QJsonDocument(QJsonObject {{u"faults"_s, QJsonArray {rule}}}).toJson(), u"s"_s);
        RC_ASSERT(rules.has_value());
        FaultScript script(*rules);
        for (int i = 1; i <= asked; ++i) {
            for (int other = 0; other < others; ++other) {
                RC_ASSERT(!script.ofRequest("GET", "/api2/json/nodes/pve1/storage"));
                RC_ASSERT(!script.ofTask(u"pve1"_s, u"qmstart"_s));
            }
            const bool isDue = i >= nth && (times == 0 || i < nth + times);
            RC_ASSERT(script.ofRequest("GET", "/api2/json/nodes/pve1/status").has_value() == isDue);
        }
        const int expected
            = std::max(0, times == 0 ? asked - nth + 1 : std::min(times, asked - nth + 1));
        RC_ASSERT(script.cameTrue() == QList<int> {expected});
    }));
}

QTEST_GUILESS_MAIN(TestFaultScript)

} // namespace tst_faultscript

#include "tst_faultscript.moc"
