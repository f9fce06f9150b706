// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/window/commands/ownterminal.h"

#include "model/base/shellword.h"

#include <QDir>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryFile>

#ifdef Q_OS_WIN
#include <windows.h>
#endif

namespace castello {

using namespace Qt::StringLiterals;

bool runInOwnTerminal(const QStringList &command)
{
#if defined(Q_OS_WIN)
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"CASTELLO_OWN_CONSOLE"_s, u"1"_s); // see keepOwnConsoleOpen()
    QProcess process;
    process.setProgram(command.first());
    process.setArguments(command.sliced(1));
    process.setProcessEnvironment(environment);
    process.setCreateProcessArgumentsModifier([](QProcess::CreateProcessArguments *arguments) {
        arguments->flags = CREATE_NEW_CONSOLE | CREATE_UNICODE_ENVIRONMENT;
        arguments->inheritHandles = false;
        arguments->startupInfo->dwFlags &= ~DWORD(STARTF_USESTDHANDLES);
    });
    return process.startDetached();
#elif defined(Q_OS_MACOS)
    // Opening a .command file needs no permission to control Terminal.
    const QString script = writeCommandFile(command);
    return !script.isEmpty() && QProcess::execute(u"/usr/bin/open"_s, {script}) == 0;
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

QString writeCommandFile(const QStringList &command)
{
    // Terminal does not inherit our environment.
    const QString home = qEnvironmentVariable("CASTELLO_HOME");
    const QString script = u"#!/bin/sh\nrm -- \"$0\"\nCASTELLO_HOME=%1 %2 || read -r line\n"_s.arg(
        shellWord(home.isEmpty() ? home : QDir(home).absolutePath()), commandLineOf(command));
    QTemporaryFile file(QDir::temp().filePath(u"castello-XXXXXX.command"_s));
    if (!file.open() || file.write(script.toUtf8()) < 0 || !file.flush()
        || !file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner)) {
        return {};
    }
    file.setAutoRemove(false);
    return file.fileName();
}

QString commandLineOf(const QStringList &command)
{
    QStringList words;
    std::ranges::transform(command, std::back_inserter(words), localShellWord);
    return words.join(u' ');
}

} // namespace castello
