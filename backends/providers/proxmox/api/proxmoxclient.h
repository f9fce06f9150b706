// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/provider.h"
#include "backends/providers/proxmox/api/hostaddresses.h"
#include "backends/providers/proxmox/api/proxmoxtask.h"
#include "backends/providers/proxmox/api/proxmoxtypes.h"
#include "model/plan/observed.h"

namespace castello {

/// What Castello asks of Proxmox VE, one function a call. Reads may be repeated freely. Changes are
/// sent once: after UnknownOutcome look (readVm, isVmidFree, volumesOf) before doing anything.
/// Before anything destructive the caller has read the VM again and knows that it is ours.
///
/// Errors everywhere: as HttpClient::send and explainProxmoxAnswer; Cancelled. Calls that return an
/// Upid have only begun the work: await() says how it went. A value: calls do not need it to live
/// on.
class ProxmoxClient
{
public:
    /// `provider` is the castle's key for this connection, for the HostRefs that are returned.
    /// Errors: InvalidInput (URL or token).
    [[nodiscard]] static Result<ProxmoxClient> create(QString provider,
        const ProxmoxConnection &connection,
        std::shared_ptr<const AddressMap> addresses);
    /// The same over a transport of the caller's: the connection's URL and trust do not count.
    [[nodiscard]] static Result<ProxmoxClient> create(QString provider,
        const ProxmoxConnection &connection,
        std::shared_ptr<const HttpTransport> http);

    /// `USER@REALM!ID`: the token without its secret; `USER@REALM` of a person.
    [[nodiscard]] QString tokenName() const { return m_wire.tokenName(); }

