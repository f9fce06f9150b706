// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/console.h"
#include "model/import/importreport.h"

#include <QJsonArray>

namespace castello::cli {

/// The table of an import, a part for each kind of row.
void showImportNotes(const QList<ImportNote> &notes, const Console &console);
[[nodiscard]] QJsonArray importNotesToJson(const QList<ImportNote> &notes);

} // namespace castello::cli
