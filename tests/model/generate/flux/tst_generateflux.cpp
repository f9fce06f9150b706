// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/machine.h"
#include "model/generate/flux/backupcomponents.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/flux/imageupdates.h"
#include "model/generate/site/generatesites.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/goldentree.h"
#include "tests/support/schema.h"
#include "tests/support/shared.h"

#include <QProcess>
#include <QRegularExpression>
#include <QSet>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

namespace tst_generateflux {

using namespace castello;
using namespace Qt::StringLiterals;
using castello::test::CastleBuilder;

class TestGenerateFlux : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void equalsTheGoldenTree_data();
    void equalsTheGoldenTree();
    void passesTheSchemas();
    void passesTheChartsSchemas();
    void kustomizeBuildsIt_data();
    void kustomizeBuildsIt();
    void dependsOnlyOnWhatExists();
    void appsWaitForTheirWayInOnly();
    void appsHaveAWebAddressWhenWanted();
    void givesTraefikItsAddressFirst();
    void givesPodsIpv6WhenWanted();
    void rootDoesNotWaitForItself();
    void limitsReplicasToMachines_data();
    void limitsReplicasToMachines();
    void givesLonghornItsBackupTarget();
    void decryptsOnlyWithARecipient();
    void listsFluxItselfWhenGiven();
    void hasWhatBootstrapWrites();
    void takesTheFolderHoweverItIsWritten();
    void isEmptyWithoutFlux();
    void marksImagesToFollow();
    void siteRepositoriesMakeSuchImages();
    void refuses_data();
    void refuses();
};

namespace {

const QString kRecipient = u"age1qyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqszqgpqyqs3290gq"_s;

/// Everything that Flux can be asked for.
Castle fullCastle()
{
    Castle castle = CastleBuilder().allComponents().extras().castle();
    castle.secrets.cluster = kRecipient;
    castle.secrets.operators = {u"age1operator"_s};
    castle.apps = {
        {u"blog"_s, App {u"ghcr.io/tazlab/blog:1.4"_s, u"blog.example.org"_s, 8080, 2}},
        {u"cache"_s, App {u"docker.io/library/redis:8"_s, {}, 6379}},
    };
    App &wiki = castle.apps[u"wiki"_s];
    wiki.image = u"docker.io/library/mediawiki:1.44"_s;
    wiki.healthPath = u"/healthz"_s;
    wiki.env = {{u"DEBUG"_s, u"no"_s}, {u"PROMPT"_s, u"$(HOME)"_s}, {u"WORKERS"_s, u"4"_s}};
    wiki.secrets = {{u"DB_PASSWORD"_s, u"env-wiki"_s}};
    wiki.volumes = {{u"pages"_s, {Mebibytes::fromGibibytes(5), u"/var/www/data"_s}}};
    wiki.resources = {u"250m"_s, Mebibytes {256}, Mebibytes::fromGibibytes(1)};
    return castle;
}

/// Cilium in the place of flannel and MetalLB, and a blog that follows its branch.
Castle ciliumCastle()
{
    Castle castle = CastleBuilder().allComponents().withoutLonghorn().castle();
    castle.cluster.cni = Cni::Cilium;
    castle.versions.cilium = u"1.20.1"_s;
    castle.components.certManager->issuer = AcmeIssuer::Production;
    castle.apps
        = {{u"blog"_s, App {u"ghcr.io/tazlab/blog"_s, u"blog.example.org"_s, 8080, 1, u"main"_s}}};
    return castle;
}

QList<GeneratedFile> filesOf(const Castle &castle, const FluxOptions &options = {})
{
    return generateFlux(castle, options).value_or(QList<GeneratedFile>());
}

/// Every Kubernetes object of the tree: not the files of kustomize and sops.
QList<YamlValue> objectsOf(const QList<GeneratedFile> &files)
{
    QList<YamlValue> objects;
    for (const GeneratedFile &file : files) {
        if (!file.path.endsWith(u".yaml"_s) || file.path.endsWith(u"kustomization.yaml"_s)
            || file.path == u".sops.yaml"_s) {
            continue;
        }
        objects += readYamlDocuments(file.content).value_or(QList<YamlValue> {YamlValue()});
    }
    return objects;
}

YamlValue objectOf(const QList<GeneratedFile> &files, QStringView kind, QStringView name)
{
    for (const YamlValue &object : objectsOf(files)) {
        if (object.find(u"kind")->text() == kind
            && object.find(u"metadata", u"name")->text() == name) {
            return object;
        }
    }
    return {};
}

QStringList dependenciesOf(const YamlValue &kustomization)
{
    QStringList names;
    if (const YamlValue *list = kustomization.find(u"spec", u"dependsOn")) {
        for (const YamlValue &entry : list->items()) {
            names.append(entry.find(u"name")->text());
        }
    }
    return names;
}

} // namespace

