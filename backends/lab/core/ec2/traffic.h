// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/ec2/region.h"

/// Where a TCP connection gets to, by routes, security groups and balancers.

namespace castello::lab::ec2 {

enum class TargetState { Unused, Initial, Unhealthy, Healthy };

[[nodiscard]] bool isActive(const Region &region, const Balancer &balancer);
[[nodiscard]] TargetState stateOf(
    const Region &region, const TargetGroup &group, const Target &target);

struct Destination
{
    QString instance;
    int port = 0;
    bool hasProxyHeader = false; ///< the connection begins with a header of the PROXY protocol
    friend bool operator==(const Destination &, const Destination &) = default;
};

/// From an address on the internet to an instance's public address or to a balancer; a
/// balancer takes its first healthy target. Nothing = silence.
[[nodiscard]] std::optional<Destination> reach(
    const Region &region, const IpAddress &from, const QString &host, int port);

} // namespace castello::lab::ec2
