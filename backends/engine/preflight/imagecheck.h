// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "model/base/diagnostic.h"
#include "model/plan/plan.h"

#include <stop_token>

namespace castello {

/// Why a query of the castle's Image Factory failed, translated.
[[nodiscard]] QString imageFactoryFailure(const Castle &castle, const Error &error);

/// Whether the Image Factory can be reached and builds the castle's version of Talos, when the plan
/// fetches an image. Errors: Cancelled.
[[nodiscard]] Async<QList<Diagnostic>> checkImage(
    SitePointer site, Plan plan, std::stop_token stop);

/// Whether the Image Factory has the castle's extensions for each version of Talos that the plan
/// installs. A factory that cannot be asked is no finding.
[[nodiscard]] Async<QList<Diagnostic>> checkExtensionNames(
    SitePointer site, Plan plan, std::stop_token stop);

} // namespace castello
