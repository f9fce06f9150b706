// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/gitopssteps.h"
#include "tests/model/plan/worldbuilder.h"

#include <QTest>

namespace tst_gitopssteps {

using namespace castello;
using namespace castello::test;

/// How the workloads get to the cluster, and what they may hold up.
class TestGitOpsSteps : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void noMachineBeforeThePush();
    void aBrokenPartHoldsUpNoMachine();
    void onlyWhatIsNotReadyIsWaitedFor();
    void whatCannotBeReadIsSaid();
    void everyChangeIsKept();
    void longhornGoesByAPlan();
    void longhornStaysWhileGitIsUnknown();
    void partsTakenOutAreNamed();
    void aNewReleaseSaysWhatItChanges();
    void copiesOnSystemDisksCountAsWell();
    void secretsFollowTheOperators();
    void certificatesAreKeptFirst();
    void podNetworkStays_data();
    void podNetworkStays();
    void encryptionStays_data();
    void encryptionStays();
};

namespace {

/// As it is when everything was brought about.
ObservedGitOps settled()
{
    ObservedGitOps seen;
    seen.isInstalled = seen.isConnected = true;
    seen.kustomizations = {{u"flux-system"_s, true, {}}, {u"apps"_s, true, {}}};
    return seen;
}

/// makeCastle with Longhorn on its data disks.
Castle castleWithStorage()
{
    Castle castle = makeCastle();
    castle.versions.longhorn = u"1.12.1"_s;
    castle.components.longhorn.emplace();
    return castle;
}

bool hasNote(const Plan &plan, const QString &words)
{
    return std::ranges::any_of(
        plan.noteTexts(), [&words](const QString &note) { return note.contains(words); });
}

QStringList fluxSteps(const Plan &plan)
{
    QStringList ids;
    for (const Step &step : plan.steps) {
        if (step.id.contains("flux"_L1) || step.kind == StepKind::PushWorkloads) {
            ids.append(step.id);
        }
    }
    return ids;
}

} // namespace

void TestGitOpsSteps::noMachineBeforeThePush()
{
    const Castle castle = makeCastle();
    ObservedWorld world;
    world.gitOps.emplace();
    world.gitOps->isPushed = false;
    const Plan plan = deploy(castle, world);
    int made = 0;
    for (const Step &step : plan.steps) {
        if (step.kind == StepKind::CreateVm) {
            QVERIFY2(step.after.contains(u"push-workloads/tazlab"_s), qPrintable(step.id));
            ++made;
        }
    }
    QCOMPARE(made, 6);
    QVERIFY(plan.findStep(u"install-flux/tazlab"_s)->after.contains(u"await-ready/worker-3"_s));
}

void TestGitOpsSteps::aBrokenPartHoldsUpNoMachine()
{
    const Castle castle = makeCastle();
    ObservedWorld world = healthyWorld(castle);
    world.gitOps = settled();
    world.gitOps->kustomizations.last().isReady = false;
    vmNamed(world, u"worker-1"_s).memory = Mebibytes::fromGibibytes(8);
    const Plan plan = deploy(castle, world);
    QCOMPARE(plan.steps.last().id, u"await-flux/apps"_s);
    QCOMPARE(plan.steps.last().after, QStringList {u"uncordon/worker-1"_s});
}

void TestGitOpsSteps::onlyWhatIsNotReadyIsWaitedFor()
{
    const Castle castle = makeCastle();
    ObservedWorld world = healthyWorld(castle);
    world.gitOps = settled();
    QVERIFY(deploy(castle, world).isEmpty());
    world.gitOps->kustomizations.last().isReady = false;
    QCOMPARE(fluxSteps(deploy(castle, world)), QStringList {u"await-flux/apps"_s});
    world.gitOps->isPushed = false;
    QCOMPARE(fluxSteps(deploy(castle, world)),
        (QStringList {u"push-workloads/tazlab"_s, u"connect-flux/tazlab"_s, u"await-flux/apps"_s}));
}

