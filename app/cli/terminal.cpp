// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/terminal.h"

#include "model/base/text.h"

#include <cstdio>
#include <optional>

#ifdef Q_OS_WIN
#include <fcntl.h>
#include <io.h>
#include <windows.h>
#else
#include <sys/ioctl.h>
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

QSize terminalSize()
{
    CONSOLE_SCREEN_BUFFER_INFO screen {};
    if (!GetConsoleScreenBufferInfo(GetStdHandle(STD_OUTPUT_HANDLE), &screen)) {
        return {};
    }
    const SMALL_RECT &shown = screen.srWindow;
    return {shown.Right - shown.Left + 1, shown.Bottom - shown.Top + 1};
}

RawTerminal::RawTerminal(bool takesKeys)
{
    _setmode(_fileno(stdin), _O_BINARY);
    const HANDLE input = GetStdHandle(STD_INPUT_HANDLE);
    const HANDLE output = GetStdHandle(STD_OUTPUT_HANDLE);
    DWORD inputMode = 0;
    DWORD outputMode = 0;
    if (takesKeys && GetConsoleMode(input, &inputMode) && GetConsoleMode(output, &outputMode)) {
        SetConsoleMode(input, ENABLE_VIRTUAL_TERMINAL_INPUT);
        SetConsoleMode(output, outputMode | ENABLE_VIRTUAL_TERMINAL_PROCESSING);
        m_restore = [=] {
            SetConsoleMode(input, inputMode);
            SetConsoleMode(output, outputMode);
        };
    }
}

// Older consoles give getchar() a zero for each character beyond ASCII.
int HiddenInput::readByte()
{
    if (!m_isTerminal) {
        return std::getchar();
    }
    QString character;
    while (m_pending.isEmpty()) {
        char16_t unit = 0;
        DWORD count = 0;
        if (!ReadConsoleW(GetStdHandle(STD_INPUT_HANDLE), &unit, 1, &count, nullptr)
            || count == 0) {
            return EOF;
        }
        if (unit != u'\r') {
            character += QChar(unit);
        }
        if (!QChar::isHighSurrogate(unit)) {
            m_pending = character.toUtf8();
        }
    }
    const auto byte = uchar(m_pending.front());
    m_pending.removeFirst();
    return byte;
}

void keepOwnConsoleOpen()
{
    if (qEnvironmentVariableIsSet("CASTELLO_OWN_CONSOLE") && isInteractive()) {
        std::fputs(qUtf8Printable(Text::tr("Press Enter to close this window.")), stderr);
        (void)HiddenInput().readByte();
    }
}

Utf8Terminal::Utf8Terminal()
    : m_inputCodePage(GetConsoleCP())
    , m_outputCodePage(GetConsoleOutputCP())
{
    SetConsoleCP(CP_UTF8);
    SetConsoleOutputCP(CP_UTF8);
    _setmode(_fileno(stdout), _O_BINARY);
    _setmode(_fileno(stderr), _O_BINARY);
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

QSize terminalSize()
{
    winsize size {};
    return ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 ? QSize(size.ws_col, size.ws_row) : QSize();
}

RawTerminal::RawTerminal(bool takesKeys)
{
    termios before {};
    if (takesKeys && tcgetattr(STDIN_FILENO, &before) == 0) {
        termios raw = before;
        cfmakeraw(&raw);
        tcsetattr(STDIN_FILENO, TCSANOW, &raw);
        m_restore = [before] { tcsetattr(STDIN_FILENO, TCSANOW, &before); };
    }
}

int HiddenInput::readByte()
{
    return std::getchar();
}

void keepOwnConsoleOpen() { }

Utf8Terminal::Utf8Terminal() = default;
Utf8Terminal::~Utf8Terminal() = default;

#endif

} // namespace castello::cli
