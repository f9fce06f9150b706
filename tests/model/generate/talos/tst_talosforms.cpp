// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/pki/talosbundle.h"
#include "model/generate/talos/machineconfig.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/fakesecrets.h"
#include "tests/support/files.h"
#include "tests/support/shared.h"

#include <QDir>
#include <QTest>

namespace tst_talosforms {

using namespace castello;
using namespace Qt::StringLiterals;

/// The form of machine configs in every contract.
class TestTalosForms : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void equalsTalos_data();
    void equalsTalos();
    void coversWhatTalosTests();
    void keepsKeysFromWorkers_data();
    void keepsKeysFromWorkers();
    void takesTheOldEncryptionSecret_data();
    void takesTheOldEncryptionSecret();
};

namespace {

TalosContract contractOf(const QString &name)
{
    return TalosContract::find(name).value();
}

/// By kind and name, which are unique.
QMap<QString, YamlValue> byKind(const QList<YamlValue> &documents)
{
    QMap<QString, YamlValue> found;
    for (const YamlValue &document : documents) {
        const YamlValue *kind = document.find(u"kind");
        const YamlValue *name = document.find(u"name");
        found.insert(kind ? kind->text() + u' ' + (name ? name->text() : QString()) : u"v1alpha1"_s,
            document);
    }
    return found;
}

/// The first path at which two values differ.
QString difference(const YamlValue &actual, const YamlValue &expected, const QString &path = {})
{
    for (const YamlValue::Entry &entry : expected.entries()) {
        const YamlValue *other = actual.find(entry.key);
        if (!other) {
            return path + u'/' + entry.key + u" is missing"_s;
        }
        if (const QString below = difference(*other, entry.value, path + u'/' + entry.key);
            !below.isEmpty()) {
            return below;
        }
    }
    for (const YamlValue::Entry &entry : actual.entries()) {
        if (!expected.find(entry.key)) {
            return path + u'/' + entry.key + u" is too much"_s;
        }
    }
    return actual == expected ? QString() : path + u" differs"_s;
}

TalosSettings baseSettings(MachineRole role)
{
    TalosSettings settings;
    settings.role = role;
    settings.clusterName = u"base"_s;
    settings.endpoint = u"https://base:6443"_s;
    settings.kubernetes = KubernetesVersions().orElse(u"v1.28.0"_s);
    return settings;
}

/// What Talos's own test overrides, besides the patch of the kubelet.
TalosSettings overriddenSettings(MachineRole role, const TalosContract &contract)
{
    TalosSettings settings = baseSettings(role);
    settings.certificateNames = {u"foo"_s, u"bar"_s};
    settings.apiServerNames = settings.certificateNames;
    settings.installDisk = u"/dev/vda"_s;
    settings.kernelArguments = {u"foo=bar"_s, u"bar=baz"_s};
    settings.sysctls = {{u"foo"_s, u"bar"_s}};
    settings.registryMirrors = {{u"ghcr.io"_s, {u"https://ghcr.io.my-mirror.com"_s}}};
    settings.apiServerPort = 5443;
    settings.cniManifest = u"https://example.com/cni.yaml"_s;
    settings.dnsDomain = u"example.com"_s;
    settings.schedulesOnControlPlanes = true;
    if (contract.hasKubernetesDocuments()) {
        settings.kubeletDns = {u"3.3.3.3"_s};
    } else {
        settings.kubeletMounts = {{u"/var/opt"_s, {u"rshared"_s}}};
    }
    return settings;
}

} // namespace

void TestTalosForms::equalsTalos_data()
{
    QTest::addColumn<QString>("contract");
    QTest::addColumn<bool>("isOverridden");
    QTest::addColumn<MachineRole>("role");
    for (const QString &contract : TalosContract::supportedNames()) {
        for (const bool isOverridden : {false, true}) {
            for (const MachineRole role : {MachineRole::ControlPlane, MachineRole::Worker}) {
                QTest::addRow("%s, %s, %s",
                    qPrintable(contract),
                    isOverridden ? "overrides" : "base",
                    role == MachineRole::ControlPlane ? "control plane" : "worker")
                    << contract << isOverridden << role;
            }
        }
    }
}