void TestGitOpsSteps::whatCannotBeReadIsSaid()
{
    const Castle castle = makeCastle();
    ObservedWorld world = healthyWorld(castle);
    world.gitOps = settled();
    world.gitOps->trouble = u"the repository is away"_s;
    const Plan plan = deploy(castle, world);
    QVERIFY(plan.isEmpty());
    QCOMPARE(plan.noteTexts(), QStringList {u"the repository is away"_s});
}

void TestGitOpsSteps::everyChangeIsKept()
{
    Castle castle = makeCastle();
    castle.gitops.infrastructure
        = InfrastructureRepository {{u"ssh://git@host/a/b"_s, u"main"_s, {}}};
    ObservedWorld world = healthyWorld(castle);
    QVERIFY(deploy(castle, world).isEmpty());
    vmNamed(world, u"worker-1"_s).memory = Mebibytes::fromGibibytes(8);
    QVERIFY(deploy(castle, world).findStep(u"ensure-secrets/tazlab"_s) != nullptr);
}

void TestGitOpsSteps::longhornGoesByAPlan()
{
    Castle castle = castleWithStorage();
    castle.components.longhorn.reset();
    ObservedWorld world = healthyWorld(castle);
    world.gitOps = settled();
    QVERIFY(deploy(castle, world).isEmpty());
    world.gitOps->kustomizations.append(
        {u"infra-longhorn"_s, true, {}, false, false, u"photos/library (10GiB)"_s});
    world.gitOps->isPushed = false;
    const Plan plan = deploy(castle, world);
    const Step *removal = plan.findStep(u"remove-longhorn/tazlab"_s);
    QVERIFY(removal != nullptr); // and first its lines in Git
    QVERIFY(removal->after.contains(u"push-workloads/tazlab"_s));
    QVERIFY(removal->after.contains(u"connect-flux/tazlab"_s));
    QVERIFY(hasNote(plan, u"its volumes are lost: photos/library (10GiB)"_s));
    world.gitOps->isPushed = true; // by a run that broke off then
    QVERIFY(deploy(castle, world).findStep(u"remove-longhorn/tazlab"_s) != nullptr);

    castle.isProtected = true;
    const auto refused = planDeploy(castle, world);
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::Conflict);
    QCOMPARE(refused.error().detail, u"photos/library (10GiB)"_s);
    castle.components.longhorn.emplace();
    QVERIFY(deploy(castle, world).findStep(u"remove-longhorn/tazlab"_s) == nullptr);
}

void TestGitOpsSteps::longhornStaysWhileGitIsUnknown()
{
    Castle castle = castleWithStorage();
    castle.components.longhorn.reset();
    ObservedWorld world = healthyWorld(castle);
    world.gitOps = settled();
    world.gitOps->kustomizations.append(
        {u"infra-longhorn"_s, true, {}, false, false, u"no volume"_s});
    world.gitOps->trouble = u"the repository is away"_s;
    const Plan plan = deploy(castle, world);
    QVERIFY(plan.isEmpty());
    QCOMPARE(plan.noteTexts(), QStringList {u"the repository is away"_s});
}

void TestGitOpsSteps::partsTakenOutAreNamed()
{
    const Castle castle = castleWithStorage();
    ObservedWorld world = healthyWorld(castle);
    world.gitOps = settled();
    const Plan plan = deploy(castle, world);
    QCOMPARE(plan.steps.size(), 1);
    QCOMPARE(plan.steps.first().id, stepId(StepKind::AwaitFlux, u"infra-longhorn"_s));
    QVERIFY(hasNote(plan, u"fails at its end: infra-longhorn."_s));
    // One that is new in the castle is not there either.
    world.gitOps->isPushed = false;
    world.gitOps->changes = {
        {u"infrastructure/tazlab/controllers/longhorn/longhorn.yaml"_s, FileChange::Kind::Added}};
    QVERIFY(!hasNote(deploy(castle, world), u"infra-longhorn"_s));
    world = healthyWorld(castle);
    world.gitOps = settled();
    world.gitOps->kustomizations.append({u"infra-longhorn"_s, true, {}});
    QCOMPARE(deploy(castle, world).noteTexts(), QStringList());
}

