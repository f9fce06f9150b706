// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/diagnostic.h"
#include "model/castle/castle.h"

namespace castello {

/// One change for each item in which `edited` differs from `deployed`. It gives that item its
/// deployed settings back and leaves the other edits alone. The castle's identity and its age
/// recipients are never reverted.
[[nodiscard]] QList<DocumentChange> discardChoices(const Castle &edited, const Castle &deployed);

} // namespace castello
