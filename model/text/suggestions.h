// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

namespace castello {

/// The value of `--provider` for a place: `lab`, `CLOUD` or `lab/CLOUD`; empty = where the castle's
/// groups say.
[[nodiscard]] QString providerArgument(bool isLab, const QString &cloud);

/// `text`, in which the suggested commands (“castello health FILE”) mean that place too. Without it
/// they would act on the machines at home.
[[nodiscard]] QString suggestedAt(const QString &providerArgument, QString text);

} // namespace castello
