// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

/// Capitalises a note or a progress text, which the command line prints after a prefix. A name at
/// its beginning stays as it is.
[[nodiscard]] QString asSentence(QString text, const Castle &castle);

} // namespace castello
