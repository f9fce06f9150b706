// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The API server of Kubernetes and Flux's own controllers, without any machine: they read what we
// generate from a repository that we filled, with the keys that we planted, and answer our client.
#include "backends/async/deadline.h"
#include "backends/engine/core/site.h"
#include "backends/engine/flux/fluxcomparison.h"
#include "backends/engine/flux/fluxrequests.h"
#include "backends/engine/flux/fluxstate.h"
#include "backends/engine/secrets/fluxkeys.h"
#include "backends/git/gitupdate.h"
#include "backends/git/knownhosts.h"
#include "backends/secrets/age/agekeys.h"
#include "backends/secrets/pki/pki.h"
#include "model/generate/flux/generateflux.h"
#include "model/yaml/yamljson.h"
#include "tests/support/await.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/gitserver.h"
#include "tests/support/memorykeystore.h"
#include "tests/support/shared.h"
#include "tests/support/timeouts.h"

#include <algorithm>

namespace tst_realflux {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestRealFlux : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase();
    void bringsAboutWhatWeGenerate();

private:
    /// Starts one of the programs; what it says is shown when the test fails.
    void start(const QString &program, const QStringList &arguments);
    void startApi();
    void startFlux();
    [[nodiscard]] QString path(const QString &relative) const
    {
        return m_folder.filePath(relative);
    }
    [[nodiscard]] CertificateAndKey issue(const CertificateProfile &profile) const;
    void apply(const QJsonObject &object);
    [[nodiscard]] QByteArray lastWords() const;

    QTemporaryDir m_folder;
    std::vector<std::unique_ptr<QProcess>> m_programs;
    CertificateAndKey m_authority;
    std::optional<KubernetesClient> m_kubernetes;
    GitServer m_git;
};

namespace {

const QStringList kPrograms {
    u"etcd"_s, u"kube-apiserver"_s, u"source-controller"_s, u"kustomize-controller"_s};

QString local(quint16 port)
{
    return u"127.0.0.1:%1"_s.arg(port);
}

} // namespace

CertificateAndKey TestRealFlux::issue(const CertificateProfile &profile) const
{
    CertificateProfile dated = profile;
    dated.notBefore = QDateTime::currentDateTimeUtc().addSecs(-60);
    return issueCertificate(dated, m_authority).value();
}

void TestRealFlux::start(const QString &program, const QStringList &arguments)
{
    auto process = std::make_unique<QProcess>();
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"KUBECONFIG"_s, path(u"kubeconfig"_s));
    environment.insert(u"RUNTIME_NAMESPACE"_s, u"flux-system"_s);
    process->setProcessEnvironment(environment);
    process->setProcessChannelMode(QProcess::MergedChannels);
    process->setStandardOutputFile(path(program + u".log"_s));
    process->start(program, arguments);
    QVERIFY(process->waitForStarted());
    m_programs.push_back(std::move(process));
}

QByteArray TestRealFlux::lastWords() const
{
    QByteArray words;
    for (const QString &program : kPrograms) {
        QFile log(path(program + u".log"_s));
        if (log.open(QIODevice::ReadOnly)) {
            words += "--- " + program.toUtf8() + '\n' + log.readAll().right(2000) + '\n';
        }
    }
    return words;
}

