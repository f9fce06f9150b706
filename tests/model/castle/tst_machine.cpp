// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/machine.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_machine {

using namespace castello;
using namespace Qt::StringLiterals;
using test::CastleBuilder;
using test::parsed;

class TestMachine : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theClustersNetworkGoesFirst();
    void anotherNetworkChangesNoCard();
    void addressesEndAlike_data();
    void addressesEndAlike();
};

namespace {

Castle withNetwork(Castle castle, const QString &name, const QString &cidr)
{
    castle.networks[name].cidr = parsed<Cidr>(cidr);
    castle.groups.last().addresses.insert(name,
        parsed<AddressRange>(QString(cidr).replace(u".0/24"_s, u".10"_s) + u'-'
            + QString(cidr).replace(u".0/24"_s, u".90"_s)));
    return castle;
}

QMap<QString, MacAddress> cardsOf(const Machine &machine)
{
    QMap<QString, MacAddress> cards;
    for (const MachineInterface &card : machine.interfaces) {
        cards.insert(card.network, card.mac);
    }
    return cards;
}

} // namespace

void TestMachine::theClustersNetworkGoesFirst()
{
    Castle castle = withNetwork(CastleBuilder().castle(), u"backup"_s, u"10.0.0.0/24"_s);
    QCOMPARE(machinesOf(castle).last().interfaces.first().network, u"lan"_s); // has the endpoint
    castle.cluster.endpoint = {{}, {}, u"k8s.example.org"_s};
    QCOMPARE(machinesOf(castle).last().interfaces.first().network, u"lan"_s); // has the gateway
}

void TestMachine::anotherNetworkChangesNoCard()
{
    const Castle one = withNetwork(CastleBuilder().castle(), u"storage"_s, u"10.0.0.0/24"_s);
    const Castle two = withNetwork(one, u"backup"_s, u"10.1.0.0/24"_s);
    const auto before = cardsOf(machinesOf(one).last());
    const auto after = cardsOf(machinesOf(two).last());
    QCOMPARE(after.size(), 3);
    for (const auto &[network, mac] : before.asKeyValueRange()) {
        QCOMPARE(after.value(network), mac);
    }
}

void TestMachine::addressesEndAlike_data()
{
    QTest::addColumn<QString>("cidr");
    QTest::addColumn<QString>("address");
    QTest::addColumn<QString>("ipv6");
    QTest::newRow("/24") << u"192.168.1.0/24"_s << u"192.168.1.151"_s << u"fd00:1::151"_s;
    QTest::newRow("/16") << u"10.4.0.0/16"_s << u"10.4.12.7"_s << u"fd00:1::12:7"_s;
    QTest::newRow("/22") << u"10.4.0.0/22"_s << u"10.4.3.255"_s << u"fd00:1::3:255"_s;
    QTest::newRow("/28") << u"10.4.0.16/28"_s << u"10.4.0.20"_s << u"fd00:1::20"_s;
}

void TestMachine::addressesEndAlike()
{
    QFETCH(const QString, cidr);
    QFETCH(const QString, address);
    QFETCH(const QString, ipv6);
    Castle castle = CastleBuilder().castle();
    Network &lan = castle.networks[u"lan"_s];
    lan.cidr = parsed<Cidr>(cidr);
    castle.groups.first().addresses = {{u"lan"_s, parsed<AddressRange>(address)}};
    QVERIFY(!machinesOf(castle).first().interfaces.first().ipv6);
    lan.ipv6 = parsed<Cidr>(u"fd00:1::/64"_s);
    QCOMPARE(machinesOf(castle).first().interfaces.first().ipv6->toString(), ipv6);
}

QTEST_GUILESS_MAIN(TestMachine)

} // namespace tst_machine

#include "tst_machine.moc"
