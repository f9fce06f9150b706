// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/client/labpaths.h"

#include "model/system/environment.h"

#include <QCryptographicHash>
#include <QDir>
#include <QStandardPaths>
#include <QUrl>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Room in sockaddr_un::sun_path, with the final zero and what Qt adds while it binds.
constexpr qsizetype kLongestSocketPath = 100;

} // namespace

QString defaultLabFolder()
{
    return userFolder(UserFolder::State) + u"/lab"_s;
}

QString labSocketPath(const QString &stateFolder)
{
    const QString absolute = QDir(stateFolder).absolutePath();
    const QByteArray hash
        = QCryptographicHash::hash(absolute.toUtf8(), QCryptographicHash::Sha256).toHex();
    const QString name = u"castello-lab-%1.sock"_s.arg(QString::fromLatin1(hash.left(16)));
#ifdef Q_OS_WIN // a named pipe is not in a folder
    return name;
#else
    const QString path = absolute + u"/lab.sock"_s;
    if (path.toUtf8().size() <= kLongestSocketPath) {
        return path;
    }
    const QString runtime = QStandardPaths::writableLocation(QStandardPaths::RuntimeLocation);
    return QDir(runtime.isEmpty() ? QDir::tempPath() : runtime).filePath(name);
#endif
}

QString labRepositoryPath(const QString &folder, const QString &remote)
{
    const QUrl url(remote);
    QString path
        = QDir::cleanPath(url.host() + u'/' + url.path()); // no way leads out of the folder
    path.remove(u".."_s);
    return folder + u'/' + (path.endsWith(u".git") ? path : path + u".git"_s);
}

} // namespace castello
