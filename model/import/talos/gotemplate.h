// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"
#include "model/yaml/yamlvalue.h"

namespace castello {

/// Renders as much of Go's text/template as patches are written with: fields, texts, `if`, `else`,
/// `range`, `with`, `eq`, `ne`, `not`, `and`, `or`, `default`, `quote`, comments and the trimming
/// of blanks. Errors: InvalidInput, naming line and action, for everything else.
[[nodiscard]] Result<QString> renderGoTemplate(const QString &text, const YamlValue &data);

} // namespace castello
