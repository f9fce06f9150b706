// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/writefiles.h"

#include "backends/engine/export/generate.h"

#include <QCoreApplication>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<FolderFindings> writeFiles(
    SitePointer site, QString folder, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(findings, writeRepositories(site, folder, stop));
    console->print(QCoreApplication::translate(
        "castello::cli", "The files of %1 lie in %2; secret ones are encrypted for its operators.")
            .arg(site->castle.name, folder));
    if (!findings.leftAlone.isEmpty()) {
        console->note(QCoreApplication::translate("castello::cli",
            "Left alone, because a person or another castle wrote or changed them: %1. Generate "
            "into another folder, or delete them to get them anew.")
                .arg(findings.leftAlone.join(", "_L1)));
    }
    if (!findings.outdated.isEmpty()) {
        console->note(QCoreApplication::translate("castello::cli",
            "No longer part of the castle; delete them if you do not need them: %1.")
                .arg(findings.outdated.join(", "_L1)));
    }
    for (const QString &remark : std::as_const(findings.remarks)) {
        console->note(remark);
    }
    co_return findings;
}

} // namespace castello::cli
