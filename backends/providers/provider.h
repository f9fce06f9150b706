// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/providers/stepnotes.h"
#include "model/base/diagnostic.h"
#include "model/secrets/secret.h"

#include <functional>
#include <stop_token>

/// What the engine asks of the places where machines live. Whose a VM is, the engine judges, never
/// a provider; what it takes to change one, the provider knows, never the engine.

namespace castello {

enum class Whose { Ours, Unfinished, NotOurs };

/// The engine's verdict on a VM as it was read: by itself, or, right before a call that cannot be
/// taken back, among all others that are known at its provider. Errors: Conflict when another
/// computer changes the castle now.
using Verdict = std::function<Result<Whose>(
    const ObservedVm &vm, const std::optional<QList<ObservedVm>> &others)>;

/// A step that a provider carries out, with what the engine adds to it.
struct StepOrder : Step
{
    std::optional<Machine> wanted {}; ///< as the castle asks for it now; nothing when it does not
    OwnershipClaim claim {}; ///< that a new VM is to bear
    Secret config {}; ///< of CreateVm, where TalosPlatform::readsUserData; `claim` has its digest
    Verdict whose {};
    /// Of ShutDownVm, to be awaited right before each call for it: until etcd can do without the
    /// machine.
    std::function<Async<void>()> beforeShutdown {};
    /// Asks whether the running ingress controller accepts the PROXY protocol.
    std::function<Async<bool>()> acceptsProxyProtocol {};
    /// Null when the castle does not ask for it any more.
    [[nodiscard]] const Machine *wantedMachine() const { return wanted ? &*wanted : nullptr; }
};

struct StepResult
{
    QString words; ///< what came of it, translated
    std::optional<ObservedVm> vm {}; ///< as it is now, when its id or address was assigned
    QString endpoint {}; ///< of CreateResource: where the balancer that it made is reached
};

/// What a VM is to say about whose it is.
struct ClaimOrder
{
    VmRef vm; ///< where it was seen last
    /// What it shall bear, given the VM as it was read right before. Errors end it: not ours.
    std::function<Result<OwnershipClaim>(const ObservedVm &vm)> claim;
    std::chrono::seconds patience {0}; ///< with a VM that is locked, or on its way to another host
    StepNotes *notes = nullptr; ///< told what is waited for; may be null
};

struct LookOrder
{
    QList<ObservedVm> known {}; ///< as they were then: what looks the same need not be read again
    /// For a display only: what no list tells stays as it was.
    bool isQuick = false;
    bool wantsTasks = true; ///< without them, a quick look at what has not changed is one request
    QList<JournalFact> facts {}; ///< that an interrupted run left
};

/// What is at one provider, in the words of ObservedWorld.
struct ProviderWorld
{
    QList<ObservedVm> vms {};
    QMap<HostRef, HostCapacity> hosts {};
    QList<ObservedTask> tasks {};
    QMap<HostRef, QStringList> images {};
    QMap<HostRef, ImagePath> imagePaths {};
    QStringList sharedStorages {};
    QList<TemplateVm> templates {};
    QStringList resources {};
    QString endpoint {};
    QList<HostRef> hostsReceivingImage {};
    std::optional<CloudLocation> location {};
};

/// What a provider did.
struct EndedTask : ObservedTask
{
    QString id; ///< no other task there has it
    QString type; ///< in the provider's own word
    QString who;
    QString failure; ///< its own words; empty = it went well
};

/// What destroyed machines left behind.
struct Leftovers
{
    QStringList things {}; ///< one translated line each
    QString advice {}; ///< what to know before they are removed
};

/// One castle's connection to one provider. Every call may be made again; a change ends when it has
/// come about, notes what a next run needs, and looks first whether an earlier one made it. Errors
/// everywhere: those of the provider, Cancelled. Callers keep the pointer while a call is on.
class Provider
{
public:
    Provider() = default;
    Provider(const Provider &) = delete;
    Provider &operator=(const Provider &) = delete;
    virtual ~Provider() = default;

    /// Every VM that may be ours, and the hosts.
    [[nodiscard]] virtual Async<ProviderWorld> observe(LookOrder look, std::stop_token stop) const
        = 0;
    /// One VM, wherever it is by now; nothing when it is gone.
    [[nodiscard]] virtual Async<std::optional<ObservedVm>> read(
        VmRef vm, std::stop_token stop) const
        = 0;
    /// What would fail if these machines were made: rights, quota, networks. Changes nothing.
    [[nodiscard]] virtual Async<QList<Diagnostic>> preflight(
        QList<Machine> created, std::stop_token stop) const
        = 0;
    /// The same if these were changed by ConfigureVm, for which they are off. By default nothing.
    [[nodiscard]] virtual Async<QList<Diagnostic>> preflightChanges(
        QList<Machine> changed, std::stop_token stop) const;
    /// The same if these were migrated to their hosts. By default nothing.
    [[nodiscard]] virtual Async<QList<Diagnostic>> preflightMigrations(
        QList<Machine> migrated, std::stop_token stop) const;

    /// VMs that nobody sees and that are where these steps would make one: to be planned around. By
    /// default none.
    [[nodiscard]] virtual Async<QList<ObservedVm>> findHidden(
        QList<Step> created, std::stop_token stop) const;
    /// Carries out a step that its planner made, or one that the engine plans for any VM: StartVm,
    /// ShutDownVm, StopVm, DestroyVm, and for what ProviderPlanner::driftOf finds ConfigureVm and
    /// ResizeDisk.
    [[nodiscard]] virtual Async<StepResult> perform(
        StepOrder order, StepNotes *notes, std::stop_token stop) const
        = 0;
    [[nodiscard]] virtual Async<void> writeClaim(ClaimOrder order, std::stop_token stop) const = 0;
    /// Makes a VM of somebody's own the machine, as to marks, address and size; never its disks. By
    /// default refused.
    [[nodiscard]] virtual Async<void> adopt(
        Machine machine, ObservedVm vm, OwnershipClaim claim, std::stop_token stop) const;
    /// What was done on these hosts since then, as far as it remembers. By default nothing.
    [[nodiscard]] virtual Async<QList<EndedTask>> endedTasks(
        QList<HostRef> hosts, QDateTime since, std::stop_token stop) const;
    /// Which release it runs, once it was observed; may be empty.
    [[nodiscard]] virtual QString release() const { return {}; }
    /// What brings a VM that is to be adopted into sight, translated.
    [[nodiscard]] virtual QString adviceOnUnseenVm() const;

    /// Waits for what an interrupted run left going, so that what is observed next holds still.
    /// Returns what a person should know of it, translated.
    [[nodiscard]] virtual Async<QStringList> settle(
        QList<JournalFact> facts, Plan::Purpose purpose, std::stop_token stop) const
        = 0;
    /// What the machines that this plan destroyed left behind.
    [[nodiscard]] virtual Async<Leftovers> findLeftovers(Plan done, std::stop_token stop) const = 0;
};

using ProviderPointer = std::shared_ptr<const Provider>;

} // namespace castello
