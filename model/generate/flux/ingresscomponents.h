// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/generate/flux/fluxcomponents.h"

namespace castello {

/// The ClusterIssuer that certificates come from. Each directory of Let's Encrypt has its own: what
/// was issued for trials is not taken for the real one when a castle changes to that.
[[nodiscard]] QString certificateIssuer(const CertManager &settings);

/// The Secret with the DNS provider's API token, in cert-manager's namespace; and the key in it.
inline constexpr QLatin1StringView kDnsTokenSecret {"castello-dns"};
inline constexpr QLatin1StringView kDnsTokenKey {"token"};

/// What leads people to applications: Gateway API, Traefik, cert-manager, as far as the castle has
/// them. `loadBalancer`: the Kustomizations that bring addresses.
[[nodiscard]] QList<FluxComponent> ingressComponents(
    const Castle &castle, const QStringList &loadBalancer);

} // namespace castello
