// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/documentchange.h"
#include "model/castle/castle.h"

namespace castello {

/// The edit that lets one more age recipient read everything of the castle.
[[nodiscard]] PathEdit withOperator(const SecretsSettings &secrets, const QString &recipient);

} // namespace castello
