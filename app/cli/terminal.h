// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QByteArray>
#include <QSize>
#include <QtGlobal>

#include <functional>

/// What differs between a Unix terminal and the console of Windows.

namespace castello::cli {

/// Whether a person can be asked: standard input and standard error are a terminal.
[[nodiscard]] bool isInteractive();

/// In characters; not valid where standard output is no terminal.
[[nodiscard]] QSize terminalSize();

/// While it lives, bytes go in and out as they are; with `takesKeys` the terminal passes on every
/// key, Ctrl+C too, and shows none by itself.
class RawTerminal
{
public:
    explicit RawTerminal(bool takesKeys);
    ~RawTerminal() { m_restore(); }
    Q_DISABLE_COPY_MOVE(RawTerminal)

private:
    std::function<void()> m_restore = [] { };
};

/// While it lives, the terminal does not show what is typed.
class HiddenInput
{
public:
    HiddenInput();
    ~HiddenInput();
    Q_DISABLE_COPY_MOVE(HiddenInput)
    [[nodiscard]] bool isTerminal() const { return m_isTerminal; }
    /// The next byte of the input in UTF-8, or EOF.
    [[nodiscard]] int readByte();

private:
    bool m_isTerminal = false;
    bool m_didEcho = false;
#ifdef Q_OS_WIN
    QByteArray m_pending; ///< the unread bytes of one character
#endif
};

/// On Windows, waits for Enter if the window opened this console, which closes with the program.
void keepOwnConsoleOpen();

/// While it exists, the console of Windows reads and writes UTF-8. Lines of output end in LF, as on
/// other platforms.
class Utf8Terminal
{
public:
    Utf8Terminal();
    ~Utf8Terminal();
    Q_DISABLE_COPY_MOVE(Utf8Terminal)

#ifdef Q_OS_WIN
private:
    unsigned m_inputCodePage;
    unsigned m_outputCodePage;
#endif
};

} // namespace castello::cli
