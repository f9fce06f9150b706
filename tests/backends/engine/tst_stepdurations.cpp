// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/stepdurations.h"

#include <QTest>

namespace tst_stepdurations {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestExperience : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void expectsWhatItTook();
};

void TestExperience::expectsWhatItTook()
{
    RunRecord run;
    for (const auto took : {9'000ms, 11'200ms, 300'000ms}) { // one had to wait for a backup
        run.steps.append({u"create-vm/worker-1"_s, StepState::Succeeded, {}, took});
    }
    run.steps.append({u"create-vm/worker-2"_s, StepState::Failed, {}, 1ms});
    run.steps.append({u"start-vm/worker-1"_s, StepState::Succeeded, {}, 90s});
    run.steps.append({u"of-a-later-version/x"_s, StepState::Succeeded, {}, 90s});
    Plan plan;
    for (const StepKind kind : {StepKind::CreateVm, StepKind::StartVm}) {
        Step step;
        step.kind = kind;
        step.expected = 25s;
        plan.steps.append(step);
    }
    learnFrom({run}, plan);
    QCOMPARE(plan.steps.first().expected, 12s);
    QCOMPARE(plan.steps.last().expected, 25s); // seen only once
}

QTEST_GUILESS_MAIN(TestExperience)

} // namespace tst_stepdurations

#include "tst_stepdurations.moc"
