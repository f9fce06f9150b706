// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/stepkinds.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace castello {

namespace {

using std::chrono::seconds;

// Source of the times: what is typical, and the limits that Proxmox VE and Talos name for each
// phase. A shutdown that is under way is waited for by a stop where it cannot be overruled.
constexpr std::array kRows = std::to_array<StepKindRow>({
    {StepKind::EnsureSecrets,
        "ensure-secrets",
        QT_TRANSLATE_NOOP("castello::Step", "Prepare the secrets of %1"),
        seconds(2),
        seconds(300)},
    {StepKind::EnsureImage,
        "ensure-image",
        QT_TRANSLATE_NOOP("castello::Step", "Put the image on %1"),
        seconds(60),
        seconds(1800)},
    {StepKind::CreateResource,
        "create-resource",
        QT_TRANSLATE_NOOP("castello::Step", "Create the %1"),
        seconds(10),
        seconds(900)},
    {StepKind::CreateVm,
        "create-vm",
        QT_TRANSLATE_NOOP("castello::Step", "Create VM %1"),
        seconds(25),
        seconds(900)},
    {StepKind::ConfigureVm,
        "configure-vm",
        QT_TRANSLATE_NOOP("castello::Step", "Change VM %1"),
        seconds(2),
        seconds(180)},
    {StepKind::ResizeDisk,
        "resize-disk",
        QT_TRANSLATE_NOOP("castello::Step", "Grow the disks of %1"),
        seconds(3),
        seconds(180)},
    {StepKind::StartVm,
        "start-vm",
        QT_TRANSLATE_NOOP("castello::Step", "Start VM %1"),
        seconds(5),
        seconds(300)},
    {StepKind::AwaitMaintenance,
        "await-maintenance",
        QT_TRANSLATE_NOOP("castello::Step", "Wait for Talos to start on %1"),
        seconds(45),
        seconds(600)},
    {StepKind::ApplyConfig,
        "apply-config",
        QT_TRANSLATE_NOOP("castello::Step", "Apply the machine config to %1"),
        seconds(3),
        seconds(120)},
    {StepKind::AwaitTalos,
        "await-talos",
        QT_TRANSLATE_NOOP("castello::Step", "Wait for the Talos API of %1"),
        seconds(30),
        seconds(900)},
    {StepKind::UpdateConfig,
        "update-config",
        QT_TRANSLATE_NOOP("castello::Step", "Change the machine config of %1"),
        seconds(3),
        seconds(180)},
    {StepKind::EjectIso,
        "eject-iso",
        QT_TRANSLATE_NOOP("castello::Step", "Eject the ISO from VM %1"),
        seconds(2),
        seconds(180)},
    {StepKind::Bootstrap,
        "bootstrap",
        QT_TRANSLATE_NOOP("castello::Step", "Bootstrap the cluster on %1"),
        seconds(10),
        seconds(600)},
    {StepKind::AwaitEtcdMember,
        "await-etcd-member",
        QT_TRANSLATE_NOOP("castello::Step", "Wait for %1 to join etcd"),
        seconds(60),
        seconds(1800)},
    {StepKind::FetchKubeconfig,
        "fetch-kubeconfig",
        QT_TRANSLATE_NOOP("castello::Step", "Fetch the kubeconfig of %1"),
        seconds(5),
        seconds(300)},
    {StepKind::AwaitKubernetes,
        "await-kubernetes",
        QT_TRANSLATE_NOOP("castello::Step", "Wait for the Kubernetes API of %1"),
        seconds(90),
        seconds(900)},
    {StepKind::AwaitReady,
        "await-ready",
        QT_TRANSLATE_NOOP("castello::Step", "Wait for %1 to be ready"),
        seconds(60),
        seconds(1200)},
    {StepKind::TakeVersions,
        "take-versions",
        QT_TRANSLATE_NOOP("castello::Step", "Copy the versions from Git into the file of %1"),
        seconds(1),
        seconds(60)},
    {StepKind::PushWorkloads,
        "push-workloads",
        QT_TRANSLATE_NOOP("castello::Step", "Push the workloads of %1 to Git"),
        seconds(5),
        seconds(300)},
    {StepKind::InstallFlux,
        "install-flux",
        QT_TRANSLATE_NOOP("castello::Step", "Install Flux on %1"),
        seconds(60),
        seconds(900)},
    {StepKind::ConnectFlux,
        "connect-flux",
        QT_TRANSLATE_NOOP("castello::Step", "Sync Flux with the workloads of %1"),
        seconds(10),
        seconds(1800)},
    {StepKind::AwaitFlux,
        "await-flux",
        QT_TRANSLATE_NOOP("castello::Step", "Wait for Flux to reconcile %1"),
        seconds(60),
        seconds(1800)},
    {StepKind::RemoveLonghorn,
        "remove-longhorn",
        QT_TRANSLATE_NOOP("castello::Step", "Uninstall Longhorn from %1 with all its volumes"),
        seconds(120),
        seconds(1800)},
    {StepKind::KeepCertificates,
        "keep-certificates",
        QT_TRANSLATE_NOOP("castello::Step", "Save the certificates of %1"),
        seconds(2),
        seconds(300)},
    {StepKind::CordonAndDrain,
        "cordon-and-drain",
        QT_TRANSLATE_NOOP("castello::Step", "Drain %1"),
        seconds(30),
        seconds(900)},
    {StepKind::Uncordon,
        "uncordon",
        QT_TRANSLATE_NOOP("castello::Step", "Uncordon %1"),
        seconds(2),
        seconds(300)},
    {StepKind::SnapshotEtcd,
        "snapshot-etcd",
        QT_TRANSLATE_NOOP("castello::Step", "Take a snapshot of etcd on %1"),
        seconds(5),
        seconds(900)},
    {StepKind::LeaveEtcd,
        "leave-etcd",
        QT_TRANSLATE_NOOP("castello::Step", "Remove %1 from etcd"),
        seconds(15),
        seconds(300)},
    {StepKind::DeleteKubernetesNode,
        "delete-kubernetes-node",
        QT_TRANSLATE_NOOP("castello::Step", "Delete Kubernetes node %1"),
        seconds(2),
        seconds(120)},
    {StepKind::ShutDownVm,
        "shut-down-vm",
        QT_TRANSLATE_NOOP("castello::Step", "Shut down %1"),
        seconds(20),
        seconds(900)},
    {StepKind::StopVm,
        "stop-vm",
        QT_TRANSLATE_NOOP("castello::Step", "Stop VM %1"),
        seconds(5),
        seconds(720)},
    {StepKind::DestroyVm,
        "destroy-vm",
        QT_TRANSLATE_NOOP("castello::Step", "Destroy VM %1"),
        seconds(6),
        seconds(300)},
    {StepKind::DeleteResource,
        "delete-resource",
        QT_TRANSLATE_NOOP("castello::Step", "Delete the %1"),
        seconds(10),
        seconds(900)},
});

} // namespace

std::span<const StepKindRow> stepKinds()
{
    return kRows;
}

const StepKindRow &rowOf(StepKind kind)
{
    const auto rows = stepKinds();
    const auto row = std::ranges::find(rows, kind, &StepKindRow::kind);
    Q_ASSERT_X(row != rows.end(), "rowOf", "a kind of step has no row");
    return *row;
}

QString toString(StepKind kind)
{
    return QString::fromLatin1(rowOf(kind).name);
}

std::optional<StepKind> stepKindNamed(QStringView name)
{
    const auto row = std::ranges::find_if(kRows,
        [name](const StepKindRow &candidate) { return name == QLatin1StringView(candidate.name); });
    return row == kRows.end() ? std::nullopt : std::optional(row->kind);
}

} // namespace castello
