// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/workspace/documentsession.h"
#include "qml/workspace/selection.h"

/// Edits that the canvas and the inspector share. They take items of the castle and notes alike,
/// and each is one step of undo.
namespace castello {

/// A refusal is told by DocumentSession::refused.
void removeSelection(DocumentSession *session, Selection *selection);

/// What renameAndSelect would replace; nothing if the item cannot be renamed.
[[nodiscard]] std::optional<QString> editableName(
    const DocumentSession &session, const QString &path);

/// Returns false if the item has that name already. Errors: as renameItem.
[[nodiscard]] Result<bool> renameAndSelect(
    DocumentSession *session, Selection *selection, const QString &path, const QString &name);

/// Returns its path.
QString addNote(DocumentSession *session,
    const QString &stepName,
    const CanvasNote &note,
    const QPointF &place);

} // namespace castello
