// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foundcluster.h"

namespace castello {

/// A part of a machine config without what was encrypted, what is unresolved, and what looks like a
/// secret (model/validate/patchsecrets.h). An item of a list goes as a whole. Null when nothing is
/// left; the report tells where something was taken out.
[[nodiscard]] YamlValue siftedOfSecrets(const ForeignValue &document, FoundCluster &found);

} // namespace castello
