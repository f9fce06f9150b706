// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxcapabilities.h"
#include "backends/providers/proxmox/api/vmwire.h"
#include "tests/backends/providers/proxmox/api/vmspecs.h"

#include <QJsonDocument>
#include <QTest>

#include <ranges>

namespace tst_vmwire {

using namespace castello;
using namespace Qt::StringLiterals;

class TestVmWire : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void createsWhatTalosNeeds_data();
    void createsWhatTalosNeeds();
    void createsNothingElse();
    void withAnIsoTheDiskIsEmpty();
    void variants();
    void eachNetworkHasACard();
    void takesTheProcessorThatIsAskedFor();
    void dataDisksReplaceNothing();
    void clonesWithTheClaim();
    void makesACloneTheMachine();
    void leavesWhatTheTemplateDecides();
    void readsATemplate();
    void findsTheAddress_data();
    void findsTheAddress();
    void readsAConfig();
    void readsWhatOthersMake();
    void diskSizes();

    void aCloneKeepsItsAgentSettingUnlessThatIsHarmless()
    {
        VmSpec spec;
        const auto setsAgent = [&spec] {
            return std::ranges::contains(
                cloneConfigParameters(spec, {}, {}, {}) | std::views::keys, u"agent"_s);
        };
        spec.enablesAgent = ProxmoxCapabilities::of({u"8.3.0"_s, u"8.3"_s})->fallsBackToAcpi();
        QVERIFY(!setsAgent());
        spec.enablesAgent = ProxmoxCapabilities().fallsBackToAcpi();
        QVERIFY(setsAgent());
    }

    void clearsTheProtectionThatACloneInherited()
    {
        ObservedVm clone;
        clone.isProtected = true;
        clone.claim.emplace();
        const auto clears = [&clone] {
            return cloneConfigParameters({}, {}, clone, {})
                .contains(std::pair(u"protection"_s, u"0"_s));
        };
        QVERIFY(!clears()); // a user protected the finished machine
        clone.claim->clone = QUuid::createUuid();
        QVERIFY(clears());
    }
};

static QMap<QString, QString> parametersOf(const VmSpec &spec)
{
    QMap<QString, QString> parameters;
    for (const auto &[key, value] : createParameters(spec)) {
        parameters.insert(key, value);
    }
    return parameters;
}

void TestVmWire::createsWhatTalosNeeds_data()
{
    QTest::addColumn<QString>("value");
    const auto row = [](const char *key, const QString &value) { QTest::newRow(key) << value; };
    row("vmid", u"420"_s);
    row("name", u"worker-1"_s);
    row("pool", u"tazlab"_s);
    row("description", u"a castle's worker"_s);
    row("ostype", u"l26"_s);
    row("machine", u"q35"_s);
    row("bios", u"ovmf"_s);
    row("efidisk0", u"vmdata:1,efitype=4m,pre-enrolled-keys=0"_s);
    row("cpu", u"x86-64-v2-AES"_s);
    row("cores", u"4"_s);
    row("memory", u"8192"_s);
    row("balloon", u"0"_s);
    row("onboot", u"1"_s);
    row("scsihw", u"virtio-scsi-pci"_s);
    row("scsi0", u"vmdata:0,import-from=local:import/guest.qcow2,discard=on,ssd=1"_s);
    row("ide2", u"vmdata:cloudinit"_s);
    row("citype", u"nocloud"_s);
    row("ipconfig0", u"ip=192.168.1.155/24,gw=192.168.1.1"_s);
    row("nameserver", u"192.168.1.1"_s);
    row("net0", u"virtio=BC:24:11:00:01:55,bridge=vmbr0"_s);
    row("serial0", u"socket"_s);
    row("vga", u"serial0"_s);
    row("agent", u"enabled=1"_s);
    row("boot", u"order=scsi0"_s);
    row("smbios1", u"uuid=6f1b0c52-3f5e-5a53-9d0a-0f3c1f2b4a01"_s);
    row("start", u"0"_s);
}

void TestVmWire::createsWhatTalosNeeds()
{
    QTEST(parametersOf(test::workerSpec()).value(QString::fromLatin1(QTest::currentDataTag())),
        "value");
}

