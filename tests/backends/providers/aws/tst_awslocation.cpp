// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/deploymentrecord.h"
#include "model/providers/porting.h"
#include "tests/backends/providers/aws/awsstage.h"
#include "tests/support/files.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_awslocation {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using lab::CloudRegion;

const QString kWhere = u"account 123456789012, region eu-central-1"_s;

QString recordOf(const Stage &stage)
{
    return stage.pathOf(u"infrastructure/at-cloud/deployment.yaml"_s);
}

} // namespace

class TestAwsLocation : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theRecordIsWrittenBeforeTheFirstResource()
    {
        AwsStage stage(small());
        CASTELLO_SAYS(notesOf(stage), kWhere);
        QVERIFY(!QFile::exists(recordOf(stage)));
        QByteArray recorded;
        stage.toAws = [&](const QString &action, const QByteArray &) {
            if (action == u"CreateVpc") {
                recorded = contentOf(recordOf(stage));
            }
        };
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(toText(readDeployment(recorded).value().value().location), kWhere);
        CASTELLO_SAYS(notesOf(stage, Plan::Purpose::Destroy), kWhere);
    }

    void anotherRegionOrAccountIsRefused()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        const auto before = stage.inventory();
        stage.settings().region = u"eu-west-1"_s;
        for (const auto purpose : {Plan::Purpose::Deploy, Plan::Purpose::Destroy}) {
            const QString error = failureOf(stage, purpose);
            CASTELLO_SAYS(error, u"is deployed in "_s + kWhere);
            CASTELLO_SAYS(error, u"region back to eu-central-1");
        }
        stage.settings().region = u"eu-central-1"_s;
        QCOMPARE(stage.universe.cloud.setHabit(u"account"_s, u"210987654321"_s), QString());
        CASTELLO_SAYS(
            failureOf(stage, Plan::Purpose::Destroy), u"Use credentials of account 123456789012");
        QCOMPARE(stage.inventory(), before);
    }

    void afterADestroyAnotherRegionIsFree()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        stage.settings().region = u"eu-west-1"_s;
        CloudRegion &west = stage.universe.cloud.at(u"eu-west-1"_s);
        west.guests.publish(stage.castle.versions.talos);
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(west.region.instances.size(), 2);
    }

    void aClusterWithoutARecordGetsOneWhenItIsSeen()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        const QByteArray written = contentOf(recordOf(stage));
        QVERIFY(QFile::remove(recordOf(stage)));
        QVERIFY(isAtRest(stage));
        QCOMPARE(contentOf(recordOf(stage)), written);
    }

    void theOtherTargetsNameTheClusterAndItsCost()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        QVERIFY(otherDeployments(*stage.open()).isEmpty());
        const Castle withCloud = stage.castle;
        stage.castle.providers.remove(std::exchange(stage.cloud, {}));
        const QList<OtherDeployment> others = otherDeployments(*stage.open());
        QCOMPARE(others.size(), 1);
        CASTELLO_SAYS(
            others.first().toText(), u"“cloud” ("_s + kWhere + u"), where it costs about $"_s);
        QVERIFY(others.first().deployment->dollarsPerMonth > 150);
        const SitePointer home = stage.open();
        stage.castle = withCloud;
        stage.cloud = u"cloud"_s;
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        QVERIFY(otherDeployments(*home).isEmpty());
    }

    void aDamagedRecordStopsThePlan()
    {
        AwsStage stage(small());
        QVERIFY(writeFile(recordOf(stage), "version: castello/deployment/v1\naccount: [1]\n"));
        const QString error = failureOf(stage, Plan::Purpose::Destroy);
        CASTELLO_SAYS(error, u"deployment.yaml cannot be read: line 2");
        CASTELLO_SAYS(error, u"Restore it from Git");
    }

    void aDeployThatFailsHalfwaySaysWhatIsCharged()
    {
        AwsStage stage(small());
        QCOMPARE(stage.universe.cloud.setHabit(u"sold-out"_s, u"t3.xlarge"_s), QString());
        CASTELLO_SAYS(failureOf(stage), u"InsufficientInstanceCapacity");
        const QString said = stage.messages.join(u'\n');
        CASTELLO_SAYS(said, u"a month: the load balancer, 1 instance");
        CASTELLO_SAYS(said, u"castello destroy FILE --provider lab/cloud");
    }

    void theEstimateNamesCpuCredits()
    {
        const AwsStage stage;
        CASTELLO_SAYS(portReport(stage.castle, stage.cloud).cost, u"CPU credits add up to $438");
    }
};

QTEST_GUILESS_MAIN(TestAwsLocation)

} // namespace tst_awslocation

#include "tst_awslocation.moc"
