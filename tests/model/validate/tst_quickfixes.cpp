// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "tests/support/sample.h"

#include <QTest>

namespace tst_quickfixes {

using namespace castello;
using namespace Qt::StringLiterals;

class TestQuickFixes : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void settleWhatTheyAreFor_data();
    void settleWhatTheyAreFor();
    void keepWhatWasMeant();
};

namespace {

QStringList rulesOf(const CastleDocument &document)
{
    QStringList rules;
    for (const Diagnostic &finding : document.diagnostics()) {
        rules.append(finding.rule);
    }
    return rules;
}

} // namespace

void TestQuickFixes::settleWhatTheyAreFor_data()
{
    QTest::addColumn<QString>("rule");
    QTest::addColumn<QString>("changes");
    const auto row = [](const QString &rule, const QString &changes) {
        QTest::newRow(qPrintable(rule + u": "_s + changes)) << rule << changes;
    };
    row(u"control-plane-missing"_s, u"groups.controlplane.count = 0"_s);
    row(u"control-plane-missing"_s, u"groups = {}\ncomponents = {}"_s);
    row(u"control-planes-even"_s, u"groups.controlplane.count = 2"_s);
    row(u"hosts-missing"_s, u"groups.worker.hosts = []"_s);
    row(u"hosts-missing"_s,
        u"groups.worker.hosts = []\ngroups.controlplane.hosts = []\nproviders = {}"_s);
    row(u"addresses-missing"_s, u"groups.worker.addresses = {}"_s);
    row(u"endpoint-missing"_s, u"cluster.endpoint = {}"_s);
    row(u"endpoint-missing"_s, u"cluster.endpoint = {}\ngroups.controlplane.count = 1"_s);
    row(u"endpoint-outside"_s, u"cluster.endpoint = {vip: 10.0.0.1}"_s);
    row(u"endpoint-address"_s, u"cluster.endpoint = {address: 192.168.1.151}"_s);
    row(u"bridge-missing"_s, u"providers.home.bridges = {}"_s);
    row(u"longhorn-replicas"_s, u"components.longhorn.replicas = 9"_s);
    row(u"longhorn-disk-missing"_s, u"groups.worker.dataDisks = {}"_s);
    row(u"addresses-too-few"_s, u"groups.worker.addresses.lan = 192.168.1.155"_s);
    row(u"address-duplicate"_s, u"groups.worker.addresses.lan = 192.168.1.151-192.168.1.159"_s);
    row(u"address-duplicate"_s, u"providers.home.url = https://192.168.1.156:8006"_s);
    row(u"address-duplicate"_s, u"providers.home.url = https://192.168.1.170:8006"_s);
    row(u"address-duplicate"_s, u"cluster.endpoint = {vip: 192.168.1.10}"_s);
    row(u"address-outside"_s, u"groups.worker.addresses.lan = 10.0.0.1-10.0.0.9"_s);
    row(u"vmids-too-few"_s, u"groups.worker.vmids = 420-421"_s);
    row(u"vmids-overlap"_s, u"groups.worker.vmids = 410-499"_s);
    row(u"vmids-bounds"_s, u"groups.worker.vmids = 90-99"_s);
    row(u"version-missing"_s,
        u"versions = {talos: v1.13.9, contract: v1.13, kubernetes: v1.36.2}"_s);
    row(u"version-form"_s, u"versions.talos = 1.13.9"_s);
    row(u"contract-unsupported"_s, u"versions.contract = v1.8"_s);
    row(u"kube-proxy-missing"_s, u"cluster.kubeProxy = false"_s);
    row(u"label-refused"_s, u"groups.worker.labels = {node-role.kubernetes.io/worker: ''}"_s);
    row(u"control-planes-on-one-host"_s, u"providers.home.hosts = [pve, pve2]"_s);
    row(u"cpu-type"_s, u"groups.worker.cpuType = kvm64"_s);
    row(u"memory-small"_s, u"groups.controlplane.memory = 1GiB"_s);
    row(u"system-disk-small"_s, u"groups.worker.systemDisk = 9GiB"_s);
    row(u"data-disk-small"_s, u"groups.worker.dataDisks = {longhorn: 0MiB}"_s);
    row(u"cores-few"_s, u"groups.controlplane.cores = 1"_s);
    row(u"override-unused"_s, u"groups.worker.machines = {worker-9: {cores: 8}}"_s);
    row(u"template-and-image"_s,
        u"providers.home.template = talos\nproviders.home.image = import"_s);
    row(u"linked-clone-unused"_s, u"providers.home.linkedClone = true"_s);
    row(u"app-host"_s, u"apps = {blog: {image: 'blog:1', host: blog.example.org}}"_s);
    row(u"traefik-address"_s,
        u"components = {metallb: {pool: 192.168.1.240}, traefik: {address: 192.168.1.9}}"_s);
}

void TestQuickFixes::settleWhatTheyAreFor()
{
    QFETCH(QString, rule);
    QFETCH(QString, changes);
    CastleDocument document = CastleDocument::fromText(test::sampleCastleText());
    for (const QString &change : changes.split(u'\n', Qt::SkipEmptyParts)) {
        const qsizetype sign = change.indexOf(u" = ");
        QVERIFY(document.set(change.first(sign), change.sliced(sign + 3)));
    }
    QVERIFY2(rulesOf(document).contains(rule), document.text());
    for (int step = 0; step < 5 && !document.diagnostics().isEmpty(); ++step) {
        const Diagnostic finding = document.diagnostics().first();
        QVERIFY2(finding.fix, qPrintable(finding.rule));
        QVERIFY(!finding.fix->name.isEmpty() && !finding.fix->name.contains(u"%1"));
        for (const PathEdit &edit : finding.fix->edits) {
            QVERIFY(edit.yaml ? document.set(edit.path, *edit.yaml) : document.remove(edit.path));
        }
        QVERIFY(document.castle().has_value());
    }
    QCOMPARE(rulesOf(document), QStringList());
}

void TestQuickFixes::keepWhatWasMeant()
{
    const auto corrected = [](const QString &path, const QString &yaml) {
        CastleDocument document = CastleDocument::fromText(test::sampleCastleText());
        return document.set(path, yaml) ? document.diagnostics().first().fix->edits.first()
                                        : PathEdit {};
    };
    const PathEdit remote
        = corrected(u"gitops.workloads.remote"_s, u"'git@github.com:tazlab/k8s.git'"_s);
    QCOMPARE(remote.path, u"gitops.workloads.remote"_s);
    QCOMPARE(remote.yaml, u"ssh://git@github.com/tazlab/k8s.git"_s);
    QCOMPARE(corrected(u"versions.talos"_s, u"1.13.9"_s).yaml, u"v1.13.9"_s);
}

QTEST_GUILESS_MAIN(TestQuickFixes)

} // namespace tst_quickfixes

#include "tst_quickfixes.moc"
