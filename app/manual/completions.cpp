// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandhelp.h"
#include "app/manual/manual.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

QString row(const QString &before, const QString &word, QString description = {})
{
    return u"'%1|%2|%3'"_s.arg(before, word, description.replace(u'\'', uR"('\'')"_s));
}

QString membersOf(const QString &group)
{
    QStringList names;
    for (const CommandHelp &command : commandsOfGroup(group)) {
        names << command.name.section(u' ', 1);
    }
    return names.join(u", "_s);
}

QStringList rowsOf(const CommandHelp &command)
{
    const QString group
        = command.name.contains(u' ') ? command.name.section(u' ', 0, 0) : QString();
    QStringList rows {row(group, command.name.section(u' ', -1), command.summary)};
    if (!group.isEmpty()) {
        rows << row({}, group, membersOf(group));
    }
    if (command.synopsis.contains(u"FILE")) {
        rows << row(command.name, u"FILE"_s);
    }
    for (const OptionHelp &option : optionsOf(command)) {
        rows << row(command.name, u"--"_s + option.name, option.description);
    }
    return rows << row(command.name, u"--help"_s, u"Show the help of this command"_s);
}

QStringList rowsOf(const OptionHelp &option)
{
    const QString name = u"--"_s + option.name;
    QStringList rows;
    for (const QString &choice : option.choices) {
        rows << row(name, choice);
    }
    if (rows.isEmpty() && !option.value.isEmpty()) {
        const bool isFile = option.value == u"FILE" || option.value == u"PATH";
        rows << row(name, isFile ? u"FILE"_s : QString());
    }
    return rows;
}

} // namespace

QString completionRows()
{
    QStringList rows {row({}, u"help"_s, u"list the commands"_s),
        row({}, u"--help"_s, u"list the commands"_s),
        row({}, u"--version"_s, u"print the version"_s),
        row({}, u"--self-test"_s, u"check the installation"_s)};
    for (const CommandHelp &command : commandHelp()) {
        rows << rowsOf(command);
    }
    for (const OptionHelp &option : optionHelp()) {
        rows << rowsOf(option);
    }
    rows.removeDuplicates();
    return rows.join(u" \\\n        "_s);
}

} // namespace castello::cli
