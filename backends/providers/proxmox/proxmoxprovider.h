// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

namespace castello {

class ProxmoxProvider : public Provider
{
public:
    /// `key` names the provider in the castle, which says that it is Proxmox VE.
    ProxmoxProvider(QString key,
        const Castle &castle,
        std::shared_ptr<const ProxmoxClient> client,
        std::shared_ptr<const Clock> clock,
        ImageFactory factory,
        std::shared_ptr<ImageFolder> images,
        std::function<QDateTime()> time = {});

    /// For what only Proxmox VE has.
    [[nodiscard]] ProxmoxPointer cluster() const { return m_cluster; }

    [[nodiscard]] Async<ProviderWorld> observe(LookOrder look, std::stop_token stop) const override;
    [[nodiscard]] Async<std::optional<ObservedVm>> read(
        VmRef vm, std::stop_token stop) const override;
    [[nodiscard]] Async<QList<Diagnostic>> preflight(
        QList<Machine> created, std::stop_token stop) const override;
    [[nodiscard]] Async<QList<Diagnostic>> preflightChanges(
        QList<Machine> changed, std::stop_token stop) const override;
    [[nodiscard]] Async<QList<Diagnostic>> preflightMigrations(
        QList<Machine> migrated, std::stop_token stop) const override;
    [[nodiscard]] Async<QList<ObservedVm>> findHidden(
        QList<Step> created, std::stop_token stop) const override;
    [[nodiscard]] Async<StepResult> perform(
        StepOrder order, StepNotes *notes, std::stop_token stop) const override;
    [[nodiscard]] Async<void> writeClaim(ClaimOrder order, std::stop_token stop) const override;
    [[nodiscard]] Async<void> adopt(
        Machine machine, ObservedVm vm, OwnershipClaim claim, std::stop_token stop) const override;
    [[nodiscard]] QString release() const override
    {
        return cluster()->release ? cluster()->release->name() : QString();
    }
    [[nodiscard]] Async<QList<EndedTask>> endedTasks(
        QList<HostRef> hosts, QDateTime since, std::stop_token stop) const override;
    [[nodiscard]] QString adviceOnUnseenVm() const override;
    [[nodiscard]] Async<QStringList> settle(
        QList<JournalFact> facts, Plan::Purpose purpose, std::stop_token stop) const override;
    [[nodiscard]] Async<Leftovers> findLeftovers(Plan done, std::stop_token stop) const override;

private:
    ProxmoxPointer m_cluster;
};

} // namespace castello
