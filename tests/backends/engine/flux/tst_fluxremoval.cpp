// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What holds data or carries the network goes by a plan that a person has read, and never by Git.
#include "backends/engine/flux/fluxcontrol.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/backends/git/person.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/virtualclock.h"

#include <QTest>

namespace tst_fluxremoval {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestFluxRemoval : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void outlivesItsLinesInGit_data();
    void outlivesItsLinesInGit();
    void outlivesFlux();
    void othersGoWithTheirLines();
    void longhornGoesByAPlan();
    void longhornGoesLongAfterItsLines();
    void longhornGoesAfterADeath_data();
    void longhornGoesAfterADeath();
    void longhornMayBeWantedAgain();
    void longhornStaysWhereGitKeepsIt();
    void aPersonsOwnLonghornStays();
};

namespace {

const QString kReleases = u"helm.toolkit.fluxcd.io/v2"_s;
const QString kLonghorn = u"longhorn.io/v1beta2"_s;
const lab::ObjectKey kLonghornRelease {
    kReleases, u"HelmRelease"_s, u"longhorn-system"_s, u"longhorn"_s};
const QString kParts = u"clusters/tazlab/infrastructure.yaml"_s;

Castle castleWith(Cni cni)
{
    Castle castle = CastleBuilder().controlPlanes(1).workers(2).castle();
    castle.cluster.cni = cni;
    castle.versions.cilium = cni == Cni::Cilium ? u"1.20.1"_s : QString();
    return castle;
}

lab::ObjectStore &objectsOf(CastleStage &stage)
{
    return stage.universe.guests.machines().begin()->second->disk().cluster->objects;
}

/// Ten gigabytes of somebody's photos.
lab::ObjectKey addVolume(CastleStage &stage)
{
    const QJsonObject volume {{u"apiVersion"_s, kLonghorn},
        {u"kind"_s, u"Volume"_s},
        {u"metadata"_s,
            QJsonObject {{u"name"_s, u"pvc-1"_s}, {u"namespace"_s, u"longhorn-system"_s}}},
        {u"spec"_s, QJsonObject {{u"size"_s, u"10737418240"_s}}},
        {u"status"_s,
            QJsonObject {{u"kubernetesStatus"_s,
                QJsonObject {{u"namespace"_s, u"photos"_s}, {u"pvcName"_s, u"library"_s}}}}}};
    const auto made = objectsOf(stage).apply(volume, u"longhorn-manager"_s, true, {});
    return lab::keyOf(*made);
}

bool isThere(CastleStage &stage, const lab::ObjectKey &key)
{
    const QJsonObject *object = objectsOf(stage).find(key);
    return object != nullptr && !lab::isEnding(*object);
}

/// An hour, in which Flux sees what is new.
void letPass(CastleStage &stage)
{
    (void)runInVirtualTime(
        stage.universe.scheduler, VirtualClock(stage.universe.scheduler).sleepFor(1h, {}));
}

/// Somebody takes a part out of Git.
void takeOut(CastleStage &stage, const QString &part)
{
    Person anna(stage.open()->workloads->remote.url);
    QStringList documents
        = QString::fromUtf8(anna.run({u"show"_s, u"origin/main:"_s + kParts})).split(u"---\n"_s);
    const qsizetype taken = documents.removeIf([&part](const QString &document) {
        return document.contains(u"\n  name: %1\n"_s.arg(part));
    });
    QCOMPARE(taken, 1);
    anna.change({{kParts, documents.join(u"---\n"_s).toUtf8()}}); // without any it is deleted
    letPass(stage);
}

} // namespace

void TestFluxRemoval::outlivesItsLinesInGit_data()
{
    QTest::addColumn<Cni>("cni");
    QTest::addColumn<QString>("part");
    QTest::addColumn<lab::ObjectKey>("release");
    QTest::newRow("Longhorn") << Cni::Flannel << u"infra-longhorn"_s << kLonghornRelease;
    QTest::newRow("Cilium") << Cni::Cilium << u"infra-cilium"_s
                            << lab::ObjectKey {
                                   kReleases, u"HelmRelease"_s, u"kube-system"_s, u"cilium"_s};
}

void TestFluxRemoval::outlivesItsLinesInGit()
{
    QFETCH(const Cni, cni);
    QFETCH(const QString, part);
    QFETCH(const lab::ObjectKey, release);
    CastleStage stage(castleWith(cni));
    stage.castle.gitops = castleWith(cni).gitops;
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY2((*deployed)->isComplete(), qPrintable((*deployed)->words.join(u'\n')));
    const lab::ObjectKey volume = addVolume(stage);
    takeOut(stage, part);
    QVERIFY(!isThere(
        stage, {u"kustomize.toolkit.fluxcd.io/v1"_s, u"Kustomization"_s, u"flux-system"_s, part}));
    QVERIFY(isThere(stage, release));
    QVERIFY(isThere(stage, volume));

    const auto planned = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(planned && *planned);
    QVERIFY((*planned)->plan.findStep(u"remove-longhorn/tazlab"_s) == nullptr);
    QVERIFY2((*planned)->plan.noteTexts().join(u'\n').contains(part),
        qPrintable((*planned)->plan.noteTexts().join(u'\n')));
}

