// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/balancing.h"
#include "backends/lab/core/ec2/traffic.h"

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

QString balancerXml(const Region &region, const Balancer &balancer)
{
    QString zones;
    for (const QString &subnet : balancer.subnets) {
        QString addresses;
        for (const Card &card : region.cards) {
            if (card.balancer == balancer.id && card.subnet == subnet
                && std::ranges::contains(
                    region.elasticIps, card.publicAddress, &ElasticIp::address)) {
                addresses
                    += element("member", fields({{"IpAddress", card.publicAddress->toString()}}));
            }
        }
        zones += element("member",
            fields({{"ZoneName", region.subnets[subnet].zone}, {"SubnetId", subnet}})
                + element("LoadBalancerAddresses", addresses));
    }
    return fields({{"LoadBalancerArn", balancer.id},
               {"LoadBalancerName", balancer.name},
               {"DNSName", balancer.dnsName},
               {"CanonicalHostedZoneId", u"ZLAB"_s},
               {"VpcId", balancer.vpc}})
        + element(
            "State", element("Code", isActive(region, balancer) ? u"active"_s : u"provisioning"_s))
        + element("AvailabilityZones", zones);
}

Reply describeBalancers(Region &region, const Form &form)
{
    const Listing listing {"LoadBalancers", {}, "LoadBalancerArns.member", kNoBalancer};
    return describeNamed(region, form, listing, region.balancers, balancerXml);
}

QStringList subnetsOf(const Form &form)
{
    QStringList subnets = form.list("Subnets.member");
    for (const Form &mapping : form.each("SubnetMappings.member")) {
        subnets.append(mapping.text("SubnetId"));
    }
    return subnets;
}

Granted<IpAddress> freeElasticIp(Region &region, const QString &allocation)
{
    CASTELLO_EC2_TRY(elastic, find(region, region.elasticIps, allocation, "AllocationIdNotFound"));
    if (std::ranges::contains(region.cards, elastic->address, &Card::publicAddress)) {
        return refuse("ResourceInUse", u"The allocation IDs are not available for use"_s);
    }
    return elastic->address;
}

/// One in each of the form's subnets.
Granted<QList<Card>> balancerCards(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(group,
        find(region, region.groups, form.text("SecurityGroups.member.1"), "InvalidSecurityGroup"));
    QList<Card> cards;
    const QList<Form> mappings = form.each("SubnetMappings.member");
    for (const QString &id : subnetsOf(form)) {
        CASTELLO_EC2_TRY(subnet, find(region, region.subnets, id, "SubnetNotFound"));
        const auto address = region.freeAddress(*subnet);
        if (!address || subnet->vpc != group->vpc
            || !anyHas(region.gateways, &Gateway::vpc, subnet->vpc)) {
            return refuse("InvalidSubnet",
                u"%1 is full, of another VPC, or has no internet gateway"_s.arg(id));
        }
        Card card {{}, subnet->vpc, id, group->id, *address};
        if (const Form mapping = mappings.value(cards.size()); mapping.has("AllocationId")) {
            CASTELLO_EC2_TRY(elastic, freeElasticIp(region, mapping.text("AllocationId")));
            card.publicAddress = elastic;
        }
        cards.append(card);
    }
    if (cards.isEmpty()) {
        return refuse("ValidationError", u"At least one subnet must be specified"_s);
    }
    return cards;
}

Reply createBalancer(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(name, checkedName(form));
    if (name.startsWith("internal-"_L1) || form.text("Type") != u"network") {
        return refuse(
            "ValidationError", u"The name begins with 'internal-', or the type is not 'network'"_s);
    }
    if (region.habits.restriction == Restriction::NoBalancers) {
        return refuse("OperationNotPermitted",
            u"This AWS account currently does not support creating load balancers."_s);
    }
    const QStringList subnets = subnetsOf(form);
    const QString group = form.text("SecurityGroups.member.1");
    auto found = std::ranges::find(region.balancers, name, &Balancer::name);
    if (found == region.balancers.end()) {
        CASTELLO_EC2_TRY(cards, balancerCards(region, form));
        const Thing thing = newElbThing(region, u"loadbalancer/net/"_s + name, form);
        // Below a domain that no resolver knows (RFC 2606).
        const QString dnsName = u"%1-%2.elb.%3.invalid"_s.arg(name, thing.id.right(8), region.name);
        const QMap<QString, QString> attributes {
            {u"load_balancing.cross_zone.enabled"_s, u"false"_s},
            {u"deletion_protection.enabled"_s, u"false"_s}};
        found = region.balancers.insert(
            thing.id, {thing, name, dnsName, cards.first().vpc, subnets, group, attributes});
        for (Card card : cards) {
            static_cast<Thing &>(card) = region.newThing(u"eni-"_s);
            card.balancer = thing.id;
            card.publicAddress = card.publicAddress.value_or(region.newPublicAddress());
            region.cards.insert(card.id, card);
        }
    } else if (found->subnets != subnets || found->group != group) {
        return refuse("DuplicateLoadBalancerName", u"One with the same name has other settings"_s);
    }
    return element("LoadBalancers", element("member", balancerXml(region, *found)));
}

