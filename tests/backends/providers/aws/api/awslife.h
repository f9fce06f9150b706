// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/aws/api/account.h"
#include "backends/providers/aws/api/balancers.h"
#include "backends/providers/aws/api/catalog.h"
#include "backends/providers/aws/api/instances.h"
#include "backends/providers/aws/api/network.h"
#include "backends/providers/aws/api/securitygroups.h"

#include <array>

namespace castello::test {

/// The life of a network, a balancer and two machines, through every function of the client. It
/// holds for any AWS, at once consistent or not: tst_moto and tst_ec2life live it.
struct AwsLife
{
    AwsLife(aws::Client given, std::shared_ptr<const Clock> time, QString owner, QString name);

    aws::Client hasty; ///< as it was given
    aws::Client client; ///< outwaits both obstacles
    std::shared_ptr<const Clock> clock;
    QString imageOwner;
    QString imageName;

    /// Each ends in an error when a call fails, or AWS does not come to show what was done.
    [[nodiscard]] Async<void> survey();
    [[nodiscard]] Async<void> buildNetwork();
    [[nodiscard]] Async<void> buildGroups();
    [[nodiscard]] Async<void> buildBalancer();
    [[nodiscard]] Async<void> launchMachines();
    [[nodiscard]] Async<void> changeMachine();
    [[nodiscard]] Async<void> removeMachinesAndBalancer();
    [[nodiscard]] Async<void> removeNetwork();
    static constexpr std::array kStages {&AwsLife::survey,
        &AwsLife::buildNetwork,
        &AwsLife::buildGroups,
        &AwsLife::buildBalancer,
        &AwsLife::launchMachines,
        &AwsLife::changeMachine,
        &AwsLife::removeMachinesAndBalancer,
        &AwsLife::removeNetwork};

    [[nodiscard]] aws::Launch launch(int number) const;

    aws::Tags tags {{QStringLiteral("Name"), QStringLiteral("keep +=/@ 1")},
        {QStringLiteral("castello:castle"), QStringLiteral("one")}};
    aws::Selection ours
        = aws::Selection::tagged(QStringLiteral("castello:castle"), QStringLiteral("one"));
    QString zone {};
    aws::Image image {};
    aws::VpcId vpc {};
    aws::SubnetId subnet {};
    aws::GatewayId gateway {};
    aws::GroupId balancerGroup {};
    aws::GroupId machineGroup {};
    aws::Balancer balancer {};
    aws::TargetGroupArn targetGroup {};
    QList<aws::InstanceId> machines {};

private:
    [[nodiscard]] Async<QList<aws::Instance>> awaitState(
        QList<aws::InstanceId> ids, aws::InstanceState state);
};

} // namespace castello::test
