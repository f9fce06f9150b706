// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/async/async.h"
#include "backends/talos/talosresource.h"
#include "backends/talos/talostypes.h"
#include "model/health/loglines.h"
#include "model/plan/trouble.h"
#include "model/versions/kubernetesversions.h"

#include <QJsonObject>
#include <QUuid>

#include <memory>
#include <optional>
#include <stop_token>

namespace castello {

/// What Castello asks of one Talos machine. `TalosClient` does it over gRPC; tests that need no
/// wire lead straight to the lab's guests.
///
/// Errors of every call: Unreachable (nothing happened there); PermissionDenied (its certificate,
/// ours, or the role, in words); Timeout (reads); UnknownOutcome (a change was perhaps sent and no
/// answer came: look before repeating); Cancelled (also of a change that was on its way);
/// Unexpected (the machine's own error); Conflict (not possible in its state, or its certificate is
/// still an old one: try later). Changes also: InvalidInput (detail = Talos's reason). Source:
/// Talos v1.13 api/machine/machine.proto, COSI v1alpha1.
class MachineApi
{
public:
    virtual ~MachineApi() = default;

    [[nodiscard]] virtual Async<TalosVersion> version(std::stop_token stop) const = 0;
    [[nodiscard]] virtual Async<TalosStage> stage(std::stop_token stop) const = 0;
    /// Services and containers of static pods that do not run, with their last words.
    [[nodiscard]] virtual Async<QList<Trouble>> troubles(std::stop_token stop) const = 0;
    [[nodiscard]] virtual Async<QList<TalosService>> services(std::stop_token stop) const = 0;
    /// The containers of all pods, in no particular order. Needs no API server.
    [[nodiscard]] virtual Async<QList<TalosContainer>> containers(std::stop_token stop) const = 0;
    [[nodiscard]] virtual Async<QList<TalosResource>> resources(
        TalosResourceType type, std::stop_token stop) const
        = 0;
    /// The entries of a folder, and `.`. Errors: also Unexpected if the folder does not exist.
    [[nodiscard]] virtual Async<QStringList> fileNames(QString folder, std::stop_token stop) const
        = 0;
    /// The last `tail` lines (-1 = all) of a service's or container's log, or all of the kernel's
    /// (none for 0); with `follows` also what comes, until the machine goes down. Errors: also
    /// Timeout, when nothing came for a minute: a machine that died says nothing either.
    [[nodiscard]] virtual Async<void> log(
        LogSource source, int tail, bool follows, TakePiece take, std::stop_token stop) const
        = 0;
    /// Another one after each start. Source: the kernel's Documentation/admin-guide/sysctl/kernel.
    [[nodiscard]] virtual Async<QString> bootId(std::stop_token stop) const = 0;
    /// The SMBIOS UUID, in which the machine's identity stands.
    [[nodiscard]] virtual Async<QUuid> systemUuid(std::stop_token stop) const = 0;
    [[nodiscard]] virtual Async<QList<TalosDisk>> disks(std::stop_token stop) const = 0;
    [[nodiscard]] virtual Async<QList<TalosLink>> links(std::stop_token stop) const = 0;

    // A question about something that is not there (yet) is answered with false.
    [[nodiscard]] virtual Async<bool> isTimeSynced(std::stop_token stop) const = 0;
    /// `etcd`; a service without a health check counts as healthy.
    [[nodiscard]] virtual Async<bool> isServiceHealthy(QString service, std::stop_token stop) const
        = 0;
    /// `u-longhorn`
    [[nodiscard]] virtual Async<bool> isVolumeReady(QString volume, std::stop_token stop) const = 0;
    /// `EPHEMERAL`
    [[nodiscard]] virtual Async<bool> isVolumeEncrypted(QString volume, std::stop_token stop) const
        = 0;
    [[nodiscard]] virtual Async<InstalledImage> image(std::stop_token stop) const = 0;

    /// Has the machine validate the config, and take it at that time. Sending the same one again
    /// changes nothing.
    [[nodiscard]] virtual Async<AppliedConfig> applyConfiguration(
        Secret config, ApplyTime when, std::stop_token stop) const
        = 0;
    /// Makes this machine the first etcd member. Once per cluster: read the members of all control
    /// planes first. Conflict = not ready for it yet.
    [[nodiscard]] virtual Async<BootstrapOutcome> bootstrap(std::stop_token stop) const = 0;

