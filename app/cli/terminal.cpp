// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminal.h"

#include <cstdio>
#include <optional>

#ifdef Q_OS_WIN
#include <windows.h>
#else
#include <termios.h>
#include <unistd.h>
#endif

namespace castello::cli {

namespace {

/// Returns how it was before; nothing where standard input is no terminal.
std::optional<bool> exchangeEcho(bool echoes)
{
#ifdef Q_OS_WIN
    const HANDLE input = GetStdHandle(STD_INPUT_HANDLE);
    DWORD mode = 0;
    if (!GetConsoleMode(input, &mode)) {
        return {};
    }
    SetConsoleMode(input, echoes ? mode | ENABLE_ECHO_INPUT : mode & ~DWORD(ENABLE_ECHO_INPUT));
    return (mode & ENABLE_ECHO_INPUT) != 0;
#else
    termios terminal {};
    if (tcgetattr(STDIN_FILENO, &terminal) != 0) {
        return {};
    }
    const tcflag_t mode = terminal.c_lflag;
    terminal.c_lflag = echoes ? mode | ECHO : mode & ~tcflag_t(ECHO);
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &terminal);
    return (mode & ECHO) != 0;
#endif
}

} // namespace

HiddenInput::HiddenInput()
{
    const auto before = exchangeEcho(false);
    m_isTerminal = before.has_value();
    m_didEcho = before.value_or(false);
}

HiddenInput::~HiddenInput()
{
    if (m_isTerminal) {
        exchangeEcho(m_didEcho);
        std::fputc('\n', stderr);
    }
}

#ifdef Q_OS_WIN

bool isInteractive()
{
    DWORD mode = 0; // _isatty takes NUL for a terminal
    return GetConsoleMode(GetStdHandle(STD_INPUT_HANDLE), &mode)
        && GetConsoleMode(GetStdHandle(STD_ERROR_HANDLE), &mode);
}

Utf8Terminal::Utf8Terminal()
    : m_inputCodePage(GetConsoleCP())
    , m_outputCodePage(GetConsoleOutputCP())
{
    SetConsoleCP(CP_UTF8);
    SetConsoleOutputCP(CP_UTF8);
}

Utf8Terminal::~Utf8Terminal()
{
    SetConsoleCP(m_inputCodePage);
    SetConsoleOutputCP(m_outputCodePage);
}

#else

bool isInteractive()
{
    return isatty(STDIN_FILENO) && isatty(STDERR_FILENO);
}

Utf8Terminal::Utf8Terminal() = default;
Utf8Terminal::~Utf8Terminal() = default;

#endif

} // namespace castello::cli
