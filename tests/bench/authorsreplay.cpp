// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/bench/authorsreplay.h"

#include "backends/run/planrunner.h"
#include "backends/run/schedule.h"
#include "tests/support/files.h"
#include "tests/support/virtualclock.h"

#include <QTemporaryDir>

#include <map>

namespace castello::bench {

using namespace Qt::StringLiterals;
using namespace std::chrono;

namespace {

using Times = QHash<StepId, milliseconds>;

constexpr seconds kSecrets {10};
constexpr seconds kPlatform {113};
const QList<std::pair<StepId, seconds>> kLayersAbove {
    {u"storage-and-network"_s, seconds(116)}, {u"flux"_s, seconds(91)}};

/// Every step takes as long as it is told to.
class Replay : public StepExecutor
{
public:
    Replay(const Clock *clock, Times times)
        : m_clock(clock)
        , m_times(std::move(times))
    { }

    Async<QString> execute(Step step, StepNotes *, std::stop_token stop) override
    {
        return sleep(m_clock, m_times.value(step.id), std::move(stop));
    }

private:
    static Async<QString> sleep(const Clock *clock, milliseconds time, std::stop_token stop)
    {
        CASTELLO_CO_CHECK(clock->sleepFor(time, std::move(stop)));
        co_return QString();
    }

    const Clock *m_clock;
    Times m_times;
};

/// The steps of the deploy in the author's times.
Times scaled(const Plan &plan, Times times)
{
    const auto isSecrets = [&plan](const StepId &step) {
        return plan.findStep(step)->kind == StepKind::EnsureSecrets;
    };
    for (auto it = times.begin(); it != times.end(); ++it) {
        *it = isSecrets(it.key()) ? milliseconds(0) : *it;
    }
    const double factor
        = double(milliseconds(kPlatform).count()) / double(leastTime(plan, times).count());
    for (auto it = times.begin(); it != times.end(); ++it) {
        *it = isSecrets(it.key()) ? kSecrets : milliseconds(qint64(double(it->count()) * factor));
    }
    return times;
}

} // namespace

milliseconds leastTime(const Plan &plan, const Times &times)
{
    Schedule schedule(plan);
    std::multimap<milliseconds, StepId> ends;
    milliseconds now {0};
    while (true) {
        while (const auto step = schedule.take()) {
            ends.emplace(now + times.value(step->id), step->id);
        }
        if (ends.empty()) {
            return now;
        }
        const auto next = ends.begin();
        now = next->first;
        schedule.finish(next->second, true);
        ends.erase(next);
    }
}

milliseconds replayAuthorsTimes(const test::StageOutcome &deployed)
{
    Plan plan = deployed.plan;
    Times times = scaled(plan, deployed.times);
    for (const auto &[id, time] : kLayersAbove) {
        Step layer;
        layer.id = id;
        for (const Step &step : std::as_const(plan.steps)) {
            layer.after.append(step.id);
        }
        plan.steps.append(layer);
        times.insert(id, time);
    }
    lab::Scheduler scheduler(lab::Scheduler::Time {});
    const test::VirtualClock clock(scheduler);
    const QTemporaryDir folder(test::quickFolder());
    const auto journal = Journal::open(folder.path(), &clock).value();
    Replay replay(&clock, times);
    const auto outcome = test::runInVirtualTime(scheduler,
        runPlan(plan,
            &replay,
            journal.get(),
            &clock,
            {int(plan.steps.size())},
            [](const RunEvent &) { },
            {}));
    if (!outcome || !*outcome || !(*outcome)->isComplete()) {
        qFatal("the replay did not end well");
    }
    return duration_cast<milliseconds>(scheduler.now().time_since_epoch());
}

} // namespace castello::bench
