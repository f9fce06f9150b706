// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/ec2/iam.h"

#include <QJsonArray>

namespace castello::lab::ec2 {

using namespace Qt::StringLiterals;

namespace {

/// What Elastic Load Balancing asks of other services with the caller's identity.
QStringList balancingPermissions(const QString &action, const Form &form)
{
    QStringList needed;
    if (action == u"CreateLoadBalancer") {
        needed << u"iam:CreateServiceLinkedRole"_s << u"ec2:DescribeAccountAttributes"_s
               << u"ec2:DescribeAddresses"_s << u"ec2:DescribeSecurityGroups"_s;
    }
    if (action == u"RegisterTargets") {
        needed << u"ec2:DescribeInstances"_s;
    }
    if (!needed.isEmpty()) {
        needed << u"ec2:DescribeSubnets"_s;
    }
    if (!needed.isEmpty() || action == u"CreateTargetGroup") {
        needed << u"ec2:DescribeInternetGateways"_s << u"ec2:DescribeVpcs"_s;
    }
    if (form.has("SecurityGroups.member.1")) {
        needed << u"ec2:GetSecurityGroupsForVpc"_s;
    }
    if (form.has("Tags.member.1.Key")) {
        needed << u"elasticloadbalancing:AddTags"_s;
    }
    return needed;
}

bool namesPermission(const QJsonValue &actions, const QString &permission)
{
    return std::ranges::any_of(
        actions.toVariant().toStringList(), [&permission](const QString &pattern) {
            return pattern.endsWith(u'*')
                ? permission.startsWith(pattern.chopped(1), Qt::CaseInsensitive)
                : permission.compare(pattern, Qt::CaseInsensitive) == 0;
        });
}

} // namespace

QStringList permissionsOf(const QByteArray &service, const QString &action, const Form &form)
{
    if (action == u"GetCallerIdentity") {
        return {};
    }
    QStringList needed {
        (service == "tagging" ? u"tag"_s : QString::fromLatin1(service)) + u':' + action};
    if (service == "elasticloadbalancing") {
        needed += balancingPermissions(action, form);
    }
    if (form.has("TagSpecification.1.ResourceType")) {
        needed << u"ec2:CreateTags"_s;
    }
    return needed;
}

bool allows(const QJsonObject &policy, const QString &permission)
{
    bool isAllowed = false;
    for (const QJsonValue statement : policy[u"Statement"].toArray()) {
        const QJsonValue condition = statement[u"Condition"];
        const bool applies = condition.isUndefined()
            || condition[u"StringEquals"][u"iam:AWSServiceName"]
                == "elasticloadbalancing.amazonaws.com"_L1;
        if (applies && namesPermission(statement[u"Action"], permission)) {
            if (statement[u"Effect"] != "Allow"_L1) {
                return false;
            }
            isAllowed = true;
        }
    }
    return isAllowed;
}

} // namespace castello::lab::ec2
