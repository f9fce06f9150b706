// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/generateflux.h"
#include "model/plan/plandraft.h"
#include "model/plan/planner.h"
#include "model/plan/plannotes.h"
#include "model/plan/providerplanner.h"
#include "model/plan/removalsteps.h"
#include "model/plan/tofusteps.h"
#include "model/plan/volumesteps.h"

#include <QCoreApplication>

namespace castello {

namespace {

/// What Let's Encrypt issued is worth keeping: it gives the same names a few a week and no more.
/// Returns the step that keeps it, which the machines wait for; none where nobody could answer.
QList<StepId> keepCertificates(PlanDraft &draft)
{
    const bool mayHaveSome = draft.castle.components.certManager && hasFlux(draft.castle)
        && draft.world.isKubernetesReachable && !draft.unwanted().isEmpty();
    return mayHaveSome
        ? QList {draft.add(makeStep(StepKind::KeepCertificates, draft.castle.name), {})}
        : QList<StepId>();
}

} // namespace

Result<Plan> planDestroy(const Castle &castle, const ObservedWorld &world)
{
    PlanDraft draft(castle, world, Plan::Purpose::Destroy);
    draft.wanted.clear(); // what stands on the VMs decides, not the drawing
    if (auto checked = requireOwnName(draft); !checked) {
        return std::unexpected(std::move(checked).error());
    }
    const QString reason
        = QCoreApplication::translate("castello::Planner", "the cluster is destroyed");
    const QList<StepId> kept = addLastBackup(draft, keepCertificates(draft));
    QList<StepId> gone;
    for (const MachineId &machine : draft.unwanted()) {
        addStopAndDestroy(draft, machine, removalSubject(draft, machine), kept);
        draft.plan.machines.append(deletionOf(draft, machine, reason));
        gone.append(stepId(StepKind::DestroyVm, removalSubject(draft, machine)));
    }
    for (const auto &[key, provider] : castle.providers.asKeyValueRange()) {
        kindOf(provider).planner.addEnd(draft, key, gone);
    }
    if (const auto hidden = findHiddenVm(draft); hidden && draft.plan.steps.isEmpty()) {
        return failure(ErrorCode::Unreachable,
            QCoreApplication::translate("castello::Planner",
                "VM %1 on %2 may belong to this castle, but could not be read, so it is not "
                "destroyed; check that its host responds, then destroy again")
                .arg(hidden->id)
                .arg(hidden->host.toString()),
            hidden->trouble);
    }
    addTofuRenewal(draft);
    addTofuNotes(draft);
    addResourceNotes(draft);
    addOwnershipNotes(draft);
    addLossNotes(draft);
    if (auto checked = checkPlan(draft.plan); !checked) {
        return std::unexpected(std::move(checked).error());
    }
    return std::move(draft.plan);
}

} // namespace castello
