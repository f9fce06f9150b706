// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

namespace castello {

/// An address that a server has which the castle only uses; nothing of the castle may take it.
struct ForeignAddress
{
    IpAddress address;
    QStringList path; ///< in the document, where it is named
    QString owner; ///< translated: “a Git server”
};

/// Every server that the castle names by its address: providers, name and time servers, registries,
/// repositories, keys for disks. Each address once; those of gateways are in addressUses. Names are
/// not looked up.
[[nodiscard]] QList<ForeignAddress> foreignAddresses(const Castle &castle);

/// The address of the network that a machine must not have, lest it get `address`: the same one, or
/// that of the IPv4 half whose machine would have it as its IPv6 address. Nothing when it is not in
/// the network.
[[nodiscard]] std::optional<IpAddress> placeInNetwork(
    const Network &network, const IpAddress &address);

/// The machine that has an address of the group's range, or would get it: its ordinal, which may be
/// beyond the count. Nothing outside of the range, and where a machine was taken out.
[[nodiscard]] std::optional<int> ordinalAt(
    const Group &group, const QString &network, const IpAddress &address);

} // namespace castello
