// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/httpresponseparser.h"
#include "backends/providers/aws/api/account.h"
#include "backends/providers/aws/api/balancers.h"
#include "backends/providers/aws/api/catalog.h"
#include "backends/providers/aws/api/instances.h"
#include "backends/providers/aws/api/network.h"
#include "backends/providers/aws/api/securitygroups.h"
#include "tests/backends/providers/aws/api/scriptedaws.h"
#include "tests/support/await.h"
#include "tests/support/files.h"
#include "tests/support/shared.h"

#include <QJsonDocument>
#include <QRegularExpression>
#include <QTest>
#include <QTimeZone>

namespace tst_awsrecordings {

using namespace castello;
using namespace castello::aws;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

const QString kMark = u"castello:castle"_s;
const QString kCastle = u"6f1c2b0e-0000-4000-8000-000000000001"_s;
const Tags kTags {{u"Name"_s, u"tazlab"_s}, {kMark, kCastle}};

QByteArray recorded(int number, const char *side)
{
    const QDir folder(sharedPath(u"aws/transcripts"_s));
    const QString pattern
        = u"%1-*.%2"_s.arg(number, 3, 10, QChar(u'0')).arg(QLatin1StringView(side));
    return contentOf(folder.filePath(folder.entryList({pattern}).value(0)));
}

HttpResponse parsed(const QByteArray &bytes)
{
    HttpResponseParser parser("POST");
    parser.feed(bytes);
    return parser.response();
}

/// Headers and body of a recorded request.
HttpResponse recordedRequest(int number)
{
    const QByteArray bytes = recorded(number, "request");
    return parsed("HTTP/1.1 200 OK" + bytes.sliced(bytes.indexOf("\r\n")));
}

/// A parameter of a recorded request: for the ids that the mock gave.
QString said(int number, const char *name)
{
    return awsFormOf(recordedRequest(number).body).value(QString::fromLatin1(name));
}

template <class T>
QList<T> idsIn(int number, const char *list)
{
    QList<T> ids;
    for (QString id;
        !(id = said(number, QByteArray(list + QByteArray::number(ids.size() + 1)).constData()))
            .isEmpty();) {
        ids.append({id});
    }
    return ids;
}

/// What must be the same in two requests, in any order.
QStringList essenceOf(const HttpResponse &message, const QByteArray &authorization)
{
    static const QRegularExpression scope(u"/\\d{8}/(.*), Signature"_s);
    QStringList lines {scope.match(QString::fromLatin1(authorization)).captured(1),
        QString::fromLatin1(message.header("Content-Type") + message.header("X-Amz-Target"))};
    if (message.body.startsWith('{')) {
        return lines << QString::fromUtf8(QJsonDocument::fromJson(message.body).toJson());
    }
    const AwsForm form = awsFormOf(message.body);
    for (const auto &[name, value] : form.asKeyValueRange()) {
        // Our machines have no role, and no placement group. The recording lacks IncludeDeprecated.
        if (name != u"IamInstanceProfile.Name" && name != u"Placement.GroupName"
            && name != u"IncludeDeprecated") {
            lines << name + u'=' + value;
        }
    }
    return lines;
}

/// Calls `function` with the recorded answers, and fails the test unless its requests are the
/// recorded ones.
template <class T, class... Parameters, class... Arguments>
Result<T> replay(
    const QList<int> &numbers, Async<T> (*function)(Client, Parameters...), Arguments... arguments)
{
    ScriptedAws aws;
    for (const int number : numbers) {
        aws.script.append(parsed(recorded(number, "response")));
    }
    const Result<T> result = aws.run(function(aws.client(), arguments..., {}));
    [&] {
        QCOMPARE(aws.asked.size(), numbers.size());
        for (qsizetype i = 0; i < numbers.size(); ++i) {
            const HttpRequest &ours = aws.asked.at(i).request;
            const HttpResponse theirs = recordedRequest(numbers.at(i));
            QCOMPARE(essenceOf({0, {}, ours.headers, *ours.body},
                         ours.authorization.reveal().toByteArray()),
                essenceOf(theirs, theirs.header("Authorization")));
        }
    }();
    return result;
}

template <class T>
Cause causeIn(const Result<T> &result)
{
    return result ? Cause::Other : causeOf(result.error());
}

Cidr cidr(QStringView text)
{
    return Cidr::parse(text).value();
}

Launch launchAs(int number, const QString &machine, const QList<int> &gibibytes)
{
    Launch launch {said(number, "ClientToken"),
        {said(number, "ImageId")},
        said(number, "InstanceType"),
        {said(number, "NetworkInterface.1.SubnetId")},
        IpAddress::parse(said(number, "NetworkInterface.1.PrivateIpAddress")).value(),
        {said(25, "GroupId")},
        {},
        {{u"Name"_s, u"tazlab-"_s + machine}, {kMark, kCastle}, {u"castello:machine"_s, machine}},
        Secret(QByteArray::fromBase64(said(number, "UserData").toLatin1()))};
    for (const int size : gibibytes) {
        launch.disks.append(
            {launch.disks.isEmpty() ? u"/dev/xvda"_s : u"/dev/sdf"_s, Mebibytes {size * 1024 - 1}});
    }
    return launch;
}

} // namespace

