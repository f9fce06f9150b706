// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandhelp.h"
#include "app/manual/manual.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

QString roff(QString text)
{
    return u"\\&"_s
        + text.replace(u'\\', u"\\e"_s).replace(u'-', u"\\-"_s).replace(u'\'', u"\\(aq"_s);
}

QString manEntry(const QString &term, const QString &description)
{
    return u".TP\n\\fB%1\\fR\n%2"_s.arg(roff(term), roff(description));
}

QString exitCodeLine(const CommandHelp &command)
{
    QString line = u"Exit codes:"_s;
    int code = 0;
    for (const QString &meaning : command.exitCodes()) {
        line += u" (%1) %2"_s.arg(code++).arg(meaning);
    }
    return line;
}

QString markdownEntry(const CommandHelp &command)
{
    QString text = u"### %1\n\n`%2`\n\n%3\n\n```sh\n"_s.arg(
        command.name, usageOf(command), command.description);
    for (const CommandExample &example : command.examples) {
        text += u"# %1\n%2\n"_s.arg(example.purpose, command.commandLine(example));
    }
    return text + u"```\n\n"_s + exitCodeLine(command);
}

} // namespace

QString manCommands()
{
    QStringList lines;
    for (const CommandGroup &group : commandGroups()) {
        lines << u".SS "_s + roff(group.title);
        for (const CommandHelp &command : group.commands) {
            lines << manEntry(usageOf(command), command.summary + u". "_s + command.description);
            for (const CommandExample &example : command.examples) {
                lines << u".IP\n%1:\n.br\n.B %2"_s.arg(
                    roff(example.purpose), roff(command.commandLine(example)));
            }
            lines << u".IP"_s << roff(exitCodeLine(command));
        }
    }
    return lines.join(u'\n');
}

QString manOptions()
{
    QStringList entries;
    for (const OptionHelp &option : optionHelp()) {
        entries << manEntry(optionUsage(option), option.description);
    }
    return entries.join(u'\n');
}

QString markdownCommands()
{
    QStringList blocks;
    for (const CommandGroup &group : commandGroups()) {
        blocks << u"## "_s + group.title;
        for (const CommandHelp &command : group.commands) {
            blocks << markdownEntry(command);
        }
    }
    return blocks.join(u"\n\n"_s);
}

QString markdownOptions()
{
    QStringList rows;
    for (const OptionHelp &option : optionHelp()) {
        rows << u"| `%1` | %2 |"_s.arg(optionUsage(option), option.description);
    }
    return rows.join(u'\n');
}

} // namespace castello::cli
