// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/run/planrunner.h"

#include "backends/log/calllog.h"
#include "backends/run/patience.h"
#include "backends/run/schedule.h"
#include "model/validate/clearsecrets.h"

#include <QCoreApplication>
#include <QCoroTimer>
#include <QTimer>

#include <algorithm>

namespace castello {

using namespace std::chrono;

namespace {

CASTELLO_LOG_CATEGORY(logRun, "run")

/// What the coroutines of one run share; each of their frames keeps it alive.
struct Run
{
    explicit Run(const Plan &runPlan)
        : plan(runPlan)
        , schedule(runPlan)
    {
        wake.setSingleShot(true);
    }

    Plan plan;
    Schedule schedule;
    StepExecutor *executor = nullptr;
    Journal *journal = nullptr;
    const Clock *clock = nullptr;
    RunOptions options;
    RunEventSink sink;
    std::stop_token stop;
    RunOutcome outcome;
    int running = 0;
    QTimer wake; ///< fires when there may be something to start, or nothing to wait for

    void stepIsOver()
    {
        --running;
        wake.start(0);
    }
    [[nodiscard]] bool mayStartMore() const
    {
        return (options.keepsGoing || outcome.rootFailures.isEmpty()) && !stop.stop_requested();
    }
    [[nodiscard]] bool isHeld() const { return options.hold && options.hold->isHeld(); }
    /// Whether it goes on when it is no longer held.
    [[nodiscard]] bool waitsForHold() const
    {
        return isHeld() && mayStartMore()
            && std::ranges::any_of(schedule.notTaken(),
                [this](const StepId &step) { return !schedule.isBlocked(step); });
    }
};

/// The part of the run that one step sees.
class Context : public StepNotes
{
public:
    Context(std::shared_ptr<Run> run, const Step &step)
        : patience(step.deadline)
        , m_run(std::move(run))
        , m_step(step.id)
        , m_started(m_run->clock->now())
    { }

    Patience patience;

    void report(const QString &condition) override
    {
        m_condition = condition;
        tell(StepState::Running, explained());
    }

    void explain(const QList<Trouble> &troubles) override
    {
        if (const QStringList news = patience.hear(troubles); !news.isEmpty()) {
            tell(StepState::Running, explained(), {}, news);
        }
    }

    void relay(const QStringList &lines) override
    {
        m_condition = lines.last();
        tell(StepState::Running, m_condition, {}, lines);
    }

    void warn(const QString &warning) override
    {
        m_run->outcome.warnings.append({m_step, warning});
        tell(StepState::Running, warning);
    }

    Result<void> record(const QString &key, const QString &value) override
    {
        return m_run->journal->recordFact(m_step, key, value);
    }

    std::optional<QString> recorded(const QString &key) const override
    {
        return m_run->journal->fact(m_step, key);
    }

    void tell(StepState state,
        const QString &message,
        std::optional<Error> error = {},
        const QStringList &log = {}) const
    {
        const auto elapsed = duration_cast<milliseconds>(m_run->clock->now() - m_started);
        m_run->sink({m_step, state, message, elapsed, std::move(error), log});
    }

    [[nodiscard]] QString condition() const { return m_condition; }

private:
    /// The condition with the first trouble, whose ends say most; the log has all of them whole.
    [[nodiscard]] QString explained() const
    {
        constexpr qsizetype kHead = 40;
        constexpr qsizetype kTail = 110;
        QString line = patience.lines().value(0);
        if (line.size() > kHead + kTail) {
            line = line.first(kHead) + u'…' + line.last(kTail);
        }
        return line.isEmpty() ? m_condition : m_condition + QStringLiteral("; ") + line;
    }

