// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// From nothing to everything that Git asks for, and again after a destroy.
#include "backends/engine/flux/certificates.h"
#include "backends/engine/flux/fluxcontrol.h"
#include "backends/engine/secrets/fluxkeys.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/git/gitupdate.h"
#include "backends/secrets/sops/sops.h"
#include "model/yaml/yamlreader.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/backends/git/person.h"
#include "tests/support/await.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/shared.h"

#include <QTest>

namespace tst_fluxlife {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestFluxLife : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void risesAgainTheSame();
    void followsTheCastle();
    void waitsForItsDeployKey();
    void stopsBeforeTheFirstMachine_data();
    void stopsBeforeTheFirstMachine();
    void namesABrokenFile();
    void opensEncryptedFiles_data();
    void opensEncryptedFiles();
    void takesTheRealManifest();
    void certificatesOutliveTheCluster();
    void namesARefusedCertificate();
    void namesTroubleInTime_data();
    void namesTroubleInTime();
    void livesOnCilium_data();
    void livesOnCilium();
    void restsWhenTold();
    void tellsHowTheClusterDiffers();
    void provesNamesByDns();

private:
    [[nodiscard]] static Castle castle();
    [[nodiscard]] static QString remoteOf(CastleStage &stage);
    /// Orders certificates for the blog until there are no more.
    static void exhaust(CastleStage &stage);
};

Castle TestFluxLife::castle()
{
    Castle castle = CastleBuilder().controlPlanes(1).workers(2).allComponents().castle();
    castle.apps.insert(u"blog"_s, App {u"ghcr.io/tazlab/blog:1.4"_s, u"blog.example.org"_s});
    return castle;
}

QString TestFluxLife::remoteOf(CastleStage &stage)
{
    return stage.open()->workloads->remote.url;
}

/// With its repositories.
#define STAGE(stage)                                                                               \
    CastleStage stage(castle());                                                                   \
    stage.castle.gitops = castle().gitops

void TestFluxLife::risesAgainTheSame()
{
    STAGE(stage);
    const auto planned = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(planned && *planned);
    QVERIFY((*planned)->plan.files.size() > 10);
    QVERIFY((*planned)
            ->plan.findStep(u"await-flux/infra-traefik"_s)
            ->after.contains(u"await-flux/infra-metallb-config"_s));

    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY2((*deployed)->isComplete(), qPrintable((*deployed)->words.join(u'\n')));
    const GitCopy copy = *stage.open()->workloads;
    const QString commit = await(fetchBranch(copy, {})).value_or(QString());
    QVERIFY(!commit.isEmpty());

    Person other(stage.open()->infrastructure->remote.url); // has all that it takes
    QCOMPARE(other.run({u"ls-tree"_s, u"-r"_s, u"--name-only"_s, u"origin/main"_s}),
        "bootstrap/flux-git.sops.yaml\ntalos/secrets.sops.yaml\n");

    const auto again = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(again && *again);
    QVERIFY2((*again)->plan.isEmpty(), qPrintable((*again)->plan.steps.value(0).id));
    QCOMPARE(
        (*again)->cluster->world.gitOps->kustomizations.size(), 9); // eight parts and their root
    QVERIFY(stage.universe.guests.machines().begin()->second->disk().cluster->objects.find(
        {u"networking.k8s.io/v1"_s, u"Ingress"_s, u"blog"_s, u"blog"_s}));

    const auto destroyed = stage.run(Plan::Purpose::Destroy);
    QVERIFY(destroyed && *destroyed && (*destroyed)->isComplete());
    const auto reborn = stage.run(Plan::Purpose::Deploy);
    QVERIFY(reborn && *reborn);
    QVERIFY2((*reborn)->isComplete(), qPrintable((*reborn)->words.join(u'\n')));
    QVERIFY((*reborn)->plan.files.isEmpty());
    QCOMPARE(await(fetchBranch(copy, {})).value_or(QString()), commit);
}

