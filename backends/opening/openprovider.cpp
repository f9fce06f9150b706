// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/openprovider.h"

#include "backends/providers/aws/awsprovider.h"
#include "backends/providers/proxmox/openproxmox.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Async<ProviderPointer> connectTo(ExternalProvider, ProviderOpening, std::stop_token)
{
    co_return failure(ErrorCode::Unexpected, u"whoever brings an external provider opens it"_s);
}

} // namespace

Async<ProviderPointer> openProvider(const ProviderOpening &opening, const std::stop_token &stop)
{
    return std::visit([&](const auto &settings) { return connectTo(settings, opening, stop); },
        opening.castle.providers.value(opening.key));
}

} // namespace castello