/// Somebody takes Flux itself out of Git, and deploys again.
void TestFluxRemoval::outlivesFlux()
{
    CastleStage stage(castleWith(Cni::Cilium));
    stage.castle.gitops = castleWith(Cni::Cilium).gitops;
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    const lab::ObjectKey volume = addVolume(stage);
    const lab::ObjectKey cilium {kReleases, u"HelmRelease"_s, u"kube-system"_s, u"cilium"_s};
    Person anna(stage.open()->workloads->remote.url);
    anna.change(
        {{u"clusters/tazlab/flux-system/kustomization.yaml"_s, "resources: [gotk-sync.yaml]\n"}});
    letPass(stage);
    QVERIFY(
        !isThere(stage, {u"apps/v1"_s, u"Deployment"_s, u"flux-system"_s, u"helm-controller"_s}));
    QVERIFY(isThere(stage, cilium));
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    letPass(stage);
    QVERIFY(isThere(stage, cilium));
    QVERIFY(isThere(stage, volume));
}

void TestFluxRemoval::othersGoWithTheirLines()
{
    CastleStage stage(castleWith(Cni::Flannel));
    stage.castle.gitops = castleWith(Cni::Flannel).gitops;
    stage.castle.components.traefik = CastleBuilder().allComponents().castle().components.traefik;
    stage.castle.components.metallb = CastleBuilder().allComponents().castle().components.metallb;
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    const lab::ObjectKey release {kReleases, u"HelmRelease"_s, u"traefik"_s, u"traefik"_s};
    QVERIFY(isThere(stage, release));
    takeOut(stage, u"infra-traefik"_s);
    QVERIFY(objectsOf(stage).find(release) == nullptr);
}

/// A cluster with Longhorn and a volume in it, whose castle does without now.
#define STAGE_WITH_VOLUME(stage, volume)                                                           \
    CastleStage stage(castleWith(Cni::Flannel));                                                   \
    stage.castle.gitops = castleWith(Cni::Flannel).gitops;                                         \
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());                                    \
    const lab::ObjectKey volume = addVolume(stage);                                                \
    stage.castle.components.longhorn.reset()

void TestFluxRemoval::longhornGoesByAPlan()
{
    STAGE_WITH_VOLUME(stage, volume);
    stage.castle.isProtected = true;
    const auto refused = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(refused && !*refused);
    QVERIFY2(refused->error().toString().contains("photos/library (10GiB)"_L1),
        qPrintable(refused->error().toString()));

    stage.castle.isProtected = false;
    const auto planned = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(planned && *planned);
    QVERIFY2((*planned)->plan.noteTexts().join(u'\n').contains("photos/library (10GiB)"_L1),
        qPrintable((*planned)->plan.noteTexts().join(u'\n')));
    QVERIFY(isThere(stage, volume)); // nobody has agreed yet

    const auto removed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(removed && *removed);
    QVERIFY2((*removed)->isComplete(), qPrintable((*removed)->words.join(u'\n')));
    QVERIFY(objectsOf(stage).find(kLonghornRelease) == nullptr);
    QVERIFY(objectsOf(stage).find(volume) == nullptr);
    const auto after = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(after && *after);
    QVERIFY2((*after)->plan.isEmpty(), qPrintable((*after)->plan.steps.value(0).id));
    QCOMPARE((*after)->plan.noteTexts(), QStringList());
}

void TestFluxRemoval::longhornGoesLongAfterItsLines()
{
    STAGE_WITH_VOLUME(stage, volume);
    takeOut(stage, u"infra-longhorn"_s);
    QVERIFY(isThere(stage, volume));
    // Somebody had told Flux to leave the release as it is.
    objectsOf(stage).patch(
        kLonghornRelease, QJsonObject {{u"spec"_s, QJsonObject {{u"suspend"_s, true}}}});
    const auto removed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(removed && *removed);
    QVERIFY2((*removed)->isComplete(), qPrintable((*removed)->words.join(u'\n')));
    QVERIFY((*removed)->plan.findStep(u"remove-longhorn/tazlab"_s) != nullptr);
    QVERIFY(objectsOf(stage).find(kLonghornRelease) == nullptr);
    QVERIFY(objectsOf(stage).find(volume) == nullptr);
}

void TestFluxRemoval::longhornGoesAfterADeath_data()
{
    QTest::addColumn<QString>("call");
    QTest::addColumn<bool>("arrives");
    for (const auto &[name, call] : {std::pair("the confirmation", u"/settings/"_s),
             std::pair("the end of the release", u"/helmreleases/"_s),
             std::pair("the end of its source", u"/helmrepositories/"_s)}) {
        QTest::addRow("before %s", name) << call << false;
        QTest::addRow("after %s", name) << call << true;
    }
}

