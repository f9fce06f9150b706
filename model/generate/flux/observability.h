// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/flux/fluxcomponents.h"

namespace castello {

/// The Secret in flux-system with the `address` of the webhook for alerts.
inline constexpr QLatin1StringView kAlertsSecret {"castello-alerts"};

/// metrics-server, monitoring and alerts, as far as the castle has them.
[[nodiscard]] QList<FluxComponent> observabilityComponents(const Castle &castle);

} // namespace castello
