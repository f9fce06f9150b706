// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/vpcsteps.h"

#include "model/base/text.h"
#include "model/providers/aws/awslayout.h"

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kMachinesGroup = "machines"_L1;
constexpr auto kBalancerGroup = "balancer"_L1;
constexpr auto kOwnRule = "castello"_L1; ///< its description
constexpr int kTalosPort = 50000;

Cidr anywhere()
{
    return Cidr::parse(u"0.0.0.0/0").value();
}

QList<Cidr> orAnywhere(const QList<Cidr> &networks)
{
    return networks.isEmpty() ? QList {anywhere()} : networks;
}

GroupId groupNamed(const OwnNetwork &seen, const QString &name)
{
    const auto found = std::ranges::find_if(seen.groups,
        [&](const SecurityGroup &group) { return group.vpc == seen.vpc() && group.name == name; });
    return found == seen.groups.cend() ? GroupId() : found->id;
}

/// Source: Talos docs, "Network connectivity".
QList<IngressRule> wantedRules(const Tenancy &at, const OwnNetwork &seen, const GroupId &group)
{
    const bool isOfMachines = group == seen.machinesGroup();
    QList<IngressRule> rules;
    for (const Cidr &network : orAnywhere(awsOf(at.castle).access)) {
        rules.append(
            IngressRule::tcp(isOfMachines ? kTalosPort : kKubernetesApiPort, network, kOwnRule));
    }
    if (isOfMachines) {
        rules.append(IngressRule::everything(group, kOwnRule));
        rules.append(IngressRule::tcp(kKubernetesApiPort, seen.balancerGroup(), kOwnRule));
    }
    for (const IngressPort &port : kIngressPorts) {
        if (hasBalancedIngress(at.castle)) {
            if (isOfMachines) {
                rules.append(IngressRule::tcp(port.inner, seen.balancerGroup(), kOwnRule));
                continue;
            }
            for (const Cidr &network : orAnywhere(awsOf(at.castle).webAccess)) {
                rules.append(IngressRule::tcp(port.outer, network, kOwnRule));
            }
        }
    }
    return rules;
}

Async<Move> nextOfRules(TenancyPointer at, OwnNetwork seen, GroupId group, std::stop_token stop)
{
    CASTELLO_CO_TRY(present, ingressRules(at->client, group, stop));
    const QList<IngressRule> wanted = wantedRules(*at, seen, group);
    QList<IngressRule> missing = wanted;
    missing.removeIf([&present](const IngressRule &rule) { return present.contains(rule); });
    if (!missing.isEmpty()) {
        co_return Move {Text::tr("waiting for the rules of security group %1").arg(group.text),
            [=] { return allowIngress(at->client, group, missing, stop); }};
    }
    present.removeIf([&wanted](const IngressRule &rule) {
        return rule.description != kOwnRule || wanted.contains(rule);
    });
    if (!present.isEmpty()) {
        co_return Move {Text::tr("waiting for the old rules of security group %1 to be removed")
                            .arg(group.text),
            [=] { return revokeIngress(at->client, group, present, stop); }};
    }
    co_return Move {};
}

Async<void> refuseOtherNetwork()
{
    co_return failure(ErrorCode::Conflict,
        Text::tr("the CIDR of the existing VPC differs from the castle's network and cannot be "
                 "changed. Restore the previous CIDR, or destroy the cluster first"));
}

Move removalOf(const QString &id, const std::function<Async<void>()> &remove)
{
    return {Text::tr("waiting for the AWS resource %1 to be deleted").arg(id), remove};
}

/// Empty when the VPC has no network interface any more.
Async<Move> awaitEmptiness(TenancyPointer at, VpcId vpc, std::stop_token stop)
{
    CASTELLO_CO_TRY(cards, networkInterfaces(at->client, Selection::inVpc(vpc), stop));
    for (const NetworkInterface &card : std::as_const(cards)) {
        if (!at->owns(card.tags)
            && !card.description.startsWith(u"ELB net/%1/"_s.arg(at->balancerName()))) {
            co_return failure(ErrorCode::Occupied,
                Text::tr("%1 was not deleted because it contains %2, which does not belong to this "
                         "castle. The VPC itself costs nothing. Move or delete that resource, then "
                         "destroy again")
                    .arg(
                        vpc.text, card.instance.text.isEmpty() ? card.id.text : card.instance.text),
                card.description);
        }
    }
    if (cards.isEmpty()) {
        co_return Move {};
    }
    // Those of a balancer stay for minutes, and only AWS can delete them.
    co_return Move {
        Text::tr("waiting for AWS to release %n network interface(s)", nullptr, int(cards.size()))};
}

} // namespace

SubnetId OwnNetwork::subnetIn(const QString &zone) const
{
    const auto found = std::ranges::find_if(subnets,
        [&](const Subnet &subnet) { return subnet.vpc == vpc() && subnet.zone.right(1) == zone; });
    return found == subnets.cend() ? SubnetId() : found->id;
}

GroupId OwnNetwork::machinesGroup() const
{
    return groupNamed(*this, kMachinesGroup);
}

GroupId OwnNetwork::balancerGroup() const
{
    return groupNamed(*this, kBalancerGroup);
}

