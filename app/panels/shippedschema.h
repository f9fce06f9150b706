// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/schema/castleschema.h"

namespace castello {

/// What people read about the fields of a castle, in the language of the application.
[[nodiscard]] const CastleSchema &shippedSchema();

/// The same with the fields that this castle's providers have.
[[nodiscard]] CastleSchema shippedSchema(const Castle &castle);

} // namespace castello
