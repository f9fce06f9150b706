// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/castlereader.h"
#include "model/validate/clearsecrets.h"
#include "model/validate/obstacles.h"
#include "model/validate/rulecatalogue.h"
#include "model/validate/validate.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"
#include "tests/model/validate/brokencastles.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/sample.h"
#include "tests/support/says.h"

#include <QSet>
#include <QTest>

namespace tst_validate {

using namespace castello;
using namespace Qt::StringLiterals;

namespace {

/// The sample, changed by lines of `path = yaml`.
Castle sampleWith(const QString &changes)
{
    YamlValue document = readYaml(test::sampleCastleText()).value();
    for (const QString &change : changes.split(u'\n', Qt::SkipEmptyParts)) {
        const qsizetype sign = change.indexOf(u" = ");
        const QStringList path = splitYamlPath(change.first(sign)).value();
        document = withYamlValue(document, path, readYaml(change.sliced(sign + 3).toUtf8()).value())
                       .value();
    }
    return readCastle(document).castle.value();
}

QString describe(const QList<Diagnostic> &findings)
{
    QStringList lines;
    for (const Diagnostic &finding : findings) {
        lines.append(u"%1 at %2: %3"_s.arg(finding.rule, finding.subject, finding.summary));
    }
    return lines.join(u'\n');
}

} // namespace

class TestValidate : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void acceptsTheSample();
    void accepts_data();
    void accepts();
    void finds_data();
    void finds();
    void everyRuleIsListedAndTested();
    void exampleAddressesAreHintsOnlyInSamples();
    void sparesTheAddressesOfOthers_data();
    void sparesTheAddressesOfOthers();
    void theOnlyNameServerIsNotInThePool();
    void roomForMoreMachinesMayHoldAServer();
    void aDestroyNeedsLess();
    void showsNoRecipientThatMayBeAnIdentity();

    void namesAFreeRangeForServices()
    {
        Castle castle = test::CastleBuilder().castle();
        castle.networks[u"storage"_s].cidr = *Cidr::parse(u"10.100.0.0/24");
        const auto findings = validate(castle);
        CASTELLO_SAYS(std::ranges::find(findings, u"subnets-overlap"_s, &Diagnostic::rule)->detail,
            u"by default), and its last address is 10.111.255.255. "
            u"The subnet 10.96.0.0/16 is free");
    }

    void takesSecretsOutOfOthersWords()
    {
        for (const QString &text : {u"AGE-SECRET-KEY-PQ-1CANARY"_s,
                 u"a --token=CANARY b"_s,
                 u"https://a:CANARY@b"_s,
                 u"Authorization: Basic CANARY"_s,
                 u"{\"password\":\"CANARY\"}"_s,
                 u"key: LS0tLS1CRUdJTiCANARY"_s,
                 u"-----BEGIN EC PRIVATE KEY-----\nCANARY"_s}) {
            const QString clean = withoutClearSecrets(u"kept\n"_s + text);
            QVERIFY2(clean.startsWith(u"kept") && !clean.contains(u"CANARY"), qPrintable(clean));
        }
    }

private:
    QSet<QString> m_testedRules;
};

void TestValidate::acceptsTheSample()
{
    QCOMPARE(describe(validate(sampleWith({}))), QString());
}

