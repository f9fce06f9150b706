// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/world.h"

#include <algorithm>

namespace castello::lab {

using namespace Qt::StringLiterals;

World::World(Scheduler &theScheduler, quint32 seed)
    : scheduler(theScheduler)
    , tickets(QByteArray::number(seed))
    , locks(theScheduler)
    , workshop(theScheduler)
    , tasks(*this)
    , ha(*this)
    , m_random(seed)
{ }

World::~World()
{
    guests = nullptr; // what is cut off now clears up a world that nobody looks at any more
}

Vm *World::findVm(const QString &host, int vmid)
{
    const auto found = vms.find(vmid);
    return found != vms.end() && found->second.host == host ? &found->second : nullptr;
}

QList<Storage *> World::storagesOf(const QString &host)
{
    QList<Storage *> found;
    const auto onHost = hosts.find(host);
    if (onHost == hosts.end()) {
        return found;
    }
    for (QMap<QString, Storage> *storages : {&onHost->storages, &sharedStorages}) {
        for (Storage &storage : *storages) {
            found.append(&storage);
        }
    }
    return found;
}

Storage *World::findStorage(const QString &host, const QString &storage)
{
    const QList<Storage *> known = storagesOf(host);
    const auto found = std::ranges::find(known, storage, &Storage::name);
    return found == known.cend() ? nullptr : *found;
}

const Storage *World::findStorage(const QString &host, const QString &storage) const
{
    const auto onHost = hosts.constFind(host);
    if (onHost == hosts.cend()) {
        return nullptr;
    }
    for (const QMap<QString, Storage> *storages : {&onHost->storages, &sharedStorages}) {
        if (const auto found = storages->constFind(storage); found != storages->cend()) {
            return &*found;
        }
    }
    return nullptr;
}

Volume *World::findVolume(const QString &host, const QString &volumeId)
{
    const VolumeId id = VolumeId::parse(volumeId);
    Storage *storage = findStorage(host, id.storage);
    if (storage == nullptr) {
        return nullptr;
    }
    const auto found = storage->volumes.find(id.volume);
    return found == storage->volumes.end() ? nullptr : &*found;
}

QString World::poolOf(int vmid) const
{
    for (const auto &[name, pool] : pools.asKeyValueRange()) {
        if (pool.vmids.contains(vmid)) {
            return name;
        }
    }
    return {};
}

QString World::networkPath(const QString &bridge) const
{
    return u"/sdn/zones/%1/%2"_s.arg(vnets.value(bridge, u"localnetwork"_s), bridge);
}

qint64 World::nowSeconds() const
{
    return std::chrono::floor<std::chrono::seconds>(scheduler.now()).time_since_epoch().count();
}

bool World::hasQuorum() const
{
    return !quorumReturns || scheduler.now() >= *quorumReturns;
}

Access::Privileges World::privileges(const Identity &who, const QString &path) const
{
    QString pool;
    if (path.startsWith(u"/vms/"_s)) {
        pool = poolOf(path.mid(5).toInt());
    }
    return access.at(who, path, pool.isEmpty() ? pool : u"/pool/"_s + pool);
}

bool World::may(const Identity &who, const QString &path, const QString &privilege) const
{
    return who.isRoot() || privileges(who, path).contains(privilege);
}

QStringList World::volumesOf(const Vm &vm, Disks which) const
{
    const std::set<QString> named = vm.volumes();
    const QMap<QString, Storage> own = hosts.value(vm.host).storages;
    QStringList volumes;
    for (const QMap<QString, Storage> *storages : {&own, &sharedStorages}) {
        for (const Storage &storage : *storages) {
            for (const auto &[name, volume] : storage.volumes.asKeyValueRange()) {
                const QString id = storage.name + u':' + name;
                const bool goes = which == Disks::AllWithItsVmid || named.contains(id);
                if (volume.vmid == vm.vmid && goes) {
                    volumes.append(id);
                }
            }
        }
    }
    return volumes;
}

void World::removeVm(int vmid, Disks which)
{
    const auto vm = vms.find(vmid);
    if (vm == vms.end()) {
        return;
    }
    for (const QString &id : volumesOf(vm->second, which)) {
        const VolumeId volume = VolumeId::parse(id);
        Storage *storage = findStorage(vm->second.host, volume.storage);
        if (!storage->stuckVolumes.contains(volume.volume)) {
            storage->volumes.remove(volume.volume);
        }
    }
    for (Pool &pool : pools) {
        pool.vmids.erase(vmid);
    }
    ha.remove(vmid);
    vms.erase(vm);
    if (guests != nullptr) {
        guests->destroyed(vmid);
    }
}

QString World::freshMac()
{
    const quint32 tail = m_random.generate();
    return u"BC:24:11:%1:%2:%3"_s.arg(tail & 0xff, 2, 16, QChar(u'0'))
        .arg((tail >> 8) & 0xff, 2, 16, QChar(u'0'))
        .arg((tail >> 16) & 0xff, 2, 16, QChar(u'0'))
        .toUpper();
}

QUuid World::freshUuid()
{
    return QUuid(m_random.generate(),
        quint16(m_random.generate()),
        quint16((m_random.generate() & 0x0fff) | 0x4000),
        0x80 | (m_random.generate() & 0x3f),
        uchar(m_random.generate()),
        uchar(m_random.generate()),
        uchar(m_random.generate()),
        uchar(m_random.generate()),
        uchar(m_random.generate()),
        uchar(m_random.generate()),
        uchar(m_random.generate()));
}

} // namespace castello::lab
