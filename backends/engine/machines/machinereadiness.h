// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

#include <stop_token>

namespace castello {

struct Missing
{
    QString condition; ///< translated; empty = nothing
    bool mayPass = false; ///< by itself: a service or static pod starts again, the machine reboots
};

/// What a machine whose Kubernetes node is Ready still needs to be ready itself. Asks Talos: for a
/// while the Kubernetes API says Ready of a machine that was just switched off, and of a control
/// plane before its own API server runs; and Longhorn needs its service and its volumes. Errors: as
/// MachineApi.
[[nodiscard]] Async<Missing> missingOnMachine(
    ClusterPointer cluster, MachineId machine, std::stop_token stop);

/// Whether a machine that answers runs from its disk. Since v1.13 Talos has the cluster's
/// certificate while it still installs itself from the ISO; `cri` is started by the installed
/// system only. Source: Talos v1.13.9 v1alpha1_sequencer.go. Precondition: its address is known.
[[nodiscard]] Async<bool> isInstalled(
    ClusterPointer cluster, MachineId machine, std::stop_token stop);

} // namespace castello
