// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commandhelp.h"

#include "app/cli/help/commandgroups.h"
#include "model/base/text.h"
#include "model/validate/rulecatalogue.h"

#include <algorithm>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr int kLineWidth = 80;
constexpr int kCommandWidth = 31;
constexpr int kOptionWidth = 20;

/// `text` in lines of at most kLineWidth characters. The first line begins with `label`, and the
/// others are indented by its length.
QString wrapped(const QString &label, const QString &text)
{
    QStringList lines {label};
    for (const QString &word : text.split(u' ')) {
        const bool hasWords = lines.last().size() > label.size();
        if (hasWords && lines.last().size() + 1 + word.size() > kLineWidth) {
            lines.append(QString(label.size(), u' ') + word);
        } else {
            lines.last() += hasWords ? u' ' + word : word;
        }
    }
    return lines.join(u'\n') + u'\n';
}

QString heading(const QString &title)
{
    return u"\n%1:\n"_s.arg(title);
}

} // namespace

QString CommandHelp::commandLine(const CommandExample &example) const
{
    return u"castello %1 %2"_s.arg(name, example.arguments).trimmed();
}

QStringList CommandHelp::exitCodes() const
{
    QStringList meanings {onSuccess.isEmpty() ? Text::tr("The command succeeded.") : onSuccess,
        onFailure.isEmpty()
            ? Text::tr("The command failed. The reason is printed to standard error.")
            : onFailure};
    if (!onFindings.isEmpty()) {
        meanings.append(onFindings);
    }
    return meanings;
}

const QList<CommandGroup> &commandGroups()
{
    static const QList<CommandGroup> groups = [] {
        QList<CommandGroup> all {startHelp(),
            castleHelp(),
            clusterHelp(),
            inspectHelp(),
            operateHelp(),
            backupHelp(),
            fluxHelp(),
            keyHelp(),
            providerHelp(),
            labHelp()};
        for (CommandGroup &group : all) {
            for (CommandHelp &command : group.commands) {
                command.options.append(u"verbose"_s);
            }
        }
        return all;
    }();
    return groups;
}

const QList<CommandHelp> &commandHelp()
{
    static const QList<CommandHelp> commands = [] {
        QList<CommandHelp> all;
        for (const CommandGroup &group : commandGroups()) {
            all += group.commands;
        }
        return all;
    }();
    return commands;
}

const CommandHelp *findCommand(const QStringList &words)
{
    for (const int length : {2, 1}) {
        const QString name = words.mid(0, length).join(u' ');
        const auto it = std::ranges::find(commandHelp(), name, &CommandHelp::name);
        if (words.size() >= length && it != commandHelp().end()) {
            return &*it;
        }
    }
    return nullptr;
}

QList<CommandHelp> commandsOfGroup(const QString &word)
{
    QList<CommandHelp> commands;
    for (const CommandHelp &command : commandHelp()) {
        if (command.name.startsWith(word + u' ')) {
            commands.append(command);
        }
    }
    return commands;
}

QList<OptionHelp> optionsOf(const CommandHelp &command)
{
    QList<OptionHelp> options = optionHelp();
    options.removeIf(
        [&command](const OptionHelp &option) { return !command.options.contains(option.name); });
    return options;
}

QString optionUsage(const OptionHelp &option)
{
    return u"--%1 %2"_s.arg(option.name, option.value).trimmed();
}

QString usageOf(const CommandHelp &command)
{
    QString usage = u"castello %1 %2"_s.arg(command.name, command.synopsis).trimmed();
    for (const OptionHelp &option : optionsOf(command)) {
        usage += u" [%1]"_s.arg(optionUsage(option));
    }
    return usage;
}

QString commandText(const CommandHelp &command)
{
    QString text = Text::tr("Usage: %1")
                       .arg(u"castello %1 %2"_s.arg(command.name, command.synopsis).trimmed());
    text += u"\n\n"_s + wrapped({}, command.description) + heading(Text::tr("Examples"));
    for (const CommandExample &example : command.examples) {
        text += u"  # %1\n  %2\n"_s.arg(example.purpose, command.commandLine(example));
    }
    text += heading(Text::tr("Options"));
    for (const OptionHelp &option : optionsOf(command)) {
        text += wrapped(u"  %1 "_s.arg(optionUsage(option), -kOptionWidth), option.description);
    }
    text += heading(Text::tr("Exit codes"));
    int code = 0;
    for (const QString &meaning : command.exitCodes()) {
        text += wrapped(u"  %1  "_s.arg(code++), meaning);
    }
    return text;
}

QString commandList(const QList<CommandHelp> &commands)
{
    QString text;
    for (const CommandHelp &command : commands) {
        const QString form = u"%1 %2"_s.arg(command.name, command.synopsis).trimmed();
        text += u"  %1 %2\n"_s.arg(form.leftJustified(kCommandWidth), command.summary);
    }
    return text;
}

QString ruleList()
{
    QString text;
    for (const RuleInfo &rule : ruleCatalogue()) {
        const QString severity = rule.severity == Severity::Error
            ? Text::tr("error", "severity of a rule")
            : Text::tr("warning", "severity of a rule");
        text += u"  %1 %2 %3 (%4)\n"_s.arg(
            rule.id.leftJustified(27), severity.leftJustified(8), rule.finds, rule.source);
    }
    return text;
}

QString usageText()
{
    QString text = wrapped({},
        Text::tr("Castello %1 designs and deploys Talos Kubernetes clusters on Proxmox VE and AWS. "
                 "A castle is the YAML file that describes one cluster.")
            .arg(QStringLiteral(CASTELLO_VERSION)));
    text += u'\n'
        + wrapped({},
            Text::tr("Run “castello [FILE]” to open the window, or “castello COMMAND” to work in "
                     "the terminal."));
    for (const CommandGroup &group : commandGroups()) {
        text += heading(group.title) + commandList(group.commands);
    }
    return text + u'\n'
        + wrapped({},
            Text::tr("Run “castello help COMMAND” for a command's examples, options and exit "
                     "codes, and “castello help rules” for the validation rules."));
}

} // namespace castello::cli
