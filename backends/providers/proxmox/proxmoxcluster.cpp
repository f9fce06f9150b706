// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/proxmoxcluster.h"

namespace castello {

using namespace Qt::StringLiterals;

bool ProxmoxCluster::isOwnClone(const ObservedVm &vm) const
{
    const auto known
        = vm.claim && vm.claim->clone ? ownClones.constFind(*vm.claim->clone) : ownClones.cend();
    // The host may be another by now; the VMID stays.
    return known != ownClones.cend() && known->vmid == vmidOf(vm);
}

void ProxmoxCluster::markOwnClones(QList<ObservedVm> &vms) const
{
    for (ObservedVm &vm : vms) {
        vm.isOwnClone = isOwnClone(vm);
    }
}

Async<void> learnRelease(ProxmoxPointer cluster, std::stop_token stop)
{
    if (cluster->release) {
        co_return {};
    }
    CASTELLO_CO_TRY(release, cluster->client->release(std::move(stop)));
    const auto capabilities = ProxmoxCapabilities::of(release);
    if (!capabilities) {
        co_return std::unexpected(
            Error(capabilities.error()).within(u"providers."_s + cluster->key));
    }
    cluster->release = *capabilities;
    co_return {};
}

} // namespace castello
