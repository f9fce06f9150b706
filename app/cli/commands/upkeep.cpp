// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// castello upkeep and versions.
#include "backends/engine/upkeep/upkeep.h"

#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/upkeep/publishedversions.h"
#include "model/base/text.h"
#include "model/versions/offers.h"

#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

Async<int> upkeep(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console, Plan::Purpose::Destroy);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    CASTELLO_CO_TRY(chores, keepUp(cluster, stop));
    QJsonArray json;
    for (const Chore &chore : std::as_const(chores)) {
        chore.hasFailed ? console->note(u"castello: "_s + chore.words)
                        : console->print(chore.words);
        json.append(QJsonObject {{u"subject"_s, chore.subject},
            {u"message"_s, chore.words},
            {u"failed"_s, chore.hasFailed}});
    }
    if (chores.isEmpty()) {
        console->print(Text::tr("No scheduled maintenance is due."));
    }
    console->printJson({{u"chores"_s, json}});
    co_return std::ranges::any_of(chores, &Chore::hasFailed) ? 1 : 0;
}

Async<int> versions(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openFiles(arguments, *std::move(opened), stop));
    CASTELLO_CO_TRY(published, renewPublishedVersions(site, stop));
    console->print(offerLines(*site, published).join(u'\n'));
    if (arguments.target.isLab()) {
        console->print(
            Text::tr("The lab's Image Factory is simulated, and its versions are fictitious."));
    }
    QJsonObject available;
    for (const VersionOffer &offer : versionOffers(site->castle, published)) {
        available[offer.key] = offer.offered;
    }
    console->printJson({{u"available"_s, available}});
    co_return 0;
}

} // namespace castello::cli
