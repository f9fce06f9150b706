// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/action.h"

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

Granted<Cidr> blockOf(const Form &form, const char *outOfRange)
{
    const auto cidr = Cidr::parse(form.text("CidrBlock"));
    if (!cidr || cidr->network().family() != IpAddress::Family::Ipv4 || cidr->prefixLength() < 16
        || cidr->prefixLength() > 28) {
        return refuse(outOfRange, u"The CIDR '%1' is invalid."_s.arg(form.text("CidrBlock")));
    }
    return *cidr;
}

Item vpcItem(const Region &region, const Vpc &vpc)
{
    const QString state = region.knows(vpc) ? u"available"_s : u"pending"_s;
    return {vpc.id,
        vpc.tags,
        {vpc.id},
        fields({{"vpcId", vpc.id}, {"state", state}, {"cidrBlock", vpc.cidr.toString()}})
            + tagSet(vpc.tags)};
}

Reply describeVpcs(Region &region, const Form &form)
{
    return describe(region, form, {"vpcSet", {u"vpc-id"_s}, "VpcId", kNoVpc}, region.vpcs, vpcItem);
}

Reply createVpc(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(cidr, blockOf(form, "InvalidVpc.Range"));
    const Vpc vpc {region.newThing(u"vpc-"_s, form.tagsFor("vpc")), cidr};
    const RouteTable table {region.newThing(u"rtb-"_s), vpc.id};
    Group group {region.newThing(u"sg-"_s), vpc.id, u"default"_s};
    group.ingress.append({u"-1"_s, -1, -1, group.id});
    region.vpcs.insert(vpc.id, vpc);
    region.routeTables.insert(table.id, table);
    region.groups.insert(group.id, group);
    return element("vpc", vpcItem(region, vpc).xml);
}

Reply modifyVpcAttribute(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(vpc, find(region, region.vpcs, form.text("VpcId"), kNoVpc));
    return done();
}

Reply deleteVpc(Region &region, const Form &form)
{
    const QString id = form.text("VpcId");
    CASTELLO_EC2_TRY(vpc, find(region, region.vpcs, id, kNoVpc));
    const auto isOwnGroup
        = [&id](const Group &group) { return group.vpc == id && group.name != u"default"; };
    if (anyHas(region.subnets, &Subnet::vpc, id) || anyHas(region.gateways, &Gateway::vpc, id)
        || std::ranges::any_of(region.groups, isOwnGroup)) {
        return stillInUse(id);
    }
    region.groups.removeIf([&id](const auto &entry) { return entry.value().vpc == id; });
    region.routeTables.removeIf([&id](const auto &entry) { return entry.value().vpc == id; });
    region.vpcs.remove(id);
    return done();
}

Item subnetItem(const Region &, const Subnet &subnet)
{
    const QString xml = fields({{"subnetId", subnet.id},
        {"vpcId", subnet.vpc},
        {"availabilityZone", subnet.zone},
        {"cidrBlock", subnet.cidr.toString()}});
    return {subnet.id, subnet.tags, {subnet.vpc, subnet.id}, xml + tagSet(subnet.tags)};
}

Reply describeSubnets(Region &region, const Form &form)
{
    const Listing listing {"subnetSet", {u"vpc-id"_s, u"subnet-id"_s}, "SubnetId", kNoSubnet};
    return describe(region, form, listing, region.subnets, subnetItem);
}

Reply createSubnet(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(vpc, find(region, region.vpcs, form.text("VpcId"), kNoVpc));
    CASTELLO_EC2_TRY(cidr, blockOf(form, "InvalidSubnet.Range"));
    const QString zone = form.text("AvailabilityZone");
    if (!region.zones().contains(zone)) {
        return refuse("InvalidParameterValue", u"The zone '%1' is invalid."_s.arg(zone));
    }
    if (!vpc->cidr.contains(cidr.network()) || !vpc->cidr.contains(cidr.lastAddress())) {
        return refuse("InvalidSubnet.Range", u"The CIDR '%1' is invalid."_s.arg(cidr.toString()));
    }
    for (const Subnet &other : std::as_const(region.subnets)) {
        if (other.vpc == vpc->id && other.cidr.overlaps(cidr)) {
            return refuse("InvalidSubnet.Conflict", u"The CIDR conflicts with another subnet"_s);
        }
    }
    const Subnet subnet {
        region.newThing(u"subnet-"_s, form.tagsFor("subnet")), vpc->id, zone, cidr};
    region.subnets.insert(subnet.id, subnet);
    return element("subnet", subnetItem(region, subnet).xml);
}

Reply deleteSubnet(Region &region, const Form &form)
{
    const QString id = form.text("SubnetId");
    CASTELLO_EC2_TRY(subnet, find(region, region.subnets, id, kNoSubnet));
    if (anyHas(region.cards, &Card::subnet, id)) {
        return stillInUse(id);
    }
    region.subnets.remove(id);
    return done();
}

Item gatewayItem(const Region &, const Gateway &gateway)
{
    const QString attachment
        = gateway.vpc.isEmpty() ? QString() : element("item", fields({{"vpcId", gateway.vpc}}));
    return {gateway.id,
        gateway.tags,
        {gateway.vpc, gateway.id},
        fields({{"internetGatewayId", gateway.id}}) + element("attachmentSet", attachment)
            + tagSet(gateway.tags)};
}

Reply describeGateways(Region &region, const Form &form)
{
    const Listing listing {"internetGatewaySet",
        {u"attachment.vpc-id"_s, u"internet-gateway-id"_s},
        "InternetGatewayId",
        kNoGateway};
    return describe(region, form, listing, region.gateways, gatewayItem);
}

