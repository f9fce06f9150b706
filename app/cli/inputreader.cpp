// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/inputreader.h"

#include <QMutex>
#include <QSemaphore>

#include <thread>
#include <unistd.h>

namespace castello::cli {

struct InputReader::Shared
{
    QSemaphore wishes;
    QMutex mutex;
    InputReader *reader = nullptr; ///< while it lives
};

InputReader::InputReader(QObject *parent)
    : QObject(parent)
    , m_shared(std::make_shared<Shared>())
{
    m_shared->reader = this;
    std::thread(waitForInput, m_shared).detach(); // a read cannot be called off
}

InputReader::~InputReader()
{
    const QMutexLocker lock(&m_shared->mutex);
    m_shared->reader = nullptr;
}

void InputReader::readMore()
{
    if (!std::exchange(m_isAsked, true)) {
        m_shared->wishes.release();
    }
}

void InputReader::waitForInput(const std::shared_ptr<Shared> &shared)
{
    constexpr unsigned kPiece = 32 * 1024;
    for (bool goesOn = true; goesOn;) {
        shared->wishes.acquire();
        QByteArray bytes(kPiece, 0);
        bytes.resize(std::max<qsizetype>(::read(STDIN_FILENO, bytes.data(), kPiece), 0));
        const QMutexLocker lock(&shared->mutex);
        goesOn = shared->reader != nullptr && !bytes.isEmpty();
        if (InputReader *reader = shared->reader) {
            QMetaObject::invokeMethod(reader, [reader, bytes] {
                reader->m_isAsked = false;
                Q_EMIT reader->read(bytes);
            });
        }
    }
}

} // namespace castello::cli
