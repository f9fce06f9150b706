// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

/// What a task does, translated: `backs VM 420 up`. `type` and `subject` as a UPID has them; a type
/// that has no words stays as it is.
[[nodiscard]] QString taskText(const QString &type, const QString &subject);

} // namespace castello