    /// Asks this machine's own member, which answers only while etcd has quorum.
    [[nodiscard]] virtual Async<QList<EtcdMember>> etcdMembers(std::stop_token stop) const = 0;
    /// Whether a control plane has data of an etcd, which may have lost its majority and then says
    /// nothing; nothing while the machine is not far enough to tell.
    [[nodiscard]] virtual Async<std::optional<bool>> hasEtcdData(std::stop_token stop) const = 0;
    /// No-op on a follower.
    [[nodiscard]] virtual Async<void> etcdForfeitLeadership(std::stop_token stop) const = 0;
    /// Takes this machine out.
    [[nodiscard]] virtual Async<void> etcdLeave(std::stop_token stop) const = 0;
    /// Takes a dead one out; ask another.
    [[nodiscard]] virtual Async<void> etcdRemoveMember(quint64 id, std::stop_token stop) const = 0;

    /// All that etcd holds, by this machine's own member: a database, and its SHA-256 behind it.
    /// Success = it is whole. Ask a healthy voter. Errors: also those of `take`; Timeout when
    /// nothing comes for a while.
    [[nodiscard]] virtual Async<void> etcdSnapshot(TakePiece take, std::stop_token stop) const = 0;
    /// The same database as it lies on the disk, without the SHA-256: for a member that has no
    /// majority any more. NotFound = there is none. Source: Talos docs, disaster recovery.
    [[nodiscard]] virtual Async<void> etcdDatabase(TakePiece take, std::stop_token stop) const = 0;
    [[nodiscard]] virtual Async<EtcdStatus> etcdStatus(std::stop_token stop) const = 0;
    /// Lays a snapshot down on the machine, in place of an earlier one. Conflict = too early after
    /// its start. Errors: also those of `give`.
    [[nodiscard]] virtual Async<void> uploadEtcd(GivePiece give, std::stop_token stop) const = 0;
    /// As bootstrap, but with what the uploaded snapshot holds. Started does not say that it could
    /// be restored: then etcd comes up. AlreadyDone = it has other data, see wipeEphemeral.
    [[nodiscard]] virtual Async<BootstrapOutcome> restoreEtcd(std::stop_token stop) const = 0;

    /// The administrator's kubeconfig, YAML; control planes only.
    [[nodiscard]] virtual Async<Secret> kubeconfig(std::stop_token stop) const = 0;
    /// Wipes what the system disk keeps besides the machine's config, etcd's data among it, and
    /// starts the machine anew. Data disks stay as they are. Nobody is asked to take over.
    [[nodiscard]] virtual Async<void> wipeEphemeral(std::stop_token stop) const = 0;

    /// Errors: also NotFound, and Unexpected with the registry's words.
    [[nodiscard]] virtual Async<void> pullImage(
        QString image, ImageSpace space, std::stop_token stop) const
        = 0;
    /// Since v1.13, for install: the name under which the machine has it. Errors: as pullImage.
    [[nodiscard]] virtual Async<QString> pullInstaller(QString image, std::stop_token stop) const
        = 0;
    /// Since v1.13: writes the other slot, which the next start takes. Never twice in one boot.
    /// After any error it may have run.
    [[nodiscard]] virtual Async<InstallerOutcome> install(
        QString pulled, std::stop_token stop) const
        = 0;
    /// Up to v1.12: the machine answers once it has the image, then drains, installs and reboots.
    [[nodiscard]] virtual Async<void> installAndReboot(QString image, std::stop_token stop) const
        = 0;
    /// Without a drain.
    [[nodiscard]] virtual Async<void> reboot(std::stop_token stop) const = 0;
    /// Of the active config.
    [[nodiscard]] virtual Async<KubernetesVersions> kubernetesVersions(std::stop_token stop) const
        = 0;
    /// Of a control plane's active config; see tokenIssuerIn.
    [[nodiscard]] virtual Async<QString> tokenIssuer(std::stop_token stop) const = 0;

    /// Of a control plane; see ownManifests. One of them is a Secret.
    [[nodiscard]] virtual Async<QList<QJsonObject>> bootstrapManifests(std::stop_token stop) const
        = 0;

protected:
    MachineApi() = default;
    MachineApi(const MachineApi &) = default;
    MachineApi &operator=(const MachineApi &) = default;
    MachineApi(MachineApi &&) = default;
    MachineApi &operator=(MachineApi &&) = default;
};

using MachineApiPointer = std::shared_ptr<const MachineApi>;

} // namespace castello
