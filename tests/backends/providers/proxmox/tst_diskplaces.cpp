// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Data disks go where nothing is: neither on a template's cloud-init drive nor on what a person
// connected to a VM that lives.
#include "tests/backends/providers/proxmox/vmstage.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_diskplaces {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestDiskPlaces : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aCloneKeepsWhatItsTemplateHas_data();
    void aCloneKeepsWhatItsTemplateHas();
    void aDiskThatIsAddedReplacesNothing_data();
    void aDiskThatIsAddedReplacesNothing();

private:
    void deploy();
    /// The worker's VM.
    [[nodiscard]] lab::Vm &worker() const
    {
        for (auto &[vmid, vm] : m_bench->world.vms) {
            if (vm.name() == u"worker-1") {
                return vm;
            }
        }
        qFatal("there is no worker");
    }

    std::unique_ptr<LabBench> m_bench;
    std::unique_ptr<QTemporaryDir> m_folder;
    Castle m_castle;
};

void TestDiskPlaces::init()
{
    m_bench = std::make_unique<LabBench>();
    m_folder = std::make_unique<QTemporaryDir>();
    m_castle = stageCastle(1, 1);
    provideImage(*m_bench, m_castle);
}

void TestDiskPlaces::deploy()
{
    const auto site = openStage(*m_bench,
        m_castle,
        m_folder->path(),
        {m_bench->scheduler,
            m_bench->api,
            [] { return std::chrono::milliseconds {5}; },
            [](const HttpRequest &) { return Fate::Answered; },
            [](const HttpRequest &) {}});
    const auto done = runOnStage(*m_bench, site, Plan::Purpose::Deploy);
    QVERIFY(done.has_value());
    QVERIFY2(done->isComplete(), qPrintable(done->words.join(u'\n')));
}

void TestDiskPlaces::aCloneKeepsWhatItsTemplateHas_data()
{
    QTest::addColumn<QString>("place"); ///< of the cloud-init drive
    QTest::newRow("where the first data disk would be") << u"scsi1"_s;
    QTest::newRow("further on") << u"scsi2"_s;
    QTest::newRow("on another bus") << u"sata0"_s;
}

void TestDiskPlaces::aCloneKeepsWhatItsTemplateHas()
{
    QFETCH(QString, place);
    provideTemplates(*m_bench, m_castle, u"talos"_s);
    lab::Vm &original = m_bench->world.vms.at(9000);
    original.config[place] = original.config.take(u"ide2"_s);
    m_castle.groups.last().dataDisks
        = {{u"a"_s, Mebibytes::fromGibibytes(10)}, {u"b"_s, Mebibytes::fromGibibytes(20)}};
    deploy();
    if (QTest::currentTestFailed()) {
        return;
    }
    QCOMPARE(worker().cloudInitDrive(), place);
    QStringList sizes;
    for (const QString &key : worker().drives()) {
        const auto drive = worker().drive(key);
        if (key.startsWith("scsi"_L1) && drive.values.value(u"media"_s) != "cdrom"_L1) {
            sizes << drive.values.value(u"size"_s);
        }
    }
    QCOMPARE(sizes, (QStringList {u"40G"_s, u"10G"_s, u"20G"_s}));
}

void TestDiskPlaces::aDiskThatIsAddedReplacesNothing_data()
{
    QTest::addColumn<QString>("there"); ///< what a person connected behind the last disk
    QTest::newRow("a CD drive") << u"none,media=cdrom"_s;
    QTest::newRow("a disk whose size is not told") << u"vmdata:7/mine.raw,backup=0"_s;
}

void TestDiskPlaces::aDiskThatIsAddedReplacesNothing()
{
    QFETCH(QString, there);
    m_castle.groups.last().dataDisks = {{u"a"_s, Mebibytes::fromGibibytes(10)}};
    deploy();
    forgetConfigs(*m_bench);
    m_bench->world.hosts[u"pve1"_s].storages[u"vmdata"_s].volumes[u"7/mine.raw"_s]
        = {.content = u"images"_s,
            .format = u"raw"_s,
            .size = 1 << 30,
            .vmid = 7,
            .created = 0,
            .image = {}};
    worker().config[u"scsi2"_s] = there;
    m_castle.groups.last().dataDisks.insert(u"b"_s, Mebibytes::fromGibibytes(20));
    deploy();
    if (QTest::currentTestFailed()) {
        return;
    }
    QCOMPARE(worker().config.value(u"scsi2"_s), there);
    QCOMPARE(worker().drive(u"scsi3"_s).values.value(u"size"_s), u"20G"_s);
}

QTEST_GUILESS_MAIN(TestDiskPlaces)

} // namespace tst_diskplaces

#include "tst_diskplaces.moc"
