// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/providers/stepnotes.h"

namespace castello::steps {

/// Beside a step that takes long, until `stop`: tells it what does not run below what it waits for.
/// That is the VM, Talos's services and static pods, or pods. Ends at once for steps that wait for
/// none of them.
[[nodiscard]] Async<void> watchLayerBelow(
    ClusterPointer cluster, Step step, StepNotes *notes, std::stop_token stop);

} // namespace castello::steps
