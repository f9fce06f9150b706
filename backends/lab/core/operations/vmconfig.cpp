// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/vmconfig.h"

#include "backends/lab/core/operations/drives.h"
#include "backends/lab/core/operations/vmpower.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// Keys that a running VM takes without a restart.
bool isLiveKey(const QString &key)
{
    static const QRegularExpression live(
        u"^(name|description|tags|onboot|startup|protection|hookscript|net\\d+|scsi\\d+|unused\\d+)$"_s);
    return live.match(key).hasMatch();
}

/// A CD drive, whose disc can be changed while the VM runs.
/// Source: qemu-server 9.2 PVE::QemuServer::vmconfig_update_disk.
bool isCd(const QString &drive)
{
    return PropertyString::parse(drive).values.value(u"media"_s) == u"cdrom";
}

QString freeUnusedKey(const Vm::Config &config)
{
    for (int number = 0;; number++) {
        const QString key = u"unused%1"_s.arg(number);
        if (!config.contains(key)) {
            return key;
        }
    }
}

/// An order of nothing is written as a blank.
QString bootOrder(const QStringList &devices)
{
    return devices.isEmpty() ? u" "_s : u"order="_s + devices.join(u';');
}

/// What is taken out is not booted from any more.
void forgetBootDevice(Vm::Config &config, const QString &key)
{
    const QString boot = config.value(u"boot"_s);
    QStringList devices = boot.mid(6).split(u';', Qt::SkipEmptyParts);
    if (boot.startsWith(u"order=") && devices.removeOne(key)) {
        config[u"boot"_s] = bootOrder(devices);
    }
}

/// What becomes of the volume of a drive that is taken out or replaced: it stays behind as
/// `unusedN`, that of a cloud-init drive is gone.
/// Source: qemu-server 9.2 PVE::QemuServer::vmconfig_register_unused_drive.
void leaveVolume(World &world, Vm &vm, const PropertyString &drive)
{
    if (drive.head.contains(u"cloudinit")) {
        removeVolume(world, vm.host, drive.head);
    } else if (world.findVolume(vm.host, drive.head) != nullptr
        && drive.values.value(u"media"_s) != u"cdrom") {
        vm.config[freeUnusedKey(vm.config)] = drive.head;
    }
}

/// An unused volume that is taken out is gone.
void removeKey(World &world, Vm &vm, const QString &key)
{
    const PropertyString drive = PropertyString::parse(vm.config.take(key));
    forgetBootDevice(vm.config, key);
    if (key.startsWith(u"unused"_s)) {
        removeVolume(world, vm.host, drive.head);
    } else if (isDriveKey(key)) {
        leaveVolume(world, vm, drive);
    }
}

void putValue(World &world, Vm &vm, const QString &key, const QString &value)
{
    const PropertyString before = PropertyString::parse(vm.config.value(key));
    vm.config[key] = value;
    if (isDriveKey(key) && before.head != PropertyString::parse(value).head) {
        leaveVolume(world, vm, before);
    }
}

} // namespace

QString lockedText(const Vm &vm)
{
    return vm.lock.isEmpty() ? QString() : u"VM is locked (%1)"_s.arg(vm.lock);
}

QString noConfigText(const QString &host, int vmid)
{
    return u"Configuration file 'nodes/%1/qemu-server/%2.conf' does not exist"_s.arg(host).arg(
        vmid);
}

QString lockTimeoutText(int vmid)
{
    return u"can't lock file '%1' - got timeout"_s.arg(vmLockName(vmid));
}

QString normalised(World &world, const QString &key, const QString &value)
{
    if (key == u"tags") {
        QStringList tags
            = value.toLower().split(QRegularExpression(u"[;, ]+"_s), Qt::SkipEmptyParts);
        tags.sort();
        tags.removeDuplicates();
        return tags.join(u';');
    }
    if (isNetworkKey(key)) {
        PropertyString card = PropertyString::parseNetworkCard(value);
        if (!card.head.contains(u'=')) {
            card.head += u'=' + world.freshMac();
        }
        return card.toString();
    }
    if (key == u"description") {
        return QString(value).remove(QRegularExpression(u"\\s+$"_s));
    }
    return value;
}

QString checkBootOrder(const Vm::Config &config)
{
    const QString boot = config.value(u"boot"_s);
    if (!boot.startsWith(u"order="_s)) {
        return {};
    }
    for (const QString &device : boot.mid(6).split(u';', Qt::SkipEmptyParts)) {
        if (!config.contains(device)) {
            return u"invalid bootorder: device '%1' does not exist'"_s.arg(device);
        }
    }
    return {};
}

/// The first disk, the first CD drive and the first network card.
/// Source: qemu-server 9.2 PVE::QemuServer::get_default_bootdevices.
static QStringList defaultBootDevices(const Vm::Config &config)
{
    QStringList disk;
    QStringList cd;
    for (const auto &stem : {u"ide"_s, u"scsi"_s, u"virtio"_s, u"sata"_s}) {
        for (const QString &key :
            config.keys().filter(QRegularExpression(u"^%1\\d+$"_s.arg(stem)))) {
            const QString value = config.value(key);
            if (!value.contains(u"cloudinit")) {
                (value.contains(u"media=cdrom") ? cd : disk) << key;
            }
        }
    }
    return disk.mid(0, 1) + cd.mid(0, 1)
        + config.keys().filter(QRegularExpression(u"^net\\d+$"_s)).mid(0, 1);
}

