// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/site.h"
#include "backends/engine/workflow/engine.h"
#include "backends/providers/proxmox/proxmoxcluster.h"
#include "tests/backends/lab/core/labbench.h"
#include "tests/support/labtransport.h"

/// The Proxmox part of a deploy or a destroy in virtual time: the real engine, runner and journal
/// on the lab's core.

namespace castello::test {

/// The castle's token in the lab.
[[nodiscard]] lab::Identity stageToken();

/// The sample castle with so many machines, spread over these hosts.
[[nodiscard]] Castle stageCastle(
    int controlPlanes, int workers, const QStringList &hosts = {QStringLiteral("pve1")});

/// One more host, with the same of everything as the first.
void addHost(LabBench &bench, const QString &name);

/// Puts the castle's image where a deploy looks for it, on every host, as a disk and as an ISO.
void provideImage(LabBench &bench, const Castle &castle);

/// A template of that name on every host, and the castle clones it.
void provideTemplates(LabBench &bench, Castle &castle, const QString &name);

/// A site of the castle whose journal lies in `folder` and whose requests go over `wire`.
[[nodiscard]] std::shared_ptr<Site> openStage(
    LabBench &bench, const Castle &castle, const QString &folder, LabTransport::Wire wire);

/// Its Proxmox VE.
[[nodiscard]] ProxmoxPointer homeOf(const Site &site);

/// The part of a plan that Proxmox does. Of ApplyConfig that is the note on the VM; the rest needs
/// machines that run.
[[nodiscard]] Plan onlyVms(Plan plan);

/// What a run came to, as a person hears of it.
struct StageRun
{
    QStringList words; ///< everything that was said: notes, what steps came to, errors
    std::optional<Error> error; ///< why there was no run at all
    RunOutcome outcome;

    [[nodiscard]] bool isComplete() const
    {
        return !error && outcome.failed == 0 && outcome.blocked == 0 && outcome.remaining == 0;
    }
};

/// Plans and runs. Nothing = it waits for ever.
[[nodiscard]] std::optional<StageRun> runOnStage(
    LabBench &bench, const SitePointer &site, Plan::Purpose purpose, std::stop_token stop = {});

/// Takes back what was noted of the machines' configs: a deploy that finds machines with a config
/// wants the secrets, which there are none of here.
void forgetConfigs(LabBench &bench);

} // namespace castello::test
