// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/system/files.h"

#include "model/base/text.h"
#include "model/system/windowsfiles.h"

#include <QDir>
#include <QFileInfo>
#include <QSaveFile>
#include <QUuid>

#ifdef Q_OS_WIN
#include <io.h>
#else
#include <cstdio>
#include <fcntl.h>
#include <unistd.h>
#endif

using namespace Qt::StringLiterals;

namespace castello {

namespace {

[[maybe_unused]] constexpr auto kOwnerOnly = QFile::ReadOwner | QFile::WriteOwner;

Result<void> withMessage(const QString &path, Result<void> result)
{
    if (!result) {
        const QString message = result.error().code == ErrorCode::Conflict
            ? Text::tr("%1 was not changed, because another program has it open. Close that "
                       "program, or wait for the virus scanner or sync client, and try again")
            : Text::tr("%1 cannot be written; check its permissions and the free space");
        result.error().message = message.arg(QDir::toNativeSeparators(path));
    }
    return result;
}

Result<void> checked(bool hasSucceeded, const QFileDevice &file, ErrorCode code)
{
    return hasSucceeded ? Result<void>() : failure(code, {}, file.errorString());
}

#ifdef Q_OS_LINUX

// Here QSaveFile writes to a file without a name, which nobody can open and no crash leaves behind.
Result<void> writeAndSwap(const QString &path, const QByteArray &content, Readers readers)
{
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly)
        || (readers == Readers::Owner && !file.setPermissions(kOwnerOnly))) {
        return failure(ErrorCode::PermissionDenied, {}, file.errorString());
    }
    return checked(
        file.write(content) == content.size() && file.commit(), file, ErrorCode::Unexpected);
}

#else

Result<void> moveOver(const QString &from, const QString &to)
{
#ifdef Q_OS_WIN
    return windows::moveFile(from, to, true);
#else
    return std::rename(QFile::encodeName(from).constData(), QFile::encodeName(to).constData()) == 0
        ? Result<void>()
        : failure(ErrorCode::Unexpected, {}, qt_error_string());
#endif
}

// QSaveFile can neither create its file as a private one nor retry the rename.
Result<void> writeAndSwap(const QString &path, const QByteArray &content, Readers readers)
{
    const QFileInfo previous(path);
    if (previous.exists() && (!previous.isFile() || !previous.isWritable())) {
        return failure(ErrorCode::PermissionDenied, {}, u"not a writable file"_s);
    }
    const QString target
        = previous.isSymbolicLink() && previous.exists() ? previous.canonicalFilePath() : path;
    QFile file(target + u'.' + QUuid::createUuid().toString(QUuid::Id128).first(8));
    const auto mode = QIODevice::WriteOnly | QIODevice::NewOnly;
    const auto opened = readers == Readers::Owner
        ? openPrivate(file, mode)
        : checked(file.open(mode), file, ErrorCode::PermissionDenied);
    if (!opened) {
        return opened;
    }
    if (readers == Readers::Usual && previous.exists()) {
        file.setPermissions(previous.permissions());
    }
    const auto written = checked(
        file.write(content) == content.size() && flushToDisk(file), file, ErrorCode::Unexpected);
    file.close();
    const auto moved = written.and_then([&] { return moveOver(file.fileName(), target); });
    if (!moved) {
        QFile::remove(file.fileName());
    }
    return moved;
}

#endif

} // namespace

Result<void> openPrivate(QFile &file, QIODevice::OpenMode mode)
{
#ifdef Q_OS_WIN
    if (const auto created
        = windows::createPrivate(file.fileName(), mode.testFlag(QIODevice::NewOnly));
        !created) {
        return withMessage(file.fileName(), created);
    }
    const bool isOpen
        = file.open(mode.setFlag(QIODevice::NewOnly, false) | QIODevice::ExistingOnly);
#else
    const bool isOpen = file.open(mode, kOwnerOnly);
#endif
    return withMessage(file.fileName(), checked(isOpen, file, ErrorCode::PermissionDenied));
}

Result<void> replaceFile(const QString &path, const QByteArray &content, Readers readers)
{
    return withMessage(path, writeAndSwap(path, content, readers));
}

Result<void> renameFile(const QString &from, const QString &to)
{
#ifdef Q_OS_WIN
    return withMessage(from, windows::moveFile(from, to, false));
#else
    QFile file(from);
    return withMessage(from, checked(file.rename(to), file, ErrorCode::PermissionDenied));
#endif
}

bool flushToDisk(QFile &file)
{
#if defined(Q_OS_WIN)
    return file.flush() && ::_commit(file.handle()) == 0;
#elif defined(Q_OS_DARWIN) // network file systems may lack F_FULLFSYNC
    return file.flush()
        && (::fcntl(file.handle(), F_FULLFSYNC) == 0 || ::fsync(file.handle()) == 0);
#else
    return file.flush() && ::fdatasync(file.handle()) == 0;
#endif
}

std::unexpected<Error> writeFailure(const Error &error, ErrorCode code, const QString &message)
{
    return error.code == ErrorCode::Conflict ? std::unexpected(error)
                                             : failure(code, message, error.detail);
}

} // namespace castello
