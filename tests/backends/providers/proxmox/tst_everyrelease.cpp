// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// The Proxmox part of a deploy and a destroy on each release that the lab plays.
#include "tests/backends/providers/proxmox/vmstage.h"

#include <QTemporaryDir>
#include <QTest>

namespace tst_everyrelease {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestEveryRelease : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void deploysAndDestroys_data();
    void deploysAndDestroys();
    void outwaitsAShutdownThatItCannotOverrule();
    void refusesAnOldOne();
    void installsWhereTheStorageTakesIsosOnly();

private:
    void enter(const QString &release);
    std::optional<StageRun> run(Plan::Purpose purpose);
    /// What the VMs start from, each way once.
    [[nodiscard]] QStringList bootOrders() const;

    std::unique_ptr<LabBench> m_bench;
    std::unique_ptr<QTemporaryDir> m_folder;
    Castle m_castle = stageCastle(1, 2);
    QStringList m_stops; ///< bodies of the calls that stop a VM
};

void TestEveryRelease::enter(const QString &release)
{
    m_bench = std::make_unique<LabBench>();
    m_folder = std::make_unique<QTemporaryDir>();
    m_stops.clear();
    m_bench->world.release = lab::PveRelease::named(release).value();
    provideImage(*m_bench, m_castle);
}

std::optional<StageRun> TestEveryRelease::run(Plan::Purpose purpose)
{
    const auto site = openStage(*m_bench,
        m_castle,
        m_folder->path(),
        {m_bench->scheduler,
            m_bench->api,
            [] { return std::chrono::milliseconds {5}; },
            [](const HttpRequest &) { return Fate::Answered; },
            [this](const HttpRequest &request) {
                if (request.target.endsWith("/status/stop")) {
                    m_stops << QString::fromLatin1(request.body.value_or(QByteArray()));
                }
            }});
    return runOnStage(*m_bench, site, purpose);
}

QStringList TestEveryRelease::bootOrders() const
{
    QStringList orders;
    for (const auto &[vmid, vm] : m_bench->world.vms) {
        orders << vm.config.value(u"boot"_s) + u' ' + vm.drive(u"ide0"_s).head.section(u'/', 0, 0);
    }
    orders.removeDuplicates();
    return orders;
}

void TestEveryRelease::deploysAndDestroys_data()
{
    QTest::addColumn<QString>("release");
    QTest::addColumn<QString>("boots");
    QTest::addColumn<QString>("stops");
    QTest::addColumn<bool>("isUnderHa");
    const QString installed = u"order=scsi0;ide0 local:iso"_s;
    const QString imported = u"order=scsi0 "_s;
    const QString overruling = u"overrule-shutdown=1"_s;
    QTest::newRow("8.0") << u"8.0"_s << installed << QString() << false;
    QTest::newRow("8.3") << u"8.3"_s << installed << overruling << false;
    QTest::newRow("8.4") << u"8.4"_s << imported << overruling << false;
    QTest::newRow("9.2") << u"9.2"_s << imported << overruling << false;
    QTest::newRow("8.0, under HA") << u"8.0"_s << installed << QString() << true;
    QTest::newRow("8.3, under HA") << u"8.3"_s << installed << QString() << true;
    QTest::newRow("9.2, under HA") << u"9.2"_s << imported << QString() << true;
}

void TestEveryRelease::deploysAndDestroys()
{
    QFETCH(QString, release);
    QFETCH(QString, boots);
    QFETCH(QString, stops);
    QFETCH(bool, isUnderHa);
    m_castle.networks[u"lan"_s].vlan = 20;
    enter(release);
    const auto deployed = run(Plan::Purpose::Deploy);
    QVERIFY(deployed.has_value());
    QVERIFY2(deployed->isComplete(), qPrintable(deployed->words.join(u'\n')));
    QCOMPARE(m_bench->world.vms.size(), 3u);
    QCOMPARE(bootOrders(), QStringList {boots});
    for (const auto &[vmid, vm] : m_bench->world.vms) {
        const lab::Volume *disk = m_bench->world.findVolume(vm.host, vm.drive(u"scsi0"_s).head);
        QVERIFY(vm.isRunning && disk != nullptr && disk->size >= 32LL << 30);
        QVERIFY2(vm.config.value(u"net0"_s).contains("tag=20"_L1),
            qPrintable(vm.config.value(u"net0"_s)));
    }
    for (const auto &[vmid, vm] : m_bench->world.vms) {
        if (isUnderHa) {
            m_bench->world.ha.add(vmid);
        }
    }
    const auto destroyed = run(Plan::Purpose::Destroy);
    QVERIFY(destroyed.has_value());
    QVERIFY2(destroyed->isComplete(), qPrintable(destroyed->words.join(u'\n')));
    QVERIFY(m_bench->world.vms.empty());
    QCOMPARE(m_stops, (QStringList {stops, stops, stops}));
}

void TestEveryRelease::outwaitsAShutdownThatItCannotOverrule()
{
    enter(u"8.0"_s);
    const auto deployed = run(Plan::Purpose::Deploy);
    QVERIFY(deployed && deployed->isComplete());
    const auto &[vmid, vm] = *m_bench->world.vms.begin();
    m_bench->world.findVolume(vm.host, vm.drive(u"scsi0"_s).head)->image.clear(); // hears nothing
    const lab::ApiResponse begun = m_bench->call("POST",
        "/nodes/pve1/qemu/" + QByteArray::number(vmid) + "/status/shutdown",
        "forceStop=1&timeout=480");
    QCOMPARE(begun.status, 200);
    const auto destroyed = run(Plan::Purpose::Destroy);
    QVERIFY(destroyed.has_value());
    QVERIFY2(destroyed->isComplete(), qPrintable(destroyed->words.join(u'\n')));
    QVERIFY(m_bench->world.vms.empty());
}

void TestEveryRelease::refusesAnOldOne()
{
    enter(u"7.4"_s);
    const auto refused = run(Plan::Purpose::Deploy);
    QVERIFY(refused && refused->error);
    QCOMPARE(refused->error->code, ErrorCode::InvalidInput);
    QVERIFY2(refused->error->message.contains("Upgrade it to 8.0"_L1),
        qPrintable(refused->error->message));
    QVERIFY(m_bench->world.vms.empty());
}

void TestEveryRelease::installsWhereTheStorageTakesIsosOnly()
{
    enter(u"9.2"_s);
    m_bench->world.hosts[u"pve1"_s].storages[u"local"_s].content = {u"iso"_s};
    const auto deployed = run(Plan::Purpose::Deploy);
    QVERIFY(deployed && deployed->isComplete());
    QCOMPARE(bootOrders(), QStringList {u"order=scsi0;ide0 local:iso"_s});
}

QTEST_GUILESS_MAIN(TestEveryRelease)

} // namespace tst_everyrelease

#include "tst_everyrelease.moc"
