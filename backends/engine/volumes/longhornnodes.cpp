// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
//
// Longhorn keeps a Node object, with the UUIDs of its disks, after the machine is gone. Source:
// longhorn-manager 1.12.1, controller/node_controller.go and webhook/resources/node/validator.go.

#include "backends/engine/volumes/feature.h"
#include "backends/engine/volumes/replicaobserver.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

constexpr int kChecksForDeletedReplicas = 30; ///< a minute, in which Longhorn finalises them

QJsonObject longhornNodePatch(const QJsonObject &annotations, const QJsonObject &spec)
{
    return {{u"metadata"_s, QJsonObject {{u"annotations"_s, annotations}}}, {u"spec"_s, spec}};
}

/// The webhook refuses a change until the controllers have caught up with the one before, so the
/// caller repeats it. Returns the reason of a refusal. Errors: Cancelled.
Async<QString> refusalOf(Async<void> change)
{
    const auto done = co_await std::move(change);
    if (!done && done.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(done.error());
    }
    co_return done ? QString() : u": "_s + done.error().toString();
}

Async<void> deleteReplicas(VolumeAccess access, QStringList names)
{
    for (const QString &name : std::as_const(names)) {
        CASTELLO_CO_CHECK(access.remove(longhornRef(u"Replica"_s, name)));
    }
    co_return {};
}

/// Longhorn removes only a disk without scheduling. A disk under a new name takes the UUID that is
/// found at its path.
Async<void> replaceLostDisks(VolumeAccess access, LonghornNode known, QDateTime vmCreatedAt)
{
    QJsonObject disabled;
    QJsonObject replaced;
    for (const QString &name : std::as_const(known.lostDisks)) {
        QJsonObject disk = known.disks.value(name).toObject();
        disk[u"allowScheduling"] = true;
        disk[u"evictionRequested"] = false;
        disabled[name] = QJsonObject {{u"allowScheduling"_s, false}};
        replaced[name] = QJsonValue::Null;
        replaced[u"%1-vm%2"_s.arg(name.section(u"-vm"_s, 0, 0)).arg(vmCreatedAt.toSecsSinceEpoch())]
            = disk;
    }
    const KubernetesRef which = longhornRef(u"Node"_s, known.name);
    const QJsonObject first = longhornNodePatch({}, {{u"disks"_s, disabled}});
    const QJsonObject second = longhornNodePatch(
        {{kDisksMark, vmCreatedAt.toUTC().toString(Qt::ISODate)}}, {{u"disks"_s, replaced}});
    CASTELLO_CO_CHECK(access.patch(which, first));
    co_return co_await access.patch(which, second);
}

QDateTime creationOf(const Cluster &cluster, const QString &machine)
{
    const auto found = std::ranges::find(cluster.machines, machine, &Machine::name);
    return found == cluster.machines.cend() ? QDateTime()
                                            : oldestCreation({cluster.vms.value(found->id)});
}

Async<QString> resetLonghornNode(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, VolumeAccess::forStep(cluster, context, stop));
    const QJsonObject schedulable = longhornNodePatch({{kEvictionMark, QJsonValue::Null}},
        {{u"allowScheduling"_s, true}, {u"evictionRequested"_s, false}});
    bool wasReplaced = false;
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(seen, lookAtReplicas(access));
        const LonghornNode *known = seen.find(step.subject);
        Result<QString> refusal;
        if (known != nullptr && known->isReady && !known->lostDisks.isEmpty()) {
            wasReplaced = true;
            refusal = co_await refusalOf(deleteReplicas(access, seen.dispensableOn(step.subject)));
            refusal = co_await refusalOf(
                replaceLostDisks(access, *known, creationOf(*cluster, step.subject)));
        } else if (known != nullptr && known->isEvictedByUs) {
            refusal = co_await refusalOf(
                access.patch(longhornRef(u"Node"_s, step.subject), schedulable));
        } else if (known == nullptr || known->areDisksReady
            || !(known->predatesVm || wasReplaced)) {
            co_return wasReplaced ? Text::tr("Longhorn uses the new disk")
                                  : Text::tr("the machine is up to date");
        }
        if (!refusal) {
            co_return std::unexpected(refusal.error());
        }
        access.say(
            Text::tr("waiting for Longhorn to use the disks of %1").arg(step.subject) + *refusal);
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

Async<QString> deleteLonghornNode(
    ClusterPointer cluster, Step step, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(access, VolumeAccess::forStep(cluster, context, stop));
    const KubernetesRef which = longhornRef(u"Node"_s, step.subject);
    const QJsonObject unschedulable
        = longhornNodePatch({{kEvictionMark, u"true"_s}}, {{u"allowScheduling"_s, false}});
    for (int attempt = 0;; ++attempt) {
        CASTELLO_CO_TRY(seen, lookAtReplicas(access));
        const LonghornNode *known = seen.find(step.subject);
        if (known == nullptr) {
            co_return Text::tr("Longhorn no longer lists the node");
        }
        const QStringList dispensable = seen.dispensableOn(step.subject);
        Result<QString> refusal;
        if (known->isReady) {
            refusal = QString(); // Longhorn has not noticed yet that the machine is gone
        } else if (!known->isEvictedByUs) {
            refusal = co_await refusalOf(access.patch(which, unschedulable));
        } else if (!dispensable.isEmpty()) {
            refusal = co_await refusalOf(deleteReplicas(access, dispensable));
        } else if (seen.countOn(step.subject) > 0 && attempt >= kChecksForDeletedReplicas) {
            co_return Text::tr(
                "Longhorn still lists the node, because a volume has no other available replica");
        } else {
            refusal = co_await refusalOf(access.remove(which));
        }
        if (!refusal) {
            co_return std::unexpected(refusal.error());
        }
        access.say(Text::tr("waiting for Longhorn to remove %1").arg(step.subject) + *refusal);
        CASTELLO_CO_CHECK(access.pause(attempt));
    }
}

} // namespace

QList<StepHandler> longhornNodeSteps()
{
    return {
        {StepKind::ResetLonghornNode, resetLonghornNode},
        {StepKind::DeleteLonghornNode, deleteLonghornNode},
    };
}

} // namespace castello::steps
