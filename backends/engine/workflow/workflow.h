// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/workflow/engine.h"

#include <functional>

namespace castello {

/// How a front end shows an operation and asks about it. Every member has a silent default.
struct WorkflowView
{
    /// The workflow has a proposal. It is called again if the proposal has outgrown its
    /// confirmation.
    std::function<void()> showProposal = [] { };
    /// Asks the user; an error ends the operation. Empty = nobody is asked.
    std::function<Result<void>()> confirm {};
    std::function<void(const PlannedWorld &)> runBegins = [](const PlannedWorld &) { };
    RunEventSink onEvent = [](const RunEvent &) { };
    std::function<void(const RunOutcome &)> runEnded = [](const RunOutcome &) { };
    /// Progress and warnings outside a plan.
    std::function<void(const QString &)> say = [](const QString &) { };
    std::function<void()> verifying = [] { };
    std::shared_ptr<RunHold> hold {}; ///< pauses the run of a plan; may be null
};

/// An operation that changes a cluster. A subclass supplies the stages, and holds the proposal and
/// the result for the front end to read.
class Workflow
{
public:
    enum class End { NothingToDo, Incomplete, Complete };

    virtual ~Workflow() = default;
    Q_DISABLE_COPY_MOVE(Workflow)

    /// Locks the sites, observes, plans, checks, confirms, runs, verifies and records. After a
    /// question it observes again, and never does more than was confirmed. The object must outlive
    /// the call. Errors: those of takeJournal, the view and the stages; Conflict if the proposal
    /// exceeds its confirmation.
    [[nodiscard]] Async<End> perform(WorkflowView view, std::stop_token stop);

    /// False while nothing was confirmed.
    [[nodiscard]] virtual bool exceedsConfirmation() const = 0;

protected:
    explicit Workflow(QList<SitePointer> sites);

    /// Observes, plans and checks. It changes nothing in the cluster.
    [[nodiscard]] virtual Async<void> propose() = 0;
    [[nodiscard]] virtual bool isEmpty() const { return false; }
    /// Refuses a proposal that no confirmation can allow.
    [[nodiscard]] virtual Result<void> requireAllowed() const { return {}; }
    [[nodiscard]] virtual bool needsConfirmation() const { return true; }
    /// False if it may run beside another run of the castle.
    [[nodiscard]] virtual bool needsLock() const { return true; }
    virtual void markConfirmed() = 0;
    /// Called in the place of run() when the proposal is empty.
    [[nodiscard]] virtual Async<void> closeInterruptedRun() { co_return {}; }
    /// Returns whether the run was complete.
    [[nodiscard]] virtual Async<bool> run() = 0;
    [[nodiscard]] virtual Async<void> verify() { co_return {}; }
    /// Called when nothing is left to do, also if there was nothing to do.
    virtual void record() { }

    /// Runs a plan in the journal of its site, and reports to the view. Errors: as carryOut.
    [[nodiscard]] Async<RunOutcome> runInJournal(PlannedWorld planned);
    [[nodiscard]] std::shared_ptr<Journal> journalOf(const Site &site) const;
    /// Records for the preview what the site has deployed, or that it has nothing.
    void recordDeployed(const Site &site, Plan::Purpose purpose) const;

    QList<SitePointer> m_sites;
    WorkflowView m_view;
    std::stop_token m_stop;

private:
    QHash<QString, std::shared_ptr<Journal>> m_journals; ///< by Site::stateFolder
};

} // namespace castello
