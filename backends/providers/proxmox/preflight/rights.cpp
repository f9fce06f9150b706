// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/rights.h"

#include "model/castle/machine.h"
#include "model/providers/proxmox/machinedevices.h"
#include "model/providers/proxmox/machinedisks.h"
#include "model/providers/proxmox/proxmoxkind.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kLocalZone = u"localnetwork"_s; ///< of plain bridges

const QStringList kVmPrivileges {u"VM.Allocate"_s,
    u"VM.Audit"_s,
    u"VM.PowerMgmt"_s,
    u"VM.Config.CDROM"_s, // the cloud-init drive
    u"VM.Config.CPU"_s,
    u"VM.Config.Cloudinit"_s,
    u"VM.Config.Disk"_s,
    u"VM.Config.HWType"_s,
    u"VM.Config.Memory"_s,
    u"VM.Config.Network"_s,
    u"VM.Config.Options"_s, // name, tags, description, boot order
    u"Pool.Audit"_s};

const QString kFetchPrivilege = u"Sys.AccessNetwork"_s;

QStringList hostsOf(const Castle &castle, const QString &provider)
{
    QStringList hosts;
    for (const Machine &machine : machinesOf(castle)) {
        if (machine.host.provider == provider) {
            hosts.append(machine.host.host);
        }
    }
    hosts.removeDuplicates();
    return hosts;
}

/// Source: qemu-server 9.2 PVE::API2::Qemu check_hostpci_perm and check_usb_perm.
QList<RequiredRight> rightsOnHardware(const Castle &castle, const QString &key)
{
    const ProxmoxSettings provider = proxmoxOf(castle.providers.value(key));
    QList<Machine> machines = machinesOf(castle);
    machines.removeIf([&key](const Machine &machine) { return machine.host.provider != key; });
    QList<RequiredRight> rights;
    for (const QString &storage : spaceByStorage(provider, machines).keys()) {
        if (storage != provider.diskStorage) {
            rights.append({u"/storage/"_s + storage,
                {u"Datastore.AllocateSpace"_s, u"Datastore.Audit"_s},
                u"CastelloDisks"_s});
        }
    }
    for (const Machine &machine : std::as_const(machines)) {
        for (const QString &device : devicesOf(machine)) {
            if (const RequiredRight right = rightOnDevice(device); !rights.contains(right)) {
                rights.append(right);
            }
        }
    }
    return rights;
}

/// One storage may have both parts.
void addStorages(QList<RequiredRight> &rights, const ProxmoxSettings &provider)
{
    // Datastore.Audit lists a VM's disks, but only while the VM exists.
    const QStringList disks {u"Datastore.AllocateSpace"_s, u"Datastore.Audit"_s};
    const QStringList images {u"Datastore.AllocateTemplate"_s, u"Datastore.Audit"_s};
    const QString path = u"/storage/"_s;
    if (!provider.templateVm.isEmpty()) { // no image is needed
        rights.append({path + provider.diskStorage, disks, u"CastelloDisks"_s});
        return;
    }
    if (provider.diskStorage == provider.imageStorage) {
        const QStringList both {disks.first(), images.first(), disks.last()};
        rights.append({path + provider.diskStorage, both, u"CastelloStorage"_s});
        return;
    }
    rights.append({path + provider.diskStorage, disks, u"CastelloDisks"_s});
    rights.append({path + provider.imageStorage, images, u"CastelloImages"_s});
}

} // namespace

VnetZones vnetZones(const ProviderView &view)
{
    VnetZones zones = view.vnets;
    for (const QStringList &bridges : view.bridges) {
        for (const QString &bridge : bridges) {
            const QString path = u"/sdn/zones/%1/%2"_s.arg(kLocalZone, bridge);
            const bool isLocal = isGranted(view.permissions, path, u"SDN.Use"_s)
                || isGranted(view.permissions, path, u"SDN.Audit"_s);
            if (!isLocal && !zones.contains(bridge)) {
                zones.insert(bridge, {});
            }
        }
    }
    return zones;
}

QList<RequiredRight> requiredRights(const Castle &castle,
    const QString &key,
    const ProxmoxCapabilities &server,
    const VnetZones &zones)
{
    return requiredRights(
        proxmoxOf(castle.providers.value(key)), hostsOf(castle, key), server, zones);
}

