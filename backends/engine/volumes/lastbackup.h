// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/volumes/volumeaccess.h"

namespace castello {

/// What a destroy has saved.
struct LastBackup
{
    VolumeList list; ///< final
    int volumes = 0;
    QStringList
        runningPods {}; ///< that could not be stopped for it: their backup is as after a power cut
};

/// Cordons every machine, ends the pods that have volumes, and backs each volume up. One that fails
/// holds up no other. The machines stay cordoned, whatever comes of it. Errors: what to do, with
/// Longhorn's words.
[[nodiscard]] Async<LastBackup> makeLastBackup(VolumeAccess access);

/// Lets pods run again where we cordoned.
[[nodiscard]] Async<void> uncordonAll(VolumeAccess access);

} // namespace castello
