// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/balancers.h"

#include "backends/providers/aws/api/calls_p.h"

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

constexpr ListPlace kBalancerList {"LoadBalancers", "LoadBalancerArn"};
constexpr ListPlace kTargetGroupList {"TargetGroups", "TargetGroupArn"};
constexpr qsizetype kArnsInOneCall = 20; ///< of DescribeTags

Form elb(const char *action)
{
    return {Service::LoadBalancing, action};
}

Balancer readBalancer(const XmlElement &element)
{
    static const QMap<QString, BalancerState> states {
        {u"provisioning"_s, BalancerState::Provisioning},
        {u"active"_s, BalancerState::Active},
        {u"active_impaired"_s, BalancerState::Impaired},
        {u"failed"_s, BalancerState::Failed}};
    Balancer balancer {{element.text("LoadBalancerArn")},
        element.text("LoadBalancerName"),
        element.text("DNSName"),
        element.text("CanonicalHostedZoneId"),
        states.value(element.text("State/Code"), BalancerState::Unknown),
        {element.text("VpcId")},
        {}};
    for (const QString &subnet : element.texts("AvailabilityZones", "SubnetId")) {
        balancer.subnets.append({subnet});
    }
    for (const XmlElement &zone : element.list("AvailabilityZones")) {
        balancer.elasticIps += zone.texts("LoadBalancerAddresses", "IpAddress");
    }
    balancer.elasticIps.removeAll(QString());
    return balancer;
}

TargetGroup readTargetGroup(const XmlElement &element)
{
    TargetGroup group {{element.text("TargetGroupArn")},
        element.text("TargetGroupName"),
        element.number("Port"),
        {element.text("VpcId")},
        {}};
    for (const QString &arn : element.texts("LoadBalancerArns")) {
        group.balancers.append({arn});
    }
    return group;
}

Listener readListener(const XmlElement &listener)
{
    return {{listener.text("ListenerArn")},
        listener.number("Port"),
        {listener.text("DefaultActions/member/TargetGroupArn")}};
}

TargetHealth readTargetHealth(const XmlElement &element)
{
    static const QMap<QString, TargetState> states {{u"initial"_s, TargetState::Initial},
        {u"healthy"_s, TargetState::Healthy},
        {u"unhealthy"_s, TargetState::Unhealthy},
        {u"draining"_s, TargetState::Draining},
        {u"unhealthy.draining"_s, TargetState::Draining},
        {u"unused"_s, TargetState::Unused}};
    return {{{element.text("Target/Id")}, element.number("Target/Port")},
        states.value(element.text("TargetHealth/State"), TargetState::Unknown),
        element.text("TargetHealth/Reason")};
}

QMap<QString, QString> readKeysAndValues(const std::vector<XmlElement> &members)
{
    QMap<QString, QString> all;
    for (const XmlElement &member : members) {
        all.insert(member.text("Key"), member.text("Value"));
    }
    return all;
}

/// ELB refuses a question for what is not there.
template <class T>
Async<std::optional<T>> firstIfAny(
    T (*read)(const XmlElement &), Async<std::vector<XmlElement>> asked)
{
    const auto found = co_await std::move(asked);
    if (!found && causeOf(found.error()) != Cause::Unknown) {
        co_return std::unexpected(found.error());
    }
    co_return !found || found->empty() ? std::nullopt : std::optional(read(found->front()));
}

Async<Attributes> readAttributes(Client client, Form form, std::stop_token stop)
{
    CASTELLO_CO_TRY(answer, client.ask(form.call(), stop));
    co_return readKeysAndValues(answer.xml.list("Attributes"));
}

Async<void> changeTargets(
    Client client, Form form, TargetGroupArn group, QList<Target> targets, std::stop_token stop)
{
    if (targets.isEmpty()) {
        co_return {};
    }
    form.add("TargetGroupArn", group.text);
    int number = 0;
    for (const Target &target : std::as_const(targets)) {
        const QString head = u"Targets.member.%1."_s.arg(++number);
        form.add(head + "Id"_L1, target.instance.text)
            .add(head + "Port"_L1, QString::number(target.port));
    }
    co_return co_await perform(client, form, stop);
}

} // namespace

