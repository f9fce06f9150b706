// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/http/httpclient.h"
#include "backends/providers/aws/api/account.h"
#include "backends/providers/aws/api/balancers.h"
#include "backends/providers/aws/api/catalog.h"
#include "backends/providers/aws/api/instances.h"
#include "backends/providers/aws/api/network.h"
#include "backends/providers/aws/api/securitygroups.h"
#include "backends/providers/aws/api/signature.h"
#include "tests/backends/providers/aws/api/scriptedaws.h"
#include "tests/support/await.h"
#include "tests/support/loopback.h"
#include "tests/support/says.h"
#include "tests/support/scriptedserver.h"

#include <QTest>
#include <QTimeZone>

namespace tst_awsclient {

using namespace castello;
using namespace castello::aws;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// A type of its own, which a row of test data can hold.
struct Reply : Result<HttpResponse>
{
    using expected::expected;
    friend bool operator==(const Reply &, const Reply &) = delete;
};

const Call kRead {Service::Ec2, u"DescribeVpcs"_s};
const Call kChange {Service::Ec2, u"CreateVpc"_s};
const Call kChangeWithToken {Service::Ec2, u"RunInstances"_s, {{u"ClientToken"_s, u"t"_s}}};
const Reply kLost = failure(ErrorCode::UnknownOutcome, u"lost"_s);
const Reply kThrottled = ec2Refusal(503, "RequestLimitExceeded");

Reply answerTo(const Call &call)
{
    return ec2Answer(call.action.toLatin1());
}

HttpResponse withHeader(HttpResponse response, const HttpHeader &header)
{
    response.headers.append(header);
    return response;
}

/// Temporary keys, with another token at each reading.
KeySource countedKeys(int *readings, const QDateTime &expiry = {})
{
    return [readings, expiry](const std::stop_token &stop) {
        AccessKeys keys = falseAwsKeys("token-" + QByteArray::number(++*readings));
        keys.expiry = expiry;
        return fixedKeys(keys)(stop);
    };
}

Async<AccessKeys> slowKeys(std::shared_ptr<const Clock> clock, KeySource source)
{
    CASTELLO_CO_CHECK(clock->sleepFor(5s, {}));
    co_return co_await source({});
}

/// A client whose requests for AWS go over TLS to a server of the test.
Client clientOf(const ScriptedServer &server, std::chrono::milliseconds deadline = 60s)
{
    const Connection connection {u"eu-central-1"_s,
        fixedKeys(falseAwsKeys("token")),
        std::make_shared<SystemClock>(),
        deadline,
        1};
    return Client::create(connection, [&server](const SocketAddress &endpoint) {
        return std::make_shared<const HttpClient>(endpoint,
            TlsTrust {PinnedCertificate {server.fingerprint()}, {}, {}},
            std::make_shared<ToLoopback>(server.port()));
    }).value();
}

} // namespace

