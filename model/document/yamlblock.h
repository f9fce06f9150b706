// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/document/castledocument.h"

namespace castello {

/// Free-form YAML inside a castle file: the values of a Helm chart, or a list of Talos patches.

/// The dotted path of an item's block; empty if the item has none.
[[nodiscard]] QString yamlBlockPath(const QString &item);
/// The block as a document of its own, without comments; empty if it is not set.
[[nodiscard]] QString yamlBlockText(const CastleDocument &document, const QString &path);

struct YamlBlockEdit
{
    DocumentChange change {}; ///< has no edits if the value stays the same
    QList<Diagnostic> findings {}; ///< with positions in the block's text
};
/// Tries the text in a copy of the document. An empty text removes the block. Only the keys that
/// differ are written, so the comments of the others stay.
[[nodiscard]] YamlBlockEdit editYamlBlock(
    const CastleDocument &document, const QString &path, const QString &text);

} // namespace castello