void TestGitOpsSteps::aNewReleaseSaysWhatItChanges()
{
    const Castle castle = castleWithStorage();
    ObservedWorld world = healthyWorld(castle);
    world.gitOps = settled();
    world.gitOps->kustomizations.append({u"infra-longhorn"_s, true, {}, false, true});
    world.gitOps->isPushed = false;
    ObservedMachine &machine = world.machines[machinesOf(castle).last().id];
    machine.config = ObservedMachine::Config::Outdated;
    machine.changedSettings = {u"nodeLabels"_s, u"node.longhorn.io/create-default-disk"_s};
    const Plan plan = deploy(castle, world);
    QCOMPARE(plan.noteTexts().size(), 2);
    QVERIFY(hasNote(plan, u"only a Castello plan removes them"_s));
    QVERIFY(hasNote(plan, u"get the label node.longhorn.io/create-default-disk"_s));
    const auto restarts = [](const Step &step) {
        return step.kind == StepKind::CordonAndDrain || step.kind == StepKind::StopVm;
    };
    QVERIFY(std::ranges::none_of(plan.steps, restarts));
}

void TestGitOpsSteps::copiesOnSystemDisksCountAsWell()
{
    Castle castle = castleWithStorage();
    castle.groups.last().count = 6;
    castle.groups.last().dataDisks.clear();
    ObservedWorld world = healthyWorld(castle);
    world.replicas.isUnknown = true;
    castle.groups.last().count = 3;
    const Plan plan = deploy(castle, world);
    QCOMPARE(std::ranges::count(plan.steps, StepKind::MoveReplicas, &Step::kind), 3);
    QVERIFY(hasNote(plan, u"could not query Longhorn"_s));
}

void TestGitOpsSteps::secretsFollowTheOperators()
{
    const Castle castle = makeCastle();
    ObservedWorld world = healthyWorld(castle);
    QVERIFY(deploy(castle, world).isEmpty());
    world.areSecretsShared = false;
    const Plan plan = deploy(castle, world);
    QCOMPARE(plan.steps.size(), 1);
    QVERIFY(plan.steps.first().kind == StepKind::EnsureSecrets);
    QCOMPARE(plan.noteTexts().size(), 1);
}

void TestGitOpsSteps::certificatesAreKeptFirst()
{
    Castle castle = makeCastle();
    castle.versions.flux = u"v2.9.4"_s;
    castle.gitops.workloads = GitRepository {u"ssh://git@example.org/w"_s, u"main"_s, {}};
    castle.components.certManager.emplace();
    ObservedWorld world = healthyWorld(castle);
    const StepId kept = u"keep-certificates/tazlab"_s;
    const Result<Plan> plan = planDestroy(castle, world);
    QVERIFY(plan && plan->findStep(kept));
    for (const Step &step : plan->steps) {
        QVERIFY2(step.id == kept || !step.after.isEmpty(), qPrintable(step.id));
    }
    world.isKubernetesReachable = false; // nobody is left to ask
    QVERIFY(!planDestroy(castle, world)->findStep(kept));
}

