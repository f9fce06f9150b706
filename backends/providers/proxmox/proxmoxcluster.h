// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/imagefactory/imagefactory.h"
#include "backends/providers/opening.h"
#include "backends/providers/provider.h"
#include "backends/providers/proxmox/api/proxmoxcapabilities.h"
#include "backends/providers/proxmox/steps/facts.h"
#include "backends/providers/proxmox/templates.h"

#include <QSet>

namespace castello {

/// How one castle uses one cluster of Proxmox VE, and what was seen there last. Shared by all that
/// is asked of it at a time; used from one thread.
struct ProxmoxCluster
{
    QString key; ///< in Castle::providers
    Castle castle;
    QUuid castleId;
    ProxmoxSettings settings; ///< what the castle says of it
    QList<HostRef> hosts; ///< that the castle's machines are on, or shall be
    std::shared_ptr<const ProxmoxClient> client;
    std::shared_ptr<const Clock> clock;
    ImageFactory factory;
    std::shared_ptr<ImageFolder> images;
    /// Its time, where its answers do not tell it: the lab's goes faster. Else empty.
    std::function<QDateTime()> time {};

    /// What its release can do; see learnRelease.
    std::optional<ProxmoxCapabilities> release {};
    ProxmoxInventory inventory {};
    QList<SeenTemplate> templates {};
    QList<ObservedVm> knownVms {}; ///< every VM that was seen, as it was then
    /// Clones that this computer's journal knows: OwnershipClaim::clone → where.
    QMap<QUuid, proxmox::VmPlaceFact> ownClones {};
    QMap<int, HostRef> foundOn {}; ///< VMID → host, where a step went after a VM that was moved
    QSet<int> freeVmids {}; ///< that were asked about since the last look
    QStringList leftVolumes {}; ///< of the VMs that were destroyed through this object; translated
    bool hasHiddenVms = false; ///< where the castle's VMs go: then every VMID is asked about

    [[nodiscard]] ProxmoxCapabilities capabilities() const
    {
        return release.value_or(ProxmoxCapabilities());
    }
    /// Sets ObservedVm::isOwnClone.
    void markOwnClones(QList<ObservedVm> &vms) const;
    [[nodiscard]] bool isOwnClone(const ObservedVm &vm) const;
};

using ProxmoxPointer = std::shared_ptr<ProxmoxCluster>;

/// Asks for the release, once. Errors: those of ProxmoxCapabilities::of and of the server.
[[nodiscard]] Async<void> learnRelease(ProxmoxPointer cluster, std::stop_token stop);

} // namespace castello