    /// @name What there is
    /// @{
    [[nodiscard]] Async<ProxmoxRelease> release(std::stop_token stop) const; ///< GET /version
    /// The token's own rights; empty = it has none. GET /access/permissions
    [[nodiscard]] Async<ProxmoxPermissions> permissions(std::stop_token stop) const;
    [[nodiscard]] Async<QList<ProxmoxHost>> hosts(std::stop_token stop) const; ///< GET /nodes
    /// Those that are enabled. GET /nodes/{node}/storage
    [[nodiscard]] Async<QList<ProxmoxStorage>> storages(HostRef host, std::stop_token stop) const;
    /// GET /nodes/{node}/network
    [[nodiscard]] Async<HostBridges> bridges(HostRef host, std::stop_token stop) const;
    /// Without Sys.Audit on `/` it seems free. GET /cluster/options
    [[nodiscard]] Async<TagPolicy> tagPolicy(std::stop_token stop) const;
    /// Vnets that the token may audit, with their zones. GET /cluster/sdn/vnets
    [[nodiscard]] Async<QMap<QString, QString>> vnets(std::stop_token stop) const;
    /// The mappings of a bus (`pci` or `usb`) that the token may see, as `pci/NAME`. GET
    /// /cluster/mapping/{bus}
    [[nodiscard]] Async<QMap<QString, DeviceMapping>> mappings(
        HostRef host, QString bus, std::stop_token stop) const;
    /// What the host's processors can do, as in /proc/cpuinfo. GET /nodes/{node}/status
    [[nodiscard]] Async<QStringList> processorFlags(HostRef host, std::stop_token stop) const;
    /// Hosts, VMs and storages that the token may see, in one request. GET /cluster/resources
    [[nodiscard]] Async<ProxmoxInventory> inventory(std::stop_token stop) const;
    /// What runs now on these hosts, in one request. On more than one host only a token with
    /// Sys.Audit on / is told, others hear of nothing. GET /nodes/{node}/tasks or /cluster/tasks
    [[nodiscard]] Async<QList<ObservedTask>> runningTasks(
        QStringList hosts, std::stop_token stop) const;
    /// GET /nodes/{node}/tasks of each; without Sys.Audit there, only the token's own.
    [[nodiscard]] Async<QList<EndedTask>> endedTasks(
        QList<HostRef> hosts, QDateTime since, std::stop_token stop) const;
    /// VMs and containers that the token may see, by VMID. GET /cluster/resources
    [[nodiscard]] Async<QList<VmSummary>> listVms(std::stop_token stop) const;
    /// A VM's configuration and whether it runs; nothing when no VM has the VMID. A VM that the
    /// token may not see is PermissionDenied, one on another host NotFound. The pool is not told
    /// here. GET /nodes/{node}/qemu/{vmid}/config and …/status/current
    [[nodiscard]] Async<std::optional<ObservedVm>> readVm(
        HostRef host, int vmid, std::stop_token stop) const;
    /// Errors: as readVm, NotFound and PermissionDenied also when the VM is gone. GET
    /// /nodes/{node}/qemu/{vmid}/status/current
    [[nodiscard]] Async<VmPower> power(HostRef host, int vmid, std::stop_token stop) const;
    /// Of a list (listVms, inventory) every VM in the pool or in a range, with its configuration,
    /// by VMID; at most four requests at a time. Containers in the ranges are there too, with
    /// nothing but name and place: they hold a VMID. A VM that cannot be read, as on a host that
    /// does not answer, has a `trouble`: it is never left out. A VM of `known` (an earlier answer
    /// of this call) whose line is the same again is taken as it was, its power as the line says,
    /// so that looking again costs nothing.
    [[nodiscard]] Async<QList<ObservedVm>> observeVms(QList<VmSummary> listed,
        QString pool,
        QList<VmidRange> ranges,
        QList<ObservedVm> known,
        std::stop_token stop) const;
    /// What clones of a VM would inherit. Errors: as readVm; NotFound when there is none. GET
    /// /nodes/{node}/qemu/{vmid}/config
    [[nodiscard]] Async<ProxmoxTemplate> readTemplate(
        HostRef host, int vmid, std::stop_token stop) const;
    /// Needs VM.Migrate. GET /nodes/{node}/qemu/{vmid}/migrate
    [[nodiscard]] Async<MigrationPreconditions> migrationPreconditions(
        HostRef host, int vmid, QString target, std::stop_token stop) const;
    /// Needs no rights and reserves nothing. GET /cluster/nextid
    [[nodiscard]] Async<bool> isVmidFree(int vmid, std::stop_token stop) const;
    /// Volumes that belong to a VMID. GET /nodes/{node}/storage/{storage}/content
    [[nodiscard]] Async<QList<ProxmoxVolume>> volumesOf(
        HostRef host, QString storage, int vmid, std::stop_token stop) const;
    /// Tasks that run now, of those that the token may see. GET /nodes/{node}/tasks
    [[nodiscard]] Async<QList<Upid>> runningTaskIds(HostRef host, std::stop_token stop) const;
    /// Disk images to import or ISOs, whoever put them there. GET …/storage/{storage}/content
    [[nodiscard]] Async<QList<ProxmoxVolume>> images(
        HostRef host, QString storage, ImagePath way, std::stop_token stop) const;
    /// Volume id of an image: an ISO by its ending, else one to import; nothing when it is not
    /// there. GET …/storage/{storage}/content
    [[nodiscard]] Async<std::optional<QString>> findImage(
        HostRef host, QString storage, QString fileName, std::stop_token stop) const;
    /// Names of the pools that the token may see, sorted. GET /pools
    [[nodiscard]] Async<QStringList> pools(std::stop_token stop) const;
    /// Certificate of the authority that Proxmox made for itself, PEM: it signs the certificates of
    /// all hosts, and outlives them. Empty when the host does not tell. GET
    /// /nodes/{node}/certificates/info
    [[nodiscard]] Async<QByteArray> authority(HostRef host, std::stop_token stop) const;
    /// @}