void TestGitOpsSteps::podNetworkStays_data()
{
    QTest::addColumn<QStringList>("settings");
    QTest::addColumn<bool>("isRefused");
    QTest::newRow("to Cilium") << QStringList {u"cni"_s, u"name"_s, u"inlineManifests"_s} << true;
    QTest::newRow("the same as a document")
        << QStringList {u"backendType"_s, u"backendPort"_s} << true;
    QTest::newRow("another contract")
        << QStringList {u"cni"_s, u"clusterName"_s, u"podSubnets"_s, u"backendPort"_s} << false;
    QTest::newRow("other addresses for pods") << QStringList {u"podSubnets"_s} << true;
    QTest::newRow("other addresses for services") << QStringList {u"serviceSubnets"_s} << true;
    QTest::newRow("something else") << QStringList {u"sysctls"_s} << false;
}

void TestGitOpsSteps::podNetworkStays()
{
    QFETCH(const QStringList, settings);
    QFETCH(const bool, isRefused);
    Castle castle = makeCastle();
    castle.cluster.cni = Cni::Cilium;
    ObservedWorld world = healthyWorld(castle);
    ObservedMachine &machine = world.machines[machinesOf(castle).first().id];
    machine.config = ObservedMachine::Config::Outdated;
    machine.changedSettings = settings;
    const Result<Plan> plan = planDeploy(castle, world);
    QCOMPARE(!plan.has_value(), isRefused);
    QVERIFY(plan || plan.error().message.contains(u"cluster.cni"));
}

void TestGitOpsSteps::encryptionStays_data()
{
    QTest::addColumn<bool>("isEncrypted");
    QTest::addColumn<QString>("source");
    QTest::addColumn<QStringList>("settings");
    QTest::addColumn<bool>("isRefused");
    const QString kms = u"https://kms.lan:4050"_s;
    const QStringList other {u"sysctls"_s};
    const QStringList keys {u"nodeID"_s, u"kms"_s, u"endpoint"_s};
    const QStringList all {u"encryption"_s, u"provider"_s, u"keys"_s, u"nodeID"_s};
    const QStringList asSection {u"systemDiskEncryption"_s, u"state"_s, u"ephemeral"_s};
    QTest::newRow("encrypted later") << false << QString(kKeyOfMachine) << all << true;
    QTest::newRow("readable later") << true << QString() << all << true;
    QTest::newRow("readable later, in the old form") << true << QString() << asSection << true;
    QTest::newRow("with another key") << true << kms << keys << true;
    QTest::newRow("with another key under another contract")
        << true << kms << keys + all + QStringList {u"clusterName"_s} << true;
    QTest::newRow("another contract")
        << true << kms << QStringList {u"encryption"_s, u"kms"_s} << false;
    QTest::newRow("one more encrypted disk") << true << QString(kKeyOfMachine) << all << false;
    QTest::newRow("another address of the server")
        << true << kms << QStringList {u"endpoint"_s} << false;
    QTest::newRow("another change") << true << kms << other << false;
    QTest::newRow("encrypted by a patch") << true << QString() << other << false;
    QTest::newRow("another change of readable ones") << false << QString() << other << false;
}

void TestGitOpsSteps::encryptionStays()
{
    QFETCH(const bool, isEncrypted);
    QFETCH(const QString, source);
    QFETCH(const QStringList, settings);
    QFETCH(const bool, isRefused);
    Castle castle = makeCastle();
    castle.cluster.diskEncryption = source;
    ObservedWorld world = healthyWorld(castle);
    ObservedMachine &machine = world.machines[machinesOf(castle).last().id];
    machine.config = ObservedMachine::Config::Outdated;
    machine.changedSettings = settings;
    machine.hasEncryptedDisk = isEncrypted;
    const Result<Plan> plan = planDeploy(castle, world);
    QCOMPARE(!plan.has_value(), isRefused);
    QVERIFY(plan || plan.error().message.contains(u"cluster.diskEncryption"));
    QCOMPARE(plan && plan->noteTexts().join(u'\n').contains(u"kms.lan:4050"_s),
        !isRefused && settings.contains("endpoint"_L1));
}

QTEST_GUILESS_MAIN(TestGitOpsSteps)

} // namespace tst_gitopssteps

#include "tst_gitopssteps.moc"
