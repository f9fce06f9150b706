// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/access.h"
#include "backends/lab/core/faults/faultscript.h"
#include "backends/lab/core/guest.h"
#include "backends/lab/core/hamanager.h"
#include "backends/lab/core/locktable.h"
#include "backends/lab/core/pverelease.h"
#include "backends/lab/core/storage.h"
#include "backends/lab/core/task.h"
#include "backends/lab/core/tickets.h"
#include "backends/lab/core/vm.h"

#include <QJsonArray>
#include <QRandomGenerator>

#include <set>

namespace castello::lab {

/// How long things take, in virtual time.
namespace timing {
using namespace std::chrono_literals;
inline constexpr std::chrono::milliseconds kFork = 50ms; ///< until a worker begins
inline constexpr std::chrono::milliseconds kAllocate = 500ms;
inline constexpr std::chrono::milliseconds kResize = 1s;
inline constexpr std::chrono::milliseconds kStart = 3s;
inline constexpr std::chrono::milliseconds kStop = 2s;
inline constexpr std::chrono::milliseconds kShutdown = 8s;
inline constexpr std::chrono::milliseconds kDestroy = 4s;
inline constexpr std::chrono::milliseconds kClusterFile = 100ms; ///< writing one
inline constexpr std::chrono::milliseconds kHaCommand = 1s; ///< until the HA manager is told
inline constexpr std::chrono::milliseconds kHaTurn = 5s; ///< the manager's, then its hosts'
inline constexpr std::chrono::milliseconds kDownload = 40s;
inline constexpr std::chrono::milliseconds kLateRefusal = 3s; ///< before a 401
inline constexpr std::chrono::milliseconds kAgentWait = 3s; ///< for an agent that does not answer
inline constexpr std::chrono::milliseconds kUpload = 5s; ///< an uploaded file onto its storage
inline constexpr std::chrono::milliseconds kStatisticsPeriod = 10s; ///< of pvestatd
inline constexpr std::chrono::milliseconds kStatisticsLife = 5min; ///< of a host that sends none
inline constexpr std::chrono::milliseconds kLockWait = 10s;
inline constexpr std::chrono::milliseconds kShortLockWait = 1s; ///< of create and clone
inline constexpr std::chrono::milliseconds kCopyWait = 24h; ///< copies queue; they do not fail
inline constexpr qint64 kCopyRate = 64LL * 1024 * 1024; ///< bytes a second, onto one storage

/// A disk onto a storage: 20 s for a Talos image.
[[nodiscard]] constexpr std::chrono::milliseconds copying(qint64 bytes)
{
    return std::max<std::chrono::milliseconds>(1s, std::chrono::seconds(bytes / kCopyRate));
}
} // namespace timing

/// A server of the data centre.
struct Host
{
    QString name;
    int cpuCount = 64;
    Mebibytes memory = Mebibytes::fromGibibytes(512);
    QStringList bridges; ///< the first carries the host's own address
    QMap<QString, Storage> storages;
    bool isReachable = true; ///< calls for it that another one passes on
    std::optional<Scheduler::Time> lostAt; ///< when it was lost last
    bool hasVlans = true; ///< its bridges know VLANs
    QString address = QStringLiteral("192.0.2.10/24");
    QString gateway = QStringLiteral("192.0.2.1");
    QString searchDomain = QStringLiteral("lab.test");
};

/// A pool: VMs that rights are given on together.
struct Pool
{
    QString comment;
    std::set<int> vmids;
};

/// The whole simulated data centre below its API: hosts, storages, VMs, tasks, locks and rights on
/// one virtual clock. No sockets, no real time, no chance: the same calls at the same times give
/// the same world.
class World
{
public:
    explicit World(Scheduler &scheduler, quint32 seed = 1);
    ~World();
    World(const World &) = delete;
    World &operator=(const World &) = delete;

    Scheduler &scheduler;
    PveRelease release;
    Access access;
    Tickets tickets; ///< of those who log in
    QMap<QString, Host> hosts;
    QMap<QString, Storage> sharedStorages; ///< the same on every host
    QMap<QString, Pool> pools;
    QMap<QString, QString> vnets; ///< bridges of hosts that are vnets → their zone
    std::optional<QStringList> allowedTags; ///< `user-tag-access` with a list; none = free
    QStringList registeredTags;
    /// Resource mappings: `pci/gpu` → the host of each of its devices.
    QMap<QString, QStringList> mappings;
    std::map<int, Vm> vms; ///< pointers to its members stay valid
    /// Images that may be downloaded: the lab's factory. Empty answer = HTTP error from there.
    std::function<QString(const QString &url)> imageOf;
    GuestListener *guests = nullptr; ///< may be none
    FaultScript faults; ///< what goes wrong; see faults/
    std::optional<Scheduler::Time> quorumReturns; ///< a fault: until then nothing can be changed
    bool isWorkerKilled = false; ///< a fault, true while one is: it clears nothing up
    QString fingerprint; ///< of the API's certificate, `AA:BB:…`
    QJsonArray certificates; ///< of the API and its authority, as hosts tell of them
    LockTable locks;
    Workshop workshop;
    TaskEngine tasks;
    HaManager ha; ///< uses all of the above

    [[nodiscard]] Vm *findVm(const QString &host, int vmid);
    /// The host's own storages, and those that it shares.
    [[nodiscard]] QList<Storage *> storagesOf(const QString &host);
    [[nodiscard]] Storage *findStorage(const QString &host, const QString &storage);
    [[nodiscard]] const Storage *findStorage(const QString &host, const QString &storage) const;
    [[nodiscard]] Volume *findVolume(const QString &host, const QString &volumeId);
    [[nodiscard]] QString poolOf(int vmid) const;
    /// Where rights to a bridge or vnet are.
    [[nodiscard]] QString networkPath(const QString &bridge) const;
    [[nodiscard]] qint64 nowSeconds() const;
    [[nodiscard]] bool hasQuorum() const;

    /// Rights at a path; those on a VM include the ones on its pool.
    [[nodiscard]] Access::Privileges privileges(const Identity &who, const QString &path) const;
    [[nodiscard]] bool may(
        const Identity &who, const QString &path, const QString &privilege) const;

    enum class Disks {
        Named, ///< by the VM's config
        AllWithItsVmid, ///< on every storage of its host, whoever put them there
    };
    /// The volumes that go with a VM. Source: qemu-server 9.2 PVE::QemuServer destroy_vm.
    [[nodiscard]] QStringList volumesOf(const Vm &vm, Disks which) const;
    /// Takes a VM out of everything: volumes, pool, guests, itself. Stuck volumes stay.
    void removeVm(int vmid, Disks which = Disks::Named);

    [[nodiscard]] QString freshMac(); ///< in the data centre's prefix BC:24:11
    [[nodiscard]] QUuid freshUuid();

private:
    QRandomGenerator m_random;
};

} // namespace castello::lab
