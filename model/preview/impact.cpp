// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/preview/impact.h"

#include "model/base/text.h"
#include "model/edit/itempath.h"
#include "model/edit/owndomain.h"
#include "model/generate/generators.h"
#include "model/health/assess.h"
#include "model/preview/preview.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"

#include <QLocale>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using Level = Impact::Level;
using Topic = Impact::Topic;

bool hasStep(const Plan &plan, StepKind kind)
{
    return std::ranges::contains(plan.steps, kind, &Step::kind);
}

bool isDestroy(const Plan &plan)
{
    return plan.purpose == Plan::Purpose::Destroy;
}

/// The charts that have a file of one of these kinds in the plan.
QStringList chartsWith(const Plan &plan, const Castle &castle, const QList<FileChange::Kind> &kinds)
{
    QStringList charts;
    for (const FileChange &file : plan.files) {
        const QString item = itemOfFile(castle, kWorkloadsFolder + file.path);
        if (kinds.contains(file.kind) && itemKindAt(item) == ItemKind::Chart) {
            charts.append(keyOf(item));
        }
    }
    charts.removeDuplicates();
    return charts;
}

Impact rebootImpact(const Plan &plan, const Castle &castle)
{
    if (const int count = plan.summary().destroy; isDestroy(plan) && count > 0) {
        return {Topic::Reboots,
            Level::Caution,
            Text::tr("None, but all applications stop"),
            Text::tr("%n node(s) will be deleted.", nullptr, count)};
    }
    QStringList names = rebootsOf(plan);
    const bool isRepeated = names.removeDuplicates() > 0;
    const int replaced
        = int(std::ranges::count(plan.machines, Action::Replace, &MachineChange::action));
    if (names.isEmpty() && replaced == 0) {
        return {Topic::Reboots,
            Level::None,
            Text::tr("None", "reboots"),
            hasStep(plan, StepKind::UpgradeKubelet)
                ? Text::tr("The Kubernetes components restart, but no node does.")
                : Text::tr("No running node is restarted.")};
    }
    QStringList single = castle.apps.keys();
    single.removeIf([&castle](const QString &app) { return castle.apps[app].replicas != 1; });
    const QString replacement = Text::tr("%n node(s) are recreated", nullptr, replaced);
    QStringList sentences {Text::tr("One node is down at a time.")};
    if (isRepeated) {
        sentences << Text::tr("Some nodes reboot more than once.");
    }
    if (replaced > 0 && !names.isEmpty()) {
        sentences << replacement + u'.';
    }
    if (!single.isEmpty()) {
        sentences
            << Text::tr("Applications with one pod may be briefly down: %1.").arg(someOf(single));
    }
    return {Topic::Reboots,
        Level::Caution,
        names.isEmpty() ? replacement : Text::tr("%n node(s) reboot", nullptr, int(names.size())),
        sentences.join(u' ')};
}

Impact dataImpact(const Plan &plan, const ImpactBasis &basis)
{
    using enum VolumeChange::Fate;
    QStringList lost;
    for (const VolumeChange &volume : plan.volumes) {
        if (volume.fate == Lost || volume.fate == LeftAtBackup) {
            lost.append(volume.name);
        }
    }
    const int machines = plan.summary().destroy;
    const QString disks = Text::tr("The disks of %n machine(s) are deleted", nullptr, machines);
    if (hasStep(plan, StepKind::RemoveLonghorn)) {
        return {Topic::DataLoss,
            Level::Danger,
            Text::tr("Every Longhorn volume is deleted"),
            Text::tr("Longhorn is uninstalled.")};
    }
    if (!lost.isEmpty()) {
        return {Topic::DataLoss,
            Level::Danger,
            Text::tr("%n volume(s) lose data", nullptr, int(lost.size())),
            Text::tr("These volumes lose all data that is not in a backup: %1.").arg(someOf(lost))};
    }
    if (const QStringList replaced = plan.volumesWith(Replaced); !replaced.isEmpty()) {
        return {Topic::DataLoss,
            Level::Danger,
            Text::tr("%n volume(s) replaced by empty ones", nullptr, int(replaced.size())),
            Text::tr("The data stays in these volumes, which no application uses afterwards: %1.")
                .arg(someOf(replaced))};
    }
    if (machines > 0 && !basis.areVolumesKnown && plan.volumesWith(Saved).isEmpty()) {
        return {Topic::DataLoss,
            Level::Unknown,
            Text::tr("Unknown", "impact"),
            disks + u". "_s + Text::tr("Longhorn did not report which volumes these disks hold.")};
    }
    if (const QStringList charts = chartsWith(plan, basis.castle, {FileChange::Kind::Deleted});
        !charts.isEmpty()) {
        return {Topic::DataLoss,
            Level::Unknown,
            Text::tr("Unknown", "impact"),
            (machines > 0 ? disks + u". "_s : QString())
                + Text::tr("A Helm chart may delete its PVCs when it is removed: %1.")
                    .arg(someOf(charts))};
    }
    if (const QStringList left = plan.volumesWith(LeftBehind); machines == 0 && !left.isEmpty()) {
        return {Topic::DataLoss,
            Level::Caution,
            Text::tr("%n volume(s) left behind", nullptr, int(left.size())),
            Text::tr("The data stays in these volumes, which no application uses afterwards: %1.")
                .arg(someOf(left))};
    }
    if (machines == 0) {
        return {Topic::DataLoss,
            Level::None,
            Text::tr("None", "data loss"),
            Text::tr("No disk or volume is deleted.")};
    }
    const int saved = int(std::ranges::count(plan.volumes, BackedUp, &VolumeChange::fate));
    return {Topic::DataLoss,
        Level::Caution,
        disks,
        saved > 0 ? Text::tr("%n volume(s) are backed up first.", nullptr, saved)
            : !plan.volumesWith(Saved).isEmpty()
            ? Text::tr("The final backup of the volumes exists.")
            : hasStep(plan, StepKind::MoveReplicas)
            ? Text::tr("Longhorn's volumes keep their data. Other data on these disks is lost.")
            : Text::tr("Data that is stored only on these disks is lost.")};
}

