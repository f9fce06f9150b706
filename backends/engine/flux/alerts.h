// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

#include <QJsonObject>

namespace castello {

/// The error for a key store that lacks the address of the webhook.
[[nodiscard]] Error missingWebhook(const Site &site, const Alerts &alerts);

/// The Secret with the address of the webhook for Flux's alerts; never to be shown. Nothing where
/// the castle has no alerts, or where only the cluster has the address, from another operator.
/// Errors: NotFound (nobody has it), InvalidInput (it is no address), those of the key store.
[[nodiscard]] Async<std::optional<QJsonObject>> alertsSecret(
    ClusterPointer cluster, std::stop_token stop);

} // namespace castello
