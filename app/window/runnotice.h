// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/runcontroller.h"
#include "app/widgets/messagearea.h"
#include "app/window/actionregistry.h"

#include <QObject>

namespace castello {

/// Tells how a run ended and what to do next, in a message that leads to the Run panel, which tells
/// what happened and what remains.
class RunNotice : public QObject
{
    Q_OBJECT
public:
    /// All must outlive it.
    RunNotice(RunController *run, MessageArea *messages, QWidget *window);

    /// The castle was edited: that it went well, or could not be planned as it was, is no news any
    /// more.
    void forget();

Q_SIGNALS:
    void panelWanted(const QString &id);
    void commandWanted(const QString &id);
    void told(const QString &text, bool hasFailed); ///< of a run

private:
    [[nodiscard]] MessageAction setupAction();
    void tell(const RunReport &report);
    /// How it ended, in one sentence: the Run panel has every failure.
    [[nodiscard]] static QString headline(const RunReport &report);
    void tellFailure(const Error &error);
    /// Opens the panel that shows the same as the command, or else copies the command.
    [[nodiscard]] MessageAction actionFor(const SuggestedCommand &command);
    [[nodiscard]] QList<MessageAction> remediesFor(const Error &error);

    RunController *m_run;
    bool m_isOld = false; ///< what the message tells, after the next edit
    MessageArea *m_messages;
};

} // namespace castello
