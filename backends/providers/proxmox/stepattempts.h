// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

#include <memory>

namespace castello {

/// What a step of one kind does; see steps/vmsteps.h.
using StepFunction = Async<QString> (*)(ProxmoxPointer, StepOrder, StepNotes *, std::stop_token);

/// Carries a step out. When Proxmox did nothing, because a lock was held for too long or because
/// the VM had just been changed, the step is begun anew after a pause: it reads what there is
/// before it sends anything. The same when the VM was moved to another host, which may happen at
/// any time: the step then goes on there, once the VM has arrived. Nothing else is tried again.
/// When nobody knows what became of a VM in the making or on its way out, the error says what is
/// there and who can take it away.
[[nodiscard]] Async<QString> attemptStep(StepFunction function,
    ProxmoxPointer cluster,
    StepOrder step,
    StepNotes *context,
    std::stop_token stop);

} // namespace castello
