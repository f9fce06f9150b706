// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "qml/diagram/scene.h"

namespace castello {

struct Castle;

/// Paths of the items that have the text in their name, in what stands below it, or, machines, in
/// an address or the id of a VM that the castle gives them; in the order of the picture. None for
/// an empty text.
[[nodiscard]] QStringList searchItems(
    const QList<CanvasItem> &items, const Castle &castle, const QString &text);

} // namespace castello
