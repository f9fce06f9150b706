// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/network.h"

#include "backends/providers/aws/api/calls_p.h"

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

Vpc readVpc(const XmlElement &vpc)
{
    return {{vpc.text("vpcId")},
        readCidr(vpc.text("cidrBlock")),
        vpc.text("state") == u"available",
        readEc2Tags(vpc)};
}

Subnet readSubnet(const XmlElement &subnet)
{
    return {{subnet.text("subnetId")},
        {subnet.text("vpcId")},
        subnet.text("availabilityZone"),
        readCidr(subnet.text("cidrBlock")),
        readEc2Tags(subnet)};
}

Gateway readGateway(const XmlElement &gateway)
{
    return {{gateway.text("internetGatewayId")},
        {gateway.text("attachmentSet/item/vpcId")},
        readEc2Tags(gateway)};
}

RouteTable readRouteTable(const XmlElement &element)
{
    RouteTable table {{element.text("routeTableId")}, {}, readEc2Tags(element)};
    for (const XmlElement &route : element.list("routeSet")) {
        table.routes.append({readCidr(route.text("destinationCidrBlock")),
            {route.text("gatewayId")},
            route.text("state") == u"active"});
    }
    return table;
}

NetworkInterface readNetworkInterface(const XmlElement &card)
{
    return {{card.text("networkInterfaceId")},
        {card.text("subnetId")},
        readAddress(card.text("privateIpAddress")),
        {card.text("attachment/instanceId")},
        card.text("description"),
        card.text("requesterId"),
        readEc2Tags(card)};
}

ElasticIp readElasticIp(const XmlElement &element)
{
    return {{element.text("allocationId")},
        readAddress(element.text("publicIp")),
        {element.text("networkInterfaceId")}};
}

Form vpcForm(const Cidr &cidr, const Tags &tags)
{
    return ec2("CreateVpc").add("CidrBlock", cidr.toString()).addTagsFor({u"vpc"_s}, tags);
}

} // namespace

Async<QList<ElasticIp>> elasticIps(Client client, QList<IpAddress> addresses, std::stop_token stop)
{
    QStringList texts;
    std::ranges::transform(addresses, std::back_inserter(texts), &IpAddress::toString);
    const Form form
        = ec2("DescribeAddresses").addSelection(Selection().where(u"public-ip"_s, texts));
    return eachAs(readElasticIp, readPages(client, form, {"addressesSet", "allocationId"}, stop));
}

Async<QList<Vpc>> vpcs(Client client, Selection selection, std::stop_token stop)
{
    const Form form = ec2("DescribeVpcs").addSelection(selection);
    return eachAs(readVpc, readPages(client, form, {"vpcSet", "vpcId"}, stop));
}

Async<QList<Vpc>> vpcsById(Client client, QList<VpcId> ids, std::stop_token stop)
{
    const Form form = ec2("DescribeVpcs").addList("VpcId", textsOf(ids));
    return eachAs(readVpc, readPages(client, form, {"vpcSet", "vpcId"}, stop));
}

Async<Vpc> createVpc(Client client, Cidr cidr, Tags tags, std::stop_token stop)
{
    return oneAs(readVpc, readMade(client, vpcForm(cidr, tags), "vpc", "vpcId", stop));
}

Async<void> dryRunVpc(Client client, Cidr cidr, Tags tags, std::stop_token stop)
{
    return perform(client, vpcForm(cidr, tags).add("DryRun", "true"), stop, {u"DryRunOperation"_s});
}

Async<void> enableDnsHostnames(Client client, VpcId vpc, std::stop_token stop)
{
    return perform(client,
        ec2("ModifyVpcAttribute").add("VpcId", vpc.text).add("EnableDnsHostnames.Value", "true"),
        stop);
}

Async<void> deleteVpc(Client client, VpcId vpc, std::stop_token stop)
{
    return perform(
        client, ec2("DeleteVpc").add("VpcId", vpc.text), stop, {u"InvalidVpcID.NotFound"_s});
}

