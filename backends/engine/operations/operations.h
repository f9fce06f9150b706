// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/health/lookout.h"
#include "backends/engine/workflow/workflow.h"

/// What a person does to something that lives, without changing the castle: told first, done after.
namespace castello {

struct Operation
{
    enum class Kind {
        Restart,
        Cordon,
        Uncordon,
        Drain,
        Scale,
        OutOfService,
        Restore,
        AttachVolume,
        DeleteVolume
    };
    Kind kind = Kind::Restart;
    /// A machine; of Restart and Scale also a workload, as findWorkload knows it; of Restore a
    /// claim; of AttachVolume and DeleteVolume a volume that is left behind.
    QString target;
    int replicas = 0; ///< of Scale
    QString when {}; ///< of Restore, as proposeTakeBack
    bool isHostOff = false; ///< a person vouches for OperationPlan::unprovenHost
    QString claim {}; ///< of AttachVolume: the PVC that gets the volume
};

/// What an operation would do; all translated.
struct OperationPlan
{
    QString title;
    QStringList steps;
    QStringList consequences;
    /// Nobody can tell whether it runs: nothing is done unless a person has seen that it has no
    /// power.
    QString unprovenHost {};

    friend bool operator==(const OperationPlan &, const OperationPlan &) = default;
};

/// Changes nothing. Errors: those of inspect, findWorkload and planRestart; InvalidInput for what
/// cannot be done to such a thing.
[[nodiscard]] Async<OperationPlan> planOperation(
    SitePointer site, Operation operation, std::stop_token stop);

struct PreparedOperation;

/// Performs an operation and notes it among the events. One that was stopped is finished by doing
/// it again.
class OperationWorkflow : public Workflow
{
public:
    /// `confirmed`: what the user has already seen and accepted.
    OperationWorkflow(
        const SitePointer &site, Operation operation, std::optional<OperationPlan> confirmed = {});

    [[nodiscard]] bool exceedsConfirmation() const override;

    OperationPlan told;

protected:
    [[nodiscard]] Async<void> propose() override;
    [[nodiscard]] Result<void> requireAllowed() const override;
    /// A deploy may be waiting for the node to be uncordoned.
    [[nodiscard]] bool needsLock() const override
    {
        return m_operation.kind != Operation::Kind::Uncordon;
    }
    void markConfirmed() override { m_confirmed = told; }
    [[nodiscard]] Async<bool> run() override;

private:
    Operation m_operation;
    std::optional<OperationPlan> m_confirmed;
    std::shared_ptr<PreparedOperation> m_prepared;
};

/// Runs that workflow for a plan that was confirmed earlier. `say` is told the progress.
[[nodiscard]] Async<void> performOperation(SitePointer site,
    Operation operation,
    OperationPlan agreed,
    std::function<void(const QString &)> say,
    std::stop_token stop);

} // namespace castello
