// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/providers/aws/api/awslife.h"

#include <algorithm>

/// Leaves the coroutine with an error unless this holds.
#define EXPECT(...)                                                                                \
    if (!(__VA_ARGS__)) {                                                                          \
        co_return failure(ErrorCode::Unexpected, QStringLiteral("not so: " #__VA_ARGS__));         \
    }

/// Asks until the answer, `name`, is as expected.
#define EVENTUALLY(name, question, ...)                                                            \
    for (int round = 0;; ++round) {                                                                \
        CASTELLO_CO_TRY(name, question);                                                           \
        if (__VA_ARGS__) {                                                                         \
            break;                                                                                 \
        }                                                                                          \
        EXPECT(round < kRounds || (__VA_ARGS__))                                                   \
        CASTELLO_CO_CHECK(clock->sleepFor(kBetweenRounds.after(round), {}));                       \
    }

namespace castello::test {

using namespace aws;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kRounds = 30;
constexpr Backoff kBetweenRounds {100ms, 15s, 1.5};
constexpr int kApiPort = 6443;
const QString kName = u"keep-api"_s;
const QString kSmallType = u"t3.small"_s;
const QString kLargerType = u"t3.medium"_s;

Cidr cidr(QStringView text)
{
    return Cidr::parse(text).value();
}

} // namespace

AwsLife::AwsLife(Client given, std::shared_ptr<const Clock> time, QString owner, QString name)
    : hasty(std::move(given))
    , client(hasty.outwaiting(Obstacle::NewIds).outwaiting(Obstacle::Dependents))
    , clock(std::move(time))
    , imageOwner(std::move(owner))
    , imageName(std::move(name))
{ }

Launch AwsLife::launch(int number) const
{
    return {u"machine-%1"_s.arg(number),
        image.id,
        kSmallType,
        subnet,
        IpAddress::parse(u"192.168.1.150").value().advanced(number),
        machineGroup,
        {{image.rootDevice, Mebibytes::fromGibibytes(20)},
            {u"/dev/sdf"_s, Mebibytes::fromGibibytes(50)}},
        tags,
        Secret("\x1f\x8b\xff config")};
}

Async<void> AwsLife::survey()
{
    CASTELLO_CO_TRY(caller, callerIdentity(client, {}));
    EXPECT(caller.account.size() == 12)
    CASTELLO_CO_TRY(all, zones(client, {}));
    EXPECT(all.size() == 3)
    zone = all.first().name;
    const QStringList names {kSmallType};
    CASTELLO_CO_TRY(types, instanceTypes(client, names, {}));
    EXPECT(types.size() == 1 && types[0].vcpuCount == 2 && types[0].memory.count == 2048)
    CASTELLO_CO_TRY(offered, offerings(client, names, {}));
    EXPECT(offered.contains(Offering {kSmallType, zone}))
    CASTELLO_CO_TRY(strangers, findImage(client, u"111111111111"_s, imageName, {}));
    CASTELLO_CO_TRY(official, findImage(client, imageOwner, imageName, {}));
    EXPECT(official && !strangers)
    image = *official;
    co_return {};
}

Async<void> AwsLife::buildNetwork()
{
    const Cidr home = cidr(u"192.168.1.0/24");
    const Cidr anywhere = cidr(u"0.0.0.0/0");
    CASTELLO_CO_TRY(madeVpc, createVpc(client, home, tags, {}));
    vpc = madeVpc.id;
    CASTELLO_CO_CHECK(enableDnsHostnames(client, vpc, {}));
    CASTELLO_CO_TRY(madeSubnet, createSubnet(client, vpc, zone, home, tags, {}));
    subnet = madeSubnet.id;
    CASTELLO_CO_TRY(madeGateway, createGateway(client, tags, {}));
    gateway = madeGateway.id;
    CASTELLO_CO_CHECK(attachGateway(client, gateway, vpc, {}));
    CASTELLO_CO_TRY(table, mainRouteTable(client, vpc, {}));
    EXPECT(table)
    CASTELLO_CO_CHECK(createTags(client, QStringList(table->id.text), tags, {}));
    CASTELLO_CO_CHECK(createRoute(client, table->id, anywhere, gateway, {}));

    EVENTUALLY(seen, vpcs(client, ours, {}), seen.size() == 1 && seen[0].tags == tags)
    EVENTUALLY(seen, subnets(client, ours, {}), seen.size() == 1 && seen[0].cidr == home)
    EVENTUALLY(seen, gateways(client, ours, {}), seen.size() == 1 && seen[0].attachedTo == vpc)
    EVENTUALLY(seen,
        mainRouteTable(client, vpc, {}),
        seen->tags == tags && seen->routes.size() == 2 && seen->routes[1].gateway == gateway
            && seen->routes[1].destination == anywhere && seen->routes[1].isActive)
    co_return {};
}

Async<void> AwsLife::buildGroups()
{
    CASTELLO_CO_TRY(first, createSecurityGroup(client, vpc, u"balancer"_s, u"in"_s, tags, {}));
    CASTELLO_CO_TRY(second, createSecurityGroup(client, vpc, u"machines"_s, u"all"_s, tags, {}));
    balancerGroup = first;
    machineGroup = second;
    const QList rules {IngressRule::everything(machineGroup),
        IngressRule::tcp(50000, cidr(u"198.51.100.0/24"), u"Talos API"_s),
        IngressRule::tcp(kApiPort, balancerGroup)};
    CASTELLO_CO_CHECK(allowIngress(client, machineGroup, rules.first(2), {}));
    CASTELLO_CO_CHECK(allowIngress(client, machineGroup, rules, {}));
    EVENTUALLY(
        seen, ingressRules(client, machineGroup, {}), std::ranges::is_permutation(seen, rules))
    EVENTUALLY(seen, securityGroups(client, ours, {}), seen.size() == 2 && seen[0].vpc == vpc)
    co_return {};
}

Async<void> AwsLife::buildBalancer()
{
    CASTELLO_CO_TRY(before, findBalancer(hasty, kName, {}));
    EXPECT(!before)
    const BalancerSpec spec {kName, {subnet}, balancerGroup, tags};
    CASTELLO_CO_TRY(made, createBalancer(client, spec, {}));
    EXPECT(!made.dnsName.isEmpty() && made.vpc == vpc)
    balancer = made;
    const TargetGroupSpec groupSpec {kName, kApiPort, vpc, tags, 10s, 2};
    CASTELLO_CO_TRY(group, createTargetGroup(client, groupSpec, {}));
    targetGroup = group.arn;
    const AttributeChanges ofBalancer {{u"load_balancing.cross_zone.enabled"_s, u"true"_s}};
    const AttributeChanges ofGroup {{u"preserve_client_ip.enabled"_s, u"false"_s}};
    CASTELLO_CO_CHECK(setAttributes(client, balancer.arn, ofBalancer, {}));
    CASTELLO_CO_CHECK(setAttributes(client, targetGroup, ofGroup, {}));
    CASTELLO_CO_TRY(mistake, createListener(client, balancer.arn, 1, targetGroup, tags, {}));
    CASTELLO_CO_CHECK(deleteListener(client, mistake.arn, {}));
    CASTELLO_CO_TRY(
        listener, createListener(client, balancer.arn, kApiPort, targetGroup, tags, {}));
    const Tags more {{u"more"_s, u"1"_s}};
    CASTELLO_CO_CHECK(addBalancingTags(client, targetGroup.text, more, {}));

    const QStringList arns {balancer.arn.text, targetGroup.text};
    EVENTUALLY(
        seen, balancingTags(client, arns, {}), seen[arns[0]] == tags && seen[arns[1]].size() == 3)
    EVENTUALLY(seen, attributesOf(client, balancer.arn, {}), seen[ofBalancer[0].first] == u"true")
    EVENTUALLY(seen, attributesOf(client, targetGroup, {}), seen[ofGroup[0].first] == u"false")
    EVENTUALLY(
        seen, listeners(client, balancer.arn, {}), seen.size() == 1 && seen[0].arn == listener.arn)
    EVENTUALLY(
        seen, findTargetGroup(client, kName, {}), seen && seen->balancers.contains(balancer.arn))
    EVENTUALLY(seen, findBalancer(client, kName, {}), seen && seen->state == BalancerState::Active)
    co_return {};
}

Async<QList<Instance>> AwsLife::awaitState(QList<InstanceId> ids, InstanceState state)
{
    EVENTUALLY(seen,
        instancesById(client, ids, {}),
        std::ranges::count(seen, state, &Instance::state) == ids.size())
    co_return co_await instancesById(client, ids, {});
}

Async<void> AwsLife::launchMachines()
{
    CASTELLO_CO_CHECK(dryRunInstance(client, launch(1), {}));
    QList<Target> targets;
    for (int number = 1; number <= 2; ++number) {
        CASTELLO_CO_TRY(made, runInstance(client, launch(number), {}));
        EXPECT(made.privateAddress == launch(number).privateAddress && made.tags == tags)
        machines.append(made.id);
        targets.append(Target {made.id, kApiPort});
    }
    CASTELLO_CO_TRY(running, awaitState(machines, InstanceState::Running));
    EXPECT(running[0].publicAddress && running[0].zone == zone && running[0].volumes.size() == 2)
    EVENTUALLY(seen, instances(client, ours, {}), seen.size() == 2)
    EVENTUALLY(
        seen, volumes(client, ours, {}), seen.size() == 4 && machines.contains(seen[0].instance))
    EVENTUALLY(seen,
        networkInterfaces(client, Selection::inVpc(vpc), {}),
        std::ranges::count(seen, machines[1], &NetworkInterface::instance) == 1)
    EVENTUALLY(seen, consoleOutput(client, machines[0], {}), !seen.isEmpty())
    EVENTUALLY(seen,
        taggedResources(client, u"castello:castle"_s, u"one"_s, {}),
        std::ranges::count(seen, balancer.arn.text, &TaggedResource::arn) == 1)

    CASTELLO_CO_CHECK(registerTargets(client, targetGroup, targets, {}));
    EVENTUALLY(seen,
        targetHealth(client, targetGroup, {}),
        std::ranges::count(seen, TargetState::Healthy, &TargetHealth::state) == 2)
    CASTELLO_CO_CHECK(deregisterTargets(client, targetGroup, targets.last(1), {}));
    EVENTUALLY(seen,
        targetHealth(client, targetGroup, {}),
        std::ranges::count(seen, TargetState::Healthy, &TargetHealth::state) == 1)
    co_return {};
}

Async<void> AwsLife::changeMachine()
{
    const QList<InstanceId> one = machines.last(1);
    CASTELLO_CO_CHECK(stopInstances(client, one, {}));
    CASTELLO_CO_CHECK(awaitState(one, InstanceState::Stopped));
    CASTELLO_CO_CHECK(setInstanceType(client, one[0], kLargerType, {}));
    CASTELLO_CO_CHECK(startInstances(client, one, {}));
    CASTELLO_CO_TRY(again, awaitState(one, InstanceState::Running));
    EXPECT(
        again[0].instanceType == kLargerType && again[0].privateAddress == launch(2).privateAddress)

    CASTELLO_CO_CHECK(setTerminationProtection(client, one[0], true, {}));
    EVENTUALLY(isProtected, hasTerminationProtection(client, one[0], {}), isProtected)
    const auto refused = co_await terminateInstances(client, one, {});
    EXPECT(!refused && causeOf(refused.error()) == Cause::Protected)
    CASTELLO_CO_CHECK(setTerminationProtection(client, one[0], false, {}));
    EVENTUALLY(isProtected, hasTerminationProtection(client, one[0], {}), !isProtected)
    co_return {};
}

Async<void> AwsLife::removeMachinesAndBalancer()
{
    CASTELLO_CO_CHECK(terminateInstances(client, machines, {}));
    CASTELLO_CO_CHECK(deleteBalancer(client, balancer.arn, {}));
    CASTELLO_CO_CHECK(deleteTargetGroup(client, targetGroup, {}));
    CASTELLO_CO_CHECK(awaitState(machines, InstanceState::Terminated));
    EVENTUALLY(seen, balancers(client, {}), seen.isEmpty())
    EVENTUALLY(seen, targetGroups(client, {}), seen.isEmpty())
    EVENTUALLY(seen, volumes(client, ours, {}), seen.isEmpty())
    co_return {};
}

Async<void> AwsLife::removeNetwork()
{
    CASTELLO_CO_TRY(rules, ingressRules(client, machineGroup, {}));
    // The second time all is gone already.
    const QList clients {client, hasty};
    for (const Client &each : clients) {
        CASTELLO_CO_CHECK(detachGateway(each, gateway, vpc, {}));
        CASTELLO_CO_CHECK(deleteGateway(each, gateway, {}));
        CASTELLO_CO_CHECK(revokeIngress(each, machineGroup, rules, {}));
        CASTELLO_CO_CHECK(deleteSecurityGroup(each, balancerGroup, {}));
        CASTELLO_CO_CHECK(deleteSecurityGroup(each, machineGroup, {}));
        CASTELLO_CO_CHECK(deleteSubnet(each, subnet, {}));
        CASTELLO_CO_CHECK(deleteVpc(each, vpc, {}));
    }
    EVENTUALLY(seen, vpcs(client, ours, {}), seen.isEmpty())
    EVENTUALLY(seen, subnets(client, ours, {}), seen.isEmpty())
    EVENTUALLY(seen, gateways(client, ours, {}), seen.isEmpty())
    EVENTUALLY(seen, securityGroups(client, ours, {}), seen.isEmpty())
    co_return {};
}

} // namespace castello::test
