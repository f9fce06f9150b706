// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/cluster.h"
#include "backends/providers/provider.h"

namespace castello {

/// Asks the providers only. With `before`, they read only the VMs that their lists show as changed.
[[nodiscard]] Async<ObservedWorld> observeProviders(
    SitePointer site, std::optional<ObservedWorld> before, std::stop_token stop);

/// What several providers said, by their keys, as one world.
[[nodiscard]] ObservedWorld worldOf(const Site &site, const QMap<QString, ProviderWorld> &seen);

/// Whether only its providers know where the castle's machines and its endpoint are.
[[nodiscard]] bool hasAssignedAddresses(const Castle &castle);

/// The way to the machines, for what talks to them without a plan. Providers are asked only where
/// hasAssignedAddresses; then the site must have them. Errors: those of the providers.
[[nodiscard]] Async<ClusterPointer> locate(SitePointer site, std::stop_token stop);

/// Observes one provider. Errors: its own, and those of checkLocation.
[[nodiscard]] Async<ProviderWorld> observeProvider(
    SitePointer site, QString key, LookOrder look, std::stop_token stop);

} // namespace castello
