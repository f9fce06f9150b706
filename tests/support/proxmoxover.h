// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxprovider.h"
#include "model/castle/castle.h"

#include <QTimeZone>

namespace castello::test {

/// Who may do what a castle's token may, in the lab's core.
inline const Secret kLabCredentials("castello@pve!app=secret");

/// A castle's Proxmox VE behind a transport. Without a factory none is asked for images.
inline std::shared_ptr<const ProxmoxProvider> proxmoxOver(
    std::shared_ptr<const HttpTransport> transport,
    const Castle &castle,
    std::shared_ptr<const Clock> clock,
    const QString &key = QStringLiteral("home"),
    const std::optional<ImageFactory> &factory = {},
    const QString &images = {},
    const Secret &credentials = kLabCredentials)
{
    ProxmoxConnection connection;
    connection.credentials = credentials;
    const ImageFactory nobody(
        ImageFactory::defaultUrl(), {}, std::make_shared<const DirectAddressMap>());
    return std::make_shared<const ProxmoxProvider>(key,
        castle,
        std::make_shared<const ProxmoxClient>(
            ProxmoxClient::create(key, connection, std::move(transport)).value()),
        clock,
        factory.value_or(nobody),
        std::make_shared<ImageFolder>(images),
        [clock] {
            const auto whole = std::chrono::floor<std::chrono::seconds>(clock->now());
            return QDateTime::fromSecsSinceEpoch(whole.time_since_epoch().count(), QTimeZone::UTC);
        });
}

} // namespace castello::test
