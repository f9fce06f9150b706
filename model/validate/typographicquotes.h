// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"
#include "model/yaml/yamlvalue.h"

namespace castello {

/// Finds unquoted values in typographic quotes, which YAML takes as part of the value. `document`
/// was read from `text`.
[[nodiscard]] QList<Diagnostic> findTypographicQuotes(
    const YamlValue &document, const QByteArray &text);

} // namespace castello
