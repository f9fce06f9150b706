// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/runsite.h"
#include "app/cli/showplan.h"
#include "app/cli/showport.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/operations/move.h"
#include "model/base/text.h"

#include <QDir>
#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> missingCloud(const Castle &castle, const QString &provider)
{
    if (const QStringList clouds = cloudsOf(castle); !clouds.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is no cloud of the castle; write one of: %2")
                .arg(provider, clouds.join(", "_L1)));
    }
    return failure(ErrorCode::InvalidInput,
        Text::tr("the castle has no cloud “%1”; add to its providers: %1: {type: aws, region: "
                 "eu-central-1}")
            .arg(castle.providers.contains(provider) ? u"cloud"_s : provider));
}

/// To a cloud from where the groups say; back from the castle's one cloud; or as --provider says.
Result<QString> sourceOfMove(const Castle &castle, const Arguments &arguments)
{
    const QStringList clouds = cloudsOf(castle);
    const QString source = !arguments.target.provider.isEmpty()
            || clouds.contains(arguments.destination) || clouds.size() != 1
        ? arguments.target.provider
        : clouds.first();
    if (castleAt(castle, source) == castleAt(castle, arguments.destination)) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("a move goes between a cloud and the castle's other providers; --provider "
                     "says where it lives now, and is “lab” for a rehearsal"));
    }
    return source;
}

QString headingOf(
    MoveStage stage, const MoveOutlook &outlook, const Site &source, const Site &target)
{
    if (stage == MoveStage::Departure) {
        return (outlook.carriesData ? Text::tr("1 of 3: back up %1, and switch its machines off")
                                    : Text::tr("1 of 3: switch the machines of %1 off"))
            .arg(source.castle.name);
    }
    if (stage == MoveStage::Arrival) {
        return (outlook.carriesData ? Text::tr("2 of 3: deploy %1, and restore")
                                    : Text::tr("2 of 3: deploy %1"))
            .arg(target.castle.name);
    }
    return Text::tr("3 of 3: destroy %1").arg(source.castle.name);
}

void showOutlook(
    const Console &console, const MoveOutlook &outlook, const Site &source, const Site &target)
{
    console.print((outlook.isSourceEmpty
            ? Text::tr(
                  "%1 has no machines. %2 is deployed, and what else is left of %1 is destroyed.")
            : outlook.carriesData
            ? Text::tr(
                  "%1 is backed up and switched off, and its applications are away until %2 has "
                  "restored the data. The old cluster is destroyed once they are healthy and their "
                  "ingress is reached there.")
            : Text::tr("%1 is switched off without a last backup, and destroyed once the "
                       "applications are healthy at %2, which gets none of its volumes. Only their "
                       "earlier backups stay."))
            .arg(source.castle.name, target.castle.name));
    if (!outlook.forgotten.isEmpty()) {
        console.print(Text::tr("%1 had other volumes for %2. They are taken off its list and not "
                               "restored; their backups stay in the bucket.")
                .arg(target.castle.name, outlook.forgotten.join(", "_L1)));
    }
}

Async<SitePointer> siteFor(
    Arguments arguments, const OpenedCastle &opened, const QString &provider, std::stop_token stop)
{
    arguments.target.provider = cloudsOf(opened.castle).contains(provider) ? provider : QString();
    return openSite(arguments, opened, std::move(stop));
}

/// For a move that is held up while the source is off.
QString wayBack(const Site &source, const Site &target)
{
    return Text::tr("%1 is switched off and has its data. To give up the move: %2, delete %3 if it "
                    "is there, then %4.")
        .arg(source.castle.name,
            u"“%1”"_s.arg(target.suggest(Suggestion::DestroyWithoutData).toString()),
            QDir::toNativeSeparators(
                QDir(target.filesFolder).filePath(ownFile(target.castle, kVolumeListFile))),
            u"“%1”"_s.arg(source.suggest(Suggestion::Deploy).toString()));
}

/// What the user can do about a move that did not finish; may be empty.
QString adviceAfter(const MoveWorkflow &move,
    const Result<Workflow::End> &end,
    const Site &source,
    const Site &target)
{
    const auto code = end ? std::nullopt : std::optional(end.error().code);
    if (move.stage == MoveStage::Arrival && (end || code == ErrorCode::Unreachable)) {
        return move.outlook.canGoBack ? wayBack(source, target) : QString();
    }
    if (move.stage == MoveStage::Departure && end) {
        return Remedy(Text::tr("To give up the move and start them again, run"),
            source.suggest(Suggestion::Deploy))
            .after(Text::tr("The applications of %1 may be down.").arg(source.castle.name));
    }
    return move.stage && code == ErrorCode::Cancelled
        ? Text::tr("The move is not finished; run the same command again.")
        : QString();
}

} // namespace

Async<int> port(Arguments arguments, const Console *console, std::stop_token)
{
    const auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    if (!cloudsOf(opened->castle).contains(arguments.destination)) {
        co_return missingCloud(opened->castle, arguments.destination);
    }
    const PortReport report = portReport(opened->castle, arguments.destination);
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
                  return checkedCastleAt(it.castle, arguments.destination);
              })
              .and_then([&](const Castle &) { return sourceOfMove(opened->castle, arguments); });
    if (!from) {
        co_return std::unexpected(from.error());
    }
    CASTELLO_CO_TRY(source, siteFor(arguments, *opened, *from, stop));
    CASTELLO_CO_TRY(target, siteFor(arguments, *opened, arguments.destination, stop));
    MoveWorkflow move(source, target, arguments.isWithoutData);
    WorkflowView view = consoleView(console);
    view.showProposal = [&] {
        if (move.outlook.hasArrived) {
            return;
        }
        if (target->castle.replica) {
            showPortReport(*console, portReport(opened->castle, arguments.destination));
        }
        showOutlook(*console, move.outlook, *source, *target);
    };
    if (!arguments.isConfirmed) {
        view.confirm = [&] {
            return console->confirm(
                Text::tr("Type the castle's name to go ahead:"), opened->castle.name);
        };
    }
    view.runBegins = [&, begin = view.runBegins](const PlannedWorld &planned) {
        console->print(headingOf(*move.stage, move.outlook, *source, *target));
        showPlan(*console, planned.plan);
        begin(planned);
    };
    const auto end = co_await move.perform(view, stop);
    if (end != Workflow::End::Complete) {
        if (const QString advice = adviceAfter(move, end, *source, *target); !advice.isEmpty()) {
            console->note(advice);
        }
        co_return end.transform([](Workflow::End) { return 1; });
    }
    CASTELLO_CO_TRY(there, locate(target, stop));
    console->print(Text::tr("Done: the castle lives as %1.").arg(target->castle.name));
    if (target->castle.components.traefik) {
        const auto address = target->castle.components.traefik->address;
        console->print(target->castle.replica || address
                ? Text::tr("Point the applications' names at %1.")
                      .arg(address ? address->toString() : there->castle.cluster.endpoint.host())
                : Text::tr("Point the applications' names home again."));
    }
    co_return 0;
}

} // namespace castello::cli