/// Precondition: the castle is deployed to a cloud.
const Porting &portingOf(const Castle &castle)
{
    return *kindOf(castle.providers.first()).porting;
}

bool hasPublicApi(const Castle &castle)
{
    return castle.replica && portingOf(castle).topology(castle).isApiPublic;
}

/// The host names and addresses at which the castle's own manifests accept requests.
QStringList entriesOf(const Castle &castle)
{
    const Components &components = castle.components;
    QStringList entries = hostNamesOf(castle);
    if (components.traefik && !components.traefik->isBehindTunnel) {
        const auto &address = components.traefik->address;
        entries
            << Text::tr("ports 80 and 443 of %1").arg(address ? address->toString() : u"Traefik"_s);
    }
    return entries;
}

QStringList webAccessOf(const Castle &castle)
{
    return portingOf(castle).topology(castle).webAccess;
}

/// Whether the plan changes who reaches the ingress of a running cloud deployment.
bool changesWebAccess(const Plan &plan, const ImpactBasis &basis)
{
    const Castle &castle = basis.castle;
    const auto isOpen = [](const Castle &it) {
        return it.components.traefik && !it.components.traefik->isBehindTunnel;
    };
    const auto isOfCluster
        = [](const Step &step) { return step.kind == StepKind::CreateResource && !step.machine; };
    if (!castle.replica || !isOpen(castle) || std::ranges::none_of(plan.steps, isOfCluster)) {
        return false;
    }
    return !basis.deployed || !basis.deployed->replica || !isOpen(*basis.deployed)
        || webAccessOf(*basis.deployed) != webAccessOf(castle);
}

QString reachSentence(const Castle &castle, const QStringList &entries)
{
    if (!castle.replica) {
        return Text::tr("Reachable on your network: %1.").arg(entries.join(u", "));
    }
    const QStringList networks = webAccessOf(castle);
    return networks.isEmpty()
        ? Text::tr("Reachable from the internet: %1. To limit who reaches them, set “webAccess” of "
                   "the provider.")
              .arg(entries.join(u", "))
        : Text::tr("Reachable only from %1: %2.").arg(networks.join(u", "), entries.join(u", "));
}