void TestFluxLife::followsTheCastle()
{
    STAGE(stage);
    stage.castle.components = {};
    stage.castle.apps = {};
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    stage.castle.components.metallb = castle().components.metallb;
    const auto grown = stage.run(Plan::Purpose::Deploy);
    QVERIFY(grown && *grown);
    QVERIFY2((*grown)->isComplete(), qPrintable((*grown)->words.join(u'\n')));
    QVERIFY((*grown)->plan.findStep(u"create-vm/worker-1"_s) == nullptr);
    QVERIFY((*grown)->plan.findStep(u"await-flux/infra-metallb"_s) != nullptr);
    QVERIFY((*stage.plan(Plan::Purpose::Deploy))->plan.isEmpty());
}

void TestFluxLife::waitsForItsDeployKey()
{
    STAGE(stage);
    stage.universe.git.refusesKeys = true;
    stage.universe.scheduler.after(15min, [&stage] { stage.universe.git.refusesKeys = false; });
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY2((*deployed)->isComplete(), qPrintable((*deployed)->words.join(u'\n')));
    QVERIFY((*deployed)->took > 15min);
}

void TestFluxLife::stopsBeforeTheFirstMachine_data()
{
    QTest::addColumn<bool>("isInfrastructure");
    QTest::newRow("no workloads repository") << false;
    QTest::newRow("no infrastructure repository") << true;
}

void TestFluxLife::stopsBeforeTheFirstMachine()
{
    QFETCH(bool, isInfrastructure);
    STAGE(stage);
    const QString remote
        = isInfrastructure ? stage.open()->infrastructure->remote.url : remoteOf(stage);
    bool hasMadeMachines = false;
    stage.fate = [&](const QString &call) { // the application is started, and then it is gone
        QDir(remote).removeRecursively();
        hasMadeMachines |= call.startsWith("POST "_L1) && call.endsWith("/qemu"_L1);
        return Fate::Answered;
    };
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY(!(*deployed)->isComplete());
    const auto &[step, error] = (*deployed)->run.rootFailures.first();
    QCOMPARE(step, isInfrastructure ? u"ensure-secrets/tazlab"_s : u"push-workloads/tazlab"_s);
    QVERIFY2(error.message.contains(remote), qPrintable(error.toString()));
    QVERIFY(!hasMadeMachines);
}

void TestFluxLife::namesABrokenFile()
{
    STAGE(stage);
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    Person anna(remoteOf(stage));
    anna.change({{u"apps/base/kustomization.yaml"_s, "resources: [blog.yaml]\n"},
        {u"apps/base/blog.yaml"_s, "kind: [\n"}});
    stage.castle.components.certManager.reset(); // whatever brings a new revision
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY(!(*deployed)->isComplete());
    const auto &[step, error] = (*deployed)->run.rootFailures.first();
    QCOMPARE(step, u"await-flux/apps"_s);
    QVERIFY2(error.detail.contains(u"apps/base/blog.yaml"), qPrintable(error.toString()));
}

void TestFluxLife::opensEncryptedFiles_data()
{
    QTest::addColumn<bool>("isForTheCluster");
    QTest::addColumn<bool>("decrypts");
    QTest::newRow("for the cluster") << true << true;
    QTest::newRow("for somebody else") << false << true;
    QTest::newRow("without spec.decryption") << false << false;
}

