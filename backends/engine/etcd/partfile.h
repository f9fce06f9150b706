// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/error.h"

#include <QCryptographicHash>
#include <QFile>

namespace castello {

/// A long file that appears whole or not at all: until then it is `NAME.part`, which only its owner
/// may read and which goes with this object. One that a killed program left can be told by its
/// name.
class PartFile
{
public:
    PartFile() = default;
    PartFile(const PartFile &) = delete;
    PartFile &operator=(const PartFile &) = delete;
    ~PartFile();

    /// Errors: PermissionDenied (the folder cannot be written), Conflict (somebody writes it).
    [[nodiscard]] Result<void> open(const QString &path);
    /// Errors: Unexpected (no space left, …).
    [[nodiscard]] Result<void> write(QByteArrayView bytes);
    /// Waits until the disk has all of it. Errors: as write.
    [[nodiscard]] Result<void> flush();
    /// Gives it its name. Precondition: flushed. Errors: as renameFile.
    [[nodiscard]] Result<void> appear();

    [[nodiscard]] qint64 size() const { return m_size; }
    [[nodiscard]] QByteArray sha256() const { return m_hash.result(); }

private:
    [[nodiscard]] std::unexpected<Error> notWhole() const;
    QString m_path;
    QFile m_part;
    QCryptographicHash m_hash {QCryptographicHash::Sha256};
    qint64 m_size = 0;
    bool m_isLeft = false; ///< the part is there and is to go
};

} // namespace castello
