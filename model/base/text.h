// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

namespace castello {

/// `Text::tr("…")` translates outside of a QObject. All such texts share one context: where the
/// same English means two things, the second argument tells them apart.
struct Text
{
    Q_DECLARE_TR_FUNCTIONS(castello::Text)
};

} // namespace castello