Reply createGateway(Region &region, const Form &form)
{
    const Gateway gateway {region.newThing(u"igw-"_s, form.tagsFor("internet-gateway"))};
    region.gateways.insert(gateway.id, gateway);
    return element("internetGateway", gatewayItem(region, gateway).xml);
}

Reply attachGateway(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(
        gateway, find(region, region.gateways, form.text("InternetGatewayId"), kNoGateway));
    CASTELLO_EC2_TRY(vpc, find(region, region.vpcs, form.text("VpcId"), kNoVpc));
    if (!gateway->vpc.isEmpty() || anyHas(region.gateways, &Gateway::vpc, vpc->id)) {
        return refuse("Resource.AlreadyAssociated", u"The gateway or the network is attached."_s);
    }
    gateway->vpc = vpc->id;
    return done();
}

Reply detachGateway(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(
        gateway, find(region, region.gateways, form.text("InternetGatewayId"), kNoGateway));
    if (gateway->vpc != form.text("VpcId")) {
        return refuse(
            "Gateway.NotAttached", u"%1 is not attached to the network."_s.arg(gateway->id));
    }
    for (const Card &card : std::as_const(region.cards)) {
        if (card.vpc == gateway->vpc && card.publicAddress) {
            return refuse(
                "DependencyViolation", u"%1 has some mapped public address(es)."_s.arg(card.vpc));
        }
    }
    gateway->vpc.clear();
    return done();
}

Reply deleteGateway(Region &region, const Form &form)
{
    const QString id = form.text("InternetGatewayId");
    CASTELLO_EC2_TRY(gateway, find(region, region.gateways, id, kNoGateway));
    if (!gateway->vpc.isEmpty()) {
        return stillInUse(id);
    }
    region.gateways.remove(id);
    return done();
}

Item routeTableItem(const Region &region, const RouteTable &table)
{
    const auto route = [](const QString &destination, const QString &gateway, bool isActive) {
        return element("item",
            fields({{"destinationCidrBlock", destination},
                {"gatewayId", gateway},
                {"state", isActive ? u"active"_s : u"blackhole"_s}}));
    };
    QString routes = route(region.vpcs[table.vpc].cidr.toString(), u"local"_s, true);
    for (const auto &[destination, gateway] : table.gateways.asKeyValueRange()) {
        routes += route(destination, gateway, region.gateways[gateway].vpc == table.vpc);
    }
    return {table.id,
        table.tags,
        {table.vpc, u"true"_s},
        fields({{"routeTableId", table.id}, {"vpcId", table.vpc}}) + element("routeSet", routes)
            + tagSet(table.tags)};
}

Reply describeRouteTables(Region &region, const Form &form)
{
    const Listing listing {
        "routeTableSet", {u"vpc-id"_s, u"association.main"_s}, "RouteTableId", kNoRouteTable};
    return describe(region, form, listing, region.routeTables, routeTableItem);
}

Reply createRoute(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(
        table, find(region, region.routeTables, form.text("RouteTableId"), kNoRouteTable));
    CASTELLO_EC2_TRY(gateway,
        find(region, region.gateways, form.text("GatewayId"), "InvalidGatewayID.NotFound"));
    const QString destination = form.text("DestinationCidrBlock");
    if (gateway->vpc != table->vpc || !Cidr::parse(destination)) {
        return refuse("InvalidParameterValue", u"No such route is possible in this network."_s);
    }
    if (table->gateways.value(destination, gateway->id) != gateway->id) {
        return refuse("RouteAlreadyExists", u"The route to %1 already exists."_s.arg(destination));
    }
    table->gateways.insert(destination, gateway->id);
    return done();
}

Item cardItem(const Region &, const Card &card)
{
    const bool isBalancers = !card.balancer.isEmpty();
    const QString xml = fields({{"networkInterfaceId", card.id},
        {"subnetId", card.subnet},
        {"privateIpAddress", card.address.toString()},
        {"description", isBalancers ? u"ELB "_s + card.balancer.section(u'/', 1) : QString()},
        {"requesterId", isBalancers ? u"amazon-elb"_s : QString()}});
    return {card.id,
        card.tags,
        {card.vpc, card.subnet, card.group},
        xml + element("attachment", fields({{"instanceId", card.instance}})) + tagSet(card.tags)};
}

Reply describeCards(Region &region, const Form &form)
{
    const Listing listing {"networkInterfaceSet", {u"vpc-id"_s, u"subnet-id"_s, u"group-id"_s}};
    return describe(region, form, listing, region.cards, cardItem);
}

} // namespace

QList<Action> networkActions()
{
    return {{"ec2", "DescribeVpcs", describeVpcs},
        {"ec2", "CreateVpc", createVpc},
        {"ec2", "ModifyVpcAttribute", modifyVpcAttribute},
        {"ec2", "DeleteVpc", deleteVpc},
        {"ec2", "DescribeSubnets", describeSubnets},
        {"ec2", "CreateSubnet", createSubnet},
        {"ec2", "DeleteSubnet", deleteSubnet},
        {"ec2", "DescribeInternetGateways", describeGateways},
        {"ec2", "CreateInternetGateway", createGateway},
        {"ec2", "AttachInternetGateway", attachGateway},
        {"ec2", "DetachInternetGateway", detachGateway},
        {"ec2", "DeleteInternetGateway", deleteGateway},
        {"ec2", "DescribeRouteTables", describeRouteTables},
        {"ec2", "CreateRoute", createRoute},
        {"ec2", "DescribeNetworkInterfaces", describeCards}};
}

} // namespace castello::lab::ec2
