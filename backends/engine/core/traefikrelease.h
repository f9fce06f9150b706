// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"

#include <QJsonObject>

namespace castello {

/// The settings of Traefik's HelmRelease that other steps depend on. Without a release, none is on.
struct TraefikRelease
{
    bool isSettled = true; ///< false while the running pods may have other settings
    bool acceptsProxyProtocol = false; ///< on both entry points
    bool allowsExternalNames = false; ///< as backends of Ingresses
};

/// Errors: those of the Kubernetes API.
[[nodiscard]] Async<TraefikRelease> readTraefikRelease(
    ClusterPointer cluster, std::stop_token stop);

} // namespace castello
