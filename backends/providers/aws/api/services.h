// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/addressmap.h"

namespace castello::aws {

enum class Service { Ec2, LoadBalancing, Sts, Quotas, Tagging };

enum class Protocol {
    Ec2, ///< a form; XML whose lists have `item`s
    Query, ///< a form; XML with the answer in `ActionResult`, whose lists have `member`s
    Json, ///< JSON 1.1 both ways, the action in `X-Amz-Target`
};

/// Source: botocore 1.45's service models.
struct ServiceFacts
{
    QLatin1StringView name; ///< in its host, and in signatures
    QLatin1StringView rights; ///< before the colon of its actions in a policy
    Protocol protocol;
    QLatin1StringView version; ///< of a form; with JSON, what stands before the action
};

[[nodiscard]] const ServiceFacts &factsOf(Service service);

/// `SERVICE.REGION.amazonaws.com:443`. A castle names the region, so nothing else passes for one:
/// below amazonaws.com there are other people's buckets and machines, too. Errors: InvalidInput.
[[nodiscard]] Result<SocketAddress> endpointOf(Service service, const QString &region);

} // namespace castello::aws
