// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/encryptedfile.h"

#include "model/base/text.h"
#include "model/system/files.h"

#include <QDir>
#include <QFileInfo>

namespace castello {

namespace {

std::unexpected<Error> notReadable(const QFile &file)
{
    return failure(ErrorCode::PermissionDenied,
        Text::tr("the file %1 cannot be read; check who owns it and its permissions")
            .arg(file.fileName()),
        file.errorString());
}

std::unexpected<Error> notWritable(const QString &path, const Error &error)
{
    const QFileInfo existing(path);
    if (existing.exists() && !existing.isWritable()) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("the file %1 is read-only; make it writable and try again").arg(path));
    }
    if (error.code == ErrorCode::PermissionDenied) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("the file %1 cannot be written; check who owns its folder and the permissions")
                .arg(path),
            error.detail);
    }
    return writeFailure(error,
        ErrorCode::Unexpected,
        Text::tr("the file %1 could not be written completely and was left unchanged; free up disk "
                 "space")
            .arg(path));
}

} // namespace

Result<std::optional<QByteArray>> readEncryptedFile(const QString &path)
{
    QFile file(path);
    if (!file.exists()) {
        return std::nullopt;
    }
    if (!file.open(QIODevice::ReadOnly)) {
        return notReadable(file);
    }
    QByteArray content = file.readAll();
    if (file.error() != QFileDevice::NoError) {
        return notReadable(file);
    }
    return content;
}

Result<void> writeEncryptedFile(const QString &path, const QByteArray &content)
{
    const QString folder = QFileInfo(path).absolutePath();
    if (!QDir().mkpath(folder)) {
        return failure(ErrorCode::PermissionDenied,
            Text::tr("the folder %1 cannot be created; check the permissions of its parent folder")
                .arg(folder));
    }
    if (const auto written = replaceFile(path, content, Readers::Owner); !written) {
        return notWritable(path, written.error());
    }
    return {};
}

} // namespace castello
