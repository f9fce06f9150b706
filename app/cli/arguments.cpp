// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/arguments.h"

#include "app/cli/commandhelp.h"
#include "app/startup.h"
#include "model/base/text.h"

#include <QCommandLineParser>
#include <QFileInfo>

#include <algorithm>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

void defineOptions(QCommandLineParser &parser)
{
    for (const OptionHelp &option : optionHelp()) {
        parser.addOption(QCommandLineOption(option.name, {}, option.value));
    }
}

std::unexpected<Error> wrongUsage(const QString &what, const CommandHelp &command)
{
    return failure(ErrorCode::InvalidInput, Text::tr("%1. Usage: %2").arg(what, usageOf(command)));
}

std::unexpected<Error> noCommand(const QString &word)
{
    if (word.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("no command given; “castello help” lists the commands"));
    }
    const QList<CommandHelp> group = commandsOfGroup(word);
    if (group.isEmpty() && isCastleFileName(word) && QFileInfo(word).isFile()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is a castle file, but no display is available to open it in a window; "
                     "add a command, for example “castello validate %1”")
                .arg(word));
    }
    if (group.isEmpty() && QFileInfo(word).isFile()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a castle file; the name of a castle file ends in .castle.yaml")
                .arg(word));
    }
    if (group.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a command; “castello help” lists the commands").arg(word));
    }
    return failure(ErrorCode::InvalidInput,
        Text::tr("“%1” needs a subcommand:\n%2").arg(word, commandList(group).chopped(1)));
}

} // namespace

Result<Arguments> parseArguments(const QStringList &words)
{
    QCommandLineParser parser;
    defineOptions(parser);
    const bool isParsed = parser.parse(QStringList {u"castello"_s} + words);
    const CommandHelp *command = findCommand(parser.positionalArguments());
    if (!command) {
        return noCommand(parser.positionalArguments().value(0));
    }
    if (!isParsed) {
        return wrongUsage(
            parser.errorText().chopped(parser.errorText().endsWith(u'.') ? 1 : 0), *command);
    }
    for (const QString &option : parser.optionNames()) {
        if (!command->options.contains(option)) {
            return wrongUsage(
                Text::tr("--%1 is not an option of this command").arg(option), *command);
        }
    }
    Arguments arguments;
    arguments.command = command->name;
    arguments.positional = parser.positionalArguments().mid(command->name.count(u' ') + 1);
    if (arguments.positional.size() < command->leastPositional
        || arguments.positional.size() > command->mostPositional) {
        return wrongUsage(Text::tr("wrong number of arguments"), *command);
    }
    arguments.target
        = Target::parse(arguments.command == u"rehearse" ? u"lab"_s : parser.value(u"provider"_s));
    arguments.destination = parser.value(u"to"_s);
    arguments.keys = parser.value(u"keys"_s);
    arguments.output = parser.value(u"out"_s);
    arguments.agreedPlan = parser.value(u"plan"_s);
    arguments.from = parser.value(u"from"_s);
    arguments.cluster = parser.value(u"from-cluster"_s);
    arguments.isVerbose = parser.isSet(u"verbose"_s);
    arguments.isJson = parser.isSet(u"json"_s);
    arguments.isConfirmed = parser.isSet(u"yes"_s);
    arguments.isDestroy = parser.isSet(u"destroy"_s);
    arguments.isExpired = parser.isSet(u"expired"_s);
    arguments.isWithoutData = parser.isSet(u"without-data"_s);
    arguments.allowsDataLoss = parser.isSet(u"allow-data-loss"_s);
    arguments.isHostOff = parser.isSet(u"host-is-off"_s);
    arguments.isOffline = parser.isSet(u"offline"_s);
    arguments.isForTofu = parser.isSet(u"for"_s);
    if (arguments.isForTofu && parser.value(u"for"_s) != u"tofu") {
        return wrongUsage(Text::tr("--for accepts only “tofu” (OpenTofu)"), *command);
    }
    arguments.isDark = parser.value(u"theme"_s) == u"dark";
    if (parser.isSet(u"theme"_s) && !arguments.isDark && parser.value(u"theme"_s) != u"light") {
        return wrongUsage(Text::tr("--theme takes “light” or “dark”"), *command);
    }
    arguments.conflictWinner = conflictSideNamed(parser.value(u"resolve"_s));
    if (parser.isSet(u"resolve"_s) && !arguments.conflictWinner) {
        return wrongUsage(Text::tr("--resolve takes “castle” or “git”"), *command);
    }
    arguments.hidesAddresses = parser.isSet(u"hide-addresses"_s);
    arguments.isAll = parser.isSet(u"all"_s);
    arguments.follows = parser.isSet(u"follow"_s);
    arguments.isPrevious = parser.isSet(u"previous"_s);
    if (command->options.contains(u"to"_s) && arguments.destination.isEmpty()) {
        return wrongUsage(
            Text::tr(
                "use --to to specify the destination, which must be one of the castle's providers"),
            *command);
    }
    if (parser.isSet(u"speed"_s)) {
        bool isNumber = false;
        const double speed = parser.value(u"speed"_s).toDouble(&isNumber);
        if (!isNumber || speed < 1 || speed > 1000) {
            return wrongUsage(Text::tr("--speed takes a number from 1 to 1000"), *command);
        }
        arguments.speed = speed;
    }
    if (parser.isSet(u"role"_s)) {
        arguments.role = parser.value(u"role"_s);
        const QStringList roles
            = std::ranges::find(optionHelp(), u"role"_s, &OptionHelp::name)->choices;
        if (!roles.contains(arguments.role)) {
            return wrongUsage(
                Text::tr("--role takes one of %1").arg(roles.join(", "_L1)), *command);
        }
    }
    if (parser.isSet(u"tail"_s)) {
        bool isNumber = false;
        arguments.tail = parser.value(u"tail"_s).toInt(&isNumber);
        if (!isNumber || *arguments.tail < -1) {
            return wrongUsage(Text::tr("--tail takes a number, or -1 for all"), *command);
        }
    }
    if (parser.isSet(u"hours"_s)) {
        bool isNumber = false;
        arguments.hours = parser.value(u"hours"_s).toInt(&isNumber);
        if (!isNumber || arguments.hours < 1 || arguments.hours > 87600) {
            return wrongUsage(Text::tr("--hours takes a number from 1 to 87600"), *command);
        }
    }
    return arguments;
}

} // namespace castello::cli
