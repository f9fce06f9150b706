// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/steps/proxmoxtasks.h"

#include "backends/providers/proxmox/api/proxmoxpower.h"
#include "backends/providers/proxmox/steps/facts.h"
#include "backends/providers/proxmox/steps/stepvm.h"
#include "model/base/text.h"

#include <QCoreApplication>

#include <algorithm>

namespace castello::proxmox {

namespace {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// How long a machine may take to shut down before the plug is pulled. Talos first clears it of
/// pods, for five minutes where a disruption budget holds them, and then lets the rest end.
/// Source: Talos v1.9 to v1.14 machined, Sequencer.Shutdown; pkg/kubernetes DrainTimeout.
constexpr std::chrono::seconds kShutdownPatience = 8min;
/// Until a VM is seen to be as it was asked for when the answer was lost.
constexpr std::chrono::seconds kLookPatience = 40s;
/// The HA manager may forget what it is asked for while it is still at something else.
constexpr int kRequests = 3;
constexpr std::chrono::seconds kHaTurn = 10s; ///< until the HA manager has looked around

/// Waits for shutdowns of the VM that hold its lock, for longer than a lock is waited for.
Async<void> awaitShutdown(ProxmoxPointer cluster, StepOrder step, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    CASTELLO_CO_TRY(tasks, proxmox->runningTaskIds(*step.host, stop));
    for (const Upid &task : std::as_const(tasks)) {
        if (task.type == "qmshutdown"_L1 && task.id == step.vm) {
            const auto ended
                = co_await proxmox->await(task, cluster->clock, step.deadline, {}, stop);
            if (!ended && ended.error().code == ErrorCode::Cancelled) {
                co_return std::unexpected(ended.error());
            }
        }
    }
    co_return {};
}

/// Also while a shutdown is under way. Under HA nothing can be overruled: the manager stops the VM
/// when the shutdown has ended. Source: qemu-server 9.2 PVE::API2::Qemu vm_stop.
Async<Upid> pullPlug(ProxmoxPointer cluster, StepOrder step, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    auto how = ProxmoxClient::Stop::Plain;
    if (cluster->capabilities().canOverruleShutdown()) {
        CASTELLO_CO_TRY(power, proxmox->power(*step.host, vmidOf(step), stop));
        how = power.isUnderHa ? how : ProxmoxClient::Stop::OverruleShutdown;
    } else {
        CASTELLO_CO_CHECK(awaitShutdown(cluster, step, stop));
    }
    auto begun = co_await proxmox->stopVm(*step.host, vmidOf(step), how, stop);
    co_return begun;
}

Async<Upid> requestSwitch(ProxmoxPointer cluster, StepOrder step, Switch how, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    switch (how) {
    case Switch::Start:
        return proxmox->startVm(*step.host, vmidOf(step), std::move(stop));
    case Switch::ShutDown:
        return proxmox->shutDownVm(*step.host, vmidOf(step), kShutdownPatience, std::move(stop));
    case Switch::Stop:
        break;
    }
    return pullPlug(std::move(cluster), std::move(step), std::move(stop));
}

/// The HA manager starts a VM in a task of its own. Empty if none failed in the last day.
Async<QString> lastFailedStart(ProxmoxPointer cluster, StepOrder step, std::stop_token stop)
{
    const QDateTime now = cluster->time ? cluster->time() : QDateTime::currentDateTimeUtc();
    const QList<HostRef> hosts {*step.host};
    auto tasks = (co_await cluster->client->endedTasks(hosts, now.addDays(-1), stop))
                     .value_or(QList<EndedTask>());
    tasks.removeIf(
        [&step](const EndedTask &it) { return it.subject != step.vm || it.type != u"qmstart"; });
    co_return tasks.isEmpty() ? QString()
                              : std::ranges::max(tasks, {}, &EndedTask::startedAt).failure;
}

std::unexpected<Error> leftByHa(const StepOrder &step, const VmPower &power)
{
    return failure(ErrorCode::Conflict,
        power.hasHaGivenUp()
            ? Text::tr(
                  "Proxmox's HA manager has put VM %1 in the error state and will not start or "
                  "stop it. Ask an administrator to find the cause (Datacenter, HA) and to run "
                  "“ha-manager set vm:%1 --state disabled” on a Proxmox host; then run this again")
                  .arg(step.vm)
            : Text::tr(
                  "Proxmox's HA manager does not act on requests for VM %1. Check under "
                  "Datacenter, HA that the HA manager is active and armed, then run this again")
                  .arg(step.vm),
        power.haState);
}

} // namespace

Async<TaskOutcome> followTask(ProxmoxPointer cluster,
    StepOrder step,
    QString key,
    Upid task,
    StepNotes *context,
    std::stop_token stop)
{
    const TaskFact fact {step.host->provider, task};
    if (const auto recorded = context->record(key, fact.toString()); !recorded) {
        co_return std::unexpected(recorded.error());
    }
    const TaskProgress progress = [context](const QStringList &lines) { context->relay(lines); };
    CASTELLO_CO_TRY(
        outcome, cluster->client->await(task, cluster->clock, step.deadline, progress, stop));
    for (const QString &warning : std::as_const(outcome.warnings)) {
        context->warn(warning);
    }
    co_return outcome;
}

Async<void> awaitEarlierTask(
    ProxmoxPointer cluster, StepOrder step, QString key, StepNotes *context, std::stop_token stop)
{
    const auto text = context->recorded(key);
    if (!text) {
        co_return {};
    }
    const auto fact = TaskFact::parse(*text);
    if (!fact) {
        co_return {};
    }
    context->report(QCoreApplication::translate(
        "castello::VmSteps", "waiting for the task of an interrupted run to finish"));
    const auto outcome
        = co_await cluster->client->await(fact->task, cluster->clock, step.deadline, {}, stop);
    if (!outcome && outcome.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(outcome.error());
    }
    co_return {};
}

Async<void> switchVm(
    ProxmoxPointer cluster, StepOrder step, Switch how, StepNotes *context, std::stop_token stop)
{
    const bool isStart = how == Switch::Start;
    const VmCondition isDone = [isStart](const std::optional<ObservedVm> &vm, const Machine *) {
        return (vm && vm->isRunning) == isStart;
    };
    const auto patience
        = how == Switch::ShutDown ? kShutdownPatience + kLookPatience : kLookPatience;
    for (int request = 1;; ++request) {
        const auto begun = co_await requestSwitch(cluster, step, how, stop);
        const auto done
            = co_await followOrLook(cluster, step, begun, isDone, context, stop, patience);
        const bool isUpToHa = begun && isHaRequest(*begun);
        if (!done && !isUpToHa) {
            co_return std::unexpected(done.error());
        }
        if (begun && !isUpToHa) { // Proxmox has done it itself
            co_return {};
        }
        if (!done) { // it had given the VM up; somebody may have told it to go on right now
            CASTELLO_CO_CHECK(cluster->clock->sleepFor(kHaTurn, stop));
        }
        CASTELLO_CO_TRY(power, cluster->client->power(*step.host, vmidOf(step), stop));
        if (isStart ? power.staysOn() : power.staysOff()) {
            co_return {};
        }
        if (power.hasHaGivenUp() || (done && request == kRequests)) {
            Error error = leftByHa(step, power).error();
            CASTELLO_CO_TRY(reason, lastFailedStart(cluster, step, stop));
            error.detail += reason.isEmpty() ? QString() : QStringLiteral(": ") + reason;
            co_return std::unexpected(error);
        }
        if (request == kRequests) {
            co_return std::unexpected(done.error());
        }
        CASTELLO_CO_CHECK(readExistingVm(cluster, step, stop)); // it may be another one by now
    }
}

} // namespace castello::proxmox
