// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/tofusteps.h"

#include "model/base/text.h"
#include "model/generate/tofu/tofuproject.h"

namespace castello {

using namespace Qt::StringLiterals;

void addTofuRenewal(PlanDraft &draft)
{
    const auto &repository = draft.castle.gitops.infrastructure;
    if (repository && repository->hasTofu && obstacleToTofu(draft.castle).isEmpty()
        && (draft.plan.hasChanges() || !draft.world.isTofuCurrent)) {
        draft.add(makeStep(StepKind::RenewTofu, draft.castle.name), lastSteps(draft.plan));
    }
}

void addTofuNotes(PlanDraft &draft)
{
    QStringList going;
    QStringList changing;
    for (const auto &[machine, vm] : std::as_const(draft.ownership.ours).asKeyValueRange()) {
        if (!isMadeByTofu(vm)) {
            continue;
        }
        if (!draft.isWanted(machine)) {
            going.append(vm.name);
        } else if (draft.touches(machine)) {
            changing.append(vm.name);
        }
    }
    going.sort();
    changing.sort();
    if (!going.isEmpty() && draft.plan.purpose == Plan::Purpose::Deploy) {
        draft.plan.notes.append(
            Text::tr("this plan destroys machines that OpenTofu created and that are not in the "
                     "castle: %1. To keep them, set the same machine count in the castle")
                .arg(going.join(", "_L1)));
    } else if (!going.isEmpty() || !changing.isEmpty()) {
        draft.plan.notes.append(Text::tr("OpenTofu created %1; the changes that this plan makes to "
                                         "those machines will appear in the next OpenTofu plan")
                .arg((going + changing).join(", "_L1)));
    }
}

} // namespace castello
