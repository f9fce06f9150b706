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

#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> missingCloud(const Castle &castle, const QString &provider)
{
    if (const QStringList clouds = cloudsOf(castle); !clouds.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a cloud provider of this castle; use one of: %2")
                .arg(provider, clouds.join(", "_L1)));
    }
    return failure(ErrorCode::InvalidInput,
        Text::tr("the castle has no cloud provider “%1”; add this under providers: %1: {type: aws, "
                 "region: eu-central-1}")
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
            Text::tr("a cluster can move only between a cloud and the castle's other providers; "
                     "use --provider to specify where it runs now (“lab” for a rehearsal)"));
    }
    return source;
}

QString headingOf(
    MoveStage stage, const MoveOutlook &outlook, const Site &source, const Site &target)
{
    if (stage == MoveStage::Departure) {
        return (outlook.carriesData
                ? Text::tr("1 of 3: back up the old cluster %1, and switch its machines off")
                : Text::tr("1 of 3: switch the machines of the old cluster %1 off"))
            .arg(source.castle.name);
    }
    if (stage == MoveStage::Arrival) {
        return (outlook.carriesData
                ? Text::tr("2 of 3: deploy the new cluster %1, and restore the backups")
                : Text::tr("2 of 3: deploy the new cluster %1"))
            .arg(target.castle.name);
    }
    return Text::tr("3 of 3: destroy the old cluster %1").arg(source.castle.name);
}

Async<SitePointer> siteFor(
    Arguments arguments, const OpenedCastle &opened, const QString &provider, std::stop_token stop)
{
    arguments.target.provider = cloudsOf(opened.castle).contains(provider) ? provider : QString();
    return openSite(arguments, opened, std::move(stop));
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
        console->print(
            explanationOf(move.outlook, source->castle.name, target->castle.name).join(u'\n'));
        showImpact(*console, move.outlook.impacts);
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
        if (const QString advice = move.adviceAfter(end); !advice.isEmpty()) {
            console->note(advice);
        }
        co_return end.transform([](Workflow::End) { return 1; });
    }
    CASTELLO_CO_TRY(there, locate(target, stop));
    console->print(Text::tr(
        "Done: the cluster was moved to the other provider, and now runs under the name %1.")
            .arg(target->castle.name));
    if (target->castle.components.traefik) {
        const auto address = target->castle.components.traefik->address;
        console->print(target->castle.replica || address
                ? Text::tr("Point the DNS records of your applications to %1.")
                      .arg(address ? address->toString() : there->castle.cluster.endpoint.host())
                : Text::tr("Point the DNS records of your applications back to the on-premises "
                           "cluster."));
    }
    co_return 0;
}

} // namespace castello::cli
