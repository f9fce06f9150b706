// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/cluster.h"
#include "backends/run/stepexecutor.h"

#include <memory>
#include <stop_token>

/// What each kind of step does, one function a kind. Each is repeatable or finds out whether it
/// happened, and returns what came of it, translated. The runner sets the deadlines.

namespace castello::steps {

/// What steps note for the next run: the machine that was told to begin etcd.
inline constexpr QLatin1StringView kBootstrapFact("bootstrap");

/// Between two looks at a machine that something is awaited of.
constexpr Backoff kPoll {std::chrono::seconds(1), std::chrono::seconds(2), 1.2};

// secretsteps.cpp
[[nodiscard]] Async<QString> ensureSecrets(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
// providersteps.cpp
/// Every kind of step that a provider carries out.
[[nodiscard]] Async<QString> byProvider(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
/// Writes on the VM which config it is about to be given: from then on it may be configured, and so
/// have data and be an etcd member, also when it does not answer.
[[nodiscard]] Async<void> noteConfig(
    ClusterPointer cluster, Step step, Secret config, StepNotes *context, std::stop_token stop);

// talossteps.cpp
[[nodiscard]] Async<QString> awaitMaintenance(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> applyConfig(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> awaitTalos(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> updateConfig(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
/// The same with these versions of Kubernetes, and not those that the machine has.
[[nodiscard]] Async<QString> sendConfig(ClusterPointer cluster,
    Step step,
    KubernetesVersions kubernetes,
    StepNotes *context,
    std::stop_token stop);

// extensions.cpp
/// Where TalosPlatform::startsFromOfficialImage: installs the castle's image of the release that
/// runs, and reboots.
[[nodiscard]] Async<void> installExtensions(
    ClusterPointer cluster, Step step, QString talos, StepNotes *context, std::stop_token stop);

// etcdsteps.cpp
[[nodiscard]] Async<QString> bootstrap(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> awaitEtcdMember(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
/// Before a control plane goes down for a while: until etcd is healthy on all the others.
[[nodiscard]] Async<void> awaitEtcdElsewhere(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> leaveEtcd(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

// etcdsnapshot.cpp
[[nodiscard]] Async<QString> snapshotEtcd(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

// kubernetessteps.cpp
[[nodiscard]] Async<QString> fetchKubeconfig(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> awaitKubernetes(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> awaitReady(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> cordonAndDrain(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> uncordon(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> deleteKubernetesNode(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

// controlplane.cpp
[[nodiscard]] Async<QString> awaitControlPlane(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

// fluxsteps.cpp
[[nodiscard]] Async<QString> takeVersions(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> pushWorkloads(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> installFlux(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> connectFlux(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> awaitFlux(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> keepCertificates(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
/// Holds nothing up: what goes wrong is a warning.
[[nodiscard]] Async<QString> renewTofu(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

// replicasteps.cpp
[[nodiscard]] Async<QString> awaitReplicas(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> moveReplicas(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
/// Adds to the error of a drain the volumes for which Longhorn may hold the machine.
[[nodiscard]] Async<Error> withBlockingVolumes(
    ClusterPointer cluster, QString machine, Error error, std::stop_token stop);

// longhornnodes.cpp
[[nodiscard]] Async<QString> resetLonghornNode(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> deleteLonghornNode(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

// longhornremoval.cpp
[[nodiscard]] Async<QString> removeLonghorn(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

// volumesteps.cpp
[[nodiscard]] Async<QString> backUpVolumes(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> reserveVolumes(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> awaitBackupTarget(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> restoreVolume(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> listVolumes(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

// talosupgrade.cpp
[[nodiscard]] Async<QString> pullInstaller(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> upgradeTalos(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

// kubernetesupgrade.cpp
[[nodiscard]] Async<QString> pullKubernetes(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
/// API server, controllers or kubelet, by the kind of the step.
[[nodiscard]] Async<QString> upgradeKubernetesPart(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);
[[nodiscard]] Async<QString> syncManifests(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop);

/// Whether an error is one that waiting may cure while a machine comes up.
[[nodiscard]] bool mayPass(const Error &error);
/// Names the condition that a machine is waited for; from the time on when that takes longer than
/// usual, with what Talos itself says is missing.
[[nodiscard]] Async<void> reportWait(ClusterPointer cluster,
    Step step,
    StepNotes *context,
    QString condition,
    int attempt,
    std::stop_token stop);
/// The address of the step's machine. Errors: NotFound.
[[nodiscard]] Result<IpAddress> addressOf(const Cluster &cluster, const Step &step);
/// Errors: NotFound.
[[nodiscard]] Result<Machine> plannedMachine(const Cluster &cluster, const Step &step);

/// Asks again while the error may pass, for some three minutes.
template <class T>
[[nodiscard]] Async<T> persist(
    ClusterPointer cluster, std::function<Async<T>()> ask, std::stop_token stop)
{
    constexpr int kMostAttempts = 90;
    for (int attempt = 0;; ++attempt) {
        auto answer = co_await ask();
        if (answer || !mayPass(answer.error()) || attempt == kMostAttempts) {
            co_return answer;
        }
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kPoll.after(attempt), stop));
    }
}

} // namespace castello::steps
