// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/aws/api/permissions.h"
#include "tests/backends/providers/aws/awsstage.h"
#include "tests/support/files.h"
#include "tests/support/places.h"
#include "tests/support/says.h"

#include <QJsonDocument>
#include <QTest>

namespace tst_awsrefusals {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestAwsRefusals : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    /// The lab checks permissions from a table of its own.
    void thePolicyHasNoUnusedPermission()
    {
        AwsStage stage(small().workers(2));
        stage.settings().hosts = {u"a"_s, u"b"_s};
        QCOMPARE(failureOf(stage), QString());
        stage.castle.groups[1].memory = Mebibytes::fromGibibytes(32);
        stage.settings().access = {parsed<Cidr>(u"203.0.113.0/24"_s)};
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        QStringList checked = stage.universe.cloud.api.checkedPermissions.values();
        checked.sort();
        QCOMPARE(checked, aws::neededPermissions());
    }

    void theReleasedPolicyCannotCreateTheLoadBalancer()
    {
        AwsStage stage(small());
        stage.universe.cloud.api.logins.first().policy = QJsonDocument::fromJson(
            contentOf(sourcePath(u"tests/data/released/1b89464/aws-policy.json"_s)))
                                                             .object();
        CASTELLO_SAYS(failureOf(stage), u"lack permission for ec2:GetSecurityGroupsForVpc;");
        CASTELLO_SAYS(stage.messages.join(u'\n'), u"No billable resources exist");
    }

    void aMissingLaunchPermissionIsFoundBeforeTheLoadBalancer()
    {
        AwsStage stage(small());
        stage.universe.cloud.api.logins.first().denied = {u"RunInstances"_s};
        CASTELLO_SAYS(findingsOf(stage), u"ec2:RunInstances");
        CASTELLO_SAYS(failureOf(stage), u"ec2:RunInstances");
        QVERIFY(stage.region.balancers.isEmpty());
    }

    void aNewAccountGetsTheRightAdvice_data()
    {
        QTest::addColumn<QString>("restriction");
        QTest::addColumn<bool>("isInDryRun");
        QTest::addColumn<QString>("advice");
        QTest::addColumn<int>("balancers");
        const QString upgrade = u"Upgrade to the paid plan"_s;
        QTest::newRow("free plan") << u"free-plan"_s << true << upgrade << 0;
        QTest::newRow("free plan, at the launch") << u"free-plan"_s << false << upgrade << 1;
        QTest::newRow("unverified") << u"unverified"_s << true << u"up to four hours"_s << 0;
        QTest::newRow("no balancers") << u"no-balancers"_s << true << u"Ask AWS Support"_s << 0;
        QTest::newRow("own EBS key") << u"own-ebs-key"_s << true << u"kms:CreateGrant"_s << 1;
    }

    void aNewAccountGetsTheRightAdvice()
    {
        QFETCH(const QString, restriction);
        QFETCH(const bool, isInDryRun);
        QFETCH(const QString, advice);
        AwsStage stage(small());
        stage.region.habits.dryRunsShowRestriction = isInDryRun;
        QCOMPARE(stage.universe.cloud.setHabit(u"restriction"_s, restriction), QString());
        CASTELLO_SAYS(failureOf(stage), advice);
        QTEST(int(stage.region.balancers.size()), "balancers");
        QVERIFY(stage.region.instances.size() <= 2); // none was launched twice
        QCOMPARE(stage.universe.cloud.setHabit(u"restriction"_s, u"none"_s), QString());
        QCOMPARE(failureOf(stage), QString());
    }

    void aTypeWithoutUefiIsRefusedBeforeAnythingIsCreatedOrStopped()
    {
        AwsStage stage(small());
        stage.castle.groups[1].aws.instanceType = u"m4.large"_s;
        CASTELLO_SAYS(failureOf(stage), u"m4.large does not support UEFI");
        QVERIFY(stage.inventory().isEmpty());
        stage.castle.groups[1].aws = {};
        QCOMPARE(failureOf(stage), QString());
        stage.castle.groups[1].aws.instanceType = u"t2.medium"_s;
        CASTELLO_SAYS(findingsOf(stage), u"t2.medium does not support UEFI");
    }

    void aDeprecatedImageIsFound()
    {
        AwsStage stage(small());
        for (lab::ec2::Image &image : stage.region.images) {
            image.isDeprecated = true;
        }
        QCOMPARE(failureOf(stage), QString());
    }

    void aStartIsRepeatedUntilTheNewTypeIsKnown()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        stage.region.habits.launchPlanLag = 40s;
        stage.castle.groups[1].memory = Mebibytes::fromGibibytes(32);
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(stage.inventory().value(u"t3.2xlarge"_s), 1);
    }

    void anInterruptedResizeIsFinished_data()
    {
        QTest::addColumn<int>("group");
        QTest::addColumn<bool>("isSoldOut");
        QTest::newRow("a worker") << 1 << false;
        QTest::newRow("the only control plane") << 0 << false;
        QTest::newRow("the new type is sold out") << 1 << true;
    }

    void anInterruptedResizeIsFinished()
    {
        QFETCH(const int, group);
        QFETCH(const bool, isSoldOut);
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        const auto before = stage.inventory();
        stage.castle.groups[group].memory = Mebibytes::fromGibibytes(32);
        std::stop_source stop;
        stage.fate = [&stop](const QString &call) {
            return call == u"AWS StartInstances" && stop.request_stop() ? Fate::NeverSent
                                                                        : Fate::Answered;
        };
        QVERIFY(!stage.run(Plan::Purpose::Deploy, stop.get_token())->value().isComplete());
        QCOMPARE(stage.inventory().value(u"i"_s), 1); // it is stopped
        if (isSoldOut) {
            QCOMPARE(stage.universe.cloud.setHabit(u"sold-out"_s, u"t3.2xlarge"_s), QString());
            CASTELLO_SAYS(failureOf(stage), u"is running with its previous type t3.xlarge");
            QCOMPARE(stage.inventory(), before);
            stage.region.habits.soldOut.clear();
        }
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(stage.inventory().value(u"t3.2xlarge"_s), 1);
        QVERIFY(isAtRest(stage));
    }
};

QTEST_GUILESS_MAIN(TestAwsRefusals)

} // namespace tst_awsrefusals

#include "tst_awsrefusals.moc"
