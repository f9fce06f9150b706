// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Where Longhorn keeps data: what it does by itself, and what it makes of our files.
#include "backends/lab/guests/config/machineconfig.h"
#include "backends/lab/guests/flux/longhorn.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/storagemachines.h"
#include "model/generate/talos/machineconfig.h"
#include "model/yaml/yamljson.h"
#include "model/yaml/yamlreader.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/testsecrets.h"

#include <QTest>

namespace tst_longhorn {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestLonghorn : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void makesDisksWhereItIsTold();
    void keepsWhatItHas();
    void keepsDataWhereTheCastleSays_data();
    void keepsDataWhereTheCastleSays();
};

namespace {

const QString kLabel = u"node.longhorn.io/create-default-disk"_s;
const lab::LabelledMachine kStorage {u"storage"_s, {{kLabel, u"true"_s}}};
const lab::LabelledMachine kOther {u"other"_s, {}};

QJsonObject valuesWith(bool needsLabel)
{
    return {{u"defaultSettings"_s, QJsonObject {{u"createDefaultDiskLabeledNodes"_s, needsLabel}}}};
}

/// The chart's values, as Flux reads them.
QJsonObject valuesOf(const Castle &castle)
{
    const auto files = generateFlux(castle);
    for (const GeneratedFile &file : files.value_or(QList<GeneratedFile>())) {
        if (file.path.endsWith("/longhorn/longhorn.yaml"_L1)) {
            return toJson(readYamlDocuments(file.content)->last())["spec"_L1]["values"_L1]
                .toObject();
        }
    }
    return {};
}

} // namespace

void TestLonghorn::makesDisksWhereItIsTold()
{
    lab::ObjectStore everywhere;
    lab::placeLonghornDisks(everywhere, {kStorage, kOther}, {});
    QCOMPARE(lab::longhornMachines(everywhere), QStringList()); // it is not there yet
    lab::setLonghornUp(everywhere, {}, {});
    lab::placeLonghornDisks(everywhere, {kStorage, kOther}, {});
    QCOMPARE(lab::longhornMachines(everywhere), (QStringList {u"other"_s, u"storage"_s}));

    lab::ObjectStore labelled;
    lab::setLonghornUp(labelled, valuesWith(true), {});
    lab::placeLonghornDisks(labelled, {kOther, {kStorage.name, {}}}, {});
    QCOMPARE(lab::longhornMachines(labelled), QStringList());
    lab::placeLonghornDisks(labelled, {kOther, kStorage}, {}); // the label may come later
    QCOMPARE(lab::longhornMachines(labelled), QStringList {u"storage"_s});
}

void TestLonghorn::keepsWhatItHas()
{
    lab::ObjectStore objects;
    lab::setLonghornUp(objects, valuesWith(false), {});
    lab::placeLonghornDisks(objects, {kOther, kStorage}, {});
    const QJsonObject before
        = *objects.find({u"longhorn.io/v1beta2"_s, u"Node"_s, u"longhorn-system"_s, u"storage"_s});
    lab::setLonghornUp(objects, valuesWith(true), {});
    lab::placeLonghornDisks(objects, {kOther, kStorage, {u"later"_s, {}}}, {});
    QCOMPARE(lab::longhornMachines(objects), (QStringList {u"other"_s, u"storage"_s}));
    QCOMPARE(*objects.find(lab::keyOf(before)), before);
}

void TestLonghorn::keepsDataWhereTheCastleSays_data()
{
    QTest::addColumn<QString>("contract");
    for (const QString &contract : TalosContract::supportedNames()) {
        QTest::newRow(qPrintable(contract)) << contract;
    }
}

/// Two kinds of workers, and control planes that run pods as well.
void TestLonghorn::keepsDataWhereTheCastleSays()
{
    QFETCH(const QString, contract);
    Castle castle = CastleBuilder().dataDisks({{u"longhorn"_s, 100}}).castle();
    castle.versions.contract = contract;
    castle.versions.talos = contract + u".1"_s;
    castle.versions.kubernetes = u"v1.32.0"_s; // the only one that all of them run
    castle.cluster.workloadsOnControlPlanes = true;
    Group plain = castle.groups.last();
    plain.key = plain.id = u"plain"_s;
    plain.dataDisks.clear();
    plain.addresses = {{u"lan"_s, parsed<AddressRange>(u"192.168.1.190-192.168.1.199"_s)}};
    castle.groups.append(plain);
    const SecretsBundle secrets = test::testSecrets();

    QList<lab::LabelledMachine> machines;
    for (const Machine &machine : machinesOf(castle)) {
        const auto file
            = generateMachineConfig(castle, machine, *TalosContract::find(contract), secrets);
        QVERIFY2(file, file ? "" : qPrintable(file.error().toString()));
        const auto config = lab::parseMachineConfig(file->content, castle.versions.talos);
        QVERIFY(config);
        machines.append({machine.name, config->labels});
    }
    QStringList wanted;
    for (const Machine &machine : storageMachines(castle)) {
        wanted.append(machine.name);
    }
    wanted.sort();
    QVERIFY(!wanted.isEmpty() && wanted.size() < machines.size());

    lab::ObjectStore objects;
    lab::setLonghornUp(objects, valuesOf(castle), {});
    lab::placeLonghornDisks(objects, machines, {});
    QCOMPARE(lab::longhornMachines(objects), wanted);
}

QTEST_GUILESS_MAIN(TestLonghorn)

} // namespace tst_longhorn

#include "tst_longhorn.moc"
