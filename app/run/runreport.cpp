// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/runreport.h"

#include "model/base/text.h"
#include "model/plan/diagnosis.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

int machineCount(const Plan &plan)
{
    return int(std::ranges::count_if(plan.machines,
        [](const MachineChange &machine) { return machine.action != Action::Delete; }));
}

void tellComplete(RunReport &report, const RunResult &result, Place place)
{
    if (report.plan.purpose == Plan::Purpose::Destroy) {
        report.kind = RunReport::Kind::Destroyed;
        report.summary
            = Text::tr("%1 is destroyed. No leftover VM, disk or other resource was found.")
                  .arg(report.plan.castleName);
        report.remedy
            = Text::tr("The castle file and the Talos images are kept, so you can deploy again.");
        return;
    }
    report.kind = RunReport::Kind::Deployed;
    const int count = machineCount(result.verification->now.plan);
    report.summary = Text::tr("%1 is deployed: %n machine(s) are ready.", nullptr, count)
                         .arg(report.plan.castleName);
    report.remedy = place == Place::Lab
        ? Text::tr("This was a rehearsal: nothing left this computer.")
        : QString();
}

void tellUnverified(RunReport &report, const RunResult &result)
{
    report.summary = Text::tr("All steps are done, but verification of the result failed.");
    if (!result.verification) {
        report.remains = result.verification.error().toString();
        report.remedy = Text::tr("Plan again: the new plan says what is still to do.");
        return;
    }
    report.remains = result.verification->leftovers.join(u'\n');
    report.remedy = result.verification->leftovers.isEmpty()
        ? Text::tr("Review the new plan and run it: it shows what differs from the castle.")
        : result.verification->advice;
}

QString remainsText(const RunOutcome &outcome)
{
    const int remain = int(outcome.notDone.size());
    return QStringList {Text::tr("%n step(s) remain.", nullptr, remain),
        Text::tr("%n step(s) are completed and will not be repeated.", nullptr, outcome.succeeded)}
        .join(u' ');
}

void tellCancelled(RunReport &report)
{
    report.kind = RunReport::Kind::Cancelled;
    report.summary = report.plan.purpose == Plan::Purpose::Deploy
        ? Text::tr("You cancelled the deploy of %1.").arg(report.plan.castleName)
        : Text::tr("You cancelled the destruction of %1.").arg(report.plan.castleName);
    report.remains = remainsText(report.outcome);
    report.remedy = report.plan.purpose == Plan::Purpose::Deploy
        ? Text::tr("Resume continues the deploy from where it stopped; Destroy removes the "
                   "existing resources.")
        : Text::tr("Resume continues the run from where it stopped.");
}

void tellFailed(RunReport &report, const CommandScope &scope)
{
    QStringList failures;
    bool isUnreachable = false;
    for (const auto &[id, error] : report.outcome.rootFailures) {
        const Step *step = report.plan.findStep(id);
        failures.append(step ? u"%1: %2"_s.arg(title(*step), error.toString()) : error.toString());
        isUnreachable = isUnreachable || error.code == ErrorCode::Unreachable;
        report.command = report.command ? report.command : error.remedy.command;
        if (const auto diagnosis = step ? diagnose(*step, error, scope) : std::nullopt) {
            report.command = report.command ? report.command : diagnosis->remedy.command;
            failures.append(Text::tr("Most likely cause: %1 %2", "cause, remedy")
                    .arg(diagnosis->cause, diagnosis->remedy.toString()));
        }
    }
    report.summary = failures.join(u'\n');
    report.remains = remainsText(report.outcome);
    if (report.outcome.blocked > 0) {
        report.remains += u' '
            + Text::tr("%n of the remaining steps depend(s) on a failed step.",
                nullptr,
                report.outcome.blocked);
    }
    report.remedy = isUnreachable ? Text::tr("Make sure the provider is reachable, then Retry: the "
                                             "run continues from where it stopped.")
                                  : Text::tr("Fix the cause, then Retry: the run continues from "
                                             "where it stopped, and repeats nothing.");
}

/// However the run ended.
void addWarnings(RunReport &report)
{
    QStringList lines {report.remains};
    for (const auto &[id, warning] : std::as_const(report.outcome.warnings)) {
        const Step *step = report.plan.findStep(id);
        lines.append(Text::tr("Warning: %1: %2").arg(step ? title(*step) : id, warning));
    }
    lines.removeAll(QString());
    report.remains = lines.join(u'\n');
}

void tellLabGone(RunReport &report)
{
    report.kind = RunReport::Kind::Failed;
    report.summary = Text::tr("The lab stopped during the run.");
    report.remains = remainsText(report.outcome);
    report.remedy = Text::tr("Retry starts the simulated lab again. The lab is then empty, so "
                             "everything is created again.");
}

} // namespace

RunReport reportOn(const Plan &plan, const RunResult &result, const SiteRequest &site)
{
    RunReport report;
    report.plan = plan;
    report.outcome = *result.outcome;
    if (report.outcome.isComplete() && result.verification && result.verification->isGood()) {
        tellComplete(report, result, site.target.place);
    } else if (report.outcome.isComplete()) {
        tellUnverified(report, result);
    } else if (result.isLabGone) {
        tellLabGone(report);
    } else if (report.outcome.wasCancelled && report.outcome.rootFailures.isEmpty()) {
        tellCancelled(report);
    } else {
        tellFailed(report, site.scope());
    }
    addWarnings(report);
    return report;
}

RunReport reportOn(const Plan &plan, const Error &error)
{
    RunReport report;
    report.plan = plan;
    report.kind
        = error.code == ErrorCode::Cancelled ? RunReport::Kind::Cancelled : RunReport::Kind::Failed;
    report.summary = report.kind == RunReport::Kind::Cancelled
        ? Text::tr("You cancelled before anything was done.")
        : error.toString();
    report.command = error.remedy.command;
    report.remains = Text::tr("Nothing was done.");
    report.remedy = report.kind == RunReport::Kind::Cancelled
        ? Text::tr("Plan again when you are ready.")
        : Text::tr("Fix the cause, then plan again.");
    return report;
}

RunReport worldHasChanged(const Plan &plan)
{
    RunReport report;
    report.plan = plan;
    report.summary
        = Text::tr("Nothing was done: the cluster has changed since this plan was made.");
    report.remedy = Text::tr("Review the new plan and start again.");
    return report;
}

RunReport nothingToDo(const Plan &plan)
{
    RunReport report;
    report.plan = plan;
    report.kind = RunReport::Kind::NothingToDo;
    report.summary = plan.purpose == Plan::Purpose::Destroy
        ? Text::tr("Nothing to destroy: %1 has no resources on this target.").arg(plan.castleName)
        : Text::tr("Nothing to do: everything is up to date.");
    return report;
}

} // namespace castello
