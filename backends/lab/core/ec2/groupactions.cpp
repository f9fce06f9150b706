// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/action.h"

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

Item groupItem(const Region &, const Group &group)
{
    return {group.id,
        group.tags,
        {group.vpc, group.id, group.name},
        fields({{"groupId", group.id}, {"vpcId", group.vpc}, {"groupName", group.name}})
            + tagSet(group.tags)};
}

Reply describeGroups(Region &region, const Form &form)
{
    const Listing listing {
        "securityGroupInfo", {u"vpc-id"_s, u"group-id"_s, u"group-name"_s}, "GroupId", kNoGroup};
    return describe(region, form, listing, region.groups, groupItem);
}

Reply createGroup(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(vpc, find(region, region.vpcs, form.text("VpcId"), kNoVpc));
    const QString name = form.text("GroupName");
    for (const Group &other : std::as_const(region.groups)) {
        if (other.vpc == vpc->id && other.name == name) {
            return refuse(
                "InvalidGroup.Duplicate", u"The security group '%1' already exists"_s.arg(name));
        }
    }
    const Group group {region.newThing(u"sg-"_s, form.tagsFor("security-group")), vpc->id, name};
    region.groups.insert(group.id, group);
    return fields({{"groupId", group.id}});
}

Reply deleteGroup(Region &region, const Form &form)
{
    const QString id = form.text("GroupId");
    CASTELLO_EC2_TRY(group, find(region, region.groups, id, kNoGroup));
    if (group->name == u"default") {
        return refuse("CannotDelete", u"The default group cannot be deleted by a user"_s);
    }
    const auto namesIt = [&id](const Group &other) {
        return other.id != id && std::ranges::count(other.ingress, id, &Rule::source) > 0;
    };
    if (anyHas(region.cards, &Card::group, id) || std::ranges::any_of(region.groups, namesIt)) {
        return stillInUse(id);
    }
    region.groups.remove(id);
    return done();
}

QString ruleXml(const Rule &rule, bool isEgress)
{
    const QString source = rule.source.startsWith("sg-"_L1)
        ? element("referencedGroupInfo", fields({{"groupId", rule.source}}))
        : fields({{"cidrIpv4", rule.source}});
    return source
        + fields({{"isEgress", isEgress ? u"true"_s : u"false"_s},
            {"ipProtocol", rule.protocol},
            {"fromPort", QString::number(rule.fromPort)},
            {"toPort", QString::number(rule.toPort)}})
        + (rule.description.isEmpty() ? QString() : fields({{"description", rule.description}}));
}

Reply describeRules(Region &region, const Form &form)
{
    QList<Item> items;
    for (const Group &group : std::as_const(region.groups)) {
        const QList<Rule> rules = QList<Rule> {{u"-1"_s, -1, -1, u"0.0.0.0/0"_s}} + group.ingress;
        for (qsizetype i = 0; i < rules.size() && region.knows(group); ++i) {
            items.append(
                {group.id + QString::number(1000 + i), {}, {group.id}, ruleXml(rules[i], i == 0)});
        }
    }
    return listItems(region, form, {"securityGroupRuleSet", {u"group-id"_s}}, items);
}

Granted<QList<Rule>> rulesIn(Region &region, const Form &form)
{
    QList<Rule> rules;
    for (const Form &permission : form.each("IpPermissions")) {
        const bool isAll = permission.text("IpProtocol") == u"-1";
        Rule rule {permission.text("IpProtocol"),
            isAll ? -1 : permission.text("FromPort").toInt(),
            isAll ? -1 : permission.text("ToPort").toInt(),
            permission.text("IpRanges.1.CidrIp"),
            permission.text("IpRanges.1.Description") + permission.text("Groups.1.Description")};
        if (permission.has("Groups.1.GroupId")) {
            CASTELLO_EC2_TRY(
                source, find(region, region.groups, permission.text("Groups.1.GroupId"), kNoGroup));
            rule.source = source->id;
        } else if (!Cidr::parse(rule.source)) {
            return refuse("InvalidParameterValue", u"The lab knows IPv4 networks and groups."_s);
        }
        rules.append(rule);
    }
    return rules;
}

Reply authorizeIngress(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(group, find(region, region.groups, form.text("GroupId"), kNoGroup));
    CASTELLO_EC2_TRY(rules, rulesIn(region, form));
    QList<Rule> after = group->ingress;
    for (const Rule &rule : rules) {
        if (after.contains(rule)) {
            return refuse("InvalidPermission.Duplicate", u"The specified rule already exists"_s);
        }
        after.append(rule);
    }
    group->ingress = after;
    return done();
}

Reply revokeIngress(Region &region, const Form &form)
{
    CASTELLO_EC2_TRY(group, find(region, region.groups, form.text("GroupId"), kNoGroup));
    CASTELLO_EC2_TRY(rules, rulesIn(region, form));
    QList<Rule> after = group->ingress;
    for (const Rule &rule : rules) {
        if (!after.removeOne(rule)) {
            return refuse("InvalidPermission.NotFound", u"The specified rule does not exist"_s);
        }
    }
    group->ingress = after;
    return done();
}

} // namespace

QList<Action> groupActions()
{
    return {{"ec2", "DescribeSecurityGroups", describeGroups},
        {"ec2", "CreateSecurityGroup", createGroup},
        {"ec2", "DeleteSecurityGroup", deleteGroup},
        {"ec2", "DescribeSecurityGroupRules", describeRules},
        {"ec2", "AuthorizeSecurityGroupIngress", authorizeIngress},
        {"ec2", "RevokeSecurityGroupIngress", revokeIngress}};
}

} // namespace castello::lab::ec2