void TestRealFlux::startApi()
{
    const quint16 etcd = freePort();
    const QString store = u"http://"_s + local(etcd);
    const QString peers = u"http://"_s + local(freePort());
    start(kPrograms.at(0),
        {u"--data-dir"_s,
            path(u"etcd"_s),
            u"--listen-client-urls"_s,
            store,
            u"--advertise-client-urls"_s,
            store,
            u"--listen-peer-urls"_s,
            peers,
            u"--initial-advertise-peer-urls"_s,
            peers,
            u"--initial-cluster"_s,
            u"default="_s + peers});

    CertificateProfile authority;
    authority.commonName = u"kubernetes"_s;
    authority.notBefore = QDateTime::currentDateTimeUtc().addSecs(-60);
    m_authority = createAuthority(authority).value();
    const CertificateAndKey server
        = issue({.addresses = {parsed<IpAddress>(u"127.0.0.1"_s)}, .isServer = true});
    const CertificateAndKey admin = issue(
        {.organizations = {u"system:masters"_s}, .commonName = u"admin"_s, .isClient = true});
    const auto keep = [this](const QString &name, const CertificateAndKey &pair) {
        QVERIFY(writeFile(path(name + u".crt"_s), pair.certificate));
        QVERIFY(writeFile(path(name + u".key"_s), pair.key.reveal().toByteArray()));
    };
    keep(u"authority"_s, m_authority);
    keep(u"server"_s, server);
    const quint16 port = freePort();
    start(kPrograms.at(1),
        {u"--etcd-servers="_s + store,
            u"--bind-address=127.0.0.1"_s,
            u"--advertise-address=127.0.0.1"_s,
            u"--secure-port=%1"_s.arg(port),
            u"--client-ca-file="_s + path(u"authority.crt"_s),
            u"--tls-cert-file="_s + path(u"server.crt"_s),
            u"--tls-private-key-file="_s + path(u"server.key"_s),
            u"--service-account-issuer=https://kubernetes"_s,
            u"--service-account-key-file="_s + path(u"server.key"_s),
            u"--service-account-signing-key-file="_s + path(u"server.key"_s),
            u"--service-cluster-ip-range=10.96.0.0/16"_s,
            u"--authorization-mode=RBAC"_s,
            u"--disable-admission-plugins=ServiceAccount"_s});
    const QUrl url(u"https://"_s + local(port));
    m_kubernetes = KubernetesClient::create(
        {url, m_authority.certificate, admin}, std::make_shared<const DirectAddressMap>())
                       .value();
    const auto base64 = [](QByteArrayView text) { return text.toByteArray().toBase64(); };
    QVERIFY(writeFile(path(u"kubeconfig"_s),
        "apiVersion: v1\nkind: Config\ncurrent-context: a\n"
        "contexts: [{name: a, context: {cluster: a, user: a}}]\n"
        "clusters: [{name: a, cluster: {server: \""
            + url.toEncoded() + "\", certificate-authority-data: " + base64(m_authority.certificate)
            + "}}]\nusers: [{name: a, user: " + "{client-certificate-data: "
            + base64(admin.certificate) + ", client-key-data: " + base64(admin.key.reveal())
            + "}}]\n"));
    QTRY_VERIFY_WITH_TIMEOUT(await(m_kubernetes->readyz({})).has_value(), 120'000);
}

void TestRealFlux::startFlux()
{
    const QString files = local(freePort());
    const QStringList common {u"--watch-all-namespaces"_s,
        u"--events-addr="_s,
        u"--metrics-addr=127.0.0.1:0"_s,
        u"--log-level=info"_s,
        u"--enable-leader-election=false"_s};
    start(kPrograms.at(2),
        common
            + QStringList {u"--health-addr="_s + local(freePort()),
                u"--storage-path="_s + path(u"artifacts"_s),
                u"--storage-addr="_s + files,
                u"--storage-adv-addr="_s + files});
    start(kPrograms.at(3), common + QStringList {u"--health-addr="_s + local(freePort())});
}

void TestRealFlux::initTestCase()
{
    for (const QString &program : kPrograms) {
        if (QStandardPaths::findExecutable(program).isEmpty()) {
            QSKIP("needs Kubernetes' API server and Flux, which ./dev conformance builds");
        }
    }
    if (GitServer::program().isEmpty()) {
        QSKIP("there is no sshd");
    }
    QVERIFY(QDir().mkpath(path(u"artifacts"_s)));
    m_git.start();
    startApi();
}

void TestRealFlux::cleanupTestCase()
{
    for (const auto &program : m_programs) {
        program->terminate();
    }
    for (const auto &program : m_programs) {
        if (!program->waitForFinished(20'000)) {
            program->kill();
            program->waitForFinished();
        }
    }
}

void TestRealFlux::apply(const QJsonObject &object)
{
    const auto applied = await(m_kubernetes->objects().apply(object, u"kubectl"_s, {}));
    QVERIFY2(applied, applied ? "" : qPrintable(applied.error().toString()));
}

void TestRealFlux::bringsAboutWhatWeGenerate()
{
    CASTELLO_NEED_SHARED(manifest, "gitops/flux-install/install-v2.9.4.yaml");
    const AgeIdentity identity = AgeIdentity::create().value();
    const auto site = std::make_shared<Site>();
    site->castle = CastleBuilder().allComponents().castle();
    site->castle.gitops.workloads->remote = m_git.url();
    site->operators = site->castle.secrets.operators = {identity.recipient().toString()};
    site->castle.secrets.cluster.clear();
    for (const QString &chart : chartsOf(site->castle).keys()) { // nothing asks the internet
        site->castle.sources.charts.insert(chart, u"https://"_s + local(freePort()));
    }
    site->castleId = QUuid::createUuid();
    site->clock = std::make_shared<SystemClock>();
    const auto keys = std::make_shared<MemoryKeyStore>();
    keys->entries.insert(kOperatorIdentityName, identity.toText());
    site->keys = keys;
    site->knownHosts = [](const QString &url) { return knownHostLines(url); };
    site->filesFolder = path(u"castle"_s);
    site->workloads = GitCopy {path(u"copy"_s), {m_git.url(), u"main"_s, {}}};

    // Flux's own objects are applied below, as far as they are needed.
    const auto files = generateFlux(
        site->castle, {"{apiVersion: v1, kind: Namespace, metadata: {name: flux-system}}\n"});
    QVERIFY(files);
    const auto update
        = await(prepareUpdate(*site->workloads, {site->castleId, site->castle.name, *files}, {}));
    QVERIFY(update && await(pushBranch(*site->workloads, update->after, {})));

    QFile release(manifest);
    QVERIFY(release.open(QIODevice::ReadOnly));
    const KubernetesObjects objects = m_kubernetes->objects();
    apply({{u"apiVersion"_s, u"v1"_s},
        {u"kind"_s, u"Namespace"_s},
        {u"metadata"_s, QJsonObject {{u"name"_s, u"flux-system"_s}}}});
    const QList<QJsonObject> released = objectsIn(release.readAll()).value();
    for (const QJsonObject &object : released) {
        if (refOf(object).kind == "CustomResourceDefinition"_L1) {
            apply(object);
            QTRY_VERIFY(hasCondition(
                await(objects.read(refOf(object), {})).value().value(), u"Established"_s));
        }
    }
    startFlux();

    const auto planted = await(ensureFluxKeys(site, {}, {}));
    QVERIFY2(planted, planted ? "" : qPrintable(planted.error().toString()));
    QVERIFY(m_git.allow(planted->deployKey)); // what a person does at the repository's server
    for (const QJsonObject &secret : planted->secrets) {
        apply(secret);
    }
    for (const YamlValue &object : fluxSyncObjects(site->castle)) {
        apply(toJson(object).toObject());
    }
    const Deadline deadline(3min, {});
    const auto revision = await(steps::awaitPart(
        std::make_shared<Cluster>(site),
        objects,
        u"flux-system"_s,
        [](const QString &) { },
        deadline.token()));
    QVERIFY2(revision && revision->endsWith(update->after),
        revision ? qPrintable(*revision) : lastWords().constData());

    // Each part is there, and Flux has begun with those that need no other one.
    const auto parts = fluxParts(site->castle);
    QVERIFY(parts && parts->size() > 5);
    for (const FluxPart &part : *parts) {
        const auto found = await(objects.read(fluxKustomization(part.name), {}));
        QVERIFY2(found && *found, qPrintable(part.name));
    }
    const KubernetesRef metallb {
        u"helm.toolkit.fluxcd.io/v2"_s, u"HelmRelease"_s, u"metallb-system"_s, u"metallb"_s};
    QTRY_VERIFY2_WITH_TIMEOUT(
        await(objects.read(metallb, {})).value().has_value(), lastWords().constData(), 60'000);

    const auto compare = [&] {
        return await(compareWithGit(site, objects, {u"flux-system"_s, u"infra-metallb"_s}, {}));
    };
    const auto same = compare();
    QVERIFY2(same, same ? "" : qPrintable(same.error().toString()));
    for (const ObservedKustomization &part : *same) {
        QVERIFY2(part.isReady, qPrintable(part.name + u": "_s + part.message));
    }
    apply({{u"apiVersion"_s, metallb.apiVersion},
        {u"kind"_s, metallb.kind},
        {u"metadata"_s, QJsonObject {{u"name"_s, metallb.name}, {u"namespace"_s, metallb.space}}},
        {u"spec"_s, QJsonObject {{u"interval"_s, u"77m"_s}}}});
    QVERIFY(compare()->last().message.contains(u"spec.interval is 77m in the cluster and "_s));
}

QTEST_GUILESS_MAIN(TestRealFlux)

} // namespace tst_realflux

#include "tst_realflux.moc"
