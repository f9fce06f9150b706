// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/terraformvm.h"

#include "model/edit/alterations.h"
#include "model/import/talosparts.h"
#include "model/providers/proxmox/freevmids.h"
#include "model/providers/proxmox/newprovider.h"
#include "model/providers/proxmox/proxmoxkind.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr int kMostMachines = 1000; ///< of all resources
constexpr int kMostCores = 512;
constexpr int kHighestVlan = 4094;

/// By the name of the VM, and of the resource.
MachineRole roleOf(const QString &name)
{
    static const QRegularExpression controlPlane(
        uR"((?:^|[^a-z])(?:control(?:ler|plane)?|ctrl|masters?|cp)(?:[^a-z]|$))"_s,
        QRegularExpression::CaseInsensitiveOption);
    return controlPlane.match(name).hasMatch() ? MachineRole::ControlPlane : MachineRole::Worker;
}

/// `32G`, `32768M` or a number of GiB.
std::optional<Mebibytes> diskSize(const QString &text)
{
    static const QRegularExpression form(uR"(\A(\d{1,6})\s*([GMT]?)B?\z)"_s);
    const auto match = form.match(text);
    if (!match.hasMatch()) {
        return std::nullopt;
    }
    const qint64 count = match.captured(1).toLongLong();
    const QString unit = match.captured(2);
    return Mebibytes {unit == u"M" ? count : unit == u"T" ? count * 1024 * 1024 : count * 1024};
}

/// `ip=192.168.1.155/24,gw=192.168.1.1`; without an address the castle gives one.
void takeIpConfig(const QString &config, Castle &castle, FoundMachine &machine)
{
    const auto value = [&config](const QString &key) {
        for (const QString &part : config.split(u',')) {
            if (part.section(u'=', 0, 0).trimmed() == key) {
                return part.section(u'=', 1).trimmed();
            }
        }
        return QString();
    };
    (void)takeAddress(castle, machine, value(u"ip"_s)); // `dhcp` is none
    if (const auto gateway = IpAddress::parse(value(u"gw"_s))) {
        networkAround(castle, machine).gateway = *gateway;
    }
}

/// `disk` blocks, or `disks { scsi { scsi0 { disk { … } } } }`: each with its slot.
QList<std::pair<QString, TerraformSection>> disksOf(const HclBlock &vm, const HclScope &scope)
{
    QList<std::pair<QString, TerraformSection>> disks;
    for (const HclBlock &block : vm.blocks) {
        const TerraformSection disk(&block, scope);
        if (block.type == u"disk" && disk.text(u"type") != u"cloudinit"
            && disk.text(u"type") != u"cdrom") {
            disks.append({disk.text(u"slot"), disk});
        }
        for (const HclBlock &bus : block.type == u"disks" ? block.blocks : QList<HclBlock>()) {
            for (const HclBlock &slot : bus.blocks) {
                if (const HclBlock *inner = slot.block(u"disk")) {
                    disks.append({slot.type, TerraformSection(inner, scope)});
                }
            }
        }
    }
    std::ranges::stable_sort(disks, {}, &std::pair<QString, TerraformSection>::first);
    return disks;
}

void takeDisks(const HclBlock &block,
    const HclScope &scope,
    const LeftBehind &place,
    FoundMachine &machine,
    FoundCluster &found)
{
    const auto disks = disksOf(block, scope);
    if (disks.isEmpty()) {
        return;
    }
    const TerraformSection &first = disks.first().second;
    machine.systemDisk = diskSize(first.text(u"size"));
    if (const QString storage = first.text(u"storage"); !storage.isEmpty()) {
        importedProvider(found.castle).diskStorage = storage;
    }
    const QString subject = place.subject + u".disks"_s;
    if (disks.size() > 1
        && !std::ranges::contains(found.leftBehind, subject, &LeftBehind::subject)) {
        found.leftBehind.append({place.source,
            place.position,
            subject,
            ImportText::tr("further disks: name them in dataDisks of the group")});
    }
}