void TestGenerateFlux::equalsTheGoldenTree_data()
{
    QTest::addColumn<Castle>("castle");
    QTest::addColumn<QString>("folder");
    QTest::newRow("the sample") << CastleBuilder().castle() << u"generate/tazlab/workloads"_s;
    QTest::newRow("all components") << fullCastle() << u"generate/allcomponents/workloads"_s;
    QTest::newRow("Cilium") << ciliumCastle() << u"generate/cilium/workloads"_s;
}

void TestGenerateFlux::equalsTheGoldenTree()
{
    QFETCH(Castle, castle);
    QFETCH(QString, folder);
    const QList<GeneratedFile> files = filesOf(castle);
    QVERIFY(!files.isEmpty());
    QCOMPARE(files, filesOf(castle)); // same input, same bytes
    QVERIFY(std::ranges::all_of(
        files, [](const auto &file) { return file.sensitivity == Sensitivity::Public; }));
    QCOMPARE(test::goldenDifferences(folder, files).join(u'\n'), QString());
}

void TestGenerateFlux::passesTheSchemas()
{
    CASTELLO_NEED_SHARED(schemas, "gitops/schemas");
    QSet<QString> kinds;
    QList<YamlValue> objects = objectsOf(filesOf(fullCastle()));
    objects += objectsOf(filesOf(ciliumCastle()));
    for (const AcmeChallenge byDns : {AcmeChallenge::Cloudflare, AcmeChallenge::DigitalOcean}) {
        Castle castle = fullCastle();
        castle.components.certManager->challenge = byDns;
        objects += objectsOf(filesOf(castle));
    }
    objects.removeIf([](const YamlValue &object) { // whose schemas are not there
        return object.find(u"apiVersion")->text().startsWith("cilium.io/"_L1);
    });
    for (const YamlValue &object : std::as_const(objects)) {
        const QString apiVersion = object.find(u"apiVersion")->text();
        const QString kind = object.find(u"kind")->text();
        const QString group
            = apiVersion.contains(u'/') ? apiVersion.section(u'/', 0, 0) : u"core"_s;
        const QString schema = u"%1/%2/%3_%4.json"_s.arg(
            schemas, group, kind.toLower(), apiVersion.section(u'/', -1));
        QCOMPARE(test::schemaFindings(object, schema).join(u'\n'), QString());
        QVERIFY(kind != u"Secret");
        kinds.insert(kind);
    }
    const QSet<QString> expected {u"Namespace"_s,
        u"GitRepository"_s,
        u"HelmRepository"_s,
        u"OCIRepository"_s,
        u"HelmRelease"_s,
        u"Kustomization"_s,
        u"ConfigMap"_s,
        u"IPAddressPool"_s,
        u"L2Advertisement"_s,
        u"ClusterIssuer"_s,
        u"Deployment"_s,
        u"PersistentVolumeClaim"_s,
        u"Service"_s,
        u"Ingress"_s,
        u"Certificate"_s,
        u"Provider"_s,
        u"Alert"_s,
        u"ImageRepository"_s,
        u"ImagePolicy"_s,
        u"ImageUpdateAutomation"_s};
    QCOMPARE(kinds, expected);
}

void TestGenerateFlux::passesTheChartsSchemas()
{
    CASTELLO_NEED_SHARED(schemas, "gitops/chart-values-schemas");
    const QList<GeneratedFile> files = filesOf(fullCastle());
    for (const QString &chart :
        {u"cert-manager-1.21.1"_s, u"metallb-0.16.1"_s, u"traefik-41.3.0"_s}) {
        const QString name = chart.section(u'-', 0, -2);
        const YamlValue release = objectOf(files, u"HelmRelease", name);
        const YamlValue *values = release.find(u"spec", u"values");
        QVERIFY(values);
        QStringList findings = test::schemaFindings(*values, u"%1/%2.json"_s.arg(schemas, chart));
        // Helm checks after it has added the chart's own values, which fill in what is required.
        findings.removeIf([](const QString &finding) { return finding.contains(u"Required"_s); });
        QCOMPARE(findings.join(u'\n'), QString());
    }
}

