// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/client.h"
#include "backends/providers/aws/api/resources.h"
#include "model/net/cidr.h"

#include <variant>

/// Who may talk to whom. Errors: see Client.

namespace castello::aws {

using PrefixListId = Id<struct PrefixList>;

struct SecurityGroup
{
    GroupId id;
    VpcId vpc;
    QString name;
    Tags tags;
};

struct IngressRule
{
    /// A group stands for the private addresses of its members.
    using Source = std::variant<Cidr, GroupId, PrefixListId>;

    QString protocol; ///< `tcp`, `udp`; `-1` = all, on all ports
    int fromPort = -1;
    int toPort = -1;
    Source source;
    QString description {};

    [[nodiscard]] static IngressRule tcp(int port, Source source, QString description = {});
    [[nodiscard]] static IngressRule everything(Source source, QString description = {});
    /// As AWS compares them: without the description.
    friend bool operator==(const IngressRule &a, const IngressRule &b)
    {
        return a.protocol == b.protocol && a.fromPort == b.fromPort && a.toPort == b.toPort
            && a.source == b.source;
    }
};

/// DescribeSecurityGroups
[[nodiscard]] Async<QList<SecurityGroup>> securityGroups(
    Client client, Selection selection, std::stop_token stop);
/// Errors: Conflict when the VPC has one of that name. CreateSecurityGroup
[[nodiscard]] Async<GroupId> createSecurityGroup(
    Client client, VpcId vpc, QString name, QString description, Tags tags, std::stop_token stop);
/// One that AWS does not know is a success. Refused while a network interface has it, or a rule of
/// another group names it. DeleteSecurityGroup
[[nodiscard]] Async<void> deleteSecurityGroup(Client client, GroupId group, std::stop_token stop);

/// DescribeSecurityGroupRules
[[nodiscard]] Async<QList<IngressRule>> ingressRules(
    Client client, GroupId group, std::stop_token stop);
/// Afterwards the group has them all, whichever it had before. AuthorizeSecurityGroupIngress
[[nodiscard]] Async<void> allowIngress(
    Client client, GroupId group, QList<IngressRule> rules, std::stop_token stop);
/// Afterwards the group has none of them, or is gone. RevokeSecurityGroupIngress
[[nodiscard]] Async<void> revokeIngress(
    Client client, GroupId group, QList<IngressRule> rules, std::stop_token stop);

} // namespace castello::aws
