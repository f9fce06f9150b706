// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/runsite.h"

#include "app/cli/progress.h"
#include "app/cli/showplan.h"
#include "backends/engine/core/site.h"
#include "backends/engine/workflow/impactbasis.h"
#include "model/base/text.h"
#include "model/plan/diagnosis.h"
#include "model/plan/planjson.h"
#include "model/plan/plansummary.h"

#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

/// Whether the person wants it. Destroying asks for the castle's name, deploying for a yes.
Result<void> askConsent(const Site &site, const Plan &plan, const Console &console)
{
    return plan.purpose == Plan::Purpose::Destroy
        ? console.confirm(std::ranges::contains(plan.steps, StepKind::BackUpVolumes, &Step::kind)
                  ? Text::tr("Everything on these machines except the volumes will be lost. Type "
                             "the castle's name to go ahead:")
                  : Text::tr("Everything on these machines will be lost. Type the castle's name to "
                             "go ahead:"),
              site.castle.name)
        : console.confirm(Text::tr("Go ahead? Type yes:"), u"yes"_s);
}

void reportWarnings(const RunOutcome &outcome, const Plan &plan, const Console &console)
{
    for (const auto &[id, warning] : outcome.warnings) {
        const Step *step = plan.findStep(id);
        console.note(Text::tr("warning: %1: %2").arg(step ? title(*step) : id, warning));
    }
}

void reportFailures(const RunOutcome &outcome, const PlannedWorld &planned, const Console &console)
{
    const Plan &plan = planned.plan;
    for (const auto &[id, error] : outcome.rootFailures) {
        const Step *step = plan.findStep(id);
        console.note(u"castello: %1: %2"_s.arg(step ? title(*step) : id, error.toString()));
        if (const auto diagnosis
            = step ? diagnose(*step, error, planned.cluster->site->scope) : std::nullopt) {
            console.note(Text::tr("    likely cause: %1 %2", "cause, remedy")
                    .arg(diagnosis->cause, diagnosis->remedy.toString()));
        }
    }
    if (outcome.wasCancelled && plan.purpose == Plan::Purpose::Destroy) {
        console.note(Remedy(Text::tr("To keep the cluster and start its applications again, run"),
            planned.cluster->suggest(Suggestion::Deploy))
                .after(Text::tr("Stopped. Running the same command again destroys the cluster.")));
        return;
    }
    console.note(outcome.wasCancelled
            ? Text::tr(
                  "Stopped. Steps done: %1; remaining: %2. Run the same command again to resume.")
                  .arg(outcome.succeeded)
                  .arg(outcome.notDone.size())
            : Text::tr("Not finished. Steps done: %1; remaining: %2. Fix the cause and run the "
                       "same command again to resume.")
                  .arg(outcome.succeeded)
                  .arg(outcome.notDone.size()));
}

Result<int> reportVerification(const Verification &found, const Console &console)
{
    const Plan &plan = found.now.plan;
    for (const QString &leftover : found.leftovers) {
        console.note(Text::tr("resource that was not deleted: %1").arg(leftover));
    }
    if (!plan.isEmpty()) {
        showPlan(console, plan);
    }
    if (!found.isGood()) {
        return failure(ErrorCode::Unexpected, found.objection);
    }
    const Remedy access(Text::tr("To get the configuration for kubectl, run"),
        found.now.cluster->suggest(Suggestion::Kubeconfig));
    console.print(plan.purpose == Plan::Purpose::Deploy
            ? access.after(Text::tr("Done: all machines are ready (%1).").arg(plan.machines.size()))
            : Text::tr("Done: %1 is destroyed, and no leftover VM, disk or other resource was "
                       "found. Images are kept for the next deploy.")
                  .arg(found.now.cluster->castle.name));
    return 0;
}

} // namespace

WorkflowView consoleView(const Console *console)
{
    struct Shown
    {
        PlannedWorld planned;
        std::optional<Progress> progress;
    };
    const auto shown = std::make_shared<Shown>();
    WorkflowView view;
    view.runBegins = [=](const PlannedWorld &planned) {
        shown->planned = planned;
        shown->progress.emplace(console, planned.plan);
    };
    view.onEvent = [=](const RunEvent &event) { shown->progress->handle(event); };
    view.runEnded = [=](const RunOutcome &outcome) {
        reportWarnings(outcome, shown->planned.plan, *console);
        if (!outcome.isComplete()) {
            reportFailures(outcome, shown->planned, *console);
        }
    };
    view.say = [=](const QString &line) { console->note(line); };
    return view;
}

Async<int> runSite(SitePointer site,
    DeployOptions options,
    bool isConfirmed,
    const Console *console,
    std::stop_token stop)
{
    DeployWorkflow workflow(site, options);
    const Plan &plan = workflow.planned.plan;
    WorkflowView view = consoleView(console);
    view.showProposal = [&] {
        showPlan(*console, plan);
        if (!plan.isEmpty()) {
            console->print(summarySentences(plan, site->castle).join(u'\n'));
            showImpact(*console, impactOf(plan, impactBasisOf(workflow.planned)));
        }
    };
    if (!isConfirmed) {
        view.confirm = [&] { return askConsent(*site, plan, *console); };
    }
    CASTELLO_CO_TRY(end, workflow.perform(view, stop));
    if (end == Workflow::End::NothingToDo) {
        console->printJson(planToJson(plan));
        co_return 0;
    }
    if (end == Workflow::End::Incomplete) {
        co_return 1;
    }
    co_return workflow.verification.and_then(
        [console](const Verification &found) { return reportVerification(found, *console); });
}

} // namespace castello::cli