void TestGenerateFlux::kustomizeBuildsIt_data()
{
    QTest::addColumn<Castle>("castle");
    QTest::newRow("the sample") << CastleBuilder().castle();
    QTest::newRow("all components") << fullCastle();
    QTest::newRow("no component") << CastleBuilder().withoutLonghorn().castle();
}

void TestGenerateFlux::kustomizeBuildsIt()
{
    const QString kustomize = QStandardPaths::findExecutable(u"kustomize"_s);
    if (kustomize.isEmpty()) {
        QSKIP("needs kustomize");
    }
    QFETCH(Castle, castle);
    const FluxOptions options {"apiVersion: v1\nkind: Namespace\nmetadata:\n  name: flux-system\n"};
    QTemporaryDir folder;
    QVERIFY(folder.isValid());
    const QList<GeneratedFile> files = filesOf(castle, options);
    test::writeTree(folder.path(), files);
    int built = 0;
    for (const GeneratedFile &file : files) {
        if (!file.path.endsWith(u"/kustomization.yaml"_s)) {
            continue;
        }
        QProcess build;
        build.start(kustomize, {u"build"_s, folder.filePath(file.path.section(u'/', 0, -2))});
        QVERIFY(build.waitForFinished(30000));
        QVERIFY2(build.exitCode() == 0, build.readAllStandardError().constData());
        ++built;
    }
    QVERIFY(built >= 3);
}

void TestGenerateFlux::dependsOnlyOnWhatExists()
{
    const QList<GeneratedFile> files = filesOf(fullCastle());
    QSet<QString> names;
    for (const FluxPart &part : fluxParts(fullCastle()).value_or(QList<FluxPart>())) {
        for (const QString &name : part.after) {
            QVERIFY2(names.contains(name), qPrintable(name)); // also: no cycle
        }
        names.insert(part.name);
    }
    QSet<QString> folders;
    for (const GeneratedFile &file : files) {
        folders.insert(u"./"_s + file.path.section(u'/', 0, -2));
    }
    for (const YamlValue &object : objectsOf(files)) {
        if (object.find(u"kind")->text() != u"Kustomization"
            || object.find(u"spec", u"sourceRef", u"name")->text() != u"flux-system") {
            continue;
        }
        for (const QString &name : dependenciesOf(object)) {
            QVERIFY2(names.contains(name), qPrintable(name));
        }
        names.insert(object.find(u"metadata", u"name")->text());
        QVERIFY(folders.contains(object.find(u"spec", u"path")->text()));
    }
    QCOMPARE(names.size(), 18);
    QCOMPARE(dependenciesOf(objectOf(files, u"Kustomization", u"apps")),
        (QStringList {u"infra-longhorn"_s, u"infra-traefik"_s}));
    QCOMPARE(dependenciesOf(objectOf(files, u"Kustomization", u"chart-agenda")),
        (QStringList {u"chart-notes"_s, u"infra-cert-manager-config"_s}));
}

void TestGenerateFlux::appsWaitForTheirWayInOnly()
{
    const QList<GeneratedFile> files = filesOf(fullCastle());
    QCOMPARE(dependenciesOf(objectOf(files, u"Kustomization", u"app-blog")),
        (QStringList {u"infra-traefik"_s, u"infra-cert-manager"_s}));
    QCOMPARE(dependenciesOf(objectOf(files, u"Kustomization", u"app-cache")), QStringList());
}

void TestGenerateFlux::appsHaveAWebAddressWhenWanted()
{
    const QList<GeneratedFile> files = filesOf(fullCastle());
    const YamlValue ingress = objectOf(files, u"Ingress", u"blog");
    QCOMPARE(
        ingress.find(u"spec", u"tls")->items().first().find(u"secretName")->text(), u"blog-tls"_s);
    QVERIFY(objectOf(files, u"Ingress", u"cache").isNull());
    Castle plain = CastleBuilder().castle();
    plain.apps = fullCastle().apps;
    QVERIFY(!objectOf(filesOf(plain), u"Ingress", u"blog").find(u"spec", u"tls"));
}

