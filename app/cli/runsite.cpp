// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/runsite.h"

#include "app/cli/progress.h"
#include "app/cli/showplan.h"
#include "backends/engine/site.h"
#include "backends/engine/verify.h"
#include "model/base/text.h"
#include "model/plan/diagnosis.h"
#include "model/plan/planjson.h"
#include "model/plan/plansummary.h"
#include "model/plan/volumesteps.h"

#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

/// Whether the person wants it. Destroying asks for the castle's name, deploying for a yes.
Result<void> askConsent(
    const Site &site, const Plan &plan, const Consent &given, const Console &console)
{
    const bool isDestroy = plan.purpose == Plan::Purpose::Destroy;
    if (auto may = requireUnprotected(site.castle, plan); !may) {
        return may;
    }
    if (auto may = requireAcceptedLosses(plan); !may) {
        return may;
    }
    if (given.plan && !staysWithin(plan, *given.plan)) {
        return failure(ErrorCode::Conflict,
            Text::tr(
                "the castle or the cluster has changed since the plan was made, and more would "
                "have to be done; nothing was done. Review what is planned now, and plan again"));
    }
    if (given.toAnything || given.plan || plan.onlyListsVolumes()) {
        return {};
    }
    return isDestroy
        ? console.confirm(std::ranges::contains(plan.steps, StepKind::BackUpVolumes, &Step::kind)
                  ? Text::tr("Everything on these machines but the volumes will be lost. Type the "
                             "castle's name to go ahead:")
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

void reportFailures(const RunOutcome &outcome, const Plan &plan, const Console &console)
{
    for (const auto &[id, error] : outcome.rootFailures) {
        const Step *step = plan.findStep(id);
        console.note(u"castello: %1: %2"_s.arg(step ? title(*step) : id, error.toString()));
        if (const auto diagnosis = step ? diagnose(*step, error) : std::nullopt) {
            console.note(Text::tr("    most likely: %1 %2", "cause, remedy")
                    .arg(diagnosis->cause, diagnosis->remedy));
        }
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

Async<int> verify(
    SitePointer site, Plan done, Journal *journal, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(found, verifyAndNote(site, done, journal, stop));
    for (const QString &leftover : found.leftovers) {
        console->note(Text::tr("left over: %1").arg(leftover));
    }
    if (!found.now.plan.isEmpty()) {
        showPlan(*console, found.now.plan);
    }
    if (!found.isGood()) {
        co_return failure(ErrorCode::Unexpected, found.objection);
    }
    console->print(done.purpose == Plan::Purpose::Deploy
            ? Text::tr("Done: all machines are ready (%1). “castello kubeconfig FILE” prints "
                       "what kubectl needs.")
                  .arg(found.now.plan.machines.size())
            : Text::tr("Done: no VM, disk or other resource of %1 is left. Images "
                       "stay for the next time.")
                  .arg(site->castle.name));
    co_return 0;
}

} // namespace

Async<bool> runShown(PlannedWorld planned,
    std::shared_ptr<Journal> journal,
    const Console *console,
    std::stop_token stop)
{
    Progress progress(console, planned.plan);
    const RunEventSink sink = [&progress](const RunEvent &event) { progress.handle(event); };
    CASTELLO_CO_TRY(outcome, carryOut(planned.cluster, journal, planned.plan, sink, stop));
    reportWarnings(outcome, planned.plan, *console);
    if (!outcome.isComplete()) {
        reportFailures(outcome, planned.plan, *console);
    }
    co_return outcome.isComplete();
}

Async<int> runSite(SitePointer site,
    Plan::Purpose purpose,
    Consent given,
    const Console *console,
    std::stop_token stop)
{
    const auto journal = takeJournal(*site);
    if (!journal) {
        co_return std::unexpected(journal.error());
    }
    CASTELLO_CO_TRY(planned, makePlan(site, purpose, stop));
    if (given.toNoBackup) {
        planned.plan = withoutData(planned.plan);
    }
    planned.plan.allowsDataLoss = given.toDataLoss;
    showPlan(*console, planned.plan);
    if (planned.plan.isEmpty()) {
        console->printJson(planToJson(planned.plan));
        co_return 0;
    }
    console->print(summarySentences(planned.plan, site->castle).join(u'\n'));
    if (const auto consent = askConsent(*site, planned.plan, given, *console); !consent) {
        co_return std::unexpected(consent.error());
    }
    CASTELLO_CO_TRY(isComplete, runShown(planned, *journal, console, stop));
    if (!isComplete) {
        co_return 1;
    }
    CASTELLO_CO_TRY(
        code, verify(planned.cluster->site, planned.plan, journal->get(), console, stop));
    co_return code;
}

} // namespace castello::cli
