// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/engine/guestwire.h"

#include <algorithm>

namespace castello::test {

using namespace Qt::StringLiterals;

const lab::Endpoint *GuestWire::find(const SocketAddress &address) const
{
    const SocketAddress guest = route ? route(address) : address;
    const auto it = std::ranges::find_if(park.endpoints(), [&](const lab::Endpoint &open) {
        return open.address.toString() == guest.host && open.port == guest.port;
    });
    return it == park.endpoints().cend() ? nullptr : &*it;
}

Error GuestWire::lost(const QString &call, Effect effect)
{
    return {effect == Effect::Reads ? ErrorCode::Unreachable : ErrorCode::UnknownOutcome,
        u"the answer to %1 was lost"_s.arg(call),
        {},
        {}};
}

} // namespace castello::test