void TestVmWire::createsNothingElse()
{
    QCOMPARE(
        createParameters(test::workerSpec()).size(), 26); // the rows above; tags are set afterwards
}

void TestVmWire::withAnIsoTheDiskIsEmpty()
{
    VmSpec spec = test::workerSpec();
    spec.image = u"local:iso/talos.iso"_s;
    spec.systemDisk = {40 * 1024 - 1};
    QMap<QString, QString> wanted = parametersOf(test::workerSpec());
    wanted[u"scsi0"_s] = u"vmdata:40,discard=on,ssd=1"_s;
    wanted[u"ide0"_s] = u"local:iso/talos.iso,media=cdrom"_s;
    wanted[u"boot"_s] = u"order=scsi0;ide0"_s;
    QCOMPARE(parametersOf(spec), wanted);
}

static QMap<QString, QString> mapOf(const FormParameters &list)
{
    QMap<QString, QString> parameters;
    for (const auto &[key, value] : list) {
        parameters.insert(key, value);
    }
    return parameters;
}

void TestVmWire::eachNetworkHasACard()
{
    VmSpec spec = test::workerSpec();
    VmCard second = spec.cards.first();
    second.mac = MacAddress::parse(u"BC:24:11:00:02:55").value();
    second.vlan = 20;
    second.address = IpAddress::parse(u"10.0.0.5").value();
    second.gateway.reset();
    spec.cards.append(second);
    const auto created = parametersOf(spec);
    QCOMPARE(created.value(u"net1"_s), u"virtio=BC:24:11:00:02:55,bridge=vmbr0,tag=20"_s);
    QVERIFY(!created.contains(u"ipconfig1"_s)); // the machine config says it

    ObservedVm vm; // has only the first one
    vm.cores = spec.cores;
    vm.memory = spec.memory;
    vm.macs = {spec.cards.first().mac};
    vm.address = IpAddress::parse(u"192.168.1.155"_s).value();
    const auto changed = mapOf(changeParameters(spec, {}, vm));
    QCOMPARE(changed.keys(), QStringList {u"net1"_s});
}

void TestVmWire::takesTheProcessorThatIsAskedFor()
{
    VmSpec spec = test::workerSpec();
    spec.proxmox.cpuType = u"host"_s;
    QCOMPARE(parametersOf(spec).value(u"cpu"_s), u"host"_s);
    ObservedVm vm;
    readVmConfig({{u"cpu"_s, u"cputype=host"_s}}, &vm);
    QCOMPARE(vm.proxmox.cpuType, u"host"_s);
    QVERIFY(!mapOf(changeParameters(spec, {}, vm)).contains(u"cpu"_s));
    for (const auto &written : {u"host,flags=+aes;+pcid"_s,
             u"cputype=host,flags=+pcid;+aes"_s,
             u"flags=+aes;+pcid,cputype=host"_s}) {
        readVmConfig({{u"cpu"_s, written}}, &vm);
        spec.proxmox.cpuType = u"host,flags=+aes;+pcid"_s;
        QVERIFY2(!mapOf(changeParameters(spec, {}, vm)).contains(u"cpu"_s),
            qPrintable(vm.proxmox.cpuType));
        spec.proxmox.cpuType = u"host"_s; // then flags are whose who set them
        QVERIFY(!mapOf(changeParameters(spec, {}, vm)).contains(u"cpu"_s));
    }
    vm.proxmox.cpuType = u"kvm64"_s;
    QCOMPARE(mapOf(changeParameters(spec, {}, vm)).value(u"cpu"_s), u"host"_s);
}

