// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/client.h"
#include "backends/providers/aws/api/resources.h"

/// Network load balancers (ELBv2) that pass TCP on to instances.
///
/// Names have at most 32 letters, digits and hyphens, and are unique in account and region.
/// Creating what is there with the same name and settings gives that back, whoever made it: only
/// `balancingTags` says whose it is. Deleting what is gone is a success. Errors: see Client.

namespace castello::aws {

enum class BalancerState { Unknown, Provisioning, Active, Impaired, Failed };

struct Balancer
{
    BalancerArn arn;
    QString name;
    QString dnsName; ///< known at once; it answers minutes later
    QString hostedZone; ///< for an alias record in Route 53
    BalancerState state = BalancerState::Unknown;
    VpcId vpc;
    QList<SubnetId> subnets;
    QStringList elasticIps {};
};

/// Facing the internet, IPv4.
struct BalancerSpec
{
    QString name;
    QList<SubnetId> subnets; ///< one a zone
    GroupId securityGroup; ///< one that is made without can never get one
    Tags tags;
    QList<AllocationId> elasticIps {}; ///< one for each subnet; none = AWS chooses the addresses
};

struct TargetGroup
{
    TargetGroupArn arn;
    QString name;
    int port = 0;
    VpcId vpc;
    QList<BalancerArn> balancers;
};

/// Its health check opens a TCP connection.
struct TargetGroupSpec
{
    QString name;
    int port = 0;
    VpcId vpc;
    Tags tags;
    std::chrono::seconds checkInterval {10};
    std::optional<int> checksInARow {}; ///< before a target counts as healthy, or as not
};

struct Listener
{
    ListenerArn arn;
    int port = 0;
    TargetGroupArn targetGroup;
};

struct Target
{
    InstanceId instance;
    int port = 0;
    friend bool operator==(const Target &, const Target &) = default;
};

enum class TargetState { Unknown, Initial, Healthy, Unhealthy, Draining, Unused };

struct TargetHealth
{
    Target target;
    TargetState state = TargetState::Unknown;
    QString reason; ///< `Target.FailedHealthChecks`
};

/// Keys and values: `preserve_client_ip.enabled`, `false`. Those not named stay as they are.
using AttributeChanges = QList<std::pair<QString, QString>>;
using Attributes = QMap<QString, QString>;

/// DescribeLoadBalancers
[[nodiscard]] Async<std::optional<Balancer>> findBalancer(
    Client client, QString name, std::stop_token stop);
/// DescribeLoadBalancers
[[nodiscard]] Async<std::optional<Balancer>> findBalancer(
    Client client, BalancerArn arn, std::stop_token stop);
/// All of the region, of any type. DescribeLoadBalancers
[[nodiscard]] Async<QList<Balancer>> balancers(Client client, std::stop_token stop);
/// It takes a free address in each subnet. ELB may call a security group that is too new invalid,
/// not unknown: see it in a list first. CreateLoadBalancer
[[nodiscard]] Async<Balancer> createBalancer(
    Client client, BalancerSpec spec, std::stop_token stop);
/// With its listeners; its network interfaces stay for minutes. DeleteLoadBalancer
[[nodiscard]] Async<void> deleteBalancer(Client client, BalancerArn arn, std::stop_token stop);
/// DescribeLoadBalancerAttributes
[[nodiscard]] Async<Attributes> attributesOf(Client client, BalancerArn arn, std::stop_token stop);
/// ModifyLoadBalancerAttributes
[[nodiscard]] Async<void> setAttributes(
    Client client, BalancerArn arn, AttributeChanges changes, std::stop_token stop);

/// DescribeTargetGroups
[[nodiscard]] Async<std::optional<TargetGroup>> findTargetGroup(
    Client client, QString name, std::stop_token stop);
/// All of the region. DescribeTargetGroups
[[nodiscard]] Async<QList<TargetGroup>> targetGroups(Client client, std::stop_token stop);
/// CreateTargetGroup
[[nodiscard]] Async<TargetGroup> createTargetGroup(
    Client client, TargetGroupSpec spec, std::stop_token stop);
/// Refused while a listener uses it. DeleteTargetGroup
[[nodiscard]] Async<void> deleteTargetGroup(
    Client client, TargetGroupArn arn, std::stop_token stop);
/// DescribeTargetGroupAttributes
[[nodiscard]] Async<Attributes> attributesOf(
    Client client, TargetGroupArn arn, std::stop_token stop);
/// ModifyTargetGroupAttributes
[[nodiscard]] Async<void> setAttributes(
    Client client, TargetGroupArn arn, AttributeChanges changes, std::stop_token stop);

/// DescribeListeners
[[nodiscard]] Async<QList<Listener>> listeners(
    Client client, BalancerArn balancer, std::stop_token stop);
/// Errors: Conflict when the port leads elsewhere. CreateListener
[[nodiscard]] Async<Listener> createListener(Client client,
    BalancerArn balancer,
    int port,
    TargetGroupArn targetGroup,
    Tags tags,
    std::stop_token stop);
/// DeleteListener
[[nodiscard]] Async<void> deleteListener(Client client, ListenerArn arn, std::stop_token stop);

/// DescribeTargetHealth
[[nodiscard]] Async<QList<TargetHealth>> targetHealth(
    Client client, TargetGroupArn group, std::stop_token stop);
/// Errors: Conflict when one of them does not run. RegisterTargets
[[nodiscard]] Async<void> registerTargets(
    Client client, TargetGroupArn group, QList<Target> targets, std::stop_token stop);
/// DeregisterTargets
[[nodiscard]] Async<void> deregisterTargets(
    Client client, TargetGroupArn group, QList<Target> targets, std::stop_token stop);

/// Of balancers, target groups and listeners, by ARN. Errors: NotFound. DescribeTags
[[nodiscard]] Async<QMap<QString, Tags>> balancingTags(
    Client client, QStringList arns, std::stop_token stop);
/// Values take letters, digits, blanks and `+-=._:/@`. AddTags
[[nodiscard]] Async<void> addBalancingTags(
    Client client, QString arn, Tags tags, std::stop_token stop);

} // namespace castello::aws
