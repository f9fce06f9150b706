// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/edit/castlechange.h"

namespace castello::test {

/// Takes every group off its networks, so that connecting them by hand can be tried.
[[nodiscard]] inline DocumentChange unplugging(const Castle &castle)
{
    Castle after = castle;
    for (Group &group : after.groups) {
        group.addresses = {};
    }
    return changeBetween(QStringLiteral("Unplug"), castle, after);
}

} // namespace castello::test
