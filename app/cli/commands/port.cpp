// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/runsite.h"
#include "app/cli/showplan.h"
#include "app/cli/showport.h"
#include "backends/engine/move.h"
#include "backends/engine/observer.h"
#include "model/base/text.h"

#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> missingCloud(const QString &provider)
{
    return failure(ErrorCode::InvalidInput,
        Text::tr("the castle has no cloud “%1”; add to its providers: %1: {type: aws, region: "
                 "eu-central-1}")
            .arg(provider));
}

/// To a cloud from where the groups say; back from the castle's one cloud; or as --provider says.
Result<QString> sourceOfMove(const Castle &castle, const Arguments &arguments)
{
    const QStringList clouds = cloudsOf(castle);
    const QString source
        = !arguments.provider.isEmpty() || clouds.contains(arguments.target) || clouds.size() != 1
        ? arguments.provider
        : clouds.first();
    if (castleAt(castle, source) == castleAt(castle, arguments.target)) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("a move goes between a cloud and the castle's other providers; name where it "
                     "lives now with --provider"));
    }
    return source;
}

QString headingOf(MoveStage stage, const Site &source, const Site &target)
{
    return stage == MoveStage::Departure
        ? Text::tr("1 of 3: back up %1, and switch its machines off").arg(source.castle.name)
        : stage == MoveStage::Arrival
        ? Text::tr("2 of 3: deploy %1, and restore").arg(target.castle.name)
        : Text::tr("3 of 3: destroy %1").arg(source.castle.name);
}

} // namespace

Async<int> port(Arguments arguments, const Console *console, std::stop_token)
{
    const auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    if (!cloudsOf(opened->castle).contains(arguments.target)) {
        co_return missingCloud(arguments.target);
    }
    const PortReport report = portReport(opened->castle, arguments.target);
    showPortReport(*console, report);
    QJsonArray rows;
    for (const PortRow &row : report.rows) {
        rows.append(QJsonObject {{u"fate"_s, toString(row.fate)},
            {u"subject"_s, row.subject},
            {u"outcome"_s, row.outcome}});
    }
    console->printJson({{u"rows"_s, rows}, {u"dollarsPerHour"_s, report.dollarsPerHour}});
    co_return report.isRefused() ? 1 : 0;
}

Async<int> moveCastle(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto opened = openCastle(arguments.positional.first(), *console);
    const auto from
        = opened
              .and_then([&](const OpenedCastle &it) {
                  return checkedCastleAt(it.castle, arguments.target);
              })
              .and_then([&](const Castle &) { return sourceOfMove(opened->castle, arguments); });
    if (!from) {
        co_return std::unexpected(from.error());
    }
    Arguments at = arguments;
    const QStringList clouds = cloudsOf(opened->castle);
    at.provider = clouds.contains(*from) ? *from : QString();

    CASTELLO_CO_TRY(source, openSite(at, *opened, stop));
    at.provider = clouds.contains(arguments.target) ? arguments.target : QString();
    CASTELLO_CO_TRY(target, openSite(at, *opened, stop));
    const auto sourceJournal = takeJournal(*source);
    const auto targetJournal
        = sourceJournal.and_then([&](const auto &) { return takeJournal(*target); });
    if (!targetJournal) {
        co_return std::unexpected(targetJournal.error());
    }
    CASTELLO_CO_CHECK(checkMove(source, target, arguments.isWithoutData, stop));
    if (target->castle.replica) {
        showPortReport(*console, portReport(opened->castle, arguments.target));
    }
    console->print((arguments.isWithoutData
            ? Text::tr("%1 is switched off without a last backup, and destroyed once the "
                       "applications are healthy at %2, which gets none of its volumes. Only their "
                       "earlier backups stay.")
            : Text::tr("%1 is backed up and switched off, and its applications are away until %2 "
                       "has restored the data. It is destroyed once they are healthy there."))

            .arg(source->castle.name, target->castle.name));
    if (const auto consent = arguments.isConfirmed
            ? Result<void>()
            : console->confirm(
                  Text::tr("Type the castle's name to go ahead:"), opened->castle.name);
        !consent) {
        co_return std::unexpected(consent.error());
    }
    for (std::optional<MoveStage> done;;) {
        CASTELLO_CO_TRY(next, nextOfMove(source, target, arguments.isWithoutData, stop));
        if (next.stage == MoveStage::Done) {
            break;
        }
        console->print(headingOf(next.stage, *source, *target));
        showPlan(*console, next.planned->plan);
        if (done >= next.stage) {
            co_return failure(ErrorCode::Unexpected,
                Text::tr("that is left to do although it was run, so the move stops here; run it "
                         "again"));
        }
        CASTELLO_CO_TRY(isComplete,
            runShown(*next.planned,
                next.stage == MoveStage::Arrival ? *targetJournal : *sourceJournal,
                console,
                stop));
        if (!isComplete) {
            co_return 1;
        }
        done = next.stage;
    }
    CASTELLO_CO_TRY(there, locate(target, stop));
    console->print(Text::tr("Done: the castle lives as %1.").arg(target->castle.name));
    if (target->castle.components.traefik) {
        console->print(target->castle.replica
                ? Text::tr("Point the applications' names at %1.")
                      .arg(there->castle.cluster.endpoint.host())
                : Text::tr("Point the applications' names home again."));
    }
    co_return 0;
}

} // namespace castello::cli
