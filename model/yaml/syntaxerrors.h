// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/yaml/libyamlevents.h"
#include "model/yaml/sourcetext.h"
#include "model/yaml/yamlreader.h"

namespace castello {

[[nodiscard]] bool isUnclosedQuote(const LibyamlProblem &problem);

/// Locates the typing mistake, which is often a line before the place where the parser gives up,
/// and says how to correct it. The message never quotes a value, which may be a secret.
[[nodiscard]] YamlError explainSyntaxError(const SourceText &source, const LibyamlProblem &problem);

} // namespace castello
