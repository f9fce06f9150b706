// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QString>
#include <QStringList>

/// The table of commands and options: what is documented is what is accepted.

namespace castello::cli {

struct OptionHelp
{
    QString name; ///< long name, without dashes
    QString value; ///< what follows it: `FACTOR`; empty = it is a switch
    QString description; ///< translated
    QStringList choices {}; ///< values that a shell offers
};

struct CommandExample
{
    QString purpose; ///< translated
    QString arguments; ///< what follows the command's name, as typed in a POSIX shell
};

/// One command as it is documented and checked. All its prose is translated.
struct CommandHelp
{
    QString name; ///< `lab status` counts as one
    QString synopsis {}; ///< positional arguments, for example `FILE PATH VALUE`
    QString summary; ///< a short phrase for lists and completions
    QString description; ///< whole sentences
    QStringList options {}; ///< long names that the command takes
    int leastPositional = 0;
    int mostPositional = 0;
    QList<CommandExample> examples;
    QString onSuccess {}; ///< what exit code 0 means; empty = the general text
    QString onFailure {}; ///< the same for exit code 1
    QString onFindings {}; ///< the same for exit code 2; empty = the command never returns it

    /// `castello plan my.castle.yaml --destroy`
    [[nodiscard]] QString commandLine(const CommandExample &example) const;
    /// The meanings of the exit codes, beginning with 0.
    [[nodiscard]] QStringList exitCodes() const;
};

/// The commands for one kind of task.
struct CommandGroup
{
    QString title; ///< translated
    QList<CommandHelp> commands {};
};

[[nodiscard]] const QList<CommandGroup> &commandGroups();
[[nodiscard]] const QList<OptionHelp> &optionHelp();
/// Every command, in the order of the help text.
[[nodiscard]] const QList<CommandHelp> &commandHelp();
/// The command that these words begin with; null when there is none.
[[nodiscard]] const CommandHelp *findCommand(const QStringList &words);
/// `lab` → `lab status`, `lab reset` …; empty when the word is no group.
[[nodiscard]] QList<CommandHelp> commandsOfGroup(const QString &word);

[[nodiscard]] QList<OptionHelp> optionsOf(const CommandHelp &command);

/// `--speed FACTOR`
[[nodiscard]] QString optionUsage(const OptionHelp &option);
/// One line: `castello plan FILE [--provider lab] …`.
[[nodiscard]] QString usageOf(const CommandHelp &command);
/// Everything about one command.
[[nodiscard]] QString commandText(const CommandHelp &command);
/// One line a command.
[[nodiscard]] QString commandList(const QList<CommandHelp> &commands);
/// The whole help.
[[nodiscard]] QString usageText();

/// Everything that a castle is checked for.
[[nodiscard]] QString ruleList();

} // namespace castello::cli
