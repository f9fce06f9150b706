// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/operations/move.h"

#include "backends/engine/core/site.h"
#include "backends/engine/flux/websites.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/volumes/volumeobserver.h"
#include "backends/engine/workflow/impactbasis.h"
#include "model/base/text.h"
#include "model/plan/departure.h"
#include "model/plan/volumesteps.h"
#include "model/providers/porting.h"

#include <QDir>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

struct MoveStep
{
    MoveStage stage = MoveStage::Done;
    std::optional<PlannedWorld> planned {}; ///< of the source, or in Arrival of the target
};

bool runsAnywhere(const Cluster &cluster)
{
    return std::ranges::any_of(cluster.ownership.ours, &ObservedVm::isRunning);
}

/// Only a bucket is reached from both.
bool carriesData(const Site &source, const Site &target)
{
    return source.castle.components.backups && target.castle.components.backups;
}

QString destroyCommand(const Site &site)
{
    return u"“%1”"_s.arg(site.suggest(Suggestion::Destroy).toString());
}

/// For a move that is held up while the source is off.
QString wayBack(const Site &source, const Site &target)
{
    return Text::tr("The cluster %1 is powered off and still has its data. To abandon the move to "
                    "another provider, run %2, delete %3 if it exists, then run %4.")
        .arg(source.castle.name,
            u"“%1”"_s.arg(target.suggest(Suggestion::DestroyWithoutData).toString()),
            QDir::toNativeSeparators(
                QDir(target.filesFolder).filePath(ownFile(target.castle, kVolumeListFile))),
            u"“%1”"_s.arg(source.suggest(Suggestion::Deploy).toString()));
}

Result<void> requireOneCluster(const Cluster &source, const Cluster &target)
{
    if (runsAnywhere(source) && !target.ownership.ours.isEmpty()) {
        return failure(ErrorCode::Conflict,
            Text::tr("the clusters %1 and %2 both have machines, each with its own data. Destroy "
                     "the cluster that you do not need, and repeat the move to another provider. "
                     "To destroy %1, run %3; to destroy %2, run %4")
                .arg(source.castle.name,
                    target.castle.name,
                    destroyCommand(*source.site),
                    destroyCommand(*target.site)));
    }
    return {};
}

/// Each that the source listed. An empty plan does not say so: a claim may have got a new volume,
/// and the target may have been deployed without the list.
Result<void> requireArrivedVolumes(const Site &source, const Cluster &target)
{
    const auto list = loadVolumeList(source);
    if (!list) {
        return std::unexpected(list.error());
    }
    const ObservedVolumes &seen = target.world.volumes;
    for (const KeptVolume &kept : list->volumes) {
        const LivingVolume *holder = seen.holderOf(kept.claim);
        if (holder == nullptr || holder->volume != kept.volume || holder->isRestoring
            || holder->isFaulted) {
            return failure(ErrorCode::Conflict,
                Text::tr(
                    "the new cluster %1 does not have the data of the PVC %2, so the remaining "
                    "resources of the old cluster %3 are not destroyed. Destroy %1 (%4) and repeat "
                    "the move of the cluster; or, if that data is not needed, destroy %3 (%5)")
                    .arg(target.castle.name,
                        kept.claim,
                        source.castle.name,
                        destroyCommand(*target.site),
                        destroyCommand(source)));
        }
    }
    return {};
}

QStringList claimsReplaced(const VolumeList &atTarget, const ObservedVolumes &atSource)
{
    QStringList claims;
    for (const KeptVolume &kept : atTarget.volumes) {
        if (!std::ranges::contains(atSource.list.volumes, kept.volume, &KeptVolume::volume)) {
            claims.append(kept.claim);
        }
    }
    return claims;
}

Result<void> emptyVolumeList(const Site &site)
{
    return loadVolumeList(site).and_then([&site](VolumeList list) {
        return std::exchange(list.volumes, {}).isEmpty() ? Result<void>()
                                                         : saveVolumeList(site, list);
    });
}

Async<PlannedWorld> planLeaving(SitePointer source, bool isWithoutData, std::stop_token stop)
{
    CASTELLO_CO_TRY(planned, makePlan(source, Plan::Purpose::Destroy, stop));
    if (isWithoutData) {
        planned.plan = withoutData(planned.plan);
    }
    co_return planned;
}

