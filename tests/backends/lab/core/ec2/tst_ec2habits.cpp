// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/lab/core/ec2/ec2bench.h"
#include "tests/support/await.h"

#include <QTest>

namespace tst_ec2habits {

using namespace castello;
using namespace castello::aws;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

template <class T>
QString refusalIn(const Result<T> &result)
{
    return result ? u"none"_s : awsCodeOf(result.error());
}

struct LateClock : VirtualClock
{
    using VirtualClock::VirtualClock;
    [[nodiscard]] std::chrono::system_clock::time_point now() const override
    {
        return VirtualClock::now() - 1h;
    }
};

} // namespace

class TestEc2Habits : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void whatIsNewIsUnknownForAWhile()
    {
        Ec2Bench bench;
        const VpcId vpc = bench.call(createVpc, *Cidr::parse(u"10.0.0.0/16"), bench.life.tags)->id;
        QVERIFY(bench.call(vpcs, bench.life.ours)->isEmpty());
        QCOMPARE(refusalIn(bench.call(enableDnsHostnames, vpc)), u"InvalidVpcID.NotFound"_s);
        QVERIFY(bench.call(deleteVpc, vpc)); // taken for gone
        QCOMPARE(bench.region.vpcs.size(), 1);
        QVERIFY(bench.run(deleteVpc(bench.life.client, vpc, {})));
        QCOMPARE(bench.region.vpcs.size(), 0);
    }

    void aChangeWithoutATokenIsMadeOnceAtMost()
    {
        Ec2Bench bench;
        bench.fates = {Fate::RequestLost, Fate::AnswerLost};
        bench.api.faults = {{u"DescribeInternetGateways"_s}};
        for (const int made : {0, 1}) {
            QCOMPARE(codeOf(bench.call(createGateway, bench.life.tags)), ErrorCode::UnknownOutcome);
            QCOMPARE(bench.region.gateways.size(), made);
        }
        bench.api.faults.append({u"CreateInternetGateway"_s, true});
        QCOMPARE(codeOf(bench.call(createGateway, bench.life.tags)), ErrorCode::UnknownOutcome);
        QCOMPARE(bench.call(gateways, bench.life.ours)->size(), 0);
        bench.scheduler.advance(8s);
        QCOMPARE(bench.call(gateways, bench.life.ours)->size(), 2);
    }

    void aTokenGivesOneInstanceEvenADeadOne()
    {
        Ec2Bench bench;
        QCOMPARE(bench.liveThrough(&AwsLife::buildGroups), QString());
        Launch launch = bench.life.launch(1);
        bench.fates = {Fate::AnswerLost, Fate::AnswerLost, Fate::AnswerLost};
        QCOMPARE(codeOf(bench.call(runInstance, launch)), ErrorCode::UnknownOutcome);
        bench.api.faults = {{u"RunInstances"_s, true}};
        const QList ids {bench.call(runInstance, launch).value().id};
        QCOMPARE(bench.region.instances.keys(), QStringList {ids[0].text});

        QCOMPARE(codeOf(bench.call(terminateInstances, ids)), ErrorCode::NotFound); // yet it lives
        QVERIFY(bench.run(terminateInstances(bench.life.client, ids, {})));
        bench.scheduler.advance(59min);
        QCOMPARE(bench.call(runInstance, launch)->state, InstanceState::Terminated);
        const Instance dead = bench.call(instances, bench.life.ours)->at(0);
        QVERIFY(dead.state == InstanceState::Terminated && !dead.privateAddress
            && dead.volumes.isEmpty());
        QCOMPARE(bench.call(taggedResources, u"castello:castle"_s, u"one"_s)->size(), 7);
        launch.instanceType = u"t3.large"_s;
        QCOMPARE(causeOf(bench.call(runInstance, launch).error()), Cause::TokenReused);
        bench.scheduler.advance(2min);
        QVERIFY(bench.call(instances, bench.life.ours)->isEmpty());
    }

    void quotaAndCapacityBarLaunchesAndStarts()
    {
        Ec2Bench bench;
        QCOMPARE(bench.liveThrough(&AwsLife::launchMachines), QString());
        const AwsLife &life = bench.life;
        QCOMPARE(bench.call(serviceQuota, u"ec2"_s, QString(kStandardVcpuQuota)).value(), 5);
        QCOMPARE(causeOf(bench.call(runInstance, life.launch(3)).error()), Cause::Quota);
        QVERIFY(bench.call(dryRunInstance, life.launch(3)));

        const QList one = life.machines.first(1);
        const auto address = bench.call(instancesById, one)->at(0).publicAddress;
        QCOMPARE(
            causeOf(bench.call(setInstanceType, one[0], u"t3.large"_s).error()), Cause::WrongState);
        QVERIFY(bench.call(stopInstances, one));
        QCOMPARE(causeOf(bench.call(startInstances, one).error()), Cause::WrongState);
        bench.scheduler.advance(20s);
        bench.region.habits.soldOut = {{life.zone, u"t3.small"_s}};
        QCOMPARE(causeOf(bench.call(runInstance, life.launch(3)).error()), Cause::NoCapacity);
        QCOMPARE(causeOf(bench.call(startInstances, one).error()), Cause::NoCapacity);
        bench.region.habits.soldOut.clear();
        QVERIFY(bench.call(startInstances, one));
        bench.scheduler.advance(20s);
        QVERIFY(bench.call(instancesById, one)->at(0).publicAddress.value() != address);
        QCOMPARE(bench.region.instances.size(), 2);
    }

    void aLaunchIsChecked()
    {
        Ec2Bench bench;
        bench.region.habits.favouriteAddresses = {*bench.life.launch(9).privateAddress};
        QCOMPARE(bench.liveThrough(&AwsLife::buildBalancer), QString());
        const auto with = [&bench](const std::function<void(Launch &)> &change) {
            Launch launch = bench.life.launch(1);
            change(launch);
            return refusalIn(bench.call(runInstance, launch));
        };
        QCOMPARE(with([](Launch &it) { it.image = {u"ami-0"_s}; }), u"InvalidAMIID.NotFound"_s);
        QCOMPARE(with([](Launch &it) { it.instanceType = u"t3.enormous"_s; }),
            u"InvalidParameterValue"_s);
        QCOMPARE(
            with([](Launch &it) { it.instanceType = u"t4g.small"_s; }), u"InvalidParameterValue"_s);
        QCOMPARE(
            with([](Launch &it) { it.disks[0].size = {1024}; }), u"InvalidBlockDeviceMapping"_s);
        QCOMPARE(with([](Launch &it) { it.privateAddress = *IpAddress::parse(u"192.168.1.3"); }),
            u"InvalidParameterValue"_s);
        // The balancer has taken it.
        QCOMPARE(
            refusalIn(bench.call(runInstance, bench.life.launch(9))), u"InvalidIPAddress.InUse"_s);

        const QString tooMuch
            = QString::fromLatin1(QByteArray(kLongestUserData + 1, '#').toBase64());
        const Call call {Service::Ec2,
            u"RunInstances"_s,
            {{u"MinCount"_s, u"1"_s}, {u"MaxCount"_s, u"1"_s}, {u"UserData"_s, tooMuch}}};
        QVERIFY(bench.run(bench.life.hasty.ask(call, {})).error().detail.contains(u"16384 bytes"));
        QCOMPARE(with([](Launch &it) { it.userData = Secret(QByteArray(kLongestUserData, '#')); }),
            u"none"_s);
    }

    void aProtectedInstanceSparesItsZone()
    {
        Ec2Bench bench;
        QCOMPARE(bench.liveThrough(&AwsLife::launchMachines), QString());
        QVERIFY(bench.call(setTerminationProtection, bench.life.machines[1], true));
        QCOMPARE(
            causeOf(bench.call(terminateInstances, bench.life.machines).error()), Cause::Protected);
        QCOMPARE(
            bench.call(instancesById, bench.life.machines)->at(0).state, InstanceState::Running);
    }

    void aBalancersCardsHoldTheNetworkForMinutes()
    {
        Ec2Bench bench;
        QCOMPARE(bench.liveThrough(&AwsLife::buildBalancer), QString());
        const AwsLife &life = bench.life;
        QCOMPARE(refusalIn(bench.call(deleteTargetGroup, life.targetGroup)), u"ResourceInUse"_s);
        QVERIFY(bench.call(deleteBalancer, life.balancer.arn));
        bench.scheduler.advance(170s);
        const NetworkInterface card
            = bench.call(networkInterfaces, Selection::inVpc(life.vpc))->at(0);
        QVERIFY(
            card.requester == u"amazon-elb" && card.description.startsWith(u"ELB net/keep-api/"));
        const QString held = u"DependencyViolation"_s;
        QCOMPARE(refusalIn(bench.call(detachGateway, life.gateway, life.vpc)), held);
        QCOMPARE(refusalIn(bench.call(deleteGateway, life.gateway)), held);
        QCOMPARE(refusalIn(bench.call(deleteSubnet, life.subnet)), held);
        QCOMPARE(refusalIn(bench.call(deleteVpc, life.vpc)), held);
        bench.scheduler.advance(10s);
        QVERIFY(bench.call(deleteSubnet, life.subnet));
        QCOMPARE(refusalIn(bench.call(deleteSecurityGroup, life.balancerGroup)), held); // by a rule
        QVERIFY(bench.call(deleteSecurityGroup, life.machineGroup));
        QVERIFY(bench.call(deleteSecurityGroup, life.balancerGroup));
    }

    void aStrangersInstanceHoldsItForGood()
    {
        Ec2Bench bench;
        QCOMPARE(bench.liveThrough(&AwsLife::buildGroups), QString());
        Launch strangers = bench.life.launch(1);
        strangers.tags.clear();
        const InstanceId id = bench.call(runInstance, strangers)->id;
        QCOMPARE(causeOf(bench.run(deleteSubnet(bench.life.client, bench.life.subnet, {})).error()),
            Cause::InUse);
        QCOMPARE(causeOf(bench.call(deleteSecurityGroup, bench.life.machineGroup).error()),
            Cause::InUse);
        QVERIFY(
            bench.call(networkInterfaces, Selection::inVpc(bench.life.vpc))->at(0).instance == id);
        QVERIFY(bench.call(instances, bench.life.ours)->isEmpty());
    }

    void aNameGivesBackWhoeversBalancerItIs()
    {
        Ec2Bench bench;
        QCOMPARE(bench.liveThrough(&AwsLife::buildBalancer), QString());
        const AwsLife &life = bench.life;
        BalancerSpec spec {
            life.balancer.name, {life.subnet}, life.balancerGroup, {{u"a"_s, u"b"_s}}};
        QVERIFY(bench.call(createBalancer, spec)->arn == life.balancer.arn);
        QCOMPARE(bench.region.balancers.first().tags, life.tags);
        spec.securityGroup = life.machineGroup;
        QCOMPARE(refusalIn(bench.call(createBalancer, spec)), u"DuplicateLoadBalancerName"_s);
        spec.name = QString(33, u'a');
        QCOMPARE(refusalIn(bench.call(createBalancer, spec)), u"ValidationError"_s);
        QCOMPARE(refusalIn(bench.call(
                     addBalancingTags, life.balancer.arn.text, Tags {{u"a"_s, u"{}"_s}})),
            u"ValidationError"_s);
        const Target pending {bench.call(runInstance, life.launch(1))->id, 6443};
        bench.scheduler.advance(10s);
        QCOMPARE(refusalIn(bench.call(registerTargets, life.targetGroup, QList {pending})),
            u"InvalidTarget"_s);
    }

    void filtersAreKnownOrRefused()
    {
        Ec2Bench bench;
        QCOMPARE(bench.liveThrough(&AwsLife::buildNetwork), QString());
        QCOMPARE(codeOf(bench.call(gateways, Selection::inVpc(bench.life.vpc))),
            ErrorCode::InvalidInput);
        QVERIFY(bench.call(vpcs, Selection::tagged(u"castello:castle"_s, u"o*"_s))->isEmpty());
        const Call wild {Service::Ec2,
            u"DescribeVpcs"_s,
            {{u"Filter.1.Name"_s, u"tag:castello:castle"_s}, {u"Filter.1.Value.1"_s, u"o*"_s}}};
        QCOMPARE(bench.run(bench.life.hasty.ask(wild, {}))->xml.list("vpcSet").size(), 1U);
    }

    void aBurstIsThrottledAndGetsThroughLater()
    {
        Ec2Bench bench;
        const auto begun = bench.scheduler.now();
        std::vector<Async<QList<Vpc>>> burst;
        for (int i = 0; i < 170; ++i) {
            burst.push_back(vpcs(bench.life.hasty, {}, {}));
        }
        int refused = 0;
        for (auto &each : burst) {
            const auto listed = bench.run(std::move(each));
            refused += !listed && causeOf(listed.error()) == Cause::Throttled ? 1 : 0;
        }
        QCOMPARE(refused, 9); // 100 at once, and 20 a second for 3.08 seconds
        QCOMPARE(bench.scheduler.now() - begun, 3120ms);
    }

    void signatureRightsAndTimeAreChecked()
    {
        Ec2Bench bench;
        const Client wrong
            = bench.connect(fixedKeys({Ec2Bench::kKeyId, Secret("wrong")}), bench.clock);
        QCOMPARE(refusalIn(bench.run(zones(wrong, {}))), u"AuthFailure"_s);
        QCOMPARE(refusalIn(bench.run(callerIdentity(wrong, {}))), u"SignatureDoesNotMatch"_s);

        lab::ec2::Login &login = bench.api.logins.first();
        login.denied = {u"RunInstances"_s};
        QCOMPARE(causeOf(bench.call(dryRunInstance, bench.life.launch(1)).error()), Cause::NoRight);

        const KeySource current = [&login](const std::stop_token &stop) {
            return fixedKeys({Ec2Bench::kKeyId, Secret(login.secret), Secret(login.sessionToken)})(
                stop);
        };
        bench.region.habits.speed = 200; // at which that hour is eighteen seconds
        const Client slow = bench.connect(current, std::make_shared<LateClock>(bench.scheduler));

        QVERIFY(bench.run(callerIdentity(slow, {})));
        QCOMPARE(slow.clockSkew(), 0s); // it was not refused
        bench.region.habits.speed = 1;
        const Client late = bench.connect(current, std::make_shared<LateClock>(bench.scheduler));
        QVERIFY(bench.run(createGateway(late, {}, {})));
        QCOMPARE(late.clockSkew(), 1h);
        QCOMPARE(bench.region.gateways.size(), 1);

        login.expiry = bench.scheduler.now();
        QCOMPARE(refusalIn(bench.run(callerIdentity(late, {}))), u"ExpiredToken"_s);
        login = {"renewed", "token"};
        QVERIFY(bench.run(callerIdentity(late, {})));
    }
};

QTEST_GUILESS_MAIN(TestEc2Habits)

} // namespace tst_ec2habits

#include "tst_ec2habits.moc"