Async<std::optional<Balancer>> findBalancer(Client client, QString name, std::stop_token stop)
{
    const Form form = elb("DescribeLoadBalancers").add("Names.member.1", name);
    return firstIfAny(readBalancer, readPages(client, form, kBalancerList, stop));
}

Async<std::optional<Balancer>> findBalancer(Client client, BalancerArn arn, std::stop_token stop)
{
    const Form form = elb("DescribeLoadBalancers").add("LoadBalancerArns.member.1", arn.text);
    return firstIfAny(readBalancer, readPages(client, form, kBalancerList, stop));
}

Async<QList<Balancer>> balancers(Client client, std::stop_token stop)
{
    return eachAs(
        readBalancer, readPages(client, elb("DescribeLoadBalancers"), kBalancerList, stop));
}

Async<Balancer> createBalancer(Client client, BalancerSpec spec, std::stop_token stop)
{
    Form form = elb("CreateLoadBalancer")
                    .add("Name", spec.name)
                    .add("Type", "network")
                    .add("Scheme", "internet-facing")
                    .add("IpAddressType", "ipv4")
                    .add("SecurityGroups.member.1", spec.securityGroup.text)
                    .addTags(u"Tags.member"_s, spec.tags);
    if (spec.elasticIps.isEmpty()) {
        form.addList("Subnets.member", textsOf(spec.subnets));
    }
    for (qsizetype i = 0; i < spec.elasticIps.size(); ++i) {
        const QString head = u"SubnetMappings.member.%1."_s.arg(i + 1);
        form.add(head + "SubnetId"_L1, spec.subnets.value(i).text)
            .add(head + "AllocationId"_L1, spec.elasticIps.at(i).text);
    }
    return oneAs(
        readBalancer, readMade(client, form, "LoadBalancers/member", "LoadBalancerArn", stop));
}

Async<void> deleteBalancer(Client client, BalancerArn arn, std::stop_token stop)
{
    return perform(client,
        elb("DeleteLoadBalancer").add("LoadBalancerArn", arn.text),
        stop,
        {u"LoadBalancerNotFound"_s});
}

Async<Attributes> attributesOf(Client client, BalancerArn arn, std::stop_token stop)
{
    return readAttributes(
        client, elb("DescribeLoadBalancerAttributes").add("LoadBalancerArn", arn.text), stop);
}

Async<void> setAttributes(
    Client client, BalancerArn arn, AttributeChanges changes, std::stop_token stop)
{
    return perform(client,
        elb("ModifyLoadBalancerAttributes")
            .add("LoadBalancerArn", arn.text)
            .addPairs(u"Attributes.member"_s, changes),
        stop);
}

Async<std::optional<TargetGroup>> findTargetGroup(Client client, QString name, std::stop_token stop)
{
    const Form form = elb("DescribeTargetGroups").add("Names.member.1", name);
    return firstIfAny(readTargetGroup, readPages(client, form, kTargetGroupList, stop));
}

Async<QList<TargetGroup>> targetGroups(Client client, std::stop_token stop)
{
    return eachAs(
        readTargetGroup, readPages(client, elb("DescribeTargetGroups"), kTargetGroupList, stop));
}

Async<TargetGroup> createTargetGroup(Client client, TargetGroupSpec spec, std::stop_token stop)
{
    Form form = elb("CreateTargetGroup")
                    .add("Name", spec.name)
                    .add("Protocol", "TCP")
                    .add("Port", QString::number(spec.port))
                    .add("VpcId", spec.vpc.text)
                    .add("TargetType", "instance")
                    .add("HealthCheckProtocol", "TCP")
                    .add("HealthCheckIntervalSeconds", QString::number(spec.checkInterval.count()))
                    .addTags(u"Tags.member"_s, spec.tags);
    if (spec.checksInARow) {
        form.add("HealthyThresholdCount", QString::number(*spec.checksInARow))
            .add("UnhealthyThresholdCount", QString::number(*spec.checksInARow));
    }
    return oneAs(
        readTargetGroup, readMade(client, form, "TargetGroups/member", "TargetGroupArn", stop));
}

