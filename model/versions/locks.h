// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/versions/catalogue.h"

#include <array>

/// A castle's `versions`, by product.

namespace castello {

/// Those that Flux installs.
inline constexpr std::array kComponentProducts {Product::Longhorn,
    Product::Cilium,
    Product::MetalLb,
    Product::Traefik,
    Product::CertManager,
    Product::MetricsServer,
    Product::Monitoring,
    Product::GatewayApi,
    Product::SnapshotController};

/// The member that locks it.
[[nodiscard]] QString Versions::*lockOf(Product product);

/// The locked version, else the assumed one; empty where there is neither.
[[nodiscard]] QString versionOf(const Castle &castle, Product product);

[[nodiscard]] bool isUsed(const Castle &castle, Product product);

/// Locks the usual version, unless one is locked.
void lockVersion(Castle &castle, Product product);

} // namespace castello
