// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/export/generate.h"
#include "backends/engine/secrets/exports.h"
#include "model/base/text.h"

#include <QFileInfo>

namespace castello::cli {

namespace {

Result<int> handOut(
    const Site &site, const GeneratedFile &config, const QString &path, const Console &console)
{
    if (path.isEmpty()) {
        console.print(QString::fromUtf8(config.content).trimmed());
        return 0;
    }
    if (QFileInfo::exists(path)) { // and may lead to other clusters
        return failure(ErrorCode::Conflict,
            Text::tr("%1 already exists; choose another file, or delete this one first").arg(path));
    }
    return saveExport(site.stateFolder, path, config.content).transform([&] {
        console.print(
            Text::tr("Saved the client configuration to %1, readable only by you.").arg(path));
        return 0;
    });
}

} // namespace

Async<int> kubeconfig(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    CASTELLO_CO_TRY(file, administratorKubeconfig(site, stop));
    co_return handOut(*site, file, arguments.output, *console);
}

Async<int> talosconfig(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    CASTELLO_CO_TRY(file,
        clientTalosconfig(site, {arguments.role}, std::chrono::hours {arguments.hours}, stop));
    co_return handOut(*site, file, arguments.output, *console);
}

} // namespace castello::cli
