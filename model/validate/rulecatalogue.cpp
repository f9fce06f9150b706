// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/rulecatalogue.h"

#include "model/providers/providerkind.h"
#include "model/validate/ruletable.h"

#include <QCoreApplication>

namespace castello {

QList<RuleInfo> ruleCatalogue()
{
    QList<RuleEntry> entries(generalRules().begin(), generalRules().end());
    for (const ProviderKind *kind : providerKinds()) {
        if (kind->rules != nullptr) {
            std::ranges::copy(kind->rules(), std::back_inserter(entries));
        }
    }
    QList<RuleInfo> rules;
    for (const RuleEntry &entry : std::as_const(entries)) {
        rules.append({QString::fromLatin1(entry.id),
            entry.severity,
            QString::fromUtf8(entry.source),
            QCoreApplication::translate("castello::RuleCatalogue", entry.finds)});
    }
    std::ranges::sort(rules, {}, &RuleInfo::id);
    return rules;
}

} // namespace castello
