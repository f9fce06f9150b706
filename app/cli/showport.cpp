// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/showport.h"

#include "backends/engine/core/site.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "model/base/text.h"

#include <QFileInfo>

namespace castello::cli {

using namespace Qt::StringLiterals;

void showPortReport(const Console &console, const PortReport &report)
{
    std::optional<PortRow::Fate> heading;
    for (const PortRow &row : report.rows) {
        if (std::exchange(heading, row.fate) != row.fate) {
            console.print(titleOf(row.fate));
        }
        console.print(u"  %1: %2"_s.arg(row.subject, row.outcome));
    }
    console.print(Text::tr("Cost: %1").arg(report.cost));
}

void introduceCloud(const Console &console, const Castle &castle, const Site &site)
{
    if (site.castle.replica && !QFileInfo::exists(bundlePath(site))) {
        showPortReport(console, portReport(castle, site.castle.replica->provider));
    }
}

} // namespace castello::cli