class TestAwsClient : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void onlyRegionsOfAmazonAwsAreAsked_data()
    {
        QTest::addColumn<QString>("region");
        QTest::addColumn<bool>("isOne");
        for (const char *region : {"eu-central-1", "ap-southeast-7", "us-gov-west-1"}) {
            QTest::newRow(region) << QString::fromLatin1(region) << true;
        }
        QTest::newRow("another domain") << u"eu-west-1.example.org/"_s << false;
        QTest::newRow("a bucket named ec2") << u"s3-us-west-2"_s << false;
        QTest::newRow("somebody's bucket") << u"mine.s3.eu-west-1"_s << false;
        QTest::newRow("a line break") << u"eu-west-1\n"_s << false;
        QTest::newRow("China") << u"cn-north-1"_s << false;
        QTest::newRow("none") << QString() << false;
    }

    void onlyRegionsOfAmazonAwsAreAsked()
    {
        QFETCH(const QString, region);
        QFETCH(const bool, isOne);
        ScriptedAws aws;
        aws.connection.region = region;
        aws.script = {answerTo(kRead)};
        const auto client = aws.connect();
        if (!isOne) {
            QCOMPARE(codeOf(client), ErrorCode::InvalidInput);
            return;
        }
        QVERIFY(aws.run(client->ask(kRead, {})));
        QCOMPARE(
            aws.asked.at(0).server, (SocketAddress {u"ec2.%1.amazonaws.com"_s.arg(region), 443}));
    }

    void repeatsOnlyWhatIsSafe_data()
    {
        QTest::addColumn<Reply>("first");
        QTest::addColumn<bool>("isCertain"); // that it was not done
        QTest::newRow("no connection") << Reply(failure(ErrorCode::Unreachable, u"no"_s)) << true;
        QTest::newRow("throttled by EC2") << kThrottled << true;
        QTest::newRow("throttled by ELB") << Reply(ec2Refusal(400, "Throttling")) << true;
        QTest::newRow("a lost answer") << kLost << false;
        QTest::newRow("an internal error") << Reply(ec2Refusal(500, "InternalError")) << false;
        QTest::newRow("a time-out there") << Reply(ec2Refusal(400, "RequestTimeout")) << false;
        QTest::newRow("a gateway's page") << Reply(HttpResponse {502, {}, {}, "<html>"}) << false;
    }

    void repeatsOnlyWhatIsSafe()
    {
        QFETCH(const Reply, first);
        QFETCH(const bool, isCertain);
        for (const Call &call : {kRead, kChangeWithToken, kChange}) {
            ScriptedAws aws;
            aws.script = {first, answerTo(call)};
            const auto answer = aws.run(aws.client().ask(call, {}));
            const bool isRepeated = isCertain || call.action != kChange.action;
            QCOMPARE(aws.asked.size(), isRepeated ? 2 : 1);
            QCOMPARE(codeOf(answer),
                isRepeated ? std::nullopt : std::optional(ErrorCode::UnknownOutcome));
            QCOMPARE(aws.asked.last().request.body, aws.asked.first().request.body);
        }
    }

    void waitsAsTheSdksDo_data()
    {
        QTest::addColumn<Reply>("reply");
        QTest::addColumn<qint64>("second");
        QTest::addColumn<qint64>("third");
        const auto after = [](const char *time) {
            return Reply(withHeader(*kThrottled, {"x-amz-retry-after", time}));
        };
        QTest::newRow("a fault") << Reply(ec2Refusal(500, "InternalError")) << 25LL << 75LL;
        QTest::newRow("throttling") << kThrottled << 500LL << 1500LL;
        QTest::newRow("as long as AWS asks") << after("3000") << 3000LL << 6000LL;
        QTest::newRow("five seconds more at most") << after("900000") << 5500LL << 11500LL;
    }

    void waitsAsTheSdksDo()
    {
        QFETCH(const Reply, reply);
        ScriptedAws aws;
        aws.connection.jitter = [] { return 0.5; };
        aws.script = {reply};
        QCOMPARE(codeOf(aws.run(aws.client().ask(kRead, {}))), ErrorCode::Unreachable);
        QCOMPARE(aws.asked.size(), 3);
        QTEST(qint64(aws.asked.at(1).at.count()), "second");
        QTEST(qint64(aws.asked.at(2).at.count()), "third");
    }

    void lackOfCapacityIsNotRetried()
    {
        ScriptedAws aws;
        aws.script = {ec2Refusal(500, "InsufficientInstanceCapacity")};
        const auto answer = aws.run(aws.client().ask(kChangeWithToken, {}));
        QCOMPARE(codeOf(answer), ErrorCode::Conflict);
        QCOMPARE(causeOf(answer.error()), Cause::NoCapacity);
        QCOMPARE(aws.asked.size(), 1);
    }

    void aRefusalDoesNotUndoALostAnswer()
    {
        ScriptedAws aws;
        aws.script = {kLost, kThrottled};
        const auto answer = aws.run(aws.client().ask(kChangeWithToken, {}));
        QCOMPARE(codeOf(answer), ErrorCode::UnknownOutcome);
        QCOMPARE(causeOf(answer.error()), Cause::Other);
        CASTELLO_SAYS(answer.error().detail, u"RequestLimitExceeded");
    }

    void somebodyElsesPageIsNoEmptyList()
    {
        ScriptedAws aws;
        aws.script = {HttpResponse {200, {}, {}, "<html>Log in</html>"}};
        QCOMPARE(codeOf(aws.run(vpcs(aws.client(), {}, {}))), ErrorCode::Unexpected);
        QCOMPARE(codeOf(aws.run(createGateway(aws.client(), {}, {}))), ErrorCode::UnknownOutcome);
        aws.script = {ec2Answer("DescribeVpcs", "<vpcSet><item/></vpcSet>")};
        QCOMPARE(codeOf(aws.run(vpcs(aws.client(), {}, {}))), ErrorCode::Unexpected);
        aws.script = {ec2Answer("CreateInternetGateway")};
        QCOMPARE(codeOf(aws.run(createGateway(aws.client(), {}, {}))), ErrorCode::UnknownOutcome);
    }

    void expiredKeysAreReadAnewOnce()
    {
        ScriptedAws aws;
        int readings = 0;
        aws.connection.keys = countedKeys(&readings);
        const Client client = aws.client();
        aws.script = {ec2Refusal(403, "ExpiredToken"), answerTo(kChange)};
        QVERIFY(aws.run(client.ask(kChange, {})));
        QVERIFY(aws.run(client.ask(kChange, {})));
        QCOMPARE(readings, 2);
        QCOMPARE(aws.asked.last().request.secretHeaders.at(0).value, Secret("token-2"));

        aws.script = {ec2Refusal(403, "ExpiredToken")};
        const auto answer = aws.run(client.ask(kChange, {}));
        QCOMPARE(codeOf(answer), ErrorCode::PermissionDenied);
        CASTELLO_SAYS(answer.error().message, u"log in again");
        QCOMPARE(readings, 3);
        QCOMPARE(aws.asked.size(), 5);
    }

    void refusedKeysAreNotSentTwice()
    {
        ScriptedAws aws;
        aws.script = {ec2Refusal(401, "AuthFailure")};
        QCOMPARE(codeOf(aws.run(aws.client().ask(kRead, {}))), ErrorCode::PermissionDenied);
        QCOMPARE(aws.asked.size(), 1);
    }

    void keysAreRenewedBeforeTheyExpire()
    {
        ScriptedAws aws;
        int readings = 0;
        const QDateTime expiry(QDate(2026, 8, 12), QTime(11, 0), QTimeZone::UTC);
        aws.connection.keys = countedKeys(&readings, expiry);
        aws.script = {answerTo(kRead)};
        const Client client = aws.client();
        for (const auto &[later, expected] : {std::pair(0s, 1), {3500s, 1}, {70s, 2}}) {
            aws.scheduler.advance(later);
            QVERIFY(aws.run(client.ask(kRead, {})));
            QCOMPARE(readings, expected);
        }
    }

    void callsAtOneTimeShareOneReading()
    {
        ScriptedAws aws;
        int readings = 0;
        aws.connection.keys = [&](const std::stop_token &) {
            return slowKeys(aws.connection.clock, countedKeys(&readings));
        };
        aws.script = {answerTo(kRead)};
        const Client client = aws.client();
        auto first = client.ask(kRead, {});
        QVERIFY(aws.run(client.ask(kRead, {})));
        QVERIFY(aws.run(std::move(first)));
        QCOMPARE(readings, 1);
    }

    void aWrongClockIsAllowedForAndTold()
    {
        ScriptedAws aws;
        const HttpHeader date {"Date", "Wed, 12 Aug 2026 10:20:00 GMT"};
        aws.script = {withHeader(ec2Refusal(400, "RequestExpired"), date), answerTo(kChange)};
        const Client client = aws.client();
        QVERIFY(aws.run(client.ask(kChange, {})));
        QCOMPARE(aws.asked.at(0).header("X-Amz-Date"), "20260812T100000Z");
        QCOMPARE(aws.asked.at(1).header("X-Amz-Date"), "20260812T102000Z");
        QCOMPARE(client.clockSkew(), 20min);

        aws.script = {withHeader(ec2Refusal(401, "AuthFailure"), date)}; // not for the time
        QCOMPARE(codeOf(aws.run(client.ask(kChange, {}))), ErrorCode::PermissionDenied);
        QCOMPARE(aws.asked.size(), 3);
    }

    void obstaclesAreOutwaitedForALimitedTime()
    {
        ScriptedAws aws;
        aws.script = {ec2Refusal(400, "DependencyViolation")};
        const VpcId vpc {u"vpc-1"_s};
        const Client client = aws.client().outwaiting(Obstacle::NewIds);
        QCOMPARE(causeOf(aws.run(deleteVpc(client, vpc, {})).error()), Cause::InUse);
        QCOMPARE(aws.asked.size(), 1);
        QCOMPARE(codeOf(aws.run(deleteVpc(client.outwaiting(Obstacle::Dependents), vpc, {}))),
            ErrorCode::Conflict);
        QVERIFY(aws.asked.last().at >= 10min && aws.asked.last().at <= 10min + 15s);

        aws.script = {ec2Refusal(400, "InvalidVpcID.NotFound"), ec2Answer("ModifyVpcAttribute")};
        QVERIFY(aws.run(enableDnsHostnames(client, vpc, {})));
    }

    void aWaitIsCancelledAtOnce()
    {
        ScriptedAws aws;
        aws.script = {kThrottled};
        std::stop_source stop;
        aws.scheduler.after(10ms, [&stop] { stop.request_stop(); });
        QCOMPARE(codeOf(aws.run(aws.client().ask(kRead, stop.get_token()))), ErrorCode::Cancelled);
        QCOMPARE(aws.scheduler.now(), ScriptedAws::kStart + 10ms);
        QCOMPARE(codeOf(aws.run(aws.client().ask(kRead, stop.get_token()))), ErrorCode::Cancelled);
        QCOMPARE(aws.asked.size(), 1);
    }

    void secretsThatAwsQuotesAreTakenOut()
    {
        ScriptedAws aws;
        aws.connection.keys = fixedKeys(falseAwsKeys("the+token"));
        aws.script = {ec2Refusal(400, "InvalidParameterValue", "Bad: Y29uZmln, the+token\nhost:x")};
        Launch launch {};
        launch.clientToken = u"t"_s;
        launch.userData = Secret("config");
        QCOMPARE(aws.run(runInstance(aws.client(), launch, {})).error().detail,
            u"HTTP 400 InvalidParameterValue: Bad: <redacted>, <redacted> (request id r-1)"_s);
    }

    void pagesAreFollowedToTheirEnd()
    {
        ScriptedAws aws;
        const auto page = [](const QByteArray &arn, const QByteArray &marker) {
            return ec2Answer("DescribeLoadBalancers",
                "<DescribeLoadBalancersResult><LoadBalancers><member><LoadBalancerArn>" + arn
                    + "</LoadBalancerArn></member></LoadBalancers><NextMarker>" + marker
                    + "</NextMarker></DescribeLoadBalancersResult>");
        };
        aws.script = {page("a", "1"), page("b", "2"), page("c", "")};
        QCOMPARE(aws.run(balancers(aws.client(), {}))->size(), 3);
        QCOMPARE(aws.asked.last().request.body->count("Marker"), 1);
        QCOMPARE(aws.asked.last().form().value(u"Marker"_s), u"2"_s);

        aws.script = {page("a", "again")};
        QCOMPARE(codeOf(aws.run(balancers(aws.client(), {}))), ErrorCode::Unexpected);

        aws.script = {HttpResponse {200, {}, {}, R"({"PaginationToken": "p"})"},
            HttpResponse {200, {}, {}, R"({"ResourceTagMappingList": [{"ResourceARN": "a"}]})"}};
        QCOMPARE(aws.run(taggedResources(aws.client(), u"k"_s, u"v"_s, {}))->size(), 1);
        QVERIFY(aws.asked.last().request.body->contains(R"("PaginationToken":"p")"));
    }

    void anEmptyListIsNotEverything()
    {
        ScriptedAws aws;
        const Client client = aws.client();
        QVERIFY(aws.run(instancesById(client, {}, {}))->isEmpty());
        QVERIFY(aws.run(instances(client, Selection().where(u"vpc-id"_s, {}), {}))->isEmpty());
        QVERIFY(aws.run(terminateInstances(client, {}, {})));
        QVERIFY(aws.run(registerTargets(client, {}, {}, {})));
        QVERIFY(aws.run(allowIngress(client, {}, {}, {})));
        QVERIFY(aws.asked.isEmpty());
    }

    void anImageIsThatOfItsOwnerAndName()
    {
        ScriptedAws aws;
        aws.script = {ec2Answer("DescribeImages",
            "<imagesSet><item><imageId>ami-1</imageId><name>talos-*?</name>"
            "<imageOwnerId>666</imageOwnerId></item></imagesSet>")};
        QVERIFY(!aws.run(findImage(aws.client(), u"1"_s, u"talos-*?"_s, {})).value());
        QCOMPARE(aws.asked.at(0).form().value(u"Filter.1.Value.1"_s), u"talos-\\*\\?"_s);
    }

    void aRuleThatIsThereDoesNotKeepOthersOut()
    {
        ScriptedAws aws;
        const Reply duplicate = ec2Refusal(400, "InvalidPermission.Duplicate");
        aws.script = {duplicate, duplicate, ec2Answer("AuthorizeSecurityGroupIngress")};
        const GroupId group {u"sg-1"_s};
        const QList rules {IngressRule::tcp(1, group), IngressRule::tcp(2, *Cidr::parse(u"::/0"))};
        QVERIFY(aws.run(allowIngress(aws.client(), group, rules, {})));
        QCOMPARE(aws.asked.size(), 3);
        QCOMPARE(
            aws.asked.last().form().value(u"IpPermissions.1.Ipv6Ranges.1.CidrIpv6"_s), u"::/0"_s);
    }

    void whatCannotBeLaunchedIsNotSent()
    {
        ScriptedAws aws;
        Launch launch {};
        QCOMPARE(codeOf(aws.run(runInstance(aws.client(), launch, {}))), ErrorCode::InvalidInput);
        launch.clientToken = u"t"_s;
        launch.userData = Secret(QByteArray(kLongestUserData + 1, '#'));
        CASTELLO_SAYS(aws.run(runInstance(aws.client(), launch, {})).error().message, u"16385");
        QVERIFY(aws.asked.isEmpty());
    }

    void whatIsSignedIsWhatArrives()
    {
        ScriptedServer server(
            [](const ReceivedRequest &) { return answer("200 OK", answerTo(kRead)->body); });
        QVERIFY(await(clientOf(server).ask(kRead, {})));
        const ReceivedRequest got = server.requests().at(0);
        QCOMPARE(got.header("Host"), "ec2.eu-central-1.amazonaws.com");
        const auto time = QDateTime::fromString(
            QString::fromLatin1(got.header("X-Amz-Date")), u"yyyyMMdd'T'HHmmsst"_s);
        const HttpRequest again = signedRequest(
            {got.method, got.target, {{"Content-Type", got.header("Content-Type")}}, {}, got.body},
            got.header("Host"),
            falseAwsKeys(got.header("X-Amz-Security-Token")),
            {"eu-central-1", "ec2", time});
        QCOMPARE(again.authorization, Secret(got.header("Authorization")));
    }

    void aServerThatNoAuthorityKnowsHearsNothing()
    {
        ScriptedServer server([](const ReceivedRequest &) { return closing(); });
        const auto client = Client::create(
            {u"eu-central-1"_s, fixedKeys(falseAwsKeys()), std::make_shared<SystemClock>()},
            std::make_shared<ToLoopback>(server.port()));
        const auto refused = await(client->ask(kRead, {}));
        QCOMPARE(codeOf(refused), ErrorCode::PermissionDenied);
        CASTELLO_SAYS(refused.error().toString(), server.fingerprint());
        QVERIFY(server.requests().isEmpty());
    }

    void silenceIsATimeoutOnlyForAReadAndCanBeCancelled()
    {
        ScriptedServer server([](const ReceivedRequest &) { return silence(); });
        QCOMPARE(codeOf(await(clientOf(server, 1500ms).ask(kRead, {}))), ErrorCode::Timeout);
        QCOMPARE(
            codeOf(await(clientOf(server, 1500ms).ask(kChange, {}))), ErrorCode::UnknownOutcome);
        std::stop_source stop;
        connect(&server, &ScriptedServer::requested, &server, [&stop] { stop.request_stop(); });
        QCOMPARE(
            codeOf(await(clientOf(server).ask(kChange, stop.get_token()))), ErrorCode::Cancelled);
    }
};

QTEST_GUILESS_MAIN(TestAwsClient)

} // namespace tst_awsclient

#include "tst_awsclient.moc"
