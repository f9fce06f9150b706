// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/verify.h"

#include "backends/engine/core/site.h"
#include "model/base/text.h"

#include <algorithm>
#include <array>

namespace castello {

namespace {

QString objectionTo(const Verification &found, Plan::Purpose purpose)
{
    if (!found.leftovers.isEmpty()) {
        return Text::tr("the machines were destroyed, but the cluster's resources that are listed "
                        "above still exist.")
            + u' ' + found.advice;
    }
    if (!found.now.plan.hasChanges()) {
        return {};
    }
    return purpose == Plan::Purpose::Deploy
        ? Text::tr("the run finished, but the cluster does not match the castle; see the plan "
                   "above and deploy again")
        : Text::tr("the run finished, but resources of the cluster exist again; see the plan above "
                   "and destroy again");
}

/// A machine that somebody moved since is still the same one; a new one goes where it was said.
bool isAtAgreedPlace(const Step &step, const Step &agreed)
{
    const bool mayMove
        = step.machine && step.host && agreed.host && step.kind != StepKind::CreateVm;
    return mayMove ? step.host->provider == agreed.host->provider : step.host == agreed.host;
}

} // namespace

Async<Verification> verifyRun(PlannedWorld now, Plan done, std::stop_token stop)
{
    Verification found;
    found.now = now;
    for (const auto &provider : now.cluster->site->providers) {
        CASTELLO_CO_TRY(left, provider->findLeftovers(done, stop));
        found.leftovers += left.things;
        found.advice = left.advice.isEmpty() ? found.advice : left.advice;
    }
    found.objection = objectionTo(found, done.purpose);
    co_return found;
}

/// Whether a machine comes to the same values, as far as both plans tell.
static bool leadsToTheSame(const MachineChange &change, const Plan &agreed)
{
    const auto known = std::ranges::find(agreed.machines, change.id, &MachineChange::id);
    return known != agreed.machines.cend()
        && std::ranges::all_of(change.attributes, [&known](const AttributeChange &attribute) {
               const auto same = std::ranges::find(
                   known->attributes, attribute.attribute, &AttributeChange::attribute);
               return same == known->attributes.cend() || same->after == attribute.after;
           });
}

bool staysWithin(const Plan &plan, const Plan &agreed)
{
    const auto isAgreed
        = [&agreed](const MachineChange &change) { return leadsToTheSame(change, agreed); };
    return plan.purpose == agreed.purpose && plan.castle == agreed.castle
        && std::ranges::all_of(plan.machines, isAgreed)
        && (!plan.conflictWinner
            || std::ranges::all_of(plan.conflicts,
                [&agreed](const GitConflict &it) { return agreed.conflicts.contains(it); }))
        && std::ranges::all_of(plan.lostVolumes(),
            [lost = agreed.lostVolumes()](const QString &volume) { return lost.contains(volume); })
        && std::ranges::all_of(plan.steps, [&agreed](const Step &step) {
               if ((rowOf(step.kind).traits & Safeguard) != 0) {
                   return true;
               }
               const Step *known = agreed.findStep(step.id);
               return known != nullptr && known->machine == step.machine
                   && isAtAgreedPlace(step, *known)
                   && (known->vm == step.vm || known->vm.isEmpty() /* assigned since */);
           });
}

} // namespace castello
