// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/aftermath.h"

#include "backends/async/deadline.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello {

namespace {

/// The run has already reported these steps as not done.
class SilentNotes : public StepNotes
{
public:
    void report(const QString &) override { }
    void relay(const QStringList &) override { }
    void warn(const QString &) override { }
    Result<void> record(const QString &, const QString &) override { return {}; }
    std::optional<QString> recorded(const QString &) const override { return {}; }
};

/// How far a run has taken one machine out of service. Each step may be null.
struct Interruption
{
    const Step *cordoned = nullptr; ///< by this step, and not uncordoned since
    const Step *stopped = nullptr; ///< the same
    const Step *start = nullptr; ///< that was to follow, and was not tried
    const Step *uncordon = nullptr;
    /// It is being removed or upgraded, or has failed after its restart, so pods must stay off it.
    bool staysOut = false;
};

QMap<MachineId, Interruption> interruptionsOf(
    const Plan &plan, const QSet<StepId> &begun, const QList<StepId> &notDone)
{
    QMap<MachineId, Interruption> machines;
    for (const Step &step : plan.steps) {
        if (!step.machine) {
            continue;
        }
        Interruption &it = machines[*step.machine];
        const bool wasBegun = begun.contains(step.id);
        const bool isDone = !notDone.contains(step.id);
        const bool isOut = it.cordoned != nullptr || it.stopped != nullptr;
        if (wasBegun
            && (step.kind == StepKind::CordonAndDrain || step.kind == StepKind::UpgradeTalos)) {
            it.cordoned = &step;
            it.staysOut = step.kind == StepKind::UpgradeTalos;
        } else if (wasBegun
            && (step.kind == StepKind::ShutDownVm || step.kind == StepKind::StopVm)) {
            it.stopped = &step;
        } else if (isDone
            && (step.kind == StepKind::Uncordon || step.kind == StepKind::DestroyVm)) {
            it = {};
        } else if (isOut && step.kind == StepKind::StartVm && it.start == nullptr) {
            it.staysOut |= wasBegun;
            it.stopped = isDone ? nullptr : it.stopped;
            it.start = &step;
        } else if (isOut && step.kind == StepKind::Uncordon && it.uncordon == nullptr) {
            it.staysOut |= wasBegun;
            it.uncordon = &step;
        } else if (isOut && step.kind == StepKind::DestroyVm) {
            it.staysOut = true;
        }
    }
    return machines;
}

Async<bool> performQuietly(
    ClusterPointer cluster, StepExecutor *executor, Step step, std::stop_token stop)
{
    SilentNotes notes;
    const Deadline deadline(*cluster->clock, step.deadline, stop);
    const auto done = co_await executor->execute(step, &notes, deadline.token());
    co_return done.has_value();
}

QString describeRestoration(const Cluster &cluster, const Interruption &was, const Interruption &is)
{
    const QString name = (was.stopped != nullptr ? was.stopped : was.cordoned)->subject;
    if (is.stopped == nullptr && is.cordoned == nullptr) {
        return (was.stopped != nullptr
                ? Text::tr("the change of %1 is incomplete, so the machine was left running or "
                           "started again")
                : Text::tr("the change of %1 is incomplete, so the node was uncordoned"))
            .arg(name);
    }
    const QString state = is.stopped == nullptr ? Text::tr("%1 may be left cordoned")
        : is.cordoned == nullptr                ? Text::tr("%1 may be left stopped")
                                                : Text::tr("%1 may be left stopped and cordoned");
    return Remedy(Text::tr("To finish the change, run"), cluster.suggest(Suggestion::Deploy))
        .after(state.arg(name));
}

} // namespace

Async<QList<std::pair<StepId, QString>>> restoreMachines(ClusterPointer cluster,
    StepExecutor *executor,
    Plan plan,
    QSet<StepId> begun,
    RunOutcome outcome,
    std::stop_token stop)
{
    QList<std::pair<StepId, QString>> warnings;
    const auto machines = interruptionsOf(plan, begun, outcome.notDone);
    for (const Interruption &was : machines) {
        if (was.stopped == nullptr && was.cordoned == nullptr) {
            continue;
        }
        Interruption is = was;
        const bool mayRestore = !was.staysOut && !stop.stop_requested();
        if (mayRestore && is.stopped != nullptr && is.start != nullptr) {
            CASTELLO_CO_TRY(isStarted, performQuietly(cluster, executor, *is.start, stop));
            is.stopped = isStarted ? nullptr : is.stopped;
        }
        if (mayRestore && is.stopped == nullptr && is.uncordon != nullptr) {
            CASTELLO_CO_TRY(isUncordoned, performQuietly(cluster, executor, *is.uncordon, stop));
            is.cordoned = isUncordoned ? nullptr : is.cordoned;
        }
        warnings.append({(was.stopped != nullptr ? was.stopped : was.cordoned)->id,
            describeRestoration(*cluster, was, is)});
    }
    co_return warnings;
}

} // namespace castello
