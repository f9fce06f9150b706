// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/refusals.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_awsanswers {

using namespace castello;
using namespace castello::aws;
using namespace Qt::StringLiterals;

class TestAwsAnswers : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void readsPathsAndLists()
    {
        const auto root
            = XmlElement::parse("<r xmlns='x'>\n <a><n>7</n><t>a &amp; <![CDATA[<b>]]></t></a>"
                                "<l><item>1</item> <item>2</item></l></r>");
        QVERIFY(root);
        QCOMPARE(root->number("a/n"), 7);
        QCOMPARE(root->text("a/t"), u"a & <b>"_s);
        QCOMPARE(root->texts("l"), (QStringList {u"1"_s, u"2"_s}));
        QCOMPARE(root->text("l"), QString());
        QCOMPARE(root->number("a/none/n", -1), -1);
    }

    void refusesWhatIsNoWholeDocument_data()
    {
        QTest::addColumn<QByteArray>("xml");
        QTest::newRow("nothing") << QByteArray();
        QTest::newRow("cut off") << "<r><l><item>1</item>"_ba;
        QTest::newRow("two roots") << "<r/><r/>"_ba;
        QTest::newRow("entities") << "<!DOCTYPE r [<!ENTITY e 'x'>]><r>&e;</r>"_ba;
        QTest::newRow("bottomless") << "<a>"_ba.repeated(100000) + "</a>"_ba.repeated(100000);
    }

    void refusesWhatIsNoWholeDocument()
    {
        QFETCH(const QByteArray, xml);
        QVERIFY(!XmlElement::parse(xml));
    }

    void readsTheErrorsOfEachProtocol_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("detail");
        QTest::newRow("EC2")
            << "<Response><Errors><Error><Code>A.B</Code><Message>m</Message></Error>"
               "</Errors><RequestID>1</RequestID></Response>"_ba
            << u"HTTP 400 A.B: m (request id 1)"_s;
        QTest::newRow("query") << "<ErrorResponse><Error><Code>A</Code><Message>m</Message></Error>"
                                  "<RequestId>2</RequestId></ErrorResponse>"_ba
                               << u"HTTP 400 A: m (request id 2)"_s;
        QTest::newRow("JSON") << R"({"__type": "com.amazon#A", "Message": "m\u001b"})"_ba
                              << u"HTTP 400 A: m (request id h)"_s;
        QTest::newRow("a proxy") << "Go away"_ba << u"HTTP 400: Bad Request (request id h)"_s;
    }

    void readsTheErrorsOfEachProtocol()
    {
        QFETCH(const QByteArray, body);
        const Refusal refusal
            = readRefusal({400, u"Bad Request"_s, {{"x-amzn-RequestId", "h"}}, body});
        const Error error = explainRefusal(refusal, {Service::Ec2, u"X"_s, u"r"_s});
        QTEST(error.detail, "detail");
        QCOMPARE(awsCodeOf(error), refusal.code);
    }

    void theCodeDecides_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<Cause>("cause");
        QTest::addColumn<ErrorCode>("code");
        QTest::addColumn<QString>("advice");
        const auto row
            = [](const char *name, int status, Cause cause, ErrorCode code, const char *advice) {
                  QTest::newRow(name) << status << cause << code << QString::fromLatin1(advice);
              };
        using enum ErrorCode;
        row("RequestLimitExceeded", 503, Cause::Throttled, Unreachable, "in a minute");
        row("ThrottlingException", 400, Cause::Throttled, Unreachable, "in a minute");
        row("TooManyRequestsException", 400, Cause::Throttled, Unreachable, "in a minute");
        row("Unheard.NotFound", 500, Cause::Fault, UnknownOutcome, "was carried out");
        row("InsufficientInstanceCapacity", 500, Cause::NoCapacity, Conflict, "again later");
        row("VcpuLimitExceeded", 400, Cause::Quota, Conflict, "Service Quotas");
        row("TooManyLoadBalancers", 400, Cause::Quota, Conflict, "eu-west-1");
        row("InvalidInstanceID.NotFound", 400, Cause::Unknown, NotFound, "too new");
        row("DependencyViolation", 400, Cause::InUse, Conflict, "still in use");
        row("InvalidIPAddress.InUse", 400, Cause::Exists, Conflict, "already exists");
        row("DuplicateLoadBalancerName", 400, Cause::Exists, Conflict, "already exists");
        row("IncorrectInstanceState", 400, Cause::WrongState, Conflict, "started or stopped");
        row("IdempotentParameterMismatch", 400, Cause::TokenReused, Conflict, "different settings");
        row("OperationNotPermitted",
            400,
            Cause::Protected,
            PermissionDenied,
            "deletion protection");
        row("UnauthorizedOperation", 403, Cause::NoRight, PermissionDenied, "ec2:RunInstances");
        row("InvalidClientTokenId", 403, Cause::BadKeys, PermissionDenied, "these keys");
        row("RequestExpired", 400, Cause::Expired, PermissionDenied, "clock");
        row("OptInRequired", 401, Cause::NotEnabled, PermissionDenied, "not enabled");
        row("InvalidSubnet.Range", 400, Cause::BadValue, InvalidInput, "correct the value");
        row("Unheard", 400, Cause::Other, Unexpected, "API reference");
    }

    void theCodeDecides()
    {
        QFETCH(const int, status);
        QFETCH(const QString, advice);
        const Refusal refusal {
            status, QString::fromLatin1(QTest::currentDataTag()), u"Throttling"_s};
        const Error error
            = explainRefusal(refusal, {Service::Ec2, u"RunInstances"_s, u"eu-west-1"_s});
        QTEST(causeOf(error), "cause");
        QTEST(error.code, "code");
        CASTELLO_SAYS(error.message, advice);
    }
};

QTEST_GUILESS_MAIN(TestAwsAnswers)

} // namespace tst_awsanswers

#include "tst_awsanswers.moc"