Async<void> requireAnswers(
    SitePointer source, SitePointer target, steps::Say say, std::stop_token stop)
{
    CASTELLO_CO_TRY(there, observe(target, {}, stop));
    CASTELLO_CO_TRY(answers, awaitWebsites(there, say, stop));
    if (!answers.failing.isEmpty()) {
        co_return failure(ErrorCode::Unreachable,
            Text::tr("the remaining resources of the old cluster %1 are not destroyed, because "
                     "these Ingress hosts fail on the new cluster %2: %3. Fix them and repeat the "
                     "move of the cluster. If you do not need these hosts, destroy %1 yourself "
                     "(%4), then repeat the move to finish it")
                .arg(source->castle.name,
                    target->castle.name,
                    answers.failing.join(", "_L1),
                    destroyCommand(*source)),
            answers.detail);
    }
    if (!answers.answering.isEmpty()) {
        say(Text::tr("These Ingress hosts respond at %1: %2")
                .arg(answers.ingress, answers.answering.join(", "_L1)));
    }
    if (!answers.untrusted.isEmpty()) {
        say(Text::tr("Traefik responds at %1, and these hosts have ready pods: %2. No request was "
                     "sent to them, because this computer does not trust their certificates.")
                .arg(answers.ingress, answers.untrusted.join(", "_L1)));
    }
    if (!answers.unchecked.isEmpty()) {
        say(Text::tr("These Ingress hosts were not checked: %1")
                .arg(answers.unchecked.join(", "_L1)));
    }
    co_return {};
}

Async<MoveStep> stageOfMove(
    SitePointer source, SitePointer target, bool isWithoutData, std::stop_token stop)
{
    CASTELLO_CO_TRY(leaving, planLeaving(source, isWithoutData, stop));
    CASTELLO_CO_TRY(there, observe(target, {}, stop));
    if (const auto one = requireOneCluster(*leaving.cluster, *there); !one) {
        co_return std::unexpected(one.error());
    }
    // Also with machines that somebody switched off before any backup: that step then says what to
    // do.
    if (const Plan departure = departureOf(leaving.plan); !departure.isEmpty()) {
        co_return MoveStep {MoveStage::Departure, PlannedWorld {departure, leaving.cluster}};
    }
    const bool takesList = carriesData(*source, *target) && !isWithoutData;
    if (takesList && there->ownership.ours.isEmpty()) {
        const auto handed = loadVolumeList(*source).and_then([&](const VolumeList &list) {
            return list.cluster.isEmpty() ? Result<void>() : saveVolumeList(*target, list);
        });
        if (!handed) {
            co_return std::unexpected(handed.error());
        }
    }
    CASTELLO_CO_TRY(arriving, makePlan(target, Plan::Purpose::Deploy, stop));
    if (!arriving.plan.isEmpty()) {
        co_return MoveStep {MoveStage::Arrival, arriving};
    }
    if (const auto whole
        = takesList ? requireArrivedVolumes(*source, *arriving.cluster) : Result<void>();
        !whole) {
        co_return std::unexpected(whole.error());
    }
    if (!leaving.plan.isEmpty()) {

        co_return MoveStep {MoveStage::Clearing, leaving};
    }
    // Else a later deploy there would back up under the names of the target's volumes.
    const auto emptied = takesList ? emptyVolumeList(*source) : Result<void>();
    co_return emptied.transform([] { return MoveStep(); });
}

/// Before Arrival it hands the source's list of volumes to the target; at Done it empties that
/// list.
Async<MoveStep> nextOfMove(SitePointer source,
    SitePointer target,
    bool isWithoutData,
    steps::Say say,
    std::stop_token stop)
{
    CASTELLO_CO_TRY(next, stageOfMove(source, target, isWithoutData, stop));
    if (next.stage != MoveStage::Clearing) {
        co_return next;
    }
    CASTELLO_CO_CHECK(requireAnswers(source, target, say, stop));
    // That may take minutes, in which somebody may have switched the old machines on again.
    co_return co_await stageOfMove(source, target, isWithoutData, stop);
}

} // namespace

Async<MoveOutlook> checkMove(
    SitePointer source, SitePointer target, bool isWithoutData, std::stop_token stop)
{
    CASTELLO_CO_TRY(leaving, planLeaving(source, isWithoutData, stop));
    CASTELLO_CO_TRY(arriving, makePlan(target, Plan::Purpose::Deploy, stop));
    if (leaving.cluster->ownership.ours.isEmpty() && arriving.cluster->ownership.ours.isEmpty()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("the cluster %1 has no machines, so there is nothing to move to another "
                     "provider; run a deploy to create %2")
                .arg(source->castle.name, target->castle.name));
    }
    const ObservedVolumes &volumes = leaving.cluster->world.volumes;
    const bool mayHaveData = source->castle.components.longhorn
        && !leaving.cluster->ownership.ours.isEmpty()
        && (volumes.cluster.isEmpty() || !volumes.living.isEmpty());
    if (mayHaveData && !carriesData(*source, *target) && !isWithoutData) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("the volumes of %1 cannot be moved to another provider without "
                     "components.backups and an S3 bucket. Add that setting and deploy, or move "
                     "with --without-data and lose the volumes")
                .arg(source->castle.name));
    }
    const qsizetype left = leaving.cluster->ownership.ours.size();
    MoveOutlook outlook {.hasArrived = leaving.plan.isEmpty() && arriving.plan.isEmpty(),
        .canGoBack = left >= machinesOf(source->castle).size(),
        .isSourceEmpty = left == 0,
        .carriesData = carriesData(*source, *target) && !isWithoutData,
        .leaving = leaving.plan,
        .arriving = arriving.plan,
        .impacts = impactOfMove(impactOf(leaving.plan, impactBasisOf(leaving)),
            impactOf(arriving.plan, impactBasisOf(arriving)))};
    if (outlook.carriesData && arriving.cluster->ownership.ours.isEmpty()) {
        outlook.forgotten = claimsReplaced(arriving.cluster->world.volumes.list, volumes);
    }
    co_return requireUnprotected(source->castle, leaving.plan)
        .and_then([&] { return requireOneCluster(*leaving.cluster, *arriving.cluster); })
        .transform([&outlook] { return outlook; });
}

