// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/deployworkflow.h"

#include "backends/engine/core/lease.h"
#include "backends/engine/core/site.h"
#include "model/plan/volumesteps.h"

#include <algorithm>

namespace castello {

DeployWorkflow::DeployWorkflow(const SitePointer &site, DeployOptions options)
    : Workflow({site})
    , m_options(std::move(options))
{ }

bool DeployWorkflow::exceedsConfirmation() const
{
    return m_options.confirmed && planned.cluster
        && !staysWithin(planned.plan, *m_options.confirmed);
}

Async<PlannedWorld> DeployWorkflow::plan()
{
    return makePlan(m_sites.first(), m_options.purpose, m_stop);
}

Async<void> DeployWorkflow::propose()
{
    CASTELLO_CO_TRY(made, plan());
    planned = made;
    if (m_options.isWithoutData) {
        planned.plan = withoutData(planned.plan);
    }
    planned.plan.allowsDataLoss = m_options.allowsDataLoss;
    co_return {};
}

bool DeployWorkflow::isEmpty() const
{
    return planned.plan.isEmpty() && !m_options.runsEmptyPlan;
}

Result<void> DeployWorkflow::requireAllowed() const
{
    return requireUnprotected(planned.cluster->castle, planned.plan)
        .and_then([this] { return requireAcceptedLosses(planned.plan); })
        .and_then([this] { return m_options.check(planned.plan); });
}

bool DeployWorkflow::needsConfirmation() const
{
    return !m_options.confirmed && !planned.plan.onlyListsVolumes();
}

void DeployWorkflow::markConfirmed()
{
    m_options.confirmed = planned.plan;
}

// A run that was killed after its last change has left its journal open, or its lease on a VM.
Async<void> DeployWorkflow::closeInterruptedRun()
{
    const Cluster &cluster = *planned.cluster;
    const auto isLeased = [](const ObservedVm &vm) { return vm.claim && vm.claim->lease; };
    const bool isOpen = Journal::unfinishedPurpose(cluster.site->stateFolder) == m_options.purpose
        || std::ranges::any_of(cluster.vms, isLeased);
    if (isOpen && !othersLease(cluster, cluster.world.vms)) {
        CASTELLO_CO_CHECK(carryOut(
            planned.cluster, journalOf(*cluster.site), planned.plan, m_view.onEvent, m_stop));
    }
    co_return {};
}

Async<bool> DeployWorkflow::run()
{
    if (const auto prepared = m_options.beforeRun(); !prepared) {
        co_return std::unexpected(prepared.error());
    }
    CASTELLO_CO_TRY(ran, runInJournal(planned));
    outcome = ran;
    co_return outcome.isComplete();
}

Async<void> DeployWorkflow::verify()
{
    m_sites = {planned.cluster->site}; // it has the versions that the run took from Git
    if (const auto now = co_await plan()) {
        verification = co_await verifyRun(*now, planned.plan, m_stop);
    } else {
        verification = std::unexpected(now.error());
    }
    if (!verification || !verification->isGood()) {
        (void)journalOf(*m_sites.first())->noteUnverified(); // the user is told in any case
    }
    co_return {};
}

void DeployWorkflow::record()
{
    recordDeployed(*m_sites.first(), m_options.purpose);
}

} // namespace castello
