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
    console->print(Text::tr("The OpenTofu project of %1 lies in %2; begin with its README.md.")
            .arg(site->castle.name, folder));
    if (written.living > 0) {
        console->print(
            Text::tr("Its first apply takes over %n machine(s).", nullptr, written.living));
    }
    if (arguments.target.isLab()) {
        console->print(Text::tr(
            "It is for the lab: after “tofu init”, run “castello lab exec -- tofu plan” there."));
    }
    if (!written.leftAlone.isEmpty()) {
        console->note(Text::tr(
            "somebody changed these files of the OpenTofu project, so they stay as they are: %1")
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
