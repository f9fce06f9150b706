// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/machine.h"
#include "model/providers/talosplatform.h"

#include <algorithm>

namespace castello {

/// How a castle is laid out at AWS: one VPC with the addresses of its network, a subnet in each
/// zone, one network load balancer. All of these take a replica (porting.h).

/// Subjects of the steps that belong to the whole castle. In ObservedWorld::resources each stands
/// when it is whole, and behind kPartOf when anything of it is there; so do the id of each
/// instance that the balancer leads to as it should, behind kSubnetIn each zone, and behind
/// kElasticIp each Elastic IP of the balancer.
inline constexpr QLatin1StringView kAwsNetwork {"VPC"};
inline constexpr QLatin1StringView kAwsFirewall {"security groups"};
inline constexpr QLatin1StringView kAwsBalancer {"load balancer"};
inline constexpr QLatin1StringView kAwsProxyProtocol {"PROXY protocol setting"};
inline constexpr QLatin1StringView kPartOf {"part of "};
inline constexpr QLatin1StringView kSubnetIn {"subnet in "};
inline constexpr QLatin1StringView kElasticIp {"Elastic IP "};

/// That the official image declares.
inline constexpr Mebibytes kSmallestRootVolume = Mebibytes::fromGibibytes(20);
inline constexpr int kKubernetesApiPort = 6443;
inline constexpr qsizetype kMostZones = 4;

[[nodiscard]] AwsSettings awsOf(const Castle &replica);

/// Letters, in order.
[[nodiscard]] QStringList zonesOf(const Castle &replica);

[[nodiscard]] Cidr vpcOf(const Castle &replica);

/// All of the VPC, or with several zones a quarter of it.
[[nodiscard]] Cidr subnetOf(const Castle &replica, const QString &zone);

/// The one that it has at home; nothing with several zones, where AWS chooses.
[[nodiscard]] std::optional<IpAddress> privateAddressOf(
    const Castle &replica, const Machine &machine);

/// The root volume, then the data disks by name; whole GiB.
[[nodiscard]] QList<Mebibytes> volumeSizesOf(const Machine &machine);

/// Whether the balancer's ports 80 and 443 lead to Traefik.
[[nodiscard]] bool hasBalancedIngress(const Castle &replica);

/// Ports of the balancer that lead to the machine.
[[nodiscard]] QList<int> balancedPortsOf(const Castle &replica, const Machine &machine);

/// Addresses or networks as texts.
template <class T>
[[nodiscard]] QStringList addressTexts(const QList<T> &addresses)
{
    QStringList texts;
    std::ranges::transform(addresses, std::back_inserter(texts), &T::toString);
    return texts;
}

} // namespace castello
