// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/terraform/terraformresource.h"

namespace castello {

/// A VM as a machine; what of it a castle has no word for, the report tells.
/// Source: bpg/terraform-provider-proxmox docs/resources/virtual_environment_vm.md;
/// Telmate/terraform-provider-proxmox docs/resources/vm_qemu.md, 2.9 to 3.0.
[[nodiscard]] FoundMachine machineOfVm(const TerraformResource &vm, FoundCluster &found);

/// Those that its guest agent told at the last apply.
[[nodiscard]] QStringList reportedAddressesOf(const TerraformResource &vm);

/// The version in a text such as `talos-v1.13.0-nocloud-amd64.img` or an Image Factory's URL.
void takeTalosVersionIn(const ForeignValue &name, FoundCluster &found);
/// The same of the images and the template that a VM names.
void takeImageNames(const TerraformResource &vm, FoundCluster &found);

} // namespace castello
