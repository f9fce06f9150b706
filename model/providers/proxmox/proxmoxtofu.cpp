// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/proxmoxtofu.h"

#include "model/generate/tofu/hclwriter.h"
#include "model/providers/providerkind.h"
#include "model/providers/proxmox/machinedisks.h"
#include "model/providers/proxmox/processortype.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Of its resources. A key may begin with a digit, which a name of HCL may not.
QString hclNameOf(QString key)
{
    static const QRegularExpression refused(u"[^A-Za-z0-9-]|\\A(?![A-Za-z])"_s);
    return key.replace(refused, u"_"_s);
}

qint64 wholeGibibytes(Mebibytes size)
{
    return (size.count + 1023) / 1024;
}

/// Where the VM is not as the project would make it, and would lose a disk by becoming so.
void addFound(const Machine &machine, const ObservedVm &vm, TofuProject &project)
{
    const QStringList found {u"found"_s, machineKey(machine.groupKey, machine.ordinal)};
    if (vm.id != machine.preferredId) {
        project.set(found + QStringList {u"vmid"_s}, vm.id.toInt());
    }
    // What the castle leaves open, a template or a person may have chosen.
    const QString &asked = machine.proxmox.cpuType;
    const QString has = canonicalProcessor(vm.proxmox.cpuType);
    if (!has.isEmpty()
        && has != (asked.isEmpty() ? QString(kUsualProcessor) : canonicalProcessor(asked))
        && (asked.isEmpty() || isProcessorAsked(has, asked))) {
        project.set(found + QStringList {u"cpu_type"_s}, has);
    }
    for (const DiskMatch &disk : matchDisks(machine, vm)) {
        const int slot = disk.place.mid(4).toInt(); // behind `scsi`
        if (slot > 0 && slot != machine.dataDisks.keys().indexOf(disk.volume) + 1) {
            project.set(found + QStringList {u"disk_slots"_s, disk.volume}, slot);
        }
        if (!disk.isMissing() && wholeGibibytes(disk.found) > wholeGibibytes(disk.asked)) {
            project.set(
                found + QStringList {u"disk_sizes"_s, disk.place}, wholeGibibytes(disk.found));
        }
    }
    for (const auto &[place, size] : furtherDisks(machine, vm).asKeyValueRange()) {
        for (const DiskMatch &disk : matchDisks(machine, vm)) { // new ones: told apart by size
            if (disk.isMissing() && disk.asked == size && !disk.volume.isEmpty()) {
                project.set(
                    found + QStringList {u"disk_slots"_s, disk.volume}, place.mid(4).toInt());
            }
        }
    }
}

bool installsFromIso(const TofuInput &input, const QString &provider)
{
    return std::ranges::any_of(input.imagePaths.asKeyValueRange(), [&provider](const auto &host) {
        return host.first.provider == provider && host.second == ImagePath::Iso;
    });
}

} // namespace

void addProxmoxToTofu(const TofuInput &input, TofuProject &project)
{
    for (const Machine &machine : machinesOf(input.castle)) {
        if (input.living.contains(machine.id)) {
            addFound(machine, input.living.value(machine.id), project);
        }
    }
    QByteArrayList imports;
    QByteArray authorities;
    const auto servers = providersOf<ProxmoxSettings>(input.castle);
    for (const auto &[key, server] : servers.asKeyValueRange()) {
        const QMap<QString, QString> words {
            {u"NAME"_s, hclNameOf(key)},
            {u"KEY"_s, hclString(key)},
            {u"PROTECTED"_s, input.castle.isProtected ? u"true"_s : u"false"_s},
            // A clone is what its template was.
            {u"OF_TEMPLATE"_s,
                server.templateVm.isEmpty()
                    ? QString()
                    : u", machine, bios, scsi_hardware, efi_disk, operating_system, "
                      "serial_device, vga, disk[0].discard, disk[0].ssd, disk[0].datastore_id"_s},
        };
        project.files.append(
            {u"proxmox-%1.tf"_s.arg(hclNameOf(key)), tofuText(u"proxmox.tf"_s, words)});
        project.configs.append("talos_machine_configuration_apply."_L1 + hclNameOf(key));
        project.vms.append("proxmox_virtual_environment_vm."_L1 + hclNameOf(key));
        imports.append(tofuText(u"takeover.tf"_s, words));
        authorities += certificatesAsPem(server.authority);
        if (installsFromIso(input, key)) {
            project.set({u"proxmox"_s, key, u"image"_s}, u"iso"_s);
        }
        if (input.lab) {
            project.set({u"proxmox"_s, key, u"url"_s}, input.lab->provider);
        }
    }
    if (!input.living.isEmpty()) {
        imports.append(tofuText(u"takeover-cluster.tf"_s, {}));
        project.files.append({u"takeover.tf"_s, imports.join('\n')});
    }
    if (!authorities.isEmpty()) {
        project.files.append({u"pve-root-ca.pem"_s, authorities});
    }
}

} // namespace castello
