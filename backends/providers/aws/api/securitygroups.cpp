// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/securitygroups.h"

#include "backends/providers/aws/api/calls_p.h"

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kAllProtocols = "-1"_L1;

SecurityGroup readSecurityGroup(const XmlElement &group)
{
    return {{group.text("groupId")},
        {group.text("vpcId")},
        group.text("groupName"),
        readEc2Tags(group)};
}

GroupId readGroupId(const XmlElement &made)
{
    return {made.text("groupId")};
}

IngressRule::Source readSource(const XmlElement &rule)
{
    if (const auto cidr = readCidr(rule.text("cidrIpv4") + rule.text("cidrIpv6"))) {
        return *cidr;
    }
    if (const QString list = rule.text("prefixListId"); !list.isEmpty()) {
        return PrefixListId {list};
    }
    return GroupId {rule.text("referencedGroupInfo/groupId")};
}

/// The list that holds a source on the wire, its key there, and its value.
std::array<QString, 3> wireFormOf(const IngressRule::Source &source)
{
    if (const auto *group = std::get_if<GroupId>(&source)) {
        return {u"Groups"_s, u"GroupId"_s, group->text};
    }
    if (const auto *list = std::get_if<PrefixListId>(&source)) {
        return {u"PrefixListIds"_s, u"PrefixListId"_s, list->text};
    }
    const Cidr &cidr = std::get<Cidr>(source);
    if (cidr.network().family() == IpAddress::Family::Ipv6) {
        return {u"Ipv6Ranges"_s, u"CidrIpv6"_s, cidr.toString()};
    }
    return {u"IpRanges"_s, u"CidrIp"_s, cidr.toString()};
}

Form withRules(Form form, const QList<IngressRule> &rules)
{
    int number = 0;
    for (const IngressRule &rule : rules) {
        const QString head = u"IpPermissions.%1."_s.arg(++number);
        form.add(head + "IpProtocol"_L1, rule.protocol);
        if (rule.protocol != kAllProtocols) {
            form.add(head + "FromPort"_L1, QString::number(rule.fromPort));
            form.add(head + "ToPort"_L1, QString::number(rule.toPort));
        }
        const auto [list, key, value] = wireFormOf(rule.source);
        form.add(head + list + ".1."_L1 + key, value);
        if (!rule.description.isEmpty()) {
            form.add(head + list + ".1.Description"_L1, rule.description);
        }
    }
    return form;
}

/// AWS takes all rules of a call or none: when it says that one is as wanted already (`doneCode`),
/// the others are not, and go one by one.
Async<void> changeRules(Client client,
    Form form,
    QList<IngressRule> rules,
    QString doneCode,
    QStringList asGood,
    std::stop_token stop)
{
    if (rules.size() > 1) {
        auto atOnce = co_await perform(client, withRules(form, rules), stop, asGood);
        if (atOnce || awsCodeOf(atOnce.error()) != doneCode) {
            co_return atOnce;
        }
    }
    asGood.append(doneCode);
    for (qsizetype i = 0; i < rules.size(); ++i) {
        CASTELLO_CO_CHECK(perform(client, withRules(form, rules.mid(i, 1)), stop, asGood));
    }
    co_return {};
}

} // namespace

IngressRule IngressRule::tcp(int port, Source source, QString description)
{
    return {u"tcp"_s, port, port, std::move(source), std::move(description)};
}

IngressRule IngressRule::everything(Source source, QString description)
{
    return {kAllProtocols, -1, -1, std::move(source), std::move(description)};
}

Async<QList<SecurityGroup>> securityGroups(Client client, Selection selection, std::stop_token stop)
{
    const Form form = ec2("DescribeSecurityGroups").addSelection(selection);
    return eachAs(
        readSecurityGroup, readPages(client, form, {"securityGroupInfo", "groupId"}, stop));
}

Async<GroupId> createSecurityGroup(
    Client client, VpcId vpc, QString name, QString description, Tags tags, std::stop_token stop)
{
    const Form form = ec2("CreateSecurityGroup")
                          .add("GroupName", name)
                          .add("VpcId", vpc.text)
                          .add("GroupDescription", description)
                          .addTagsFor({u"security-group"_s}, tags);
    return oneAs(readGroupId, readMade(client, form, "", "groupId", stop));
}

Async<void> deleteSecurityGroup(Client client, GroupId group, std::stop_token stop)
{
    return perform(client,
        ec2("DeleteSecurityGroup").add("GroupId", group.text),
        stop,
        {u"InvalidGroup.NotFound"_s});
}

Async<QList<IngressRule>> ingressRules(Client client, GroupId group, std::stop_token stop)
{
    const Form form = ec2("DescribeSecurityGroupRules")
                          .addSelection(Selection().where(u"group-id"_s, {group.text}));
    const ListPlace place {"securityGroupRuleSet", "ipProtocol"};
    CASTELLO_CO_TRY(found, readPages(client, form, place, stop));
    QList<IngressRule> rules;
    for (const XmlElement &rule : found) {
        if (!rule.isTrue("isEgress")) {
            rules.append({rule.text("ipProtocol"),
                rule.number("fromPort", -1),
                rule.number("toPort", -1),
                readSource(rule),
                rule.text("description")});
        }
    }
    co_return rules;
}

Async<void> allowIngress(
    Client client, GroupId group, QList<IngressRule> rules, std::stop_token stop)
{
    const Form form = ec2("AuthorizeSecurityGroupIngress").add("GroupId", group.text);
    return changeRules(client, form, rules, u"InvalidPermission.Duplicate"_s, {}, stop);
}

Async<void> revokeIngress(
    Client client, GroupId group, QList<IngressRule> rules, std::stop_token stop)
{
    const Form form = ec2("RevokeSecurityGroupIngress").add("GroupId", group.text);
    return changeRules(
        client, form, rules, u"InvalidPermission.NotFound"_s, {u"InvalidGroup.NotFound"_s}, stop);
}

} // namespace castello::aws
