// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/shell/labtemplate.h"

#include "backends/lab/core/operations/download.h"
#include "backends/lab/core/operations/drives.h"
#include "backends/lab/core/operations/vmconfig.h"
#include "backends/lab/shell/universe.h"

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

constexpr int kFirstVmid = 9000; ///< where people keep their templates
constexpr qint64 kMebibyte = 1024 * 1024;

int freeVmid(const World &world)
{
    int vmid = kFirstVmid;
    while (world.vms.contains(vmid)) {
        ++vmid;
    }
    return vmid;
}

/// Puts a volume of the template on the storage; returns the drive.
QString addVolume(World &world,
    Storage &storage,
    const QString &name,
    int vmid,
    qint64 size,
    const QString &image)
{
    Volume &volume = storage.volumes[name];
    volume.content = u"images"_s;
    volume.format = storage.isFileBased() ? u"qcow2"_s : u"raw"_s;
    volume.size = size;
    volume.vmid = vmid;
    volume.created = world.nowSeconds();
    volume.image = image;
    return u"%1:%2,size=%3"_s.arg(storage.name, name, formatDiskSize(size));
}

} // namespace

QString addTemplate(World &world, const QJsonObject &request)
{
    const QString host = request[u"host"_s].toString();
    const QString called = request[u"name"_s].toString();
    Storage *storage = world.findStorage(host, request[u"storage"_s].toString());
    if (storage == nullptr || called.isEmpty()) {
        return u"furnish: a template needs a name and a storage of the lab"_s;
    }
    bool isVmid = false;
    const int asked = called.toInt(&isVmid);
    const bool isThere = std::ranges::any_of(world.vms, [&](const auto &entry) {
        const Vm &vm = entry.second;
        return isVmid ? vm.vmid == asked : vm.host == host && vm.name() == called;
    });
    if (isThere) {
        return {};
    }
    Vm vm;
    vm.vmid = isVmid ? asked : freeVmid(world);
    vm.host = host;
    // Long ago: the overview shows no name of a VM that is newer than its statistics.
    vm.created = world.scheduler.now() - 2 * timing::kStatisticsPeriod;
    vm.powerChanged = vm.created;
    vm.config = {{u"agent"_s, u"1"_s},
        {u"bios"_s, u"ovmf"_s},
        {u"boot"_s, u"order=scsi0"_s},
        {u"cores"_s, u"2"_s},
        {u"cpu"_s, u"host"_s},
        {u"description"_s, u"Talos, made by hand"_s},
        {u"ipconfig0"_s, u"ip=dhcp"_s},
        {u"machine"_s, u"q35"_s},
        {u"memory"_s, u"2048"_s},
        {u"name"_s, isVmid ? u"talos-template"_s : called},
        {u"net0"_s,
            u"virtio=%1,bridge=%2"_s.arg(world.freshMac(), request[u"bridge"_s].toString())},
        {u"ostype"_s, u"l26"_s},
        {u"scsihw"_s, u"virtio-scsi-pci"_s},
        {u"serial0"_s, u"socket"_s},
        {u"tags"_s, u"talos"_s},
        {u"template"_s, u"1"_s}};
    const auto addDisk = [&](qint64 size, const QString &image) {
        const QString format = storage->isFileBased() ? u"qcow2"_s : u"raw"_s;
        const QString name = Storage::templateName(storage->nextDiskName(vm.vmid, format));
        return addVolume(world, *storage, name, vm.vmid, size, image);
    };
    vm.config[u"efidisk0"_s] = addDisk(4 * kMebibyte, {});
    vm.config[u"scsi0"_s] = addDisk(imageFileSize(), request[u"image"_s].toString());
    vm.config[u"ide2"_s]
        = addVolume(world, *storage, storage->cloudInitName(vm.vmid), vm.vmid, 4 * kMebibyte, {})
        + u",media=cdrom"_s;
    completeNewConfig(world, vm.config);
    for (const Identity &who :
        {labUser(), labToken(), Identity {labTofuToken().user, {}}, labTofuToken()}) {
        world.access.grant(who, u"/vms/%1"_s.arg(vm.vmid), {u"VM.Audit"_s, u"VM.Clone"_s});
    }
    world.vms.emplace(vm.vmid, std::move(vm));
    return {};
}

} // namespace castello::lab
