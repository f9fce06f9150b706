// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/plandraft.h"

/// What a person should know besides the steps.

namespace castello {

/// Errors: Conflict when the castle's VMs carry another name than the castle has.
[[nodiscard]] Result<void> requireOwnName(const PlanDraft &draft);
[[nodiscard]] Result<void> requireNameOfVms(const Castle &castle, const Ownership &ownership);

/// Why a VM is disputed; empty when it is not.
[[nodiscard]] QString disputeAbout(const PlanDraft &draft, const ObservedVm &vm);

/// A VM that could not be read and may be a machine of the castle, this one if it is named: it has
/// the castle's tag or the machine's name. Nothing = there is none.
[[nodiscard]] std::optional<ObservedVm> findHiddenVm(
    const PlanDraft &draft, const std::optional<QString> &machine = {});

/// Every disputed VM, and every one of ours that something else holds locked. For a destroy also
/// the foreign ones, because somebody may expect them to go.
void addOwnershipNotes(PlanDraft &draft);

/// Machines that are on another host than the castle says.
void addPlacementNotes(PlanDraft &draft);

/// Names that machines keep although the castle says others.
void addMachineNotes(PlanDraft &draft);

/// That the castle refuses what is planned, and that Longhorn's data may go; call it last.
void addLossNotes(PlanDraft &draft);

/// What is made or deleted for the castle as a whole, which no machine's change tells.
void addResourceNotes(PlanDraft &draft);

} // namespace castello