void TestGenerateFlux::givesTraefikItsAddressFirst()
{
    const QList<GeneratedFile> files = filesOf(fullCastle());
    QCOMPARE(dependenciesOf(objectOf(files, u"Kustomization", u"infra-traefik")),
        (QStringList {u"infra-metallb-config"_s, u"infra-gateway-api"_s}));
    const YamlValue release = objectOf(files, u"HelmRelease", u"traefik");
    QCOMPARE(
        release.find(u"spec", u"values", u"service", u"annotations", u"metallb.io/loadBalancerIPs")
            ->text(),
        u"192.168.1.240"_s);
}

void TestGenerateFlux::givesPodsIpv6WhenWanted()
{
    Castle castle = ciliumCastle();
    const auto hasIpv6 = [&castle] {
        const YamlValue release = objectOf(filesOf(castle), u"HelmRelease", u"cilium");
        return findYamlValue(release, {u"spec"_s, u"values"_s, u"ipv6"_s, u"enabled"_s}) != nullptr;
    };
    QVERIFY(!hasIpv6());
    castle.cluster.dualStack = true;
    QVERIFY(hasIpv6());
}

void TestGenerateFlux::rootDoesNotWaitForItself()
{
    const QList<GeneratedFile> files = filesOf(fullCastle());
    QVERIFY(!objectOf(files, u"Kustomization", u"flux-system").find(u"spec", u"wait"));
    QVERIFY(objectOf(files, u"Kustomization", u"infra-longhorn").find(u"spec", u"wait")->toBool());
}

void TestGenerateFlux::limitsReplicasToMachines_data()
{
    QTest::addColumn<Castle>("castle");
    QTest::addColumn<QString>("replicas");
    QTest::newRow("as many as wanted") << CastleBuilder().workers(5).castle() << u"3"_s;
    QTest::newRow("no more than workers") << CastleBuilder().workers(2).castle() << u"2"_s;
    QTest::newRow("control planes alone")
        << CastleBuilder().controlPlanes(1).workers(0).castle() << u"1"_s;
}

void TestGenerateFlux::limitsReplicasToMachines()
{
    QFETCH(Castle, castle);
    const YamlValue release = objectOf(filesOf(castle), u"HelmRelease", u"longhorn");
    const YamlValue *values = release.find(u"spec", u"values");
    QVERIFY(values);
    QTEST(values->find(u"persistence", u"defaultClassReplicaCount")->text(), "replicas");
    QTEST(values->find(u"defaultSettings", u"defaultReplicaCount")->text(), "replicas");
    QCOMPARE(values->find(u"defaultSettings", u"defaultDataPath")->text(), u"/var/mnt/longhorn"_s);
}

void TestGenerateFlux::givesLonghornItsBackupTarget()
{
    Castle castle = CastleBuilder().castle();
    castle.components.backups = Backups {
        .target = u"s3://castles@garage/tazlab/"_s, .schedule = u"5 4 * * 0"_s, .retain = 3};
    const auto text = [&castle](QStringView kind, QStringView name, const QString &path) {
        const YamlValue object = objectOf(filesOf(castle), kind, name);
        const YamlValue *value = findYamlValue(object, path.split(u'.'));
        return value ? value->text() : QString();
    };
    const QString store = u"spec.values.defaultBackupStore.backupTarget"_s;
    QCOMPARE(text(u"HelmRelease", u"longhorn", store), castle.components.backups->target);
    QVERIFY(!text(u"HelmRelease", u"longhorn", store + u"CredentialSecret"_s).isEmpty());
    QCOMPARE(text(u"RecurringJob", kBackupJob.toString(), u"spec.cron"_s), u"5 4 * * 0"_s);
    QCOMPARE(text(u"RecurringJob", kBackupJob.toString(), u"spec.retain"_s), u"3"_s);
    QCOMPARE(text(u"RecurringJob", kBackupJob.toString(), u"spec.labels.castello-castle"_s),
        castleIdOrRehearsalId(castle).toString(QUuid::WithoutBraces));
    QCOMPARE(text(u"VolumeSnapshotClass", u"longhorn", u"driver"_s), u"driver.longhorn.io"_s);

    castle.components.backups
        = Backups {.target = u"nfs://nas.lan:/castle"_s, .hasSnapshotController = false};
    QCOMPARE(text(u"HelmRelease", u"longhorn", store + u"CredentialSecret"_s), QString());
    QCOMPARE(text(u"VolumeSnapshotClass", u"longhorn", u"driver"_s), QString());
}

