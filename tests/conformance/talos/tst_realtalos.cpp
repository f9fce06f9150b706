// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/pki/talosbundle.h"
#include "model/generate/talos/machineconfig.h"
#include "model/validate/validate.h"
#include "tests/conformance/talos/anycastle.h"
#include "tests/support/shared.h"
#include "tests/support/talosschema.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTest>

namespace tst_realtalos {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

namespace {

constexpr int kCastles = 500;

const SecretsBundle &secrets()
{
    static const SecretsBundle bundle
        = createSecretsBundle(QDateTime::currentDateTimeUtc()).value();
    return bundle;
}

QByteArray configOf(
    const Castle &castle, const Machine &machine, const KubernetesVersions &kubernetes = {})
{
    RegistryLogins logins;
    for (const QString &server : castle.sources.credentials.keys()) {
        logins.insert(server, Secret("robot$a:0123: #'"));
    }
    return generateMachineConfig(castle,
        machine,
        *TalosContract::find(castle.versions.contract),
        secrets(),
        {},
        logins,
        kubernetes)
        .value()
        .content;
}

/// A program or a schema; empty when it is not here.
QString judgeOf(const QString &talos)
{
    const int minor = *minorVersion(talos);
    return minor <= 13
        ? QStandardPaths::findExecutable(minor == 13 ? u"talos-validator"_s : u"talosctl"_s)
        : QFileInfo(sharedPath(u"talos/schemas/config.schema.v1.%1.json"_s.arg(minor)))
              .canonicalFilePath();
}

/// In both modes; empty = accepted.
QString objections(const QString &talos, const QByteArray &config)
{
    const QString judge = judgeOf(talos);
    if (judge.endsWith(u".json")) {
        return talosSchemaFindings(config, judge).join(u'\n');
    }
    QString said;
    for (const QString &mode : {u"cloud"_s, u"metal"_s}) {
        QProcess process;
        process.start(judge,
            {u"validate"_s, u"--strict"_s, u"--mode"_s, mode, u"--config"_s, u"/dev/stdin"_s});
        process.write(config);
        process.closeWriteChannel();
        if (!process.waitForFinished() || process.exitStatus() != QProcess::NormalExit
            || process.exitCode() != 0) {
            said += mode + u": "_s + QString::fromUtf8(process.readAllStandardError());
        }
    }
    return said;
}

QString objections(const Castle &castle)
{
    QString said;
    for (const Machine &machine : machinesOf(castle)) {
        said += objections(castle.versions.talos, configOf(castle, machine));
    }
    return said;
}

Castle with(const QString &talos, Castle castle)
{
    castle.versions.talos = talos;
    castle.versions.contract = talos.section(u'.', 0, 1);
    castle.versions.kubernetes = suggestedVersions(u"kubernetes", talos).first();
    castle.versions.cilium = catalogue(Product::Cilium).usual;
    return castle;
}

} // namespace

/// Our machine configs before Talos: talosctl 1.12 judges contracts up to v1.12, its machinery
/// v1.13, only the JSON schema v1.14.
class TestRealTalos : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("talos");
        for (const Release &release : catalogue(Product::Talos).releases) {
            QTest::newRow(qPrintable(release.version)) << release.version;
        }
    }

    void init()
    {
        QFETCH_GLOBAL(QString, talos);
        if (!qEnvironmentVariableIsSet("CASTELLO_CONFORMANCE") || judgeOf(talos).isEmpty()) {
            QSKIP("takes minutes, and judges that ./dev conformance brings; the schema is in "
                  "CASTELLO_SHARED");
        }
    }

    void acceptsTheGoldenCastles()
    {
        QFETCH_GLOBAL(QString, talos);
        QCOMPARE(objections(with(talos, CastleBuilder().castle())), QString());
        Castle all = with(talos, CastleBuilder().allComponents().castle());
        QCOMPARE(objections(all), QString());
        all.cluster.cni = Cni::Cilium;
        QCOMPARE(objections(all), QString());
    }

    // Of the oldest contract and its own, with the installer of a later Talos and Kubernetes
    // halfway.
    void acceptsWhatAnUpgradeSends()
    {
        QFETCH_GLOBAL(QString, talos);
        const Release newest = catalogue(Product::Talos).releases.last();
        const int minor = kubernetesOf(*minorVersion(talos))->newest;
        const QString before = u"v1.%1.1"_s.arg(minor - 1);
        const QString after = u"v1.%1.1"_s.arg(minor);
        Castle castle = with(newest.version, CastleBuilder().controlPlanes(1).workers(1).castle());
        QStringList contracts {talos.section(u'.', 0, 1)};
        if (!judgeOf(talos).endsWith(u".json")) { // a schema leaves out what is deprecated
            contracts.append(u"v1.9"_s);
        }
        for (const QString &contract : std::as_const(contracts)) {
            castle.versions.contract = contract;
            for (const KubernetesVersions &stage : {KubernetesVersions {after, before, before},
                     {after, after, before},
                     {after, after, after}}) {
                for (const Machine &machine : machinesOf(castle)) {
                    QCOMPARE(objections(talos, configOf(castle, machine, stage)), QString());
                }
            }
        }
    }

    void acceptsWhatValidates()
    {
        QFETCH_GLOBAL(QString, talos);
        const ProductVersions &product = catalogue(Product::Talos);
        QRandomGenerator random(quint32(*minorVersion(talos)));
        for (int judged = 0; judged * product.releases.size() < kCastles;) {
            const Castle castle
                = anyCastle(*product.findRelease(talos), secrets().etcd.certificate, random);
            if (!hasErrors(validate(castle))) {
                const QString said = objections(castle);
                QVERIFY2(said.isEmpty(), qPrintable(u"castle %1: %2"_s.arg(judged).arg(said)));
                ++judged;
            }
        }
    }

    void rejectsWhatIsBroken()
    {
        QFETCH_GLOBAL(QString, talos);
        Castle castle = with(talos, CastleBuilder().controlPlanes(1).workers(0).castle());
        QByteArrayList patches {"machine: {typo: 1}",
            "machine: {certSANs: {a: b}}",
            "{apiVersion: v1alpha1, kind: NoSuchConfig}"};
        if (!judgeOf(talos).endsWith(u".json")) { // what no schema sees
            patches << "cluster: {controlPlane: {endpoint: 'https://a:99999'}}"
                    << "machine: {type: worker}";
            if (minorVersion(talos) >= 12) {
                patches << "machine: {network: {hostname: a}}"
                        << "machine: {network: {nameservers: [9.9.9.9]}}";
            }
        }
        for (const QByteArray &patch : std::as_const(patches)) {
            castle.cluster.patches = {{{readYaml(patch).value()}}};
            QVERIFY2(!objections(castle).isEmpty(), patch.constData());
        }
    }
};

QTEST_GUILESS_MAIN(TestRealTalos)

} // namespace tst_realtalos

#include "tst_realtalos.moc"
