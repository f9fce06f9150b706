// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/remedy.h"
#include "model/castle/machine.h"
#include "model/doctor/fluxdoctor.h"
#include "model/plan/filechange.h"
#include "model/plan/hostcapacity.h"
#include "model/plan/upgrademark.h"
#include "model/versions/kubernetesversions.h"
#include "model/versions/removedapis.h"
#include "model/volumes/livingvolumes.h"
#include "model/volumes/replicas.h"

#include <QDateTime>

#include <optional>

/// What was seen in the world, in our words. Backends fill it; the planner compares it with the
/// castle.

namespace castello {

/// Who changes a castle at the moment. Written on one of its machines, so that other computers see
/// it, and taken off when the run ends.
struct Lease
{
    QUuid holder; ///< the computer, and the folder there that keeps the castle's journal
    QString who; ///< the same for people: `anna on workshop`
    QDateTime since;
    QDateTime until; ///< then it counts no longer: a computer that died holds nobody off for ever
    friend bool operator==(const Lease &, const Lease &) = default;
};

/// What a VM says about whose it is: in one line of JSON, last in its description, or as its
/// provider keeps such things.
struct OwnershipClaim
{
    QUuid castle;
    QString castleName;
    QUuid machine;
    QString machineName;
    /// SHA-256 (hex) of the machine config last sent, written right before it; empty before the
    /// first. Not empty = may be configured, and so may hold data.
    QString configDigest;
    /// Only between a clone's birth and the call that makes it the machine: what its journal knows
    /// it by. See docs/decisions/0002-ownership.md.
    std::optional<QUuid> clone {};
    std::optional<Lease> lease {};
    /// Since when the machine is there, or ours. Not what the provider tells: a clone inherits
    /// that.
    std::optional<QDateTime> bornAt {};
    /// The castle has chosen the machine's image at some time, so the image follows the castle from
    /// then on. Without this, the image of a template or one installed by hand is kept.
    bool managesImage = false;
    bool hasSecureBoot = false; ///< it was created with it
    /// The devices that Castello attached, and so may detach: `pci/gpu`, `usb/zigbee`.
    QStringList devices {};
    /// Whether a machine config was sent, as far as one knows: not of one that was adopted.
    [[nodiscard]] bool hasConfig() const;
    friend bool operator==(const OwnershipClaim &, const OwnershipClaim &) = default;
};

/// OwnershipClaim::configDigest of a machine config.
[[nodiscard]] QString configDigestOf(QByteArrayView config);
/// OwnershipClaim::configDigest of an adopted VM: it may hold data, and nobody knows with what
/// config.
[[nodiscard]] QString unknownConfigDigest();
/// The tag behind which our VMs stand: `castello-` and the first 8 digits of the castle's id.
[[nodiscard]] QString ownershipTag(const QUuid &castle);
/// That, and the role.
[[nodiscard]] QStringList machineTags(const QUuid &castle, MachineRole role);
/// One line of JSON; the inverse of readOwnershipClaim.
[[nodiscard]] QString writeOwnershipClaim(const OwnershipClaim &claim);
/// The description with the claim as its last line, in place of older claims; a person's own text
/// stays as it is.
[[nodiscard]] QString withOwnershipClaim(const QString &description, const OwnershipClaim &claim);
/// Reads the last line that is a claim, strictly: exactly our keys, of which only `clone`,
/// `lease`, `born`, `image`, `secureBoot` and `devices` may be missing, canonical UUIDs, names that
/// are DNS labels, a digest that is empty or 64 hex digits. Anything else is no claim.
[[nodiscard]] std::optional<OwnershipClaim> readOwnershipClaim(const QString &description);

/// Where a VM is at its provider.
struct VmRef
{
    HostRef host;
    QString id; ///< the provider's own: `420`, `i-0f3c…`; no other VM there has it
    friend bool operator==(const VmRef &, const VmRef &) = default;
};

/// A VM as its provider describes it.
struct ObservedVm : Hardware
{
    HostRef host;
    QString id; ///< as VmRef::id
    QString name;
    QString likelyName {}; ///< of a machine, by its id, where the provider has forgotten the name
    bool isRunning = false;
    bool isTemplate = false;
    QString lock; ///< `create`, `clone`, `backup` …; empty = none
    bool isPaused = false; ///< it counts as running, but executes nothing
    bool isProtected = false; ///< its provider refuses to destroy it
    bool hasFailedUnderHa = false; ///< the provider's HA manager no longer starts it
    QString pool; ///< may be empty when not known
    QStringList tags;
    QString description;
    std::optional<OwnershipClaim> claim; ///< what it says about whose it is; see describe
    /// By which the machine itself knows who it is (SMBIOS); nothing where the provider does not
    /// tell.
    std::optional<QUuid> systemUuid;
    /// Where the provider assigns that: the MachineId that it was made as, from something that a
    /// copy does not inherit (the client token of the call).
    std::optional<QUuid> createdAs {};
    QList<MacAddress> macs; ///< in the order of its cards
    /// System and data disks, by the provider's name for their place.
    QMap<QString, Mebibytes> disks;
    QStringList storages; ///< where it has volumes of its own, sorted; no images of CDs
    QString iso; ///< volume id of what lies in its CD drive; empty = nothing
    std::optional<IpAddress> address; ///< the first one that its provider gave it
    QString addressing; ///< how it did so, in its own words
    QString digest; ///< of the configuration, for compare-and-set
    /// Why it could not be read, translated: then nothing but place, name, pool and tags is known.
    QString trouble;
    /// The journal of this computer knows its claim's clone, with this id: a run of ours made it.
    bool isOwnClone = false;
    /// Its host does not answer, and its provider has made sure that nothing runs there.
    bool isFenced = false;
    /// What the provider's list of VMs said of its configuration right before it was read: the same
    /// again = no reason to read it anew. Empty when it was read by itself.
    QString listedAs;
    /// Takes over a description and what it claims.
    void describe(const QString &text);
    /// The machine that it is by birth, whatever it claims.
    [[nodiscard]] std::optional<QUuid> identity() const
    {
        return createdAs ? createdAs : systemUuid;
    }
    [[nodiscard]] VmRef ref() const { return {host, id}; }
    friend bool operator==(const ObservedVm &, const ObservedVm &) = default;
};

/// When the oldest of these VMs was created. Invalid if there is none or one does not record it.
[[nodiscard]] QDateTime oldestCreation(const QList<ObservedVm> &vms);

/// A machine as Talos and Kubernetes tell it; only for machines whose VM is ours.
struct ObservedMachine
{
    enum class Stage {
        Unreachable, ///< nothing answers
        Maintenance, ///< answers, has no machine config
        Running, ///< answers with the cluster's certificates
    };
    Stage stage = Stage::Unreachable;
    bool isEtcdMember = false;
    bool isKubernetesNode = false;
    bool isReady = false; ///< the Kubernetes node is Ready
    QString talosVersion;
    QString kubernetesVersion {}; ///< of its kubelet; `v1.36.2`
    QStringList missingExtensions {}; ///< of components, on a provider's official image
    std::optional<bool> hasEncryptedDisk {}; ///< asked only where `config` is not current
    /// How the machine config that it has stands to the one that the castle describes.
    enum class Config {
        Current,
        Outdated,
        OutdatedUntilRestart, ///< it takes the other one only when it starts
    };
    Config config = Config::Current;
    QStringList changedSettings {}; ///< keys in which they differ, as far as the machine tells
    std::optional<IpAddress> address {}; ///< where it answered
    bool isCordonedByUs = false; ///< by a run that did not get to take it back
    bool isCordoned = false; ///< by anybody
    /// Of a control plane while nobody lists members: whether its disk has data of an etcd; nothing
    /// = not known.
    std::optional<bool> hasEtcdData {};
    bool isSettling = false; ///< Ready for Kubernetes, while Talos starts something again
    bool isInstalling = false; ///< answers, and may still need its ISO
    KubernetesVersions
        configured {}; ///< by its machine config; asked only where that is not the castle's
    bool hasPinnedImages
        = false; ///< of Kubernetes, by a patch, in another version than the castle's
    QString lastTalosVersion {}; ///< as its kubelet told it, also of a machine that is away
    UpgradeMark upgrade {};
    QString bootId {}; ///< asked only where `upgrade` has one
    bool needsImage = false; ///< an upgrade must install the schematic of its group
    QStringList extensions {}; ///< that it has; asked only where it may need an image
    friend bool operator==(const ObservedMachine &, const ObservedMachine &) = default;
};

/// A VM that bears the name or the id which the castle gives for a template.
struct TemplateVm
{
    HostRef host;
    QString id;
    QString name;
    bool isTemplate = false; ///< else a VM like any other
    QStringList storages {}; ///< where its disks lie, as far as the token may see it
    friend bool operator==(const TemplateVm &, const TemplateVm &) = default;
};

/// What a provider is at now.
struct ObservedTask
{
    HostRef host;
    QString text; ///< what it does, translated: `backs VM 420 up`
    QString subject; ///< id of a VM, file name or storage; may be empty
    QDateTime startedAt;
    friend bool operator==(const ObservedTask &, const ObservedTask &) = default;
};

/// A part of what runs on the cluster, as Flux brings it about.
struct ObservedKustomization
{
    QString name;
    bool isReady = false; ///< at the newest revision of the repository
    QString message; ///< Flux's own words
    bool isSuspended = false; ///< a person told Flux to leave it as it is; counts as ready
    /// It holds data or carries the network, and Flux would still take it away with its lines in
    /// Git: castles of earlier releases have such.
    bool isOutgrown = false;
    QString volumes {}; ///< of a Longhorn that the castle does without: what it keeps, for people
    friend bool operator==(const ObservedKustomization &, const ObservedKustomization &) = default;
};

/// The workloads repository, and how far the cluster has followed it.
struct ObservedGitOps
{
    bool isPushed = true; ///< the repository has what the castle describes
    QList<FileChange> changes; ///< that it still lacks
    QStringList keptByHand; ///< files that a person changed where the castle would: they stay so
    QString trouble; ///< what could not be read, and why; translated
    bool isInstalled = false; ///< the controllers of the castle's version of Flux run
    bool isConnected = false; ///< Flux reads the castle's repository
    QList<ObservedKustomization> kustomizations;
    QMap<QString, QString> chartVersions {}; ///< as Helm deployed them; asked unless pushed
    /// Longhorn's definitions still convert or store v1beta1; asked with the versions.
    bool hasOldLonghornApi = false;
    QList<VersionChange> takenVersions {}; ///< of Git, which the castle's file does not have yet
    QList<VersionChange> overruledVersions {}; ///< of Git, which the castle's replace
    QStringList reasons {}; ///< why files change although the castle did not; translated
    /// Objects of the castle that Flux does not apply: `HelmRelease/traefik/traefik`.
    QStringList missing {};
    /// The doctor's, of the repository as it will be, about items of the castle; never errors.
    QList<Diagnostic> findings {};
    QList<FluxForecast> forecasts {};
    QList<RemovedApiUse> removedApis {}; ///< that the castle's Kubernetes lacks
    QStringList hostNames {}; ///< of the Ingresses and routes in the repository, as it will be
    /// Whether the running Traefik accepts the PROXY protocol; nothing = not known. Asked only
    /// behind a provider's load balancer.
    std::optional<bool> acceptsProxyProtocol {};
    /// The PVCs (`NAMESPACE/NAME`) that the last push generated and the castle no longer has, with
    /// their sizes in bytes, and those that are new since then.
    QMap<QString, qint64> removedClaims {};
    QStringList addedClaims {};
    QList<GitConflict> conflicts {};
    std::optional<ConflictSide> conflictWinner {}; ///< `changes` resolve the conflicts that way
    QList<GitConflict> overrides {}; ///< generated fields that were edited in Git, and stay so
    friend bool operator==(const ObservedGitOps &, const ObservedGitOps &) = default;
};

/// The account and region that a cloud provider's credentials and settings address.
struct CloudLocation
{
    QString account;
    QString region;
    friend bool operator==(const CloudLocation &, const CloudLocation &) = default;
};

struct ObservedWorld
{
    QList<ObservedVm> vms; ///< every VM where ours may be, whosever it is
    QMap<MachineId, ObservedMachine> machines;
    bool isBootstrapped = false; ///< some control plane lists etcd members
    QStringList etcdMembers {}; ///< names of all of them, dead ones and learners too
    bool isKubernetesReachable = false;
    /// Name → MachineId, else SMBIOS UUID, of its machine, which may be gone; null where the
    /// kubelet does not tell.
    QMap<QString, QUuid> kubernetesNodes;
    QMap<HostRef, QStringList> images; ///< on the host's image storage, by imageOwner
    QList<HostRef> hostsReceivingImage {}; ///< it is being written there, or was a moment ago
    /// By provider, names of storages that are the same on every host.
    QMap<QString, QStringList> sharedStorages;
    /// How the host's machines get a disk from an image, never Auto; not there = by import.
    QMap<HostRef, ImagePath> imagePaths;
    QList<TemplateVm> templates; ///< by provider and id; of providers that name one
    std::optional<ObservedGitOps> gitOps; ///< when the castle has Flux
    /// Whether the castle's encrypted files open to its operators, and to nobody else.
    bool areSecretsShared = true;
    /// Whether the OpenTofu project that deploys renew says what the castle does.
    bool isTofuCurrent = true;
    /// What each host has, and how much of it is used.
    QMap<HostRef, HostCapacity> hosts;
    /// What a provider has of the castle besides machines: `network`, `balancer`; by its key.
    QMap<QString, QStringList> resources;
    /// Where the castle's own balancer is reached; empty = it has none.
    QString endpoint {};
    /// The former endpoint URL that the cluster still uses for tokens; empty = the present one.
    QString tokenIssuer {};
    std::optional<CloudLocation> location {}; ///< only of a cloud deployment
    QList<ObservedTask> tasks; ///< oldest first; not all, where the token may not see them
    QList<RemovedApiUse> removedApis {}; ///< asked only before an upgrade of Kubernetes
    ObservedVolumes volumes {}; ///< asked only for a plan
    ObservedReplicas replicas {}; ///< asked only for the plan of a deploy
    CommandScope scope {}; ///< where it was observed
    /// The machines that the user asked to migrate to their hosts in the castle. All others stay
    /// where they are.
    QList<MachineId> migrations {};
    friend bool operator==(const ObservedWorld &, const ObservedWorld &) = default;
};

} // namespace castello
