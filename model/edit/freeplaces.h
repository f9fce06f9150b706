// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"

/// Where there is still room in a castle: names, addresses.

namespace castello {

/// `base`, `base2`, `base3`...: the first that is not taken.
[[nodiscard]] QString freeName(const QString &base, const QStringList &taken);

/// `wanted` free addresses in a row, or fewer when there is no such row, but never below
/// `needed`. They lie above the DHCP range where that is possible; the first free address is kept
/// for the virtual one while the castle has no endpoint. Nothing when there is no room.
[[nodiscard]] std::optional<AddressRange> freeRange(
    const Castle &castle, const QString &network, int wanted, int needed);
/// The same from the far end of the network, so that groups have room to grow.
[[nodiscard]] std::optional<AddressRange> lastFreeRange(
    const Castle &castle, const QString &network, int wanted, int needed);
[[nodiscard]] std::optional<IpAddress> freeAddress(const Castle &castle, const QString &network);

/// The group's addresses, repaired and extended so that each of its machines has a usable one.
/// A machine gets another address only if its own cannot be used, and the first `pinned` machines
/// never do. A new range has room to grow. Nothing when the network is full.
[[nodiscard]] std::optional<AddressList> fittedAddresses(
    const Castle &castle, const Group &group, const QString &network, int pinned = 0);

/// Whether a group's range has an address for each of `count` machines, and none of them belongs to
/// a server that the castle only uses.
[[nodiscard]] bool hasAddressesFor(
    const Castle &castle, const Group &group, const QString &network, int count);

/// The next private /24 that meets no network of the castle.
[[nodiscard]] Cidr freeNetwork(const Castle &castle);

} // namespace castello
