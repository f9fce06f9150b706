// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/export/generate.h"
#include "backends/engine/workflow/verify.h"
#include "model/plan/planjson.h"
#include "model/validate/validate.h"
#include "tests/backends/engine/moment.h"
#include "tests/backends/providers/cloud/cloudstage.h"
#include "tests/support/shard.h"

#include <QTest>

namespace tst_cloudlife {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

using namespace std::chrono_literals;
using enum Plan::Purpose;

const QList<Chapter> kChapters {
    {u"deploy"_s, [](Castle &) {}},
    {u"grow"_s, [](Castle &castle) { castle.groups[1].count = 3; }},
    {u"change"_s,
        [](Castle &castle) {
            castle.groups[1].overrides[1].memory = Mebibytes::fromGibibytes(16);
            castle.groups[1].labels.insert(u"tier"_s, u"web"_s);
        }},
    {u"shrink"_s, [](Castle &castle) { castle.groups[0].count = castle.groups[1].count = 2; }},
    {u"destroy"_s, [](Castle &) {}, Destroy},
};

/// Why a run did not bring the world to where nothing is left to do; empty = it did.
QString troubleOf(CloudStage &stage, Plan::Purpose purpose)
{
    const auto outcome = stage.run(purpose).value();
    if (!outcome || !outcome->isComplete()) {
        return outcome ? outcome->words.join(u'\n') : outcome.error().toString();
    }
    const auto rest = stage.plan(purpose).value();
    return rest ? rest->plan.steps.value(0).id : rest.error().toString();
}

#define CONVERGES(stage, purpose)                                                                  \
    do {                                                                                           \
        const QString trouble = troubleOf(stage, purpose);                                         \
        QVERIFY2(trouble.isEmpty(), qPrintable(trouble));                                          \
    } while (false)

/// What an undisturbed life comes to after each chapter.
const QList<QStringList> &undisturbedStates()
{
    static const QList<QStringList> states = [] {
        CloudStage stage;
        QList<QStringList> all;
        for (const Chapter &chapter : kChapters) {
            chapter.edit(stage.castle);
            const QString trouble = troubleOf(stage, chapter.purpose);
            all << (trouble.isEmpty() ? stage.state() : QStringList {trouble});
        }
        return all;
    }();
    return states;
}

} // namespace

/// A castle's life at a second provider, which behaves as EC2 does.
class TestCloudLife : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void isValidWithoutAnotherProvidersKeys();
    void deploysScalesAndDestroys();
    void configsAreThoseOfTheCloud();
    void aSavedPlanOutlivesTheAssigningOfIds();
    void recoversFromWhatTheConsoleDid_data();
    void recoversFromWhatTheConsoleDid();
    void aCopyWithOurTagsIsNeverTouched();
    void aVmThatChangesHandsDuringTheRunStays();
    void survives_data();
    void survives();
};

void TestCloudLife::isValidWithoutAnotherProvidersKeys()
{
    for (const Diagnostic &finding : validate(CloudStage().castle)) {
        QVERIFY2(finding.severity != Severity::Error, qPrintable(finding.summary));
    }
}

void TestCloudLife::deploysScalesAndDestroys()
{
    const QList<QStringList> &states = undisturbedStates();
    const QList machines {5, 6, 6, 4, 0};
    const QList controlPlanes {3, 3, 3, 2, 0};
    for (qsizetype i = 0; i < states.size(); ++i) {
        const QStringList &state = states.at(i);
        QVERIFY2(state.last().endsWith(u"1 bootstraps"), qPrintable(state.join(u'\n')));
        QCOMPARE(state.filter(u"instance "_s).size(), machines.at(i));
        QCOMPARE(state.filter(u"ready "_s).size(), machines.at(i));
        QCOMPARE(state.filter(u"unavailable "_s), QStringList());
        QCOMPARE(state.filter(u"voter "_s).size(), controlPlanes.at(i));
        QCOMPARE(state.filter(u"target "_s).size(), controlPlanes.at(i));
    }
    QVERIFY(states.at(2).contains(u"instance worker-1 a 16GiB on"_s));
    QCOMPARE(states.last(), QStringList {u"6 launches, 1 bootstraps"_s});
}

