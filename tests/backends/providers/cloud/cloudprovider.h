// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"
#include "backends/providers/provider.h"
#include "tests/backends/engine/guestwire.h"
#include "tests/backends/providers/cloud/cloud.h"

namespace castello::test {

struct CloudConnection
{
    QString key; ///< in Castle::providers
    QString image;
    Cloud *cloud;
    GuestWirePointer wire; ///< by which calls go there
    std::shared_ptr<const Clock> clock;
};

/// The backend's half of the provider for cloud.h.
[[nodiscard]] ProviderPointer cloudProvider(const CloudConnection &connection);

} // namespace castello::test
