// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/balancers.h"
#include "backends/providers/aws/vpcsteps.h"

namespace castello::aws {

/// The castle's network load balancer, with a listener and a target group for each of its ports.
/// Their names are everybody's to take: only tags say whose they are.

struct OwnBalancer
{
    std::optional<Balancer> balancer;
    QMap<int, TargetGroup> groups; ///< by the balancer's port
    QStringList takenNames; ///< by what is not the castle's

    [[nodiscard]] bool isEmpty() const { return !balancer && groups.isEmpty(); }
};

[[nodiscard]] Async<OwnBalancer> lookAtBalancer(TenancyPointer at, std::stop_token stop);

/// The castle's Elastic IPs, in its order. Errors: InvalidInput if the account lacks one in the
/// region, or if one is in use.
[[nodiscard]] Async<QList<AllocationId>> freeElasticIps(TenancyPointer at, std::stop_token stop);

/// Its move fails with Occupied where a name is taken.
[[nodiscard]] Async<Move> nextOfBalancer(
    TenancyPointer at, OwnNetwork network, OwnBalancer seen, std::stop_token stop);

[[nodiscard]] Move nextOfBalancerRemoval(
    const TenancyPointer &at, const OwnBalancer &seen, const std::stop_token &stop);

/// The ports of the ingress whose target groups send the PROXY protocol.
[[nodiscard]] Async<QList<int>> lookAtProxyProtocol(
    TenancyPointer at, OwnBalancer seen, std::stop_token stop);

/// Towards target groups of the ingress that all send the PROXY protocol, or that none does.
[[nodiscard]] Async<Move> nextOfProxyProtocol(TenancyPointer at, bool isOn, std::stop_token stop);

/// By instance, the balancer's ports that lead to it.
[[nodiscard]] Async<QMap<QString, QList<int>>> lookAtTargets(
    TenancyPointer at, OwnBalancer seen, std::stop_token stop);

/// Towards a balancer that leads to the machine's instance.
[[nodiscard]] Async<Move> nextOfTarget(
    TenancyPointer at, Machine machine, QString instance, std::stop_token stop);

} // namespace castello::aws
