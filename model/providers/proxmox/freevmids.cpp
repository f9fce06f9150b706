// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/freevmids.h"

#include <algorithm>

namespace castello {

namespace {

/// Source: Proxmox VE API, vmid of POST /nodes/{node}/qemu.
constexpr int kLowestVmid = 100;
constexpr int kHighestVmid = 999999999;
constexpr int kFirstSuggestedVmid = 400; ///< leaves the low ones to what people make by hand

bool meets(const VmidRange &range, const VmidRange &other)
{
    return range.first <= other.last && other.first <= range.last;
}

bool isFree(const Castle &castle, const VmidRange &range, const QString &exceptGroup)
{
    return std::ranges::none_of(castle.groups, [&](const Group &group) {
        return group.key != exceptGroup && meets(group.proxmox.vmids, range);
    });
}

/// How many VMIDs a new group gets, so that it has room to grow.
int usualVmidCount(MachineRole role)
{
    return role == MachineRole::ControlPlane ? 20 : 80;
}

} // namespace

VmidRange freeVmids(const Castle &castle, int count)
{
    QList<int> starts {kFirstSuggestedVmid};
    for (const Group &group : castle.groups) {
        starts.append(group.proxmox.vmids.last + 1);
    }
    std::ranges::sort(starts);
    starts.append(kLowestVmid);
    for (const int start : std::as_const(starts)) {
        const VmidRange range {start, start + count - 1};
        if (start >= kFirstSuggestedVmid && range.last <= kHighestVmid
            && isFree(castle, range, {})) {
            return range;
        }
    }
    return {kLowestVmid, kLowestVmid + count - 1};
}

VmidRange grownVmids(const Castle &castle, const Group &group, int needed)
{
    const VmidRange longer {group.proxmox.vmids.first, group.proxmox.vmids.first + needed - 1};
    const bool isPossible = longer.first >= kLowestVmid && longer.last <= kHighestVmid;
    return isPossible && isFree(castle, longer, group.key) ? longer : freeVmids(castle, needed);
}

void fitVmids(const Castle &castle, Group &group, GroupEdit edit)
{
    VmidRange &range = group.proxmox.vmids;
    if (edit == GroupEdit::Added) {
        range = freeVmids(castle, std::max(group.count, usualVmidCount(group.role)));
    } else if (edit == GroupEdit::Scaled && range.isSet()
        && range.last - range.first + 1 < group.count) {
        range = grownVmids(castle, group, group.count);
    }
}

std::optional<int> firstUnreservedVmid(const Castle &castle, const QSet<int> &taken)
{
    for (int vmid = kFirstSuggestedVmid; vmid <= kHighestVmid; ++vmid) {
        const auto owner = std::ranges::find_if(castle.groups,
            [vmid](const Group &group) { return group.proxmox.vmids.contains(vmid); });
        if (owner != castle.groups.end()) {
            vmid = owner->proxmox.vmids.last;
        } else if (!taken.contains(vmid)) {
            return vmid;
        }
    }
    return std::nullopt;
}

} // namespace castello