QList<RequiredRight> requiredRights(const ProxmoxSettings &provider,
    const QStringList &hosts,
    const ProxmoxCapabilities &server,
    const VnetZones &zones)
{
    QList<RequiredRight> rights {{u"/pool/"_s + provider.pool, kVmPrivileges, u"CastelloVm"_s}};
    addStorages(rights, provider);
    rights += rightsOnBridges(provider.bridges.values(), zones);
    const bool fetchesImages = provider.templateVm.isEmpty()
        && provider.imageTransfer != ImageTransfer::Upload && server.hasNetworkPrivilege();
    for (const QString &host : hosts) {
        const QString path = u"/nodes/"_s + host;
        rights.append(fetchesImages
                ? RequiredRight {path, {u"Sys.Audit"_s, kFetchPrivilege}, u"CastelloHosts"_s}
                : RequiredRight {path, {u"Sys.Audit"_s}, u"CastelloHostsAudit"_s});
    }
    // So much is asked for only where the castle wants it; else we send the image.
    if (provider.imageTransfer == ImageTransfer::Download && !server.hasNetworkPrivilege()) {
        rights.append({u"/"_s, {u"Sys.Audit"_s, u"Sys.Modify"_s}, u"CastelloFetch"_s});
    }
    return rights;
}

bool mayFetch(
    const ProxmoxPermissions &permissions, const QString &host, const ProxmoxCapabilities &server)
{
    const bool mayByItself = server.hasNetworkPrivilege()
        && isGranted(permissions, u"/nodes/"_s + host, kFetchPrivilege);
    return mayByItself
        || (isGranted(permissions, u"/"_s, u"Sys.Audit"_s)
            && isGranted(permissions, u"/"_s, u"Sys.Modify"_s));
}

QList<RequiredRight> rightsOnBridges(QStringList bridges, const VnetZones &zones)
{
    QList<RequiredRight> rights;
    bridges.removeDuplicates();
    for (const QString &bridge : std::as_const(bridges)) {
        const QString zone = zones.value(bridge, kLocalZone);
        if (!zone.isEmpty()) {
            const QString path = u"/sdn/zones/%1/%2"_s.arg(zone, bridge);
            rights.append({path, {u"SDN.Use"_s}, u"CastelloNetwork"_s});
        }
    }
    return rights;
}

QList<RequiredRight> rightsOfMachines(
    const Castle &castle, const QString &provider, const std::optional<ProxmoxCapabilities> &server)
{
    static const QRegularExpression custom(uR"((?:\A|,|cputype=)custom-([^,]+))"_s);
    QStringList models;
    for (const Machine &machine : machinesOf(castle)) {
        if (const auto match = custom.match(machine.proxmox.cpuType);
            match.hasMatch() && machine.host.provider == provider) {
            models.append(match.captured(1));
        }
    }
    models.removeDuplicates();
    QList<RequiredRight> rights = rightsOnHardware(castle, provider);
    for (const QString &model : !server || server->hasCpuMappings() ? models : QStringList()) {
        rights.append({u"/mapping/cpu/"_s + model, {u"Mapping.Use"_s}, u"CastelloCpuModel"_s});
    }
    if (!models.isEmpty() && (!server || !server->hasCpuMappings())) {
        rights.append({u"/nodes"_s, {u"Sys.Audit"_s}, u"CastelloHostsAudit"_s});
    }
    return rights;
}

QList<RequiredRight> rightsOnTemplate(
    const SeenTemplate &seen, bool isLinked, const VnetZones &zones)
{
    QList<RequiredRight> rights {{u"/vms/"_s + QString::number(seen.vm.vmid),
        {u"VM.Audit"_s, u"VM.Clone"_s},
        u"CastelloTemplate"_s}};
    if (!seen.content) {
        return rights;
    }
    for (const QString &storage : isLinked ? seen.content->storages : QStringList()) {
        rights.append({u"/storage/"_s + storage,
            {u"Datastore.AllocateSpace"_s, u"Datastore.Audit"_s},
            u"CastelloDisks"_s});
    }
    return rights + rightsOnBridges(seen.content->bridges, zones);
}

QList<RequiredRight> missingRights(
    const QList<RequiredRight> &required, const ProxmoxPermissions &permissions)
{
    QList<RequiredRight> missing = required;
    for (RequiredRight &right : missing) {
        right.privileges.removeIf([&](const QString &privilege) {
            return isGranted(permissions, right.path, privilege);
        });
    }
    missing.removeIf([](const RequiredRight &right) { return right.privileges.isEmpty(); });
    return missing;
}

QList<RequiredRight> rightsOfTofu(const ProxmoxSettings &provider)
{
    return {{u"/vms"_s, {u"VM.Config.Options"_s}, u"CastelloTofuTags"_s},
        {u"/storage/"_s + provider.imageStorage,
            {u"Datastore.Allocate"_s},
            u"CastelloTofuImages"_s}};
}

RequiredRight rightToMigrate(const ProxmoxSettings &provider)
{
    return {u"/pool/"_s + provider.pool, {u"VM.Migrate"_s}, u"CastelloMigrate"_s};
}

RequiredRight rightOnDevice(const QString &device)
{
    return {u"/mapping/"_s + device, {u"Mapping.Use"_s}, u"CastelloDevices"_s};
}

} // namespace castello