/// Exchanges between boto3 and moto, by their numbers.
class TestAwsRecordings : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init() { CASTELLO_NEED_SHARED(folder, "aws/transcripts"); }

    void account()
    {
        QCOMPARE(replay({1}, callerIdentity).value().account, u"123456789012"_s);
        QCOMPARE(replay({91}, serviceQuota, u"ec2"_s, QString(kStandardVcpuQuota)).value(), 5);
        const auto left = replay({128}, taggedResources, kMark, kCastle).value();
        QCOMPARE(left.size(), 9);
        QVERIFY(left.last().arn.endsWith(said(88, "InstanceId.1")));
        QCOMPARE(left.last().tags, kTags);
        QVERIFY(replay({20}, createTags, QStringList {said(21, "RouteTableId")}, kTags));
    }

    void catalog()
    {
        const Zone zone = replay({3}, zones).value().at(2);
        QCOMPARE(zone.name + zone.id, u"eu-central-1ceuc1-az3"_s);
        QStringList names {u"t3.medium"_s, u"t3.large"_s};
        QVERIFY(
            replay({4}, offerings, names).value().contains({u"t3.large"_s, u"eu-central-1b"_s}));
        const InstanceType type
            = replay({5}, instanceTypes, names << u"t4g.medium"_s).value().at(0);
        QCOMPARE(type.name, u"t3.large"_s);
        QCOMPARE(type.vcpuCount, 2);
        QCOMPARE(type.memory, Mebibytes::fromGibibytes(8));
        QCOMPARE(type.architectures, QStringList {u"x86_64"_s});

        const auto image
            = replay({6}, findImage, u"540036508848"_s, u"talos-v1.13.9-eu-central-1-amd64"_s);
        QCOMPARE(image.value().value().id.text, said(45, "ImageId"));
        QCOMPARE((*image)->rootSize, Mebibytes::fromGibibytes(15));
        ScriptedAws aws; // 007 was asked without the filter for the state
        aws.script = {parsed(recorded(7, "response"))};
        QVERIFY(!aws.run(findImage(aws.client(), u"1"_s, u"x"_s, {})).value());
    }

    void network()
    {
        const Vpc made = replay({8}, createVpc, cidr(u"10.1.0.0/16"), kTags).value();
        const VpcId vpc = made.id;
        const Vpc seen = replay({9}, vpcsById, QList {vpc}).value().at(0);
        QVERIFY(seen.isAvailable && seen.cidr == cidr(u"10.1.0.0/16") && seen.tags == kTags);
        QVERIFY(replay({10}, enableDnsHostnames, vpc));

        const QString zone = u"eu-central-1a"_s;
        Tags tags = kTags;
        tags.insert(u"kubernetes.io/role/elb"_s, u"1"_s);
        const Subnet subnet
            = replay({11}, createSubnet, vpc, zone, cidr(u"10.1.0.0/20"), tags).value();
        QVERIFY(subnet.vpc == vpc && subnet.zone == zone && subnet.tags == tags);
        QCOMPARE(causeIn(replay({14}, createSubnet, vpc, zone, cidr(u"10.1.0.0/24"), Tags())),
            Cause::Exists);
        QCOMPARE(causeIn(replay({15}, createSubnet, vpc, zone, cidr(u"10.9.0.0/24"), Tags())),
            Cause::BadValue);

        const GatewayId gateway = replay({16}, createGateway, kTags).value().id;
        QVERIFY(replay({17}, attachGateway, gateway, vpc));
        QCOMPARE(causeIn(replay({18}, attachGateway, gateway, vpc)), Cause::Exists);
        const RouteTable table = replay({19}, mainRouteTable, vpc).value().value();
        QVERIFY(table.routes.at(0).isActive && table.routes.at(0).destination == made.cidr);
        QVERIFY(replay({21}, createRoute, table.id, cidr(u"0.0.0.0/0"), gateway));

        QCOMPARE(causeIn(replay({96}, deleteVpc, vpc)), Cause::InUse);
        QCOMPARE(causeIn(replay({97}, deleteGateway, gateway)), Cause::InUse);
        QVERIFY(replay({107}, networkInterfaces, Selection::inVpc(vpc)).value().isEmpty());
        QVERIFY(replay({117}, detachGateway, gateway, vpc));
        QVERIFY(replay({118}, deleteGateway, gateway));
        QVERIFY(replay({123}, deleteSubnet, subnet.id));
        QVERIFY(replay({126}, deleteVpc, vpc));
        QVERIFY(replay({127}, deleteVpc, vpc));
    }

    void securityGroups()
    {
        const VpcId vpc {said(22, "VpcId")};
        const auto make = [&vpc](int number, const QString &what) {
            return replay({number},
                createSecurityGroup,
                vpc,
                u"tazlab-"_s + what,
                u"castello: %1 of tazlab"_s.arg(what),
                kTags)
                .value();
        };
        const GroupId balancer = make(22, u"balancer"_s);
        const GroupId machines = make(23, u"machines"_s);
        QCOMPARE(causeIn(replay(
                     {24}, createSecurityGroup, vpc, u"tazlab-machines"_s, u"again"_s, Tags())),
            Cause::Exists);
        const QList rules {IngressRule::everything(machines, u"among machines"_s),
            IngressRule::tcp(50000, cidr(u"198.51.100.7/32"), u"Talos API"_s),
            IngressRule::tcp(6443, balancer, u"Kubernetes API"_s),
            IngressRule::tcp(30443, balancer, u"ingress"_s)};
        QVERIFY(replay({25}, allowIngress, machines, rules));
        QVERIFY(replay({26}, allowIngress, machines, rules.mid(1, 1)));
        QVERIFY(replay({28}, ingressRules, machines) == rules);
        QVERIFY(replay({119}, revokeIngress, machines, rules));
        QVERIFY(replay({121}, deleteSecurityGroup, balancer));
        QVERIFY(replay({122}, deleteSecurityGroup, balancer));
    }

    void balancing()
    {
        const BalancerSpec spec {
            u"tazlab-api"_s, idsIn<SubnetId>(29, "Subnets.member."), {said(27, "GroupId")}, kTags};
        const Balancer balancer = replay({29}, createBalancer, spec).value();
        QCOMPARE(balancer.dnsName, u"tazlab-api-1.eu-central-1.elb.amazonaws.com"_s);
        QCOMPARE(balancer.state, BalancerState::Provisioning);
        QVERIFY(balancer.subnets == spec.subnets);
        QVERIFY((replay<void, BalancerArn, AttributeChanges, std::stop_token>({31},
            setAttributes,
            balancer.arn,
            AttributeChanges {{u"load_balancing.cross_zone.enabled"_s, u"true"_s}})));

        TargetGroupSpec api {u"tazlab-api"_s, 6443, balancer.vpc, kTags};
        api.checksInARow = 2;
        const TargetGroupArn group = replay({32}, createTargetGroup, api).value().arn;
        QCOMPARE(replay({35},
                     createTargetGroup,
                     TargetGroupSpec {u"tazlab-https"_s, 30443, balancer.vpc, kTags})
                     .value()
                     .port,
            30443);
        QVERIFY((replay<void, TargetGroupArn, AttributeChanges, std::stop_token>({33},
            setAttributes,
            group,
            AttributeChanges {{u"preserve_client_ip.enabled"_s, u"false"_s},
                {u"deregistration_delay.timeout_seconds"_s, u"10"_s}})));
        const Listener listener
            = replay({34}, createListener, balancer.arn, 6443, group, kTags).value();
        QVERIFY(listener.port == 6443 && listener.targetGroup == group);

        QList<Target> targets;
        for (const InstanceId &id : idsIn<InstanceId>(55, "InstanceId.").first(3)) {
            targets.append({id, 6443});
        }
        QVERIFY(replay({62}, registerTargets, group, targets));
        const TargetHealth health = replay({63}, targetHealth, group).value().at(2);
        QVERIFY(health.target == targets.at(2) && health.state == TargetState::Healthy);

        Async<std::optional<Balancer>> (*const byArn)(Client, BalancerArn, std::stop_token)
            = findBalancer;
        QCOMPARE(replay({38}, byArn, balancer.arn).value().value().name, spec.name);
        QCOMPARE(causeIn(replay({98}, deleteTargetGroup, group)), Cause::InUse);
        QVERIFY(replay({108}, deleteBalancer, balancer.arn));
        QVERIFY(!replay({109}, byArn, balancer.arn).value());
        QVERIFY(replay({110}, deleteTargetGroup, group));
    }

    void launches()
    {
        const Launch first = launchAs(45, u"controlplane-1"_s, {32});
        QVERIFY(!first.userData.isEmpty());
        QVERIFY(replay({44}, dryRunInstance, first));
        QCOMPARE(replay({45}, runInstance, first).value().id.text, said(61, "InstanceId"));

        const Launch worker = launchAs(49, u"worker-1"_s, {40, 100});
        const Instance made = replay({49}, runInstance, worker).value();
        QCOMPARE(made.state, InstanceState::Pending);
        QCOMPARE(made.zone, u"eu-central-1a"_s);
        QCOMPARE(made.publicAddress.value().toString(), u"203.0.113.4"_s);
        QCOMPARE(made.volumes.keys(), (QStringList {u"/dev/sdf"_s, u"/dev/xvda"_s}));
        QCOMPARE(made.launchedAt.timeSpec(), Qt::UTC);
        QVERIFY(made.privateAddress == worker.privateAddress && made.subnet == worker.subnet);
        QVERIFY(made.tags == worker.tags && made.clientToken == worker.clientToken);
        QVERIFY(made.image == worker.image && made.instanceType == worker.instanceType);

        Launch spot = launchAs(50, u"worker-2"_s, {40, 100});
        spot.isSpot = true;
        QVERIFY(replay({50}, runInstance, spot).value().isSpot);
    }

    void machines()
    {
        const auto ids = idsIn<InstanceId>(55, "InstanceId.");
        QCOMPARE(replay({55}, instancesById, ids).value().at(4).state, InstanceState::Running);
        const Selection ours = Selection::tagged(kMark, kCastle);
        QCOMPARE(replay({56, 57}, instances, Selection {ours.filters, 5}).value().size(), 8);
        QCOMPARE(codeOf(replay({59}, instancesById, idsIn<InstanceId>(59, "InstanceId."))),
            ErrorCode::NotFound);
        const Volume disk = replay({60}, volumes, ours).value().at(4);
        QVERIFY(disk.instance == ids.at(3) && disk.device == u"/dev/sdf");
        QCOMPARE(disk.size, Mebibytes::fromGibibytes(100));
        QVERIFY(replay({61}, consoleOutput, ids.at(0)).value().startsWith(u"Linux version"));

        QVERIFY(replay({93}, stopInstances, ids.mid(3, 1)));
        QVERIFY(replay({94}, setInstanceType, ids.at(3), u"t3.xlarge"_s));
        QVERIFY(replay({95}, startInstances, ids.mid(3, 1)));
        QVERIFY(replay({100}, setTerminationProtection, ids.at(4), true));
        QCOMPARE(causeIn(replay({101}, terminateInstances, ids.mid(4))), Cause::Protected);
        QVERIFY(replay({102}, setTerminationProtection, ids.at(4), false));

        const QStringList living {u"pending"_s, u"running"_s, u"stopping"_s, u"stopped"_s};
        QCOMPARE(
            replay({103}, instances, ours.where(u"instance-state-name"_s, living)).value().size(),
            8);
        const auto all = idsIn<InstanceId>(104, "InstanceId.");
        QVERIFY(replay({104}, terminateInstances, all));
        QCOMPARE(replay({105}, instancesById, all).value().at(7).state, InstanceState::Terminated);
    }

    void refusals()
    {
        QCOMPARE(causeIn(replay({133}, createVpc, cidr(u"10.1.0.0/16"), Tags())), Cause::NoRight);
        QCOMPARE(causeIn(replay({134}, balancers)), Cause::NoRight);
        using enum Cause;
        const QMap<int, Cause> causes {{135, BadKeys},
            {136, BadKeys},
            {138, BadKeys},
            {139, BadKeys},
            {140, Throttled},
            {141, Fault},
            {142, NoCapacity},
            {143, Quota},
            {144, BadValue},
            {145, InUse},
            {146, TokenReused},
            {147, Unknown},
            {148, Expired},
            {149, NotEnabled}};
        for (const auto &[number, cause] : causes.asKeyValueRange()) {
            const Refusal refusal = readRefusal(parsed(recorded(number, "response")));
            QCOMPARE(causeOf(refusal), cause);
            QVERIFY(!refusal.requestId.isEmpty());
        }
    }
};

QTEST_GUILESS_MAIN(TestAwsRecordings)

} // namespace tst_awsrecordings

#include "tst_awsrecordings.moc"
