// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/hostaddresses.h"
#include "backends/providers/proxmox/preflight/hostaddresses.h"
#include "tests/backends/lab/core/labbench.h"
#include "tests/support/await.h"
#include "tests/support/castlebuilder.h"
#include "tests/support/labtransport.h"

#include <QTest>

namespace tst_hostaddresses {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

class TestHostAddresses : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aHostTellsItsOwn();
    void machinesLeaveThemAlone_data();
    void machinesLeaveThemAlone();
};

void TestHostAddresses::aHostTellsItsOwn()
{
    LabBench bench;
    bench.world.hosts[u"pve1"_s].address = u"192.168.1.11/24"_s;
    const auto wire = std::make_shared<LabTransport::Wire>(LabTransport::Wire {bench.scheduler,
        bench.api,
        [] { return 5ms; },
        [](const HttpRequest &) { return Fate::Answered; },
        [](const HttpRequest &) {}});
    ProxmoxConnection connection;
    connection.credentials = Secret("castello@pve!app=secret"); // with no more rights than needed
    const auto proxmox
        = ProxmoxWire::create(connection, std::make_shared<const LabTransport>(wire));
    const auto told = runInVirtualTime(bench.scheduler, readBridges(*proxmox, u"pve1"_s, {}));
    QVERIFY(told && told->has_value());
    QCOMPARE(**told, (HostBridges {{u"vmbr0"_s, {parsed<IpAddress>(u"192.168.1.11"_s)}}}));
}

void TestHostAddresses::machinesLeaveThemAlone_data()
{
    QTest::addColumn<QString>("address");
    QTest::addColumn<QString>("subject");
    QTest::newRow("elsewhere") << u"192.168.1.11"_s << QString();
    QTest::newRow("of a machine") << u"192.168.1.152"_s << u"groups.controlplane.addresses.lan"_s;
    QTest::newRow("the virtual one") << u"192.168.1.150"_s << u"cluster.endpoint.vip"_s;
    QTest::newRow("said by the castle already") << u"192.168.1.10"_s << QString();
}

void TestHostAddresses::machinesLeaveThemAlone()
{
    QFETCH(QString, address);
    QFETCH(QString, subject);
    const QList<Diagnostic> findings = judgeHostAddresses(CastleBuilder().castle(),
        u"home"_s,
        {{u"pve2"_s, {parsed<IpAddress>(address), parsed<IpAddress>(u"10.0.0.2"_s)}}});
    QCOMPARE(findings.size(), subject.isEmpty() ? 0 : 1);
    if (!findings.isEmpty()) {
        QCOMPARE(findings.first().rule, u"preflight-address"_s);
        QCOMPARE(findings.first().severity, Severity::Error);
        QCOMPARE(findings.first().subject, subject);
        QVERIFY(findings.first().summary.contains(address));
        QVERIFY(findings.first().summary.contains(u"home/pve2"));
    }
}

QTEST_GUILESS_MAIN(TestHostAddresses)

} // namespace tst_hostaddresses

#include "tst_hostaddresses.moc"
