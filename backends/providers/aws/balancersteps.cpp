// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/balancersteps.h"

#include "backends/providers/aws/instancesteps.h"
#include "model/base/text.h"
#include "model/providers/aws/awslayout.h"

namespace castello::aws {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kProxyProtocolAttribute = "proxy_protocol_v2.enabled"_L1;

/// The balancer's port → the machines'.
QMap<int, int> balancedPorts()
{
    QMap<int, int> ports {{kKubernetesApiPort, kKubernetesApiPort}};
    for (const IngressPort &port : kIngressPorts) {
        ports.insert(port.outer, port.inner);
    }
    return ports;
}

QString groupName(const Tenancy &at, int port)
{
    return u"%1-%2"_s.arg(at.balancerName()).arg(port);
}

Async<bool> isOwn(TenancyPointer at, QString arn, std::stop_token stop)
{
    CASTELLO_CO_TRY(tags, balancingTags(at->client, {arn}, stop));
    co_return at->owns(tags.value(arn));
}

Async<void> refuseTakenName(QString name)
{
    co_return failure(ErrorCode::Occupied,
        Text::tr(
            "a load balancer or target group named %1 already exists and does not belong to this "
            "castle, so Castello does not change it. Delete it, or rename the castle's provider")
            .arg(name));
}

/// Without the first, a machine that reaches itself through the balancer hangs. Source: AWS ELB
/// guide, "Troubleshoot your Network Load Balancer".
Async<void> listenOn(
    TenancyPointer at, BalancerArn balancer, int port, TargetGroupArn group, std::stop_token stop)
{
    AttributeChanges attributes {{u"preserve_client_ip.enabled"_s, u"false"_s}};
    if (port != kKubernetesApiPort) { // from the start, so that an allow-list never fails open
        attributes.append({kProxyProtocolAttribute, u"true"_s});
    }
    CASTELLO_CO_CHECK(setAttributes(at->client, group, attributes, stop));
    if (zonesOf(at->castle).size() > 1) { // a zone may have no target
        const AttributeChanges across {{u"load_balancing.cross_zone.enabled"_s, u"true"_s}};
        CASTELLO_CO_CHECK(setAttributes(at->client, balancer, across, stop));
    }
    CASTELLO_CO_CHECK(
        createListener(at->client, balancer, port, group, at->tagsFor(groupName(*at, port)), stop));
    co_return {};
}

/// The balancer is the first resource that is charged, so the launches are tested before it.
Async<void> createOwnBalancer(
    TenancyPointer at, OwnNetwork network, BalancerSpec spec, std::stop_token stop)
{
    CASTELLO_CO_CHECK(dryRunLaunches(at, machinesOf(at->castle), network, stop));
    CASTELLO_CO_TRY(allocations, freeElasticIps(at, stop));
    spec.elasticIps = allocations;
    CASTELLO_CO_CHECK(createBalancer(at->client, spec, stop));
    co_return {};
}

} // namespace

Async<QList<AllocationId>> freeElasticIps(TenancyPointer at, std::stop_token stop)
{
    const QList<IpAddress> wanted = awsOf(at->castle).elasticIps;
    CASTELLO_CO_TRY(allocated, elasticIps(at->client, wanted, stop));
    QList<AllocationId> ids;
    for (const IpAddress &address : wanted) {
        const auto found = std::ranges::find(allocated, address, &ElasticIp::address);
        if (found == allocated.cend()) {
            co_return failure(ErrorCode::InvalidInput,
                Text::tr("%1 is not an Elastic IP of this account in %2. Allocate one in the EC2 "
                         "console, and write its address into elasticIps")
                    .arg(address.toString(), at->client.region()));
        }
        if (!found->holder.text.isEmpty()) {
            co_return failure(ErrorCode::InvalidInput,
                Text::tr("the Elastic IP %1 is in use by %2. Disassociate it, or wait a few "
                         "minutes if its load balancer was just deleted")
                    .arg(address.toString(), found->holder.text));
        }
        ids.append(found->id);
    }
    co_return ids;
}

Async<OwnBalancer> lookAtBalancer(TenancyPointer at, std::stop_token stop)
{
    OwnBalancer seen;
    CASTELLO_CO_TRY(balancer, findBalancer(at->client, at->balancerName(), stop));
    if (balancer) {
        CASTELLO_CO_TRY(isOurs, isOwn(at, balancer->arn.text, stop));
        isOurs ? void(seen.balancer = balancer) : seen.takenNames.append(balancer->name);
    }
    for (const int port : balancedPorts().keys()) {
        CASTELLO_CO_TRY(group, findTargetGroup(at->client, groupName(*at, port), stop));
        if (group) {
            CASTELLO_CO_TRY(isOurs, isOwn(at, group->arn.text, stop));
            isOurs ? void(seen.groups.insert(port, *group)) : seen.takenNames.append(group->name);
        }
    }
    co_return seen;
}

