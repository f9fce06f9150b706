// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foreignvalue.h"
#include "model/import/terraformvalues.h"

namespace castello {

/// The provider of the castle, as Proxmox's installer makes it until a file says more.
[[nodiscard]] ProxmoxSettings &importedProvider(Castle &castle);

/// Takes over the VMs of one `proxmox_vm_qemu`, and tells what of it a castle has no word for.
void readTerraformVms(const HclBlock &block,
    const QString &fileName,
    const TerraformValues &values,
    FoundCluster &found);

} // namespace castello