Reply deleteBalancer(Region &region, const Form &form)
{
    const QString arn = form.text("LoadBalancerArn");
    if (region.balancers.value(arn).attributes.value(u"deletion_protection.enabled"_s) == u"true") {
        return refuse("OperationNotPermitted", u"Deletion protection is enabled"_s);
    }
    if (region.balancers.remove(arn) > 0) {
        region.listeners.removeIf(
            [&arn](const auto &entry) { return entry.value().balancer == arn; });
        region.scheduler.after(region.habits.balancerCardsStay, [&region, arn] {
            region.cards.removeIf(
                [&arn](const auto &entry) { return entry.value().balancer == arn; });
        });
    }
    return QString();
}

/// Without attributes in the form it only tells them.
Reply balancerAttributes(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(
        balancer, find(region, region.balancers, form.text("LoadBalancerArn"), kNoBalancer));
    return modifyAttributes(balancer->attributes, form);
}

QString listenerXml(const Listener &listener)
{
    const QString action
        = fields({{"Type", u"forward"_s}, {"TargetGroupArn", listener.targetGroup}});
    return element("member",
        fields({{"ListenerArn", listener.id}, {"Port", QString::number(listener.port)}})
            + element("DefaultActions", element("member", action)));
}

Reply describeListeners(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(
        balancer, find(region, region.balancers, form.text("LoadBalancerArn"), kNoBalancer));
    QString xml;
    for (const Listener &listener : std::as_const(region.listeners)) {
        xml += listener.balancer == balancer->id && region.knows(listener) ? listenerXml(listener)
                                                                           : QString();
    }
    return element("Listeners", xml);
}

Reply createListener(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(tags, checkedTags(form));
    CASTELLO_EC2_TRY(
        balancer, find(region, region.balancers, form.text("LoadBalancerArn"), kNoBalancer));
    CASTELLO_EC2_TRY(group,
        find(region,
            region.targetGroups,
            form.text("DefaultActions.member.1.TargetGroupArn"),
            kNoTargetGroup));
    if (group->vpc != balancer->vpc) {
        return refuse("InvalidConfigurationRequest", u"The target group is in another VPC"_s);
    }
    const int port = form.text("Port").toInt();
    for (const Listener &other : std::as_const(region.listeners)) {
        if (other.balancer == balancer->id && other.port == port) {
            return other.targetGroup == group->id
                ? Reply(element("Listeners", listenerXml(other)))
                : refuse("DuplicateListener", u"A listener already exists on this port"_s);
        }
    }
    const Listener listener {newElbThing(region, u"listener/net/"_s + balancer->name, form),
        balancer->id,
        port,
        group->id};
    region.listeners.insert(listener.id, listener);
    return element("Listeners", listenerXml(listener));
}

Reply deleteListener(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(
        listener, find(region, region.listeners, form.text("ListenerArn"), "ListenerNotFound"));
    region.listeners.remove(form.text("ListenerArn"));
    return QString();
}

/// AddTags; without tags in the form, DescribeTags.
Reply balancingTags(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(tags, checkedTags(form));
    const QMap<QString, Thing *> all = region.everything();
    QString xml;
    for (const QString &arn : form.list("ResourceArns.member")) {
        Thing *thing = all.value(arn);
        if (!thing || !region.knows(*thing)) {
            const char *otherCode
                = arn.contains(":listener/"_L1) ? "ListenerNotFound" : kNoBalancer;
            return refuse(arn.contains(":targetgroup/"_L1) ? kNoTargetGroup : otherCode,
                u"'%1' not found"_s.arg(arn));
        }
        thing->tags.insert(tags);
        xml += element("member", fields({{"ResourceArn", arn}}) + members("Tags", thing->tags));
    }
    return tags.isEmpty() ? element("TagDescriptions", xml) : QString();
}

} // namespace

QList<Action> balancerActions()
{
    return {{kElb, "DescribeLoadBalancers", describeBalancers},
        {kElb, "CreateLoadBalancer", createBalancer},
        {kElb, "DeleteLoadBalancer", deleteBalancer},
        {kElb, "DescribeLoadBalancerAttributes", balancerAttributes},
        {kElb, "ModifyLoadBalancerAttributes", balancerAttributes},
        {kElb, "DescribeListeners", describeListeners},
        {kElb, "CreateListener", createListener},
        {kElb, "DeleteListener", deleteListener},
        {kElb, "DescribeTags", balancingTags},
        {kElb, "AddTags", balancingTags}};
}

} // namespace castello::lab::ec2
