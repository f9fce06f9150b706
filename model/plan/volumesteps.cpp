// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/volumesteps.h"

#include "model/base/text.h"
#include "model/generate/flux/fluxparts.h"
#include "model/plan/drift.h"
#include "model/providers/porting.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using VolumeFate = VolumeChange::Fate;

constexpr qint64 kUsualBytesPerSecond = 100'000'000; ///< a NAS on a gigabit
constexpr qint64 kFewestBytesPerSecond = 500'000;

Step movingStep(StepKind kind, const QString &subject, qint64 bytes)
{
    Step step = makeStep(kind, subject);
    step.expected += std::chrono::seconds(bytes / kUsualBytesPerSecond);
    step.deadline += std::chrono::seconds(bytes / kFewestBytesPerSecond);
    return step;
}

VolumeFate fateWithoutBackup(const QDateTime &backedUpAt)
{
    return backedUpAt.isValid() ? VolumeFate::LeftAtBackup : VolumeFate::Lost;
}

/// What people keep in a folder of their own may be anywhere.
bool mayNeed(const FluxPart &part, const QString &claim)
{
    return part.file.isEmpty()
        || std::ranges::any_of(part.objects, [&claim](const YamlValue &object) {
               const YamlValue *space = object.find(u"metadata", u"namespace");
               return space != nullptr && claim.startsWith(space->text() + u'/')
                   && !claim.startsWith(u"longhorn-system/");
           });
}

void addRestore(PlanDraft &draft,
    const KeptVolume &volume,
    const QList<StepId> &after,
    const QList<FluxPart> &parts)
{
    const StepId restored
        = draft.add(movingStep(StepKind::RestoreVolume, volume.claim, volume.bytes), after);
    draft.plan.volumes.append(
        {volume.claim, volume.bytes, VolumeFate::Restored, volume.backedUpAt});
    if (isStrictLocal(volume)) {
        draft.plan.notes.append(Text::tr(
            "%1 was strict-local. It is restored with the data locality best-effort, because "
            "Longhorn cannot restore it onto a given machine")
                .arg(volume.claim));
    }
    for (const FluxPart &part : parts) {
        if (const StepId ready = stepId(StepKind::AwaitFlux, part.name);
            draft.has(ready) && mayNeed(part, volume.claim)) {
            draft.addOrder(restored, ready);
        }
    }
}

void addNotesWithoutBackups(PlanDraft &draft)
{
    const ObservedVolumes &seen = draft.world.volumes;
    const auto unsaved = std::ranges::count_if(
        seen.living, [](const LivingVolume &it) { return it.backup.isEmpty(); });
    if (unsaved > 0) {
        draft.plan.notes.append(Text::tr(
            "%n volume(s) without a backup: a destroy loses the data. Add components.backups",
            nullptr,
            int(unsaved)));
    }
    if (!seen.awaited().isEmpty()) {
        draft.plan.notes.append(
            Text::tr("%1 lists backups, which are not restored without components.backups")
                .arg(ownFile(draft.castle, kVolumeListFile)));
    }
}

/// A destroy that had backed up everything went on to take machines away, and nobody has let pods
/// run since.
bool isBackedUpForGood(const PlanDraft &draft)
{
    const ObservedVolumes &seen = draft.world.volumes;
    const QDateTime &finalAt = seen.list.finalAt;
    const auto isOlder = [&finalAt](const ObservedVm &vm) {
        return vm.claim->bornAt.value_or(finalAt) <= finalAt;
    };
    const auto takesPods
        = [](const ObservedMachine &it) { return it.isReady && !it.isCordonedByUs; };
    const auto runs = [&draft](const Machine &machine) {
        return draft.findVm(machine.id) && draft.findVm(machine.id)->isRunning;
    };
    return finalAt.isValid() && (seen.cluster.isEmpty() || seen.cluster == seen.list.cluster)
        && std::ranges::all_of(draft.ownership.ours, isOlder)
        && std::ranges::none_of(draft.world.machines, takesPods)
        && !std::ranges::all_of(machinesOf(draft.castle), runs);
}

} // namespace

