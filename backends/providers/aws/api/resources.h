// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QList>
#include <QMap>
#include <QStringList>

/// How things at AWS are named, marked and found.

namespace castello::aws {

/// An id or an ARN that AWS gave; empty = none.
template <class Of>
struct Id
{
    QString text;
    friend bool operator==(const Id &, const Id &) = default;
};

using ImageId = Id<struct Image>;
using VpcId = Id<struct Vpc>;
using SubnetId = Id<struct Subnet>;
using GatewayId = Id<struct Gateway>;
using RouteTableId = Id<struct RouteTable>;
using GroupId = Id<struct SecurityGroup>;
using InstanceId = Id<struct Instance>;
using VolumeId = Id<struct Volume>;
using InterfaceId = Id<struct NetworkInterface>;
using AllocationId = Id<struct ElasticIp>;
using BalancerArn = Id<struct Balancer>;
using TargetGroupArn = Id<struct TargetGroup>;
using ListenerArn = Id<struct Listener>;

/// At most 50; keys of 128 characters, values of 256.
using Tags = QMap<QString, QString>;

/// One of EC2's filters: what has one of the values. They are taken literally, `*` and `?` too;
/// without values nothing is found.
struct Filter
{
    QString name;
    QStringList values;
};

/// What passes all the filters; without any, everything in the region.
struct Selection
{
    QList<Filter> filters {};
    int pageSize = 0; ///< 5 to 1000; 0 = as AWS likes. All pages are read

    [[nodiscard]] static Selection tagged(const QString &key, const QString &value)
    {
        return Selection().where(QStringLiteral("tag:") + key, {value});
    }
    /// Not for gateways, whose filter is `attachment.vpc-id`.
    [[nodiscard]] static Selection inVpc(const VpcId &vpc)
    {
        return Selection().where(QStringLiteral("vpc-id"), {vpc.text});
    }
    [[nodiscard]] Selection where(const QString &name, const QStringList &values) const
    {
        return {filters + QList<Filter> {{name, values}}, pageSize};
    }
};

} // namespace castello::aws
