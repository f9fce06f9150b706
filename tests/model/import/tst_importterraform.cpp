// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/proxmoxkind.h"
#include "tests/model/import/imported.h"

#include <QTest>

namespace tst_importterraform {

using namespace castello;
using namespace castello::test;
using namespace Qt::StringLiterals;

class TestImportTerraform : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void takesTheTerraformOfTheArticle();
    void takesTerraformWithVariables();
    void tellsWhatTerraformWouldKnow();
    void takesSeveralNetworks();

    void worksOutModulesLoopsAndTemplates()
    {
        const Imported read = imported(importSample(u"bpg"_s));
        QCOMPARE(read.machines(),
            (QStringList {u"ada controlplane 10.4.0.11"_s,
                u"bert worker 10.4.0.21"_s,
                u"cleo worker 10.4.0.22"_s}));
        QCOMPARE(read.errors, QStringList());
        const Castle &castle = *read.castle;
        QCOMPARE(castle.name, u"barn"_s);
        QCOMPARE(castle.versions.talos, u"v1.13.5"_s);
        QCOMPARE(castle.versions.kubernetes, u"v1.35.1"_s);
        QCOMPARE(castle.cluster.endpoint.vip->toString(), u"10.4.0.10"_s);
        QCOMPARE(castle.networks.first().vlan, 40);
        const ProxmoxSettings home = proxmoxOf(castle.providers.first());
        QCOMPARE(home.url, u"https://10.4.0.2:8006"_s);
        QCOMPARE(home.diskStorage, u"tank"_s);
        QCOMPARE(home.imageStorage, u"isos"_s);
        QCOMPARE(home.bridges.first(), u"vmbr4"_s);
        const Machine bert = machinesOf(castle).at(1);
        QCOMPARE(bert.host.host, u"pve2"_s);
        QCOMPARE(bert.preferredId, u"721"_s);
        QCOMPARE(bert.cores, 4);
        QCOMPARE(bert.memory, Mebibytes::fromGibibytes(6));
        QCOMPARE(bert.systemDisk, Mebibytes::fromGibibytes(50));
        QCOMPARE(bert.dataDisks.values(), QList {Mebibytes::fromGibibytes(200)});
        QCOMPARE(castle.groups.last().labels.value(u"role"_s), u"worker"_s);
        QVERIFY2(
            read.text.contains("KEPT") && !read.text.contains("WHO") && !read.text.contains("ID:"),
            read.text);
        QVERIFY(!read.text.contains("HIDDEN") && !mentions(read.all, u"HIDDEN"_s));
        CASTELLO_MENTIONS(read.left, "machine.env.WHO");
        CASTELLO_MENTIONS(
            read.left, "vm/main.tf:37: module.vm.proxmox_virtual_environment_vm.this.hostpci");
        CASTELLO_MENTIONS(read.left, "random_id.any");
    }

    void believesTheStateBeforeTheSources()
    {
        const Imported read = imported(importSample(u"state"_s));
        QCOMPARE(read.machines(),
            (QStringList {u"a controlplane 10.5.0.11"_s, u"b worker 10.5.0.12"_s}));
        QCOMPARE(read.castle->versions.talos, u"v1.12.5"_s);
        QCOMPARE(read.castle->groups.first().systemDisk, Mebibytes::fromGibibytes(64));
        CASTELLO_MENTIONS(read.assumed, "DHCP");
        CASTELLO_MENTIONS(read.left,
            "main.tf: this file is not needed, because the Terraform state file terraform.tfstate "
            "has all values");
        QVERIFY(!mentions(read.left, u"hostpci"_s) && !mentions(read.left, u"acpi"_s));
        QVERIFY(!read.text.contains("HIDDEN") && !mentions(read.all, u"HIDDEN"_s));
        QCOMPARE(imported(importSample(u"shown.json"_s)).text, read.text);
    }