Async<OwnNetwork> lookAtNetwork(TenancyPointer at, std::stop_token stop)
{
    CASTELLO_CO_TRY(ownVpcs, vpcs(at->client, at->own(), stop));
    CASTELLO_CO_TRY(ownSubnets, subnets(at->client, at->own(), stop));
    CASTELLO_CO_TRY(ownGateways, gateways(at->client, at->own(), stop));
    CASTELLO_CO_TRY(ownGroups, securityGroups(at->client, at->own(), stop));
    std::ranges::sort(ownVpcs, {}, [&ownSubnets](const Vpc &vpc) {
        return std::pair(!std::ranges::contains(ownSubnets, vpc.id, &Subnet::vpc), vpc.id.text);
    });
    co_return OwnNetwork {ownVpcs, ownSubnets, ownGateways, ownGroups};
}

Async<Move> nextOfVpc(TenancyPointer at, OwnNetwork seen, std::stop_token stop)
{
    const Client client = at->client;
    const Castle &castle = at->castle;
    const Tags tags = at->tagsFor(castle.name);
    const VpcId vpc = seen.vpc();
    if (seen.vpcs.isEmpty()) {
        co_return Move {Text::tr("waiting for the VPC"), [=, cidr = vpcOf(castle)] {
                            return withoutResult(createVpc(client, cidr, tags, stop));
                        }};
    }
    if (seen.vpcs.first().cidr != vpcOf(castle)) {
        co_return Move {Text::tr("waiting for the VPC"), [] { return refuseOtherNetwork(); }};
    }
    for (const QString &zone : zonesOf(castle)) {
        if (seen.subnetIn(zone).text.isEmpty()) {
            const QString name = client.region() + zone;
            co_return Move {Text::tr("waiting for the VPC's subnet in zone %1").arg(name),
                [=, cidr = subnetOf(castle, zone)] {
                    return withoutResult(createSubnet(client, vpc, name, cidr, tags, stop));
                }};
        }
    }
    const auto attached = std::ranges::find(seen.gateways, vpc, &Gateway::attachedTo);
    if (attached == seen.gateways.cend()) {
        const auto spare = std::ranges::find(seen.gateways, VpcId(), &Gateway::attachedTo);
        if (spare == seen.gateways.cend()) {
            co_return Move {Text::tr("waiting for the internet gateway"),
                [=] { return withoutResult(createGateway(client, tags, stop)); }};
        }
        co_return Move {Text::tr("waiting for the internet gateway to be attached"),
            [=, id = spare->id] { return attachGateway(client, id, vpc, stop); }};
    }
    CASTELLO_CO_TRY(table, mainRouteTable(client, vpc, stop));
    const QString route = Text::tr("waiting for the route to the internet");
    if (!table) {
        co_return Move {route};
    }
    if (!std::ranges::contains(table->routes, std::optional(anywhere()), &Route::destination)) {
        co_return Move {route, [=, id = table->id, gateway = attached->id] {
                            return createRoute(client, id, anywhere(), gateway, stop);
                        }};
    }
    co_return Move {};
}

Async<Move> nextOfFirewall(TenancyPointer at, OwnNetwork seen, std::stop_token stop)
{
    if (seen.vpcs.isEmpty()) {
        co_return Move {Text::tr("waiting for the VPC")};
    }
    for (const QString name : {kMachinesGroup, kBalancerGroup}) {
        if (groupNamed(seen, name).text.isEmpty()) {
            co_return Move {
                Text::tr("waiting for the security group “%1”").arg(name), [=, vpc = seen.vpc()] {
                    const QString title = at->castle.name + u' ' + name;
                    return withoutResult(createSecurityGroup(
                        at->client, vpc, name, title, at->tagsFor(title), stop));
                }};
        }
    }
    CASTELLO_CO_TRY(ofMachines, nextOfRules(at, seen, seen.machinesGroup(), stop));
    if (!ofMachines.awaited.isEmpty()) {
        co_return ofMachines;
    }
    co_return co_await nextOfRules(at, seen, seen.balancerGroup(), stop);
}

Async<Move> nextOfRemoval(TenancyPointer at, OwnNetwork seen, std::stop_token stop)
{
    const Client client = at->client;
    for (const Vpc &vpc : std::as_const(seen.vpcs)) {
        CASTELLO_CO_TRY(waiting, awaitEmptiness(at, vpc.id, stop));
        if (!waiting.awaited.isEmpty()) {
            co_return waiting;
        }
    }
    for (const Gateway &gateway : std::as_const(seen.gateways)) {
        if (gateway.attachedTo.text.isEmpty()) {
            co_return removalOf(
                gateway.id.text, [=] { return deleteGateway(client, gateway.id, stop); });
        }
        if (std::ranges::contains(
                seen.vpcs, gateway.attachedTo, &Vpc::id)) { // else somebody has use for it
            co_return Move {
                Text::tr("waiting for the internet gateway %1 to be detached").arg(gateway.id.text),
                [=] { return detachGateway(client, gateway.id, gateway.attachedTo, stop); }};
        }
    }
    if (!seen.groups.isEmpty()) { // first that of the machines, whose rules name the other
        const GroupId group = std::ranges::max(seen.groups, {}, &SecurityGroup::name).id;
        co_return removalOf(group.text, [=] { return deleteSecurityGroup(client, group, stop); });
    }
    if (!seen.subnets.isEmpty()) {
        const SubnetId subnet = seen.subnets.first().id;
        co_return removalOf(subnet.text, [=] { return deleteSubnet(client, subnet, stop); });
    }
    const VpcId vpc = seen.vpc();
    co_return seen.vpcs.isEmpty()
        ? Move {}
        : removalOf(vpc.text, [=] { return deleteVpc(client, vpc, stop); });
}

} // namespace castello::aws
