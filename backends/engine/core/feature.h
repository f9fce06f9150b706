// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/waits.h"

namespace castello {

/// Carries out one kind of step. The function is repeatable, or finds out whether the step has
/// already happened. It returns the result as translated text. The runner sets the deadline.
struct StepHandler
{
    StepKind kind;
    Async<QString> (*run)(ClusterPointer, Step, StepNotes *, std::stop_token);
    bool needsAccess = true; ///< to Talos or Kubernetes, and so to the cluster's secrets
};

/// What the features work on while a plan is made.
struct Planning
{
    SitePointer site;
    Plan::Purpose purpose;
    std::stop_token stop;
    ClusterPointer cluster {}; ///< null until its machines have been observed
    QList<Note> notes {}; ///< added to the plan
    bool hasSteps = false; ///< set when the plan exists

    [[nodiscard]] bool isDeploy() const { return purpose == Plan::Purpose::Deploy; }
};

/// What a folder of the engine adds to a deploy or a destroy. Each hook may be empty. The list of
/// features is in workflow/features.cpp.
struct Feature
{
    using Hook = std::function<Async<void>(Planning *)>;

    QList<StepHandler> steps {};
    Hook prepare {}; ///< before the cluster is observed; may replace the site
    Hook inspect {}; ///< adds what the planner needs to the cluster's `world`
    Hook annotate {}; ///< after the planner
};

} // namespace castello
