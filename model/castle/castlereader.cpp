// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/castlereader.h"

#include "model/base/text.h"
#include "model/castle/castlegrammar.h"

#include <QRegularExpression>

namespace castello {

using grammar::Cursor;

namespace {

/// Whether the document is of a form that this version reads; if not, nothing else is worth saying.
bool checkForm(const Cursor &cursor)
{
    static const QRegularExpression ours(QStringLiteral(R"(\Acastello/v([0-9]{1,6})\z)"));
    const YamlValue *version = cursor.value().find(u"apiVersion");
    const YamlValue *kind = cursor.value().find(u"kind");
    if (version && version->text() != grammar::kApiVersion) {
        const Cursor at(
            *version, QStringLiteral("apiVersion"), version->position(), cursor.findings());
        const bool isNewer = ours.match(version->text()).captured(1).toInt() > 1;
        at.report(QStringLiteral("api-version"),
            isNewer ? Text::tr("This castle was written for a newer Castello (%1); update Castello")
                          .arg(version->text())
                    : Text::tr("“%1” is not a valid apiVersion for a castle file; use castello/v1")
                          .arg(version->text()));
        return false;
    }
    if (kind && kind->text() != grammar::kDocumentKind) {
        const Cursor at(*kind, QStringLiteral("kind"), kind->position(), cursor.findings());
        at.report(QStringLiteral("api-version"),
            Text::tr("This document is a “%1”, not a Castle").arg(kind->text()));
        return false;
    }
    return true;
}

} // namespace

CastleReading readCastle(const YamlValue &document)
{
    CastleReading result;
    const Cursor cursor(document, {}, document.position(), result.diagnostics);
    if (!checkForm(cursor)) {
        return result;
    }
    Castle castle;
    if (grammar::readFields<Castle>(cursor, grammar::castleFields(), castle)) {
        result.castle = std::move(castle);
    }
    return result;
}

} // namespace castello
