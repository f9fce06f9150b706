// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/folders.h"

#include "model/castle/machine.h"
#include "model/providers/porting.h"

#include <QCryptographicHash>
#include <QDir>
#include <QStandardPaths>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString cacheFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation) + "/castello"_L1;
}

} // namespace

QString stateFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericStateLocation) + "/castello"_L1;
}

QString logFile()
{
    return stateFolder() + "/castello.log"_L1;
}

QString castleStateFolder(const QUuid &castle)
{
    return stateFolder() + "/castles/"_L1 + castle.toString(QUuid::WithoutBraces);
}

QString imageFolder()
{
    return cacheFolder() + "/images"_L1;
}

QString fluxFolder()
{
    return cacheFolder() + "/flux"_L1;
}

QString gitCopyFolder(const GitRepository &repository)
{
    const QByteArray name = (repository.remote + u' ' + repository.branch).toUtf8();
    return cacheFolder() + "/git/"_L1
        + QString::fromLatin1(
            QCryptographicHash::hash(name, QCryptographicHash::Sha256).toHex().first(16));
}

QString journalFolderOf(const Castle &castle)
{
    return QDir::cleanPath(
        castleStateFolder(castleIdOrRehearsalId(castle)) + u'/' + ownFile(castle, {}));
}

} // namespace castello
