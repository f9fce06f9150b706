// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/document/castledocument.h"
#include "model/import/importcastle.h"

#include <cstdlib>

namespace castello::test {

/// Any text is either refused or becomes a castle that reads. `names` are of the parts of the text
/// between form feeds.
inline int checkImport(const QByteArray &text, const QStringList &names)
{
    ImportSources sources;
    const QList<QByteArray> parts = text.split('\f');
    for (qsizetype i = 0; i < std::min(parts.size(), names.size()); ++i) {
        sources.files.append({names.at(i), parts.at(i)});
    }
    const auto imported = importCastle(sources);
    if (imported && !CastleDocument::fromText(imported->text).castle()) {
        std::abort();
    }
    return 0;
}

} // namespace castello::test
