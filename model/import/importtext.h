// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QCoreApplication>

namespace castello {

struct ImportText
{
    Q_DECLARE_TR_FUNCTIONS(castello::Import)
};

/// Stands in a text for a part that only Terraform knows.
inline constexpr QStringView kUnknownPart {u"‹?›"};

} // namespace castello
