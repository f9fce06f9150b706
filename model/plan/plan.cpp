// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/plan.h"

#include "model/base/text.h"

#include <QCoreApplication>
#include <QLocale>
#include <QSet>

#include <algorithm>
#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

std::unexpected<Error> mistake(const QString &detail)
{
    return failure(ErrorCode::Unexpected,
        QCoreApplication::translate("castello::Plan", "the plan is damaged; create a new plan"),
        detail);
}

} // namespace

void Plan::addNotes(const QStringList &texts)
{
    notes += QList<Note>(texts.cbegin(), texts.cend());
}

QStringList Plan::noteTexts() const
{
    QStringList texts;
    std::ranges::transform(notes, std::back_inserter(texts), &Note::toString);
    return texts;
}

PlanSummary Plan::summary() const
{
    PlanSummary summary;
    for (const MachineChange &machine : machines) {
        const bool replaced = machine.action == Action::Replace;
        summary.create += machine.action == Action::Create || replaced;
        summary.change += machine.action == Action::Update;
        summary.destroy += machine.action == Action::Delete || replaced;
    }
    return summary;
}

const Step *Plan::findStep(const StepId &id) const
{
    const auto it = std::ranges::find(steps, id, &Step::id);
    return it == steps.cend() ? nullptr : &*it;
}

Result<void> checkPlan(const Plan &plan)
{
    // An order in which every predecessor comes first exists only without cycles.
    QSet<StepId> seen;
    seen.reserve(plan.steps.size());
    for (const Step &step : plan.steps) {
        for (const StepId &before : step.after) {
            if (seen.contains(before)) {
                continue;
            }
            return mistake(plan.findStep(before) == nullptr
                    ? u"step “%1” depends on the missing step “%2”"_s.arg(step.id, before)
                    : u"step “%1” comes before “%2”, which it depends on"_s.arg(step.id, before));
        }
        const qsizetype others = seen.size();
        seen.insert(step.id);
        if (step.id.isEmpty() || seen.size() == others) {
            return mistake(u"step “%1” appears twice"_s.arg(step.id));
        }
    }
    return {};
}

int placesOf(const QString &lock)
{
    // Each takes an API worker and the disks' bandwidth; more at a time end no sooner.
    constexpr int kHeavyStepsPerHost = 2;
    return lock.startsWith("host:"_L1) ? kHeavyStepsPerHost : 1;
}

QString toString(Action action)
{
    switch (action) {
    case Action::Create:
        return u"create"_s;
    case Action::Update:
        return u"update"_s;
    case Action::Replace:
        return u"replace"_s;
    case Action::Delete:
        return u"delete"_s;
    case Action::Read:
        return u"read"_s;
    case Action::NoOp:
        return u"no-op"_s;
    }
    Q_UNREACHABLE_RETURN({});
}

QString title(const Step &step)
{
    const auto text = [&step] {
        if (step.kind == StepKind::EnsureImage && step.image == ImagePath::Iso) {
            return Text::tr("Copy the Talos ISO to %1");
        }
        if (step.kind == StepKind::CreateVm && !step.original.isEmpty()) {
            return Text::tr("Clone VM %1 from template %2").arg(u"%1"_s, step.original);
        }
        return QCoreApplication::translate("castello::Step", rowOf(step.kind).title);
    };
    const QString form = text();
    return form.contains(u"%2") ? form.arg(step.subject, step.version) : form.arg(step.subject);
}

QString toString(VolumeChange::Fate fate)
{
    constexpr std::array kNames {
        "backed-up", "restored", "left-at-backup", "lost", "left-behind", "replaced", "saved"};
    return QString::fromLatin1(kNames.at(size_t(fate)));
}

Action actionOf(VolumeChange::Fate fate)
{
    using enum VolumeChange::Fate;
    return fate == Restored                                       ? Action::Create
        : fate == BackedUp || fate == LeftBehind || fate == Saved ? Action::Update
                                                                  : Action::Delete;
}

QString toText(const VolumeChange &change)
{
    const QString size = Mebibytes {change.bytes >> 20}.toString();
    const QString time = QLocale().toString(change.backedUpAt.toLocalTime(), QLocale::ShortFormat);
    switch (change.fate) {
    case VolumeChange::Fate::BackedUp:
        if (!change.name.contains(u'/')) {
            return Text::tr(
                "%1, the volume is backed up first; it has no PVC, so it will not be restored")
                .arg(size);
        }
        return time.isEmpty()
            ? Text::tr("%1, the volume is backed up first; no backup so far").arg(size)
            : Text::tr("%1, the volume is backed up first; last backup %2").arg(size, time);
    case VolumeChange::Fate::Restored:
        return time.isEmpty()
            ? Text::tr("%1, the volume is restored from its newest backup").arg(size)
            : Text::tr("%1, the volume is restored from its backup of %2, or a newer one")
                  .arg(size, time);
    case VolumeChange::Fate::LeftAtBackup:
        return Text::tr("%1, the volume was last backed up %2; data written since then is lost")
            .arg(size, time);
    case VolumeChange::Fate::Saved:
        return Text::tr("%1, the volume's final backup was made %2").arg(size, time);
    case VolumeChange::Fate::LeftBehind:
    case VolumeChange::Fate::Replaced:
        return Text::tr(
            "%1, the volume is left behind; it keeps its data, but no application uses it")
            .arg(size);
    case VolumeChange::Fate::Lost:
        break;
    }
    return Text::tr("%1, the volume has no backup and is lost").arg(size);
}

bool Plan::hasChanges() const
{
    return summary() != PlanSummary() || std::ranges::any_of(steps, [](const Step &step) {
        return (rowOf(step.kind).traits & ChangesNothing) == 0;
    });
}

bool Plan::onlyListsVolumes() const
{
    return steps.size() == 1 && steps.first().kind == StepKind::ListVolumes;
}

QStringList Plan::lostVolumes() const
{
    QStringList names;
    for (const VolumeChange &volume : volumes) {
        if (purpose == Purpose::Deploy && actionOf(volume.fate) == Action::Delete) {
            names.append(volume.name);
        }
    }
    return names;
}

QStringList Plan::volumesWith(VolumeChange::Fate fate) const
{
    QStringList names;
    for (const VolumeChange &volume : volumes) {
        if (volume.fate == fate) {
            names.append(volume.name);
        }
    }
    return names;
}

QString summaryText(const Plan &plan)
{
    const PlanSummary sum = plan.summary();
    if (plan.onlyListsVolumes()) {
        return Text::tr(
            "No changes to the cluster; a deploy would only update the list of volumes.");
    }
    if (plan.steps.size() == 1 && plan.steps.first().kind == StepKind::CheckConflicts) {
        return Text::tr(
            "%n conflict(s) in Git must be resolved.", nullptr, int(plan.conflicts.size()));
    }
    if (!plan.isEmpty() && !plan.hasChanges()) {
        return Text::tr("No changes; a deploy would only wait for machines to be Ready.");
    }
    if (plan.isEmpty()) {
        return QCoreApplication::translate(
            "castello::Planner", "No changes: everything is up to date.");
    }
    if (sum == PlanSummary()) {
        return Text::tr("No machine is created, changed or destroyed; %n other step(s)",
            nullptr,
            int(plan.steps.size()));
    }
    return QCoreApplication::translate(
        "castello::Planner", "%1 to create, %2 to change, %3 to destroy")
        .arg(sum.create)
        .arg(sum.change)
        .arg(sum.destroy);
}

} // namespace castello
