// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/addressmap.h"

namespace castello::test {

/// For the preflight, which knocks at the addresses of new machines.
class NobodyAnswers : public AddressMap
{
public:
    [[nodiscard]] Async<SocketAddress> resolve(SocketAddress, std::stop_token) const override
    {
        co_return failure(ErrorCode::Unreachable, QStringLiteral("nobody answers"));
    }
};

} // namespace castello::test
