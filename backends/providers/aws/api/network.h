// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/client.h"
#include "backends/providers/aws/api/resources.h"
#include "model/net/cidr.h"

/// VPCs and what is in them. Nothing here takes a client token: look for the tags before creating,
/// and after UnknownOutcome, minding that a list may lack what is new. Deleting what AWS does not
/// know is a success. Errors: see Client.

namespace castello::aws {

struct Vpc
{
    VpcId id;
    std::optional<Cidr> cidr;
    bool isAvailable = false;
    Tags tags;
};

struct Subnet
{
    SubnetId id;
    VpcId vpc;
    QString zone;
    std::optional<Cidr> cidr; ///< none in one for IPv6 only
    Tags tags;
};

/// An internet gateway.
struct Gateway
{
    GatewayId id;
    VpcId attachedTo;
    Tags tags;
};

struct Route
{
    std::optional<Cidr> destination; ///< none for IPv6 and prefix lists
    GatewayId gateway; ///< `local` within the VPC; none for other targets
    bool isActive = false; ///< else its target is gone
};

struct RouteTable
{
    RouteTableId id;
    QList<Route> routes;
    Tags tags;
};

struct NetworkInterface
{
    InterfaceId id;
    SubnetId subnet;
    std::optional<IpAddress> privateAddress;
    InstanceId instance; ///< none for a balancer's
    QString description; ///< `ELB net/NAME/…`
    QString requester; ///< the service that made it: `amazon-elb`
    Tags tags;
};

struct ElasticIp
{
    AllocationId id;
    std::optional<IpAddress> address;
    InterfaceId holder; ///< that uses it
};

/// Those of these addresses that the account has allocated in the region. DescribeAddresses
[[nodiscard]] Async<QList<ElasticIp>> elasticIps(
    Client client, QList<IpAddress> addresses, std::stop_token stop);

/// DescribeVpcs
[[nodiscard]] Async<QList<Vpc>> vpcs(Client client, Selection selection, std::stop_token stop);
/// Errors: NotFound. DescribeVpcs
[[nodiscard]] Async<QList<Vpc>> vpcsById(Client client, QList<VpcId> ids, std::stop_token stop);
/// From /16 to /28. CreateVpc
[[nodiscard]] Async<Vpc> createVpc(Client client, Cidr cidr, Tags tags, std::stop_token stop);
/// Whether the permissions suffice. CreateVpc with DryRun
[[nodiscard]] Async<void> dryRunVpc(Client client, Cidr cidr, Tags tags, std::stop_token stop);
/// ModifyVpcAttribute
[[nodiscard]] Async<void> enableDnsHostnames(Client client, VpcId vpc, std::stop_token stop);
/// With its main route table and default security group. DeleteVpc
[[nodiscard]] Async<void> deleteVpc(Client client, VpcId vpc, std::stop_token stop);

/// DescribeSubnets
[[nodiscard]] Async<QList<Subnet>> subnets(
    Client client, Selection selection, std::stop_token stop);
/// Errors: Conflict (it overlaps another), InvalidInput (not within the VPC). CreateSubnet
[[nodiscard]] Async<Subnet> createSubnet(
    Client client, VpcId vpc, QString zone, Cidr cidr, Tags tags, std::stop_token stop);
/// DeleteSubnet
[[nodiscard]] Async<void> deleteSubnet(Client client, SubnetId subnet, std::stop_token stop);

/// DescribeInternetGateways
[[nodiscard]] Async<QList<Gateway>> gateways(
    Client client, Selection selection, std::stop_token stop);
/// CreateInternetGateway
[[nodiscard]] Async<Gateway> createGateway(Client client, Tags tags, std::stop_token stop);
/// Errors: Conflict when it is attached already, to this VPC or another. AttachInternetGateway
[[nodiscard]] Async<void> attachGateway(
    Client client, GatewayId gateway, VpcId vpc, std::stop_token stop);
/// Refused while there are public addresses in the VPC. DetachInternetGateway
[[nodiscard]] Async<void> detachGateway(
    Client client, GatewayId gateway, VpcId vpc, std::stop_token stop);
/// DeleteInternetGateway
[[nodiscard]] Async<void> deleteGateway(Client client, GatewayId gateway, std::stop_token stop);

/// Nothing while the VPC is too new, or gone. DescribeRouteTables
[[nodiscard]] Async<std::optional<RouteTable>> mainRouteTable(
    Client client, VpcId vpc, std::stop_token stop);
/// Errors: Conflict when the destination has another route. CreateRoute
[[nodiscard]] Async<void> createRoute(
    Client client, RouteTableId table, Cidr destination, GatewayId gateway, std::stop_token stop);

/// DescribeNetworkInterfaces
[[nodiscard]] Async<QList<NetworkInterface>> networkInterfaces(
    Client client, Selection selection, std::stop_token stop);

} // namespace castello::aws
