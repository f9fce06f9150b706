// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/gitopssteps.h"

#include "model/base/text.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/flux/partlists.h"
#include "model/generate/storagemachines.h"

#include <QSet>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// So that no machine is made for a castle whose repository does not take the push.
void orderMachinesAfter(PlanDraft &draft, const StepId &pushed)
{
    QList<StepId> made;
    for (const Step &step : std::as_const(draft.plan.steps)) {
        if (step.kind == StepKind::CreateVm) {
            made.append(step.id);
        }
    }
    for (const StepId &step : std::as_const(made)) {
        draft.addOrder(pushed, step);
    }
}

bool isReady(const ObservedGitOps &seen, const QString &kustomization)
{
    const auto it
        = std::ranges::find(seen.kustomizations, kustomization, &ObservedKustomization::name);
    // Flux knows its parts from Git: one that is not there was taken out by a person.
    return it == seen.kustomizations.cend() || it->isReady;
}

/// The Longhorn that the castle does without now.
std::optional<ObservedKustomization> unwantedLonghorn(const PlanDraft &draft)
{
    if (!draft.world.gitOps || draft.castle.components.longhorn) {
        return std::nullopt;
    }
    const QList<ObservedKustomization> &parts = draft.world.gitOps->kustomizations;
    const auto it = std::ranges::find(parts, u"infra-longhorn"_s, &ObservedKustomization::name);
    return it == parts.cend() ? std::nullopt : std::optional(*it);
}

/// Only where one knows what Git says: Flux would bring it back.
bool removesLonghorn(const PlanDraft &draft)
{
    return unwantedLonghorn(draft) && draft.world.gitOps->trouble.isEmpty();
}

/// Parts of the castle that were in Git once and are not on the cluster. New ones come with files.
QStringList partsTakenOut(const PlanDraft &draft)
{
    const ObservedGitOps &seen = *draft.world.gitOps;
    const auto wanted = fluxParts(draft.castle);
    QStringList names;
    if (!wanted || !seen.isConnected || !seen.trouble.isEmpty() || seen.kustomizations.isEmpty()) {
        return names;
    }
    for (const FluxPart &part : *wanted) {
        const bool isThere
            = std::ranges::contains(seen.kustomizations, part.name, &ObservedKustomization::name);
        const bool isNew = std::ranges::any_of(seen.changes, [&part](const FileChange &change) {
            return change.kind == FileChange::Kind::Added
                && (change.path.startsWith(part.path + u'/')
                    || change.path.section(u'/', -1).startsWith(kOwnListPrefix));
        });
        if (!isThere && !isNew) {
            names.append(part.name);
        }
    }
    return names;
}

/// Why files change although nobody changed the castle.
void addReasonsOfRelease(PlanDraft &draft)
{
    const ObservedGitOps &seen = *draft.world.gitOps;
    const bool isOutgrown
        = std::ranges::any_of(seen.kustomizations, &ObservedKustomization::isOutgrown);
    if (isOutgrown && !seen.isPushed) {
        draft.plan.notes.append(
            Text::tr("files in Git change so that Longhorn and Cilium stay installed if somebody "
                     "deletes their entries from Git: from now on only a Castello plan removes "
                     "them. Nothing restarts"));
    }
    if (isOutgrown && !seen.isPushed && draft.castle.cluster.cni == Cni::Cilium) {
        draft.plan.notes.append(
            Text::tr("the control planes' configs change so that their Cilium installer never "
                     "removes a Cilium installation that has already run. Nothing restarts"));
    }
}

void addVersionsOfGit(PlanDraft &draft)
{
    const ObservedGitOps &seen = *draft.world.gitOps;
    for (const VersionChange &change : seen.takenVersions) {
        draft.plan.notes.append(Text::tr("%1 changed from %2 to %3 in the workloads repository; "
                                         "the new version is copied into the castle file")
                .arg(change.key, change.before, change.after));
    }
    for (const VersionChange &change : seen.overruledVersions) {
        draft.plan.notes.append(
            Text::tr("%1 was changed both in the workloads repository (to %2) and in the castle "
                     "file (to %3); the version in the castle file is used")
                .arg(change.key, change.before, change.after));
    }
}

