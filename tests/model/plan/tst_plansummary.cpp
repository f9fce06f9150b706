// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/plansummary.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_plansummary {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

Plan planOf(const QList<std::pair<StepKind, QString>> &steps)
{
    Plan plan;
    for (const auto &[kind, subject] : steps) {
        plan.steps.emplace_back().kind = kind;
        plan.steps.last().subject = subject;
    }
    return plan;
}

} // namespace

class TestPlanSummary : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void countsMoreThanMachines()
    {
        Plan plan = planOf({{StepKind::InstallFlux, {}},
            {StepKind::AwaitFlux, u"longhorn"_s},
            {StepKind::AwaitFlux, u"app-blog"_s}});
        plan.files = {{u"a.yaml"_s}, {u"b.yaml"_s}};
        QCOMPARE(summarySentences(plan, {}),
            (QStringList {u"Machines: no change."_s,
                u"Services: Flux is installed or upgraded; Flux reconciles longhorn, app-blog."_s,
                u"Git: 2 file(s) change in the workloads repository."_s,
                u"Disks and volumes: no disk or volume is deleted."_s}));
        CASTELLO_SAYS(summaryText(plan), u"3 other step");
    }

    void namesEveryWayOfLosingData()
    {
        Plan plan = planOf({{StepKind::RemoveLonghorn, {}}});
        plan.files = {{u"a.yaml"_s, FileChange::Kind::Deleted}};
        plan.machines = {{u"worker-1"_s, {}, Action::Delete, {}, {}, {}}};
        QCOMPARE(summarySentences(plan, {}).last(),
            u"Disks and volumes: the disks of 1 machine(s) are deleted for good; every Longhorn volume is deleted; a chart that is removed may delete its PVCs."_s);
    }
};

QTEST_GUILESS_MAIN(TestPlanSummary)

} // namespace tst_plansummary

#include "tst_plansummary.moc"
