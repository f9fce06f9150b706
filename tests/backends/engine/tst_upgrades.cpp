// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Two lines of a living castle are raised, and all that may go wrong on the way does.
#include "backends/lab/guests/upgradecalls.h"
#include "model/versions/talosrelease.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"
#include "tests/backends/engine/health/livingstage.h"
#include "tests/backends/engine/moment.h"
#include "tests/backends/git/person.h"
#include "tests/support/says.h"
#include "tests/support/shard.h"

#include <QRegularExpression>
#include <QTest>

namespace tst_upgrades {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

Castle withVersions(Castle castle, const QString &talos, const QString &kubernetes)
{
    castle.versions.talos = talos;
    castle.versions.kubernetes = kubernetes;
    return castle;
}

Castle oldCastle(Castle castle, const QString &talos = u"v1.11.6"_s)
{
    castle.versions.contract = u"v1.11"_s;
    castle.versions.longhorn = u"1.11.3"_s;
    return withVersions(castle, talos, u"v1.33.6"_s);
}

Castle withoutFlux(CastleBuilder builder = {})
{
    Castle castle = builder.castle();
    castle.gitops = {};
    return castle;
}

/// Looks at the lab every second, as a client and an operator would.
class Witness
{
public:
    explicit Witness(LivingStage &stage, QString app = u"kube-dns"_s)
        : m_stage(stage)
        , m_app(std::move(app))
    {
        look();
    }
    ~Witness() { m_stage.universe.scheduler.cancel(m_next); }

    int seconds = 0;
    int misses = 0; ///< no pod of the app could answer
    QSet<QString> faults;

private:
    void look()
    {
        const lab::TalosCluster &cluster = m_stage.cluster();
        QStringList away;
        int oldestApiServer = 99;
        int newestOther = 0;
        for (const auto &[vmid, machine] : m_stage.universe.guests.machines()) {
            if (machine->stage() != lab::TalosMachine::Stage::Running
                || machine->session().resetOrder) {
                away.append(machine->hostname());
                continue;
            }
            const auto minorOf = [](const QString &image) {
                return minorVersion(image.section(u':', -1)).value_or(0);
            };
            const QMap<QString, QString> &pods = machine->session().staticPods;
            oldestApiServer = pods.isEmpty()
                ? oldestApiServer
                : std::min(oldestApiServer, minorOf(pods[u"kube-apiserver"_s]));
            newestOther = std::max({newestOther,
                minorOf(machine->session().kubeletVersion),
                minorOf(pods[u"kube-scheduler"_s])});
        }
        ++seconds;
        misses += std::ranges::none_of(cluster.kubernetes.pods(), [&](const lab::Pod &pod) {
            return pod.app == m_app && pod.isReady && !away.contains(pod.kubernetesNode);
        });
        note(!cluster.etcd.hasQuorum(), u"no quorum"_s);
        note(!cluster.isServing, u"no API"_s);
        note(away.size() > 1, away.join(u' ') + u" are away at once"_s);
        note(newestOther > oldestApiServer, u"something is newer than an API server"_s);
        note(m_stage.universe.guests.lostSlots > 0, u"installed twice in one boot"_s);
        m_next = m_stage.universe.scheduler.after(1s, [this] { look(); });
    }
    void note(bool isSo, const QString &fault)
    {
        if (isSo) {
            faults.insert(fault);
        }
    }

    LivingStage &m_stage;
    QString m_app;
    lab::Scheduler::EventId m_next = 0;
};

/// Each kind of machine once: `v1.14.0 v1.37.0`, with whatever was left on it.
QString fleetOf(LivingStage &stage)
{
    QStringList kinds;
    for (const auto &[vmid, machine] : stage.universe.guests.machines()) {
        const lab::KubernetesNode &object
            = *stage.cluster().kubernetes.findNode(machine->hostname());
        QStringList words {machine->image().version, object.info.kubeletVersion};
        kinds.append((words + object.annotations.keys()).join(u' '));
    }
    kinds.removeDuplicates();
    kinds.sort();
    return kinds.join(u", ");
}

QString planFailure(Stage &stage)
{
    const auto planned = stage.plan(Plan::Purpose::Deploy).value();
    return planned ? QString() : planned.error().toString();
}

bool isSettled(Stage &stage)
{
    return planOf(stage).isEmpty();
}

} // namespace

