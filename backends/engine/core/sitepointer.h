// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"

#include <memory>
#include <stop_token>

namespace castello {

struct Site;
using SitePointer = std::shared_ptr<const Site>;

} // namespace castello
