// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/deployedsnapshot.h"
#include "tests/backends/engine/told.h"

#include <QTest>

namespace tst_workflow {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr int kWorkerVm = 420;

/// Notes the calls of the view in `calls`, and runs `meanwhile` while the question is open.
WorkflowView recordingView(QStringList *calls, const std::function<void()> &meanwhile = [] { })
{
    WorkflowView view;
    view.showProposal = [=] { calls->append(u"show"_s); };
    view.confirm = [=] {
        calls->append(u"confirm"_s);
        meanwhile();
        return Result<void>();
    };
    view.runBegins = [=](const PlannedWorld &) { calls->append(u"run"_s); };
    view.verifying = [=] { calls->append(u"verify"_s); };
    return view;
}

} // namespace

class TestWorkflow : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void confirmsRunsVerifiesAndRecords()
    {
        CastleStage stage(smallCastle());
        const auto site = stage.open();
        site->preview = [] { return QList<GeneratedFile> {{u"a.yaml"_s, "a: 1\n"}}; };
        QStringList calls;
        DeployWorkflow deploy(site, {});
        QCOMPARE(finish(stage, deploy.perform(recordingView(&calls), {})), Workflow::End::Complete);
        QCOMPARE(calls.join(u' '), u"show confirm run verify"_s);
        QVERIFY(deploy.verification.value().isGood());
        QCOMPARE(readDeployedSnapshot(site->stateFolder).value().first().content, "a: 1\n");

        calls.clear();
        DeployWorkflow again(site, {});
        QCOMPARE(
            finish(stage, again.perform(recordingView(&calls), {})), Workflow::End::NothingToDo);
        QCOMPARE(calls.join(u' '), u"show"_s);

        DeployWorkflow destroy(site, {Plan::Purpose::Destroy});
        QCOMPARE(finish(stage, destroy.perform({}, {})), Workflow::End::Complete);
        QVERIFY(!readDeployedSnapshot(site->stateFolder));
    }

    void aRefusalChangesNothingAndReleasesTheJournal()
    {
        CastleStage stage(smallCastle());
        const QStringList before = stage.state();
        DeployWorkflow deploy(stage.open(), {});
        const WorkflowView view {.confirm = [&stage]() -> Result<void> {
            return failure(
                ErrorCode::Cancelled, takeJournal(*stage.open()) ? u"free"_s : u"locked"_s);
        }};
        QCOMPARE(finish(stage, deploy.perform(view, {})).error().message, u"locked"_s);
        QCOMPARE(stage.state(), before);
        QVERIFY(takeJournal(*stage.open()));
    }

    void doesNoMoreThanWasConfirmed()
    {
        CastleStage stage(smallCastle());
        QCOMPARE(deployFailure(stage), QString());
        stage.castle.groups.last().count += 1;
        QStringList calls;
        DeployWorkflow deploy(stage.open(), {});
        const auto loseWorker = [&stage] { stage.universe.world.removeVm(kWorkerVm); };
        const auto end = finish(stage, deploy.perform(recordingView(&calls, loseWorker), {}));
        QVERIFY(!end && deploy.exceedsConfirmation());
        QCOMPARE(end.error().code, ErrorCode::Conflict);
        QCOMPARE(calls.join(u' '), u"show confirm show"_s);
        QVERIFY(!stage.universe.world.vms.contains(kWorkerVm + 1));
    }

    void doesLessIfLessIsLeft()
    {
        CastleStage stage(smallCastle());
        QCOMPARE(deployFailure(stage), QString());
        QStringList calls;
        DeployWorkflow destroy(stage.open(), {Plan::Purpose::Destroy});
        const auto loseWorker = [&stage] { stage.universe.world.removeVm(kWorkerVm); };
        QCOMPARE(finish(stage, destroy.perform(recordingView(&calls, loseWorker), {})),
            Workflow::End::Complete);
        QCOMPARE(destroy.planned.plan.summary().destroy, 1);
    }

    void aProtectedClusterIsRefusedBeforeTheQuestion()
    {
        CastleStage stage(smallCastle());
        QCOMPARE(deployFailure(stage), QString());
        stage.castle.isProtected = true;
        QStringList calls;
        DeployWorkflow destroy(stage.open(), {Plan::Purpose::Destroy});
        QVERIFY(finish(stage, destroy.perform(recordingView(&calls), {}))
                .error()
                .message.contains(u"is protected"));
        QCOMPARE(calls.join(u' '), u"show"_s);
    }
};

QTEST_GUILESS_MAIN(TestWorkflow)

} // namespace tst_workflow

#include "tst_workflow.moc"