QString firstText(const QStringList &texts)
{
    const auto found
        = std::ranges::find_if(texts, [](const QString &text) { return !text.isEmpty(); });
    return found == texts.end() ? QString() : *found;
}

void takeHardware(const TerraformSection &vm, FoundMachine &machine)
{
    const TerraformSection processor = vm.inside(u"cpu"); // since 3.0.2
    const auto cores
        = processor.number(u"cores") ? processor.number(u"cores") : vm.number(u"cores");
    const auto sockets
        = processor.number(u"sockets") ? processor.number(u"sockets") : vm.number(u"sockets");
    if (cores && *cores <= kMostCores && sockets.value_or(1) * *cores <= kMostCores) {
        machine.cores = *cores * sockets.value_or(1);
    }
    if (const auto memory = vm.number(u"memory")) {
        machine.memory = Mebibytes {*memory};
    }
    machine.cpuType = firstText({processor.text(u"type"), vm.text(u"cpu_type"), vm.text(u"cpu")});
}

/// What is said, but follows from something that only Terraform knows; told once of a resource.
void tellUnknown(
    const HclBlock &block, const HclScope &scope, const LeftBehind &place, FoundCluster &found)
{
    static const QStringList taken {u"name"_s,
        u"target_node"_s,
        u"vmid"_s,
        u"cores"_s,
        u"sockets"_s,
        u"memory"_s,
        u"ipconfig0"_s,
        u"clone"_s,
        u"pool"_s};
    for (const HclAttribute &attribute : block.attributes) {
        const QString subject = place.subject + u'.' + attribute.name;
        if (taken.contains(attribute.name) && !evaluateHcl(attribute.expression, scope)
            && !std::ranges::contains(found.leftBehind, subject, &LeftBehind::subject)) {
            found.leftBehind.append({place.source,
                {attribute.line, 0},
                subject,
                ImportText::tr("cannot be worked out without Terraform; look at what the castle "
                               "has instead")});
        }
    }
}

void takeVm(
    const HclBlock &block, const HclScope &scope, const LeftBehind &place, FoundCluster &found)
{
    static const QRegularExpression hostName(uR"(\A[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?\z)"_s);
    Castle &castle = found.castle;
    const TerraformSection vm(&block, scope);
    tellUnknown(block, scope, place, found);
    FoundMachine read;
    read.name = vm.text(u"name");
    takeIpConfig(vm.text(u"ipconfig0"), castle, read);
    FoundMachine &machine = found.machineAt(read.address, read.name);
    machine.network = read.network;
    machine.role = machine.role.value_or(roleOf(read.name + u' ' + place.subject));
    if (const QString host = vm.text(u"target_node"); hostName.match(host).hasMatch()) {
        machine.host = host;
    }
    machine.vmid = vm.number(u"vmid");
    takeHardware(vm, machine);
    takeDisks(block, scope, place, machine, found);
    ProxmoxSettings &provider = importedProvider(castle);
    provider.templateVm = firstText({vm.text(u"clone"), provider.templateVm});
    provider.pool = firstText({vm.text(u"pool"), provider.pool});
    if (!block.block(u"network")) {
        return;
    }
    (void)clusterNetwork(castle); // there is one from now on
    if (const QString bridge = vm.inside(u"network").text(u"bridge"); !bridge.isEmpty()) {
        provider.bridges.insert(
            machine.network.isEmpty() ? castle.networks.firstKey() : machine.network, bridge);
    }
    if (const auto tag = vm.inside(u"network").number(u"tag"); tag && *tag <= kHighestVlan) {
        networkAround(castle, machine).vlan = tag;
    }
}

