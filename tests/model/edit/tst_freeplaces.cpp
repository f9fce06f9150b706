// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/alterations.h"
#include "model/edit/freeplaces.h"
#include "model/providers/proxmox/newprovider.h"
#include "tests/support/gesturing.h"
#include "tests/support/sample.h"

#include <QTest>

namespace tst_freeplaces {

using namespace castello;
using namespace Qt::StringLiterals;

class TestFreePlaces : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void leavesOthersTheirAddresses_data();
    void leavesOthersTheirAddresses();
    void leavesTheIpv6AddressesOfOthers();
    void aGroupGrowsAroundAServer();
    void whoIsTakenOutLeavesRoomForAServer();
    void theServerToBeReplacedIsNoMachine();
};

namespace {

const QString kLan = u"lan"_s;

Castle sample()
{
    return *CastleDocument::fromText(test::sampleCastleText()).castle();
}

using Choice = std::optional<AddressRange> (*)(const Castle &);

/// Everything that chooses addresses.
const QMap<QString, Choice> kChoices {
    {u"a virtual address"_s,
        [](const Castle &castle) -> std::optional<AddressRange> {
            const auto address = freeAddress(castle, kLan);
            return address ? std::optional(*AddressRange::parse(address->toString()))
                           : std::nullopt;
        }},
    {u"a new group"_s, [](const Castle &castle) { return freeRange(castle, kLan, 5, 3); }},
    {u"a pool"_s, [](const Castle &castle) { return lastFreeRange(castle, kLan, 11, 1); }},
    {u"a group that grows"_s,
        [](const Castle &castle) -> std::optional<AddressRange> {
            Group group = castle.groups.at(1);
            group.count = 40;
            return fittedAddresses(castle, group, kLan).value().ranges().last();
        }},
};

} // namespace

void TestFreePlaces::leavesOthersTheirAddresses_data()
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<QString>("yaml");
    const auto row = [](const char *name, const QString &path, const QString &yaml) {
        QTest::newRow(name) << path << yaml;
    };
    row("the Proxmox server", u"providers.home.url"_s, u"https://%1:8006"_s);
    row("a name server", u"networks.lan.dns"_s, u"[%1]"_s);
    row("a time server", u"networks.lan.ntp"_s, u"[%1]"_s);
    row("a registry mirror", u"cluster.registryMirrors"_s, u"{docker.io: 'http://%1:5000'}"_s);
    row("a repository", u"gitops.workloads.remote"_s, u"ssh://git@%1/tazlab/k8s"_s);
}

void TestFreePlaces::leavesOthersTheirAddresses()
{
    QFETCH(QString, path);
    QFETCH(QString, yaml);
    for (const auto &[name, choose] : kChoices.asKeyValueRange()) {
        const auto first = choose(sample());
        QVERIFY2(first, qPrintable(name));
        const IpAddress theirs = first->last(); // the one that it would have taken
        CastleDocument document = CastleDocument::fromText(test::sampleCastleText());
        QVERIFY(document.set(path, yaml.arg(theirs.toString())));
        const auto second = choose(*document.castle());
        QVERIFY2(second, qPrintable(name));
        QVERIFY2(!second->contains(theirs), qPrintable(name + u": "_s + second->toString()));
    }
}

void TestFreePlaces::leavesTheIpv6AddressesOfOthers()
{
    // Machines get the IPv6 address that ends like their IPv4 one.
    Castle castle = sample();
    const IpAddress first = freeRange(castle, kLan, 5, 3)->first();
    Network &lan = castle.networks[kLan];
    lan.ipv6 = Cidr::parse(u"fd00:1::/64").value();
    lan.dns = {IpAddress::parse(u"fd00:1::%1"_s.arg(first.toString().section(u'.', -1))).value()};
    QVERIFY(!freeRange(castle, kLan, 5, 3)->contains(first));
}

void TestFreePlaces::aGroupGrowsAroundAServer()
{
    test::GestureDocument document(test::sampleCastleText());
    QVERIFY(document.change(
        DocumentChange {u"move"_s, {{u"providers.home.url"_s, u"https://192.168.1.160:8006"_s}}}));
    // Within the range, and still no machine's: the group has three.
    QVERIFY(document.change(setGroupCount(document.castle(), u"groups.worker"_s, 8)));
    const AddressList range = document.castle().groups.at(1).addresses.value(kLan);
    QCOMPARE(range.at(0)->toString(), u"192.168.1.155"_s);
    QVERIFY2(
        !range.contains(IpAddress::parse(u"192.168.1.160").value()), qPrintable(range.toString()));
    QCOMPARE(document.rules(), QStringList());
}

void TestFreePlaces::whoIsTakenOutLeavesRoomForAServer()
{
    test::GestureDocument document(test::sampleCastleText());
    QVERIFY(document.change(DocumentChange {u"make room"_s,
        {{u"providers.home.url"_s, u"https://192.168.1.156:8006"_s},
            {u"groups.worker.count"_s, u"4"_s},
            {u"groups.worker.machines"_s, u"{worker-2: {absent: true}}"_s}}}));
    QCOMPARE(document.rules(), QStringList());
    // Nobody moves when the group grows.
    QVERIFY(document.change(setGroupCount(document.castle(), u"groups.worker"_s, 30)));
    QCOMPARE(document.castle().groups.at(1).addresses.value(kLan).toString(),
        u"192.168.1.155-192.168.1.184"_s);
    QCOMPARE(document.rules(), QStringList());
}

void TestFreePlaces::theServerToBeReplacedIsNoMachine()
{
    Castle castle = sample();
    castle.providers.clear();
    castle.groups[1].addresses[kLan] = AddressRange::parse(u"192.168.1.8-192.168.1.12").value();
    QCOMPARE(usualProvider(castle).url, u"https://192.168.1.13:8006"_s);
    castle.groups[1].addresses.clear();
    QCOMPARE(usualProvider(castle).url, u"https://192.168.1.10:8006"_s);
}

QTEST_GUILESS_MAIN(TestFreePlaces)

} // namespace tst_freeplaces

#include "tst_freeplaces.moc"