MoveWorkflow::MoveWorkflow(const SitePointer &source, const SitePointer &target, bool isWithoutData)
    : Workflow({source, target})
    , m_isWithoutData(isWithoutData)
{ }

bool MoveWorkflow::exceedsConfirmation() const
{
    const auto isConfirmed
        = [this](const QString &it) { return m_confirmed->forgotten.contains(it); };
    return m_confirmed
        && ((m_confirmed->isSourceEmpty && !outlook.isSourceEmpty)
            || !std::ranges::all_of(outlook.forgotten, isConfirmed));
}

Async<void> MoveWorkflow::propose()
{
    CASTELLO_CO_TRY(checked, checkMove(m_sites.first(), m_sites.last(), m_isWithoutData, m_stop));
    outlook = checked;
    co_return {};
}

Async<bool> MoveWorkflow::run()
{
    for (;;) {
        CASTELLO_CO_TRY(
            next, nextOfMove(m_sites.first(), m_sites.last(), m_isWithoutData, m_view.say, m_stop));
        if (next.stage == MoveStage::Done) {
            co_return true;
        }
        if (outlook.hasArrived || stage >= next.stage) { // no stage runs unconfirmed, or twice
            co_return failure(ErrorCode::Unexpected,
                Text::tr("the move of the cluster to another provider stopped because a step is "
                         "still pending although it has run; run the move again"),
                title(next.planned->plan.steps.first()));
        }
        stage = next.stage;
        CASTELLO_CO_TRY(outcome, runInJournal(*next.planned));
        if (!outcome.isComplete()) {
            co_return false;
        }
    }
}

void MoveWorkflow::record()
{
    recordDeployed(*m_sites.first(), Plan::Purpose::Destroy);
    recordDeployed(*m_sites.last(), Plan::Purpose::Deploy);
}

QString MoveWorkflow::adviceAfter(const Result<End> &end) const
{
    const Site &source = *m_sites.first();
    const Site &target = *m_sites.last();
    const auto code = end ? std::nullopt : std::optional(end.error().code);
    if (stage == MoveStage::Arrival && (end || code == ErrorCode::Unreachable)) {
        return outlook.canGoBack ? wayBack(source, target) : QString();
    }
    if (stage == MoveStage::Departure && end) {
        return Remedy(
            Text::tr("To abandon the move to another provider and restart the applications, run"),
            source.suggest(Suggestion::Deploy))
            .after(Text::tr("The applications of %1 may be down.").arg(source.castle.name));
    }
    return stage && code == ErrorCode::Cancelled
        ? Text::tr("The move of the cluster to another provider is not finished; run the same "
                   "command again.")
        : QString();
}

QStringList explanationOf(const MoveOutlook &outlook, const QString &source, const QString &target)
{
    QStringList lines;
    lines.append(
        (outlook.isSourceEmpty ? Text::tr("%1 has no machines. %2 will be deployed, and the "
                                          "remaining resources of %1 will be destroyed.")
                : outlook.carriesData
                ? Text::tr(
                      "%1 will be backed up and powered off. Its applications are unavailable "
                      "until %2 has restored the data. The old cluster is destroyed once the "
                      "applications are healthy and their ingress is reachable on the new cluster.")
                : Text::tr("%1 will be powered off without a final backup, and destroyed once the "
                           "applications are healthy on %2. No volumes are transferred. Only their "
                           "earlier backups are kept."))
            .arg(source, target));
    if (!outlook.isSourceEmpty) {
        lines.append(Text::tr("Only the hosts of Ingresses are checked before %1 is destroyed. "
                              "HTTPRoutes, IngressRoutes and wildcard hosts are not checked.")
                .arg(source));
    }
    if (!outlook.forgotten.isEmpty()) {
        lines.append(Text::tr(
            "%1 previously had different volumes for the PVCs %2. Those volumes are removed from "
            "its volume list and not restored; their backups stay in the bucket.")
                .arg(target, outlook.forgotten.join(", "_L1)));
    }
    return lines;
}

} // namespace castello