Impact exposureImpact(const Plan &plan, const ImpactBasis &basis)
{
    const Castle &castle = basis.castle;
    if (isDestroy(plan)) {
        return {Topic::Exposure,
            Level::None,
            Text::tr("No service stays reachable"),
            Text::tr("Castello does not change your DNS records or port forwarding.")};
    }
    const bool isNew = hasStep(plan, StepKind::Bootstrap);
    const bool pushes = hasStep(plan, StepKind::PushWorkloads);
    const bool isReopened = !isNew && changesWebAccess(plan, basis);
    QStringList added;
    if (isNew || isReopened) {
        added = basis.hostNames + entriesOf(castle);
        added.removeDuplicates();
    } else if (pushes && basis.deployed) {
        added = entriesOf(castle);
        added.removeIf([before = entriesOf(*basis.deployed)](
                           const QString &entry) { return before.contains(entry); });
    }
    QStringList sentences;
    if (!added.isEmpty()) {
        sentences << reachSentence(castle, added);
    }
    if (pushes && !isNew && !basis.deployed) {
        sentences << Text::tr("This computer has no record of the last deploy, so Castello cannot "
                              "tell which endpoints are new.");
    }
    const QStringList charts = isNew || isReopened
        ? castle.charts.keys()
        : chartsWith(plan, castle, {FileChange::Kind::Added, FileChange::Kind::Changed});
    if (!charts.isEmpty()) {
        sentences << Text::tr("Castello cannot tell what these Helm charts expose: %1.")
                         .arg(someOf(charts));
    }
    if (hasPublicApi(castle)) {
        sentences.prepend(
            Text::tr("To restrict access to these APIs, set “access” of the provider."));
        return {Topic::Exposure,
            Level::Danger,
            Text::tr("The Kubernetes and Talos APIs are open to the internet"),
            sentences.join(u' ')};
    }
    if (!added.isEmpty()) {
        return {Topic::Exposure,
            Level::Caution,
            isReopened ? Text::tr("Access to ports 80 and 443 changes")
                       : Text::tr("%n new endpoint(s)", nullptr, int(added.size())),
            sentences.join(u' ')};
    }
    if (!sentences.isEmpty()) {
        return {
            Topic::Exposure, Level::Unknown, Text::tr("Unknown", "impact"), sentences.join(u' ')};
    }
    return {Topic::Exposure,
        Level::None,
        Text::tr("No new host names"),
        castle.replica
            ? Text::tr("The Kubernetes API accepts only the addresses in “access”.")
            : Text::tr("The Kubernetes API is at %1.").arg(castle.cluster.endpoint.host())};
}

QString addedHardware(const Plan &plan, const Castle &castle)
{
    int cores = 0;
    Mebibytes memory {0};
    for (const Machine &machine : machinesOf(castle)) {
        const auto change = std::ranges::find(plan.machines, machine.id, &MachineChange::id);
        if (change != plan.machines.cend() && change->action == Action::Create) {
            cores += machine.cores;
            memory.count += machine.memory.count;
        }
    }
    return cores == 0 ? Text::tr("No machine is added.")
                      : Text::tr("The new machines use %1 vCPU and %2 of memory.")
                            .arg(cores)
                            .arg(memory.toString());
}

Impact costImpact(const Plan &plan, const ImpactBasis &basis)
{
    if (!basis.castle.replica) {
        return {Topic::Cost,
            Level::None,
            Text::tr("No cloud cost"),
            isDestroy(plan) ? Text::tr("The machines' CPU, memory and disk space become free.")
                            : addedHardware(plan, basis.castle)};
    }
    if (isDestroy(plan)) {
        return {Topic::Cost,
            Level::None,
            Text::tr("The cluster's cloud charges end"),
            Text::tr("Backups in a bucket stay, and are still charged.")};
    }
    const PortReport report = portingOf(basis.castle).report(basis.castle, basis.castle);
    const QString method = Text::tr("The whole cluster costs %1.").arg(report.cost);
    if (report.hasUnknownPrices) {
        return {Topic::Cost, Level::Unknown, Text::tr("Unknown", "impact"), method};
    }
    return {Topic::Cost,
        Level::Caution,
        Text::tr("About $%1 a month")
            .arg(QLocale().toString(report.dollarsPerHour * kHoursAMonth, 'f', 0)),
        method};
}

} // namespace

QString Impact::title() const
{
    return QStringList {
        Text::tr("Reboots"), Text::tr("Data loss"), Text::tr("Exposure"), Text::tr("Cost")}
        .at(int(topic));
}

QString Impact::toString() const
{
    return u"%1: %2. %3"_s.arg(title(), headline, detail);
}

QStringList rebootsOf(const Plan &plan)
{
    QStringList destroyed;
    QStringList names;
    for (const Step &step : plan.steps) {
        if (step.kind == StepKind::DestroyVm) {
            destroyed << step.subject;
        } else if (step.kind == StepKind::ShutDownVm || step.kind == StepKind::UpgradeTalos) {
            names << step.subject;
        }
    }
    names.removeIf([&destroyed](const QString &name) { return destroyed.contains(name); });
    return names;
}

QList<Impact> impactOf(const Plan &plan, const ImpactBasis &basis)
{
    return {rebootImpact(plan, basis.castle),
        dataImpact(plan, basis),
        exposureImpact(plan, basis),
        costImpact(plan, basis)};
}

QList<Impact> impactOfMove(const QList<Impact> &source, const QList<Impact> &target)
{
    constexpr int kOfSource = int(Topic::Exposure);
    QList<Impact> impacts = source.first(kOfSource) + target.sliced(kOfSource);
    if (impacts.first().level != Level::None) {
        impacts.first().detail = Text::tr("The applications are down while the cluster moves to "
                                          "another provider, until they start there.");
    }
    return impacts;
}

} // namespace castello
