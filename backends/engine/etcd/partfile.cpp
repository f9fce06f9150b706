// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/etcd/partfile.h"

#include "model/base/text.h"
#include "model/system/files.h"

#include <QDir>
#include <QFileInfo>

namespace castello {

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
    const auto opened = openPrivate(m_part, QIODevice::WriteOnly | QIODevice::NewOnly);
    m_isLeft = opened.has_value();
    if (m_isLeft) {
        return {};
    }
    if (m_part.exists()) {
        return failure(ErrorCode::Conflict,
            Text::tr("another process is writing %1; wait until it has finished")
                .arg(QDir::toNativeSeparators(m_part.fileName())));
    }
    return failure(ErrorCode::PermissionDenied,
        Text::tr("cannot write to the folder %1; check who owns it, its permissions and whether "
                 "its disk is mounted read-only")
            .arg(QDir::toNativeSeparators(QFileInfo(path).path())),
        opened.error().detail);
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
    if (!flushToDisk(m_part)) {
        return notWhole();
    }
    return {};
}

Result<void> PartFile::appear()
{
    m_part.close();
    auto renamed = renameFile(m_part.fileName(), m_path);
    m_isLeft = !renamed;
    return renamed;
}

std::unexpected<Error> PartFile::notWhole() const
{
    return failure(ErrorCode::Unexpected,
        Text::tr("%1 could not be written completely, and the partial file was removed; free up "
                 "space on that disk")
            .arg(QDir::toNativeSeparators(m_path)),
        m_part.errorString());
}

} // namespace castello
