// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/folders.h"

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

QString labFolder()
{
    return stateFolder() + "/lab"_L1;
}

QString rehearsalFolder(const Castle &castle)
{
    return labFolder() + "/castles/"_L1
        + (castle.id             ? castle.id->toString(QUuid::WithoutBraces)
                : castle.replica ? castle.replica->origin
                                 : castle.name);
}

QString journalFolderOf(const Castle &castle, bool isLab)
{
    const QString folder = isLab ? rehearsalFolder(castle) + "/journal"_L1
                                 : castleStateFolder(castleIdOrRehearsalId(castle));
    return QDir::cleanPath(folder + u'/' + ownFile(castle, {}));
}

} // namespace castello
