// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/etcdmembers.h"

#include "model/base/text.h"
#include "model/plan/drift.h"
#include "model/plan/removalsteps.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Whether some VM of ours, wanted or not, bears the name, or shall.
bool hasMachine(const PlanDraft &draft, const QString &name)
{
    const auto isIt
        = [&](const MachineId &machine) { return recordedName(draft, machine) == name; };
    return std::ranges::contains(draft.wanted, name, &Machine::name)
        || std::ranges::any_of(draft.ownership.ours.keys(), isIt)
        || std::ranges::any_of(draft.ownership.unfinished.keys(), isIt);
}

} // namespace

Result<void> checkQuorum(const PlanDraft &draft)
{
    int members = 0;
    int answering = 0;
    for (const auto &[machine, seen] : draft.world.machines.asKeyValueRange()) {
        members += seen.isEtcdMember;
        answering += seen.isEtcdMember && draft.answers(machine);
    }
    for (const MachineId &machine : controlPlanesToRemove(draft)) {
        if (!mayHoldData(draft, *draft.findVm(machine))) {
            continue;
        }
        const QString name = recordedName(draft, machine);
        if (!draft.world.isBootstrapped) {
            return failure(ErrorCode::Conflict,
                Text::tr("etcd does not respond, so control plane %1 cannot be removed from it; "
                         "start the control planes first, or destroy the cluster")
                    .arg(name));
        }
        if (!draft.isEtcdMember(machine)) {
            continue;
        }
        if (members == 1) {
            return failure(ErrorCode::Conflict,
                Text::tr("%1 is the last member of etcd: without it the cluster is lost. Keep it "
                         "and deploy so that other control planes join etcd, then remove it")
                    .arg(name));
        }
        const bool canAgree = answering > members / 2;
        members -= 1;
        answering -= draft.answers(machine);
        if (!canAgree || answering < 1 || answering <= members / 2) {
            return failure(ErrorCode::Conflict,
                Text::tr(
                    "without control plane %1, only %2 of %3 etcd members would respond, which is "
                    "not a quorum; start the other control planes first, or destroy the cluster")
                    .arg(name)
                    .arg(answering)
                    .arg(members));
        }
    }
    return {};
}

StepId addDeadEtcdMembers(PlanDraft &draft)
{
    StepId previous;
    for (const QString &name : draft.world.etcdMembers) {
        const auto machine = machineNamed(draft, name);
        const bool isAlive = machine
            && draft.world.machines.value(*machine).stage == ObservedMachine::Stage::Running;
        if (!machine || isAlive || hasMachine(draft, name)) {
            continue;
        }
        Step step = makeStep(StepKind::LeaveEtcd, name);
        step.machine = *machine;
        step.locks = {u"etcd"_s};
        previous = draft.add(std::move(step), {previous});
        draft.plan.notes.append(
            Text::tr("the etcd member %1 no longer has a machine and is removed from etcd, where "
                     "it would count as a failed member")
                .arg(name));
    }
    return previous;
}

void addEtcdSnapshot(PlanDraft &draft)
{
    QList<StepId> leaving;
    for (const Step &step : std::as_const(draft.plan.steps)) {
        if (step.kind == StepKind::LeaveEtcd) {
            leaving.append(step.id);
        }
    }
    if (leaving.isEmpty()) {
        return;
    }
    Step step = makeStep(StepKind::SnapshotEtcd, draft.castle.name);
    step.locks = {u"etcd"_s};
    const StepId snapshot = draft.add(std::move(step), {});
    for (const StepId &leaves : std::as_const(leaving)) {
        draft.addOrder(snapshot, leaves);
    }
}

Note lostMajorityNote(const QString &holder, const CommandScope &scope)
{
    return {
        Text::tr("too few etcd members respond for a quorum, and %1 has the cluster's data, so no "
                 "new cluster is bootstrapped. If the other control planes still exist, start them")
            .arg(holder),
        {Text::tr("If the other control planes are lost for good, recover etcd from the remaining "
                  "one's data"),
            SuggestedCommand {Suggestion::Recover, scope}}};
}

} // namespace castello
