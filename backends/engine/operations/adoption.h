// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "model/plan/plan.h"

#include <memory>
#include <stop_token>

/// How a VM that is not surely ours becomes a machine of the castle: only because a person says so.
/// No deploy does any of this. See docs/decisions/0002-ownership.md.

namespace castello {

/// A VM and what it shall be.
struct Adoption
{
    Machine machine;
    ObservedVm vm; ///< as it was read: it is changed only while it is still that
    QList<AttributeChange> changes; ///< what the VM gets otherwise than it has it; never a disk
    ClusterPointer cluster {}; ///< in which it was looked at
    friend bool operator==(const Adoption &, const Adoption &) = default;
};

/// Whether the VM can become the machine; changes nothing. Errors: NotFound (no such machine, no
/// such VM in sight), Conflict with the reason: it runs, is locked, a template, another castle's or
/// another machine, lacks a disk, or the machine has a VM.
[[nodiscard]] Async<Adoption> proposeAdoption(
    SitePointer site, QString machineName, QString id, std::stop_token stop);

/// Translated lines for the confirmation.
[[nodiscard]] QStringList explanationOf(const Adoption &adoption);

/// Writes marks, address and size on the VM, keeps the person's text and tags, then reads
/// everything again. Returns the VM, which is ours now. Errors: those of the provider; Conflict
/// when the VM was changed since it was read, or is not surely ours all the same.
[[nodiscard]] Async<ObservedVm> adoptVm(Adoption adoption, std::stop_token stop);

} // namespace castello
