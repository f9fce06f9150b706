// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "tests/support/homelabs.h"
#include "tests/support/says.h"

#include <QFile>
#include <QObject>
#include <QRegularExpression>
#include <QStringConverter>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

namespace tst_homelabrules {

using namespace castello;
using namespace Qt::StringLiterals;
using namespace castello::test;

/// Adds each scalar and list below `value` to `edits`, under its dotted path.
void collectEdits(const QStringList &path, const YamlValue &value, YamlValue &edits)
{
    if (!value.isMapping()) {
        edits.insert(path.join(u'.'), value);
    }
    for (const YamlValue::Entry &entry : value.entries()) {
        collectEdits(path + QStringList {entry.key}, entry.value, edits);
    }
}

class TestHomeLabRules : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void finds_data()
    {
        QTest::addColumn<QString>("edits");
        QTest::addColumn<QString>("rule");
        QTest::newRow("a module") << u"cluster.kernelModules: [zfs]"_s << u"extension-missing"_s;
        QTest::newRow("a module in a patch")
            << u"cluster.patches: [{machine: {kernel: {modules: [{name: nvidia-uvm}]}}}]"_s
            << u"extension-missing"_s;
        QTest::newRow("the old field")
            << u"cluster.patches: [{machine: {install: {extensions: [{image: ghcr.io/siderolabs/zfs}]}}}]"_s
            << u"extension-missing"_s;
        QTest::newRow("a storage driver")
            << u"charts.synology-csi: {repository: 'https://a.test', version: 1.0.0}"_s
            << u"extension-missing"_s;
        QTest::newRow("an extension without its config")
            << u"cluster.extensions: [siderolabs/cloudflared]"_s << u"extension-waits"_s;
        QTest::newRow("an extension with its config")
            << u"{cluster.extensions: [siderolabs/lldpd], cluster.patches: [{apiVersion: v1alpha1, kind: ExtensionServiceConfig, name: lldpd}]}"_s
            << u""_s;
        QTest::newRow("a toolkit without a GPU")
            << u"cluster.extensions: [siderolabs/nvidia-container-toolkit-lts]"_s
            << u"extension-waits"_s;
        QTest::newRow("one core for Longhorn")
            << u"{versions.longhorn: 1.12.1, components.longhorn.replicas: 1, gitops.workloads.remote: 'ssh://git@a.test/b', groups.worker.count: 1, groups.worker.cores: 1, groups.worker.dataDisks.longhorn: 50GiB}"_s
            << u"longhorn-cores"_s;
        QTest::newRow("no publisher") << u"cluster.extensions: [i915]"_s << u"extension-name"_s;
        QTest::newRow("a misspelt extension")
            << u"cluster.extensions: [siderolabs/i951]"_s << u"extension-unknown"_s;
        QTest::newRow("an installer")
            << u"cluster.patches: [{machine: {install: {image: a.test/talos}}}]"_s
            << u"patch-installer"_s;
        QTest::newRow("a comma without quotes")
            << u"cluster.kernelArgs: [console=ttyS0,115200n8]"_s << u"kernel-args"_s;
        QTest::newRow("the API token in a patch")
            << u"cluster.patches: [{machine: {env: {A: $(secret:proxmox)}}}]"_s
            << u"patch-reference"_s;
        QTest::newRow("a tunnel token")
            << u"cluster.patches: [{kind: ExtensionServiceConfig, environment: [TUNNEL_TOKEN=abc]}]"_s
            << u"patch-secret"_s;
        QTest::newRow("a reference")
            << u"cluster.patches: [{kind: RegistryAuthConfig, password: $(secret:patch-a)}]"_s
            << u""_s;
        QTest::newRow("a device ID")
            << u"groups.worker.usbDevices: ['10c4:ea60']"_s << u"device-mapping"_s;
        QTest::newRow("no TPM") << u"cluster.diskEncryption: tpm"_s << u"disk-encryption"_s;
        QTest::newRow("Secure Boot of a clone")
            << u"{providers.home.template: talos, groups.cp.secureBoot: true}"_s
            << u"template-and-image"_s;
        QTest::newRow("a storage with options")
            << u"groups.cp.storage: 'a,b=c'"_s << u"provider-names"_s;
        QTest::newRow("a proxy without a scheme")
            << u"cluster.proxy: proxy.lan"_s << u"proxy-form"_s;
        QTest::newRow("a proxy without a time server")
            << u"cluster.proxy: 'http://a.test'"_s << u"proxy-bypassed"_s;
        QTest::newRow("a proxy by a patch")
            << u"cluster.patches: [{machine: {env: {https_proxy: 'http://a'}}}]"_s
            << u"proxy-bypassed"_s;
        QTest::newRow("no gateway")
            << u"networks.lan: {cidr: 10.5.0.0/24}"_s << u"gateway-missing"_s;
        QTest::newRow("two IPv4 pools")
            << u"components.metallb.pool: [10.5.0.240, 10.5.0.250]"_s << u"bad-value"_s;
        QTest::newRow("an IPv6 pool over machines")
            << u"{cluster.dualStack: true, networks.lan.ipv6: 'fd00::/64', components.metallb.pool: [10.5.0.240, 'fd00::60-fd00::70']}"_s
            << u"address-duplicate"_s;
        QTest::newRow("a raw disk for Longhorn")
            << u"{versions.longhorn: 1.12.1, components.longhorn.replicas: 1, groups.worker.dataDisks.longhorn: {size: 50GiB, format: none}}"_s
            << u"data-disk-format"_s;
        QTest::newRow("a network without machines")
            << u"{versions.longhorn: 1.12.1, components.longhorn.network: san, networks.san.cidr: 10.6.0.0/24}"_s
            << u"longhorn-network"_s;
        QTest::newRow("a login without SOPS")
            << u"charts.a: {repository: 'https://a.test', version: 1.0.0, credentials: registry}"_s
            << u"chart-login"_s;
        QTest::newRow("the API token for a chart")
            << u"charts.a: {repository: 'https://a.test', version: 1.0.0, credentials: proxmox}"_s
            << u"chart-source"_s;
        QTest::newRow("a login over HTTP")
            << u"charts.a: {repository: 'http://a.test', version: 1.0.0, credentials: registry}"_s
            << u"chart-source"_s;
    }

