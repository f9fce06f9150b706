// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/filechange.h"

#include "model/base/text.h"

#include <QStringList>

namespace castello {

using namespace Qt::StringLiterals;

QString toString(FileChange::Kind kind)
{
    switch (kind) {
    case FileChange::Kind::Added:
        return u"added"_s;
    case FileChange::Kind::Changed:
        return u"changed"_s;
    case FileChange::Kind::Deleted:
        return u"deleted"_s;
    }
    Q_UNREACHABLE_RETURN({});
}

QString toString(ConflictSide side)
{
    return side == ConflictSide::Castle ? QStringLiteral("castle") : QStringLiteral("git");
}

std::optional<ConflictSide> conflictSideNamed(QStringView name)
{
    for (const ConflictSide side : {ConflictSide::Castle, ConflictSide::Git}) {
        if (toString(side) == name) {
            return side;
        }
    }
    return std::nullopt;
}

QString toText(const GitConflict &conflict)
{
    QStringList parts {conflict.path, conflict.object, conflict.field};
    parts.removeAll(QString());
    const QString place = parts.join(u", ");
    return conflict.inGit.isEmpty() && conflict.inCastle.isEmpty()
        ? place
        : Text::tr("%1 (%2 in Git, %3 in the castle)", "a field and its two values")
              .arg(place, conflict.inGit, conflict.inCastle);
}

} // namespace castello