void TestVmWire::dataDisksReplaceNothing()
{
    VmSpec spec = test::workerSpec();
    spec.dataDisks = {Mebibytes::fromGibibytes(10), Mebibytes::fromGibibytes(20)};
    const QJsonObject config {{u"scsi0"_s, u"x:base-1-disk-0,size=2G"_s},
        {u"scsi1"_s, u"x:vm-1-cloudinit,media=cdrom"_s},
        {u"ide2"_s, u"none,media=cdrom"_s},
        {u"scsihw"_s, u"virtio-scsi-pci"_s},
        {u"unused0"_s, u"x:vm-1-disk-3"_s}};
    const QStringList taken = drivePlaces(config);
    QCOMPARE(taken, (QStringList {u"ide2"_s, u"scsi0"_s, u"scsi1"_s}));
    ObservedVm clone;
    readVmConfig(config, &clone);
    const auto beside = mapOf(cloneConfigParameters(spec, {}, clone, taken));
    QVERIFY(!beside.contains(u"scsi1"_s) && !beside.contains(u"ide2"_s));
    QVERIFY(beside.value(u"scsi2"_s).contains(u":10,"_s));
    QVERIFY(beside.value(u"scsi3"_s).contains(u":20,"_s));
    clone.proxmox.hasCloudInitDrive = false;
    QVERIFY(mapOf(cloneConfigParameters(spec, {}, clone, taken)).contains(u"ide0"_s));
}

void TestVmWire::clonesWithTheClaim()
{
    CloneSpec spec {{u"home"_s, u"pve1"_s},
        9000,
        420,
        u"worker-1"_s,
        u"tazlab"_s,
        u"a castle's worker"_s,
        true,
        u"vmdata"_s};
    const QMap<QString, QString> linked {{u"newid"_s, u"420"_s},
        {u"name"_s, u"worker-1"_s},
        {u"pool"_s, u"tazlab"_s},
        {u"description"_s, u"a castle's worker"_s},
        {u"full"_s, u"0"_s}};
    QCOMPARE(mapOf(cloneParameters(spec)), linked);
    spec.isLinked = false;
    QMap<QString, QString> full = linked;
    full[u"full"_s] = u"1"_s;
    full[u"storage"_s] = u"vmdata"_s;
    QCOMPARE(mapOf(cloneParameters(spec)), full);
}

void TestVmWire::makesACloneTheMachine()
{
    VmSpec spec = test::workerSpec();
    spec.dataDisks = {Mebibytes::fromGibibytes(100)};
    const auto parameters
        = mapOf(cloneConfigParameters(spec, {u"castello-0b5c"_s, u"worker"_s}, {}));
    const QMap<QString, QString> wanted {{u"description"_s, u"a castle's worker"_s},
        {u"tags"_s, u"castello-0b5c;worker"_s},
        {u"smbios1"_s, u"uuid=6f1b0c52-3f5e-5a53-9d0a-0f3c1f2b4a01"_s},
        {u"sockets"_s, u"1"_s},
        {u"cores"_s, u"4"_s},
        {u"memory"_s, u"8192"_s},
        {u"balloon"_s, u"0"_s},
        {u"onboot"_s, u"1"_s},
        {u"citype"_s, u"nocloud"_s},
        {u"ipconfig0"_s, u"ip=192.168.1.155/24,gw=192.168.1.1"_s},
        {u"nameserver"_s, u"192.168.1.1"_s},
        {u"net0"_s, u"virtio=BC:24:11:00:01:55,bridge=vmbr0"_s},

        {u"boot"_s, u"order=scsi0"_s},
        {u"cpu"_s, u"x86-64-v2-AES"_s},
        {u"ide2"_s, u"vmdata:cloudinit"_s},
        {u"scsi1"_s, u"vmdata:100,discard=on,ssd=1"_s}};
    QCOMPARE(parameters, wanted);
}

void TestVmWire::leavesWhatTheTemplateDecides()
{
    ObservedVm clone;
    clone.proxmox.hasCloudInitDrive = true;
    clone.proxmox.cpuType = u"host"_s;
    const auto parameters = mapOf(cloneConfigParameters(test::workerSpec(), {}, clone));
    for (const QString &key : {u"cpu"_s, u"ide2"_s, u"bios"_s, u"scsi0"_s, u"scsihw"_s}) {
        QVERIFY2(!parameters.contains(key), qPrintable(key));
    }
}