    void finds()
    {
        QFETCH(const QString, edits);
        QFETCH(const QString, rule);
        const CastleDocument document = homeLab(readYaml(edits.toUtf8()).value());
        QStringList rules;
        std::ranges::transform(
            document.diagnostics(), std::back_inserter(rules), &Diagnostic::rule);
        QVERIFY2(
            rule.isEmpty() ? rules.isEmpty() : rules.contains(rule), qPrintable(rules.join(u' ')));
    }

    void acceptsTheExamplesOfTheManual()
    {
        const QString pages = QString::fromUtf8(contentOf(sourcePath(u"docs/hardware.md"_s))
            + contentOf(sourcePath(u"docs/networks.md"_s)));
        const QStringList examples = pages.split(u"```yaml\n"_s).mid(1);
        QCOMPARE_GE(examples.size(), 10);
        for (const QString &example : examples) {
            YamlValue edits = YamlValue::mapping();
            collectEdits({}, readYaml(example.section(u"```"_s, 0, 0).toUtf8()).value(), edits);
            QVERIFY2(!hasErrors(homeLab(edits).diagnostics()), qPrintable(example));
        }
    }

    void pointsAtATypingMistake_data()
    {
        QTest::addColumn<QString>("right");
        QTest::addColumn<QString>("wrong");
        QTest::addColumn<QString>("words");
        QTest::newRow("no space") << u"memory: 8GiB"_s << u"memory:8GiB"_s
                                  << u"space after the colon"_s;
        QTest::newRow("no space in a first key")
            << u"role: worker"_s << u"role:worker"_s << u"space after the colon"_s;
        QTest::newRow("no space in braces")
            << u"{name: shed,"_s << u"{name: shed, protected:true,"_s << u"space after the colon"_s;
        QTest::newRow("an equals sign")
            << u"memory: 8GiB"_s << u"memory = 8GiB"_s << u"instead of “=”"_s;
        QTest::newRow("no-break spaces")
            << u"    memory: 8GiB"_s << u"\u00A0\u00A0\u00A0\u00A0memory: 8GiB"_s << u"no-break"_s;
        QTest::newRow("too deep") << u"    memory: 8GiB"_s << u"     memory: 8GiB"_s
                                  << u"indentation"_s;
        QTest::newRow("too shallow")
            << u"    memory: 8GiB"_s << u"   memory: 8GiB"_s << u"indentation"_s;
        QTest::newRow("a conflict")
            << u"    pool: shed"_s
            << u"<<<<<<< HEAD\n    pool: a\n=======\n    pool: b\n>>>>>>> b"_s << u"Git conflict"_s;
        QTest::newRow("a quote that a later one closes")
            << u"pool: shed"_s << u"pool: 'shed\n    image: iso\n    template: 'a'"_s
            << u"never closed"_s;
        QTest::newRow("a pasted URL")
            << u":8006"_s << u":8006/#v1:0:18:4:::::::"_s << u"web browser"_s;
        QTest::newRow("a contract without v")
            << u"contract: v1.13"_s << u"contract: 1.13"_s << u"as in v1.13"_s;
        QTest::newRow("typographic quotes")
            << u"credentials: proxmox"_s << u"credentials: “proxmox”"_s << u"typographic"_s;
        QTest::newRow("a colon for a slash")
            << u"test/ops"_s << u"test:ops"_s << u"ssh://git@git.shed.test/ops/fleet.git"_s;
    }

