// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/clock.h"
#include "backends/engine/core/sitepointer.h"
#include "backends/kubernetes/kubernetesclient.h"
#include "backends/talos/machineapi.h"
#include "backends/talos/talosaccess.h"
#include "backends/talos/talospresence.h"
#include "model/generate/generatedfile.h"
#include "model/plan/ownership.h"
#include "model/providers/talosplatform.h"

namespace castello {

class Provider;

/// The machine that says that we change the castle: see lease.h.
struct LeaseBearer
{
    MachineId machine;
    VmRef vm;
    Lease lease;
};

/// The castle's machines as they were seen, and the way to them. Made of one look at the world and
/// handed to the steps of one run, which learn on: a machine may be given another address.
struct Cluster
{
    /// Of machines that nobody has looked for yet.
    explicit Cluster(SitePointer site);
    /// Of those that were seen.
    Cluster(SitePointer site, ObservedWorld world);

    SitePointer site; ///< to be handed on
    Castle castle; ///< reached where its provider says, when that makes the endpoint
    QUuid castleId;
    std::shared_ptr<const Clock> clock;

    QList<Machine> machines; ///< that the castle asks for, under the names that they live by
    ObservedWorld world; ///< as it was when the run began
    Ownership ownership; ///< of the VMs of `world`
    QMap<MachineId, ObservedVm> vms; ///< ours, as they are by now
    /// Machines that answered elsewhere than the castle says, until they are off.
    QMap<MachineId, IpAddress> livingAddresses;
    /// By which machines know who they are, where their provider chose it.
    QMap<MachineId, QUuid> systemUuids;
    std::optional<LeaseBearer> lease; ///< while a run of ours is on
    QStringList acceptedLosses; ///< Plan::lostVolumes of that run
    bool isBeingDestroyed = false; ///< by that run

    /// Site::now
    [[nodiscard]] QDateTime now() const;
    /// Site::suggest
    [[nodiscard]] SuggestedCommand suggest(Suggestion kind, QStringList arguments = {}) const;
    /// Whether the castle's secrets are open.
    [[nodiscard]] bool hasAccess() const;
    /// A machine of the castle; null for one that the castle no longer asks for.
    [[nodiscard]] const Machine *findMachine(const MachineId &id) const;
    /// Where a machine is reached: where it answered, else as the castle says, else as its provider
    /// says.
    [[nodiscard]] std::optional<IpAddress> addressOf(const MachineId &id) const;
    /// The UUID that Talos and Kubernetes tell of the machine.
    [[nodiscard]] QUuid systemUuidOf(const MachineId &id) const;
    /// The machines that are control planes, in the castle's order.
    [[nodiscard]] QList<Machine> controlPlanes() const;
    /// The machine that it runs on, or ran on; for a stranger's an id that no machine has.
    [[nodiscard]] MachineId machineOf(const KubernetesNode &object) const;
    [[nodiscard]] const TalosPlatform &platformOf(const HostRef &host) const;
    /// Null when the castle does not name it.
    [[nodiscard]] std::shared_ptr<const Provider> providerOf(const HostRef &host) const;
    /// From now on the cluster is reached there.
    void setEndpoint(const QString &endpoint);

    [[nodiscard]] MachineApiPointer talos(const IpAddress &address, TalosEntry entry) const;
    /// With the cluster's certificates; precondition: hasAccess.
    [[nodiscard]] MachineApiPointer runningTalos(const IpAddress &address) const;
    /// The same; one that has no address yet is unreachable.
    [[nodiscard]] MachineApiPointer runningTalos(const Machine &machine) const;
    /// Who answers there; precondition: hasAccess. Errors: as probeTalos.
    [[nodiscard]] Async<TalosPresence> presence(
        const IpAddress &address, std::stop_token stop) const;
    /// What the castle describes now, but for the version of Kubernetes, which only an upgrade
    /// changes: parts that `kubernetes` leaves empty get the cluster's oldest. Precondition:
    /// hasAccess, loadMachineSecrets. Errors: as generateMachineConfig.
    [[nodiscard]] Result<GeneratedFile> machineConfig(
        const Machine &machine, const KubernetesVersions &kubernetes = {}) const;
    /// Tells the Image Factory what the machine's installer is made of. Errors: as ImageFactory.
    [[nodiscard]] Async<void> registerSchematicOf(
        const Machine &machine, std::stop_token stop) const;
    /// By the castle's endpoint; precondition: hasAccess.
    /// Errors: InvalidInput (the endpoint makes no URL).
    [[nodiscard]] Result<KubernetesClient> kubernetes() const;
    /// The same at one API server.
    [[nodiscard]] Result<KubernetesClient> kubernetesAt(const QUrl &server) const;
};

using ClusterPointer = std::shared_ptr<Cluster>;

} // namespace castello
