// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/foreignfiles.h"
#include "model/import/foundcluster.h"

namespace castello {

/// Takes over a `talconfig.yaml` with its talenv and patches. Errors: InvalidInput, naming the
/// line. Source: talhelper v3 pkg/config/config.go and pkg/generate.
[[nodiscard]] Result<void> readTalhelperConfig(
    const QString &name, ForeignFiles &files, FoundCluster &found);

} // namespace castello