    std::shared_ptr<Run> m_run;
    StepId m_step;
    system_clock::time_point m_started;
    QString m_condition; ///< what the step said last that it waits for
};

/// Stops a step that takes too long. True = it did; false = the watch was called off before.
/// Sleeps a minute at a time: while the computer sleeps too, at most one of them passes.
Async<bool> watchDeadline(
    const Clock *clock, Patience *patience, std::stop_source step, std::stop_token calledOff)
{
    while (patience->left() > seconds(0)) {
        const auto nap = std::min<seconds>(patience->left(), minutes(1));
        if (!co_await clock->sleepFor(nap, calledOff)) {
            co_return false;
        }
        patience->spend(nap);
    }
    step.request_stop();
    co_return true;
}

Error tooLate(const Patience &patience, const QString &condition, const Error &error)
{
    const int limit = int(ceil<minutes>(patience.spent()).count());
    QString message = QCoreApplication::translate("castello::PlanRunner",
        "timed out after %n minute(s). Check the cluster's health, then run again to resume",
        nullptr,
        limit);
    QStringList state
        = QStringList {condition.isEmpty() ? error.message : condition} + patience.lines();
    if (const QStringList parts = patience.cameUp(); !parts.isEmpty()) {
        state.append(QCoreApplication::translate(
            "castello::PlanRunner", "components that started during the wait: %1")
                .arg(parts.join(u", ")));
    }
    return {ErrorCode::Timeout, std::move(message), state.join(u'\n'), error.context};
}

/// Executes one step under its deadline and the run's stop.
Async<QString> executeInTime(std::shared_ptr<Run> run, Step step, Context *context)
{
    std::stop_source stopStep;
    std::stop_source callOff;
    const std::stop_callback passOn(run->stop, [&stopStep] { stopStep.request_stop(); });
    auto watch = watchDeadline(run->clock, &context->patience, stopStep, callOff.get_token());
    auto result = co_await run->executor->execute(step, context, stopStep.get_token());
    callOff.request_stop();
    const auto wasLate = co_await std::move(watch);
    if (!result && result.error().code == ErrorCode::Cancelled && wasLate.value_or(false)) {
        co_return std::unexpected(tooLate(context->patience, context->condition(), result.error()));
    }
    co_return result;
}

Async<QString> executeJournaled(std::shared_ptr<Run> run, Step step, Context *context)
{
    if (auto begun = run->journal->beginStep(step.id); !begun) {
        co_return std::unexpected(std::move(begun).error());
    }
    auto result = co_await executeInTime(run, step, context);
    StepState state = StepState::Succeeded;
    if (!result) {
        state = result.error().code == ErrorCode::Cancelled ? StepState::Cancelled
                                                            : StepState::Failed;
    }
    auto ended = run->journal->endStep(step.id,
        state,
        result ? *result : result.error().message,
        result ? QString() : withoutClearSecrets(result.error().detail));
    if (result && !ended) {
        co_return std::unexpected(std::move(ended).error());
    }
    co_return result;
}

Async<void> runStep(std::shared_ptr<Run> run, Step step)
{
    Context context(run, step);
    context.tell(StepState::Running, {});
    const auto result = co_await executeJournaled(run, step, &context);
    const bool wasCancelled
        = !result && result.error().code == ErrorCode::Cancelled && run->stop.stop_requested();
    run->schedule.finish(step.id, result.has_value());
    if (result) {
        ++run->outcome.succeeded;
        context.tell(StepState::Succeeded, *result);
    } else if (wasCancelled) {
        ++run->outcome.remaining;
        run->outcome.notDone.append(step.id);
        context.tell(StepState::Cancelled, result.error().message, result.error());
    } else {
        ++run->outcome.failed;
        run->outcome.notDone.append(step.id);
        run->outcome.rootFailures.append({step.id, result.error()});
        const Error &error = result.error();
        context.tell(StepState::Failed, error.remedy.after(error.message), error);
    }
    run->stepIsOver();
    co_return {};
}

/// Counts and tells what was never started.
void settle(Run &run)
{
    for (const StepId &step : run.schedule.notTaken()) {
        const bool isBlocked = !run.outcome.rootFailures.isEmpty() && run.schedule.isBlocked(step);
        ++(isBlocked ? run.outcome.blocked : run.outcome.remaining);
        run.outcome.notDone.append(step);
        run.sink({step, isBlocked ? StepState::Blocked : StepState::Skipped, {}, {}, {}});
    }
    run.outcome.wasCancelled = run.stop.stop_requested() && !run.outcome.notDone.isEmpty();
    QHash<StepId, qsizetype> place;
    for (const Step &step : std::as_const(run.plan.steps)) {
        place.insert(step.id, place.size());
    }
    std::ranges::sort(
        run.outcome.notDone, {}, [&place](const StepId &step) { return place.value(step); });
}

/// Also logs the events. A step that keeps waiting for the same reason is logged once.
RunEventSink logging(RunEventSink sink)
{
    return
        [sink = std::move(sink), last = QHash<StepId, QString>()](const RunEvent &event) mutable {
            const QString said = nameOf(event.state) + u' '
                + (event.error ? event.error->toString() : event.message);
            if (std::exchange(last[event.step], said) != said) {
                qCInfo(logRun).noquote() << event.step << said.trimmed();
            }
            sink(event);
        };
}

} // namespace

Async<RunOutcome> runPlan(Plan plan,
    StepExecutor *executor,
    Journal *journal,
    const Clock *clock,
    RunOptions options,
    RunEventSink sink,
    std::stop_token stop)
{
    if (auto checked = checkPlan(plan); !checked) {
        co_return std::unexpected(std::move(checked).error());
    }
    if (auto begun = journal->beginRun(plan); !begun) {
        co_return std::unexpected(std::move(begun).error());
    }
    const auto run = std::make_shared<Run>(plan);
    run->executor = executor;
    run->journal = journal;
    run->clock = clock;
    run->options = std::move(options);
    run->sink = logging(std::move(sink));
    run->stop = std::move(stop);
    const auto wake = [run = std::weak_ptr(run)] {
        if (const auto shared = run.lock()) {
            shared->wake.start(0);
        }
    };
    if (run->options.hold) {
        run->options.hold->whenChanged(wake);
    }
    const std::stop_callback wakeToStop(run->stop, wake);
    while (true) {
        while (!run->isHeld() && run->running < run->options.maxParallel && run->mayStartMore()) {
            const auto step = run->schedule.take();
            if (!step) {
                break;
            }
            ++run->running;
            runStep(run, *step); // goes on by itself and wakes us when it is over
        }
        if (run->running == 0 && !run->waitsForHold()) {
            break;
        }
        if (!run->wake.isActive()) {
            run->wake.start(hours(24)); // so that there is something to wait for
        }
        co_await run->wake;
    }
    settle(*run);
    if (auto ended = journal->endRun(run->outcome); !ended) {
        ++run->outcome.failed;
        run->outcome.rootFailures.append({StepId(), std::move(ended).error()});
    }
    co_return run->outcome;
}

} // namespace castello