void TestTalosForms::equalsTalos()
{
    CASTELLO_NEED_SHARED(folder, "talos/examples/stability");
    QFETCH(QString, contract);
    QFETCH(bool, isOverridden);
    QFETCH(MachineRole, role);
    const QString path = u"%1/%2/%3-%4.yaml"_s.arg(folder,
        contract,
        isOverridden ? u"overrides"_s : u"base"_s,
        role == MachineRole::ControlPlane ? u"controlplane"_s : u"worker"_s);
    if (!QFile::exists(path)) {
        QSKIP("the folder has no golden file of this contract and kind");
    }
    const auto expected = readYamlDocuments(test::contentOf(path));
    QVERIFY(expected);
    const auto secretsFile = readYaml(test::contentOf(folder + u"/secrets.yaml"_s));
    QVERIFY(secretsFile);
    const auto secrets = secretsFromYaml(*secretsFile);
    QVERIFY(secrets);

    const TalosContract form = contractOf(contract);
    const auto actual = byKind(machineConfigDocuments(
        isOverridden ? overriddenSettings(role, form) : baseSettings(role), *secrets, form));

    const auto wanted = byKind(*expected);
    QCOMPARE(actual.keys(), wanted.keys());
    for (auto it = wanted.cbegin(); it != wanted.cend(); ++it) {
        QCOMPARE(difference(actual.value(it.key()), it.value(), it.key()), QString());
    }
}

/// Every file of the folder has a row above.
void TestTalosForms::coversWhatTalosTests()
{
    CASTELLO_NEED_SHARED(folder, "talos/examples/stability");
    const QStringList contracts = QDir(folder).entryList(QDir::Dirs | QDir::NoDotAndDotDot);
    QVERIFY(!contracts.isEmpty());
    for (const QString &contract : contracts) {
        QVERIFY2(TalosContract::supportedNames().contains(contract), qPrintable(contract));
        for (const QString &file : QDir(folder + u'/' + contract).entryList(QDir::Files)) {
            QVERIFY2(QStringList({u"base-controlplane.yaml"_s,
                                     u"base-worker.yaml"_s,
                                     u"overrides-controlplane.yaml"_s,
                                     u"overrides-worker.yaml"_s})
                         .contains(file),
                qPrintable(file));
        }
    }
}

void TestTalosForms::keepsKeysFromWorkers_data()
{
    QTest::addColumn<QString>("contract");
    for (const QString &contract : TalosContract::supportedNames()) {
        QTest::newRow(qPrintable(contract)) << contract;
    }
}

void TestTalosForms::keepsKeysFromWorkers()
{
    QFETCH(QString, contract);
    const SecretsBundle secrets = test::fakeSecrets();
    const QByteArrayList kept {"FAKE key of talos",
        "FAKE key of kubernetes",
        "FAKE key of front-proxy",
        "FAKE key of etcd",
        "FAKE key of service accounts",
        "FAKE-secretbox-secret"};
    for (const MachineRole role : {MachineRole::ControlPlane, MachineRole::Worker}) {
        const QByteArray text = emitYamlDocuments(
            machineConfigDocuments(baseSettings(role), secrets, contractOf(contract)));
        for (const QByteArray &secret : kept) {
            const bool isTold = text.contains(secret) || text.contains((secret + '\n').toBase64());
            QVERIFY2(isTold == (role == MachineRole::ControlPlane), secret.constData());
        }
    }
}

void TestTalosForms::takesTheOldEncryptionSecret_data()
{
    keepsKeysFromWorkers_data();
}

void TestTalosForms::takesTheOldEncryptionSecret()
{
    QFETCH(QString, contract);
    SecretsBundle secrets = test::fakeSecrets();
    secrets.secretboxEncryptionSecret = Secret();
    secrets.aescbcEncryptionSecret = Secret("FAKE-old-secret");
    const auto documents = byKind(machineConfigDocuments(
        baseSettings(MachineRole::ControlPlane), secrets, contractOf(contract)));
    const QByteArray text = emitYamlDocuments(documents.values());
    QVERIFY(text.contains("FAKE-old-secret"));
    QVERIFY(!text.contains("secretbox"));
}

QTEST_GUILESS_MAIN(TestTalosForms)

} // namespace tst_talosforms

#include "tst_talosforms.moc"
