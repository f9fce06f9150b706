// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foundcluster.h"
#include "model/import/importsources.h"

namespace castello {

/// Takes over what machines say of themselves; files then add no machine.
void readLivingCluster(const QList<LivingMachine> &living, FoundCluster &found);

} // namespace castello
