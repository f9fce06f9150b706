// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/run/enginethread.h"
#include "backends/providers/providerlogins.h"

#include <QObject>

namespace castello {

/// Where the engine's thread asks a person for the code of a second factor. One question at a time;
/// one that nobody waits for any more is withdrawn.
class CodePrompt : public QObject
{
    Q_OBJECT
public:
    /// `engine` must outlive every answer that is given.
    explicit CodePrompt(EngineThread *engine, QObject *parent = nullptr);

    /// For logins; called over there. The prompt must outlive whoever asks. Errors: Cancelled.
    [[nodiscard]] AskCode asker();
    /// Called here; nothing = the person does not want to. Without a question it does nothing.
    void answer(const std::optional<Secret> &code);

Q_SIGNALS:
    void asked(const QString &user, const QString &server); ///< here
    void withdrawn();

private:
    struct Queue;
    EngineThread *m_engine;
    std::shared_ptr<Queue> m_queue; ///< used over there only
};

} // namespace castello