void TestGenerateFlux::decryptsOnlyWithARecipient()
{
    const auto hasRules = [](const QList<GeneratedFile> &files) {
        return std::ranges::contains(files, u".sops.yaml"_s, &GeneratedFile::path);
    };
    const auto with = filesOf(fullCastle());
    QVERIFY(hasRules(with));
    QCOMPARE(objectOf(with, u"Kustomization", u"apps")
                 .find(u"spec", u"decryption", u"secretRef", u"name")
                 ->text(),
        u"sops-age"_s);
    const auto without = filesOf(CastleBuilder().castle());
    QVERIFY(!hasRules(without));
    QVERIFY(!objectOf(without, u"Kustomization", u"apps").find(u"spec", u"decryption"));
}

void TestGenerateFlux::listsFluxItselfWhenGiven()
{
    const auto files = filesOf(CastleBuilder().castle(), {.components = "kind: Namespace\n"});
    const auto find = [&](const QString &path) {
        return std::ranges::find(files, path, &GeneratedFile::path)->content;
    };
    QCOMPARE(find(u"clusters/tazlab/flux-system/gotk-components.yaml"_s), "kind: Namespace\n");
    QVERIFY(find(u"clusters/tazlab/flux-system/kustomization.yaml"_s)
            .contains("- gotk-components.yaml\n"));
    // Also without it: a tree that does not list it would have Flux prune itself.
    QVERIFY(std::ranges::any_of(filesOf(CastleBuilder().castle()), [](const GeneratedFile &file) {
        return file.content.contains("- gotk-components.yaml\n");
    }));
}

void TestGenerateFlux::marksImagesToFollow()
{
    Castle castle = ciliumCastle();
    const auto lineOf = [&castle] {
        for (const GeneratedFile &file : filesOf(castle)) {
            const qsizetype line = file.content.indexOf("image: ");
            if (file.path.endsWith(u"blog/blog.yaml"_s) && line >= 0) {
                return file.content.sliced(line, file.content.indexOf('\n', line) - line);
            }
        }
        return QByteArray();
    };
    const QByteArray marker = " # {\"$imagepolicy\": \"flux-system:blog\"}";
    QCOMPARE(lineOf(), "image: docker.io/nginxinc/nginx-unprivileged:1.29-alpine" + marker);
    castle.apps[u"blog"_s].image = u"localhost:5000/blog:main-1a2b3c-1769600000"_s;
    QCOMPARE(lineOf(), "image: localhost:5000/blog:main-1a2b3c-1769600000" + marker);
    QCOMPARE(imageName(castle.apps[u"blog"_s].image), u"localhost:5000/blog"_s);
    castle.apps[u"blog"_s].follow.clear();
    QCOMPARE(lineOf(), "image: localhost:5000/blog:main-1a2b3c-1769600000");
}

void TestGenerateFlux::siteRepositoriesMakeSuchImages()
{
    QVERIFY(generateSites(fullCastle()).isEmpty());
    const Castle castle = ciliumCastle();
    const QList<GeneratedFile> files = generateSites(castle);
    QCOMPARE(files.size(), 3);
    QCOMPARE(test::goldenDifferences(u"generate/cilium/sites"_s, files).join(u'\n'), QString());
    // What the workflow tags is what the policy finds.
    const YamlValue policy = objectOf(filesOf(castle), u"ImagePolicy", u"blog");
    const QRegularExpression tag(policy.find(u"spec", u"filterTags", u"pattern")->text());
    QVERIFY(tag.match(u"main-1a2b3c4-1769600000"_s).hasMatch());
    QVERIFY(!tag.match(u"next-1a2b3c4-1769600000"_s).hasMatch());
    QVERIFY(files.first().content.contains("tag=main-${GITHUB_SHA::7}-$(date +%s)"));
}