    void pointsAtATypingMistake()
    {
        QFETCH(const QString, right);
        QFETCH(const QString, wrong);
        QFETCH(const QString, words);
        QString text = QString::fromUtf8(homeLab({}).text());
        const qsizetype line = text.left(text.indexOf(right)).count(u'\n') + 1;
        const CastleDocument document
            = CastleDocument::fromText(text.replace(right, wrong).toUtf8());
        QString found;
        for (const Diagnostic &finding : document.diagnostics()) {
            found += u"%1: %2\n"_s.arg(finding.position.line).arg(finding.summary);
        }
        QVERIFY2(found.contains(QRegularExpression(u"%1: .*%2"_s.arg(line).arg(words))),
            qPrintable(found));
    }

    void opensAndSavesUtf16()
    {
        const QTemporaryDir folder;
        const QByteArray text = homeLab({}).text() + "# città\n";
        for (const auto encoding : {QStringConverter::Utf16LE, QStringConverter::Utf16BE}) {
            QFile file(folder.filePath(u"a.castle.yaml"_s));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(QStringEncoder(encoding, QStringConverter::Flag::WriteBom)(
                QString::fromUtf8(text)));
            file.close();
            auto document = CastleDocument::open(file.fileName());
            QVERIFY(document && document->save(file.fileName()));
            QCOMPARE(contentOf(file.fileName()), text);
        }
    }

    void limitsTheTextThatAliasesExpandTo()
    {
        const QByteArray start
            = "a: &a {" + QByteArray(500, 'k') + ": " + QByteArray(500, 'v') + "}\nb: [";
        QVERIFY(readYaml(QByteArray(start + QByteArray("*a,").repeated(4000) + ']')));
        CASTELLO_SAYS(
            readYaml(QByteArray(start + QByteArray("*a,").repeated(4400) + ']')).error().message,
            u"4 MiB");
    }

    void aLargeMappingFindsItsKeysAfterChanges()
    {
        YamlValue mapping;
        for (int i = 0; i < 100; ++i) {
            mapping.insert(QString::number(i), i);
        }
        for (int i = 0; i < 99; ++i) {
            mapping.remove(QString::number(i));
            mapping.insert(u"99"_s, -i);
            QVERIFY(!mapping.find(QString::number(i)) && *mapping.find(u"99") == YamlValue(-i));
            QCOMPARE(mapping.entries().size(), 99 - i);
        }
    }
};

QTEST_GUILESS_MAIN(TestHomeLabRules)

} // namespace tst_homelabrules

#include "tst_homelabrules.moc"
