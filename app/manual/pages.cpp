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

} // namespace

QString manCommands()
{
    QStringList entries;
    for (const CommandHelp &command : commandHelp()) {
        entries << manEntry(usageOf(command), command.description);
    }
    return entries.join(u'\n');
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
    QStringList rows;
    for (const CommandHelp &command : commandHelp()) {
        QStringList options;
        for (const OptionHelp &option : optionsOf(command)) {
            options << u"`--%1`"_s.arg(option.name);
        }
        rows << u"| `%1` | %2 | %3 |"_s.arg(
            u"%1 %2"_s.arg(command.name, command.synopsis).trimmed(),
            command.description,
            options.join(u' '));
    }
    return rows.join(u'\n');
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
