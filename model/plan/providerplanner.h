// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/stepchain.h"

/// What only a provider can add to a plan: how its machines come to be, are told apart and go. All
/// of it follows from the castle and from what was observed; nobody is asked.

namespace castello {

class ProviderPlanner
{
public:
    ProviderPlanner() = default;
    ProviderPlanner(const ProviderPlanner &) = delete;
    ProviderPlanner &operator=(const ProviderPlanner &) = delete;
    virtual ~ProviderPlanner() = default;

    /// Gives ids to PlanDraft::places of its new machines, where they can be chosen. Errors:
    /// Conflict when there is none.
    [[nodiscard]] virtual Result<void> place(PlanDraft &, const QString & /*provider*/) const
    {
        return {};
    }
    /// Adds what must be there before a machine is made: its image, a network, a balancer.
    virtual void addPreparation(PlanDraft &draft, const QString &provider) const = 0;
    /// Adds the steps from nothing, or from what an interrupted run left, to a VM that is whole.
    /// `after`: what they wait for besides.
    virtual void addCreation(PlanDraft &draft,
        StepChain &chain,
        const Machine &machine,
        const QList<StepId> &after) const
        = 0;
    /// Adds what is left to do to a VM once Talos runs on it; asked of living machines too.
    virtual void addFinish(PlanDraft &, StepChain &, const Machine &) const { }
    /// Whether a running VM takes another disk.
    [[nodiscard]] virtual bool canAddDiskLive(const ObservedVm &) const { return true; }
    /// Adds the steps that depend on what Flux installs. The steps of Flux are in the draft.
    virtual void addAfterWorkloads(PlanDraft &, const QString & /*provider*/) const { }
    /// What a step at one of its hosts must hold besides its VM, whoever planned it.
    [[nodiscard]] virtual QStringList locksOf(const PlanDraft &, const Step &) const { return {}; }
    /// What a person wants to know of a machine that is to be made.
    [[nodiscard]] virtual QList<AttributeChange> attributesOf(
        const PlanDraft &draft, const Machine &machine) const
        = 0;
    /// What a VM has differently from what its machine asks for, in the document's words. Only what
    /// was observed is compared, and a disk that is larger than asked for is left alone.
    [[nodiscard]] virtual QList<AttributeChange> driftOf(
        const Machine &machine, const ObservedVm &vm) const
        = 0;
    /// Whether disks can be added and grown without taking one for another.
    [[nodiscard]] virtual bool canTellDisks(const Machine &, const ObservedVm &) const
    {
        return true;
    }
    /// The machine with the sizes of those data disks that are larger than it asks for: Talos finds
    /// disks by size.
    [[nodiscard]] virtual Machine withLivingDisks(Machine machine, const ObservedVm &) const
    {
        return machine;
    }
    /// Why the VM must be off while it migrates to the machine's host, translated; empty = it
    /// migrates live. Errors: Conflict if it cannot migrate, which is the default.
    [[nodiscard]] virtual Result<QString> judgeMigration(
        const PlanDraft &draft, const Machine &machine, const ObservedVm &vm) const;

    /// What is destroyed with a VM besides its disks, translated.
    [[nodiscard]] virtual QStringList lossesOf(const ObservedVm &) const { return {}; }
    /// What a person should know besides the steps.
    virtual void addNotes(PlanDraft &, const QString & /*provider*/) const { }
    /// Takes away what addPreparation made for this castle alone, once its machines are gone.
    virtual void addEnd(
        PlanDraft &, const QString & /*provider*/, const QList<StepId> & /*gone*/) const
    { }
};

} // namespace castello
