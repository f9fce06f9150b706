// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"

namespace castello {

/// What one rule looks for; the findings themselves say more.
struct RuleInfo
{
    QString id; ///< Diagnostic::rule
    Severity severity = Severity::Error;
    QString source; ///< whose rule it is: `Talos`, `Kubernetes`, …
    QString finds; ///< translated
};

/// The same as it stands in a table.
struct RuleEntry
{
    const char *id;
    Severity severity;
    const char *source;
    const char *finds; ///< to be translated in the context `castello::RuleCatalogue`
};

/// Every rule that a castle is held against, by id.
[[nodiscard]] QList<RuleInfo> ruleCatalogue();

} // namespace castello