Async<QList<Subnet>> subnets(Client client, Selection selection, std::stop_token stop)
{
    const Form form = ec2("DescribeSubnets").addSelection(selection);
    return eachAs(readSubnet, readPages(client, form, {"subnetSet", "subnetId"}, stop));
}

Async<Subnet> createSubnet(
    Client client, VpcId vpc, QString zone, Cidr cidr, Tags tags, std::stop_token stop)
{
    const Form form = ec2("CreateSubnet")
                          .add("VpcId", vpc.text)
                          .add("AvailabilityZone", zone)
                          .add("CidrBlock", cidr.toString())
                          .addTagsFor({u"subnet"_s}, tags);
    return oneAs(readSubnet, readMade(client, form, "subnet", "subnetId", stop));
}

Async<void> deleteSubnet(Client client, SubnetId subnet, std::stop_token stop)
{
    return perform(client,
        ec2("DeleteSubnet").add("SubnetId", subnet.text),
        stop,
        {u"InvalidSubnetID.NotFound"_s});
}

Async<QList<Gateway>> gateways(Client client, Selection selection, std::stop_token stop)
{
    const Form form = ec2("DescribeInternetGateways").addSelection(selection);
    return eachAs(
        readGateway, readPages(client, form, {"internetGatewaySet", "internetGatewayId"}, stop));
}

Async<Gateway> createGateway(Client client, Tags tags, std::stop_token stop)
{
    const Form form = ec2("CreateInternetGateway").addTagsFor({u"internet-gateway"_s}, tags);
    return oneAs(readGateway, readMade(client, form, "internetGateway", "internetGatewayId", stop));
}

Async<void> attachGateway(Client client, GatewayId gateway, VpcId vpc, std::stop_token stop)
{
    return perform(client,
        ec2("AttachInternetGateway").add("InternetGatewayId", gateway.text).add("VpcId", vpc.text),
        stop);
}

Async<void> detachGateway(Client client, GatewayId gateway, VpcId vpc, std::stop_token stop)
{
    return perform(client,
        ec2("DetachInternetGateway").add("InternetGatewayId", gateway.text).add("VpcId", vpc.text),
        stop,
        {u"Gateway.NotAttached"_s, u"InvalidInternetGatewayID.NotFound"_s});
}

Async<void> deleteGateway(Client client, GatewayId gateway, std::stop_token stop)
{
    return perform(client,
        ec2("DeleteInternetGateway").add("InternetGatewayId", gateway.text),
        stop,
        {u"InvalidInternetGatewayID.NotFound"_s});
}

Async<std::optional<RouteTable>> mainRouteTable(Client client, VpcId vpc, std::stop_token stop)
{
    const Selection selection = Selection::inVpc(vpc).where(u"association.main"_s, {u"true"_s});
    const Form form = ec2("DescribeRouteTables").addSelection(selection);
    const ListPlace place {"routeTableSet", "routeTableId"};
    CASTELLO_CO_TRY(tables, readPages(client, form, place, stop));
    co_return tables.empty() ? std::nullopt : std::optional(readRouteTable(tables.front()));
}

Async<void> createRoute(
    Client client, RouteTableId table, Cidr destination, GatewayId gateway, std::stop_token stop)
{
    return perform(client,
        ec2("CreateRoute")
            .add("RouteTableId", table.text)
            .add("DestinationCidrBlock", destination.toString())
            .add("GatewayId", gateway.text),
        stop);
}

Async<QList<NetworkInterface>> networkInterfaces(
    Client client, Selection selection, std::stop_token stop)
{
    const Form form = ec2("DescribeNetworkInterfaces").addSelection(selection);
    return eachAs(readNetworkInterface,
        readPages(client, form, {"networkInterfaceSet", "networkInterfaceId"}, stop));
}

} // namespace castello::aws
