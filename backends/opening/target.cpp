// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/target.h"

#include "backends/engine/core/folders.h"
#include "model/providers/porting.h"

#include <QDir>

namespace castello {

using namespace Qt::StringLiterals;

Target Target::parse(const QString &text)
{
    return text.section(u'/', 0, 0) == u"lab" ? Target {Place::Lab, text.section(u'/', 1)}
                                              : Target {Place::Providers, text};
}

QString Target::toString() const
{
    if (!isLab()) {
        return provider;
    }
    return provider.isEmpty() ? u"lab"_s : u"lab/"_s + provider;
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

QString journalFolderAt(const Castle &castle, Place place)
{
    return place == Place::Lab
        ? QDir::cleanPath(rehearsalFolder(castle) + "/journal/"_L1 + ownFile(castle, {}))
        : journalFolderOf(castle);
}

} // namespace castello