void addRestores(PlanDraft &draft)
{
    const ObservedVolumes &seen = draft.world.volumes;
    const auto parts = fluxParts(draft.castle);
    if (!draft.castle.components.backups || !draft.world.gitOps || !parts) {
        addNotesWithoutBackups(draft);
        return;
    }
    const QString &castle = draft.castle.name;
    QList<KeptVolume> due = seen.awaited();
    for (const KeptVolume &volume : seen.displaced()) {
        due.removeOne(volume);
        draft.plan.notes.append(displacedNote(draft.castle, volume, draft.world.scope));
    }
    if (draft.ownership.ours.isEmpty() && seen.list.volumes.isEmpty()) {
        draft.plan.notes.append(Text::tr("all volumes start empty, because no earlier backup is on "
                                         "record (Castello records backups in %1)")
                .arg(ownFile(draft.castle, kVolumeListFile)));
    }
    const StepId kubernetes = stepId(StepKind::AwaitKubernetes, castle);
    const StepId connected = stepId(StepKind::ConnectFlux, castle);
    if (due.isEmpty() && !draft.has(connected) && !seen.isTargetAway
        && !seen.list.finalAt.isValid()) {
        if (seen.isListOutdated()) {
            draft.add(makeStep(StepKind::ListVolumes, castle), lastSteps(draft.plan));
        }
        return;
    }
    if (const QString &wanted = draft.castle.components.backups->target;
        !due.isEmpty() && !seen.list.target.isEmpty() && !isSameTarget(seen.list.target, wanted)) {
        draft.plan.notes.append(
            Text::tr("the listed backups were written to the backup target %1, but the castle file "
                     "specifies %2. The restore fails unless they were copied there")
                .arg(seen.list.target, wanted));
    }
    QList<StepId> ready {draft.add(makeStep(StepKind::AwaitBackupTarget, castle),
        {kubernetes, connected, stepId(StepKind::AwaitFlux, u"infra-longhorn"_s)})};
    if (!due.isEmpty()) {
        ready.append(draft.add(makeStep(StepKind::ReserveVolumes, castle), {kubernetes}));
        if (draft.has(connected)) {
            draft.addOrder(ready.last(), connected);
        }
    }
    if (!due.isEmpty() && seen.cluster.isEmpty() && !draft.ownership.ours.isEmpty()) {
        draft.plan.notes.append(
            Text::tr("the cluster's volumes could not be listed now; the deploy checks again, "
                     "restores only the missing volumes, and never overwrites an existing volume"));
    }
    for (const KeptVolume &volume : std::as_const(due)) {
        addRestore(draft, volume, ready, *parts);
    }
    if (!due.isEmpty() || seen.list.finalAt.isValid() || seen.isListOutdated()) {
        draft.add(makeStep(StepKind::ListVolumes, castle), lastSteps(draft.plan));
    }
}

void addVolumesLeftBehind(PlanDraft &draft)
{
    const ObservedVolumes &seen = draft.world.volumes;
    if (!draft.world.gitOps || !draft.castle.components.longhorn) {
        return;
    }
    const bool mayBeHidden = seen.cluster.isEmpty() && !draft.ownership.ours.isEmpty();
    const QList<KeptVolume> awaited = seen.awaited();
    const auto exists = [&](const QString &claim) {
        return seen.holderOf(claim) || std::ranges::contains(awaited, claim, &KeptVolume::claim);
    };
    QStringList empty = draft.world.gitOps->addedClaims;
    empty.removeIf(exists);
    QStringList left;
    for (const auto &[claim, bytes] : draft.world.gitOps->removedClaims.asKeyValueRange()) {
        if (mayBeHidden || exists(claim)) {
            left.append(claim);
            draft.plan.volumes.append(
                {claim, bytes, empty.isEmpty() ? VolumeFate::LeftBehind : VolumeFate::Replaced});
        }
    }
    if (!left.isEmpty() && empty.isEmpty()) {
        draft.plan.notes.append({Text::tr("the volumes that are left behind still use disk space"),
            {Text::tr("To list, attach or delete them after the deploy, run"),
                SuggestedCommand {Suggestion::ListVolumes, draft.world.scope}}});
    } else if (!left.isEmpty()) {
        draft.plan.notes.append(
            {Text::tr("these volumes start empty: %1. They do not get the data of %2")
                    .arg(empty.join(u", "), left.join(u", ")),
                {Text::tr("If you renamed an application or a volume, attach the old volume after "
                          "the deploy"),
                    SuggestedCommand {Suggestion::AttachVolume,
                        draft.world.scope,
                        left.size() == 1 && empty.size() == 1 ? left + empty : QStringList()}}});
    }
}