    void followsAConfigToAVmWhoseAddressOnlyTheAgentKnows()
    {
        const Imported read
            = imported({{u"MAIN.TF"_s, R"(resource "proxmox_virtual_environment_vm" "vm" {
  count = 2
  name = "n${count.index}"
}
data "talos_machine_configuration" "it" { machine_type = "controlplane" }
resource "talos_machine_configuration_apply" "it" {
  node = proxmox_virtual_environment_vm.vm[1].ipv4_addresses[7][0]
  machine_configuration_input = data.talos_machine_configuration.it.machine_configuration
}
)"}});
        QVERIFY2(read.machines().value(0).startsWith(u"n1 controlplane"),
            qPrintable(read.machines().join(u',')));
        QVERIFY(read.machines().value(1).startsWith(u"n0 worker"));
    }

    void readsTelmatesOldAndNewNamesAlike()
    {
        const auto vm = [](const QByteArray &body) {
            return imported(
                {{u"main.tf"_s, "resource \"proxmox_vm_qemu\" \"cp\" {\n" + body + "\n}\n"}});
        };
        const Imported old = vm("cores = 3\nsockets = 2\ncpu = \"host\"\nonboot = true\ndesc = "
                                "\"a\"\ndisk { size = \"9G\" }");
        const Imported renamed
            = vm("cpu {\ncores = 3\nsockets = 2\ntype = \"host\"\n}\nstart_at_node_boot = true\n"
                 "description = \"a\"\ndisks {\nscsi {\nscsi0 {\ndisk { size = 9 }\n}\n}\n}");
        QCOMPARE(old.castle->groups.first().cores, 6);
        QCOMPARE(old.castle->groups.first().systemDisk, Mebibytes::fromGibibytes(9));
        QCOMPARE(renamed.text, old.text);
        QCOMPARE(renamed.left, QStringList());
    }

    void twoVmsOfOneAddressStayTwo()
    {
        const Imported read = imported({{u"main.tf"_s,
            "resource \"proxmox_vm_qemu\" \"cp\" {\ncount = 2\nname = "
            "\"n${count.index}\"\nipconfig0 = \"ip=10.0.0.9/24\"\n}\n"}});
        QCOMPARE(read.machines().size(), 2);
        CASTELLO_MENTIONS(
            read.left, "n1: 10.0.0.9: the machine n0 has the same IP address as this machine");
    }

    void takesAConfigThatIsAppliedFromAFile()
    {
        const Imported read = imported(
            {{u"main.tf"_s,
                 "resource \"proxmox_vm_qemu\" \"a\" {\nipconfig0 = \"ip=10.0.0.9/24\"\n"
                 "disk {\nslot = \"scsi1\"\nsize = \"1.5T\"\n}\ndisk {\nslot = \"virtio0\"\nsize = "
                 "20\n}\n}\n"
                 "module \"m\" { source = \"./m\" }\n"
                 "resource \"talos_machine_configuration_apply\" \"a\" {\nnode = \"10.0.0.9\"\n"
                 "machine_configuration_input = file(\"cp.yaml\")\n"
                 "config_patches = [yamlencode({machine = {env = {A = module.m.o}}})]\n}\n"},
                {u"m/main.tf"_s, "output \"o\" {\nvalue = \"HIDDEN\"\nsensitive = true\n}\n"},
                {u"cp.yaml"_s,
                    "version: v1alpha1\nmachine: {type: controlplane}\ncluster: {clusterName: "
                    "own}\n"}});
        QCOMPARE(read.machines(), QStringList {u"controlplane-1 controlplane 10.0.0.9"_s});
        QCOMPARE(read.castle->name, u"own"_s);
        QCOMPARE(read.castle->groups.first().systemDisk, Mebibytes::fromGibibytes(20));
        QCOMPARE(read.castle->groups.first().dataDisks.first(), Mebibytes::fromGibibytes(1536));
        QVERIFY(!read.text.contains("HIDDEN"));
    }

    void tellsWhatItCannotMatch()
    {
        const Imported read = imported({{u"main.tf"_s,
                                            "resource \"proxmox_vm_qemu\" \"cp\" {\nname = "
                                            "\"cp0\"\nipconfig0 = \"ip=10.0.0.9/24\"\n}\n"
                                            "data \"talos_machine_configuration\" \"c\" {\ncount = "
                                            "2\nmachine_type = \"controlplane\"\n}\n"},
            {u"talconfig.yaml"_s,
                "nodes: [{hostname: other, ipAddress: 10.0.0.9, controlPlane: true}]"}});
        CASTELLO_MENTIONS(read.left, "which of these configs belongs to which VM");
        CASTELLO_MENTIONS(read.left, "hostname: cp0 → other");
    }

    void anOverrideGoesOverItsBlock()
    {
        const Imported read = imported({{u"a_override.tf"_s, "variable \"n\" { default = 3 }"},
            {u"main.tf"_s,
                "variable \"n\" { default = 1 }\nresource \"proxmox_vm_qemu\" \"cp\" { count = "
                "var.n }"}});
        QCOMPARE(read.machines().size(), 3);
    }

    void saysWhyThereIsNoMachine_data()
    {
        QTest::addColumn<QStringList>("files");
        QTest::addColumn<QString>("says");
        const QString vm = u"resource \"proxmox_vm_qemu\" \"a\" {\n count = %1\n}\n"_s;
        const auto row = [](const char *name, const QStringList &files, const QString &says) {
            QTest::newRow(name) << files << says;
        };
        row("a registry's module",
            {u"a.tf"_s, u"module \"talos\" { source = \"a/b/c\" }"_s},
            u"a.tf:1: module.talos: the source of module.talos is not on this computer"_s);
        row("a module outside",
            {u"a.tf"_s, u"module \"talos\" { source = \"../vm\" }"_s},
            u"specify a folder that contains both"_s);
        row("a function",
            {u"a.tf"_s, vm.arg(u"length(fileset(\".\", \"*\"))"_s)},
            u"fileset(); import the state file instead (a.tf:2)"_s);
        row("a circle",
            {u"a.tf"_s, vm.arg(u"local.a"_s) + u"locals {\na = local.b\nb = local.a\n}"_s},
            u"depends on itself"_s);
        row("a module in itself",
            {u"a.tf"_s, u"module \"a\" { source = \"./\" }\nmodule \"b\" { source = \"./\" }"_s},
            u"too complex to evaluate"_s);
        row("broken variables",
            {u"a.tf"_s, vm.arg(1), u"terraform.tfvars"_s, u"\nn = [1"_s},
            u"terraform.tfvars: line 2"_s);
        row("two environments",
            {u"dev/a.tf"_s, vm.arg(1), u"prod/a.tf"_s, vm.arg(1)},
            u"several clusters: dev, prod"_s);
        row("two files of variables",
            {u"a.tf"_s,
                vm.arg(u"var.n"_s) + u"variable \"n\" {}"_s,
                u"dev.tfvars"_s,
                u"n = 1"_s,
                u"prod.tfvars"_s,
                u"n = 3"_s},
            u"specify only the one to use"_s);
        row("an encrypted state",
            {u"terraform.tfstate"_s, u"{\"encrypted_data\": \"AA\"}"_s},
            u"tofu show -json"_s);
        row("half a state",
            {u"terraform.tfstate"_s, u"{\"terraform_version\": \"1\",\n\"resources\": [{"_s},
            u"line 2 is not valid JSON"_s);
    }

    void saysWhyThereIsNoMachine()
    {
        QFETCH(QStringList, files);
        QFETCH(QString, says);
        QList<ForeignFile> named;
        for (qsizetype i = 0; i < files.size(); i += 2) {
            named.append({files.at(i), files.at(i + 1).toUtf8()});
        }
        const QString error = imported(named).error;
        QVERIFY2(error.contains(says), qPrintable(error));
    }

    void readsNoFileOutsideOfTheFolder()
    {
        QStringList asked;
        const Imported read = importedOf(
            {.files = {{u"a.tf"_s,
                 "resource \"proxmox_vm_qemu\" \"a\" {\n args = [file(\"/etc/x\"), file(\"~/x\"), "
                 "file(\"../x\"), file(\".ssh/x\"), file(\"a/../../x\"), file(\"in/x\")]\n}"}},
                .readBeside = [&asked](const QString &name) {
                    asked.append(name);
                    return std::optional<QByteArray>();
                }});
        QVERIFY(read.castle);
        QCOMPARE(asked, QStringList {u"in/x"_s});
    }
};

void TestImportTerraform::takesTheTerraformOfTheArticle()
{
    const Imported read = imported({{u"providers.tf"_s,
        R"(resource "proxmox_vm_qemu" "talos_worker" {
  count       = 3
  name        = "worker-${count.index + 1}"
  target_node = "pve"
  clone       = "talos-template"
  ipconfig0 = "ip=192.168.1.15${5 + count.index}/24,gw=192.168.1.1"
  cores   = 4
  memory  = 8192
}
)"}});
    QVERIFY2(read.castle, read.text);
    const Castle &castle = *read.castle;
    QCOMPARE(castle.groups.size(), 1);
    const Group &worker = castle.groups.first();
    QCOMPARE(worker.role, MachineRole::Worker);
    QCOMPARE(worker.count, 3);
    QCOMPARE(worker.addresses.value(u"lan"_s).toString(), u"192.168.1.155-192.168.1.157"_s);
    QCOMPARE(worker.cores, 4);
    QCOMPARE(worker.memory, Mebibytes::fromGibibytes(8));
    QCOMPARE(worker.hosts, (QList<HostRef> {{u"home"_s, u"pve"_s}}));
    QCOMPARE(proxmoxOf(castle.providers.value(u"home"_s)).templateVm, u"talos-template"_s);
    QCOMPARE(castle.networks.value(u"lan"_s).gateway->toString(), u"192.168.1.1"_s);
    QCOMPARE(read.left, QStringList());
}

void TestImportTerraform::takesTerraformWithVariables()
{
    const Imported read = imported({
        {u"main.tf"_s,
            R"(variable "first_vmid" { default = 500 }
variable "hosts" { type = list(string) }
locals {
  machines = {
    cp-a = { ip = "10.0.0.11", memory = 4096 }
    cp-b = { ip = "10.0.0.12", memory = 4096 }
    cp-c = { ip = "10.0.0.14", memory = local.much }
  }
  much = 2 * 4096
}
provider "proxmox" {
  pm_api_url          = "https://10.0.0.2:8006/api2/json"
  pm_api_token_secret = "0b5c0b5c-1111-2222-3333-444455556666"
}
resource "proxmox_vm_qemu" "cp" {
  for_each    = local.machines
  name        = each.key
  target_node = var.hosts[0]
  memory      = each.value.memory
  cpu_type    = "host"
  sockets     = 2
  cores       = 2
  ipconfig0   = "ip=${each.value.ip}/24,gw=10.0.0.1"
  args        = "-vga none"
  network {
    id     = 0
    bridge = "vmbr7"
    tag    = 20
  }
  disks {
    scsi {
      scsi0 {
        disk {
          size    = "64G"
          storage = "tank"
        }
      }
    }
  }
}
resource "proxmox_vm_qemu" "worker" {
  count     = 2
  vmid      = var.first_vmid + count.index
  name      = "w${count.index}"
  target_node = var.hosts[count.index]
  ipconfig0 = "ip=dhcp"
}
resource "random_password" "x" {}
)"},
        {u"terraform.tfvars"_s, "hosts = [\"alpha\", \"beta\"]\n"},
    });
    QVERIFY2(read.castle, read.text);
    const Castle &castle = *read.castle;
    QCOMPARE(castle.groups.size(), 2);
    const Group &controlPlane = castle.groups.first();
    QCOMPARE(controlPlane.role, MachineRole::ControlPlane);
    QCOMPARE(machineCount(controlPlane), 3); // .11, .12 and .14: the third place is empty
    QVERIFY(controlPlane.overrides.value(3).absent);
    QCOMPARE(controlPlane.overrides.value(4).memory, Mebibytes::fromGibibytes(8));
    QCOMPARE(controlPlane.cores, 4);
    QCOMPARE(controlPlane.proxmox.cpuType, u"host"_s);
    QCOMPARE(controlPlane.systemDisk, Mebibytes::fromGibibytes(64));
    const ProxmoxSettings home = proxmoxOf(castle.providers.value(u"home"_s));
    QCOMPARE(home.url, u"https://10.0.0.2:8006"_s);
    QCOMPARE(home.diskStorage, u"tank"_s);
    QCOMPARE(home.bridges.value(u"lan"_s), u"vmbr7"_s);
    QCOMPARE(castle.networks.value(u"lan"_s).vlan, 20);
    const Group &worker = castle.groups.last();
    QCOMPARE(worker.count, 2);
    QCOMPARE(worker.proxmox.vmids, (VmidRange {500, 501}));
    QCOMPARE(worker.hosts.size(), 2);
    QVERIFY(mentions(read.left, u"main.tf:13: provider.proxmox.pm_api_token_secret"_s));
    QVERIFY(mentions(read.left, u"cp.args"_s));
    QVERIFY(mentions(read.left, u"random_password.x"_s));
    CASTELLO_MENTIONS(read.assumed, "worker.addresses");
    QVERIFY(!read.text.contains("0b5c0b5c") && !read.left.join(u' ').contains(u"0b5c0b5c"_s));
}

void TestImportTerraform::tellsWhatTerraformWouldKnow()
{
    const Imported read = imported({{u"main.tf"_s, R"(variable "size" {}
resource "proxmox_vm_qemu" "w" {
  name = format("w-%02d", 7)
  memory = var.size
  ipconfig0 = "ip=10.0.0.9/24,gw=10.0.0.1"
  network { bridge = "vmbr7" }
}
)"}});
    QVERIFY2(read.castle, qPrintable(read.error));
    CASTELLO_MENTIONS(
        read.left, "main.tf:4: proxmox_vm_qemu.w.memory: var.size has no value in any file");
    QCOMPARE(read.machines(), QStringList {u"w-07 controlplane 10.0.0.9"_s});
    QCOMPARE(proxmoxOf(read.castle->providers.first()).bridges.value(u"lan"_s), u"vmbr7"_s);
}

void TestImportTerraform::takesSeveralNetworks()
{
    const Imported read = imported({{u"main.tf"_s, R"(resource "proxmox_vm_qemu" "cp" {
  ipconfig0 = "ip=10.0.10.9/24,gw=10.0.10.1"
}
resource "proxmox_vm_qemu" "w" {
  ipconfig0 = "ip=10.0.20.9/24,gw=10.0.20.1"
}
)"}});
    QVERIFY2(read.castle, qPrintable(read.error));
    QCOMPARE(read.castle->networks.size(), 2);
    for (const Network &network : read.castle->networks) {
        QVERIFY(network.gateway && network.cidr.contains(*network.gateway));
    }
    QVERIFY(read.castle->groups.first().addresses.firstKey()
        != read.castle->groups.last().addresses.firstKey());
}

QTEST_GUILESS_MAIN(TestImportTerraform)

} // namespace tst_importterraform

#include "tst_importterraform.moc"
