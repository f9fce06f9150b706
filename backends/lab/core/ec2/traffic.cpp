// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/traffic.h"

#include <algorithm>

namespace castello::lab::ec2 {

namespace {

/// `fromGroup` is the group of a sender within the VPC.
bool admits(const Group &group, int port, const IpAddress &from, const QString &fromGroup = {})
{
    return std::ranges::any_of(group.ingress, [&](const Rule &rule) {
        const auto network = Cidr::parse(rule.source);
        const bool isForPort = rule.protocol == u"-1"
            || (rule.protocol == u"tcp" && rule.fromPort <= port && port <= rule.toPort);
        return isForPort && (network ? network->contains(from) : rule.source == fromGroup);
    });
}

bool hasWayOut(const Region &region, const QString &vpc, const IpAddress &to)
{
    const auto table = std::ranges::find(region.routeTables, vpc, &RouteTable::vpc);
    if (table == region.routeTables.end()) {
        return false;
    }
    for (const auto &[destination, gateway] : table->gateways.asKeyValueRange()) {
        if (Cidr::parse(destination)->contains(to) && region.gateways[gateway].vpc == vpc) {
            return true;
        }
    }
    return false;
}

std::optional<Destination> behindListener(const Region &region, const Listener &listener)
{
    const TargetGroup group = region.targetGroups[listener.targetGroup];
    for (const Target &target : group.targets) {
        if (stateOf(region, group, target) == TargetState::Healthy) {
            return Destination {target.instance,
                target.port,
                group.attributes.value(QStringLiteral("proxy_protocol_v2.enabled")) == u"true"};
        }
    }
    return std::nullopt;
}

} // namespace

bool isActive(const Region &region, const Balancer &balancer)
{
    return region.scheduler.now() >= balancer.madeAt + region.habits.provisioning;
}

TargetState stateOf(const Region &region, const TargetGroup &group, const Target &target)
{
    const Instance instance = region.instances[target.instance];
    const auto listener = std::ranges::find(region.listeners, group.id, &Listener::targetGroup);
    if (listener == region.listeners.end() || instance.state != Instance::State::Running) {
        return TargetState::Unused;
    }
    const auto checker = std::ranges::find_if(region.cards, [&](const Card &card) {
        return card.balancer == listener->balancer
            && region.subnets[card.subnet].zone == instance.zone;
    });
    if (checker == region.cards.end()) {
        return TargetState::Unused; // the balancer is not in its zone
    }
    if (!isActive(region, region.balancers[listener->balancer])
        || region.scheduler.now() < target.registeredAt + region.habits.firstHealthChecks) {
        return TargetState::Initial;
    }
    const Group guard = region.groups[region.cards[instance.card].group];
    const bool answers = admits(guard, target.port, checker->address, checker->group)
        && (!region.guests || region.guests->listensOn(instance, target.port));
    return answers ? TargetState::Healthy : TargetState::Unhealthy;
}

std::optional<Destination> reach(
    const Region &region, const IpAddress &from, const QString &host, int port)
{
    const auto isOpen = [&](const QString &vpc, const QString &group) {
        return hasWayOut(region, vpc, from) && admits(region.groups[group], port, from);
    };
    for (const Card &card : region.cards) {
        if (card.balancer.isEmpty() && card.publicAddress && card.publicAddress->toString() == host
            && region.instances[card.instance].state == Instance::State::Running
            && isOpen(card.vpc, card.group)) {
            return Destination {card.instance, port};
        }
    }
    for (const Listener &listener : region.listeners) {
        const Balancer balancer = region.balancers[listener.balancer];
        const bool hasAddress = std::ranges::any_of(region.cards, [&](const Card &card) {
            return card.balancer == balancer.id && card.publicAddress
                && card.publicAddress->toString() == host;
        });
        if ((balancer.dnsName == host || hasAddress) && listener.port == port
            && isOpen(balancer.vpc, balancer.group)) {
            return behindListener(region, listener);
        }
    }
    return std::nullopt;
}

} // namespace castello::lab::ec2