void TestValidate::accepts_data()
{
    QTest::addColumn<QString>("changes");
    const auto row
        = [](const char *name, const QString &changes) { QTest::newRow(name) << changes; };
    row("one control plane reached at its address",
        u"groups.controlplane.count = 1\ncluster.endpoint = {address: 192.168.1.151}"_s);
    row("a DNS name as endpoint", u"cluster.endpoint = {dns: k8s.example.com}"_s);
    row("a load balancer in front of the control planes",
        u"cluster.endpoint = {loadBalancer: 192.168.1.5}"_s);
    row("a load balancer on the router", u"cluster.endpoint = {loadBalancer: 192.168.1.1}"_s);
    row("Cilium", u"cluster.cni = cilium\nversions.cilium = 1.20.1"_s);
    row("an application that follows a branch",
        u"apps = {blog: {image: ghcr.io/a/blog, follow: main}}"_s);
    row("IPv6 beside IPv4",
        u"cluster.dualStack = true\nnetworks.lan.ipv6 = 'fd00:1::/64'\n"
        "networks.lan.ipv6Gateway = 'fd00:1::1'"_s);
    row("a server where a machine was taken out",
        u"providers.home.url = 'https://192.168.1.156:8006'\ngroups.worker.count = 4\n"
        "groups.worker.machines = {worker-2: {absent: true}}"_s);
    row("one server for everything",
        u"networks.lan.dns = [192.168.1.10]\nnetworks.lan.ntp = [192.168.1.10]\n"
        "cluster.endpoint = {loadBalancer: 192.168.1.10}"_s);
    row("a server in the DHCP range", u"providers.home.url = 'https://192.168.1.30:8006'"_s);
    row("encrypted disks", u"cluster.diskEncryption = nodeID"_s);
    row("disks with keys from a server", u"cluster.diskEncryption = https://kms.lan:4050"_s);
    row("certificates by DNS",
        u"components.certManager = {email: me@tazlab.net, challenge: cloudflare, "
        "dnsCredentials: cloudflare}"_s);
    row("no workers", u"groups.worker.count = 0\ncomponents = {}"_s);
    row("a load balancer",
        u"components = {metallb: {pool: 192.168.1.240-192.168.1.250}, traefik: {address: 192.168.1.240}}"_s);
    row("a gateway inside the DHCP range", u"networks.lan.gateway = 192.168.1.30"_s);
    row("Talos newer than the contract",
        u"versions.talos = v1.14.0\nversions.kubernetes = v1.37.0"_s);
    row("labels that a worker may give itself",
        u"groups.worker.labels = {disk: ssd, topology.kubernetes.io/zone: a, "
        "feature.node.kubernetes.io/gpu: 'true', example.org/x: ''}"_s);
    row("a template by name", u"providers.home.template = talos"_s);
    row("a template by VMID, copied whole",
        u"providers.home.template = 9000\nproviders.home.linkedClone = false"_s);
    row("the same VMIDs on another provider",
        u"providers.other = {type: proxmox, url: 'https://b:8006', credentials: b, pool: b, "
        u"storage: {disks: vmdata, "
        "images: local}, bridges: {lan: vmbr0}}\ngroups.worker.hosts = [other/b]\ngroups.worker.vmids = 400-419"_s);
}

void TestValidate::accepts()
{
    QFETCH(QString, changes);
    QCOMPARE(describe(validate(sampleWith(changes))), QString());
}

void TestValidate::finds_data()
{
    QTest::addColumn<QString>("rule");
    QTest::addColumn<QString>("changes");
    QTest::addColumn<QString>("subject");
    for (const test::BrokenCastle &castle : test::brokenCastles()) {
        m_testedRules.insert(castle.rule);
        QTest::newRow(castle.name) << castle.rule << castle.changes << castle.subject;
    }
}

void TestValidate::finds()
{
    QFETCH(QString, rule);
    QFETCH(QString, changes);
    QFETCH(QString, subject);
    // Exactly this finding (some mistakes make several of its kind), at its place.
    const QList<Diagnostic> findings = validate(sampleWith(changes));
    QVERIFY2(!findings.isEmpty(), "nothing was found");
    bool isAtPlace = false;
    for (const Diagnostic &finding : findings) {
        QVERIFY2(finding.rule == rule, qPrintable(describe(findings)));
        QVERIFY(!finding.summary.isEmpty() && !finding.summary.contains(u"%1"));
        isAtPlace = isAtPlace || finding.subject == subject;
        // A remedy: a fix, an explanation, or what follows “;” in the summary.
        QVERIFY2(finding.fix || !finding.detail.isEmpty() || finding.summary.contains(u"; "),
            qPrintable(finding.summary));
    }
    QVERIFY2(isAtPlace, qPrintable(describe(findings)));
}

