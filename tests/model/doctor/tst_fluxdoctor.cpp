// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/doctor/fluxdoctor.h"
#include "model/doctor/fluxunits.h"
#include "model/generate/flux/generateflux.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_fluxdoctor {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

using Files = QMap<QString, QByteArray>;

/// Of the folder of its name; `more`: further members of its spec.
QByteArray part(const QByteArray &name, const QByteArray &more = {})
{
    return "---\napiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: "
        + name + ", namespace: flux-system}\nspec: {path: ./" + name
        + ", sourceRef: {kind: GitRepository, name: flux-system}, " + more + "}\n";
}

QByteArray after(const QByteArray &name)
{
    return "dependsOn: [{name: " + name + "}], ";
}

QByteArray release(const QByteArray &chart, const QByteArray &more = {})
{
    return "---\napiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: "
        + chart + ", namespace: x}\nspec: {chart: {spec: {chart: " + chart + "}}, " + more + "}\n";
}

QByteArray object(const QByteArray &apiVersion, const QByteArray &kind, const QByteArray &more = {})
{
    return "---\n{apiVersion: " + apiVersion + ", kind: " + kind + ", metadata: {name: one}, "
        + more + "}\n";
}

/// With the folders a, b and c, as far as they are given.
Files repository(const QByteArray &parts, const QByteArrayList &folders)
{
    Files files {{u"cluster/sync.yaml"_s, part("cluster", "decryption: {}")},
        {u"cluster/parts.yaml"_s, parts}};
    for (qsizetype i = 0; i < folders.size(); ++i) {
        files.insert(QChar(char16_t(u'a' + i)) + u"/all.yaml"_s, folders.at(i));
    }
    return files;
}

/// `error flux-cycle b`, one after the other.
QString findingsOf(const Files &files, const QString &folder = u"cluster"_s)
{
    QStringList all;
    for (const FluxFinding &finding : examineFlux(files, folder).findings) {
        const Diagnostic &told = finding.diagnostic;
        all.append(u"%1 %2 %3"_s.arg(
            u"error warning hint"_s.section(u' ', int(told.severity), int(told.severity)),
            told.rule,
            told.subject));
    }
    return all.join(u"; ");
}

const QByteArray kWaits = "wait: true, ";
const QByteArray kMap = object("v1", "ConfigMap");
const QByteArray kIssuer = object("cert-manager.io/v1", "ClusterIssuer");
const QByteArray kPods = object("apps/v1", "Deployment");
const QByteArray kClaim = object("v1", "PersistentVolumeClaim");

} // namespace

