// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/vmmigration.h"

#include "backends/lab/core/devices.h"
#include "backends/lab/core/operations/drives.h"
#include "backends/lab/core/operations/vmconfig.h"

namespace castello::lab {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kHandshake = 1s; ///< of the two hosts
constexpr auto kCleanUp = 1s; ///< at the old host, once the VM runs at the new one
constexpr qint64 kMemoryRate = 1LL << 30; ///< bytes a second

/// What a VM has on storages of its host alone.
struct LocalVolumes
{
    QStringList ids;
    qint64 bytes = 0;
    QStringList objections; ///< log lines; empty = they can be moved
};

QString objectionTo(const Vm &vm,
    const Storage &storage,
    const VolumeId &id,
    bool isCd,
    const MigrationRequest &request)
{
    const QString volume = storage.name + u':' + id.volume;
    const auto refusal = [&volume](const QString &why) {
        return u"can't migrate local disk '%1': %2"_s.arg(volume, why);
    };
    if (isCd) {
        return refusal(u"local cdrom image"_s);
    }
    if (storage.isBase(id.volume)) {
        return refusal(u"referenced by linked clone(s)"_s);
    }
    // The lab has neither ZFS nor Btrfs, which could send snapshots too.
    if (!vm.snapshots.isEmpty() && !id.volume.contains(u"cloudinit")) {
        if (vm.isRunning) {
            return refusal(
                u"online storage migration not possible if non-replicated snapshot exists"_s);
        }
        if (storage.volumes.value(id.volume).format != u"qcow2") {
            return refusal(u"non-migratable snapshot exists"_s);
        }
    }
    const QString base = storage.volumes.value(id.volume).base;
    if (!base.isEmpty()) {
        return u"can't migrate '%1' as it's a clone of '%2'"_s.arg(volume, base);
    }
    if (vm.isRunning && !request.takesLocalDisks && !id.volume.contains(u"cloudinit")) {
        return refusal(
            u"can't live migrate attached local disks without with-local-disks option"_s);
    }
    return {};
}

LocalVolumes localVolumes(World &world, const Vm &vm, const MigrationRequest &request)
{
    LocalVolumes found;
    for (const QString &volume : vm.volumes()) {
        const VolumeId id = VolumeId::parse(volume);
        const Storage *storage = world.findStorage(vm.host, id.storage);
        if (storage == nullptr || storage->isShared() || !storage->volumes.contains(id.volume)) {
            continue;
        }
        const bool isCd = storage->volumes.value(id.volume).vmid == 0;
        const QString objection = objectionTo(vm, *storage, id, isCd, request);
        if (!objection.isEmpty()) {
            found.objections << objection;
        }
        found.ids << volume;
        found.bytes += storage->volumes.value(id.volume).size;
    }
    found.ids.sort();
    return found;
}

/// Copies a volume to the storage of the same name; returns its id there, or nothing and why.
std::optional<QString> copyVolume(
    World &world, const QString &host, const QString &volume, const QString &target, QString *error)
{
    const VolumeId id = VolumeId::parse(volume);
    const Volume what = world.findStorage(host, id.storage)->volumes.value(id.volume);
    Storage &storage = *world.findStorage(target, id.storage);
    const bool isTaken = storage.volumes.contains(id.volume) && !id.volume.contains(u"cloudinit");
    const auto made = storage.allocate(
        isTaken ? storage.nextDiskName(what.vmid, what.format) : id.volume, what, error);
    if (!made) {
        *error = u"storage migration for '%1' to storage '%2' failed - %3"_s.arg(
            volume, id.storage, *error);
    }
    return made;
}

void renameVolumes(Vm &vm, const QMap<QString, QString> &names)
{
    for (const auto &[key, value] : vm.config.asKeyValueRange()) {
        if (isDriveKey(key)) {
            PropertyString drive = PropertyString::parse(value);
            if (names.contains(drive.head)) {
                drive.head = names.value(drive.head);
                value = drive.toString();
            }
        }
    }
}

/// A VM on its way: locked until it has come, or stays. When the worker is killed nobody unlocks
/// it.
class TravellingVm
{
public:
    TravellingVm(World *world, int vmid)
        : m_world(world)
        , m_vmid(vmid)
    {
        world->vms.at(vmid).lock = u"migrate"_s;
    }
    TravellingVm(TravellingVm &&) = delete;
    TravellingVm &operator=(TravellingVm &&) = delete;
    ~TravellingVm()
    {
        const auto vm = m_world->vms.find(m_vmid);
        if (vm != m_world->vms.end() && !m_world->isWorkerKilled) {
            vm->second.lock.clear();
        }
    }

private:
    World *m_world;
    int m_vmid;
};

QString aborted(Task *task, const QStringList &reasons)
{
    for (const QString &reason : reasons) {
        task->log << u"ERROR: "_s + reason;
    }
    return u"migration aborted"_s;
}

void startHaMigration(World *world, int vmid, const QString &target)
{
    const auto vm = world->vms.find(vmid);
    if (vm != world->vms.end() && vm->second.host != target) {
        const QString host = vm->second.host;
        Task &moving
            = world->tasks.create(host, u"qmigrate"_s, QString::number(vmid), {u"root@pam"_s, {}});
        world->tasks.run(moving, migrateVm(world, &moving, host, vmid, {target, true, true}));
    }
}

} // namespace

