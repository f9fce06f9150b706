// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/operations/operations.h"
#include "backends/lab/core/operations/vmpower.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/support/await.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_operations {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using Kind = Operation::Kind;

namespace {

Result<OperationPlan> told(LivingStage &stage, const Operation &operation)
{
    return stage.wait(planOperation(stage.open(), operation, {}));
}

Async<void> begin(LivingStage &stage, const Operation &operation, std::stop_token stop = {})
{
    return performOperation(
        stage.open(),
        operation,
        told(stage, operation).value(),
        [](const QString &) { },
        std::move(stop));
}

/// What went wrong; empty when nothing did.
QString perform(LivingStage &stage, const Operation &operation)
{
    const auto done = stage.wait(begin(stage, operation));
    return done ? QString() : done.error().toString();
}

QStringList podsOf(LivingStage &stage, const QString &app)
{
    QStringList pods;
    for (const lab::Pod &pod : stage.cluster().kubernetes.pods()) {
        if (pod.app == app) {
            pods << pod.name + u'@' + pod.kubernetesNode;
        }
    }
    return pods;
}

} // namespace

class TestOperations : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void restartsAMachineAsADeployWould()
    {
        LivingStage stage;
        const Operation restart {Kind::Restart, u"controlplane-2"_s};
        const OperationPlan plan = told(stage, restart).value();
        QCOMPARE(plan.steps.first(), u"Drain controlplane-2"_s);
        QCOMPARE(plan.steps.last(), u"Uncordon controlplane-2"_s);
        CASTELLO_SAYS(plan.consequences.first(), u"2 of 3 votes");
        QCOMPARE(perform(stage, restart), QString());
        QCOMPARE(stage.universe.guests.machine(401)->boot(), 2);
        QCOMPARE(stage.universe.guests.machine(400)->boot(), 1);
        QVERIFY(planOf(stage).isEmpty());
        QVERIFY(std::ranges::contains(stage.lookOnce().events, plan.title, &CastleEvent::message));
    }

    void neverGivesUpTheQuorum()
    {
        LivingStage stage;
        lab::guestWentDown(stage.universe.world, 402);
        const Operation restart {Kind::Restart, u"controlplane-2"_s};
        CASTELLO_SAYS(told(stage, restart)->consequences.first(), u"no quorum");
        CASTELLO_SAYS(perform(stage, restart), u"controlplane-3");
        QCOMPARE(stage.universe.guests.machine(401)->boot(), 1);
        QCOMPARE(perform(stage, {Kind::Restart, u"controlplane-3"_s}), QString());
    }

    void aRestartThatWasStoppedIsFinishedByAnother()
    {
        LivingStage stage(CastleBuilder().controlPlanes(1).workers(2).castle());
        const Operation restart {Kind::Restart, u"worker-1"_s};
        for (const auto after : {1s, 4s, 12s, 40s, 70s}) {
            std::stop_source stop;
            auto first = begin(stage, restart, stop.get_token());
            stage.universe.scheduler.advance(after);
            stop.request_stop();
            (void)stage.wait(std::move(first));
            stage.universe.scheduler.advance(3min);
            QCOMPARE(perform(stage, restart), QString());
            QVERIFY(planOf(stage).isEmpty());
        }
    }

    void aDrainOutlastsDeploysAndRestarts()
    {
        LivingStage stage;
        CASTELLO_SAYS(
            told(stage, {Kind::Drain, u"worker-1"_s})->consequences.join(u' '), u"blog/blog");
        QCOMPARE(perform(stage, {Kind::Drain, u"worker-1"_s}), QString());
        QCOMPARE(podsOf(stage, u"blog"_s).filter(u"@worker-1"_s), QStringList());
        QVERIFY(planOf(stage).isEmpty());
        QCOMPARE(perform(stage, {Kind::Restart, u"worker-1"_s}), QString());
        stage.report = stage.lookOnce().report;
        QCOMPARE(stage.item(u"machine/worker-1"_s).reason, u"SchedulingDisabled"_s);
        QCOMPARE(perform(stage, {Kind::Uncordon, u"worker-1"_s}), QString());
        stage.universe.scheduler.advance(1min); // its replica is rebuilt
        QVERIFY(!stage.lookOnce().report.needsAttention());
    }

    void drainsWhenKubernetesCan()
    {
        LivingStage stage(CastleBuilder().controlPlanes(1).workers(2).castle());
        const Operation restart {Kind::Restart, u"worker-1"_s};
        stage.universe.guests.troubles.append({u"worker-1"_s, u"apid"_s, u"Failed"_s});
        stage.universe.scheduler.advance(5s);
        QCOMPARE(told(stage, restart)->steps.first(), u"Drain worker-1"_s);
        QCOMPARE(perform(stage, {Kind::Cordon, u"worker-2"_s}), QString());
        CASTELLO_SAYS(
            told(stage, restart)->consequences.last(), u"no other node can take its pods");
    }

    void scalesAndRollsOut()
    {
        LivingStage stage;
        const Operation scale {Kind::Scale, u"blog"_s, 3};
        CASTELLO_SAYS(told(stage, scale)->consequences.first(), u"Flux will revert this");
        QCOMPARE(perform(stage, scale), QString());
        stage.universe.scheduler.advance(5s);
        const QStringList before = podsOf(stage, u"blog"_s);
        QCOMPARE(before.size(), 3);
        QCOMPARE(perform(stage, {Kind::Restart, u"deployment/blog/blog"_s}), QString());
        stage.universe.scheduler.advance(5s);
        QCOMPARE((before + podsOf(stage, u"blog"_s)).removeDuplicates(), 0);
        QCOMPARE(codeOf(told(stage, {Kind::Scale, u"kube-proxy"_s, 1})), ErrorCode::InvalidInput);
        QCOMPARE(codeOf(told(stage, {Kind::Drain, u"blog"_s})), ErrorCode::NotFound);
    }

    void doesNothingButWhatWasAgreedTo()
    {
        LivingStage stage;
        const Operation restart {Kind::Restart, u"worker-1"_s};
        const OperationPlan agreed = told(stage, restart).value();
        const auto attempt = [&] {
            return stage.wait(
                performOperation(stage.open(), restart, agreed, [](const QString &) { }, {}));
        };
        {
            const auto run = takeJournal(*stage.open());
            CASTELLO_SAYS(attempt().error().message, u"another run");
        }
        lab::guestWentDown(stage.universe.world, 421);
        lab::guestWentDown(stage.universe.world, 422);
        CASTELLO_SAYS(attempt().error().message, u"has changed");
        CASTELLO_SAYS(
            told(stage, restart)->consequences.first(), u"without any replica: blog/posts");
        QCOMPARE(stage.universe.guests.machine(420)->boot(), 1);
    }
};

QTEST_GUILESS_MAIN(TestOperations)

} // namespace tst_operations

#include "tst_operations.moc"
