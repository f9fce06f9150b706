// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/preflight/providerview.h"

namespace castello {

/// What a server offers to somebody who wants to use it, before any castle does.
struct ProviderSurvey
{
    ProviderView view; ///< of all hosts that are online
    QStringList pools; ///< that the token may see
    QByteArray authority; ///< certificate of Proxmox's own authority, PEM; empty when not told
};

/// Asks a server for everything that a person chooses from. Six requests and three for each host,
/// a few at a time; changes nothing. A host that cannot be asked is a trouble of the view. Errors:
/// as ProxmoxClient.
[[nodiscard]] Async<ProviderSurvey> surveyProvider(
    std::shared_ptr<const ProxmoxClient> proxmox, std::stop_token stop);

/// Names of what all of these hosts have, for lists to choose from, sorted.
[[nodiscard]] QStringList commonBridges(const ProviderView &view, const QStringList &hosts);
/// Storages that every one of these hosts has, with how much is free on the one that has least.
[[nodiscard]] QList<ProxmoxStorage> commonStorages(
    const ProviderView &view, const QStringList &hosts);

/// The hosts of a provider that a castle lists or places machines on, each once.
[[nodiscard]] QStringList listedHosts(const Castle &castle, const QString &provider);

} // namespace castello
