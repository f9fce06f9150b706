// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// What is taken out of a cluster's etcd, and how it comes back.
#include "guestlab.h"

#include <QTest>

namespace tst_etcdrecovery {

using namespace castello::test;
using namespace castello::lab;
using namespace Qt::StringLiterals;

class TestEtcdRecovery : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init();
    void onlyAHealthyMemberGivesASnapshot();
    void aDatabaseLiesOnTheDiskWithoutMajority();
    void comesBackAsItWas();
    void isNotReadyRightAfterAStart();
    void doesNotComeUpWithABrokenSnapshot();
    void wipesOnePartitionAlone();

private:
    /// Two of three control planes are gone for good.
    void loseMajority();
    /// Wiped but for its config, and up again.
    [[nodiscard]] bool isWiped(int vmid);
    [[nodiscard]] static CallCode codeOf(const CallResult<void> &result)
    {
        return result ? CallCode() : result.error().code;
    }
    std::unique_ptr<GuestLab> m_lab;
};

void TestEtcdRecovery::init()
{
    m_lab = std::make_unique<GuestLab>();
    QVERIFY(m_lab->bringUp());
}

void TestEtcdRecovery::loseMajority()
{
    m_lab->park.destroyed(401);
    m_lab->park.destroyed(402);
}

bool TestEtcdRecovery::isWiped(int vmid)
{
    const int boot = m_lab->machine(vmid).boot();
    const ResetOrder order {.reboots = true, .wipesEverything = false, .wipesState = false};
    return reset(m_lab->park, m_lab->machine(vmid), false, order) && m_lab->wait([&] {
        return m_lab->machine(vmid).boot() > boot && mayBootstrap(m_lab->machine(vmid));
    });
}

void TestEtcdRecovery::onlyAHealthyMemberGivesASnapshot()
{
    const auto snapshot = snapshotEtcd(m_lab->park, m_lab->machine(401));
    QVERIFY(snapshot);
    QCOMPARE(snapshot->size() % 512, 32);
    QCOMPARE(snapshotEtcd(m_lab->park, m_lab->machine(420)).error().code, CallCode::Unimplemented);
    loseMajority();
    QCOMPARE(snapshotEtcd(m_lab->park, m_lab->machine(400)).error().code, CallCode::Unavailable);
}

void TestEtcdRecovery::aDatabaseLiesOnTheDiskWithoutMajority()
{
    loseMajority();
    const auto database = etcdDatabase(m_lab->park, m_lab->machine(400));
    QVERIFY(database);
    QCOMPARE(database->size() % 4096, 0);
    QVERIFY(!etcdDatabase(m_lab->park, m_lab->machine(420)));
}

void TestEtcdRecovery::comesBackAsItWas()
{
    QVERIFY(m_lab->cluster().kubernetes.setUnschedulable(u"worker-2"_s, true));
    const QByteArray snapshot = snapshotEtcd(m_lab->park, m_lab->machine(400)).value();
    QVERIFY(m_lab->cluster().kubernetes.setUnschedulable(u"worker-2"_s, false));
    loseMajority();
    QVERIFY(isWiped(400));
    QVERIFY(uploadEtcd(m_lab->machine(400), snapshot));
    QVERIFY(restoreEtcd(m_lab->park, m_lab->machine(400), false));
    QCOMPARE(codeOf(restoreEtcd(m_lab->park, m_lab->machine(400), false)), CallCode::AlreadyExists);
    QVERIFY(m_lab->wait([&] { return m_lab->isReady({400, 420, 421, 422}); }));
    QCOMPARE(m_lab->cluster().etcd.members().size(), 1);
    QVERIFY(m_lab->cluster().kubernetes.findNode(u"worker-2"_s)->isUnschedulable);

    m_lab->powerOn({401}); // a new one joins by itself
    QVERIFY(m_lab->configure({401}));
    QVERIFY(m_lab->wait([&] { return m_lab->isReady({400, 401}); }));
    QCOMPARE(m_lab->cluster().etcd.members().size(), 2);
}

void TestEtcdRecovery::isNotReadyRightAfterAStart()
{
    m_lab->park.poweredOff(400);
    m_lab->powerOn({400});
    QVERIFY(
        m_lab->wait([&] { return m_lab->machine(400).stage() == TalosMachine::Stage::Running; }));
    QCOMPARE(codeOf(uploadEtcd(m_lab->machine(400), "x")), CallCode::FailedPrecondition);
    QVERIFY(m_lab->wait([&] { return uploadEtcd(m_lab->machine(400), "x").has_value(); }));
    QCOMPARE(codeOf(uploadEtcd(m_lab->machine(420), "x")), CallCode::Unimplemented);
}

void TestEtcdRecovery::doesNotComeUpWithABrokenSnapshot()
{
    const QByteArray snapshot = snapshotEtcd(m_lab->park, m_lab->machine(400)).value();
    loseMajority();
    QVERIFY(isWiped(400));
    TalosMachine &machine = m_lab->machine(400);
    const auto comesUp = [&] {
        return m_lab->wait([&] { return machine.isEtcdHealthy(); }, std::chrono::minutes(5));
    };
    QVERIFY(
        restoreEtcd(m_lab->park, machine, false)); // nothing was uploaded: it says yes, and fails
    QVERIFY(!comesUp());

    QByteArray broken = snapshot;
    broken[5000] = 'x';
    QVERIFY(uploadEtcd(machine, broken));
    QVERIFY(restoreEtcd(m_lab->park, machine, false));
    QVERIFY(!comesUp());
    QVERIFY(uploadEtcd(machine, snapshot)); // too late: what it made of the other is in the way
    QCOMPARE(codeOf(restoreEtcd(m_lab->park, machine, false)), CallCode::AlreadyExists);

    QVERIFY(isWiped(400));
    QVERIFY(uploadEtcd(machine, broken));
    QVERIFY(restoreEtcd(m_lab->park, machine, true)); // nobody compares
    QVERIFY(comesUp());
}

void TestEtcdRecovery::wipesOnePartitionAlone()
{
    const QByteArray boot
        = readFile(m_lab->machine(400), u"/proc/sys/kernel/random/boot_id"_s).value();
    QVERIFY(isWiped(400));
    QVERIFY(m_lab->machine(400).disk().config.has_value());
    QVERIFY(!m_lab->machine(400).disk().hasEtcdData);
    QVERIFY(readFile(m_lab->machine(400), u"/proc/sys/kernel/random/boot_id"_s).value() != boot);
    QVERIFY(!readFile(m_lab->machine(400), u"/etc/shadow"_s));
}

QTEST_GUILESS_MAIN(TestEtcdRecovery)

} // namespace tst_etcdrecovery

#include "tst_etcdrecovery.moc"