class TestFluxDoctor : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void finds_data()
    {
        QTest::addColumn<Files>("files");
        QTest::addColumn<QString>("expected");
        const auto row = [](const char *name,
                             const QByteArray &parts,
                             const QByteArrayList &folders,
                             const char *expected) {
            QTest::newRow(name) << repository(parts, folders) << QString::fromLatin1(expected);
        };
        const QByteArray manager = release("cert-manager");
        row("all in order", part("a", kWaits) + part("b", after("a")), {manager, kIssuer}, "");
        row("two that wait for each other",
            part("a", after("b")) + part("b", after("a")),
            {kMap, kMap},
            "error flux-cycle b");
        row("one that waits for itself", part("a", after("a")), {kMap}, "error flux-cycle a");
        row("a child that waits for its waiting parent",
            part("a", kWaits),
            {part("b", after("a")), kMap},
            "error flux-cycle b");
        row("and for one that does not wait", part("a"), {part("b", after("a")), kMap}, "");
        row("releases in a cycle",
            part("a"),
            {release("x", after("y")) + release("y", after("x"))},
            "error flux-cycle a");
        row("a dependency that is gone", part("a", after("z")), {kMap}, "error flux-dependency a");
        row("a folder that is gone", part("a"), {}, "error flux-path a");
        row("no YAML", part("a"), {"a: [\n"}, "error flux-yaml a");
        row("a resource beside its chart",
            part("a"),
            {manager + kIssuer},
            "error flux-definition-order a");
        row("a resource that does not wait",
            part("a", kWaits) + part("b"),
            {manager, kIssuer},
            "warning flux-definition-order b");
        row("a webhook that is not waited for",
            part("a") + part("b", after("a")),
            {manager, kIssuer},
            "warning flux-webhook-race b");
        row("a health check of the release",
            part("a", "healthChecks: [{kind: HelmRelease, name: cert-manager}]")
                + part("b", after("a")),
            {manager, kIssuer},
            "");
        const QByteArray definition = object("apiextensions.k8s.io/v1",
            "CustomResourceDefinition",
            "spec: {group: cert-manager.io}");
        row("a definition beside its resource", part("a"), {kIssuer + definition}, "");
        row("a definition elsewhere",
            part("a") + part("b"),
            {definition, kIssuer},
            "warning flux-definition-order b");
        const QByteArray storage = release("longhorn");
        const QByteArray inTurn = part("a", kWaits) + part("b", kWaits + after("a"));
        row("pods that wait for storage in vain",
            inTurn,
            {storage, kPods},
            "hint flux-needless-wait b");
        row("pods with a claim", inTurn, {storage, kPods + kClaim}, "");
        row("a claim further on", inTurn + part("c", after("b")), {storage, kPods, kClaim}, "");
        row("a chart, which may have one", inTurn, {storage, release("x")}, "");
        row("waiting for what is not known",
            part("a") + part("b", after("a")),
            {release("x"), kPods},
            "");
        const QByteArray secret = object("v1", "Secret", "sops: {}");
        row("an encrypted file", part("a"), {secret}, "error flux-decryption a");
        row("with its key", part("a", "decryption: {provider: sops}"), {secret}, "");
        row("with a key for all", part("a"), {secret + "# --sops-age-secret=sops-age\n"}, "");
    }

    void finds()
    {
        QFETCH(const Files, files);
        QTEST(findingsOf(files), "expected");
    }

    void namesFileAndLine()
    {
        Files files = repository(part("a"), {kMap});
        files.insert(u"a/kustomization.yaml"_s,
            "resources:\n- all.yaml\n- gone.yaml\n- https://example.org/a.yaml\n");
        const FluxExamination found = examineFlux(files, u"cluster"_s);
        QCOMPARE(found.findings.size(), 1);
        QCOMPARE(found.findings.first().file, u"a/kustomization.yaml"_s);
        QCOMPARE(found.findings.first().diagnostic.position.line, 3);
        QCOMPARE(found.unread, QStringList {u"a"_s});
    }

    /// The repository had the key at its own Flux, and Castello's has it not.
    void countsOnlyTheFluxThatRuns()
    {
        Files files = repository(part("a"), {object("v1", "Secret", "sops: {}")});
        files.insert(u"old/instance.yaml"_s, "args: [--sops-age-secret=sops-age]\n");
        files.insert(u"cluster/flux-system/kustomization.yaml"_s, "resources: []\n");
        QCOMPARE(findingsOf(files), u"error flux-decryption a"_s);
    }

    void tellsWhatACutSaves()
    {
        const auto with = [](const QByteArray &dependency) {
            return examineFlux(
                repository(part("a", kWaits) + part("b", dependency), {release("longhorn"), kPods}),
                u"cluster"_s);
        };
        const FluxForecast waiting = with(after("a")).forecasts.value(0);
        QCOMPARE(waiting.name, u"b"_s);
        QCOMPARE(waiting.path, QStringList {u"a"_s});
        const auto saved = waiting.time - with({}).forecasts.value(0).time;
        QVERIFY(saved > 150s);
        QVERIFY(with(after("a"))
                .findings.first()
                .diagnostic.detail.contains(u" %1 s "_s.arg(saved.count())));
    }

    void followsArtifacts()
    {
        const QByteArray generator = object("source.extensions.fluxcd.io/v1beta1",
            "ArtifactGenerator",
            "spec: {sources: [{alias: r}], artifacts: [{name: flux-system, copy: [{from: "
            "'@r/b/**', to: '@artifact/a/'}]}]}");
        const Files files = repository(
            generator + part("a").replace("GitRepository", "ExternalArtifact"), {kMap, "a: [\n"});
        QCOMPARE(examineFlux(files, u"cluster"_s).findings.value(0).file, u"b/all.yaml"_s);
    }

    void findsWhereClustersStart()
    {
        QCOMPARE(clusterFolders(repository(part("a"), {kMap})), QStringList {u"cluster"_s});
        const Files byOperator {{u"clusters/one/ks.yml"_s, part("a")},
            {u"clusters/two/ks.yml"_s, part("a")},
            {u"apps/web/blog/ks.yml"_s, part("b")}};
        QCOMPARE(clusterFolders(byOperator), (QStringList {u"clusters/one"_s, u"clusters/two"_s}));
        QCOMPARE(clusterFolders({{u"a.yaml"_s, kMap}}), QStringList());
    }

    void findsNothingInOurs()
    {
        const Castle castle = test::CastleBuilder().allComponents().extras().castle();
        Files files;
        const QList<GeneratedFile> generated = generateFlux(castle, {"# Flux\n"}).value();
        for (const GeneratedFile &file : generated) {
            files.insert(file.path, file.content);
        }
        QCOMPARE(clusterFolders(files), QStringList {clusterFolder(castle)});
        QCOMPARE(findingsOf(files, clusterFolder(castle)), QString());
        QCOMPARE(examineFlux(files, clusterFolder(castle)).unread, QStringList());
    }
};

QTEST_GUILESS_MAIN(TestFluxDoctor)

} // namespace tst_fluxdoctor

#include "tst_fluxdoctor.moc"
