// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/ownterminal.h"

#include "model/base/shellword.h"

#include <QProcess>
#include <QStandardPaths>

namespace castello {

using namespace Qt::StringLiterals;

bool runInOwnTerminal(const QStringList &command)
{
#if defined(Q_OS_WIN)
    return QProcess::startDetached(u"conhost.exe"_s, command);
#elif defined(Q_OS_MACOS)
    const QString script
        = u"on run argv\ntell application \"Terminal\"\nactivate\ndo script (item 1 of argv)\nend tell\nend run"_s;
    return QProcess::startDetached(
        u"/usr/bin/osascript"_s, {u"-e"_s, script, commandLineOf(command)});
#else
    const QList<QStringList> terminals {{qEnvironmentVariable("TERMINAL"), u"-e"_s},
        {u"xdg-terminal-exec"_s},
        {u"x-terminal-emulator"_s, u"-e"_s},
        {u"konsole"_s, u"-e"_s},
        {u"ptyxis"_s, u"--"_s},
        {u"gnome-terminal"_s, u"--"_s},
        {u"xfce4-terminal"_s, u"-x"_s},
        {u"xterm"_s, u"-e"_s}};
    const QStringList waiting {u"sh"_s, u"-c"_s, u"\"$@\" || read -r line"_s, u"sh"_s};
    return std::ranges::any_of(terminals, [&](const QStringList &terminal) {
        const QString program = terminal.first().isEmpty()
            ? QString()
            : QStandardPaths::findExecutable(terminal.first());
        return !program.isEmpty()
            && QProcess::startDetached(program, terminal.sliced(1) + waiting + command);
    });
#endif
}

QString commandLineOf(const QStringList &command)
{
    QStringList words;
    std::ranges::transform(command, std::back_inserter(words), shellWord);
    return words.join(u' ');
}

} // namespace castello