void completeNewConfig(World &world, Vm::Config &config)
{
    PropertyString smbios = PropertyString::parse(config.value(u"smbios1"_s));
    if (!smbios.values.contains(u"uuid"_s)) {
        smbios.values[u"uuid"_s] = world.freshUuid().toString(QUuid::WithoutBraces);
        config[u"smbios1"_s] = smbios.toString();
    }
    if (!config.contains(u"vmgenid"_s)) {
        config[u"vmgenid"_s] = world.freshUuid().toString(QUuid::WithoutBraces);
    }
    config[u"meta"_s] = u"creation-qemu=10.0.13,ctime=%1"_s.arg(world.nowSeconds());
    if (!config.contains(u"boot"_s)) {
        config[u"boot"_s] = bootOrder(defaultBootDevices(config));
    }
}

Work updateVm(World *world, QString host, int vmid, ConfigChange change, Task *task)
{
    auto lock = co_await world->locks.acquire(vmLockName(vmid), timing::kLockWait);
    if (!lock) {
        co_return lockTimeoutText(vmid);
    }
    Vm *vm = world->findVm(host, vmid);
    if (vm == nullptr) {
        co_return noConfigText(host, vmid);
    }
    if (!vm->lock.isEmpty() && !change.remove.contains(u"lock"_s)) {
        co_return lockedText(*vm);
    }
    if (!change.digest.isEmpty() && change.digest.toLatin1() != vm->digest()) {
        co_return u"checksum mismatch (file change by other user?)"_s;
    }
    Vm::Config drives;
    for (const QString &key : change.set.keys()) {
        if (isDriveKey(key)) {
            drives[key] = change.set.take(key);
        } else {
            change.set[key] = normalised(*world, key, change.set[key]);
        }
    }
    if (change.set.contains(u"lock"_s) || change.remove.contains(u"lock"_s)) {
        vm->lock = change.set.take(u"lock"_s);
        change.remove.removeAll(u"lock"_s);
    }
    MadeDrives made(world, host);
    if (task != nullptr) {
        task->log << u"update VM %1: %2"_s.arg(vmid).arg(change.asked);
    }
    Task unseen; // a synchronous change makes drives too, and shows no log
    const QString error = co_await Nested(world->scheduler,
        makeDrives(world, host, vmid, drives, task != nullptr ? task : &unseen, &made));
    if (!error.isEmpty()) {
        co_return error;
    }
    change.set.insert(made.values);
    Vm::Config result = vm->mergedConfig();
    result.insert(change.set);
    for (const QString &key : std::as_const(change.remove)) {
        result.remove(key);
    }
    const QString bootError = change.set.contains(u"boot"_s) ? checkBootOrder(result) : QString();
    if (!bootError.isEmpty()) {
        co_return bootError;
    }
    made.volumes.keep();
    for (const QString &key : std::as_const(change.revert)) {
        vm->pending.remove(key);
        vm->pendingDeletes.removeAll(key);
    }
    vm->pendingDeletes << change.remove;
    vm->pendingDeletes.removeDuplicates();
    vm->pending.insert(change.set);
    applyPending(*world, *vm);
    if (vm->isRunning && world->guests != nullptr) {
        world->guests->reconfigured(guestHardware(*world, *vm));
    }
    const bool hasNewCloudInit = std::ranges::any_of(
        made.values, [](const QString &drive) { return drive.contains(u"-cloudinit"); });
    if (task != nullptr && hasNewCloudInit) {
        task->log << u"generating cloud-init ISO"_s;
    }
    co_return {};
}

void forgetVolume(World &world, Vm &vm, const QString &volumeId)
{
    vm.config.removeIf([&volumeId](const auto &entry) {
        return entry.key().startsWith(u"unused") && entry.value() == volumeId;
    });
    removeVolume(world, vm.host, volumeId);
}

void applyPending(World &world, Vm &vm)
{
    // Source: qemu-server 9.2 vmconfig_hotplug_pending; seen on Proxmox VE 9.2.11.
    const QString hotplug = vm.config.value(u"hotplug"_s, u"1"_s);
    const bool plugsDisks = hotplug == u"1" || hotplug.contains(u"disk");
    const auto mayChange = [&](const QString &key) {
        return !vm.isRunning || (isLiveKey(key) && (plugsDisks || !isDriveKey(key)));
    };
    for (const QString &key : QStringList(vm.pendingDeletes)) {
        if (mayChange(key) || !vm.config.contains(key)) {
            removeKey(world, vm, key);
            vm.pendingDeletes.removeAll(key);
        }
    }
    for (const QString &key : vm.pending.keys()) {
        const QString before = vm.config.value(key);
        const bool isOtherMedium
            = isDriveKey(key) && !before.isEmpty() && isCd(before) != isCd(vm.pending[key]);
        if ((mayChange(key) && !(vm.isRunning && isOtherMedium)) || before == vm.pending[key]
            || (isCd(before) && isCd(vm.pending[key]))) {
            putValue(world, vm, key, vm.pending.take(key));
        }
    }
}

} // namespace castello::lab
