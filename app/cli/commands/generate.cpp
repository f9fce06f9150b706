// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/writefiles.h"
#include "model/document/realpath.h"
#include "model/providers/porting.h"

#include <QDir>
#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> generate(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    const QString wanted = arguments.output.isEmpty()
        ? QDir(site->filesFolder).filePath(ownFile(site->castle, u"generated"_s))
        : arguments.output;
    const QString folder = QDir(wanted).absolutePath();
    if (arguments.output.isEmpty()) { // a clone can contain "generated" as a symbolic link
        if (const auto inside = requireInside(castleBoundary(site->filesFolder), folder); !inside) {
            co_return std::unexpected(inside.error());
        }
    }
    CASTELLO_CO_TRY(findings, writeFiles(site, folder, console, stop));
    console->printJson({{u"folder"_s, folder},
        {u"leftAlone"_s, QJsonArray::fromStringList(findings.leftAlone)},
        {u"outdated"_s, QJsonArray::fromStringList(findings.outdated)}});
    co_return 0;
}

} // namespace castello::cli