QString migrationObstacle(World &world, const Vm &vm, const MigrationRequest &request)
{
    if (!vm.lock.isEmpty()) {
        return lockedText(vm);
    }
    if (vm.isRunning && !request.isOnline) {
        return u"can't migrate running VM without --online"_s;
    }
    for (const QString &volume : vm.volumes()) {
        const QString storage = VolumeId::parse(volume).storage;
        if (world.findStorage(vm.host, storage) != nullptr
            && world.findStorage(request.target, storage) == nullptr) {
            return u"storage '%1' is not available on node '%2'"_s.arg(storage, request.target);
        }
    }
    return {};
}

Work migrateVm(World *world, Task *task, QString host, int vmid, MigrationRequest request)
{
    auto lock = co_await world->locks.acquire(vmLockName(vmid), timing::kLockWait);
    if (!lock) {
        co_return aborted(task, {lockTimeoutText(vmid)});
    }
    co_await Sleep(world->scheduler, kHandshake);
    Vm *vm = world->findVm(host, vmid);
    if (vm == nullptr) {
        co_return aborted(task, {noConfigText(host, vmid)});
    }
    if (const QString obstacle = migrationObstacle(*world, *vm, request); !obstacle.isEmpty()) {
        co_return aborted(task, {obstacle});
    }
    if (const QString obstacle = deviceObstacleToMigration(*world, *vm, request.target);
        !obstacle.isEmpty()) {
        co_return aborted(task, {obstacle});
    }
    if (!world->hosts.value(request.target).isReachable) {
        co_return aborted(task, {u"Can't connect to destination address using public key"_s});
    }
    task->log << u"starting migration of VM %1 to node '%2'"_s.arg(vmid).arg(request.target);
    const TravellingVm travelling(world, vmid);
    const LocalVolumes local = localVolumes(*world, *vm, request);
    if (!local.objections.isEmpty()) {
        co_return aborted(task, local.objections);
    }
    const std::chrono::milliseconds memory(
        vm->isRunning ? 1000 * vm->memoryBytes() / kMemoryRate : 0);
    co_await Sleep(
        world->scheduler, memory + (local.ids.isEmpty() ? 0ms : timing::copying(local.bytes)));
    QMap<QString, QString> names;
    MadeVolumes copies(world, request.target);
    for (const QString &volume : local.ids) {
        QString error;
        const auto copy = copyVolume(*world, host, volume, request.target, &error);
        if (!copy) {
            co_return aborted(task, {error});
        }
        copies.add(*copy);
        names.insert(volume, *copy);
    }
    copies.keep();
    renameVolumes(*vm, names);
    vm->host = request.target;
    lock->release(); // it was a file of the old host
    co_await Sleep(world->scheduler, kCleanUp);
    bool isClean = true;
    for (const QString &volume : local.ids) {
        if (!removeVolume(*world, host, volume)) {
            task->log << u"ERROR: removing local copy of '%1' failed"_s.arg(volume);
            isClean = false;
        }
    }
    if (const QString home = world->ha.resources().value(vmid).preferredHost; !home.isEmpty()) {
        world->scheduler.after(timing::kHaTurn, [=] { startHaMigration(world, vmid, home); });
    }
    co_return isClean ? QString() : u"migration problems"_s;
}

QList<int> blockingHaResources(const World &world, int vmid, const QString &target)
{
    QList<int> others = world.ha.resources().value(vmid).keptApartFrom;
    others.removeIf(
        [&](int it) { return !world.vms.contains(it) || world.vms.at(it).host != target; });
    return others;
}

Work requestHaMigration(World *world, Task *task, int vmid, QString target)
{
    task->log << u"Requesting HA migration for VM %1 to node %2"_s.arg(vmid).arg(target);
    co_await Sleep(world->scheduler, timing::kHaCommand);
    if (!blockingHaResources(*world, vmid, target).isEmpty()) {
        co_return u"command 'ha-manager migrate vm:%1 %2' failed: exit code 2"_s.arg(vmid).arg(
            target);
    }
    world->scheduler.after(2 * timing::kHaTurn, [=] { startHaMigration(world, vmid, target); });
    co_return {};
}

void stealVm(World &world, int vmid, const QString &target)
{
    static const QStringList removable
        = u"backup mounted migrate clone rollback snapshot snapshot-delete suspending suspended"_s
              .split(u' ');
    const auto vm = world.vms.find(vmid);
    if (vm != world.vms.end() && world.hosts.contains(target)) {
        vm->second.host = target;
        if (removable.contains(vm->second.lock)) {
            vm->second.lock.clear();
        }
    }
}

} // namespace castello::lab
