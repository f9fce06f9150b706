// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/castle/sections.h"

namespace castello::grammar {

inline constexpr QStringView kApiVersion = u"castello/v1";
inline constexpr QStringView kDocumentKind = u"Castle";

/// Every key of a castle's document, in the order in which it is written.
[[nodiscard]] std::span<const Field<Castle>> castleFields();

} // namespace castello::grammar
