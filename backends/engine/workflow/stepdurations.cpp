// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/stepdurations.h"

#include <QMap>

#include <algorithm>

namespace castello {

namespace {

constexpr qsizetype kEnough = 3;

std::chrono::seconds middleOf(QList<std::chrono::milliseconds> durations)
{
    std::ranges::sort(durations);
    const auto middle = std::chrono::ceil<std::chrono::seconds>(durations.at(durations.size() / 2));
    return std::max(middle, std::chrono::seconds(1));
}

} // namespace

void learnFrom(const QList<RunRecord> &history, Plan &plan)
{
    QMap<StepKind, QList<std::chrono::milliseconds>> taken;
    for (const RunRecord &run : history) {
        for (const StepTrace &trace : run.steps) {
            const auto kind = stepKindNamed(trace.step.section(u'/', 0, 0));
            if (kind && trace.state == StepState::Succeeded
                && (rowOf(*kind).traits & ScalesWithData) == 0) {
                taken[*kind].append(trace.duration);
            }
        }
    }
    for (Step &step : plan.steps) {
        const auto durations = taken.constFind(step.kind);
        if (durations != taken.cend() && durations->size() >= kEnough) {
            step.expected = middleOf(*durations);
        }
    }
}

} // namespace castello
