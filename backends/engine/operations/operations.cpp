// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/operations/operations.h"

#include "backends/engine/core/lease.h"
#include "backends/engine/core/site.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/operations/deathproof.h"
#include "backends/engine/operations/takeback.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "backends/engine/workflow/engine.h"
#include "backends/http/formencoding.h"
#include "backends/kubernetes/kubernetesjson.h"
#include "backends/kubernetes/outofservice.h"
#include "model/base/text.h"
#include "model/health/assess.h"
#include "model/plan/changesteps.h"

#include <QLocale>

namespace castello {

using namespace Qt::StringLiterals;

/// An operation with what it takes to do it.
struct PreparedOperation
{
    OperationPlan told {};
    LookoutPointer lookout {};
    QStringList items {};
    QByteArray target {}; ///< of the patch
    QJsonObject patch {};
    PlannedWorld restart {};
    TakeBack restore {};
    LivingVolume volume {}; ///< to attach or delete
};

namespace {

using Kind = Operation::Kind;
using Say = steps::Say;
using Prepared = PreparedOperation;

QJsonObject nested(const QStringList &path, QJsonValue value)
{
    for (auto key = path.crbegin(); key != path.crend(); ++key) {
        value = QJsonObject {{*key, value}};
    }
    return value.toObject();
}

Result<Prepared> prepareForWorkload(
    const ObservedCastle &seen, const Workload &workload, const Operation &operation)
{
    const bool isScale = operation.kind == Kind::Scale;
    if (workload.object.isEmpty() || (isScale && workload.type == u"DaemonSet")) {
        return failure(ErrorCode::InvalidInput,
            (isScale ? Text::tr("%1 is not a Deployment or StatefulSet, so it cannot be scaled")
                     : Text::tr("%1 is not a Deployment, StatefulSet or DaemonSet, so it cannot be "
                                "restarted with a rollout"))
                .arg(workload.fullName()));
    }
    Prepared prepared {.items = seen.itemsIn(workload.space)};
    OperationPlan &told = prepared.told;
    const QString name = workload.type + u' ' + workload.fullName();
    prepared.target = "/apis/apps/v1/namespaces/" + percentEncode(workload.space) + '/'
        + workload.type.toLower().toUtf8() + "s/" + percentEncode(workload.name);
    if (!isScale) { // as kubectl rollout restart does it
        told = {Text::tr("Restart %1").arg(name),
            {Text::tr("Begin a rollout of %1").arg(name)},
            {workload.wantedReplicas() > 1
                    ? Text::tr("The workload's pods are replaced according to its update strategy, "
                               "usually a few at a time.")
                    : Text::tr("The workload has one replica, so it may be unavailable while that "
                               "pod is replaced.")}};
        prepared.patch = nested({u"spec"_s,
                                    u"template"_s,
                                    u"metadata"_s,
                                    u"annotations"_s,
                                    u"kubectl.kubernetes.io/restartedAt"_s},
            seen.now.toString(Qt::ISODate));
        return prepared;
    }
    told = {Text::tr("Scale %1").arg(name),
        {Text::tr("Change the workload's replicas from %1 to %2")
                .arg(workload.wantedReplicas())
                .arg(operation.replicas)},
        {}};
    prepared.patch = nested({u"spec"_s, u"replicas"_s}, operation.replicas);
    if (operation.replicas == 0) {
        told.consequences << Text::tr("The workload becomes unavailable.");
    }
    const QJsonValue labels = workload.object[u"metadata"][u"labels"];
    if (operation.replicas < workload.wantedReplicas()
        && workload.object[u"spec"][u"persistentVolumeClaimRetentionPolicy"][u"whenScaled"]
            == "Delete"_L1) {
        told.consequences << Text::tr(
            "The PVCs of the removed replicas are deleted, with their data.");
    }
    if (labels[u"helm.toolkit.fluxcd.io/name"].isString()) {
        told.consequences << Text::tr("The change lasts until the Helm release is upgraded. To "
                                      "make it permanent, change the release's values.");
    } else if (workload.space == u"flux-system") {
        told.consequences << Text::tr(
            "This workload is part of Flux, so Flux may not be able to revert the change.");
    } else if (labels[u"kustomize.toolkit.fluxcd.io/name"].isString()) {
        told.consequences << Text::tr(
            "Flux will revert this to the value in Git. For a temporary change, suspend Flux. For "
            "a permanent change, edit the castle file or the repository.");
    }
    return prepared;
}

/// Without our mark, so that no deploy takes it back.
Result<Prepared> prepareCordon(const ObservedCastle &seen, const Operation &operation)
{
    const QString &name = operation.target;
    if (seen.kubernetesNode(name).isEmpty()) {
        return failureWithRemedy(ErrorCode::NotFound,
            Text::tr("%1 is not a Kubernetes node").arg(name),
            {Text::tr("To see the cause of this error, run"),
                SuggestedCommand {Suggestion::Health, seen.scope}});
    }
    Prepared prepared {.items = seen.machines[name].items,
        .target = "/api/v1/nodes/" + percentEncode(name),
        .patch = cordonPatch(false)};
    const QString cordon = Text::tr("Cordon %1").arg(name);
    const QString stays = Text::tr("No new pods are scheduled on the node until you uncordon it.");
    if (operation.kind == Kind::Uncordon) {
        prepared.told
            = {Text::tr("Uncordon %1").arg(name), {Text::tr("Uncordon %1").arg(name)}, {}};
        return prepared;
    }
    prepared.patch[u"spec"] = QJsonObject {{u"unschedulable"_s, true}};
    prepared.told = {cordon, {cordon}, {stays}};
    if (operation.kind == Kind::Drain) {
        prepared.told = {Text::tr("Drain %1").arg(name),
            {cordon,
                Text::tr("Evict the node's pods, as their disruption budgets allow; pods without a "
                         "controller stay")},
            consequencesForWorkloads(seen, {name}) + consequencesForVolumes(seen, {name})
                + QStringList {stays}};
    }
    return prepared;
}

Async<Prepared> prepareRestart(LookoutPointer lookout, QString name, std::stop_token stop)
{
    const ObservedCastle &seen = lookout->seen;
    CASTELLO_CO_TRY(cluster, observe(lookout->site, {}, stop));
    const auto isReady =
        [&seen](const QString &machine) { // whatever Talos says: its kubelet can end pods
            return !seen.isDown(machine)
                && findCondition(seen.kubernetesNode(machine).value(u"status"), u"Ready").isTrue();
        };
    QStringList takers = isReady(name) ? seen.machines.keys() : QStringList();
    takers.removeIf([&](const QString &it) {
        return !isReady(it) || seen.kubernetesNode(it).value(u"spec")[u"unschedulable"].toBool();
    });
    const auto plan = planRestart(cluster->site->castle, cluster->world, name, takers);
    if (!plan) {
        co_return std::unexpected(plan.error());
    }
    Prepared prepared {.items = seen.machines[name].items, .restart = {*plan, cluster}};
    prepared.told.title = Text::tr("Restart %1").arg(name);
    for (const Step &step : plan->steps) {
        prepared.told.steps << title(step);
    }
    if (!seen.isDown(name)) {
        prepared.told.consequences
            << Text::tr("Effect on the cluster while the machine is down: %1")
                   .arg(consequenceOfLosing(seen, {name}));
    }
    if (isReady(name) && plan->steps.first().kind != StepKind::CordonAndDrain) {
        prepared.told.consequences
            << Text::tr("The node is not drained, because no other node can take its pods.");
    }
    co_return prepared;
}

/// With our mark, so that the deploy that brings it back takes both away.
Async<Prepared> prepareOutOfService(LookoutPointer lookout, QString name, std::stop_token stop)
{
    CASTELLO_CO_TRY(proof, proveDeath(lookout, name, stop));
    const OperationPlan told {Text::tr("Mark %1 out of service").arg(name),
        {Text::tr("Cordon %1, and taint it node.kubernetes.io/out-of-service").arg(name)},
        {proof.words,
            Text::tr("The node's pods are terminated immediately and start on other nodes, with "
                     "their volumes. When the machine is back, run a deploy or uncordon it.")},
        proof.unprovenHost};
    co_return Prepared {.told = told,
        .items = lookout->seen.machines[name].items,
        .target = "/api/v1/nodes/" + percentEncode(name),
        .patch = cordonPatch(true)};
}

Async<Prepared> prepareRestore(LookoutPointer lookout, Operation operation, std::stop_token stop)
{
    const QString &claim = operation.target;
    CASTELLO_CO_TRY(order, proposeTakeBack(lookout->site, claim, operation.when, stop));
    const QString time = QLocale().toString(order.backup.time.toLocalTime(), QLocale::ShortFormat);
    OperationPlan told {Text::tr("Restore %1 to the backup of %2", "claim, time").arg(claim, time),
        {Text::tr("Restore %1 into a new volume while the pods keep running")
                .arg(order.backup.name),
            Text::tr("Recreate the PVC for the new volume, and restart its pods")},
        {Text::tr("The application will no longer see data written after the backup. That data "
                  "stays in the volume %1, which is listed among the volumes that are left behind.")
                .arg(order.volume.volume)}};
    if (order.isForeign) {
        told.consequences << Text::tr(
            "This backup may come from another cluster that uses the same backup target.");
    }
    if (isStrictLocal(order.volume)) {
        told.consequences << Text::tr(
            "The new volume has the data locality best-effort instead of strict-local.");
    }
    co_return Prepared {
        .told = told, .items = lookout->seen.itemsIn(claim.section(u'/', 0, 0)), .restore = order};
}

Result<Prepared> prepareForVolume(
    const Castle &castle, const VolumeInventory &inventory, const Operation &operation)
{
    const auto volume = inventory.findLeftBehind(operation.target);
    if (!volume) {
        return std::unexpected(volume.error());
    }
    const QString name = volume->name();
    if (operation.kind == Kind::AttachVolume) {
        return inventory.findReplaced(operation.claim, *volume)
            .transform([&](const LivingVolume &old) {
                const OperationPlan told {
                    Text::tr("Attach %1 to %2", "volume, PVC").arg(name, old.claim),
                    {Text::tr("Recreate the PVC for the new volume, and restart its pods")},
                    {Text::tr(
                        "The application will no longer see its present data. That data stays in "
                        "the volume %1, which is listed among the volumes that are left behind.")
                            .arg(old.volume)}};
                return Prepared {.told = told, .volume = *volume};
            });
    }
    if (castle.isProtected) {
        return failure(ErrorCode::Conflict,
            Text::tr("%1 is protected; set metadata.protected to false first").arg(castle.name));
    }
    const QString time = QLocale().toString(volume->backedUpAt.toLocalTime(), QLocale::ShortFormat);
    const OperationPlan told {Text::tr("Delete the volume %1").arg(name),
        {Text::tr("Delete the Longhorn volume %1 (%2), with its PersistentVolume and PVC")
                .arg(volume->volume, Mebibytes {volume->bytes >> 20}.toString())},
        {time.isEmpty()
                ? Text::tr("The volume has no backup. Its data is lost.")
                : Text::tr("Its backups are kept. Data written since %1 is lost.").arg(time)}};
    return Prepared {.told = told, .volume = *volume};
}

Async<Prepared> prepareOperation(SitePointer site, Operation operation, std::stop_token stop)
{
    CASTELLO_CO_TRY(lookout, inspect(site, stop));
    const ObservedCastle &seen = lookout->seen;
    const bool isMachine = seen.machines.contains(operation.target);
    Result<Prepared> prepared;
    if (!seen.isDeployed()) {
        prepared = failure(ErrorCode::NotFound, HealthReport().summary());
    } else if (isMachine && operation.kind == Kind::Scale) {
        prepared = failure(ErrorCode::InvalidInput,
            Text::tr("%1 is a machine, not a workload; to add or remove machines, set the count of "
                     "its group and deploy")
                .arg(operation.target));
    } else if (const HostRef host = seen.machines[operation.target].host;
        isMachine && operation.kind == Kind::Restart && seen.isOffline(host)) {
        prepared = failure(ErrorCode::Unreachable,
            Text::tr("Its host %1 is offline.").arg(host.host) + u' '
                + Text::tr("Bring the host back online."));
    } else if (isMachine && operation.kind == Kind::Restart) {
        prepared = co_await prepareRestart(lookout, operation.target, stop);
    } else if (seen.kubernetesTrouble) {
        prepared = std::unexpected(*seen.kubernetesTrouble);
    } else if (operation.kind == Kind::Restore) {
        prepared = co_await prepareRestore(lookout, operation, stop);
    } else if (operation.kind == Kind::AttachVolume || operation.kind == Kind::DeleteVolume) {
        CASTELLO_CO_TRY(inventory, listVolumes(site, stop));
        prepared = prepareForVolume(site->castle, inventory, operation);
    } else if (operation.kind == Kind::Restart || operation.kind == Kind::Scale) {
        prepared = findWorkload(seen, operation.target).and_then([&](const Workload &workload) {
            return prepareForWorkload(seen, workload, operation);
        });
    } else if (!isMachine) {
        prepared = failure(ErrorCode::NotFound,
            Text::tr("%1 is not a machine of this castle; its machines are: %2")
                .arg(operation.target, someOf(seen.machines.keys())));
    } else if (operation.kind == Kind::OutOfService) {
        prepared = co_await prepareOutOfService(lookout, operation.target, stop);
    } else {
        prepared = prepareCordon(seen, operation);
    }
    if (prepared) {
        prepared->lookout = lookout;
    }
    co_return prepared;
}

/// In a journal of its own: that of a deploy which did not end stays as it is.
Async<void> runRestart(PlannedWorld restart, Say say, std::stop_token stop)
{
    const Site &site = *restart.cluster->site;
    auto journal = Journal::open(site.stateFolder + u"/operations"_s, site.clock.get());
    if (!journal) {
        co_return std::unexpected(journal.error());
    }
    const RunEventSink sink = [&](const RunEvent &event) {
        if (event.state == StepState::Running) {
            const QString step = title(*restart.plan.findStep(event.step));
            say(event.message.isEmpty() ? step : step + u": "_s + event.message);
        }
    };
    CASTELLO_CO_TRY(
        outcome, carryOut(restart.cluster, *std::move(journal), restart.plan, sink, stop));
    for (const auto &warning : std::as_const(outcome.warnings)) {
        say(Text::tr("warning: %1").arg(warning.second));
    }
    for (const auto &[id, error] : outcome.rootFailures) {
        co_return std::unexpected(Error(error).within(title(*restart.plan.findStep(id))));
    }
    if (!outcome.isComplete()) {
        co_return failure(ErrorCode::Cancelled,
            Text::tr("The restart of the machine was stopped; restart it again, or deploy, to "
                     "finish it."));
    }
    co_return {};
}

Async<void> runForVolume(VolumeAccess access, LivingVolume volume, Operation operation)
{
    auto change = operation.kind == Kind::AttachVolume
        ? attachVolume(access, volume, operation.claim)
        : deleteVolume(access, volume);
    CASTELLO_CO_CHECK(std::move(change));
    CASTELLO_CO_TRY(isListChanged, refreshVolumeList(access.cluster, access.stop));
    if (isListChanged) {
        if (const auto kept = co_await commitVolumeList(access.cluster->site, access.stop); !kept) {
            access.say(Text::tr("warning: %1").arg(kept.error().toString()));
        }
    }
    co_return {};
}

Async<void> runChange(Prepared prepared, Operation operation, Say say, std::stop_token stop)
{
    const ClusterPointer cluster = prepared.lookout->cluster;
    // A deploy relies on its own cordons, so only the user's may be taken back while one runs.
    const KubernetesNode target
        = toKubernetesNode(prepared.lookout->seen.kubernetesNode(operation.target));
    if (operation.kind == Kind::Uncordon && target.isCordonedByUs) {
        if (const auto journal = takeJournal(*cluster->site); !journal) {
            co_return std::unexpected(journal.error());
        }
    }
    if (const auto lease = othersLease(*cluster, cluster->world.vms)) {
        co_return refuse(*lease);
    }
    if (operation.kind == Kind::Restore) {
        co_return co_await takeBack(cluster, prepared.restore, say, stop);
    }
    if (operation.kind == Kind::AttachVolume || operation.kind == Kind::DeleteVolume) {
        CASTELLO_CO_TRY(access, VolumeAccess::open(cluster, say, stop));
        co_return co_await runForVolume(access, prepared.volume, operation);
    }
    const KubernetesClient kubernetes = *cluster->kubernetes(); // it has answered
    say(prepared.told.steps.first());
    CASTELLO_CO_CHECK(patchKubernetes(kubernetes.route(), prepared.target, prepared.patch, stop));
    if (operation.kind == Kind::OutOfService || operation.kind == Kind::Uncordon) {
        CASTELLO_CO_CHECK(setOutOfService(
            kubernetes.objects(), operation.target, operation.kind == Kind::OutOfService, stop));
    }
    if (operation.kind == Kind::Drain) {
        const std::function<void(DrainProgress)> progress = [&say](const DrainProgress &drain) {
            say(drain.blockedPod.isEmpty()
                    ? Text::tr("%n pod(s) left to evict", nullptr, drain.remaining)
                    : Text::tr("%1 cannot be evicted yet: %2").arg(drain.blockedPod, drain.reason));
        };
        CASTELLO_CO_CHECK(kubernetes.drain(operation.target,
            DrainScope::WhatMovesOn,
            cluster->clock,
            rowOf(StepKind::CordonAndDrain).deadline,
            progress,
            stop));
    }
    co_return {};
}

} // namespace

Async<OperationPlan> planOperation(SitePointer site, Operation operation, std::stop_token stop)
{
    CASTELLO_CO_TRY(prepared, prepareOperation(site, operation, stop));
    co_return prepared.told;
}

OperationWorkflow::OperationWorkflow(
    const SitePointer &site, Operation operation, std::optional<OperationPlan> confirmed)
    : Workflow({site})
    , m_operation(std::move(operation))
    , m_confirmed(std::move(confirmed))
{ }

bool OperationWorkflow::exceedsConfirmation() const
{
    return m_confirmed && m_confirmed != told;
}

Async<void> OperationWorkflow::propose()
{
    CASTELLO_CO_TRY(prepared, prepareOperation(m_sites.first(), m_operation, m_stop));
    m_prepared = std::make_shared<Prepared>(prepared);
    told = prepared.told;
    co_return {};
}

Result<void> OperationWorkflow::requireAllowed() const
{
    if (!told.unprovenHost.isEmpty() && !m_operation.isHostOff) {
        return failure(ErrorCode::Conflict,
            Text::tr("Castello cannot confirm that %1 is off, so nothing was done. If you have "
                     "verified that it is powered off, add --host-is-off")
                .arg(told.unprovenHost));
    }
    return {};
}

Async<bool> OperationWorkflow::run()
{
    const Prepared &prepared = *m_prepared;
    const QDateTime begun = m_sites.first()->now();
    Result<void> done;
    if (prepared.restart.cluster) {
        done = co_await runRestart(prepared.restart, m_view.say, m_stop);
    } else {
        done = co_await runChange(prepared, m_operation, m_view.say, m_stop);
    }
    prepared.lookout->records.keepEvents(
        {{QUuid::createUuid().toString(QUuid::WithoutBraces),
            begun,
            CastleEvent::Source::Castello,
            !done,
            m_operation.target,
            prepared.items,
            u"Operation"_s,
            done ? told.title : told.title + u": "_s + quoted(done.error().toString())}},
        begun);
    co_return done.transform([] { return true; });
}

Async<void> performOperation(
    SitePointer site, Operation operation, OperationPlan agreed, Say say, std::stop_token stop)
{
    OperationWorkflow workflow(site, operation, agreed);
    const WorkflowView view {.say = say};
    CASTELLO_CO_CHECK(workflow.perform(view, stop));
    co_return {};
}

} // namespace castello
