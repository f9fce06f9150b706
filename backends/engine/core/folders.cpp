// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/folders.h"

#include "model/castle/machine.h"
#include "model/providers/porting.h"
#include "model/system/environment.h"

#include <QCryptographicHash>
#include <QDir>

namespace castello {

using namespace Qt::StringLiterals;

QString stateFolder()
{
    return userFolder(UserFolder::State);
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
    return userFolder(UserFolder::Cache) + "/images"_L1;
}

QString fluxFolder()
{
    return userFolder(UserFolder::Cache) + "/flux"_L1;
}

QString gitCopyFolder(const GitRepository &repository)
{
    const QByteArray name = (repository.remote + u' ' + repository.branch).toUtf8();
    return userFolder(UserFolder::Cache) + "/git/"_L1
        + QString::fromLatin1(
            QCryptographicHash::hash(name, QCryptographicHash::Sha256).toHex().first(16));
}

QString journalFolderOf(const Castle &castle)
{
    return QDir::cleanPath(
        castleStateFolder(castleIdOrRehearsalId(castle)) + u'/' + ownFile(castle, {}));
}

} // namespace castello