void TestFluxRemoval::longhornGoesAfterADeath()
{
    QFETCH(const QString, call);
    QFETCH(const bool, arrives);
    STAGE_WITH_VOLUME(stage, volume);
    std::stop_source death;
    std::optional<CastleStage::Files> remains;
    stage.fate = [&](const QString &made) {
        const bool isIt = !remains && !made.contains(" GET "_L1) && made.contains(call);
        if (isIt) {
            remains = stage.files();
            death.request_stop();
        }
        return isIt && arrives ? Fate::AnswerLost : remains ? Fate::NeverSent : Fate::Answered;
    };
    const auto broken = stage.run(Plan::Purpose::Deploy, death.get_token());
    QVERIFY(remains);
    QVERIFY(!broken || !*broken || !(*broken)->isComplete());
    stage.fate = {};
    stage.restore(*remains);

    const auto removed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(removed && *removed);
    QVERIFY2((*removed)->isComplete(), qPrintable((*removed)->words.join(u'\n')));
    QVERIFY(objectsOf(stage).find(kLonghornRelease) == nullptr);
    QVERIFY(objectsOf(stage).find(volume) == nullptr);
    QVERIFY((*stage.plan(Plan::Purpose::Deploy))->plan.isEmpty());
}

/// A removal ends between the confirmation and the deletion, and its person thinks better of it.
void TestFluxRemoval::longhornMayBeWantedAgain()
{
    STAGE_WITH_VOLUME(stage, volume);
    std::stop_source death;
    std::optional<CastleStage::Files> remains;
    stage.fate = [&](const QString &made) {
        if (!remains && !made.contains(" GET "_L1) && made.contains("/helmreleases/"_L1)) {
            remains = stage.files();
            death.request_stop();
        }
        return remains ? Fate::NeverSent : Fate::Answered;
    };
    (void)stage.run(Plan::Purpose::Deploy, death.get_token());
    QVERIFY(remains);
    stage.fate = {};
    stage.restore(*remains);
    const auto isConfirmed = [&stage] {
        const QJsonObject *flag = objectsOf(stage).find(
            {kLonghorn, u"Setting"_s, u"longhorn-system"_s, u"deleting-confirmation-flag"_s});
        return flag != nullptr && (*flag)["value"_L1].toString() == u"true";
    };
    QVERIFY(isConfirmed());

    stage.castle.components.longhorn.emplace();
    const auto restored = stage.run(Plan::Purpose::Deploy);
    QVERIFY(restored && *restored);
    QVERIFY2((*restored)->isComplete(), qPrintable((*restored)->words.join(u'\n')));
    QVERIFY(!isConfirmed());
    QVERIFY(isThere(stage, volume));
}

void TestFluxRemoval::longhornStaysWhereGitKeepsIt()
{
    STAGE_WITH_VOLUME(stage, volume);
    Person anna(stage.open()->workloads->remote.url);
    QByteArray parts = anna.run({u"show"_s, u"origin/main:"_s + kParts});
    QVERIFY(parts.contains("  interval: 1h\n"));
    anna.change({{kParts, parts.replace("  interval: 1h\n", "  interval: 2h\n")}});
    const auto kept = stage.run(Plan::Purpose::Deploy);
    QVERIFY(kept && *kept);
    QVERIFY(!(*kept)->isComplete());
    const auto &[step, error] = (*kept)->run.rootFailures.first();
    QCOMPARE(step, u"remove-longhorn/tazlab"_s);
    QVERIFY2(error.message.contains("infra-longhorn"_L1), qPrintable(error.toString()));
    QVERIFY(isThere(stage, kLonghornRelease));
    QVERIFY(isThere(stage, volume));
}

void TestFluxRemoval::aPersonsOwnLonghornStays()
{
    CastleStage stage(castleWith(Cni::Flannel));
    stage.castle.gitops = castleWith(Cni::Flannel).gitops;
    stage.castle.components.longhorn.reset();
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    const QJsonObject own {{u"apiVersion"_s, kReleases},
        {u"kind"_s, u"HelmRelease"_s},
        {u"metadata"_s,
            QJsonObject {{u"name"_s, u"longhorn"_s},
                {u"namespace"_s, u"longhorn-system"_s},
                {u"labels"_s, QJsonObject {{u"kustomize.toolkit.fluxcd.io/name"_s, u"apps"_s}}}}},
        {u"spec"_s, QJsonObject {{u"interval"_s, u"1h"_s}}}};
    QVERIFY(objectsOf(stage).apply(own, u"kustomize-controller"_s, true, {}));
    const auto planned = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(planned && *planned);
    QVERIFY((*planned)->plan.isEmpty());
    QCOMPARE((*planned)->plan.noteTexts(), QStringList());
}

QTEST_GUILESS_MAIN(TestFluxRemoval)

} // namespace tst_fluxremoval

#include "tst_fluxremoval.moc"