/// What a resource says that a castle has no word for; what Castello decides by itself counts as
/// said.
void leaveRest(const HclBlock &block, const LeftBehind &place, FoundCluster &found)
{
    static const QStringList settled {u"agent"_s,
        u"automatic_reboot"_s,
        u"balloon"_s,
        u"bios"_s,
        u"boot"_s,
        u"bootdisk"_s,
        u"clone"_s,
        u"cores"_s,
        u"count"_s,
        u"cpu"_s,
        u"cpu_type"_s,
        u"define_connection_info"_s,
        u"desc"_s,
        u"description"_s,
        u"for_each"_s,
        u"full_clone"_s,
        u"hotplug"_s,
        u"ipconfig0"_s,
        u"machine"_s,
        u"memory"_s,
        u"name"_s,
        u"numa"_s,
        u"onboot"_s,
        u"os_type"_s,
        u"pool"_s,
        u"qemu_os"_s,
        u"scsihw"_s,
        u"skip_ipv4"_s,
        u"skip_ipv6"_s,
        u"sockets"_s,
        u"tags"_s,
        u"target_node"_s,
        u"vcpus"_s,
        u"vm_state"_s,
        u"vmid"_s,
        u"depends_on"_s};
    const auto leave = [&](const QString &name, int line) {
        found.leftBehind.append({place.source,
            {line, 0},
            place.subject + u'.' + name,
            ImportText::tr("has no counterpart in a castle")});
    };
    for (const HclAttribute &attribute : block.attributes) {
        if (!settled.contains(attribute.name)) {
            leave(attribute.name, attribute.line);
        }
    }
    static const QStringList settledBlocks {u"cpu"_s,
        u"disk"_s,
        u"disks"_s,
        u"efidisk"_s,
        u"lifecycle"_s,
        u"network"_s,
        u"serial"_s,
        u"timeouts"_s,
        u"vga"_s};
    for (const HclBlock &inner : block.blocks) {
        if (!settledBlocks.contains(inner.type)) {
            leave(inner.type, inner.line);
        }
    }
}

} // namespace

ProxmoxSettings &importedProvider(Castle &castle)
{
    if (castle.providers.isEmpty()) {
        castle.providers.insert(u"home"_s, usualProvider(castle));
    }
    return proxmoxOf(castle.providers.first());
}

void readTerraformVms(const HclBlock &block,
    const QString &fileName,
    const TerraformValues &values,
    FoundCluster &found)
{
    const LeftBehind place {fileName, {block.line, 0}, block.labels.value(1), {}};
    const HclScope scope = [&values](const QString &name) { return values.find(name); };
    const auto instance = [&](const QString &name, const YamlValue &about) {
        if (found.machines.size() >= kMostMachines) {
            return;
        }
        const HclScope inside = [&values, name, about](const QString &asked) {
            return asked == name ? std::optional(about) : values.find(asked);
        };
        takeVm(block, inside, place, found);
    };
    const auto about = [](const YamlValue &key, const YamlValue &value) {
        return YamlValue::mapping({{u"key"_s, key}, {u"value"_s, value}});
    };
    const TerraformSection outside(&block, scope);
    const QStringView many = block.attribute(u"for_each") ? u"for_each" : u"count";
    const auto wanted = block.attribute(many) ? outside.value(many) : YamlValue(1);
    if (!wanted) {
        LeftBehind left = place;
        left.reason = ImportText::tr("how many VMs these are is not known without Terraform");
        found.leftBehind.append(left);
    } else if (many == u"count") {
        const int count = std::min(wanted->text().toInt(), kMostMachines);
        for (int index = 0; index < count; ++index) {
            instance(u"count"_s, YamlValue::mapping({{u"index"_s, index}}));
        }
    }
    if (wanted && many == u"for_each") {
        for (const YamlValue::Entry &entry : wanted->entries()) {
            instance(u"each"_s, about(entry.key, entry.value));
        }
        for (const YamlValue &item : wanted->items()) {
            instance(u"each"_s, about(item, item));
        }
    }
    leaveRest(block, place, found);
}

} // namespace castello
