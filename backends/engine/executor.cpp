// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/executor.h"

#include "backends/engine/files/sitesecrets.h"
#include "backends/engine/lease.h"
#include "backends/engine/steps/layerbelow.h"
#include "backends/engine/steps/steps.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace castello {

namespace {

using StepFunction = Async<QString> (*)(ClusterPointer, Step, StepNotes *, std::stop_token);

struct Row
{
    StepKind kind;
    StepFunction function;
    bool needsAccess = true; ///< to Talos or Kubernetes, and so to the cluster's secrets
};

/// What is not here a provider carries out.
constexpr auto kRows = std::to_array<Row>({
    {StepKind::EnsureSecrets, steps::ensureSecrets, false},
    {StepKind::AwaitMaintenance, steps::awaitMaintenance},
    {StepKind::ApplyConfig, steps::applyConfig},
    {StepKind::AwaitTalos, steps::awaitTalos},
    {StepKind::UpdateConfig, steps::updateConfig},
    {StepKind::Bootstrap, steps::bootstrap},
    {StepKind::AwaitEtcdMember, steps::awaitEtcdMember},
    {StepKind::FetchKubeconfig, steps::fetchKubeconfig},
    {StepKind::AwaitKubernetes, steps::awaitKubernetes},
    {StepKind::AwaitControlPlane, steps::awaitControlPlane},
    {StepKind::AwaitReady, steps::awaitReady},
    {StepKind::TakeVersions, steps::takeVersions, false},
    {StepKind::PushWorkloads, steps::pushWorkloads, false},
    {StepKind::InstallFlux, steps::installFlux},
    {StepKind::ConnectFlux, steps::connectFlux},
    {StepKind::AwaitFlux, steps::awaitFlux},
    {StepKind::RemoveLonghorn, steps::removeLonghorn},
    {StepKind::KeepCertificates, steps::keepCertificates},
    {StepKind::AwaitReplicas, steps::awaitReplicas},
    {StepKind::MoveReplicas, steps::moveReplicas},
    {StepKind::ResetLonghornNode, steps::resetLonghornNode},
    {StepKind::DeleteLonghornNode, steps::deleteLonghornNode},
    {StepKind::CordonAndDrain, steps::cordonAndDrain},
    {StepKind::Uncordon, steps::uncordon},
    {StepKind::SnapshotEtcd, steps::snapshotEtcd},
    {StepKind::LeaveEtcd, steps::leaveEtcd},
    {StepKind::DeleteKubernetesNode, steps::deleteKubernetesNode},
    {StepKind::PullInstaller, steps::pullInstaller},
    {StepKind::UpgradeTalos, steps::upgradeTalos},
    {StepKind::PullKubernetes, steps::pullKubernetes},
    {StepKind::UpgradeApiServer, steps::upgradeKubernetesPart},
    {StepKind::UpgradeControllers, steps::upgradeKubernetesPart},
    {StepKind::UpgradeKubelet, steps::upgradeKubernetesPart},
    {StepKind::SyncManifests, steps::syncManifests},
    {StepKind::BackUpVolumes, steps::backUpVolumes},
    {StepKind::ReserveVolumes, steps::reserveVolumes},
    {StepKind::AwaitBackupTarget, steps::awaitBackupTarget},
    {StepKind::RestoreVolume, steps::restoreVolume},
    {StepKind::ListVolumes, steps::listVolumes},
    {StepKind::RenewTofu, steps::renewTofu, false},
});

Row rowFor(StepKind kind)
{
    const auto row = std::ranges::find(kRows, kind, &Row::kind);
    return row == kRows.end() ? Row {kind, steps::byProvider, false} : *row;
}

} // namespace

EngineExecutor::EngineExecutor(ClusterPointer cluster)
    : m_cluster(std::move(cluster))
{ }

Async<QString> EngineExecutor::execute(Step step, StepNotes *context, std::stop_token stop)
{
    const ClusterPointer cluster = m_cluster; // outlives us in the step's frame
    CASTELLO_CO_CHECK(keepLease(cluster, stop));
    const Row row = rowFor(step.kind);
    if (row.needsAccess) {
        CASTELLO_CO_TRY(hasAccess, loadAccess(cluster->site, stop));
        if (!hasAccess) {
            co_return failure(ErrorCode::NotFound,
                QCoreApplication::translate("castello::EngineExecutor",
                    "the secrets bundle %1 is gone; restore it from Git: without it nobody can "
                    "talk to these machines")
                    .arg(bundlePath(*cluster->site)));
        }
    }
    std::stop_source stepEnds;
    auto watch = steps::watchLayerBelow(cluster, step, context, stepEnds.get_token());
    auto result = co_await row.function(cluster, step, context, stop);
    stepEnds.request_stop();
    co_await std::move(watch);
    co_return result;
}

} // namespace castello