/// Why machines get another config although nobody changed the castle.
void addReasonOfLabels(PlanDraft &draft)
{
    const bool getsLabels
        = std::ranges::any_of(draft.world.machines, [](const ObservedMachine &machine) {
              return machine.changedSettings.contains(kStorageLabel);
          });
    if (getsLabels && draft.castle.components.longhorn) {
        draft.plan.notes.append(Text::tr(
            "machines that store data get the label %1, and Longhorn no longer creates disks on "
            "other machines. Existing Longhorn disks stay in use, and nothing restarts")
                .arg(kStorageLabel));
    }
}

} // namespace

Result<void> requireKeptVolumes(const PlanDraft &draft)
{
    const auto longhorn = unwantedLonghorn(draft);
    if (!draft.castle.isProtected || !longhorn) {
        return {};
    }
    return failure(ErrorCode::Conflict,
        Text::tr("%1 is protected, and removing components.longhorn would delete every Longhorn "
                 "volume; restore components.longhorn, or set metadata.protected to false")
            .arg(draft.castle.name),
        longhorn->volumes);
}

void addGitOps(PlanDraft &draft)
{
    const auto kustomizations = fluxParts(draft.castle);
    if (!draft.world.gitOps || !kustomizations) {
        return;
    }
    const ObservedGitOps seen = *draft.world.gitOps;
    const QString &castle = draft.castle.name;
    const QList<StepId> machinesSettled = lastSteps(draft.plan);
    const bool pushes = !seen.isPushed;
    const StepId pushed = stepId(StepKind::PushWorkloads, castle);
    if (pushes && draft.ownership.ours.isEmpty()) {
        draft.add(makeStep(StepKind::PushWorkloads, castle), {});
        orderMachinesAfter(draft, pushed);
        for (const Step &step : seen.trouble.isEmpty() ? QList<Step>() : draft.plan.steps) {
            if (step.kind == StepKind::EnsureImage) { // the push will most likely fail
                draft.addOrder(pushed, step.id);
            }
        }
    } else if (pushes) { // what lives is not held up by Git
        draft.add(makeStep(StepKind::PushWorkloads, castle), machinesSettled);
    }
    if (pushes && !seen.takenVersions.isEmpty()) {
        draft.addOrder(draft.add(makeStep(StepKind::TakeVersions, castle), {}), pushed);
    }
    if (pushes) {
        draft.plan.files = seen.changes;
    }
    if (!seen.isInstalled) {
        draft.add(makeStep(StepKind::InstallFlux, castle), machinesSettled + QList {pushed});
    }
    const StepId connected = stepId(StepKind::ConnectFlux, castle);
    if (pushes || !seen.isConnected) {
        draft.add(makeStep(StepKind::ConnectFlux, castle),
            machinesSettled + QList {pushed, stepId(StepKind::InstallFlux, castle)});
    }
    if (removesLonghorn(draft)) { // first its lines in Git, so that nothing brings it back
        draft.add(makeStep(StepKind::RemoveLonghorn, castle),
            machinesSettled + QList {pushed, connected});
    }
    const QStringList takenOut = partsTakenOut(draft); // see addUnlistedKustomizations
    for (const FluxPart &part : *kustomizations) {
        if (takenOut.contains(part.name) || (!draft.has(connected) && isReady(seen, part.name))) {
            continue;
        }
        QList<StepId> after;
        for (const QString &needed : part.after) {
            if (const StepId step = stepId(StepKind::AwaitFlux, needed); draft.has(step)) {
                after.append(step);
            }
        }
        if (after.isEmpty()) {
            after = draft.has(connected) ? QList {connected} : machinesSettled;
        }
        draft.add(makeStep(StepKind::AwaitFlux, part.name), after);
    }
}

void addUnlistedKustomizations(PlanDraft &draft)
{
    if (!draft.world.gitOps) {
        return;
    }
    const QList<StepId> everythingElse = lastSteps(draft.plan);
    for (const QString &name : partsTakenOut(draft)) {
        draft.add(makeStep(StepKind::AwaitFlux, name), everythingElse);
    }
}

Remedy conflictRemedy(const CommandScope &scope)
{
    return {Text::tr("Make the castle and Git agree, or choose a side. To keep the values in Git, "
                     "deploy with “--resolve git”. To use the castle's values, run"),
        SuggestedCommand {Suggestion::ResolveConflicts, scope}};
}

