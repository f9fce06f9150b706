// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/edit/gestures.h"

#include <QSizeF>

namespace castello {

/// What the palette shows of a kind of item, and the canvas while it is dragged.
struct PaletteEntry
{
    PaletteKind kind;
    QString id; ///< untranslated, for tests: `controlPlanes`
    QString icon; ///< name of a glyph (qml/theme/glyphimage.h)
    QString label; ///< translated
    QString help; ///< translated, one or two sentences
    QSizeF ghost; ///< scene units: about the size of the new item
};

struct PaletteGroup
{
    QString title; ///< translated
    QList<PaletteKind> kinds;
    QString shortTitle {}; ///< translated, for the closed sidebar; empty = it has no button there
};

/// In the order of the palette. Every kind is in one group.
[[nodiscard]] QList<PaletteGroup> paletteGroups();
[[nodiscard]] QList<PaletteEntry> paletteEntries();
[[nodiscard]] PaletteEntry paletteEntry(PaletteKind kind);

} // namespace castello
