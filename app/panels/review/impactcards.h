// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/widgets/parts.h"
#include "model/preview/impact.h"

namespace castello {

[[nodiscard]] Tone toneOf(Impact::Level level);
/// The four answers as two rows of cards.
[[nodiscard]] QWidget *newImpactCards(const QList<Impact> &impacts);

} // namespace castello