Async<Move> nextOfBalancer(
    TenancyPointer at, OwnNetwork network, OwnBalancer seen, std::stop_token stop)
{
    const Client client = at->client;
    const QString name = at->balancerName();
    if (!seen.takenNames.isEmpty()) {
        co_return Move {seen.takenNames.first(),
            [taken = seen.takenNames.first()] { return refuseTakenName(taken); }};
    }
    BalancerSpec spec {name, {}, network.balancerGroup(), at->tagsFor(name)};
    for (const QString &zone : zonesOf(at->castle)) {
        spec.subnets.append(network.subnetIn(zone));
    }
    if (spec.securityGroup.text.isEmpty() || spec.subnets.contains(SubnetId())) {
        co_return Move {Text::tr("waiting for the VPC")};
    }
    if (!seen.balancer) {
        co_return Move {Text::tr("waiting for the load balancer"),
            [=] { return createOwnBalancer(at, network, spec, stop); }};
    }
    const QMap<int, int> ports = balancedPorts();
    for (const int port : ports.keys()) {
        if (!seen.groups.contains(port)) {
            const TargetGroupSpec group {groupName(*at, port),
                ports.value(port),
                network.vpc(),
                at->tagsFor(groupName(*at, port)),
                10s,
                2};
            co_return Move {
                Text::tr("waiting for the AWS load balancer's target group %1").arg(group.name),
                [=] { return withoutResult(createTargetGroup(client, group, stop)); }};
        }
    }
    CASTELLO_CO_TRY(present, listeners(client, seen.balancer->arn, stop));
    for (const int port : ports.keys()) {
        if (!std::ranges::contains(present, port, &Listener::port)) {
            co_return Move {
                Text::tr("waiting for the AWS load balancer's listener on port %1").arg(port), [=] {
                    return listenOn(
                        at, seen.balancer->arn, port, seen.groups.value(port).arn, stop);
                }};
        }
    }
    co_return Move {};
}

Move nextOfBalancerRemoval(
    const TenancyPointer &at, const OwnBalancer &seen, const std::stop_token &stop)
{
    const QString awaited = Text::tr("waiting for the AWS resource %1 to be deleted");
    if (const auto &balancer = seen.balancer) {
        return {awaited.arg(balancer->name),
            [=, arn = balancer->arn] { return deleteBalancer(at->client, arn, stop); }};
    }
    if (seen.groups.isEmpty()) {
        return {};
    }
    const TargetGroup group = seen.groups.first();
    return {
        awaited.arg(group.name), [=] { return deleteTargetGroup(at->client, group.arn, stop); }};
}

Async<QList<int>> lookAtProxyProtocol(TenancyPointer at, OwnBalancer seen, std::stop_token stop)
{
    QList<int> ports;
    for (const IngressPort &port : kIngressPorts) {
        if (seen.groups.contains(port.outer)) {
            CASTELLO_CO_TRY(
                attributes, attributesOf(at->client, seen.groups.value(port.outer).arn, stop));
            if (attributes.value(kProxyProtocolAttribute) == u"true") {
                ports.append(port.outer);
            }
        }
    }
    co_return ports;
}

Async<Move> nextOfProxyProtocol(TenancyPointer at, bool isOn, std::stop_token stop)
{
    CASTELLO_CO_TRY(seen, lookAtBalancer(at, stop));
    CASTELLO_CO_TRY(proxied, lookAtProxyProtocol(at, seen, stop));
    const AttributeChanges change {{kProxyProtocolAttribute, isOn ? u"true"_s : u"false"_s}};
    for (const IngressPort &port : kIngressPorts) {
        if (seen.groups.contains(port.outer) && proxied.contains(port.outer) != isOn) {
            const TargetGroup group = seen.groups.value(port.outer);
            co_return Move {
                Text::tr("waiting for the AWS load balancer's target group %1").arg(group.name),
                [=] { return setAttributes(at->client, group.arn, change, stop); }};
        }
    }
    co_return Move {};
}

Async<QMap<QString, QList<int>>> lookAtTargets(
    TenancyPointer at, OwnBalancer seen, std::stop_token stop)
{
    QMap<QString, QList<int>> ports;
    for (const int port : seen.groups.keys()) {
        CASTELLO_CO_TRY(targets, targetHealth(at->client, seen.groups.value(port).arn, stop));
        for (const TargetHealth &target : std::as_const(targets)) {
            if (target.state != TargetState::Draining) {
                ports[target.target.instance.text].append(port);
            }
        }
    }
    co_return ports;
}

Async<Move> nextOfTarget(TenancyPointer at, Machine machine, QString instance, std::stop_token stop)
{
    CASTELLO_CO_TRY(seen, lookAtBalancer(at, stop));
    CASTELLO_CO_TRY(targets, lookAtTargets(at, seen, stop));
    for (const int port : balancedPortsOf(at->castle, machine)) {
        const QString awaited
            = Text::tr("waiting for port %1 of the load balancer to forward to this machine")
                  .arg(port);
        if (!seen.groups.contains(port)) {
            co_return Move {awaited};
        }
        if (!targets.value(instance).contains(port)) {
            const TargetGroup group = seen.groups.value(port);
            co_return Move {awaited, [=] {
                                return registerTargets(
                                    at->client, group.arn, {{{instance}, group.port}}, stop);
                            }};
        }
    }
    co_return Move {};
}

} // namespace castello::aws
