// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/world.h"

namespace castello::lab {

/// A host loses its power: its VMs are off, its tasks die as they stand, and the others pass calls
/// for it on in vain. After `duration` it is back and starts the VMs that start with it; never for
/// nought. Nothing when there is no such host.
void loseHost(World &world, const QString &host, std::chrono::seconds duration);

/// Powers on a host that was lost. It starts its `onboot` VMs.
void restoreHost(World &world, const QString &host);

/// Starts a VM as root, unless it runs or its host is lost.
void restoreVm(World &world, int vmid);

/// A host is cut off from the others, which pass calls for it on in vain, and its VMs run on. After
/// `duration` it joins them again with everything as it is by then; never for nought. Nothing when
/// there is no such host.
void cutOffHost(World &world, const QString &host, std::chrono::seconds duration);

/// A host is cut off that has VMs under HA: within a minute its watchdog resets it, and after two
/// those VMs start on `refuge`, where only what is on shared storages is found. It does not come
/// back, nor do the others on it. Without a refuge they wait in the state `recovery`.
void fenceHost(World &world, const QString &host, const QString &refuge);

} // namespace castello::lab
