// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foreignfiles.h"
#include "model/import/foundcluster.h"

/// The VMs of bpg's and Telmate's providers for Proxmox VE, with what the Talos provider gives
/// them.

namespace castello {

/// A state file, or what `tofu show -json` prints of a state or plan. Whether it has VMs. Errors:
/// InvalidInput (no JSON; too many machines).
[[nodiscard]] Result<bool> readTerraformState(
    const QString &name, ForeignFiles &files, FoundCluster &found);
/// Empty where it has none.
[[nodiscard]] QByteArray controlPlaneConfigOfState(const QByteArray &text);

/// The project with VMs among those that the files are of, with its local modules. Errors:
/// InvalidInput (several such projects; too many machines, too much to work out).
[[nodiscard]] Result<void> readTerraformProject(
    const QStringList &names, ForeignFiles &files, FoundCluster &found);

} // namespace castello
