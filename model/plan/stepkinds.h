// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <QString>

#include <chrono>
#include <optional>
#include <span>

namespace castello {

/// What a step does. One kind is one piece of work that a backend can be asked for, that is
/// repeatable or can tell whether it happened, and that a person would name.
enum class StepKind {
    EnsureSecrets, ///< bundle exists, encrypted
    EnsureImage, ///< per image storage: the image lies there
    CreateResource, ///< what the whole castle has once at its provider: a network, a balancer
    CreateVm, ///< create call and its task; ends with a configured, tagged VM that is off
    ConfigureVm, ///< size, disks, network card and first address of a VM that exists
    ResizeDisk, ///< every disk that is smaller than the castle says
    StartVm,
    AwaitMaintenance, ///< Talos answers without a config, and is the machine we planned
    ApplyConfig,
    AwaitTalos, ///< the machine's own API answers with the cluster's certificates
    UpdateConfig, ///< a machine that has a config takes the one that the castle describes now
    EjectIso, ///< Talos is on the disk: the VM no longer needs the ISO to start
    Bootstrap, ///< once per cluster
    AwaitEtcdMember,
    FetchKubeconfig,
    AwaitKubernetes, ///< readyz
    AwaitControlPlane, ///< the static pods of its current config run, and its API server is steady
    AwaitReady, ///< the Kubernetes node is Ready
    TakeVersions, ///< the castle's file has the versions that were written into Git
    PushWorkloads, ///< the workloads repository has what the castle describes
    InstallFlux, ///< its controllers run, in the castle's version
    ConnectFlux, ///< Flux has its keys and reads the workloads repository
    AwaitFlux, ///< one Kustomization is ready at the repository's newest revision
    RemoveLonghorn, ///< with every volume; only where the castle does without it
    KeepCertificates, ///< those of the web outlive the cluster that is destroyed
    AwaitReplicas, ///< before a restart: the machine's volumes have their replicas elsewhere
    MoveReplicas, ///< before a machine is destroyed: the same, and Longhorn evicts its replicas
    ResetLonghornNode, ///< Longhorn uses the disks of a recreated machine, or of one that stays
    DeleteLonghornNode, ///< of a machine that no longer exists
    CordonAndDrain,
    Uncordon, ///< takes back what we cordoned; what a person cordoned stays so
    SnapshotEtcd, ///< a copy of etcd on this computer, before a control plane is taken away
    LeaveEtcd,
    DeleteKubernetesNode,
    ShutDownVm, ///< the machine ends in order; StopVm pulls the plug
    StopVm,
    DestroyVm,
    DeleteResource,
    PullInstaller, ///< so that a registry that is away stops an upgrade before anything is drained
    UpgradeTalos, ///< drain, install, reboot, until the machine answers in that version
    PullKubernetes,
    UpgradeApiServer,
    UpgradeControllers, ///< controller manager and scheduler
    UpgradeKubelet,
    SyncManifests, ///< kube-proxy, CoreDNS and flannel follow; without a version it ends the
                   ///< upgrade
    BackUpVolumes, ///< all of them, with their pods stopped; after a failure those run again
    ReserveVolumes, ///< claims that Flux makes later are bound to what will be restored
    AwaitBackupTarget, ///< Longhorn has read it
    RestoreVolume, ///< of one claim
    ListVolumes, ///< the list beside the castle is that of this cluster
    RenewTofu, ///< the OpenTofu project beside the castle says what it does, and what lives
    MigrateVm, ///< to its host in the castle; live if it runs
    CheckConflicts, ///< fails while the workloads repository has unresolved conflicts
};

/// What plans need to know about a kind of step. Most kinds have none of these.
enum StepTrait : unsigned {
    ChangesNothing = 1, ///< a plan with only such steps has no changes
    /// Only protects the cluster during other steps, so it may run although the confirmed plan
    /// lacks it, as plans saved by earlier releases do.
    Safeguard = 2,
    ScalesWithData = 4, ///< the planner estimates its time from sizes, so earlier runs say little
};

/// Everything that is said of a kind of step.
struct StepKindRow
{
    StepKind kind;
    const char *name; ///< stable, as in step ids: `create-vm`
    const char *title; ///< to be translated in the context `castello::Step`; %1 subject, %2 version
    std::chrono::seconds expected; ///< on the machines that we know
    std::chrono::seconds deadline; ///< then it is given up
    unsigned traits = 0; ///< of StepTrait
};

/// All of them, each once.
[[nodiscard]] std::span<const StepKindRow> stepKinds();
[[nodiscard]] const StepKindRow &rowOf(StepKind kind);

[[nodiscard]] QString toString(StepKind kind); ///< the name
/// The inverse of toString; nothing for another word.
[[nodiscard]] std::optional<StepKind> stepKindNamed(QStringView name);

} // namespace castello
