// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QStringList>

class QCoreApplication;

namespace castello {

/// What the command line and the window do alike when they start: name, version, logging, language
/// (`it`; empty = the system's).
void prepareApplication(QCoreApplication &application, const QString &language = {});

/// Tells the libraries below what a canvas with hundreds of machines needs. Call it first.
/// - Large pieces of memory go back to the system when they are freed: left to itself, glibc keeps
/// pictures of the view in its heap, 12 MiB for a large castle.
/// - Qt Quick uses its software renderer. The diagram is one painted image, which a graphics card
/// would only copy, and emulated OpenGL is several times slower.
void prepareDrawing();

/// Returns the memory that the start needed only briefly to the system, where that is possible.
void releaseFreeMemory();

/// Whether a word on the command line can name a castle: it ends in `.yaml` or `.yml`.
[[nodiscard]] bool isCastleFileName(const QString &word);

/// Whether these words (without the program's name) ask for the window: none at all or one castle
/// file, and a display to show it on.
[[nodiscard]] bool wantsWindow(const QStringList &words);

} // namespace castello
