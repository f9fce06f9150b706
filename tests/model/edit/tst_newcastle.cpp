// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/castledocument.h"
#include "model/edit/newcastle.h"
#include "tests/support/castlebuilder.h"

#include <QTest>

namespace tst_newcastle {

using namespace castello;
using namespace Qt::StringLiterals;
using test::CastleBuilder;

class TestNewCastle : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void anEmptyOneReads();
    void readsAsWhatWasWritten_data();
    void readsAsWhatWasWritten();
    void isWrittenForPeople();
};

void TestNewCastle::anEmptyOneReads()
{
    const CastleDocument document = CastleDocument::fromText(newCastleText(u"mine"_s));
    QVERIFY(document.castle());
    QCOMPARE(document.castle()->name, u"mine"_s);
    QCOMPARE(document.castle()->versions, usualVersions());
}

void TestNewCastle::readsAsWhatWasWritten_data()
{
    QTest::addColumn<Castle>("castle");
    QTest::newRow("the sample") << CastleBuilder().castle();
    QTest::newRow("all components") << CastleBuilder().allComponents().castle();
    Castle rich = CastleBuilder().castle();
    rich.id = QUuid::createUuidV5(QUuid(), u"x"_s);
    rich.isProtected = true;
    rich.lifetime = test::parsed<Lifetime>(u"12h"_s);
    rich.secrets.bundle = u"keys/talos.sops.yaml"_s;
    rich.cluster.podSubnet = test::parsed<Cidr>(u"10.42.0.0/16"_s);
    rich.cluster.serviceSubnet = test::parsed<Cidr>(u"10.43.0.0/16"_s);
    rich.cluster.dualStack = true;
    rich.cluster.podSubnetIpv6 = test::parsed<Cidr>(u"fd00:42::/56"_s);
    rich.cluster.serviceSubnetIpv6 = test::parsed<Cidr>(u"fd00:43::/112"_s);
    rich.cluster.diskEncryption = kKeyOfMachine;
    rich.networks[u"lan"_s].ipv6 = test::parsed<Cidr>(u"fd00:1::/64"_s);
    rich.networks[u"lan"_s].ipv6Gateway = test::parsed<IpAddress>(u"fd00:1::1"_s);
    rich.components.certManager = CertManager {
        AcmeIssuer::Production, u"me@tazlab.net"_s, AcmeChallenge::DigitalOcean, u"dns"_s};
    rich.cluster.cni = Cni::None;
    rich.cluster.kubeProxy = false;
    rich.cluster.workloadsOnControlPlanes = true;
    rich.cluster.dnsDomain = u"lab.local"_s;
    rich.cluster.sysctls = {{u"vm.max_map_count"_s, u"262144"_s}};
    rich.cluster.kernelModules = {u"nvme_tcp"_s};
    rich.cluster.registryMirrors = {{u"docker.io"_s, u"https://mirror.lan"_s}};
    const YamlValue text = YamlValue(u"two\n\nlines: \"x\"\n"_s);
    const TalosPatch patch {
        {YamlValue::mapping({{u"machine"_s, YamlValue::mapping({{u"x"_s, text}})}})}, {}};
    rich.cluster.patches = {patch};
    rich.groups.last().patches = {patch};
    rich.groups.last().labels = {{u"disk"_s, u"true"_s}};
    rich.groups.last().taints = {{u"gpu"_s, u"yes:NoSchedule"_s}};
    rich.groups.last().proxmox.cpuType = u"host"_s;
    rich.groups.last().overrides[2].patches = {patch};
    rich.groups.last().overrides[2].memory = Mebibytes::fromGibibytes(12);
    rich.groups.last().overrides[3].absent = true;
    QTest::newRow("a rich one") << rich;
}

void TestNewCastle::readsAsWhatWasWritten()
{
    QFETCH(Castle, castle);
    const QByteArray text = castleText(castle);
    const CastleDocument document = CastleDocument::fromText(text);
    QVERIFY2(document.castle(), text);
    QVERIFY2(*document.castle() == castle, text);
}

void TestNewCastle::isWrittenForPeople()
{
    const QByteArray text = castleText(CastleBuilder().castle());
    QVERIFY2(text.contains("\n  lan:\n    cidr: 192.168.1.0/24\n"), text);
    QVERIFY2(text.contains("\n    addresses: {lan: 192.168.1.155-192.168.1.179}\n"), text);
    QVERIFY2(text.contains("\n\ngroups:\n"), text);
}

QTEST_GUILESS_MAIN(TestNewCastle)

} // namespace tst_newcastle

#include "tst_newcastle.moc"
