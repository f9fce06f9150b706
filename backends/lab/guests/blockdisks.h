// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/guest.h"

namespace castello::lab {

struct BlockDisk
{
    QString device; ///< `sda`
    QString drive; ///< `scsi0`
    qint64 bytes = 0;
    bool isSystem = false;
};

/// Disks in the order in which Linux names them: by the number of their SCSI target.
[[nodiscard]] QList<BlockDisk> blockDisks(const GuestHardware &hardware);

} // namespace castello::lab