void TestValidate::exampleAddressesAreHintsOnlyInSamples()
{
    Castle castle = sampleWith(u"components.certManager = {email: you@example.org}"_s);
    QCOMPARE(validate(castle).value(0).severity, Severity::Hint);
    castle.id = QUuid(u"0b5c0f7e-54f3-4d1a-9c55-1f1e6f1b2a01"_s);
    QCOMPARE(validate(castle).value(0).severity, Severity::Warning);
}

void TestValidate::everyRuleIsListedAndTested()
{
    static const QSet<QString> ofTheText {u"api-version"_s,
        u"bad-value"_s,
        u"bundle-file"_s,
        u"missing-key"_s,
        u"out-of-range"_s,
        u"patch-file"_s,
        u"secret-in-clear"_s,
        u"unknown-key"_s,
        u"wrong-type"_s,
        u"yaml-syntax"_s}; // tst_castlereader, tst_castledocument and tst_patchfiles
    QSet<QString> listed;
    for (const RuleInfo &rule : ruleCatalogue()) {
        QVERIFY2(!listed.contains(rule.id), qPrintable(rule.id));
        QVERIFY(!rule.finds.isEmpty() && !rule.source.isEmpty());
        listed.insert(rule.id);
    }
    listed -= ofTheText;
    // tst_homelabrules
    listed -= {u"chart-login"_s,
        u"data-disk-format"_s,
        u"device-mapping"_s,
        u"extension-missing"_s,
        u"extension-name"_s,
        u"extension-unknown"_s,
        u"extension-waits"_s,
        u"gateway-missing"_s,
        u"kernel-args"_s,
        u"longhorn-cores"_s,
        u"longhorn-network"_s,
        u"patch-installer"_s,
        u"patch-reference"_s,
        u"patch-secret"_s,
        u"proxy-bypassed"_s,
        u"proxy-form"_s,
        u"typographic-quotes"_s};
    QCOMPARE(m_testedRules - listed, QSet<QString>());
    QCOMPARE(listed - m_testedRules, QSet<QString>());
}

void TestValidate::sparesTheAddressesOfOthers_data()
{
    QTest::addColumn<QString>("theirs");
    QTest::addColumn<QString>("changes");
    const auto row = [](const char *name, const QString &theirs, const QString &changes) {
        QTest::newRow(name) << theirs << changes;
    };
    row("the Proxmox server", u"providers.home.url"_s, u"'https://192.168.1.190:8006'"_s);
    row("a name server", u"networks.lan.dns"_s, u"[192.168.1.1, 192.168.1.190]"_s);
    row("a time server", u"networks.lan.ntp"_s, u"[pool.ntp.org, 192.168.1.190]"_s);
    row("a registry mirror",
        u"cluster.registryMirrors"_s,
        u"{docker.io: 'http://192.168.1.190:5000'}"_s);
    row("a server with keys for disks",
        u"cluster.diskEncryption"_s,
        u"'grpc://192.168.1.190:4050'"_s);
    row("the repository of the castle's files",
        u"gitops.infrastructure.remote"_s,
        u"'https://192.168.1.190/tazlab/castle'"_s);
    row("the repository of the workloads",
        u"gitops.workloads.remote"_s,
        u"'ssh://git@192.168.1.190:2222/tazlab/k8s'"_s);
    row("a time server in a patch",
        u"cluster.patches"_s,
        u"[{machine: {time: {servers: [192.168.1.190]}}}]"_s);
    row("a mirror in a patch",
        u"groups.worker.patches"_s,
        u"[{apiVersion: v1alpha1, kind: RegistryMirrorConfig, name: docker.io, "
        "endpoints: [{url: 'http://192.168.1.190:5000'}]}]"_s);
    row("the registry of an application",
        u"apps"_s,
        u"{blog: {image: '192.168.1.190:5000/tazlab/blog:1.4'}}"_s);
}

