// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/import/filekinds.h"
#include "model/import/foundcluster.h"

namespace castello {

/// Takes over a `topf.yaml` with the patches in `all/`, `control-plane/`, `worker/` and
/// `node/HOST/`. Source: postfinance/topf, docs/configuration.md and configuration-model.md.
void readTopfConfig(const SortedFile &file, ForeignFiles &files, FoundCluster &found);

} // namespace castello
