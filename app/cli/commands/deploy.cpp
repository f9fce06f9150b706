// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/runsite.h"
#include "app/cli/savedplan.h"
#include "app/cli/showport.h"
#include "backends/engine/core/castleage.h"
#include "backends/engine/observation/observer.h"
#include "model/base/text.h"

#include <QLocale>

namespace castello::cli {

namespace {

/// Says how long the castle has yet. Errors: InvalidInput when it has no lifetime.
Async<bool> isTimeOver(SitePointer site, const Console *console, std::stop_token stop)
{
    const Castle &castle = site->castle;
    if (!castle.lifetime) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("%1 has no lifetime; set one, for example metadata.lifetime: 12h")
                .arg(castle.name));
    }
    CASTELLO_CO_TRY(cluster, observe(site, {}, stop));
    const Ownership &ownership = cluster->ownership;
    const auto end = endOfLife(*site, ownership);
    if (!end && !(ownership.ours.isEmpty() && ownership.unfinished.isEmpty())) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("the creation time of the machines of %1 is unknown; destroy the cluster "
                     "without --expired")
                .arg(castle.name));
    }
    if (!end) {
        console->print(
            Text::tr("%1 is not deployed: there is nothing to destroy").arg(castle.name));
        co_return false;
    }
    if (*end > QDateTime::currentDateTimeUtc()) {
        console->print(Text::tr("The cluster %1 does not expire until %2, so it was not destroyed")
                .arg(castle.name, QLocale().toString(end->toLocalTime(), QLocale::ShortFormat)));
        co_return false;
    }
    co_return true;
}

} // namespace

Async<int> deploy(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    DeployOptions options {.allowsDataLoss = arguments.allowsDataLoss};
    if (!arguments.agreedPlan.isEmpty()) {
        auto plan = readSavedPlan(arguments.agreedPlan, opened->document, arguments);
        if (!plan) {
            co_return std::unexpected(std::move(plan).error());
        }
        arguments.conflictWinner = plan->conflictWinner;
        options.confirmed = *std::move(plan);
    }
    CASTELLO_CO_TRY(site, openSite(arguments, *opened, stop));
    introduceCloud(*console, opened->castle, *site);
    co_return co_await runSite(site, options, arguments.isConfirmed, console, stop);
}

Async<int> destroy(Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console, Plan::Purpose::Destroy);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openSite(arguments, *std::move(opened), stop));
    if (arguments.isExpired) {
        CASTELLO_CO_TRY(isOver, isTimeOver(site, console, stop));
        if (!isOver) {
            co_return 0;
        }
    }
    const DeployOptions options {Plan::Purpose::Destroy, arguments.isWithoutData};
    co_return co_await runSite(site, options, arguments.isConfirmed, console, stop);
}

} // namespace castello::cli
