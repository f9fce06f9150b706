// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/operations/operations.h"
#include "backends/engine/volumes/leftvolumes.h"

class QWidget;

namespace castello {

/// Lists the volumes that are left behind. It closes and calls `then` when the user chooses to
/// attach or delete one.
void openLeftVolumesDialog(QWidget *parent,
    const VolumeInventory &inventory,
    const std::function<void(const Operation &)> &then);

} // namespace castello
