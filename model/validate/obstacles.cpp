// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/validate/obstacles.h"

#include <algorithm>

namespace castello {

int countObstacles(const QList<Diagnostic> &findings, Plan::Purpose purpose)
{
    const auto barsDestroy = [](const QString &rule) {
        return rule == u"contract-unsupported" // no Talos could be asked
            || rule == u"hosts-missing" // its VMs are looked for where its hosts are
            || rule.startsWith(u"provider-"); // about the way there
    };
    return int(std::ranges::count_if(findings, [&](const Diagnostic &finding) {
        return finding.severity == Severity::Error
            && (purpose == Plan::Purpose::Deploy || barsDestroy(finding.rule));
    }));
}

} // namespace castello
