// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/run/passphraseprompt.h"

namespace castello {

Result<Secret> PassphrasePrompt::ask(PassphraseKeyStore::Purpose purpose)
{

    QMutexLocker lock(&m_mutex);
    m_answer.reset();
    m_isWaiting = !m_isClosed;
    if (m_isWaiting) {
        Q_EMIT asked(purpose == PassphraseKeyStore::Purpose::CreateFile);
    }
    while (m_isWaiting) {
        m_answered.wait(&m_mutex);
    }
    if (!m_answer) {
        return failure(ErrorCode::Cancelled, tr("no passphrase was entered"));
    }
    return *std::exchange(m_answer, {});
}

void PassphrasePrompt::answer(std::optional<Secret> passphrase)
{
    const QMutexLocker lock(&m_mutex);
    if (m_isWaiting) {
        m_answer = std::move(passphrase);
        m_isWaiting = false;
        m_answered.wakeAll();
    }
}

void PassphrasePrompt::close()
{
    {
        const QMutexLocker lock(&m_mutex);
        m_isClosed = true;
    }
    answer({});
}

} // namespace castello