    /// @name What changes something
    /// @{
    /// Has the host fetch an image, as findImage finds it; fails in the task when the file exists.
    /// POST
    /// …/storage/{storage}/download-url
    [[nodiscard]] Async<Upid> downloadImage(
        HostRef host, QString storage, QUrl url, QString fileName, std::stop_token stop) const;
    /// Puts a file of this computer there, as findImage finds it; one of that name is overwritten.
    /// The server makes a copy: until its task has ended the image is not complete. POST
    /// …/storage/{storage}/upload
    [[nodiscard]] Async<Upid> uploadImage(
        HostRef host, QString storage, QString fileName, HttpFile file, std::stop_token stop) const;
    /// Takes a volume away; one that is gone already is no error. Needs Datastore.Allocate, except
    /// for disks of a VM. DELETE …/storage/{storage}/content/{volume}
    [[nodiscard]] Async<Upid> removeVolume(
        HostRef host, QString volumeId, std::stop_token stop) const;
    /// Errors: Conflict when the VMID is taken. The VM joins its pool last: until the task has
    /// ended a token limited to the pool cannot read it. POST /nodes/{node}/qemu
    [[nodiscard]] Async<Upid> createVm(VmSpec spec, std::stop_token stop) const;
    /// Errors: as createVm; InvalidInput when nothing can be linked to the template, see
    /// saysCannotLink: then nothing was made. The VM joins its pool last. POST
    /// /nodes/{node}/qemu/{vmid}/clone
    [[nodiscard]] Async<Upid> cloneVm(CloneSpec spec, std::stop_token stop) const;
    /// Makes a VM that exists, a clone or an adopted one, the machine as it was read, in one call;
    /// a configuration that is no longer the one that was read fails. POST …/config
    [[nodiscard]] Async<Upid> configureClone(
        VmSpec spec, QStringList tags, ObservedVm clone, std::stop_token stop) const;
    /// See changeParameters; what a VM that runs does not take at once waits for its next start. A
    /// configuration that is no longer the one that was read fails. Precondition: something
    /// differs. POST …/config
    [[nodiscard]] Async<Upid> changeVm(
        VmSpec spec, QMap<QString, Mebibytes> disks, ObservedVm vm, std::stop_token stop) const;
    /// Errors: Conflict when the configuration is no longer the one with that digest. PUT
    /// /nodes/{node}/qemu/{vmid}/config
    [[nodiscard]] Async<void> setTags(
        HostRef host, int vmid, QStringList tags, QString digest, std::stop_token stop) const;
    /// Errors: as setTags. PUT …/config
    [[nodiscard]] Async<void> setDescription(
        HostRef host, int vmid, QString description, QString digest, std::stop_token stop) const;
    /// Empties the CD drive `ide0`, at once also while the VM runs. Errors: as setTags. PUT
    /// …/config
    [[nodiscard]] Async<void> ejectIso(
        HostRef host, int vmid, QString digest, std::stop_token stop) const;
    /// Grows a disk (`scsi0`) to a size; shrinking fails in the task, and so does a configuration
    /// that is no longer the one with that digest. PUT …/resize
    [[nodiscard]] Async<Upid> resizeDisk(HostRef host,
        int vmid,
        QString disk,
        Mebibytes size,
        QString digest,
        std::stop_token stop) const;
    /// With its local disks. Under HA the task only passes the request on. POST …/migrate
    [[nodiscard]] Async<Upid> migrateVm(
        HostRef host, int vmid, QString target, bool isLive, std::stop_token stop) const;
    /// POST …/status/start
    [[nodiscard]] Async<Upid> startVm(HostRef host, int vmid, std::stop_token stop) const;
    /// Has the guest end by itself; the plug is pulled when that takes longer. Nobody else can
    /// change the VM meanwhile. POST …/status/shutdown
    [[nodiscard]] Async<Upid> shutDownVm(
        HostRef host, int vmid, std::chrono::seconds patience, std::stop_token stop) const;
    enum class Stop {
        Plain,
        /// Also ends a shutdown that is under way and holds the VM's lock; see
        /// ProxmoxCapabilities::canOverruleShutdown. Refused under HA.
        OverruleShutdown,
    };
    /// Pulls the plug; a VM that is off stays so. POST …/status/stop
    [[nodiscard]] Async<Upid> stopVm(HostRef host, int vmid, Stop how, std::stop_token stop) const;
    /// Takes away the VM, the disks that its configuration names, and every mention of it. The VM
    /// must be off (Conflict). DELETE /nodes/{node}/qemu/{vmid}
    [[nodiscard]] Async<Upid> destroyVm(HostRef host, int vmid, std::stop_token stop) const;
    /// @}

    /// See awaitProxmoxTask; of a VM under HA also until the HA manager has done it, see
    /// awaitHaManager.
    [[nodiscard]] Async<TaskOutcome> await(Upid task,
        std::shared_ptr<const Clock> clock,
        std::chrono::seconds patience,
        TaskProgress onProgress,
        std::stop_token stop) const;

private:
    ProxmoxClient(QString provider, ProxmoxWire wire);

    QString m_provider;
    ProxmoxWire m_wire;
};

} // namespace castello
