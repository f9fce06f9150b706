// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"
#include "model/providers/proxmox/talosimage.h"

/// Images that pass through this computer on their way to a host.

namespace castello::proxmox {

/// Fetches the castle's image into ProxmoxCluster::images unless it is there, and returns its path.
/// Steps that want the same one wait for one download. Precondition: the Image Factory has it.
/// Errors: those of ImageFactory::fetchImage, InvalidInput when the folder cannot be written.
[[nodiscard]] Async<QString> fetchToUs(
    ProxmoxPointer cluster, ProxmoxImage image, StepNotes *context, std::stop_token stop);

/// Says how far a file is, each percent once; `text` has one place for the number.
[[nodiscard]] HttpProgress reportPercent(StepNotes *context, const QString &text);

} // namespace castello::proxmox