Async<void> deleteTargetGroup(Client client, TargetGroupArn arn, std::stop_token stop)
{
    return perform(client,
        elb("DeleteTargetGroup").add("TargetGroupArn", arn.text),
        stop,
        {u"TargetGroupNotFound"_s});
}

Async<Attributes> attributesOf(Client client, TargetGroupArn arn, std::stop_token stop)
{
    return readAttributes(
        client, elb("DescribeTargetGroupAttributes").add("TargetGroupArn", arn.text), stop);
}

Async<void> setAttributes(
    Client client, TargetGroupArn arn, AttributeChanges changes, std::stop_token stop)
{
    return perform(client,
        elb("ModifyTargetGroupAttributes")
            .add("TargetGroupArn", arn.text)
            .addPairs(u"Attributes.member"_s, changes),
        stop);
}

Async<QList<Listener>> listeners(Client client, BalancerArn balancer, std::stop_token stop)
{
    const Form form = elb("DescribeListeners").add("LoadBalancerArn", balancer.text);
    return eachAs(readListener, readPages(client, form, {"Listeners", "ListenerArn"}, stop));
}

Async<Listener> createListener(Client client,
    BalancerArn balancer,
    int port,
    TargetGroupArn targetGroup,
    Tags tags,
    std::stop_token stop)
{
    const Form form = elb("CreateListener")
                          .add("LoadBalancerArn", balancer.text)
                          .add("Protocol", "TCP")
                          .add("Port", QString::number(port))
                          .add("DefaultActions.member.1.Type", "forward")
                          .add("DefaultActions.member.1.TargetGroupArn", targetGroup.text)
                          .addTags(u"Tags.member"_s, tags);
    return oneAs(readListener, readMade(client, form, "Listeners/member", "ListenerArn", stop));
}

Async<void> deleteListener(Client client, ListenerArn arn, std::stop_token stop)
{
    return perform(
        client, elb("DeleteListener").add("ListenerArn", arn.text), stop, {u"ListenerNotFound"_s});
}

Async<QList<TargetHealth>> targetHealth(Client client, TargetGroupArn group, std::stop_token stop)
{
    const Form form = elb("DescribeTargetHealth").add("TargetGroupArn", group.text);
    return eachAs(
        readTargetHealth, readPages(client, form, {"TargetHealthDescriptions", "Target/Id"}, stop));
}

Async<void> registerTargets(
    Client client, TargetGroupArn group, QList<Target> targets, std::stop_token stop)
{
    return changeTargets(client, elb("RegisterTargets"), group, targets, stop);
}

Async<void> deregisterTargets(
    Client client, TargetGroupArn group, QList<Target> targets, std::stop_token stop)
{
    return changeTargets(client, elb("DeregisterTargets"), group, targets, stop);
}

Async<QMap<QString, Tags>> balancingTags(Client client, QStringList arns, std::stop_token stop)
{
    QMap<QString, Tags> all;
    for (qsizetype first = 0; first < arns.size(); first += kArnsInOneCall) {
        const Form form
            = elb("DescribeTags").addList("ResourceArns.member", arns.mid(first, kArnsInOneCall));
        CASTELLO_CO_TRY(answer, client.ask(form.call(), stop));
        for (const XmlElement &each : answer.xml.list("TagDescriptions")) {
            all.insert(each.text("ResourceArn"), readKeysAndValues(each.list("Tags")));
        }
    }
    co_return all;
}

Async<void> addBalancingTags(Client client, QString arn, Tags tags, std::stop_token stop)
{
    return perform(client,
        elb("AddTags").add("ResourceArns.member.1", arn).addTags(u"Tags.member"_s, tags),
        stop);
}

} // namespace castello::aws
