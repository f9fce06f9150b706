// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QObject>

#include <memory>

namespace castello::cli {

/// Standard input, piece by piece, without holding up the event loop: a thread waits for it, since
/// no notifier works for files, pipes and consoles on every system.
class InputReader : public QObject
{
    Q_OBJECT
public:
    explicit InputReader(QObject *parent);
    ~InputReader() override;

    /// Asks for the next piece, unless that was done already.
    void readMore();

Q_SIGNALS:
    void read(const QByteArray &bytes); ///< none = its end

private:
    struct Shared;
    static void waitForInput(const std::shared_ptr<Shared> &shared);

    std::shared_ptr<Shared> m_shared;
    bool m_isAsked = false;
};

} // namespace castello::cli
