// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/runsite.h"
#include "app/cli/showstatus.h"
#include "app/cli/writefiles.h"
#include "backends/engine/observation/observer.h"
#include "backends/opening/target.h"

#include <QCoreApplication>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> rehearse(Arguments arguments, const Console *console, std::stop_token stop)
{
    const QString path = arguments.positional.value(0, u":/samples/tazlab.castle.yaml"_s);
    auto opened = openCastle(path, *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openSite(arguments, *std::move(opened), stop));
    console->note(QCoreApplication::translate("castello::cli",
        "Rehearsal of %1: the machines are simulated, use the real protocols, and run at %2 times "
        "real time. Nothing leaves this computer.")
            .arg(site->castle.name)
            .arg(site->speed));
    CASTELLO_CO_TRY(code, runSite(site, DeployOptions(), true, console, stop));
    if (code != 0) {
        co_return code;
    }
    CASTELLO_CO_TRY(cluster, observe(site, {}, stop));
    showStatus(*console, *cluster, arguments.target);
    CASTELLO_CO_CHECK(writeFiles(site, rehearsalFolder(site->castle), console, stop));
    console->print(QCoreApplication::translate("castello::cli",
        "Try: castello plan %1 --provider lab; castello destroy %1 --provider lab; castello lab "
        "stop")
            .arg(path));
    co_return 0;
}

} // namespace castello::cli
