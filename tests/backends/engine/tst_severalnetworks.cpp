// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Machines with a card in each of their networks.
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/backends/engine/castlestage.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_severalnetworks {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestSeveralNetworks : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void eachHasItsCard();
    void aLivingCastleGetsAnotherAndLosesIt();
};

namespace {

/// Connects the workers to a network of their own, on the same bridge.
void connectWorkers(Castle &castle, const QString &name, int vlan)
{
    Network network;
    network.cidr = parsed<Cidr>(u"10.%1.0.0/24"_s.arg(vlan));
    network.vlan = vlan;
    castle.networks.insert(name, network);
    proxmoxOf(castle.providers.first()).bridges.insert(name, u"vmbr0"_s);
    castle.groups.last().addresses.insert(
        name, parsed<AddressRange>(u"10.%1.0.10-10.%1.0.40"_s.arg(vlan)));
}

/// `net0` and so on of a VM, by its name.
QStringList cardsOf(CastleStage &stage, const QString &name)
{
    QStringList cards;
    for (const auto &[vmid, vm] : stage.universe.world.vms) {
        for (const auto &[key, value] : vm.config.asKeyValueRange()) {
            if (vm.name() == name && key.startsWith("net"_L1)) {
                cards.append(key + u' ' + value.section(u',', 1));
            }
        }
    }
    return cards;
}

} // namespace

void TestSeveralNetworks::eachHasItsCard()
{
    Castle castle = CastleBuilder().workers(1).castle();
    connectWorkers(castle, u"backup"_s, 20); // goes before `lan` by its name only
    CastleStage stage(castle);
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed);
    QVERIFY2((*deployed)->isComplete(), qPrintable((*deployed)->words.join(u'\n')));
    QCOMPARE(cardsOf(stage, u"worker-1"_s),
        (QStringList {u"net0 bridge=vmbr0"_s, u"net1 bridge=vmbr0,tag=20"_s}));
    QCOMPARE(cardsOf(stage, u"controlplane-1"_s), QStringList {u"net0 bridge=vmbr0"_s});
    const auto again = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(again && *again);
    QVERIFY((*again)->plan.steps.isEmpty());
}

void TestSeveralNetworks::aLivingCastleGetsAnotherAndLosesIt()
{
    CastleStage stage(CastleBuilder().workers(1).castle());
    const auto deployed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(deployed && *deployed && (*deployed)->isComplete());
    connectWorkers(stage.castle, u"storage"_s, 30);
    const auto changed = stage.run(Plan::Purpose::Deploy);
    QVERIFY(changed && *changed);
    QVERIFY2((*changed)->isComplete(), qPrintable((*changed)->words.join(u'\n')));
    QCOMPARE(cardsOf(stage, u"worker-1"_s),
        (QStringList {u"net0 bridge=vmbr0"_s, u"net1 bridge=vmbr0,tag=30"_s}));
    const auto again = stage.plan(Plan::Purpose::Deploy);
    QVERIFY(again && *again);
    QVERIFY((*again)->plan.steps.isEmpty());

    stage.castle.groups.last().addresses.remove(u"storage"_s);
    const auto back = stage.run(Plan::Purpose::Deploy);
    QVERIFY(back && *back && (*back)->isComplete());
    QCOMPARE(cardsOf(stage, u"worker-1"_s), QStringList {u"net0 bridge=vmbr0"_s});
}

QTEST_GUILESS_MAIN(TestSeveralNetworks)

} // namespace tst_severalnetworks

#include "tst_severalnetworks.moc"