void TestFluxLife::opensEncryptedFiles()
{
    QFETCH(bool, isForTheCluster);
    STAGE(stage);
    stage.castle.components = {};
    const auto cluster = await(ensureClusterIdentity(stage.open(), {}));
    QVERIFY(cluster);
    stage.castle.secrets.cluster = *cluster;
    QFETCH(bool, decrypts);
    if (!decrypts) {
        stage.castle.secrets.cluster.clear();
    }
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());

    const AgeRecipient reader = isForTheCluster ? AgeRecipient::parse(*cluster).value()
                                                : AgeIdentity::create()->recipient();
    const YamlValue secret = readYaml("apiVersion: v1\nkind: Secret\nmetadata: {name: door, "
                                      "namespace: default}\nstringData: {code: '1234'}\n")
                                 .value();
    const auto file = encryptSops(secret,
        {{reader}, {SopsSelection::Rule::EncryptedRegex, u"^(data|stringData)$"_s}},
        QDateTime::currentDateTimeUtc());
    QVERIFY(file);
    Person anna(remoteOf(stage));
    anna.change({{u"apps/base/kustomization.yaml"_s, "resources: [door.sops.yaml]\n"},
        {u"apps/base/door.sops.yaml"_s, *file}});
    stage.castle.apps = {}; // whatever brings a new revision
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QCOMPARE((*deployed)->isComplete(), isForTheCluster);
    const QJsonObject *door
        = stage.universe.guests.machines().begin()->second->disk().cluster->objects.find(
            {u"v1"_s, u"Secret"_s, u"default"_s, u"door"_s});
    QCOMPARE(door != nullptr, isForTheCluster);
    if (!isForTheCluster) {
        const auto &[step, error] = (*deployed)->run.rootFailures.first();
        QCOMPARE(step, u"await-flux/apps"_s);
        QVERIFY2(error.message.contains(decrypts ? u"secrets.cluster" : u"spec.decryption"),
            qPrintable(error.toString()));
    }
}

void TestFluxLife::takesTheRealManifest()
{
    CASTELLO_NEED_SHARED(manifest, "gitops/flux-install/install-v2.9.4.yaml");
    STAGE(stage);
    stage.castle.components = {};
    const QString kept = stage.open()->fluxFolder + u"/v2.9.4.yaml"_s;
    QVERIFY(QDir().mkpath(QFileInfo(kept).path()));
    QVERIFY(QFile::copy(manifest, kept)); // as somebody without internet does
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY2((*deployed)->isComplete(), qPrintable((*deployed)->words.join(u'\n')));
    QVERIFY((*stage.plan(Plan::Purpose::Deploy))->plan.isEmpty());
}

void TestFluxLife::exhaust(CastleStage &stage)
{
    lab::GuestPark &park = stage.universe.guests;
    while (park.letsEncrypt
            .order(u"https://acme-v02.api.letsencrypt.org/directory"_s,
                {u"blog.example.org"_s},
                park.now())
            .isEmpty()) { }
}

void TestFluxLife::certificatesOutliveTheCluster()
{
    STAGE(stage);
    stage.castle.components.certManager->issuer = AcmeIssuer::Production;
    const auto keyOnCluster = [&stage] {
        const auto &machines = stage.universe.guests.machines();
        const QJsonObject *secret = machines.begin()->second->disk().cluster->objects.find(
            {u"v1"_s, u"Secret"_s, u"blog"_s, u"blog-tls"_s});
        return secret != nullptr ? (*secret)["data"_L1]["tls.key"_L1].toString() : QString();
    };
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    const QString key = keyOnCluster();
    QVERIFY(!key.isEmpty());
    // As kubectl does when somebody plants the file by hand.
    const auto &machines = stage.universe.guests.machines();
    machines.begin()->second->disk().cluster->objects.patch(
        {u"v1"_s, u"Secret"_s, u"blog"_s, u"blog-tls"_s},
        QJsonObject {{u"metadata"_s,
            QJsonObject {{u"annotations"_s,
                QJsonObject {{u"kubectl.kubernetes.io/last-applied-configuration"_s, key}}}}}});
    const auto destroyed = stage.run(Plan::Purpose::Destroy);
    QVERIFY(destroyed && *destroyed && (*destroyed)->isComplete());
    QVERIFY(!(*destroyed)
            ->words.filter(u"keep-certificates/tazlab: 1 certificate(s) saved"_s)
            .isEmpty());
    const QByteArray file = stage.files().value(u"infrastructure/"_s + QString(kCertificatesFile));
    QVERIFY(file.contains("blog-tls") && !file.contains(key.toLatin1()));

    exhaust(stage);
    const auto reborn = stage.run(Plan::Purpose::Deploy);
    QVERIFY(reborn && *reborn);
    QVERIFY2((*reborn)->isComplete(), qPrintable((*reborn)->words.join(u'\n')));
    QCOMPARE(keyOnCluster(), key);
    QVERIFY(!(*reborn)->words.filter(u"; 1 certificate(s) restored"_s).isEmpty());
}