void TestVmWire::readsATemplate()
{
    const auto found = toTemplate({{u"scsi0"_s, u"vmdata:base-900-disk-1,size=10G"_s},
        {u"efidisk0"_s, u"fast:base-900-disk-0,efitype=4m,size=4M"_s},
        {u"ide2"_s, u"vmdata:vm-900-cloudinit,media=cdrom"_s},
        {u"ide0"_s, u"local:iso/talos.iso,media=cdrom,size=300M"_s},
        {u"ide1"_s, u"none,media=cdrom"_s},
        {u"net0"_s, u"virtio=BC:24:11:00:00:01,bridge=vmbr7"_s},
        {u"cicustom"_s, u"user=local:snippets/x.yaml"_s},
        {u"template"_s, 1}});
    QCOMPARE(found.disks, (QMap<QString, Mebibytes> {{u"scsi0"_s, Mebibytes::fromGibibytes(10)}}));
    QCOMPARE(found.storages, (QStringList {u"fast"_s, u"vmdata"_s}));
    QCOMPARE(found.bridges, QStringList {u"vmbr7"_s});
    QVERIFY(found.hasOwnCloudInit);
    QVERIFY(!toTemplate({}).hasOwnCloudInit);
}

void TestVmWire::variants()
{
    VmSpec spec = test::workerSpec();
    spec.dataDisks = {Mebibytes::fromGibibytes(100), {1536}};
    spec.cards[0].vlan = 20;
    spec.cards[0].address = IpAddress::parse(u"fd00::155").value();
    spec.cards[0].gateway = IpAddress::parse(u"fd00::1").value();
    spec.cards[0].prefixLength = 64;
    spec.nameservers
        = {IpAddress::parse(u"192.168.1.1").value(), IpAddress::parse(u"9.9.9.9").value()};
    const auto parameters = parametersOf(spec);
    QCOMPARE(parameters.value(u"scsi1"_s), u"vmdata:100,discard=on,ssd=1"_s);
    QCOMPARE(parameters.value(u"scsi2"_s), u"vmdata:2,discard=on,ssd=1"_s);
    QCOMPARE(parameters.value(u"net0"_s), u"virtio=BC:24:11:00:01:55,bridge=vmbr0,tag=20"_s);
    QCOMPARE(parameters.value(u"ipconfig0"_s), u"ip6=fd00::155/64,gw6=fd00::1"_s);
    QCOMPARE(parameters.value(u"nameserver"_s), u"192.168.1.1 9.9.9.9"_s);

    spec.cards[0].gateway.reset();
    spec.nameservers.clear();
    QCOMPARE(parametersOf(spec).value(u"ipconfig0"_s), u"ip6=fd00::155/64"_s);
    QVERIFY(!parametersOf(spec).contains(u"nameserver"_s));
}

static ObservedVm read(const QByteArray &json)
{
    ObservedVm vm;
    const QJsonDocument document = QJsonDocument::fromJson(json);
    Q_ASSERT(document.isObject());
    readVmConfig(document.object(), &vm);
    return vm;
}

void TestVmWire::readsAConfig()
{
    const ObservedVm vm = read(R"({
        "name": "worker-1", "cores": 4, "memory": "8192", "tags": "worker;castello-0b5c", "digest": "abc",
        "description": "words\n{\"castello\":1}", "smbios1": "uuid=6f1b0c52-3f5e-5a53-9d0a-0f3c1f2b4a01",
        "net0": "virtio=BC:24:11:00:01:55,bridge=vmbr0", "ipconfig0": "ip=192.168.1.155/24,gw=192.168.1.1",
        "efidisk0": "vmdata:420/vm-420-disk-0.raw,efitype=4m,pre-enrolled-keys=0,size=528K",
        "scsi0": "vmdata:420/vm-420-disk-1.qcow2,discard=on,size=40G,ssd=1",
        "scsi1": "vmdata:420/vm-420-disk-2.qcow2,size=1536M",
        "ide0": "local:iso/talos.iso,media=cdrom,size=300M",
        "ide2": "vmdata:420/vm-420-cloudinit.qcow2,media=cdrom,size=4M", "scsihw": "virtio-scsi-pci", "unknown": [1]})");
    QCOMPARE(vm.name, u"worker-1"_s);
    QCOMPARE(vm.cores, 4);
    QCOMPARE(vm.memory, Mebibytes::fromGibibytes(8));
    QCOMPARE(vm.tags, (QStringList {u"castello-0b5c"_s, u"worker"_s}));
    QCOMPARE(vm.description, u"words\n{\"castello\":1}"_s);
    QCOMPARE(vm.systemUuid, QUuid(u"6f1b0c52-3f5e-5a53-9d0a-0f3c1f2b4a01"_s));
    QCOMPARE(vm.macs, QList {MacAddress::parse(u"BC:24:11:00:01:55").value()});
    QCOMPARE(vm.addressing, u"ip=192.168.1.155/24,gw=192.168.1.1"_s);
    QCOMPARE(vm.digest, u"abc"_s);
    QCOMPARE(vm.iso, u"local:iso/talos.iso"_s);
    QCOMPARE(vm.disks,
        (QMap<QString, Mebibytes> {
            {u"scsi0"_s, Mebibytes::fromGibibytes(40)}, {u"scsi1"_s, {1536}}}));
    QVERIFY(!vm.isTemplate);
    QVERIFY(vm.lock.isEmpty());
}

