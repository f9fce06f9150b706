// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/backends/engine/told.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_layerbelow {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

using namespace std::chrono_literals;

} // namespace

/// A wait that takes long asks what lies below it.
class TestLayerBelow : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void namesTheCause_data()
    {
        QTest::addColumn<QStringList>("trouble");
        QTest::addColumn<QString>("cause");
        QTest::newRow("an API server that crashes")
            << QStringList {{}, u"kube-apiserver"_s, u"CrashLoopBackOff"_s, u"exec format error"_s}
            << u"fails on the machine"_s;
        QTest::newRow("a kubelet that ends") << QStringList {u"worker-1"_s,
            u"kubelet"_s,
            u"Waiting"_s,
            u"Error running kubelet: invalid kernel flag"_s}
                                             << u"fails on the machine"_s;
        QTest::newRow("etcd without its image")
            << QStringList {{}, u"etcd"_s, u"Failed"_s, u"failed to pull image"_s}
            << u"cannot be pulled"_s;
        QTest::newRow("no time") << QStringList {{}, u"time"_s, {}, {}} << u"TCP 4460"_s;
    }

    void namesTheCause()
    {
        QFETCH(QStringList, trouble);
        QFETCH(QString, cause);
        CastleStage stage(smallCastle());
        stage.universe.guests.troubles = {{trouble[0], trouble[1], trouble[2], trouble[3]}};
        const QString told = deployFailure(stage);
        CASTELLO_SAYS(told, trouble[3]);
        CASTELLO_SAYS(told, cause);
        stage.universe.guests.troubles.clear();
        QCOMPARE(deployFailure(stage), QString());
    }

    void blamesTheNetworkWhenTheControlPlaneIsWell()
    {
        CastleStage stage(smallCastle());
        stage.fate = [](const QString &call) {
            return call.contains(u"readyz") ? Fate::NeverSent : Fate::Answered;
        };
        CASTELLO_SAYS(deployFailure(stage), u"endpoint is unreachable from this computer");
    }

    void waitsWhileImagesArePulled()
    {
        CastleStage stage(smallCastle());
        stage.universe.guests.troubles = {{{},
            u"kube-apiserver"_s,
            u"ContainerCreating"_s,
            {},
            {},
            stage.universe.scheduler.now() + 40min}};
        QCOMPARE(deployFailure(stage), QString());
    }

    void saysHowFarItCame()
    {
        CastleStage stage(smallCastle());
        stage.universe.guests.troubles = {{{}, u"kube-apiserver"_s, u"ContainerCreating"_s},
            {{}, u"kubelet"_s, u"Preparing"_s, {}, {}, stage.universe.scheduler.now() + 15min}};
        const QString told = deployFailure(stage);
        CASTELLO_SAYS(told, u"after 60 minute");
        CASTELLO_SAYS(told, u"components that started during the wait: kubelet");
    }

    void seesAVmThatIsOff()
    {
        CastleStage stage(smallCastle());
        stage.universe.guests.troubles = {{u"worker-1"_s, u"boot"_s}};
        stage.universe.scheduler.after(
            4min, [&stage] { stage.universe.world.vms.at(420).isRunning = false; });
        CASTELLO_SAYS(deployFailure(stage), u"The VM is not running");
    }

    void aMomentIsNoChange()
    {
        CastleStage stage(smallCastle());
        stage.castle.gitops = smallCastle().gitops;
        QCOMPARE(deployFailure(stage), QString());
        stage.universe.guests.troubles = {
            {{}, u"kube-scheduler"_s, u"Error"_s, {}, {}, stage.universe.scheduler.now() + 1min}};
        stage.universe.scheduler.advance(2s);
        const Plan plan = planOf(stage);
        QVERIFY(!plan.hasChanges());
        CASTELLO_SAYS(plan.noteTexts().join(u'\n'), u"currently not Ready: controlplane-1");
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(planOf(stage).isEmpty());
    }

    void stopsWhereThePodNetworkIsDue()
    {
        CastleStage stage(smallCastle());
        stage.castle.cluster.cni = Cni::None;
        CASTELLO_SAYS(planOf(stage).noteTexts().join(u'\n'), u"cni: cilium");
        const QString told = deployFailure(stage);
        QVERIFY2(told.count(u"needs a pod network") == 2, qPrintable(told));
    }
};

QTEST_GUILESS_MAIN(TestLayerBelow)

} // namespace tst_layerbelow

#include "tst_layerbelow.moc"