void TestFluxLife::namesARefusedCertificate()
{
    STAGE(stage);
    stage.castle.components.certManager->issuer = AcmeIssuer::Production;
    exhaust(stage);
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY(!(*deployed)->isComplete());
    const auto &[step, error] = (*deployed)->run.rootFailures.first();
    QCOMPARE(step, u"await-flux/app-blog"_s);
    QVERIFY2(error.message.contains(u"blog.example.org"_s) && error.message.contains(u"staging"_s),
        qPrintable(error.toString()));
    QVERIFY(error.detail.contains(u"retry after"_s));

    const auto again = stage.plan(Plan::Purpose::Deploy); // it is not forgotten
    QVERIFY(again && *again);
    QVERIFY((*again)->plan.findStep(step) != nullptr);
    stage.castle.components.certManager->issuer = AcmeIssuer::Staging; // what the message says
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
}

namespace {

/// Something that goes wrong, and where Flux or cert-manager says so first.
struct Mishap
{
    std::function<void(CastleStage &)> cause;
    lab::ObjectKey where;
    QString condition = u"Ready"_s;
    QString words; ///< with which a person is told
};

Mishap forSomebodyElse()
{
    return {
        [](CastleStage &stage) {
            stage.castle.secrets.cluster = await(ensureClusterIdentity(stage.open(), {})).value();
            QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
            const auto file = encryptSops(readYaml("stringData: {code: x}\nkind: Secret\n").value(),
                {{AgeIdentity::create()->recipient()}, {}},
                QDateTime::currentDateTimeUtc());
            Person anna(stage.open()->workloads->remote.url);
            anna.change({{u"apps/base/kustomization.yaml"_s, "resources: [a.sops.yaml]\n"},
                {u"apps/base/a.sops.yaml"_s, *file}});
            stage.castle.apps = {};
        },
        {u"kustomize.toolkit.fluxcd.io/v1"_s, u"Kustomization"_s, u"flux-system"_s, u"apps"_s},
        u"Ready"_s,
        u"secrets.cluster"_s};
}

Mishap brokenFile()
{
    Mishap trouble = forSomebodyElse();
    trouble.cause = [](CastleStage &stage) {
        QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
        Person anna(stage.open()->workloads->remote.url);
        anna.change({{u"apps/base/kustomization.yaml"_s, "resources: [a.yaml]\n"},
            {u"apps/base/a.yaml"_s, "kind: [\n"}});
        stage.castle.apps = {};
    };
    trouble.words = u"apps/base/a.yaml"_s;
    return trouble;
}

} // namespace

void TestFluxLife::namesTroubleInTime_data()
{
    QTest::addColumn<Mishap>("trouble");
    const lab::ObjectKey source {
        u"source.toolkit.fluxcd.io/v1"_s, u"GitRepository"_s, u"flux-system"_s, u"flux-system"_s};
    QTest::newRow("a wrong age key") << forSomebodyElse();
    QTest::newRow("a missing deploy key")
        << Mishap {[](CastleStage &stage) { stage.universe.git.refusesKeys = true; },
               source,
               u"Ready"_s,
               u"waiting for you to add this deploy key"_s};
    QTest::newRow("an unreachable repository")
        << Mishap {[](CastleStage &stage) { stage.universe.guests.git = nullptr; },
               source,
               u"Ready"_s,
               u"no route to host"_s};
    QTest::newRow("a broken manifest") << brokenFile();
    QTest::newRow("no more certificates")
        << Mishap {[](CastleStage &stage) {
                       stage.castle.components.certManager->issuer = AcmeIssuer::Production;
                       exhaust(stage);
                   },
               {u"cert-manager.io/v1"_s, u"Certificate"_s, u"blog"_s, u"blog-tls"_s},
               u"Issuing"_s,
               u"issuer to staging"_s};
}

