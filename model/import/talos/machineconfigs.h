// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/filekinds.h"
#include "model/import/foundcluster.h"

namespace castello {

/// Takes over machine configs that no tool's file names: whole ones, of one machine or of a role
/// as `talosctl gen config` writes them, and layers, as docs/importing.md describes them. Machines
/// that only a talosconfig knows get the config of their role.
void readMachineConfigs(const QList<SortedFile> &configs,
    const QList<SortedFile> &talosconfigs,
    ForeignFiles &files,
    FoundCluster &found);

} // namespace castello
