// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/showplan.h"

#include "model/base/text.h"
#include "model/plan/planjson.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

QString mark(Action action)
{
    switch (action) {
    case Action::Create:
        return u"+"_s;
    case Action::Update:
        return u"~"_s;
    case Action::Replace:
        return u"-/+"_s;
    case Action::Delete:
        return u"-"_s;
    case Action::Read:
    case Action::NoOp:
        break;
    }
    return u" "_s;
}

QString attributeText(const AttributeChange &change)
{
    if (change.attribute == "changedSettings"_L1) {
        constexpr int kMostNamed = 12; // a new contract changes about 90
        QStringList keys = change.after.split(u", "_s);
        if (const auto more = int(keys.size()) - kMostNamed; more > 0) {
            keys.resize(kMostNamed);
            keys.last() += u' ' + Text::tr("and %n more", nullptr, more);
        }
        return Text::tr("machine config: changed values in %1").arg(keys.join(u", "_s));
    }
    if (change.before.isEmpty()) {
        return u"%1 = %2"_s.arg(change.attribute, change.after);
    }
    if (change.after.isEmpty()) {
        return Text::tr("%1 (was %2)").arg(change.attribute, change.before);
    }
    return u"%1: %2 → %3"_s.arg(change.attribute, change.before, change.after);
}

void showMachine(const Console &console, const MachineChange &machine)
{
    if (machine.action == Action::NoOp || machine.action == Action::Read) {
        return;
    }
    console.print(u"  %1 %2"_s.arg(mark(machine.action).leftJustified(3), machine.name)
        + (machine.reason.isEmpty() ? QString() : u"  (%1)"_s.arg(machine.reason)));
    for (const AttributeChange &change : machine.attributes) {
        console.print(u"        "_s + attributeText(change));
    }
    for (const QString &loss : machine.losses) {
        console.print(u"      ! "_s + loss);
    }
}

QString mark(FileChange::Kind kind)
{
    return kind == FileChange::Kind::Added  ? u"+"_s
        : kind == FileChange::Kind::Changed ? u"~"_s
                                            : u"-"_s;
}

void showFiles(const Console &console, const QList<FileChange> &files)
{
    constexpr qsizetype kMostShown = 12;
    if (files.isEmpty()) {
        return;
    }
    console.print(
        Text::tr("  Git: %n file(s) of the workloads repository", nullptr, int(files.size())));
    for (const FileChange &file : files.first(std::min(files.size(), kMostShown))) {
        console.print(u"        %1 %2"_s.arg(mark(file.kind), file.path));
    }
    if (files.size() > kMostShown) {
        console.print(Text::tr("        and %n more", nullptr, int(files.size() - kMostShown)));
    }
}

/// What is neither a machine nor a file.
void showFlux(const Console &console, const QList<Step> &steps)
{
    QStringList parts;
    for (const Step &step : steps) {
        if (step.kind == StepKind::InstallFlux || step.kind == StepKind::ConnectFlux) {
            parts.append(u"flux-system"_s);
        } else if (step.kind == StepKind::AwaitFlux) {
            parts.append(step.subject);
        }
    }
    parts.removeDuplicates();
    if (!parts.isEmpty()) {
        console.print(Text::tr("  Flux reconciles: %1").arg(parts.join(u", "_s)));
    }
}

} // namespace

void showPlan(const Console &console, const Plan &plan)
{
    console.print(plan.purpose == Plan::Purpose::Destroy && plan.isEmpty()
            ? Text::tr("Nothing to destroy.")
            : summaryText(plan));
    for (const MachineChange &machine : plan.machines) {
        showMachine(console, machine);
    }
    for (const VolumeChange &volume : plan.volumes) {
        console.print(Text::tr("  volume %1: %2").arg(volume.name, toText(volume)));
    }
    showFiles(console, plan.files);
    showFlux(console, plan.steps);
    for (const QString &note : plan.noteTexts()) {
        console.print(Text::tr("note: %1").arg(note));
    }
}

void showImpact(const Console &console, const QList<Impact> &impacts)
{
    for (const Impact &impact : impacts) {
        console.print(impact.toString());
    }
}

} // namespace castello::cli
