// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/planjson.h"
#include "model/plan/planner.h"
#include "model/plan/upgraderoute.h"
#include "model/versions/offers.h"
#include "tests/model/plan/worldbuilder.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/says.h"

#include <QTest>

namespace tst_upgradesteps {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

Castle castleOf(const QString &talos, const QString &kubernetes)
{
    Castle castle = makeCastle();
    castle.versions.talos = talos;
    castle.versions.contract = u"v1.9"_s;
    castle.versions.kubernetes = kubernetes;
    return castle;
}

ObservedWorld worldOf(const Castle &castle, const QString &talos, const QString &kubernetes)
{
    ObservedWorld world = healthyWorld(castle);
    for (ObservedMachine &seen : world.machines) {
        seen.talosVersion = talos;
        seen.kubernetesVersion = kubernetes;
    }
    return world;
}

} // namespace

class TestUpgradeSteps : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void takesKubernetesFirstWhereTheNextTalosHasDroppedIt()
    {
        const Castle castle = castleOf(u"v1.14.0"_s, u"v1.32.4"_s);
        const Plan plan = planDeploy(castle, worldOf(castle, u"v1.12.11"_s, u"v1.31.2"_s)).value();
        CASTELLO_SAYS(
            plan.noteTexts().join(u'\n'), u"Talos v1.13.9 → Kubernetes v1.32.4 → Talos v1.14.0");
        QCOMPARE(plan.steps.first().id, u"snapshot-etcd/tazlab@upgrade"_s);
        QCOMPARE(plan.machines.first().attributes,
            (QList<AttributeChange> {{u"talos"_s, u"v1.12.11"_s, u"v1.14.0"_s},
                {u"kubernetes"_s, u"v1.31.2"_s, u"v1.32.4"_s}}));
        QCOMPARE(title(*plan.findStep(u"upgrade-talos/worker-1@v1.13.9"_s)),
            u"Drain worker-1, install Talos v1.13.9 and reboot"_s);
        QCOMPARE(planFromJson(planToJson(plan)).value(), plan);
    }

    void refusesWhatIsNotSafe()
    {
        const auto refusal = [](const Castle &castle, const ObservedWorld &world) {
            return planDeploy(castle, world).error_or(Error()).toString();
        };
        Castle castle = castleOf(u"v1.13.8"_s, u"v1.35.4"_s);
        castle.components.longhorn.emplace();
        CASTELLO_SAYS(refusal(castle, worldOf(castle, u"v1.13.7"_s, u"v1.35.4"_s)),
            u"Use version v1.13.9 or later");

        castle.versions.talos = u"v1.13.9"_s;
        ObservedWorld world = worldOf(castle, u"v1.13.9"_s, u"v1.34.1"_s);
        world.machines.first().hasPinnedImages = true;
        CASTELLO_SAYS(refusal(castle, world), u"remove the image from the patch");

        world.machines.first().hasPinnedImages = false;
        world.vms.first().claim->configDigest = unknownConfigDigest();
        CASTELLO_SAYS(refusal(castle, world), u"talosctl upgrade-k8s --to 1.35.4");

        castle.groups.first().count = 2;
        CASTELLO_SAYS(
            refusal(castle, worldOf(castle, u"v1.12.11"_s, u"v1.35.4"_s)), u"two members");
    }

    void bearsNoMachineOfAnotherKubernetes()
    {
        Castle castle = castleOf(u"v1.13.9"_s, u"v1.35.4"_s);
        ObservedWorld world = worldOf(castle, u"v1.13.9"_s, u"v1.34.1"_s);
        world.machines.first().configured = {u"v1.35.4"_s, u"v1.35.4"_s, u"v1.35.4"_s};
        QCOMPARE(livingParts(castle, world),
            (KubernetesVersions {u"v1.35.4"_s, u"v1.35.4"_s, u"v1.34.1"_s}));
        for (ObservedMachine &seen : world.machines) {
            seen = {};
            seen.config = ObservedMachine::Config::Outdated;
        }
        ++castle.groups.last().count;
        QVERIFY(planDeploy(castle, world)); // a first deploy that is being mended
        for (ObservedVm &vm : world.vms) {
            vm.isRunning = false;
        }
        CASTELLO_SAYS(planDeploy(castle, world).error_or(Error()).message,
            u"which Kubernetes version to install on worker-4");
    }

    void downgradesNoTalos()
    {
        const Castle castle = castleOf(u"v1.13.9"_s, u"v1.35.4"_s);
        const Plan plan = planDeploy(castle, worldOf(castle, u"v1.14.0"_s, u"v1.35.4"_s)).value();
        QVERIFY(plan.isEmpty());
        CASTELLO_SAYS(plan.noteTexts().join(u'\n'), u"this plan does not upgrade them");
    }

    void readsTheMarksThatItWrites()
    {
        using State = UpgradeMark::State;
        for (const UpgradeMark &mark : {UpgradeMark(),
                 {State::Begun},
                 {State::Installing, u"v1"_s, u"b"_s},
                 {State::Installed, u"v1"_s, u"b"_s}}) {
            QVERIFY(UpgradeMark::parse(mark.toString()) == mark);
        }
        QCOMPARE(UpgradeMark::parse(u"installed"_s).state, State::Begun);
    }

    void readsVersionsOfImagesAndNotOfComments()
    {
        const QString config
            = u"a:\n  # image: x/kubelet:v1.1.1\n  image: \"r.lan:5000/kubelet:v1.35.4-fat\"\nimage: k/kube-apiserver:v1.36.3@sha256:0\n"_s;
        QCOMPARE(
            kubernetesVersionsIn(config), (KubernetesVersions {u"v1.36.3"_s, {}, u"v1.35.4"_s}));
        QVERIFY(namesOtherKubernetes(
            u"image: k/kubelet:v1.35.4\nimage: k/kube-scheduler:v1.34.1"_s, u"v1.35.4"_s));
        QVERIFY(!namesOtherKubernetes(u"image: k/kubelet:v1.35.4-fat"_s, u"v1.35.4"_s));
    }

    void offersWhatGoesTogether()
    {
        Castle castle = castleOf(u"v1.11.6"_s, u"v1.30.1"_s);
        castle.components.longhorn.emplace();
        castle.versions.longhorn = u"1.9.2"_s;
        castle.versions.flux.clear();
        QStringList offers;
        for (const VersionOffer &offer : versionOffers(castle)) {
            offers.append(offer.key + u' ' + offer.offered);
        }
        QCOMPARE(offers.join(u", "), u"talos v1.12.11, kubernetes v1.35.4, longhorn 1.10.2"_s);
    }

    void offersThePatchReleasesThatAFactoryLists()
    {
        Castle castle = CastleBuilder().castle();
        castle.versions.talos = u"v1.13.2"_s;
        castle.versions.kubernetes = u"v1.31.0"_s; // which v1.14 does not run
        const QStringList published
            = u"v1.13.12 v1.13.13-beta.0 v1.13.8 v1.14.3 v1.15.1 v1.16.0-alpha.1 v1.13.99;x"_s
                  .split(u' ');
        QCOMPARE(versionOffers(castle).first().offered, u"v1.13.9"_s);
        QCOMPARE(versionOffers(castle, published).first().offered, u"v1.13.12"_s);
        QCOMPARE(newerThanCatalogue(published), u"v1.15.1"_s);
        QCOMPARE(newerThanCatalogue({u"v1.14.3"_s}), QString());
    }
};

QTEST_GUILESS_MAIN(TestUpgradeSteps)

} // namespace tst_upgradesteps

#include "tst_upgradesteps.moc"
