// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/addressmap.h"

#include <QCoreApplication>

namespace castello {

Async<SocketAddress> DirectAddressMap::resolve(SocketAddress address, std::stop_token) const
{
    if (address.host.isEmpty()) {
        co_return failure(ErrorCode::Unreachable,
            QCoreApplication::translate("castello::Http", "the server has no address yet"));
    }
    co_return address;
}

} // namespace castello
