// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/yaml/yamlvalue.h"

namespace castello {

/// Reads the files that the castle's patches name (`patches: ["@talos/gpu.yaml"]`), beside the
/// castle file `fileName`. Returns what is wrong with them, rule `patch-file` or `secret-in-clear`,
/// at the places in `document` that name them.
[[nodiscard]] QList<Diagnostic> loadPatchFiles(
    Castle &castle, const YamlValue &document, const QString &fileName);

/// The rule `bundle-file`: the secrets bundle must be inside the castle's repository or folder.
[[nodiscard]] QList<Diagnostic> checkBundlePath(
    const Castle &castle, const YamlValue &document, const QString &fileName);

} // namespace castello
