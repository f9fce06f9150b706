// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "model/plan/plandraft.h"
#include "model/preview/impact.h"
#include "model/providers/porting.h"
#include "tests/model/plan/worldbuilder.h"
#include "tests/support/sample.h"
#include "tests/support/says.h"

#include <QObject>
#include <QTest>

namespace tst_impact {

using namespace castello;
using namespace Qt::StringLiterals;

using namespace castello::test;
using enum Impact::Topic;
using Level = Impact::Level;

Impact answer(Impact::Topic topic, const Plan &plan, const ImpactBasis &basis)
{
    return impactOf(plan, basis).at(int(topic));
}

Plan pushing(const QString &file, FileChange::Kind kind)
{
    Plan plan;
    plan.steps = {makeStep(StepKind::PushWorkloads, {})};
    plan.files = {{file, kind}};
    return plan;
}

class TestImpact : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aNewWorkerIsHarmless()
    {
        const Castle castle = makeCastle(3, 4);
        for (const Impact &impact :
            impactOf(deploy(castle, healthyWorld(makeCastle())), {castle})) {
            QVERIFY2(impact.level == Level::None, qPrintable(impact.toString()));
        }
    }

    void moreMemoryRebootsTheGroup()
    {
        Castle castle = makeCastle();
        const ObservedWorld world = healthyWorld(castle);
        castle.groups.last().memory.count *= 2;
        const Plan plan = deploy(castle, world);
        QCOMPARE(rebootsOf(plan).join(u' '), u"worker-1 worker-2 worker-3"_s);
        castle.apps
            = {{u"wiki"_s, App()}, {u"blog"_s, App {.image = {}, .host = {}, .replicas = 2}}};
        CASTELLO_SAYS(answer(Reboots, plan, {castle}).headline, u"3 node");
        CASTELLO_SAYS(answer(Reboots, plan, {castle}).detail, u"down: wiki.");
    }

    void aRemovedWorkerDoesNotRebootAndMayHoldData()
    {
        const Castle castle = makeCastle(3, 2);
        Plan plan = deploy(castle, healthyWorld(makeCastle()));
        QCOMPARE(answer(Reboots, plan, {castle}).level, Level::None);
        QCOMPARE(answer(DataLoss, plan, {castle}).level, Level::Caution);
        QCOMPARE(answer(DataLoss, plan, {castle, {}, false}).level, Level::Unknown);
        plan.volumes = {{u"wiki/data"_s, 1, VolumeChange::Fate::LeftAtBackup}};
        QCOMPARE(answer(DataLoss, plan, {castle}).level, Level::Danger);
    }

    void onlyNewHostNamesAreExposure()
    {
        Castle before = makeCastle();
        before.apps[u"blog"_s].host = u"blog.example.org"_s;
        Castle after = before;
        const Plan plan = pushing(u"apps/wiki.yaml"_s, FileChange::Kind::Changed);
        QCOMPARE(answer(Exposure, plan, {after, before}).level, Level::None);
        after.apps[u"wiki"_s].host = u"wiki.example.org"_s;
        QCOMPARE(answer(Exposure, plan, {after, before}).detail,
            u"Reachable on your network: wiki.example.org."_s);
        QCOMPARE(answer(Exposure, plan, {after}).level, Level::Unknown);
    }

    void theEffectOfAChartIsUnknown()
    {
        const Castle castle = makeCastle();
        const QString file = u"infrastructure/%1/charts/db/db.yaml"_s.arg(castle.name);
        QCOMPARE(answer(Exposure, pushing(file, FileChange::Kind::Added), {castle, castle}).level,
            Level::Unknown);
        QCOMPARE(answer(DataLoss, pushing(file, FileChange::Kind::Deleted), {castle, castle}).level,
            Level::Unknown);
    }

    void aCloudHasAPriceAndPublicApis()
    {
        Castle castle = *CastleDocument::fromText(sampleCastleText()).castle();
        castle.providers[u"cloud"_s] = AwsSettings {u"eu-central-1"_s};
        const auto inCloud = [&castle](Impact::Topic topic) {
            return answer(topic, {}, {castleAt(castle, u"cloud"_s)});
        };
        CASTELLO_SAYS(portReport(castle, u"cloud"_s).cost, inCloud(Cost).headline.section(u' ', 1));
        QCOMPARE(inCloud(Exposure).level, Level::Danger);
        std::get<AwsSettings>(castle.providers[u"cloud"_s]).access
            = {*Cidr::parse(u"203.0.113.0/24")};
        QCOMPARE(inCloud(Exposure).level, Level::None);
        castle.groups.last().aws.instanceType = u"z9.huge"_s;
        QCOMPARE(inCloud(Cost).level, Level::Unknown);
    }
};

QTEST_GUILESS_MAIN(TestImpact)

} // namespace tst_impact

#include "tst_impact.moc"
