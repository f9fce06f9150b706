// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/workflow/verify.h"
#include "backends/engine/workflow/workflow.h"

namespace castello {

struct DeployOptions
{
    Plan::Purpose purpose = Plan::Purpose::Deploy;
    bool isWithoutData = false; ///< a destroy makes no last backup
    bool allowsDataLoss = false;
    std::optional<Plan> confirmed {}; ///< a plan that the user has already seen and accepted
    bool runsEmptyPlan = false; ///< and verifies it, in the place of ending with NothingToDo
    /// May refuse a proposal before the user is asked.
    std::function<Result<void>(const Plan &)> check = [](const Plan &) { return Result<void>(); };
    /// Called after the confirmation and before the first step; an error ends the operation.
    std::function<Result<void>()> beforeRun = [] { return Result<void>(); };
};

/// Deploys or destroys a cluster.
class DeployWorkflow : public Workflow
{
public:
    DeployWorkflow(const SitePointer &site, DeployOptions options);

    [[nodiscard]] bool exceedsConfirmation() const override;

    PlannedWorld planned;
    RunOutcome outcome;
    Result<Verification> verification; ///< after a complete run

protected:
    /// Used for the proposal and for the verification. Errors: as makePlan.
    [[nodiscard]] virtual Async<PlannedWorld> plan();

    [[nodiscard]] Async<void> propose() override;
    [[nodiscard]] bool isEmpty() const override;
    [[nodiscard]] Result<void> requireAllowed() const override;
    [[nodiscard]] bool needsConfirmation() const override;
    void markConfirmed() override;
    [[nodiscard]] Async<void> closeInterruptedRun() override;
    [[nodiscard]] Async<bool> run() override;
    [[nodiscard]] Async<void> verify() override;
    void record() override;

    DeployOptions m_options;
};

} // namespace castello