QList<StepId> addLastBackup(PlanDraft &draft, const QList<StepId> &after)
{
    const ObservedVolumes &seen = draft.world.volumes;
    if (std::ranges::none_of(draft.ownership.ours,
            [&draft](const ObservedVm &vm) { return mayHoldData(draft, vm); })) {
        return after;
    }
    const bool isDone = isBackedUpForGood(draft);
    const bool backsUp = draft.castle.components.backups && !isDone;
    const bool isSeen = !seen.cluster.isEmpty() && !isDone;
    qint64 bytes = 0;
    for (const LivingVolume &volume : isSeen ? seen.living : QList<LivingVolume>()) {
        if (volume.hasData || !volume.isRestoring) {
            draft.plan.volumes.append({volume.name(),
                volume.bytes,
                backsUp && volume.hasData ? VolumeFate::BackedUp
                                          : fateWithoutBackup(volume.backedUpAt),
                volume.backedUpAt});
            bytes += volume.bytes;
        }
        if (backsUp && !volume.backingImage.isEmpty()) {
            draft.plan.notes.append(Text::tr(
                "%1 uses the backing image %2, which Castello does not back up. The volume can "
                "be restored only after that image exists in the new cluster")
                    .arg(volume.name(), volume.backingImage));
        }
    }
    for (const KeptVolume &volume : isSeen ? seen.awaited() : seen.list.volumes) {
        if (!std::ranges::contains(draft.plan.volumes, volume.claim, &VolumeChange::name)) {
            draft.plan.volumes.append({volume.claim,
                volume.bytes,
                isDone ? VolumeFate::Saved : VolumeFate::LeftAtBackup,
                volume.backedUpAt});
        }
    }
    if (!backsUp) {
        return after;
    }
    if (!isSeen) {
        draft.plan.notes.append(
            Text::tr("the cluster does not respond, so no final backup can be taken"));
    }
    if (const QString mismatch = seen.targetMismatch(draft.castle); !mismatch.isEmpty()) {
        draft.plan.notes.append(Text::tr("the final backup is refused: %1").arg(mismatch));
    }
    if (seen.isTargetAway) {
        draft.plan.notes.append(Text::tr("Longhorn cannot use the backup target; unless this is "
                                         "fixed, the final backup will fail"));
    }
    for (const KeptVolume &volume : seen.displaced()) {
        draft.plan.notes.append(displacedNote(draft.castle, volume, draft.world.scope));
    }
    return after
        + QList {draft.add(movingStep(StepKind::BackUpVolumes, draft.castle.name, bytes), after)};
}

Plan withoutData(Plan plan)
{
    const StepId backedUp = stepId(StepKind::BackUpVolumes, plan.castleName);
    const auto backup = std::ranges::find(plan.steps, backedUp, &Step::id);
    plan.isWithoutData = backup != plan.steps.end();
    if (plan.isWithoutData) { // the earlier backups must still be listed
        Step listing = makeStep(StepKind::ListVolumes, plan.castleName);
        listing.after = backup->after;
        *backup = listing;
        for (Step &step : plan.steps) {
            std::ranges::replace(step.after, backedUp, listing.id);
        }
    }
    for (VolumeChange &volume : plan.volumes) {
        volume.fate = volume.fate == VolumeFate::BackedUp ? fateWithoutBackup(volume.backedUpAt)
                                                          : volume.fate;
    }
    return plan;
}

} // namespace castello
