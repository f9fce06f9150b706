// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/export/tofu.h"
#include "model/base/text.h"

#include <QDir>
#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> exportTofuProject(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    const auto open = arguments.isOffline ? openFiles : openSite;
    CASTELLO_CO_TRY(site, open(arguments, *opened, stop));
    const QString folder = arguments.output.isEmpty() ? usualTofuFolder(*site)
                                                      : QDir(arguments.output).absolutePath();
    Async<TofuExport> writing = arguments.isOffline
        ? writeTofu(std::make_shared<Cluster>(site), folder, stop)
        : exportTofu(site, folder, stop);
    CASTELLO_CO_TRY(written, std::move(writing));
    console->print(Text::tr("Wrote the OpenTofu project for %1 to %2; start with its README.md.")
            .arg(site->castle.name, folder));
    if (written.living > 0) {
        console->print(Text::tr(
            "The first “tofu apply” imports %n existing machine(s).", nullptr, written.living));
    }
    if (arguments.target.isLab()) {
        console->print(Text::tr("This project targets the simulated lab: in its folder, run “tofu "
                                "init”, then “castello lab exec -- tofu plan”."));
    }
    if (!written.leftAlone.isEmpty()) {
        console->note(Text::tr("these files of the OpenTofu project were edited outside Castello, "
                               "so they are not overwritten: %1")
                .arg(written.leftAlone.join(", "_L1)));
    }
    for (const QString &remark : std::as_const(written.remarks)) {
        console->note(remark);
    }
    console->printJson({{u"folder"_s, folder},
        {u"living"_s, written.living},
        {u"leftAlone"_s, QJsonArray::fromStringList(written.leftAlone)},
        {u"deleted"_s, QJsonArray::fromStringList(written.deleted)}});
    co_return 0;
}

} // namespace castello::cli
