// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/archive/targz.h"
#include "backends/engine/report/bugreport.h"
#include "model/base/text.h"
#include "model/system/files.h"

#include <QFileInfo>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> report(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto document = CastleDocument::open(arguments.positional.first());
    if (!document) {
        co_return std::unexpected(document.error());
    }
    const auto opened = openCastle(document->fileName(), *console); // a wrong rule is a bug too
    if (!document->castle()) {
        co_return std::unexpected(opened.error());
    }
    const Castle castle = *document->castle();
    const QString path
        = arguments.output.isEmpty() ? castle.name + u"-report.tar.gz"_s : arguments.output;
    if (QFileInfo::exists(path)) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("%1 already exists; choose another file with --out").arg(path));
    }
    Result<SitePointer> site = std::unexpected(opened.error_or(Error()));
    if (opened) {
        site = co_await openSite(arguments, *opened, stop);
    }
    CASTELLO_CO_TRY(files, collectBugReport(castle, site, stop));
    QJsonObject shown;
    for (const auto &[name, content] : files.asKeyValueRange()) {
        console->print(QString::fromUtf8("==> " + name + '\n' + content));
        shown.insert(QString::fromUtf8(name), QString::fromUtf8(content));
    }
    console->printJson({{u"files"_s, shown}});
    console->note(Text::tr(
        "This is the complete report. Text that looks like a secret was removed; the names and "
        "addresses of your machines and servers were not. The report is not sent anywhere."));
    if (!arguments.isConfirmed) {
        if (const auto consent = console->confirm(Text::tr("Save the report? Type yes:"), u"yes"_s);
            !consent) {
            co_return std::unexpected(consent.error());
        }
    }
    if (const auto written = replaceFile(path, tarGzOf(files), Readers::Owner); !written) {
        co_return writeFailure(
            written.error(), ErrorCode::InvalidInput, Text::tr("%1 cannot be written").arg(path));
    }
    console->print(Text::tr("Saved the report to %1.").arg(path));
    console->printJson({{u"report"_s, path}});
    co_return 0;
}

} // namespace castello::cli
