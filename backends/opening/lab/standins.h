// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/site.h"
#include "backends/secrets/age/agekeys.h"

namespace castello {

/// Gives a simulated site what a real one gets from its user: the recipients of its files, the
/// cluster's identity, host keys, and placeholders for the credentials that `site.keys` lacks.
void useStandIns(Site &site, const QList<AgeIdentity> &operators, const AgeIdentity &cluster);

} // namespace castello
