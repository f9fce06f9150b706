// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/run/stepexecutor.h"
#include "model/plan/runevent.h"

#include <QSet>

namespace castello {

/// After a deploy that did not finish: starts and uncordons the machines that it had taken out of
/// service for a change. Each such machine gets a warning that says what was restored, or what is
/// left stopped or cordoned. A cancelled run only gets the warnings. `begun` are the steps that
/// were started.
[[nodiscard]] Async<QList<std::pair<StepId, QString>>> restoreMachines(ClusterPointer cluster,
    StepExecutor *executor,
    Plan plan,
    QSet<StepId> begun,
    RunOutcome outcome,
    std::stop_token stop);

} // namespace castello
