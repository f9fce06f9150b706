// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/generate/talos/taloscontract.h"

/// Talos uses the endpoint as the issuer and audience of service account tokens, so a new endpoint
/// invalidates the tokens of running pods. Castello keeps a cluster's first issuer instead, which
/// works in every Talos version. Source: Talos v1.13.9, control_plane_static_pod.go.
namespace castello {

/// The endpoint URL that a control plane's config uses for tokens. Empty if the config cannot be
/// read, or if a patch has replaced both the issuer and the audience.
[[nodiscard]] QString tokenIssuerIn(const QString &config);

/// Sets the issuer and the audience on a control plane. It must precede the user's patches.
[[nodiscard]] TalosPatch tokenIssuerPatch(const QString &issuer, const TalosContract &contract);

} // namespace castello
