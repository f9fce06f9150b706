// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/support/says.h"

namespace castello::test {

/// One control plane (VM 400) and two workers (420, 421) on `pve`, and an empty host `pve2`. No
/// Flux.
inline Castle smallCluster()
{
    Castle castle = CastleBuilder().controlPlanes(1).workers(2).withoutLonghorn().castle();
    castle.gitops = {};
    hostsOf(castle.providers.first()) = {QStringLiteral("pve2")};
    return castle;
}

/// Why the planner or the preflight refuses a deploy; empty if neither does.
inline QString deployRefusal(Stage &stage)
{
    const auto planned = finish(stage, makePlan(stage.open(), Plan::Purpose::Deploy, {}));
    return planned ? QString() : planned.error().toString();
}

inline lab::Vm &labVm(Stage &stage, int vmid)
{
    return stage.universe.world.vms.at(vmid);
}

inline QStringList subjectsOf(const Plan &plan, StepKind kind)
{
    QStringList subjects;
    for (const Step &step : plan.steps) {
        if (step.kind == kind) {
            subjects.append(step.subject);
        }
    }
    return subjects;
}

/// Deploys, and returns what went wrong or what is left to do.
inline QString deployCompletely(Stage &stage)
{
    const QString failure = deployFailure(stage);
    return failure.isEmpty() ? planOf(stage).steps.value(0).id : failure;
}

} // namespace castello::test