void TestCloudLife::configsAreThoseOfTheCloud()
{
    CloudStage stage;
    CONVERGES(stage, Deploy);
    const Cloud::Instance instance = stage.instanceOf(u"controlplane-1"_s);
    const QByteArray endpoint = "https://" + stage.cloud.truth().balancer.toLatin1() + ":6443";
    const QByteArrayView config = instance.userData.reveal();
    QVERIFY(config.contains(endpoint));
    QVERIFY(config.contains("/aws-installer/"));
    for (const char *ofTheHome : {"192.168.1.15", "LinkConfig", "virtio", "nocloud"}) {
        QVERIFY2(!config.contains(ofTheHome), ofTheHome);
    }
    const auto site = stage.open();
    site->addresses = std::make_shared<DirectAddressMap>();
    const auto contentOf = [&stage](Async<GeneratedFile> file) {
        return runInVirtualTime(stage.universe.scheduler, std::move(file)).value().value().content;
    };
    QVERIFY(contentOf(administratorKubeconfig(site, {})).contains(endpoint));
    QVERIFY(contentOf(clientTalosconfig(site, {u"os:admin"_s}, 1h, {}))
            .contains(instance.publicAddress->toString().toLatin1()));
}

void TestCloudLife::aSavedPlanOutlivesTheAssigningOfIds()
{
    CloudStage stage;
    const Plan agreed = stage.plan(Deploy).value().value().plan;
    std::stop_source source;
    stage.universe.scheduler.after(45s, [&source] { source.request_stop(); });
    QVERIFY(!stage.run(Deploy, source.get_token()).value().value().isComplete());
    const Plan rest = stage.plan(Deploy).value().value().plan;
    QVERIFY(rest.steps.last().vm.startsWith(u"i-"));
    QVERIFY(staysWithin(rest, agreed));
    QVERIFY(planFromJson(planToJson(agreed)).value() == agreed);
    QVERIFY(planFromJson(planToJson(rest)).value() == rest);
}

void TestCloudLife::recoversFromWhatTheConsoleDid_data()
{
    QTest::addColumn<QString>("machine");
    QTest::addColumn<bool>("isTerminated");
    QTest::addColumn<int>("workers");
    QTest::newRow("a stopped control plane starts at another address")
        << u"controlplane-1"_s << false << 2;
    QTest::newRow("a terminated control plane is made anew") << u"controlplane-1"_s << true << 2;
    QTest::newRow("a terminated worker is made anew") << u"worker-2"_s << true << 2;
    QTest::newRow("a stopped worker that goes leaves Kubernetes") << u"worker-2"_s << false << 1;
    QTest::newRow("so does a terminated one") << u"worker-2"_s << true << 1;
}

void TestCloudLife::recoversFromWhatTheConsoleDid()
{
    QFETCH(const QString, machine);
    QFETCH(const bool, isTerminated);
    QFETCH(const int, workers);
    CloudStage stage;
    CONVERGES(stage, Deploy);
    const QString id = stage.instanceOf(machine).id;
    QVERIFY(isTerminated ? stage.cloud.terminate(id) : stage.cloud.stop(id));
    stage.universe.scheduler.advance(2min);
    stage.castle.groups[1].count = workers;
    CONVERGES(stage, Deploy);
    const QStringList state = stage.state();
    QCOMPARE(state.filter(u"ready "_s).size(), 3 + workers);
    QCOMPARE(state.filter(u"unavailable "_s), QStringList());
    QCOMPARE(state.filter(u"voter "_s).size(), 3);
    QVERIFY(state.last().endsWith(u"1 bootstraps"));
}