/// A person reads of it, with what to do, ten seconds after the cluster knows.
void TestFluxLife::namesTroubleInTime()
{
    QFETCH(const Mishap, trouble);
    STAGE(stage);
    trouble.cause(stage);
    std::stop_source patience;
    stage.universe.scheduler.after(25min, [&patience] { patience.request_stop(); });
    const auto deployed = stage.run(Plan::Purpose::Deploy, patience.get_token());
    QVERIFY(deployed && *deployed);
    QVERIFY(!(*deployed)->isComplete());
    const QJsonObject *object
        = stage.universe.guests.machines().begin()->second->disk().cluster->objects.find(
            trouble.where);
    QVERIFY(object != nullptr);
    QDateTime known;
    for (const auto condition : (*object)["status"_L1]["conditions"_L1].toArray()) {
        if (condition["type"_L1].toString() == trouble.condition) {
            known
                = QDateTime::fromString(condition["lastTransitionTime"_L1].toString(), Qt::ISODate);
        }
    }
    QVERIFY(known.isValid());
    const auto told = std::ranges::find_if((*deployed)->said,
        [&trouble](const auto &event) { return event.second.contains(trouble.words); });
    QVERIFY2(told != (*deployed)->said.cend(), qPrintable((*deployed)->words.join(u'\n')));
    const auto late = told->first
        - std::chrono::system_clock::time_point(std::chrono::seconds(known.toSecsSinceEpoch()));
    QVERIFY2(late <= 10s, qPrintable(QString::number(late / 1ms)));
}

void TestFluxLife::livesOnCilium_data()
{
    QTest::addColumn<QString>("contract");
    QTest::newRow("v1.11") << u"v1.11"_s;
    QTest::newRow("v1.13") << u"v1.13"_s;
}

void TestFluxLife::livesOnCilium()
{
    QFETCH(const QString, contract);
    STAGE(stage);
    stage.castle.versions.contract = contract;
    stage.castle.versions.cilium = u"1.20.1"_s;
    stage.castle.cluster.cni = Cni::Cilium;
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY2((*deployed)->isComplete(), qPrintable((*deployed)->words.join(u'\n')));
    QVERIFY((*deployed)->plan.findStep(u"await-flux/infra-cilium-pool"_s) != nullptr);
    QVERIFY((*stage.plan(Plan::Purpose::Deploy))->plan.isEmpty());

    for (const Cni other : {Cni::Flannel, Cni::None}) {
        stage.castle.cluster.cni = other;
        const auto changed = stage.plan(Plan::Purpose::Deploy);
        QVERIFY(changed && !*changed);
        QVERIFY2(changed->error().message.contains(u"cluster.cni"_s),
            qPrintable(changed->error().toString()));
    }
}

void TestFluxLife::restsWhenTold()
{
    STAGE(stage);
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    const auto order = [&stage](FluxOrder wanted, const QString &part) {
        return *runInVirtualTime(stage.universe.scheduler,
            orderFlux(std::make_shared<Cluster>(stage.open()),
                wanted,
                part,
                [](const QString &) { },
                {}));
    };
    const auto rests = order(FluxOrder::Suspend, u"blog"_s);
    QVERIFY2(rests, rests ? "" : qPrintable(rests.error().toString()));
    QCOMPARE(rests->size(), 1);
    QCOMPARE(rests->first().name, u"app-blog"_s);
    QVERIFY(rests->first().isSuspended);
    QVERIFY((*stage.plan(Plan::Purpose::Deploy))->plan.isEmpty()); // it counts as ready

    (void)order(FluxOrder::Suspend, u"longhorn"_s);
    const auto held = order(FluxOrder::Reconcile, {}); // people's own apps need it
    QVERIFY(!held);
    QVERIFY2(
        held.error().message.contains(u"infra-longhorn"_s), qPrintable(held.error().toString()));
    QVERIFY(order(FluxOrder::Resume, u"longhorn"_s));

    const auto all = order(FluxOrder::Reconcile, {});
    QVERIFY2(all, all ? "" : qPrintable(all.error().toString()));
    QCOMPARE(all->size(), 9);
    QVERIFY(std::ranges::all_of(*all, &ObservedKustomization::isReady));
    QCOMPARE(std::ranges::count(*all, true, &ObservedKustomization::isSuspended), 1);

    const auto goesOn = order(FluxOrder::Resume, u"blog"_s);
    QVERIFY(goesOn && !goesOn->first().isSuspended);
    const auto unknown = order(FluxOrder::Reconcile, u"shop"_s);
    QVERIFY(!unknown);
    QCOMPARE(unknown.error().code, ErrorCode::NotFound);
    QVERIFY(unknown.error().message.contains(u"infra-longhorn"_s));
}

