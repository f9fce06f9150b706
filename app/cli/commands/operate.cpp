// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// castello restart, cordon, drain, uncordon, scale, out-of-service, restore, and volumes attach and
// delete.
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/operations/operations.h"
#include "model/base/text.h"

#include <QJsonArray>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

Result<Operation> operationOf(const Arguments &arguments)
{
    using Kind = Operation::Kind;
    static const QHash<QString, Kind> kinds {{u"restart"_s, Kind::Restart},
        {u"cordon"_s, Kind::Cordon},
        {u"uncordon"_s, Kind::Uncordon},
        {u"drain"_s, Kind::Drain},
        {u"scale"_s, Kind::Scale},
        {u"out-of-service"_s, Kind::OutOfService}};
    if (arguments.command == u"restore") {
        return Operation {.kind = Kind::Restore,
            .target = arguments.positional.at(1),
            .when = arguments.positional.value(2)};
    }
    if (arguments.command.startsWith(u"volumes ")) {
        return Operation {
            .kind = arguments.command.endsWith(u"attach") ? Kind::AttachVolume : Kind::DeleteVolume,
            .target = arguments.positional.at(1),
            .claim = arguments.positional.value(2)};
    }
    const QString replicas = arguments.positional.value(2, u"0"_s);
    bool isNumber = false;
    const Operation operation {kinds[arguments.command],
        arguments.positional.at(1),
        replicas.toInt(&isNumber),
        {},
        arguments.isHostOff};
    if (!isNumber || operation.replicas < 0) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a valid number of replicas; use 0 or more").arg(replicas));
    }
    return operation;
}

} // namespace

Async<int> operate(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto operation = operationOf(arguments);
    if (!operation) {
        co_return std::unexpected(operation.error());
    }
    CASTELLO_CO_TRY(site, openLivingCastle(arguments, console, stop));
    OperationWorkflow workflow(site, *operation);
    const OperationPlan &told = workflow.told;
    WorkflowView view;
    view.showProposal = [&] {
        console->print(told.title + u':');
        for (const QString &step : told.steps) {
            console->print(u"  ~ "_s + step);
        }
        for (const QString &consequence : told.consequences) {
            console->print(consequence);
        }
    };
    if (!arguments.isConfirmed) {
        view.confirm = [&] { return console->confirm(Text::tr("Go ahead? Type yes:"), u"yes"_s); };
    }
    QString last;
    view.say = [console, &last](const QString &words) {
        if (std::exchange(last, words) != words) {
            console->note(words);
        }
    };
    CASTELLO_CO_CHECK(workflow.perform(view, stop));
    console->print(Text::tr("Done."));
    console->printJson({{u"operation"_s, arguments.command},
        {u"target"_s, operation->target},
        {u"steps"_s, QJsonArray::fromStringList(told.steps)},
        {u"consequences"_s, QJsonArray::fromStringList(told.consequences)}});
    co_return 0;
}

} // namespace castello::cli