void TestCloudLife::aCopyWithOurTagsIsNeverTouched()
{
    CloudStage stage;
    CONVERGES(stage, Deploy);
    Cloud::Launch copy = stage.instanceOf(u"worker-1"_s);
    copy.clientToken = u"launch more like this"_s;
    QVERIFY(stage.cloud.run(copy));
    stage.universe.scheduler.advance(1min);
    for (int run = 0; run < 2; ++run) { // the second time it is the only one with these tags
        const StageOutcome outcome = stage.run(Destroy).value().value();
        QCOMPARE(outcome.plan.noteTexts().filter(u"no deploy created it"_s).size(), 1);
        QCOMPARE(outcome.run.notDone, QList {u"delete-resource/sky/network"_s});
        QVERIFY(outcome.plan.noteTexts().contains(u"Delete the network"_s));
        QCOMPARE(stage.state().filter(u"instance "_s), QList {u"instance worker-1 a 8GiB on"_s});
        QCOMPARE(stage.instanceOf(u"worker-1"_s).clientToken, copy.clientToken);
    }
}

void TestCloudLife::aVmThatChangesHandsDuringTheRunStays()
{
    CloudStage stage;
    CONVERGES(stage, Deploy);
    Cloud::Instance worker = stage.instanceOf(u"worker-2"_s);
    worker.tags->castle = QUuid::createUuidV5(QUuid(), u"another"_s);
    stage.arrived = [&](const QString &call) {
        if (call == u"stop-vm/worker-2") {
            QVERIFY(stage.cloud.tag(worker.id, *worker.tags));
        }
    };
    QVERIFY(!stage.run(Destroy).value().value().isComplete());
    QCOMPARE(stage.instanceOf(u"worker-2"_s).id, worker.id);
}

void TestCloudLife::survives_data()
{
    QTest::addColumn<Blow>("blow");
    Shard shard;
    // Each step has a line before it begins, one before each change, and one when it has ended.
    shard.addRow("death before every line of the journal", Blow::DeathBeforeLine);
    shard.addRow("death before a call", Blow::DeathBeforeCall);
    shard.addRow("death after a call", Blow::DeathAfterCall);
    shard.addRow("a lost request", Blow::RequestLost);
    shard.addRow("a lost answer", Blow::AnswerLost);
}

/// The Nth moment of each chapter is hit. In CI some, with CASTELLO_ALL_MOMENTS every one.
void TestCloudLife::survives()
{
    QFETCH(const Blow, blow);
    const bool takesAll = qEnvironmentVariableIsSet("CASTELLO_ALL_MOMENTS");
    int lives = 0;
    bool hasCome = true;
    for (int nth = 1; hasCome; nth += takesAll ? 1 : 1 + nth / 2, ++lives) {
        CloudStage stage;
        hasCome = false;
        for (qsizetype i = 0; i < kChapters.size(); ++i) {
            const Chapter &chapter = kChapters.at(i);
            chapter.edit(stage.castle);
            QString what;
            {
                Moment moment(stage, blow, nth);
                QVERIFY(stage.run(chapter.purpose, moment.stop()).has_value());
                moment.settle();
                hasCome = hasCome || moment.hasCome();
                what = u"%1, moment %2, %3:\n"_s.arg(chapter.name).arg(nth).arg(moment.what());
            }
            const QString trouble = troubleOf(stage, chapter.purpose);
            QVERIFY2(trouble.isEmpty(), qPrintable(what + trouble));
            QVERIFY2(stage.state() == undisturbedStates().at(i),
                qPrintable(what + stage.state().join(u'\n')));
        }
    }
    qInfo() << lives << "lives";
    QVERIFY(lives > (takesAll ? 60 : 8));
}

QTEST_GUILESS_MAIN(TestCloudLife)

} // namespace tst_cloudlife

#include "tst_cloudlife.moc"
