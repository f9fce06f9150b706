// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/edit/alterations.h"
#include "model/providers/proxmox/freevmids.h"
#include "model/providers/proxmox/proxmoxrules.h"
#include "model/validate/quickfixes.h"

#include <algorithm>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

/// Source: Proxmox VE API, vmid of POST /nodes/{node}/qemu.
constexpr int kFirstVmid = 100;
constexpr int kLastVmid = 999999999;

bool shareAProvider(const Group &a, const Group &b)
{
    return std::ranges::any_of(a.hosts, [&b](const HostRef &host) {
        return std::ranges::contains(b.hosts, host.provider, &HostRef::provider);
    });
}

quickfix::Fix takeFreeVmids(const Castle &castle, const QString &group)
{
    Castle after = castle;
    Group &changed = *groupAt(after, group);
    changed.proxmox.vmids = grownVmids(castle, changed, std::max(changed.count, 1));
    return quickfix::ifChanged(Text::tr("Use VMIDs %1-%2")
                                   .arg(changed.proxmox.vmids.first)
                                   .arg(changed.proxmox.vmids.last),
        castle,
        after);
}

} // namespace

void checkVmids(const Castle &castle, Findings &findings)
{
    QList<Group> groups = groupsOnProxmox(castle);
    groups.removeIf([](const Group &group) { return !group.proxmox.vmids.isSet(); });
    for (qsizetype i = 0; i < groups.size(); ++i) {
        const Group &group = groups.at(i);
        const QStringList path {u"groups"_s, group.key, u"vmids"_s};
        if (group.proxmox.vmids.first < kFirstVmid || group.proxmox.vmids.last > kLastVmid) {
            findings.error("vmids-bounds",
                path,
                Text::tr("Proxmox allows VMIDs from %1 to %2").arg(kFirstVmid).arg(kLastVmid),
                {},
                takeFreeVmids(castle, group.key));
        }
        if (group.proxmox.vmids.last - group.proxmox.vmids.first + 1 < group.count) {
            findings.error("vmids-too-few",
                path,
                Text::tr("This range is too small for %n machine(s)", nullptr, group.count),
                {},
                takeFreeVmids(castle, group.key));
        }
        for (const Group &other : groups.first(i)) {
            const bool overlap = group.proxmox.vmids.first <= other.proxmox.vmids.last
                && other.proxmox.vmids.first <= group.proxmox.vmids.last;
            if (overlap && shareAProvider(group, other)) {
                findings.error("vmids-overlap",
                    path,
                    Text::tr("Group “%1” also uses VMID %2; use ranges that do not overlap")
                        .arg(other.key)
                        .arg(std::max(group.proxmox.vmids.first, other.proxmox.vmids.first)),
                    {},
                    takeFreeVmids(castle, group.key));
            }
        }
    }
}

} // namespace castello
