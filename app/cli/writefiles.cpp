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
    console->print(QCoreApplication::translate("castello::cli",
        "Wrote the files of %1 to %2; files with secrets are encrypted for the castle's operators.")
            .arg(site->castle.name, folder));
    if (!findings.leftAlone.isEmpty()) {
        console->note(QCoreApplication::translate("castello::cli",
            "These files were not overwritten, because a person or another castle wrote or changed "
            "them: %1. Generate into another folder, or delete them so that they are generated "
            "again.")
                .arg(findings.leftAlone.join(", "_L1)));
    }
    if (!findings.outdated.isEmpty()) {
        console->note(QCoreApplication::translate("castello::cli",
            "The castle no longer generates these files; delete them if you do not need them: %1.")
                .arg(findings.outdated.join(", "_L1)));
    }
    for (const QString &remark : std::as_const(findings.remarks)) {
        console->note(remark);
    }
    co_return findings;
}

} // namespace castello::cli
