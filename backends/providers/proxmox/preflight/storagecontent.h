// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/preflight/providerview.h"

namespace castello {

/// The types of content for `pvesm set STORAGE --content`, which replaces the list, and a VM whose
/// disk is of a type that is missing there does not start: all that the storage has, and all that
/// the provider's machines need of it, so that several such commands, one after the other, take
/// nothing away either. Source: pve-storage 9.1 PVE::API2::Storage::Config update, qemu-server 9.2
/// PVE::QemuServer::check_volume_storage_type.
[[nodiscard]] QString contentToAllow(const ProxmoxSettings &provider,
    const ProxmoxCapabilities &server,
    const ProxmoxStorage &storage);

} // namespace castello
