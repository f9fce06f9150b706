// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

class QScrollArea;

namespace castello {

/// Keeps the content of `area` in place when the area grows while it is scrolled to the end: empty
/// room appears below the content instead. The content needs a layout.
void keepScrollPosition(QScrollArea *area);

} // namespace castello
