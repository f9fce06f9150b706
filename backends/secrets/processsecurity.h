// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

namespace castello {

/// What other programs of the same user may learn of this one, on Linux.
enum class Inspection {
    Refused, ///< nothing: no debugger, no look into /proc
    /// xdg-desktop-portal opens /proc/PID/root to learn who calls, and refuses whom it cannot know.
    /// Source: flatpak/xdg-desktop-portal, issues 785 and 1490; tst_portal.
    AllowedForPortals,
};

/// Keeps the memory of this process out of crash dumps. Called once, before the first secret is
/// read. Errors: Unexpected, with the system's words.
[[nodiscard]] Result<void> hardenProcess(Inspection inspection = Inspection::Refused);

} // namespace castello
