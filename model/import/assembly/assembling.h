// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foundcluster.h"

namespace castello {

/// A castle of the machines that were found. `found.report` gets a row for each thing in it, read
/// or assumed, and for what does not fit.
[[nodiscard]] Castle assembleCastle(FoundCluster &found, const QStringList &addedCertificateNames);

} // namespace castello
