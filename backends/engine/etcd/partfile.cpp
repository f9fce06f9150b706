// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/etcd/partfile.h"

#include "model/base/text.h"

#include <QDir>
#include <QFileInfo>

#ifdef Q_OS_WIN
#include <io.h>
#else
#include <unistd.h>
#endif

namespace castello {

namespace {

bool isOnDisk(int handle)
{
#ifdef Q_OS_WIN
    return ::_commit(handle) == 0;
#else
    return ::fsync(handle) == 0;
#endif
}

} // namespace

PartFile::~PartFile()
{
    if (m_isLeft) {
        m_part.close(); // its own remove() gives up if the last bytes cannot be written
        QFile::remove(m_part.fileName());
    }
}

Result<void> PartFile::open(const QString &path)
{
    m_path = path;
    m_part.setFileName(path + QStringLiteral(".part"));
    const auto mode = QIODevice::WriteOnly | QIODevice::NewOnly;
    m_isLeft = m_part.open(mode, QFile::ReadOwner | QFile::WriteOwner);
    if (m_isLeft) {
        return {};
    }
    if (m_part.exists()) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 is being written by somebody else; wait until that is over")
                .arg(QDir::toNativeSeparators(m_part.fileName())));
    }
    return failure(ErrorCode::PermissionDenied,
        Text::tr("nothing can be written into the folder %1; check who owns it, its permissions "
                 "and whether its disk is mounted read-only")
            .arg(QDir::toNativeSeparators(QFileInfo(path).path())),
        m_part.errorString());
}

Result<void> PartFile::write(QByteArrayView bytes)
{
    if (m_part.write(bytes.data(), bytes.size()) != bytes.size()) {
        return notWhole();
    }
    m_hash.addData(bytes);
    m_size += bytes.size();
    return {};
}

Result<void> PartFile::flush()
{
    if (!m_part.flush() || !isOnDisk(m_part.handle())) {
        return notWhole();
    }
    return {};
}

Result<void> PartFile::appear()
{
    m_isLeft = !m_part.rename(m_path); // closes it
    return m_isLeft ? notWhole() : Result<void>();
}

std::unexpected<Error> PartFile::notWhole() const
{
    return failure(ErrorCode::Unexpected,
        Text::tr("%1 could not be written whole, and nothing of it is left; make room on that disk")
            .arg(QDir::toNativeSeparators(m_path)),
        m_part.errorString());
}

} // namespace castello