void TestFluxLife::tellsHowTheClusterDiffers()
{
    STAGE(stage);
    QVERIFY((*stage.run(Plan::Purpose::Deploy))->isComplete());
    const auto compare = [&stage](const QString &part) {
        const auto compared = *runInVirtualTime(stage.universe.scheduler,
            orderFlux(std::make_shared<Cluster>(stage.open()),
                FluxOrder::Compare,
                part,
                [](const QString &) { },
                {}));
        QStringList told;
        for (const ObservedKustomization &one :
            compared.value_or(QList {ObservedKustomization {u"?"_s, false, u"error"_s}})) {
            told += one.isReady ? QStringList() : one.message.split(u'\n');
        }
        return told;
    };
    QCOMPARE(compare({}), QStringList());

    lab::ObjectStore &objects
        = stage.universe.guests.machines().begin()->second->disk().cluster->objects;
    const QString release = u"helm.toolkit.fluxcd.io/v2"_s;
    objects.patch({release, u"HelmRelease"_s, u"traefik"_s, u"traefik"_s},
        QJsonObject {{u"spec"_s, QJsonObject {{u"interval"_s, u"77m"_s}}}});
    objects.remove({u"apps/v1"_s, u"Deployment"_s, u"blog"_s, u"blog"_s});
    const QStringList told = compare({});
    QCOMPARE(told.size(), 2);
    QVERIFY2(told.filter(u"Deployment blog/blog"_s).size() == 1, qPrintable(told.join(u'\n')));
    QVERIFY2(told.filter(u"spec.interval is 77m in the cluster and "_s).size() == 1,
        qPrintable(told.join(u'\n')));
    QCOMPARE(compare(u"blog"_s).size(), 1);
    objects.patch({release, u"HelmRelease"_s, u"metallb-system"_s, u"metallb"_s},
        QJsonObject {{u"spec"_s,
            QJsonObject {{u"values"_s,
                QJsonObject {{u"frrk8s"_s, QJsonObject {{u"enabled"_s, u"hunter2"_s}}}}}}}});
    const QString values = compare(u"metallb"_s).join(u'\n');
    QVERIFY2(values.contains(u"spec.values.frrk8s.enabled differs from Git"_s)
            && !values.contains(u"hunter2"_s), // it may stand encrypted in Git
        qPrintable(values));

    Person anna(remoteOf(stage));
    anna.change({{u"apps/tazlab/blog/kustomization.yaml"_s, "resources: []\n"}});
    const QStringList gone = compare(u"blog"_s);
    QVERIFY2(
        gone.contains(u"Service blog/blog is no longer in Git"_s), qPrintable(gone.join(u'\n')));
}

void TestFluxLife::provesNamesByDns()
{
    STAGE(stage);
    stage.castle.components.certManager->challenge = AcmeChallenge::Cloudflare;
    stage.castle.components.certManager->dnsCredentials = u"dns"_s;
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY2((*deployed)->isComplete(), qPrintable((*deployed)->words.join(u'\n')));
    QCOMPARE((*deployed)->words.filter(u"no certificate yet"_s), QStringList());
    const QJsonObject *token
        = stage.universe.guests.machines().begin()->second->disk().cluster->objects.find(
            {u"v1"_s, u"Secret"_s, u"cert-manager"_s, u"castello-dns"_s});
    QVERIFY(token != nullptr && !(*token)["data"_L1]["token"_L1].toString().isEmpty());
}

QTEST_GUILESS_MAIN(TestFluxLife)

} // namespace tst_fluxlife

#include "tst_fluxlife.moc"