void TestValidate::sparesTheAddressesOfOthers()
{
    QFETCH(QString, theirs);
    QFETCH(QString, changes);
    const QString theirAddress = theirs + u" = "_s + changes + u'\n';
    QCOMPARE(describe(validate(sampleWith(theirAddress))), QString());
    const QMap<QString, QString> ours {
        {u"groups.worker.addresses.lan"_s,
            u"groups.worker.addresses.lan = 192.168.1.188-192.168.1.199"_s},
        {u"cluster.endpoint.vip"_s, u"cluster.endpoint.vip = 192.168.1.190"_s},
        {u"components.metallb.pool"_s,
            u"components.metallb = {pool: 192.168.1.185-192.168.1.195}"_s}};
    for (const auto &[subject, taken] : ours.asKeyValueRange()) {
        const QList<Diagnostic> findings = validate(sampleWith(theirAddress + taken));
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings.first().rule, u"address-duplicate"_s);
        // What the machines need before there is a cluster cannot be served by it.
        const bool isNeededBefore
            = theirs.startsWith(u"providers") || theirs.endsWith(u"Encryption");
        const bool isOfNetwork = theirs.startsWith(u"networks");
        const bool mayBeRight = !isNeededBefore && (subject.endsWith(u"pool") || !isOfNetwork);
        QCOMPARE(findings.first().severity, mayBeRight ? Severity::Warning : Severity::Error);
        QCOMPARE(findings.first().subject, subject);
        QVERIFY2(findings.first().summary.contains(u"192.168.1.190"), describe(findings).toUtf8());
        QVERIFY2(findings.first().detail.contains(theirs), qPrintable(findings.first().detail));
    }
}

void TestValidate::theOnlyNameServerIsNotInThePool()
{
    const auto findings
        = validate(sampleWith(u"networks.lan.dns = [192.168.1.190]\n"
                              "components.metallb = {pool: 192.168.1.185-192.168.1.195}"_s));
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().severity, Severity::Error);
}

void TestValidate::roomForMoreMachinesMayHoldAServer()
{
    // The sixteenth worker would get the address, and there are three: nothing stands in the way.
    const auto findings = validate(sampleWith(u"networks.lan.ntp = [time.lan, 192.168.1.170]"_s));
    QCOMPARE(findings.size(), 1);
    QCOMPARE(findings.first().rule, u"address-duplicate"_s);
    QCOMPARE(findings.first().severity, Severity::Warning);
    QVERIFY(findings.first().fix);
    QCOMPARE(findings.first().fix->edits.first().yaml, u"192.168.1.155-192.168.1.169"_s);
}

void TestValidate::aDestroyNeedsLess()
{
    const auto obstacles = [](const QString &changes, Plan::Purpose purpose) {
        return countObstacles(validate(sampleWith(changes)), purpose);
    };
    const QString twice = u"networks.lan.gateway = 192.168.1.151"_s;
    QVERIFY(obstacles(twice, Plan::Purpose::Deploy) > 0);
    QCOMPARE(obstacles(twice, Plan::Purpose::Destroy), 0);
    const QString elsewhere = u"providers.home.url = 'http://192.168.1.10:8006'"_s;
    QCOMPARE(obstacles(elsewhere, Plan::Purpose::Deploy), 1);
    QCOMPARE(obstacles(elsewhere, Plan::Purpose::Destroy), 1);
}

void TestValidate::showsNoRecipientThatMayBeAnIdentity()
{
    const QString pasted = u"AGE-SECRET-"_s + u"KEY-1QQQQ"_s;
    const auto findings = validate(sampleWith(u"secrets.cluster = "_s + pasted));
    QCOMPARE(findings.size(), 1);
    QVERIFY(!describe(findings).contains(u"QQQQ"_s));
}

QTEST_GUILESS_MAIN(TestValidate)

} // namespace tst_validate

#include "tst_validate.moc"
