// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0

#include "backends/engine/preflight/vmchecks.h"

#include "backends/providers/provider.h"
#include "backends/run/history.h"
#include "model/base/text.h"
#include "model/plan/plandraft.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool mayHaveCreatedVms(const Site &site)
{
    const QList<RunRecord> runs = readLatestRuns(site.stateFolder, 1);
    return !runs.isEmpty()
        && !(runs.first().purpose == Plan::Purpose::Destroy
            && runs.first().outcome == RunRecord::Outcome::Complete);
}

} // namespace

QList<Diagnostic> findProtectedVms(const Cluster &cluster, const Plan &plan)
{
    QList<Diagnostic> findings;
    for (const Step &step : plan.steps) {
        if (step.kind == StepKind::DestroyVm && cluster.vms.value(*step.machine).isProtected) {
            findings.append({Severity::Error,
                u"preflight-protection"_s,
                u"providers."_s + step.host->provider,
                {},
                Text::tr("VM %1 (%2) has the option Protection, so it cannot be destroyed")
                    .arg(step.vm, step.subject),
                Text::tr("to destroy it, turn Protection off in the VM's options on %1")
                    .arg(step.host->toString()),
                {}});
        }
    }
    return findings;
}

Async<QStringList> describeHiddenMachines(ClusterPointer cluster, std::stop_token stop)
{
    QList<Machine> missing = cluster->machines;
    missing.removeIf([&cluster](const Machine &it) {
        return it.preferredId.isEmpty() || cluster->vms.contains(it.id)
            || cluster->ownership.unfinished.contains(it.id);
    });
    QStringList notes;
    if (missing.isEmpty() || !mayHaveCreatedVms(*cluster->site)) {
        co_return notes;
    }
    for (const Machine &machine : std::as_const(missing)) {
        const auto provider = cluster->providerOf(machine.host);
        const QList<Step> creation {makeVmStep(
            StepKind::CreateVm, machine.name, machine.id, {machine.host, machine.preferredId})};
        CASTELLO_CO_TRY(hidden, provider->findHidden(creation, stop));
        if (!hidden.isEmpty()) {
            notes.append(
                Text::tr("VM %1 exists, but the API token cannot see it. It may be the machine %2, "
                         "and still have that machine's address and data. If so, %3")
                    .arg(machine.preferredId, machine.name, provider->adviceOnUnseenVm()));
        }
    }
    co_return notes;
}

} // namespace castello
