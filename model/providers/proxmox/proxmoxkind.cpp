// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/proxmoxkind.h"

#include "model/base/text.h"
#include "model/providers/proxmox/failures.h"
#include "model/providers/proxmox/freevmids.h"
#include "model/providers/proxmox/machinedisks.h"
#include "model/providers/proxmox/newprovider.h"
#include "model/providers/proxmox/proxmoxkeys.h"
#include "model/providers/proxmox/proxmoxplanner.h"
#include "model/providers/proxmox/proxmoxrules.h"
#include "model/providers/proxmox/proxmoxtofu.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

ProviderWords words()
{
    return {
        .host = Text::tr("Proxmox node"),
        .id = Text::tr("VMID"),
        .network = Text::tr("bridge %1"),
        .server = Text::tr("the Proxmox server of “%1”"),
        .lostHost = Text::tr("Or remove the host from the Proxmox cluster (pvecm delnode), and "
                             "delete its folder in /etc/pve/nodes"),
    };
}

TalosPlatform platform()
{
    return {
        .name = u"nocloud"_s,
        // The VMs are made with agent=1, which waits for ever without it.
        .extensions = {u"siderolabs/qemu-guest-agent"_s},
        .installDisk = {u"*/virtio*/*:0:0:0"_s, // scsi0
            u"disk.bus_path.contains(\"/virtio\") && disk.bus_path.endsWith(\":0:0:0\")"_s},
        .dataDiskLink = u"/dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_drive-scsi%1"_s,
    };
}

QMap<QString, QString> &bridgesIn(ProviderSettings &provider)
{
    return proxmoxOf(provider).bridges;
}

QString preferredVmid(const Group &group, int ordinal)
{
    const VmidRange &range = group.proxmox.vmids;
    return range.isSet() ? QString::number(range.first + ordinal - 1) : QString();
}

Mebibytes spaceOnOtherStorages(const Castle &castle, const Machine &machine)
{
    const ProxmoxSettings provider = proxmoxOf(castle.providers.value(machine.host.provider));
    Mebibytes sum;
    for (const auto &[storage, size] : spaceByStorage(provider, {machine}).asKeyValueRange()) {
        sum.count += storage == provider.diskStorage ? 0 : size.count;
    }
    return sum;
}

} // namespace

const ProviderKind *ProxmoxSettings::kind()
{
    static const ProviderKind proxmox {
        .type = u"proxmox"_s,
        .title = u"Proxmox VE"_s,
        .usualHost = u"pve"_s,
        .platform = platform(),
        .planner = proxmoxPlanner(),
        .words = words,
        .keys = &grammar::proxmoxKeys(),
        .idKey = u"vmid"_s,
        .networks = NetworkNames {u"bridges"_s, kUsualBridge, bridgesIn},
        .validate = checkProxmox,
        .rules = proxmoxRules,
        .failures = proxmoxFailures,
        .usualSettings = [](const Castle &it) { return ProviderSettings(usualProvider(it)); },
        .fitGroup = fitVmids,
        .preferredId = preferredVmid,
        .addToTofu = addProxmoxToTofu,
        .spaceElsewhere = spaceOnOtherStorages,
    };
    return &proxmox;
}

ProxmoxSettings proxmoxOf(const ProviderSettings &provider)
{
    const auto *proxmox = std::get_if<ProxmoxSettings>(&provider);
    return proxmox == nullptr ? ProxmoxSettings() : *proxmox;
}

ProxmoxSettings &proxmoxOf(ProviderSettings &provider)
{
    return std::get<ProxmoxSettings>(provider);
}

QList<Group> groupsOnProxmox(const Castle &castle)
{
    QList<Group> groups = castle.groups;
    groups.removeIf([&castle](const Group &group) {
        return !kindsOf(castle, group).contains(ProxmoxSettings::kind());
    });
    return groups;
}

} // namespace castello
