// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/plan/plansummary.h"

#include "model/base/text.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

bool hasStepOf(const Plan &plan, StepKind kind)
{
    return std::ranges::contains(plan.steps, kind, &Step::kind);
}

bool deletesFiles(const Plan &plan)
{
    return std::ranges::contains(plan.files, FileChange::Kind::Deleted, &FileChange::kind);
}

/// `parts`, of which empty ones are left out, or else `otherwise`.
QString sentenceOf(const QString &form, QStringList parts, const QString &otherwise)
{
    parts.removeAll(QString());
    return form.arg(parts.isEmpty() ? otherwise : parts.join("; "_L1));
}

QString machinesSentence(const Plan &plan)
{
    const PlanSummary sum = plan.summary();
    const bool isUnfinished = std::ranges::any_of(
        plan.steps, [](const Step &step) { return step.machine.has_value(); });
    return sentenceOf(Text::tr("Machines: %1."),
        {sum.create > 0 ? Text::tr("%n to create", "machines", sum.create) : QString(),
            sum.change > 0 ? Text::tr("%n to change", "machines", sum.change) : QString(),
            sum.destroy > 0 ? Text::tr("%n to destroy", "machines", sum.destroy) : QString()},
        isUnfinished
            ? Text::tr("no machine is created or destroyed; the existing machines are brought up")
            : Text::tr("no change"));
}

QString servicesSentence(const Plan &plan)
{
    if (plan.purpose == Plan::Purpose::Destroy) {
        return Text::tr("Services: %1.")
            .arg(Text::tr("all services stop when the machines are destroyed"));
    }
    constexpr qsizetype kMostNamed = 4; // the plan's steps name all of them
    QStringList parts;
    for (const Step &step : plan.steps) {
        if (step.kind == StepKind::AwaitFlux) {
            parts.append(step.subject);
        }
    }
    const QString flux = hasStepOf(plan, StepKind::InstallFlux)
        ? Text::tr("Flux is installed or upgraded")
        : hasStepOf(plan, StepKind::ConnectFlux) ? Text::tr("Flux is connected to its repository")
                                                 : QString();
    return sentenceOf(Text::tr("Services: %1."),
        {flux,
            parts.isEmpty() ? QString()
                : parts.size() > kMostNamed
                ? Text::tr("Flux reconciles %n Kustomization(s)", nullptr, int(parts.size()))
                : Text::tr("Flux reconciles %1").arg(parts.join(", "_L1)),
            hasStepOf(plan, StepKind::RemoveLonghorn) ? Text::tr("Longhorn is uninstalled")
                                                      : QString(),
            hasStepOf(plan, StepKind::AwaitControlPlane) && hasStepOf(plan, StepKind::UpdateConfig)
                ? Text::tr("the Kubernetes API server may restart")
                : QString(),
            deletesFiles(plan) ? Text::tr("resources deleted from Git are pruned") : QString()},
        plan.files.isEmpty() ? Text::tr("no change") : Text::tr("Flux applies the changes in Git"));
}

QString gitSentence(const Plan &plan, const Castle &castle)
{
    const bool keeps = castle.gitops.infrastructure
        && (hasStepOf(plan, StepKind::EnsureSecrets) || hasStepOf(plan, StepKind::KeepCertificates)
            || hasStepOf(plan, StepKind::BackUpVolumes) || hasStepOf(plan, StepKind::ListVolumes));
    return sentenceOf(Text::tr("Git: %1."),
        {plan.files.isEmpty() ? QString()
                              : Text::tr("%n file(s) change in the workloads repository",
                                    nullptr,
                                    int(plan.files.size())),
            hasStepOf(plan, StepKind::RenewTofu) ? Text::tr("the OpenTofu project is updated")
                                                 : QString(),
            keeps ? Text::tr("the castle's files are pushed to the infrastructure repository, with "
                             "the secrets encrypted")
                  : QString()},
        Text::tr("no change"));
}

QString dataSentence(const Plan &plan)
{
    const int machines = plan.summary().destroy;
    using enum VolumeChange::Fate;
    const auto count = [&plan](VolumeChange::Fate fate) {
        return int(std::ranges::count(plan.volumes, fate, &VolumeChange::fate));
    };
    return sentenceOf(Text::tr("Disks and volumes: %1."),
        {count(BackedUp) > 0 ? Text::tr("%n volume(s) to back up first", nullptr, count(BackedUp))
                             : QString(),
            count(Restored) > 0 ? Text::tr("%n volume(s) to restore", nullptr, count(Restored))
                                : QString(),
            count(Saved) > 0 ? Text::tr("%n volume(s) with a final backup", nullptr, count(Saved))
                             : QString(),
            count(LeftAtBackup) > 0
                ? Text::tr("%n volume(s) with only an older backup", nullptr, count(LeftAtBackup))
                : QString(),
            count(Lost) > 0 ? Text::tr("%n volume(s) lost", nullptr, count(Lost)) : QString(),
            count(LeftBehind) + count(Replaced) > 0
                ? Text::tr("%n volume(s) left behind", nullptr, count(LeftBehind) + count(Replaced))
                : QString(),
            machines > 0
                ? Text::tr("the disks of %n machine(s) are deleted for good", nullptr, machines)
                : QString(),
            hasStepOf(plan, StepKind::RemoveLonghorn) ? Text::tr("every Longhorn volume is deleted")
                                                      : QString(),
            deletesFiles(plan) ? Text::tr("a chart that is removed may delete its PVCs")
                               : QString()},
        Text::tr("no disk or volume is deleted"));
}

} // namespace

QStringList summarySentences(const Plan &plan, const Castle &castle)
{
    return {machinesSentence(plan),
        servicesSentence(plan),
        gitSentence(plan, castle),
        dataSentence(plan)};
}

} // namespace castello