void addConflictCheck(PlanDraft &draft)
{
    if (!draft.world.gitOps || draft.world.gitOps->conflicts.isEmpty()) {
        return;
    }
    Plan &plan = draft.plan;
    plan.conflicts = draft.world.gitOps->conflicts;
    plan.conflictWinner = draft.world.gitOps->conflictWinner;
    for (const GitConflict &conflict : std::as_const(plan.conflicts)) {
        const QString form = !plan.conflictWinner
            ? Text::tr("conflict in Git, so the castle's change is not applied: %1")
            : plan.conflictWinner == ConflictSide::Castle
            ? Text::tr("the castle's change replaces the edit in Git: %1")
            : Text::tr("the edit in Git is kept, and the castle's change is not applied: %1");
        plan.notes.append(form.arg(toText(conflict)));
    }
    if (!plan.conflictWinner) {
        plan.notes.append({Text::tr("the deploy applies all other changes, and then fails until "
                                    "the conflicts are resolved"),
            conflictRemedy(draft.world.scope)});
        draft.add(makeStep(StepKind::CheckConflicts, draft.castle.name), lastSteps(plan));
    }
}

void addKeeping(PlanDraft &draft)
{
    const StepId secrets = stepId(StepKind::EnsureSecrets, draft.castle.name);
    const bool keeps = draft.castle.gitops.infrastructure && draft.plan.hasChanges();
    if ((keeps || !draft.world.areSecretsShared) && !draft.has(secrets)) {
        draft.add(makeStep(StepKind::EnsureSecrets, draft.castle.name), {});
    }
    const StepId taken = stepId(StepKind::TakeVersions, draft.castle.name);
    if (draft.has(taken) && draft.has(secrets)) { // which keeps the castle's file in Git
        draft.addOrder(taken, secrets);
    }
    if (!draft.world.areSecretsShared) {
        draft.plan.notes.append(
            Text::tr("the castle's list of operators has changed, so its secrets are re-encrypted "
                     "for %n operator(s). Removed operators still know the secrets, and can read "
                     "them in the Git history",
                nullptr,
                int(draft.castle.secrets.operators.size())));
    }
}

void addGitOpsNotes(PlanDraft &draft)
{
    addReasonOfLabels(draft);
    if (!draft.world.gitOps) {
        return;
    }
    const ObservedGitOps &seen = *draft.world.gitOps;
    if (!seen.trouble.isEmpty()) {
        draft.plan.notes.append(seen.trouble);
    }
    if (removesLonghorn(draft)) {
        draft.plan.notes.append(Text::tr(
            "Longhorn was removed from the castle: it is uninstalled, and its volumes are lost: %1")
                .arg(unwantedLonghorn(draft)->volumes));
    }
    if (const QStringList taken = partsTakenOut(draft); !taken.isEmpty()) {
        draft.plan.notes.append(Text::tr(
            "the workloads repository does not list these Kustomizations of the castle, so the "
            "deploy cannot apply them and fails at its end: %1. If Longhorn or Cilium is "
            "installed, it keeps running "
            "without updates. Add them to the cluster's folder again, or remove the components "
            "from the castle")
                .arg(taken.join(", "_L1)));
    }
    addReasonsOfRelease(draft);
    draft.plan.addNotes(seen.reasons);
    addVersionsOfGit(draft);
    for (const Diagnostic &finding : seen.findings) {
        if (finding.severity != Severity::Hint) {
            draft.plan.notes.append(finding.summary + u". "_s + finding.detail);
        }
    }
    constexpr qsizetype kMostOverrides = 5;
    for (const GitConflict &field : seen.overrides.mid(0, kMostOverrides)) {
        draft.plan.notes.append(
            Text::tr("an edit in Git overrides the castle: %1").arg(toText(field)));
    }
    if (const int more = int(seen.overrides.size() - kMostOverrides); more > 0) {
        draft.plan.notes.append(Text::tr("edits in Git override %n more field(s)", nullptr, more));
    }
    if (!seen.keptByHand.isEmpty()) {
        draft.plan.notes.append(
            Text::tr("these files in the workloads repository have manual edits that conflict with "
                     "Castello's changes, so they are left unchanged: %1")
                .arg(seen.keptByHand.join(", "_L1)));
    }
}

} // namespace castello