/// So that the flux program can take over: its files by their names, and every field in them. Ours
/// have two more, which say how long to wait. Source: flux 2.9, pkg/bootstrap and `flux bootstrap
/// git`.
void TestGenerateFlux::hasWhatBootstrapWrites()
{
    const QString folder = u"clusters/tazlab/flux-system/"_s;
    const QList<GeneratedFile> files = filesOf(CastleBuilder().castle(), {"kind: Namespace\n"_ba});
    QStringList names;
    for (const GeneratedFile &file : files) {
        if (file.path.startsWith(folder)) {
            names << file.path.sliced(folder.size());
        }
    }
    names.sort();
    QCOMPARE(names,
        QStringList({u"gotk-components.yaml"_s, u"gotk-sync.yaml"_s, u"kustomization.yaml"_s}));

    struct Field
    {
        QStringView kind;
        QString path;
        QString value;
    };
    const QList<Field> table {
        {u"GitRepository", u"apiVersion"_s, u"source.toolkit.fluxcd.io/v1"_s},
        {u"GitRepository", u"metadata.namespace"_s, u"flux-system"_s},
        {u"GitRepository", u"spec.interval"_s, u"1m0s"_s},
        {u"GitRepository", u"spec.ref.branch"_s, u"main"_s},
        {u"GitRepository", u"spec.secretRef.name"_s, u"flux-system"_s},
        {u"GitRepository", u"spec.url"_s, u"ssh://git@github.com/tazlab/tazlab-k8s"_s},
        {u"Kustomization", u"apiVersion"_s, u"kustomize.toolkit.fluxcd.io/v1"_s},
        {u"Kustomization", u"metadata.namespace"_s, u"flux-system"_s},
        {u"Kustomization", u"spec.interval"_s, u"10m0s"_s},
        {u"Kustomization", u"spec.path"_s, u"./clusters/tazlab"_s},
        {u"Kustomization", u"spec.prune"_s, u"true"_s},
        {u"Kustomization", u"spec.sourceRef.kind"_s, u"GitRepository"_s},
        {u"Kustomization", u"spec.sourceRef.name"_s, u"flux-system"_s},
    };
    for (const Field &field : table) {
        const YamlValue object = objectOf(files, field.kind, u"flux-system");
        const YamlValue *value = findYamlValue(object, field.path.split(u'.'));
        QVERIFY2(value, qPrintable(field.path));
        QString text = value->text();
        if (field.path == u"spec.interval"_s) {
            text += u"0s"_s; // Go writes the same time so
        }
        QCOMPARE(text, field.value);
    }
}

void TestGenerateFlux::takesTheFolderHoweverItIsWritten()
{
    Castle castle = fullCastle();
    castle.gitops.workloads->path = u"clusters/home"_s;
    const auto files = generateFlux(castle);
    QVERIFY(files);
    for (const QString &same : {u"./clusters/home"_s, u"clusters/home/"_s, u"clusters//home"_s}) {
        castle.gitops.workloads->path = same;
        QCOMPARE(generateFlux(castle).value(), *files);
    }
}

void TestGenerateFlux::isEmptyWithoutFlux()
{
    Castle castle = CastleBuilder().castle();
    castle.versions.flux.clear();
    QVERIFY(generateFlux(castle)->isEmpty());
    castle = CastleBuilder().castle();
    castle.gitops.workloads.reset();
    QVERIFY(generateFlux(castle)->isEmpty());
}

void TestGenerateFlux::refuses_data()
{
    QTest::addColumn<Castle>("castle");
    QTest::addColumn<QString>("subject");
    Castle scp = CastleBuilder().castle();
    scp.gitops.workloads->remote = u"git@github.com:tazlab/tazlab-k8s"_s;
    QTest::newRow("a remote in scp's form") << scp << u"gitops.workloads.remote"_s;
    Castle unlocked = CastleBuilder().castle();
    unlocked.versions.longhorn.clear();
    QTest::newRow("Longhorn without a version") << unlocked << u"versions.longhorn"_s;
}

void TestGenerateFlux::refuses()
{
    QFETCH(Castle, castle);
    QFETCH(QString, subject);
    const auto files = generateFlux(castle);
    QVERIFY(!files);
    QCOMPARE(files.error().code, ErrorCode::InvalidInput);
    QVERIFY(files.error().message.contains(subject));
}

QTEST_GUILESS_MAIN(TestGenerateFlux)

} // namespace tst_generateflux

#include "tst_generateflux.moc"
