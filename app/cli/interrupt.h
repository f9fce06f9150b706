// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

#include <functional>
#include <stop_token>

class QSocketNotifier;

namespace castello::cli {

/// Turns Ctrl-C and SIGTERM into a stop request. A second one ends the process at once.
class Interrupt : public QObject
{
    Q_OBJECT
public:
    explicit Interrupt(QObject *parent = nullptr);
    ~Interrupt() override;
    [[nodiscard]] std::stop_token token() const { return m_source.get_token(); }
    /// Requests the stop from the event loop, without a message.
    void stopQuietly();
    /// Calls `closed` when standard output is a pipe whose reader has gone, also if nothing is
    /// written. Does nothing on Windows.
    void whenOutputCloses(const std::function<void()> &closed);

private:
    void requestStop();
    std::stop_source m_source;
    QSocketNotifier *m_notifier = nullptr;
};

/// While it lives, Ctrl+C ends the wait for what a person types; else the wait would go on.
class TypingCanEnd
{
public:
    TypingCanEnd();
    ~TypingCanEnd();
    TypingCanEnd(const TypingCanEnd &) = delete;
    TypingCanEnd &operator=(const TypingCanEnd &) = delete;
};

} // namespace castello::cli
