// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"
#include "model/providers/porting.h"

namespace castello {
struct Site;
}

namespace castello::cli {

void showPortReport(const Console &console, const PortReport &report);

/// The same, if the castle is taken to a cloud for the first time: before it has secrets there.
void introduceCloud(const Console &console, const Castle &castle, const Site &site);

} // namespace castello::cli
