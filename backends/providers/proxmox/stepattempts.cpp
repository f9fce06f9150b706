// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/stepattempts.h"

#include "backends/providers/proxmox/api/proxmoxerror.h"
#include "backends/providers/proxmox/vmplaces.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello {

namespace {

using namespace std::chrono_literals;

/// Who waits in Proxmox itself does so for ten seconds; a backup or a copy holds a lock for
/// minutes.
constexpr int kAttempts = 6;
constexpr Backoff kPause {4s, 60s, 2.0};

/// Up to as long again, differently for each step: those that met at a lock shall not meet again.
std::chrono::milliseconds pauseAfter(int attempt, const Step &step)
{
    const std::chrono::milliseconds pause = kPause.after(attempt);
    // The attempt is not qHash's seed: with a seed other than zero, the hash differs per process.
    return pause + pause * (qHash(step.id.repeated(attempt + 1)) % 1000) / 1000;
}

bool makesOrDestroys(const Step &step)
{
    return step.kind == StepKind::CreateVm || step.kind == StepKind::DestroyVm;
}

/// The error, and what a person finds in the VM's place.
Async<QString> explainRemains(
    ProxmoxPointer cluster, StepOrder step, Error error, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    const auto isFree = co_await proxmox->isVmidFree(vmidOf(step), stop);
    if (!isFree || *isFree) {
        co_return std::unexpected(std::move(error));
    }
    const auto vm = co_await proxmox->readVm(*step.host, vmidOf(step), stop);
    const bool isHidden = !vm && vm.error().code == ErrorCode::PermissionDenied;
    const bool isLocked = vm && *vm && !(*vm)->lock.isEmpty();
    if (isHidden || isLocked) {
        error.message += QLatin1Char(' ')
            + Text::tr(
                "There is a VM %1 on %2, %3. Unless its task is still running, it is a leftover: "
                "ask an administrator to run qm unlock %1 and qm destroy %1 on that host.")
                  .arg(step.vm)
                  .arg(step.host->host,
                      isHidden ? Text::tr("which the token cannot see")
                               : Text::tr("locked by Proxmox (%1)").arg((*vm)->lock));
    }
    co_return std::unexpected(std::move(error));
}

Async<QString> describeLock(ProxmoxPointer cluster, StepOrder step, std::stop_token stop)
{
    const QStringList hosts {step.host.value_or(HostRef()).host};
    const auto tasks
        = (co_await cluster->client->runningTasks(hosts, stop)).value_or(QList<ObservedTask>());
    const auto holder = std::ranges::find(tasks, step.vm, &ObservedTask::subject);
    co_return holder == tasks.cend() || step.vm.isEmpty()
        ? Text::tr("waiting for a Proxmox lock held by another operation")
        : Text::tr("waiting for a Proxmox lock held by a task that %1", "%1: shuts VM 420 down")
              .arg(holder->text);
}

} // namespace

Async<QString> attemptStep(StepFunction function,
    ProxmoxPointer cluster,
    StepOrder step,
    StepNotes *context,
    std::stop_token stop)
{
    const auto end = cluster->clock->now() + step.deadline * 3 / 4; // so that it can be said why
    const bool hasVm = !step.vm.isEmpty() && step.host;
    if (step.kind == StepKind::CreateVm) {
        cluster->foundOn.remove(vmidOf(step)); // that was its predecessor
    } else if (hasVm) { // an earlier step may have gone after it
        step.host = cluster->foundOn.value(vmidOf(step), *step.host);
    }
    for (int attempt = 0, moves = 0;; ++attempt) {
        auto result = co_await function(cluster, step, context, stop);
        if (!result && hasVm && moves < kMoves
            && (mayBeElsewhere(result.error()) || saysOnItsWay(result.error()))) {
            const VmRef vm {*step.host, step.vm};
            CASTELLO_CO_TRY(host, goAfterVm(cluster, vm, result.error(), end, context, stop));
            if (host) {
                cluster->foundOn.insert(vmidOf(step), *host);
                step.host = *host;
                ++moves;
                --attempt;
                continue;
            }
        }
        if (!result && makesOrDestroys(step) && result.error().code == ErrorCode::UnknownOutcome) {
            auto explained = co_await explainRemains(cluster, step, result.error(), stop);
            co_return explained;
        }
        const bool wasLocked = !result && isLockTimeout(result.error());
        const bool wasLate = !result && attempt == 0 && wasOvertaken(result.error());
        if ((!wasLocked && !wasLate) || attempt + 1 == kAttempts) {
            co_return result;
        }
        if (wasLocked) {
            CASTELLO_CO_TRY(lock, describeLock(cluster, step, stop));
            context->report(lock);
        } else {
            context->report(Text::tr("waiting to check VM %1 again").arg(step.vm));
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(pauseAfter(attempt, step), stop));
    }
}

} // namespace castello
