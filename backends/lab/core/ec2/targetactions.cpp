// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/balancing.h"
#include "backends/lab/core/ec2/traffic.h"

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

Granted<TargetGroup *> namedTargetGroup(Region &region, const Form &form)
{
    return find(region, region.targetGroups, form.text("TargetGroupArn"), kNoTargetGroup);
}

QString targetGroupXml(const Region &region, const TargetGroup &group)
{
    const auto listener = std::ranges::find(region.listeners, group.id, &Listener::targetGroup);
    const QString balancer = listener == region.listeners.end() ? QString() : listener->balancer;
    return fields({{"TargetGroupArn", group.id},
               {"TargetGroupName", group.name},
               {"Port", QString::number(group.port)},
               {"VpcId", group.vpc}})
        + element("LoadBalancerArns", fields({{"member", balancer}}));
}

Reply describeTargetGroups(Region &region, const Form &form)
{
    const Listing listing {"TargetGroups", {}, "TargetGroupArns.member", kNoTargetGroup};
    return describeNamed(region, form, listing, region.targetGroups, targetGroupXml);
}

Reply createTargetGroup(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(name, checkedName(form));
    CASTELLO_EC2_TRY(vpc, find(region, region.vpcs, form.text("VpcId"), "ValidationError"));
    const int port = form.text("Port").toInt();
    auto found = std::ranges::find(region.targetGroups, name, &TargetGroup::name);
    if (found == region.targetGroups.end()) {
        const TargetGroup group {newElbThing(region, u"targetgroup/"_s + name, form),
            name,
            vpc->id,
            port,
            {{u"preserve_client_ip.enabled"_s, u"true"_s},
                {u"proxy_protocol_v2.enabled"_s, u"false"_s},
                {u"deregistration_delay.timeout_seconds"_s, u"300"_s}}};
        found = region.targetGroups.insert(group.id, group);
    } else if (found->vpc != vpc->id || found->port != port) {
        return refuse("DuplicateTargetGroupName", u"One with the same name has other settings"_s);
    }
    return element("TargetGroups", element("member", targetGroupXml(region, *found)));
}

Reply deleteTargetGroup(Region &region, const Form &form)
{
    const QString arn = form.text("TargetGroupArn");
    if (anyHas(region.listeners, &Listener::targetGroup, arn)) {
        return refuse("ResourceInUse", u"The target group is currently in use by a listener"_s);
    }
    region.targetGroups.remove(arn);
    return QString();
}

/// Without attributes in the form it only tells them.
Reply targetGroupAttributes(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(group, namedTargetGroup(region, form));
    return modifyAttributes(group->attributes, form);
}

auto isTargetOf(const Form &member)
{
    return [id = member.text("Id"), port = member.text("Port").toInt()](
               const Target &target) { return target.instance == id && target.port == port; };
}

Reply registerTargets(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(group, namedTargetGroup(region, form));
    QList<Target> after = group->targets;
    for (const Form &member : form.each("Targets.member")) {
        CASTELLO_EC2_TRY(
            instance, find(region, region.instances, member.text("Id"), "InvalidTarget"));
        if (instance->state != Instance::State::Running
            || region.cards[instance->card].vpc != group->vpc) {
            return refuse("InvalidTarget",
                u"'%1' is not running in the target group's VPC"_s.arg(instance->id));
        }
        if (std::ranges::none_of(after, isTargetOf(member))) {
            after.append({instance->id, member.text("Port").toInt(), region.scheduler.now()});
        }
    }
    group->targets = after;
    return QString();
}

Reply deregisterTargets(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(group, namedTargetGroup(region, form));
    for (const Form &member : form.each("Targets.member")) {
        group->targets.removeIf(isTargetOf(member));
    }
    return QString();
}

Reply describeTargetHealth(Region &region, const Form &form)
{
    static const QStringList names = u"unused initial unhealthy healthy"_s.split(u' ');
    CASTELLO_EC2_TRY(group, namedTargetGroup(region, form));
    QString xml;
    for (const Target &target : std::as_const(group->targets)) {
        xml += element("member",
            element(
                "Target", fields({{"Id", target.instance}, {"Port", QString::number(target.port)}}))
                + element("TargetHealth",
                    element("State", names.at(int(stateOf(region, *group, target))))));
    }
    return element("TargetHealthDescriptions", xml);
}

} // namespace

QList<Action> targetActions()
{
    return {{kElb, "DescribeTargetGroups", describeTargetGroups},
        {kElb, "CreateTargetGroup", createTargetGroup},
        {kElb, "DeleteTargetGroup", deleteTargetGroup},
        {kElb, "DescribeTargetGroupAttributes", targetGroupAttributes},
        {kElb, "ModifyTargetGroupAttributes", targetGroupAttributes},
        {kElb, "RegisterTargets", registerTargets},
        {kElb, "DeregisterTargets", deregisterTargets},
        {kElb, "DescribeTargetHealth", describeTargetHealth}};
}

} // namespace castello::lab::ec2
