// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/permissions.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <array>

namespace castello::aws {

using namespace Qt::StringLiterals;

namespace {

/// Calls of one service that need the same indirect permissions. Both lists are separated by
/// spaces.
struct CallGroup
{
    Service service;
    const char *actions;
    const char *indirect = "";
};

constexpr auto kLinkedRolePermission = "iam:CreateServiceLinkedRole"_L1;

// GetCallerIdentity needs no permission. Sources: ELB user guide, "Elastic Load Balancing API
// permissions"; kubernetes-sigs/aws-load-balancer-controller issue 3917.
constexpr auto kCallGroups = std::to_array<CallGroup>({
    {Service::Quotas, "GetServiceQuota"},
    {Service::Ec2,
        "DescribeAddresses DescribeImages DescribeInstances DescribeInstanceTypeOfferings "
        "DescribeInstanceTypes DescribeInternetGateways DescribeNetworkInterfaces "
        "DescribeRouteTables DescribeSecurityGroupRules DescribeSecurityGroups DescribeSubnets "
        "DescribeVolumes DescribeVpcs"},
    {Service::Ec2,
        "CreateInternetGateway CreateSecurityGroup CreateSubnet CreateVpc RunInstances",
        "ec2:CreateTags"},
    {Service::Ec2,
        "AttachInternetGateway AuthorizeSecurityGroupIngress CreateRoute CreateTags "
        "DeleteInternetGateway DeleteSecurityGroup DeleteSubnet DeleteVpc DetachInternetGateway "
        "ModifyInstanceAttribute RevokeSecurityGroupIngress StartInstances StopInstances "
        "TerminateInstances"},
    {Service::LoadBalancing,
        "DeleteLoadBalancer DeleteTargetGroup DescribeListeners DescribeLoadBalancers DescribeTags "
        "DescribeTargetGroupAttributes DescribeTargetGroups DescribeTargetHealth "
        "ModifyLoadBalancerAttributes ModifyTargetGroupAttributes"},
    {Service::LoadBalancing, "CreateListener", "elasticloadbalancing:AddTags"},
    {Service::LoadBalancing,
        "CreateLoadBalancer",
        "elasticloadbalancing:AddTags ec2:DescribeAccountAttributes ec2:DescribeAddresses "
        "ec2:DescribeInternetGateways ec2:DescribeSecurityGroups ec2:DescribeSubnets "
        "ec2:DescribeVpcs ec2:GetSecurityGroupsForVpc iam:CreateServiceLinkedRole"},
    {Service::LoadBalancing,
        "CreateTargetGroup",
        "elasticloadbalancing:AddTags ec2:DescribeInternetGateways ec2:DescribeVpcs"},
    {Service::LoadBalancing,
        "RegisterTargets",
        "ec2:DescribeInstances ec2:DescribeInternetGateways ec2:DescribeSubnets ec2:DescribeVpcs"},
});

QStringList listedIn(const char *words)
{
    return QString::fromLatin1(words).split(u' ', Qt::SkipEmptyParts);
}

QJsonObject statementAllowing(const QStringList &permissions)
{
    return {{u"Effect"_s, u"Allow"_s},
        {u"Action"_s, QJsonArray::fromStringList(permissions)},
        {u"Resource"_s, u"*"_s}};
}

} // namespace

QStringList permissionsOf(Service service, const QString &action)
{
    QStringList permissions {factsOf(service).rights + u':' + action};
    for (const CallGroup &group : kCallGroups) {
        if (group.service == service && listedIn(group.actions).contains(action)) {
            permissions += listedIn(group.indirect);
        }
    }
    return permissions;
}

QStringList neededPermissions()
{
    QStringList permissions;
    for (const CallGroup &group : kCallGroups) {
        for (const QString &action : listedIn(group.actions)) {
            permissions += permissionsOf(group.service, action);
        }
    }
    permissions.sort();
    permissions.removeDuplicates();
    return permissions;
}

QJsonObject policyDocument()
{
    QStringList permissions = neededPermissions();
    permissions.removeOne(kLinkedRolePermission);
    QJsonObject linkedRole = statementAllowing({kLinkedRolePermission});
    linkedRole.insert(u"Condition"_s,
        QJsonObject {{u"StringEquals"_s,
            QJsonObject {{u"iam:AWSServiceName"_s, u"elasticloadbalancing.amazonaws.com"_s}}}});
    return {{u"Version"_s, u"2012-10-17"_s},
        {u"Statement"_s, QJsonArray {statementAllowing(permissions), linkedRole}}};
}

QString policyText()
{
    return QString::fromUtf8(QJsonDocument(policyDocument()).toJson()).trimmed();
}

} // namespace castello::aws
