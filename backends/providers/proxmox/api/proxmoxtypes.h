// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/http/tlstrust.h"
#include "backends/providers/proxmox/api/proxmoxlogins.h"
#include "model/castle/castle.h"
#include "model/net/macaddress.h"
#include "model/plan/plan.h"

#include <QDateTime>
#include <QUrl>

#include <chrono>

/// What Proxmox is asked with and answers, in our words.

namespace castello {

/// The VMID of a VM, or of the one that a step is about.
[[nodiscard]] inline int vmidOf(const ObservedVm &vm)
{
    return vm.id.toInt();
}
[[nodiscard]] inline int vmidOf(const Step &step)
{
    return step.vm.toInt();
}

struct ProxmoxConnection
{
    QUrl url; ///< https://HOST:8006
    TlsTrust trust;
    Secret credentials; ///< as ProxmoxCredentials::parse reads them
    /// A list of storages waits for each of them; a refusal of the token is held back for 3 s.
    std::chrono::milliseconds readDeadline {30'000};
    /// A change waits 10 s for a lock, and the server waits 30 s for another host.
    std::chrono::milliseconds changeDeadline {60'000};
    ProxmoxLogins logins {}; ///< for those who come with a password
};

struct ProxmoxRelease
{
    QString version; ///< 9.2.11
    QString release; ///< 9.2
    QDateTime date {}; ///< the server's clock as it answered; invalid when it did not say
    friend bool operator==(const ProxmoxRelease &, const ProxmoxRelease &) = default;
};

/// Path → privilege that the token has there → whether it counts for what lies below, too. A path
/// that says something replaces what is said above it.
using ProxmoxPermissions = QMap<QString, QMap<QString, bool>>;

/// Whether the token has a privilege at a path. Source: PVE::RPCEnvironment of access-control 9.1,
/// whose list holds every path that any access rule names, unless nothing is allowed there.
[[nodiscard]] bool isGranted(
    const ProxmoxPermissions &permissions, const QString &path, const QString &privilege);

struct ProxmoxHost
{
    QString name;
    bool isOnline = false;
    int cores = 0; ///< 0 when the token may not see it
    Mebibytes memory {}; ///< the same
    Mebibytes usedMemory {}; ///< the same
    friend bool operator==(const ProxmoxHost &, const ProxmoxHost &) = default;
};

struct ProxmoxStorage
{
    QString name;
    QString type; ///< `dir`, `lvmthin` …
    QStringList content; ///< `images`, `import` …, sorted
    bool isActive = false;
    qint64 availableBytes = 0;
    qint64 totalBytes = 0;
    bool isShared = false; ///< the same storage on every host
    bool isEnabled = true; ///< false if it is disabled, or restricted to other hosts
    friend bool operator==(const ProxmoxStorage &, const ProxmoxStorage &) = default;
};

/// A line of the cluster's list of VMs and containers; up to 10 s old except for its place, lock
/// and tags.
struct VmSummary
{
    enum class Kind { Vm, Container };
    Kind kind = Kind::Vm;
    HostRef host;
    int vmid = 0;
    QString name; ///< may be empty when the VM is new
    QString pool;
    bool isRunning = false;
    int cores = 0;
    Mebibytes memory {};
    QStringList tags {}; ///< sorted
    bool isTemplate = false;
    bool isPowerKnown = false; ///< not while the VM is new, or its host is down
    QString lock {}; ///< as ObservedVm::lock
    Mebibytes disk {}; ///< the one it boots from
    bool isFenced = false; ///< as ObservedVm::isFenced
    bool isHeldUp = false; ///< paused, or in the error state of HA
    friend bool operator==(const VmSummary &, const VmSummary &) = default;
};

/// Everything that the cluster's overview tells; as old as VmSummary.
struct ProxmoxInventory
{
    QList<ProxmoxHost> hosts;
    QList<VmSummary> vms; ///< by VMID
    QMap<QString, QList<ProxmoxStorage>> storages; ///< by host
    friend bool operator==(const ProxmoxInventory &, const ProxmoxInventory &) = default;
};

/// Whether a VM is on, and whether it stays so.
struct VmPower
{
    bool isRunning = false;
    /// Proxmox's HA manager switches it: a task that is asked to has ended long before it has done
    /// so, and what it does not want so does not last.
    bool isUnderHa = false;
    QString haState {}; ///< in the manager's word, `started`, `request_stop` …; may be empty

    [[nodiscard]] bool staysOn() const;
    [[nodiscard]] bool staysOff() const;
    /// An administrator has to let the manager go on; until then it neither starts nor stops it.
    [[nodiscard]] bool hasHaGivenUp() const
    {
        return isUnderHa && haState == QLatin1StringView("error");
    }
    friend bool operator==(const VmPower &, const VmPower &) = default;
};

/// A network card, and the address of the machine there.
struct VmCard
{
    MacAddress mac;
    QString bridge;
    std::optional<int> vlan;
    IpAddress address;
    int prefixLength = 24;
    std::optional<IpAddress> gateway;
};

/// A VM as it is to be created: off, with its address on the cloud-init drive.
struct VmSpec : Hardware
{
    HostRef host;
    int vmid = 0;
    QString name;
    QString pool;
    QString description;
    QUuid smbiosUuid;
    QString diskStorage;
    /// Volume id of the image that becomes scsi0, `local:import/x.qcow2`, or of the ISO from which
    /// Talos installs itself there, `local:iso/x.iso`.
    QString image;
    Mebibytes systemDisk; ///< scsi0's size with an ISO, rounded up to GiB; else the image decides
    QList<Mebibytes> dataDisks; ///< scsi1 and on; rounded up to GiB
    QList<VmCard> cards; ///< net0 first
    QList<IpAddress> nameservers;
    bool enablesAgent = false; ///< of a clone; else it stays as the template has it
    QStringList fileStorages; ///< those that are directories, also on NFS or SMB
    bool allowsQcow2Tpm = false;
    QMap<QString, QString> dataStorages; ///< of new data disks, by planned place; else diskStorage
};

/// A VM as it is to be cloned from a template. It bears the template's tags and an SMBIOS UUID of
/// Proxmox's choice until ProxmoxClient::configureClone has made it the machine.
struct CloneSpec
{
    HostRef host; ///< where the template is, and the clone will be
    int templateVmid = 0;
    int vmid = 0;
    QString name;
    QString pool;
    QString description;
    bool isLinked = true;
    QString diskStorage; ///< of a full clone; a linked one lies where the template does
};

/// What a template would hand down.
struct ProxmoxTemplate
{
    QMap<QString, Mebibytes> disks; ///< as ObservedVm::disks
    QStringList storages; ///< of everything that a clone copies or links, each once
    QStringList bridges; ///< of its cards, in their order
    bool hasOwnCloudInit = false; ///< files of its own in place of what Proxmox would write
    friend bool operator==(const ProxmoxTemplate &, const ProxmoxTemplate &) = default;
};

/// A resource mapping, as one host has it.
struct DeviceMapping
{
    int devices = 0;
    bool isMediated = false; ///< several VMs can share a device
    QStringList errors {}; ///< of Proxmox's own check against the hardware
};

struct ProxmoxVolume
{
    QString id; ///< `local-lvm:vm-420-disk-0`
    qint64 bytes = 0;
    QDateTime created {}; ///< invalid when the server does not say
    friend bool operator==(const ProxmoxVolume &, const ProxmoxVolume &) = default;
};

/// How a task that succeeded ended. Warnings can mean that something stayed behind: of a destroyed
/// VM, disks that could not be removed.
struct TaskOutcome
{
    QStringList warnings; ///< in Proxmox's words; empty = none
    QStringList log; ///< the last lines
    friend bool operator==(const TaskOutcome &, const TaskOutcome &) = default;
};

/// What Proxmox VE says beforehand about the migration of a VM to one host.
struct MigrationPreconditions
{
    QStringList blockingResources; ///< `vm:401`: an HA rule keeps the VM apart from them
    QStringList dependentResources; ///< an HA rule moves them along
    QStringList snapshotVolumes; ///< the local disks that have snapshots
};

/// Which tags may be set without Sys.Modify on `/`. Source: pve-guest-common 6.0
/// PVE::GuestHelpers::assert_tag_permissions.
struct TagPolicy
{
    bool isFree = true;
    QStringList allowed;
    QStringList registered;
};

} // namespace castello
