// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/client.h"
#include "backends/providers/aws/api/resources.h"

/// The account as a whole. Errors: see Client.

namespace castello::aws {

struct Caller
{
    QString account; ///< twelve digits
    QString arn;
};

struct TaggedResource
{
    QString arn;
    Tags tags;
};

/// The quota of vCPUs in running on-demand instances of the ordinary families.
inline constexpr QLatin1StringView kStandardVcpuQuota {"L-1216C47A"};

/// Whose the keys are; needs no right. STS GetCallerIdentity
[[nodiscard]] Async<Caller> callerIdentity(Client client, std::stop_token stop);

/// Errors: NotFound when the account has no value of its own. Service Quotas GetServiceQuota
[[nodiscard]] Async<int> serviceQuota(
    Client client, QString service, QString quotaCode, std::stop_token stop);

/// Everything in the region with this tag, of any service. It lags: new things are missing, and
/// deleted ones stay for a while. Resource Groups Tagging GetResources
[[nodiscard]] Async<QList<TaggedResource>> taggedResources(
    Client client, QString key, QString value, std::stop_token stop);

/// Adds or overwrites tags of anything that EC2 has an id for. CreateTags
[[nodiscard]] Async<void> createTags(
    Client client, QStringList ids, Tags tags, std::stop_token stop);

} // namespace castello::aws
