// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/client.h"
#include "backends/providers/aws/api/resources.h"
#include "model/base/units.h"

/// What a region offers. Errors: see Client.

namespace castello::aws {

struct Zone
{
    QString name; ///< `eu-central-1a`; another building in another account
    QString id; ///< `euc1-az2`; the same in all
};

struct InstanceType
{
    QString name;
    int vcpuCount = 0;
    Mebibytes memory;
    QStringList architectures; ///< `x86_64`, `arm64`
    QStringList bootModes; ///< `legacy-bios`, `uefi`; empty = not told
};

struct Offering
{
    QString instanceType;
    QString zone;
    friend bool operator==(const Offering &, const Offering &) = default;
};

struct Image
{
    ImageId id;
    QString name;
    QString owner;
    QString architecture;
    QString rootDevice; ///< `/dev/xvda`
    Mebibytes rootSize; ///< the smallest system disk that it takes
};

/// Those that are available, without local and wavelength zones. DescribeAvailabilityZones
[[nodiscard]] Async<QList<Zone>> zones(Client client, std::stop_token stop);

/// Errors: InvalidInput when the region lacks one of them. DescribeInstanceTypes
[[nodiscard]] Async<QList<InstanceType>> instanceTypes(
    Client client, QStringList names, std::stop_token stop);

/// Which zone has which of these types; not whether one is free. DescribeInstanceTypeOfferings
[[nodiscard]] Async<QList<Offering>> offerings(
    Client client, QStringList types, std::stop_token stop);

/// The available image of this account and name; anybody can publish one with any name. It may be
/// deprecated, as every public image is after two years. DescribeImages
[[nodiscard]] Async<std::optional<Image>> findImage(
    Client client, QString owner, QString name, std::stop_token stop);

} // namespace castello::aws
