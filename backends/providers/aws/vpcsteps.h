// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/network.h"
#include "backends/providers/aws/api/securitygroups.h"
#include "backends/providers/aws/tenancy.h"

namespace castello::aws {

/// The castle's VPC with what is in it. Nothing here takes a client token, so a lost answer may
/// leave a second VPC or gateway; it costs nothing, and goes with the first.

struct OwnNetwork
{
    QList<Vpc> vpcs; ///< the one in use first
    QList<Subnet> subnets;
    QList<Gateway> gateways;
    QList<SecurityGroup> groups;

    [[nodiscard]] VpcId vpc() const { return vpcs.isEmpty() ? VpcId() : vpcs.first().id; }
    /// In the VPC that is in use; none while it is not listed.
    [[nodiscard]] SubnetId subnetIn(const QString &zone) const;
    [[nodiscard]] GroupId machinesGroup() const;
    [[nodiscard]] GroupId balancerGroup() const;
};

[[nodiscard]] Async<OwnNetwork> lookAtNetwork(TenancyPointer at, std::stop_token stop);

/// Towards a VPC with its subnets and a way to the internet.
[[nodiscard]] Async<Move> nextOfVpc(TenancyPointer at, OwnNetwork seen, std::stop_token stop);

/// Towards both security groups with their rules. Rules that people added stay.
[[nodiscard]] Async<Move> nextOfFirewall(TenancyPointer at, OwnNetwork seen, std::stop_token stop);

/// Towards nothing. Errors: Occupied when somebody else's instance or balancer is in the VPC; then
/// nothing is taken from under it.
[[nodiscard]] Async<Move> nextOfRemoval(TenancyPointer at, OwnNetwork seen, std::stop_token stop);

} // namespace castello::aws