class TestUpgrades : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void goesTheWholeWayWhileTheBlogAnswers()
    {
        LivingStage stage(oldCastle(LivingStage::wholeCastle()));
        const Witness witness(stage, u"blog"_s);
        stage.castle = withVersions(stage.castle, u"v1.14.0"_s, u"v1.37.0"_s);
        const Plan plan = planOf(stage);
        QCOMPARE(plan.summary(), (PlanSummary {0, 6, 0}));
        CASTELLO_SAYS(plan.noteTexts().join(u'\n'),
            u"Talos v1.12.11 → Talos v1.13.9 → Talos v1.14.0 → Kubernetes v1.34.1 →");
        QCOMPARE(deployFailure(stage), QString());
        qInfo("the blog missed %d of %d looks, one a second", witness.misses, witness.seconds);
        QCOMPARE(witness.misses, 0);
        QCOMPARE(witness.faults, {});
        QCOMPARE(fleetOf(stage), u"v1.14.0 v1.37.0"_s);
        QVERIFY(isSettled(stage));

        const auto &pods = stage.cluster().kubernetes.pods();
        QVERIFY(
            std::ranges::find(pods, u"kube-proxy"_s, &lab::Pod::app)->image.endsWith(u":v1.37.0"));
        QVERIFY(stage.cluster().objects.find(
            {u"v1"_s, u"ConfigMap"_s, u"kube-system"_s, u"coredns"_s}));
        QVERIFY(!stage.cluster().objects.find(
            {u"v1"_s, u"ConfigMap"_s, u"kube-system"_s, u"inline"_s}));

        stage.castle.versions.contract = u"v1.14"_s; // on purpose, and by itself
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(isSettled(stage));
    }

    void goesOnAfterABlowAtEveryChange_data()
    {
        QTest::addColumn<Blow>("blow");
        Shard shard;
        shard.addRow("death before", Blow::DeathBeforeCall);
        shard.addRow("death after", Blow::DeathAfterCall);
        shard.addRow("request lost", Blow::RequestLost);
        shard.addRow("answer lost", Blow::AnswerLost);
    }

    // Every call that changes something is hit once in each state of the machines.
    void goesOnAfterABlowAtEveryChange()
    {
        QFETCH(const Blow, blow);
        LivingStage stage(oldCastle(withoutFlux()));
        const Witness witness(stage);
        stage.castle = withVersions(stage.castle, u"v1.14.0"_s, u"v1.37.0"_s);
        const QRegularExpression changes(
            u" (Upgrade|Install|Reboot|ApplyConfiguration)$|PATCH |/eviction"_s);
        QSet<QString> hit;
        std::stop_source death;
        const auto isNew = [&](const QString &call) {
            QString moment = call.contains(u"/eviction") ? u"eviction"_s : call;
            for (const auto &[vmid, machine] : stage.universe.guests.machines()) {
                const lab::MachineConfig &config = *machine->disk().config;
                const auto &notes
                    = stage.cluster().kubernetes.findNode(machine->hostname())->annotations;
                moment += machine->image().version + config.kubernetesVersion
                    + config.images.values().join(u' ')
                    + notes.value(u"castello/upgrade"_s).section(u' ', 0, 1);
            }
            return call.contains(changes) && !hit.contains(moment)
                && hit.insert(moment) != hit.end();
        };
        bool isDead = false;
        stage.fate = [&](const QString &call) {
            if (isDead || !call.contains(changes) || !isNew(call)) {
                return isDead ? Fate::NeverSent : Fate::Answered;
            }
            if (isDeath(blow)) {
                isDead = true;
                stage.universe.scheduler.after(
                    20ms, [stop = death]() mutable { stop.request_stop(); });
            }
            return blow == Blow::DeathBeforeCall ? Fate::NeverSent
                : blow == Blow::RequestLost      ? Fate::RequestLost
                                                 : Fate::AnswerLost;
        };
        for (bool isComplete = false; !isComplete;) {
            death = {};
            isDead = false;
            const auto outcome = stage.run(Plan::Purpose::Deploy, death.get_token()).value();
            isComplete = !isDead && outcome && outcome->isComplete();
            QVERIFY2(isComplete || isDead,
                qPrintable(outcome ? outcome->words.join(u'\n') : outcome.error().toString()));
            stage.universe.scheduler.advance(hit.size() % 3 * 25s + 1s);
        }
        stage.fate = {};
        qInfo("%lld blows", hit.size());
        QCOMPARE_GT(hit.size(), 18 * 4 + 12 * 4);
        QCOMPARE(witness.faults, {});
        QCOMPARE(witness.misses, 0);
        QCOMPARE(fleetOf(stage), u"v1.14.0 v1.37.0"_s);
        QVERIFY(isSettled(stage));
    }

    void stopsBeforeAnyDrainWithoutItsImage_data()
    {
        QTest::addColumn<QString>("talos");
        QTest::addColumn<QString>("kubernetes");
        QTest::addColumn<lab::Mishap>("mishap");
        QTest::addColumn<QString>("subject");
        QTest::addColumn<QString>("words");
        for (const auto &[talos, kubernetes] :
            {std::pair(u"v1.13.9"_s, u"v1.33.6"_s), {u"v1.12.11"_s, u"v1.34.1"_s}}) {
            QTest::addRow("%s missing", qPrintable(talos))
                << talos << kubernetes << lab::Mishap::MissingImage << u":v1."_s << u"not found"_s;
            QTest::addRow("%s no registry", qPrintable(talos))
                << talos << kubernetes << lab::Mishap::RegistryAway << QString()
                << u"connection refused"_s;
            QTest::addRow("%s full disk", qPrintable(talos))
                << talos << kubernetes << lab::Mishap::FullDisk << u"worker-1"_s
                << u"no space left"_s;
        }
    }

    void stopsBeforeAnyDrainWithoutItsImage()
    {
        QFETCH(const QString, talos);
        QFETCH(const QString, kubernetes);
        QFETCH(const lab::Mishap, mishap);
        QFETCH(const QString, subject);
        LivingStage stage(
            oldCastle(withoutFlux(CastleBuilder().controlPlanes(1).workers(1)), u"v1.12.11"_s));
        stage.universe.guests.mishaps.add(mishap, subject);
        stage.castle = withVersions(stage.castle, talos, kubernetes);
        const QString why = deployFailure(stage);
        QFETCH(const QString, words);
        CASTELLO_SAYS(why, u"cannot pull");
        CASTELLO_SAYS(why, words);
        QCOMPARE(fleetOf(stage), u"v1.12.11 v1.33.6"_s);
        stage.universe.guests.mishaps = {};
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(fleetOf(stage), talos + u' ' + kubernetes);
    }

    void neverRetriesByItselfWhatRolledBack_data()
    {
        QTest::addColumn<QString>("from");
        QTest::addColumn<QString>("to");
        QTest::newRow("one call") << u"v1.12.11"_s << u"v1.13.9"_s;
        QTest::newRow("lifecycle") << u"v1.13.9"_s << u"v1.14.0"_s;
    }

    void neverRetriesByItselfWhatRolledBack()
    {
        QFETCH(const QString, from);
        QFETCH(const QString, to);
        LivingStage stage(oldCastle(withoutFlux(), from));
        stage.universe.guests.mishaps.add(lab::Mishap::FailingRelease, to);
        stage.castle.versions.talos = to;
        const QString words = u"controlplane-1 rebooted into Talos %1 after %2"_s.arg(from, to);
        CASTELLO_SAYS(deployFailure(stage), words);
        QCOMPARE(fleetOf(stage), u"%1 v1.33.6, %1 v1.33.6 castello/upgrade"_s.arg(from));
        stage.universe.guests.mishaps = {};
        CASTELLO_SAYS(planFailure(stage), words);
        for (const QString &version : {from, to}) { // the way that it names
            stage.castle.versions.talos = version;
            QCOMPARE(deployFailure(stage), QString());
            QCOMPARE(fleetOf(stage), version + u" v1.33.6"_s);
        }
    }

    void leavesAMachineAloneThatDoesNotComeBack()
    {
        LivingStage stage(oldCastle(withoutFlux(), u"v1.13.9"_s));
        const Witness witness(stage);
        stage.universe.guests.mishaps.add(lab::Mishap::PanickingRelease);
        stage.castle.versions.talos = u"v1.14.0"_s;
        CASTELLO_SAYS(deployFailure(stage), u"choose the older Talos version in the boot menu");
        QVERIFY(!deployFailure(stage).isEmpty()); // and touches no second one
        QCOMPARE(witness.faults, {});
        stage.universe.guests.mishaps = {};
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(fleetOf(stage), u"v1.14.0 v1.33.6"_s);
    }

    // Somebody installs a second time before the reboot, and the new release then fails.
    void namesAWayOnForAMachineThatLostItsSlot()
    {
        LivingStage stage(oldCastle(withoutFlux(), u"v1.13.9"_s));
        lab::GuestPark &park = stage.universe.guests;
        park.mishaps.add(lab::Mishap::FailingRelease, u"v1.14.0"_s);
        stage.arrived = [&park](const QString &call) {
            if (lab::TalosMachine &first = *park.machine(400);
                call.endsWith(u" Reboot") && park.lostSlots == 0) {
                QVERIFY(lab::install(park, first, first.session().pulled.last()));
            }
        };
        stage.castle.versions.talos = u"v1.14.0"_s;
        CASTELLO_SAYS(deployFailure(stage), u"If the menu has no older version, destroy the VM");
        QCOMPARE(park.lostSlots, 1);
        QVERIFY(park.machine(400)->disk().isWiped);
        QVERIFY(park.machine(401)->disk().cluster->etcd.hasQuorum());

        stage.universe.world.removeVm(400);
        stage.castle.versions.talos = u"v1.13.9"_s;
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(fleetOf(stage), u"v1.13.9 v1.33.6"_s);
        QVERIFY(isSettled(stage));
    }

    void tellsTheFactoryOfItsSchematic()
    {
        LivingStage stage(
            oldCastle(withoutFlux(CastleBuilder().controlPlanes(1).workers(1)), u"v1.13.9"_s));
        const QStringList extensions = stage.universe.guests.machine(400)->image().extensions;
        QVERIFY(!extensions.isEmpty());
        stage.universe.factory = {}; // another one, or the castle's extensions have changed
        stage.castle.versions.talos = u"v1.14.0"_s;
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.universe.guests.machine(400)->image().extensions, extensions);
    }

    void rebootsBeforeASecondInstall()
    {
        LivingStage stage(oldCastle(withoutFlux(), u"v1.13.9"_s));
        stage.castle.versions.talos = u"v1.14.0"_s;
        stage.arrived = [&stage](const QString &call) {
            if (call.endsWith(u" Install")) {
                stage.universe.guests.mishaps.add(lab::Mishap::FullDisk);
            }
        };
        CASTELLO_SAYS(deployFailure(stage), u"failed on controlplane-1, which still runs v1.13.9");
        stage.arrived = {};
        stage.universe.guests.mishaps = {};
        stage.castle.versions.talos = u"v1.13.9"_s; // giving up forgets nothing
        QCOMPARE(deployFailure(stage), QString());
        const Plan plan = planOf(stage);
        QVERIFY(plan.isEmpty());
        CASTELLO_SAYS(
            plan.noteTexts().join(u'\n'), u"controlplane-1 may have Talos v1.14.0 installed");
        const int boots = stage.universe.guests.machine(400)->boot();
        stage.castle.versions.talos = u"v1.14.0"_s;
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(stage.universe.guests.machine(400)->boot(), boots + 2);
    }

    void takesThePodsBackFromABudgetThatNeverGivesWay()
    {
        LivingStage stage(oldCastle(withoutFlux(), u"v1.13.9"_s));
        const auto allow = [&stage](int pods) {
            const QJsonObject selector {
                {u"matchLabels"_s, QJsonObject {{u"k8s-app"_s, u"kube-dns"_s}}}};
            QVERIFY(stage.cluster().objects.apply(
                {{u"apiVersion"_s, u"policy/v1"_s},
                    {u"kind"_s, u"PodDisruptionBudget"_s},
                    {u"metadata"_s,
                        QJsonObject {{u"name"_s, u"dns"_s}, {u"namespace"_s, u"kube-system"_s}}},
                    {u"spec"_s,
                        QJsonObject {{u"maxUnavailable"_s, pods}, {u"selector"_s, selector}}}},
                u"test"_s,
                true,
                stage.universe.scheduler.now()));
        };
        allow(0);
        stage.castle.versions.talos = u"v1.14.0"_s;
        CASTELLO_SAYS(deployFailure(stage), u"disruption budget");
        QVERIFY(!fleetOf(stage).contains(u"cordoned"));
        allow(1);
        QCOMPARE(deployFailure(stage), QString());
    }

    void waitsForLonghornsReplicas()
    {
        LivingStage stage(oldCastle(LivingStage::wholeCastle(), u"v1.13.9"_s));
        stage.universe.guests.mishaps.add(lab::Mishap::StuckRebuild);
        stage.castle.versions.talos = u"v1.14.0"_s;
        CASTELLO_SAYS(deployFailure(stage), u"Longhorn to rebuild the replicas of blog/posts");
        QCOMPARE(stage.universe.guests.machine(421)->image().version, u"v1.13.9"_s);
        stage.universe.guests.mishaps = {};
        QCOMPARE(deployFailure(stage), QString());
    }

    void letsLonghornHealBetweenTwoTriesOnAMachine()
    {
        LivingStage stage(oldCastle(LivingStage::wholeCastle(), u"v1.13.9"_s));
        stage.castle.versions.talos = u"v1.14.0"_s;
        bool wasLost = false;
        stage.fate = [&wasLost](const QString &call) {
            return call == u"192.168.1.155 Install" && !std::exchange(wasLost, true)
                ? Fate::RequestLost
                : Fate::Answered;
        };
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(wasLost);
    }

    void keepsItsQuorumWhenAMemberFailsDuringTheDrain()
    {
        LivingStage stage(oldCastle(withoutFlux(), u"v1.13.9"_s));
        const Witness witness(stage);
        stage.castle.versions.talos = u"v1.14.0"_s;
        stage.arrived = [&stage](const QString &call) {
            if (call == u"192.168.1.151 EtcdForfeitLeadership") {
                stage.universe.guests.troubles.append({u"controlplane-3"_s,
                    u"etcd"_s,
                    u"Failed"_s,
                    {},
                    {},
                    stage.universe.scheduler.now() + 5min});
                stage.universe.guests.machine(402)->tickServices(stage.universe.guests);
                stage.universe.guests.machine(402)->tickEtcd(stage.universe.guests);
            }
        };
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(witness.faults, {});
    }

    void stopsAtAnApiServerThatDiesSoonAfterItsStart()
    {
        LivingStage stage(oldCastle(withoutFlux(), u"v1.13.9"_s));
        stage.castle.versions.kubernetes = u"v1.34.1"_s;
        stage.arrived = [&stage](const QString &) {
            const lab::Pod *pod
                = stage.cluster().kubernetes.findPod(u"kube-apiserver-controlplane-1"_s);
            if (pod->isReady && pod->image.endsWith(u"34.1")) {
                stage.universe.scheduler.after(15s, [&stage] {
                    stage.universe.guests.troubles
                        = {{u"controlplane-1"_s, u"kube-apiserver"_s, u"Error"_s}};
                });
            }
        };
        CASTELLO_SAYS(deployFailure(stage), u"the control plane on controlplane-1 is not stable");
        QVERIFY(
            stage.universe.guests.machine(401)->disk().config->images[u"kube-apiserver"_s].endsWith(
                u"33.6"));
    }

    void stopsAtAnApiServerThatDoesNotStart()
    {
        LivingStage stage(oldCastle(withoutFlux(), u"v1.13.9"_s));
        const Witness witness(stage);
        stage.castle.versions.kubernetes = u"v1.34.1"_s;
        stage.arrived = [&stage](const QString &call) {
            if (call.endsWith(u" ApplyConfiguration") && stage.universe.guests.troubles.isEmpty()
                && stage.universe.guests.machine(400)
                    ->disk()
                    .config->images[u"kube-apiserver"_s]
                    .endsWith(u"34.1")) {
                stage.universe.guests.troubles.append(
                    {u"controlplane-2"_s, u"kube-apiserver"_s, u"CrashLoopBackOff"_s});
            }
        };
        CASTELLO_SAYS(deployFailure(stage),
            u"timed out waiting for kube-apiserver to be ready in version v1.34.1");
        QVERIFY(
            stage.universe.guests.machine(402)->disk().config->images[u"kube-apiserver"_s].endsWith(
                u"33.6"));
        stage.arrived = {};
        stage.universe.guests.troubles.clear();
        QCOMPARE(deployFailure(stage), QString());
        QCOMPARE(witness.faults, {});
    }

    void growsAndChangesInTheSameDeploy()
    {
        LivingStage stage(oldCastle(withoutFlux(CastleBuilder().workers(2)), u"v1.12.11"_s));
        stage.castle = withVersions(stage.castle, u"v1.13.9"_s, u"v1.34.1"_s);
        stage.castle.groups[1].count = 3;
        stage.castle.cluster.sysctls.insert(u"vm.swappiness"_s, u"10"_s);
        const Witness witness(stage);
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(!witness.faults.contains(u"something is newer than an API server"_s));
        QCOMPARE(fleetOf(stage), u"v1.13.9 v1.34.1"_s);
        QVERIFY(isSettled(stage));
    }

    void changesAMachineThatDoesNotShowItsConfig()
    {
        LivingStage stage(oldCastle(withoutFlux(CastleBuilder().controlPlanes(1).workers(0))));
        stage.fate = [](const QString &call) {
            return call.contains(u"Get MachineConfigs") ? Fate::NeverSent : Fate::Answered;
        };
        stage.castle.cluster.sysctls.insert(u"vm.swappiness"_s, u"10"_s);
        QCOMPARE(deployFailure(stage), QString());
        QVERIFY(isSettled(stage));
    }

    void hidesNoOtherPodNetworkBehindAVersion()
    {
        LivingStage stage(oldCastle(withoutFlux(CastleBuilder().controlPlanes(1).workers(0))));
        stage.castle = withVersions(stage.castle, u"v1.14.0"_s, u"v1.37.0"_s);
        stage.castle.cluster.cni = Cni::None;
        CASTELLO_SAYS(planFailure(stage), u"has a different CNI");
    }

    void findsRemovedApisBeforehand()
    {
        LivingStage stage(oldCastle(LivingStage::wholeCastle(), u"v1.13.9"_s));
        const QString group = u"admissionregistration.k8s.io"_s;
        const QString kind = u"ValidatingAdmissionPolicy"_s;
        const QByteArray objects
            = "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: "
              "{name: validatingadmissionpolicies.%1},"
              " spec: {group: %1, scope: Cluster, names: {kind: %2, plural: "
              "validatingadmissionpolicies}, versions: [{name: v1beta1, served: true}]}}\n"
              "---\n{apiVersion: %1/v1beta1, kind: %2, metadata: {name: no-root, managedFields: "
              "[{manager: helm, apiVersion: %1/v1beta1}]}}";
        const auto documents
            = readYamlDocuments(QString::fromUtf8(objects).arg(group, kind).toUtf8()).value();
        for (const YamlValue &object : documents) {
            QVERIFY(stage.cluster().objects.apply(
                toJson(object).toObject(), u"helm"_s, true, stage.universe.scheduler.now()));
            stage.universe.scheduler.advance(1min);
        }
        stage.castle.versions.kubernetes = u"v1.34.1"_s;
        CASTELLO_SAYS(
            planOf(stage).noteTexts().join(u'\n'), u"no-root: Kubernetes 1.34 no longer serves");
        Person(stage.open()->workloads->remote.url)
            .change({{u"apps/base/policy.yaml"_s,
                u"---\napiVersion: %1/v1beta1\nkind: %2\n"_s.arg(group, kind).toUtf8()}});
        CASTELLO_SAYS(
            planFailure(stage), u"apps/base/policy.yaml:3: Kubernetes 1.34 no longer serves");
    }
};

QTEST_GUILESS_MAIN(TestUpgrades)

} // namespace tst_upgrades

#include "tst_upgrades.moc"
