// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/castleage.h"
#include "tests/backends/providers/aws/awsstage.h"
#include "tests/support/says.h"
#include "tests/support/shard.h"

#include <QTest>
#include <QUrlQuery>

namespace tst_awslife {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Inventory = QMap<QString, int>;

QList<Inventory> undisturbedInventories()
{
    AwsStage stage;
    QList<Inventory> all;
    for (const Chapter &chapter : wholeLife()) {
        chapter.edit(stage.castle);
        if (const QString why = failureOf(stage, chapter.purpose); !why.isEmpty()) {
            qFatal("%s: %s", qPrintable(chapter.name), qPrintable(why));
        }
        all << stage.inventory();
    }
    return all;
}

} // namespace

class TestAwsLife : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_expected = undisturbedInventories(); }

    void livesAndLeavesNothing()
    {
        const auto count = [this](int chapter, const QString &kind) {
            return m_expected.at(chapter).value(kind);
        };
        QCOMPARE(count(0, u"vol"_s), 9);
        QCOMPARE(count(1, u"vol"_s), 11);
        QCOMPARE(count(3, u"vol"_s), 9);
        QCOMPARE(count(0, u"t3.medium"_s), 3);
        QCOMPARE(count(2, u"t3.large"_s), 3);
        QCOMPARE(count(0, u"loadbalancer"_s), 1);
        QCOMPARE(m_expected.last(), Inventory());
    }

    void survives_data()
    {
        QTest::addColumn<Blow>("blow");
        Shard shard;
        shard.addRow("death before a call", Blow::DeathBeforeCall);
        shard.addRow("death after a call", Blow::DeathAfterCall);
        shard.addRow("death before a line of the journal", Blow::DeathBeforeLine);
        shard.addRow("a lost request", Blow::RequestLost);
        shard.addRow("a lost answer", Blow::AnswerLost);
    }

    /// In CI some moments; with CASTELLO_ALL_MOMENTS many more.
    void survives()
    {
        QFETCH(const Blow, blow);
        const bool isThorough = qEnvironmentVariableIsSet("CASTELLO_ALL_MOMENTS");
        int lives = 0;
        for (int nth = 11 + int(blow);; nth += isThorough ? 1 + nth / 8 : 2 * nth, ++lives) {
            AwsStage stage;
            bool hasCome = false;
            for (qsizetype i = 0; i < wholeLife().size(); ++i) {
                const Chapter &chapter = wholeLife().at(i);
                chapter.edit(stage.castle);
                QString what;
                {
                    Moment moment(stage, blow, nth);
                    std::ignore = stage.run(chapter.purpose, moment.stop());
                    moment.settle();
                    hasCome = hasCome || moment.hasCome();
                    what = u"%1, moment %2, %3: "_s.arg(chapter.name).arg(nth).arg(moment.what());
                }
                QCOMPARE(what + failureOf(stage, chapter.purpose), what);
                QVERIFY2(stage.inventory() == m_expected.value(i),
                    qPrintable(what + QDebug::toString(stage.inventory())));
                QVERIFY2(isAtRest(stage, chapter.purpose), qPrintable(what));
            }
            if (!hasCome || (!isThorough && lives == 2)) {
                break;
            }
        }
        QVERIFY(lives > 1);
    }

    /// Each kind of change, the first time: nothing is made twice.
    void everyLostAnswerIsFoundAgain()
    {
        AwsStage plain(small());
        QCOMPARE(failureOf(plain), QString());
        AwsStage stage(small());
        QSet<QString> lost;
        stage.fate = [&lost](const QString &call) {
            const bool isChange = call.startsWith(u"AWS ") && call.size() > 4
                && !call.contains(u" Describe") && !call.contains(u" Get");
            return isChange && !lost.contains(call) && lost.insert(call) != lost.end()
                ? Fate::AnswerLost
                : Fate::Answered;
        };
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(stage.inventory(), plain.inventory());
        QCOMPARE(stage.region.instances.size(), 2);
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        QCOMPARE(stage.inventory(), Inventory());
        QVERIFY(lost.contains({u"AWS RunInstances"_s,
            u"AWS CreateVpc"_s,
            u"AWS CreateLoadBalancer"_s,
            u"AWS DeleteVpc"_s}));
    }

    void aClientTokenKeepsALaunchThatIsNotListedFromBeingRepeated()
    {
        AwsStage stage(small().workers(0));
        stage.region.habits.inconsistency = 100s;
        std::stop_source stop;
        QStringList tokens;
        stage.toAws = [&](const QString &action, const QByteArray &form) {
            if (action == u"RunInstances") {
                tokens << QUrlQuery(QString::fromLatin1(form)).queryItemValue(u"ClientToken"_s);
                if (stage.region.instances.isEmpty()) {
                    stage.universe.scheduler.after(
                        30ms, [&] { stage.region.instances.isEmpty() || stop.request_stop(); });
                }
            }
        };
        QVERIFY(!stage.run(Plan::Purpose::Deploy, stop.get_token())->value().isComplete());
        const qsizetype before = tokens.size();
        QCOMPARE(failureOf(stage), QString());
        QVERIFY(tokens.size() > before);
        QCOMPARE(tokens.count(tokens.first()), tokens.size());
        QCOMPARE(stage.region.instances.size(), 1);
    }

    void aDependencyViolationIsOutwaitedAndThenTold()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        const lab::ec2::Group strangers {
            stage.region.newThing(u"sg-"_s), stage.region.vpcs.firstKey(), u"theirs"_s};
        stage.region.groups.insert(strangers.id, strangers);
        CASTELLO_SAYS(failureOf(stage, Plan::Purpose::Destroy), u"DependencyViolation");
        QVERIFY(stage.region.groups.contains(strangers.id));
        stage.universe.scheduler.after(2min, [&] { stage.region.groups.remove(strangers.id); });
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        QCOMPARE(stage.inventory(), Inventory());
    }

    void aDestroyThatAStrangerHoldsUpSaysSo()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        lab::ec2::Card strangers = stage.region.cards.first();
        strangers.id = u"eni-stranger"_s;
        strangers.tags = {};
        strangers.instance = strangers.balancer = QString();
        stage.region.cards.insert(strangers.id, strangers);
        CASTELLO_SAYS(failureOf(stage, Plan::Purpose::Destroy), strangers.id);
        QVERIFY(stage.region.balancers.isEmpty() && stage.region.volumes.isEmpty());
        QCOMPARE(stage.region.cards.remove(strangers.id), 1);
        QCOMPARE(failureOf(stage, Plan::Purpose::Destroy), QString());
        QCOMPARE(stage.inventory(), Inventory());
    }

    void tooLittleQuotaIsToldBeforeAnythingIsMade()
    {
        AwsStage stage;
        stage.region.habits.vcpuQuota = 5;
        CASTELLO_SAYS(findingsOf(stage), u"--desired-value 18");
        QCOMPARE(stage.inventory(), Inventory());
    }

    void reportsAQuotaThatCannotBeRead()
    {
        AwsStage stage;
        stage.region.habits.hasOwnQuotaValue = false;
        CASTELLO_SAYS(findingsOf(stage), u"quota could not be read");
    }

    void aResizeBeyondTheQuotaIsToldBeforeAMachineIsStopped()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        stage.region.habits.vcpuQuota = 6;
        stage.castle.groups[0].memory = Mebibytes::fromGibibytes(8);
        QVERIFY(!findingsOf(stage).contains(u"--desired-value"));
        stage.castle.groups[0].cores = 8;
        CASTELLO_SAYS(findingsOf(stage), u"--desired-value 12");
    }

    void machinesThatGoLeaveTheirQuotaToOneThatGrows()
    {
        AwsStage stage(small().workers(3));
        stage.region.habits.vcpuQuota = 14;
        QCOMPARE(failureOf(stage), QString());
        stage.castle.groups[1].count = 1;
        stage.castle.groups[1].cores = 8;
        QVERIFY(!findingsOf(stage).contains(u"--desired-value"));
        QCOMPARE(failureOf(stage), QString());
    }

    void narrowerAccessTakesTheOldNetworksOutAndLeavesAPersonsRule()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        std::ranges::find(stage.region.groups, u"machines"_s, &lab::ec2::Group::name)
            ->ingress.append({u"tcp"_s, 22, 22, u"192.0.2.0/24"_s});
        std::get<AwsSettings>(stage.castle.providers[u"cloud"_s]).access
            = {parsed<Cidr>(u"198.51.100.0/24"_s)};
        CASTELLO_SAYS(stage.plan(Plan::Purpose::Deploy)->value().plan.noteTexts().join(u'\n'),
            u"open to 198.51.100.0/24 only");
        QCOMPARE(failureOf(stage), QString());
        QSet<QString> admitted;
        for (const lab::ec2::Group &group : std::as_const(stage.region.groups)) {
            for (const lab::ec2::Rule &rule : group.ingress) {
                if (rule.source.contains(u'/')) {
                    admitted << u"%1 %2"_s.arg(rule.source).arg(rule.fromPort);
                }
            }
        }
        QCOMPARE(admitted,
            (QSet {u"198.51.100.0/24 50000"_s, u"198.51.100.0/24 6443"_s, u"192.0.2.0/24 22"_s}));
    }

    void armInstancesBootTheImageForArm()
    {
        AwsStage stage(small());
        std::get<AwsSettings>(stage.castle.providers[u"cloud"_s]).architecture
            = Architecture::Arm64;
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(stage.inventory().value(u"t4g.medium"_s), 1);
        std::get<AwsSettings>(stage.castle.providers[u"cloud"_s]).architecture
            = Architecture::Amd64;
        CASTELLO_SAYS(failureOf(stage), u"is an arm64 instance");
    }

    void aSoldOutTypeIsToldAndTheNextDeployGoesOn()
    {
        AwsStage stage(small());
        QCOMPARE(stage.universe.cloud.setHabit(u"sold-out"_s, u"t3.xlarge"_s), QString());
        CASTELLO_SAYS(failureOf(stage), u"InsufficientInstanceCapacity");
        stage.region.habits.soldOut.clear();
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(stage.region.instances.size(), 2);
    }

    void aResizeToASoldOutTypeLeavesNoMachineOff()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        const Inventory before = stage.inventory();
        const Castle unchanged = stage.castle;
        QCOMPARE(stage.universe.cloud.setHabit(u"sold-out"_s, u"t3.large"_s), QString());
        const auto soldOut = stage.region.habits.soldOut;
        stage.castle.groups[0].memory = Mebibytes::fromGibibytes(8);
        CASTELLO_SAYS(failureOf(stage), u"is running with its previous type t3.medium");
        QCOMPARE(stage.inventory(), before);
        stage.universe.scheduler.advance(5min);
        QCOMPARE(stage.universe.cloud.setHabit(u"sold-out"_s, u"t3.medium"_s), QString());
        stage.region.habits.soldOut.unite(soldOut);
        CASTELLO_SAYS(failureOf(stage), u"either, so it is stopped");
        stage.region.habits.soldOut.clear();
        stage.castle = unchanged;
        QCOMPARE(failureOf(stage), QString());

        QVERIFY(isAtRest(stage));
    }

    void aCloudThatWasRenamedWhileItLivesIsToldItsOldKey()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        stage.castle.providers.insert(u"sky"_s, stage.castle.providers.take(u"cloud"_s));
        stage.cloud = u"sky"_s;
        for (const auto purpose : {Plan::Purpose::Deploy, Plan::Purpose::Destroy}) {
            CASTELLO_SAYS(failureOf(stage, purpose), u"rename providers.sky back to “cloud”");
        }
    }

    void throttlingOnlySlowsItDown()
    {
        AwsStage stage;
        QCOMPARE(stage.universe.cloud.setHabit(u"requests"_s, u"2"_s), QString());
        QCOMPARE(failureOf(stage), QString());
    }

    void aBalancerOnAMachinesAddressStopsNothing()
    {
        AwsStage stage(small());
        stage.region.habits.favouriteAddresses = {parsed<IpAddress>(u"192.168.1.151"_s)};
        QCOMPARE(failureOf(stage), QString());
        QVERIFY(isAtRest(stage));
    }

    void driftIsMended()
    {
        AwsStage stage(CastleBuilder().workers(1).withoutLonghorn());
        QCOMPARE(failureOf(stage), QString());
        const Inventory before = stage.inventory();
        const auto rules = [&stage] {
            qsizetype count = 0;
            for (const lab::ec2::Group &group : std::as_const(stage.region.groups)) {
                count += group.ingress.size();
            }
            return count;
        };
        const qsizetype ruleCount = rules();
        stage.region.groups.last().ingress.removeLast();
        auto &targets
            = std::ranges::find(stage.region.targetGroups, 6443, &lab::ec2::TargetGroup::port)
                  ->targets;
        targets.removeLast();
        QVERIFY(!isAtRest(stage));
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(rules(), ruleCount);
        QCOMPARE(std::ranges::find(stage.region.targetGroups, 6443, &lab::ec2::TargetGroup::port)
                     ->targets.size(),
            3);
        QCOMPARE(stage.inventory(), before);
    }

    void severalZonesHoldTheMachines()
    {
        AwsStage stage;
        stage.castle.providers[u"cloud"_s]
            = AwsSettings {.region = u"eu-central-1"_s, .hosts = {u"a"_s, u"b"_s, u"c"_s}};
        QCOMPARE(failureOf(stage), QString());
        for (const QString &zone : stage.region.zones()) {
            QCOMPARE(
                std::ranges::count(stage.region.instances, zone, &lab::ec2::Instance::zone), 2);
        }
        QVERIFY(isAtRest(stage));
    }

    void talosAndKubernetesAreUpgraded()
    {
        AwsStage stage(CastleBuilder().workers(1));
        stage.castle.components.longhorn->replicas = 1;
        QCOMPARE(failureOf(stage), QString());
        stage.castle.versions.talos = u"v1.13.10"_s;
        stage.castle.versions.kubernetes = u"v1.36.3"_s;
        QCOMPARE(failureOf(stage), QString());
        QCOMPARE(stage.region.instances.size(), 4);
        for (const auto &[vmid, machine] : stage.universe.guests.machines()) {
            QCOMPARE(machine->image().version, u"v1.13.10"_s);
            QVERIFY(machine->image().extensions.contains(u"siderolabs/iscsi-tools"));
            QCOMPARE(machine->session().kubeletVersion, u"v1.36.3"_s);
        }
        QVERIFY(isAtRest(stage));
    }

    void itsLifetimeCountsFromItsFirstMachine()
    {
        AwsStage stage(small());
        QCOMPARE(failureOf(stage), QString());
        const ClusterPointer seen = stage.plan(Plan::Purpose::Deploy)->value().cluster;
        const QDateTime born = bornAt(*seen->site, seen->ownership).value();
        stage.universe.scheduler.advance(1h);
        QVERIFY(bornAt(*seen->site, seen->ownership)->secsTo(born) > 3000);
    }

private:
    QList<Inventory> m_expected;
};

QTEST_GUILESS_MAIN(TestAwsLife)

} // namespace tst_awslife

#include "tst_awslife.moc"