void TestVmWire::readsWhatOthersMake()
{
    const ObservedVm vm = read(R"({
        "memory": "current=2048", "template": 1, "lock": "clone", "tags": "b, a",
        "smbios1": "uuid=NmYxYjBjNTItM2Y1ZS01YTUzLTlkMGEtMGYzYzFmMmI0YTAx,base64=1,serial=YQ==",
        "net0": "model=virtio,macaddr=bc:24:11:00:01:55,bridge=vmbr0", "net10": "e1000=BC:24:11:00:01:57,bridge=vmbr0",
        "net2": "virtio=BC:24:11:00:01:56,bridge=vmbr1", "sata0": "none,media=cdrom", "unused0": "vmdata:1/x.raw,size=9G"})");
    QCOMPARE(vm.memory, Mebibytes::fromGibibytes(2));
    QVERIFY(vm.isTemplate);
    QCOMPARE(vm.lock, u"clone"_s);
    QCOMPARE(vm.tags, (QStringList {u"a"_s, u"b"_s}));
    QCOMPARE(vm.systemUuid, QUuid(u"6f1b0c52-3f5e-5a53-9d0a-0f3c1f2b4a01"_s));
    QStringList macs;
    for (const MacAddress &mac : vm.macs) {
        if (mac != MacAddress()) { // by slot
            macs << mac.toString();
        }
    }
    QCOMPARE(vm.macs.size(), 11);
    QCOMPARE(macs,
        (QStringList {u"BC:24:11:00:01:55"_s, u"BC:24:11:00:01:56"_s, u"BC:24:11:00:01:57"_s}));
    QVERIFY(vm.disks.isEmpty());
    QCOMPARE(vm.cores, 1);

    const ObservedVm bare = read("{}");
    QCOMPARE(bare.memory, Mebibytes {512}); // Proxmox's own defaults
    QCOMPARE(bare.systemUuid, std::nullopt);
    QCOMPARE(read(R"({"smbios1":"uuid=nonsense"})").systemUuid, std::nullopt);
}

void TestVmWire::diskSizes()
{
    QCOMPARE(toDiskSize(Mebibytes::fromGibibytes(40)), u"40G"_s);
    QCOMPARE(toDiskSize({1536}), u"1536M"_s);
}

void TestVmWire::findsTheAddress_data()
{
    QTest::addColumn<QString>("ipConfig");
    QTest::addColumn<QString>("address");
    QTest::newRow("with its prefix")
        << u"ip=192.168.1.155/24,gw=192.168.1.1"_s << u"192.168.1.155"_s;
    QTest::newRow("behind the gateway")
        << u"gw=192.168.1.1,ip=192.168.1.155/24"_s << u"192.168.1.155"_s;
    QTest::newRow("IPv6") << u"ip6=fd00::9/64"_s << u"fd00::9"_s;
    QTest::newRow("IPv6 where IPv4 is given out") << u"ip=dhcp,ip6=fd00::9/64"_s << u"fd00::9"_s;
    QTest::newRow("given out") << u"ip=dhcp"_s << QString();
    QTest::newRow("only a gateway") << u"gw=192.168.1.1"_s << QString();
    QTest::newRow("nothing") << QString() << QString();
}

void TestVmWire::findsTheAddress()
{
    QFETCH(QString, ipConfig);
    const auto address = firstAddressOf(ipConfig);
    QTEST(address ? address->toString() : QString(), "address");
}

QTEST_GUILESS_MAIN(TestVmWire)

} // namespace tst_vmwire

#include "tst_vmwire.moc"
