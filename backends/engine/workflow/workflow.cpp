// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/workflow.h"

#include "backends/engine/core/site.h"
#include "backends/engine/workflow/cloudcosts.h"
#include "backends/engine/workflow/deployedsnapshot.h"
#include "model/base/text.h"

#include <QScopeGuard>

namespace castello {

Workflow::Workflow(QList<SitePointer> sites)
    : m_sites(std::move(sites))
{ }

Async<Workflow::End> Workflow::perform(WorkflowView view, std::stop_token stop)
{
    m_view = std::move(view);
    m_stop = std::move(stop);
    const auto unlock = qScopeGuard([this] { m_journals.clear(); });
    for (const SitePointer &site : needsLock() ? m_sites : QList<SitePointer>()) {
        const auto journal = takeJournal(*site);
        if (!journal) {
            co_return std::unexpected(journal.error());
        }
        m_journals.insert(site->stateFolder, *journal);
    }
    CASTELLO_CO_CHECK(propose());
    m_view.showProposal();
    Result<void> mayRun = requireAllowed();
    if (mayRun && m_view.confirm && !isEmpty() && needsConfirmation()) {
        if (const auto answer = m_view.confirm(); !answer) {
            co_return std::unexpected(answer.error());
        }
        markConfirmed();
        CASTELLO_CO_CHECK(propose()); // the question may have been open for hours
        if (exceedsConfirmation()) {
            m_view.showProposal();
        }
        mayRun = requireAllowed();
    }
    if (exceedsConfirmation()) {
        co_return failure(ErrorCode::Conflict,
            Text::tr(
                "the castle or the cluster has changed since the plan was made, and more changes "
                "are now needed; nothing was done. Plan again and review the new plan"));
    }
    if (!mayRun) {
        co_return std::unexpected(mayRun.error());
    }
    if (isEmpty()) {
        CASTELLO_CO_CHECK(closeInterruptedRun());
        record();
        co_return End::NothingToDo;
    }
    CASTELLO_CO_TRY(isComplete, run());
    if (!isComplete) {
        co_return End::Incomplete;
    }
    m_view.verifying();
    CASTELLO_CO_CHECK(verify());
    record();
    co_return End::Complete;
}

Async<RunOutcome> Workflow::runInJournal(PlannedWorld planned)
{
    if (const auto recorded = recordBeforeRun(planned); !recorded) {
        co_return std::unexpected(recorded.error());
    }
    m_view.runBegins(planned);
    CASTELLO_CO_TRY(outcome,
        carryOut(planned.cluster,
            journalOf(*planned.cluster->site),
            planned.plan,
            m_view.onEvent,
            m_stop,
            m_view.hold));
    m_view.runEnded(outcome);
    if (const QString review = co_await reviewAfterRun(planned, outcome.isComplete(), m_stop);
        !review.isEmpty()) {
        m_view.say(review);
    }
    co_return outcome;
}

std::shared_ptr<Journal> Workflow::journalOf(const Site &site) const
{
    return m_journals.value(site.stateFolder);
}

void Workflow::recordDeployed(const Site &site, Plan::Purpose purpose) const
{
    if (purpose == Plan::Purpose::Destroy) {
        removeDeployedSnapshot(site.stateFolder);
    } else if (site.preview) {
        if (const auto written = writeDeployedSnapshot(site.stateFolder, site.preview());
            !written) {
            m_view.say(written.error().toString());
        }
    }
}

} // namespace castello
