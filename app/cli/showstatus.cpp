// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/showstatus.h"

#include "backends/engine/core/castleage.h"
#include "backends/engine/core/deploymentrecord.h"
#include "backends/engine/core/lease.h"
#include "backends/engine/core/site.h"
#include "backends/engine/upkeep/publishedversions.h"
#include "model/base/text.h"
#include "model/plan/planjson.h"
#include "model/versions/offers.h"

#include <QJsonArray>
#include <QLocale>

#include <algorithm>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

/// One machine as it is told.
struct Row
{
    QString name;
    QString address;
    std::optional<ObservedVm> vm;
    ObservedMachine machine;
    bool isWanted = true;
    bool isKubernetesDown = false; ///< the cluster exists, and its API does not respond
};

QList<Row> rowsOf(const Cluster &cluster, const Ownership &ownership)
{
    const ObservedWorld &world = cluster.world;
    QList<Row> rows;
    QMap<MachineId, ObservedVm> ours = ownership.ours;
    ours.insert(ownership.unfinished);
    for (const Machine &machine : cluster.machines) {
        const auto address
            = machine.interfaces.isEmpty() ? cluster.addressOf(machine.id) : machine.address();
        Row row {machine.name,
            address ? address->toString() : QString(),
            {},
            world.machines.value(machine.id),
            true};
        if (ours.contains(machine.id)) {
            row.vm = ours.take(machine.id);
        } else if (const auto hidden = std::ranges::find_if(world.vms,
                       [&machine](const ObservedVm &vm) {
                           return (vm.name == machine.name || vm.likelyName == machine.name)
                               && !vm.trouble.isEmpty();
                       });
            hidden != world.vms.cend()) {
            row.vm = *hidden; // its host does not answer
        }
        rows.append(row);
    }
    for (auto it = ours.cbegin(); it != ours.cend(); ++it) {
        rows.append({it->name,
            it->address ? it->address->toString() : QString(),
            *it,
            world.machines.value(it.key()),
            false});
    }
    for (Row &row : rows) {
        row.isKubernetesDown = world.isBootstrapped && !world.isKubernetesReachable;
    }
    return rows;
}

enum class State { NotCreated, Stopped, Silent, Maintenance, Running, Joining, NotReady, Ready };

State stateOf(const Row &row)
{
    if (!row.vm) {
        return State::NotCreated;
    }
    if (!row.vm->isRunning && row.vm->trouble.isEmpty()) {
        return State::Stopped;
    }
    switch (row.machine.stage) {
    case ObservedMachine::Stage::Unreachable:
        return State::Silent;
    case ObservedMachine::Stage::Maintenance:
        return State::Maintenance;
    case ObservedMachine::Stage::Running:
        break;
    }
    if (row.machine.isReady) {
        return State::Ready;
    }
    if (row.isKubernetesDown) {
        return State::Running;
    }
    return row.machine.isKubernetesNode ? State::NotReady : State::Joining;
}

/// For a person, and for --json, where it is the same in every language.
struct StateWords
{
    QString shown;
    QString name;
};

StateWords wordsOf(State state)
{
    switch (state) {
    case State::NotCreated:
        return {Text::tr("not created"), u"not-created"_s};
    case State::Stopped:
        return {Text::tr("stopped"), u"stopped"_s};
    case State::Silent:
        return {Text::tr("no response"), u"silent"_s};
    case State::Maintenance:
        return {Text::tr("waiting for config"), u"maintenance"_s};
    case State::Running:
        return {Text::tr("running, API is down"), u"running"_s};
    case State::Joining:
        return {Text::tr("joining"), u"joining"_s};
    case State::NotReady:
        return {Text::tr("not Ready"), u"not-ready"_s};
    case State::Ready:
        break;
    }
    return {Text::tr("Ready"), u"ready"_s};
}

QString lineOf(const Row &row)
{
    QStringList remarks;
    if (row.machine.isEtcdMember) {
        remarks.append(Text::tr("etcd"));
    }
    if (!row.isWanted) {
        remarks.append(Text::tr("not in the castle"));
    }
    return u"%1 %2 %3 %4 %5"_s.arg(row.name, -16)
        .arg(row.address, -16)
        .arg(row.vm ? u"%1 %2"_s.arg(row.vm->host.toString(), row.vm->id) : QString(), -16)
        .arg(wordsOf(stateOf(row)).shown, -22)
        .arg(remarks.join(u", "_s))
        .trimmed();
}

QJsonObject toJson(const Row &row)
{
    QJsonObject object {{u"name"_s, row.name},
        {u"address"_s, row.address},
        {u"wanted"_s, row.isWanted},
        {u"exists"_s, row.vm.has_value()},
        {u"ready"_s, row.machine.isReady},
        {u"etcd"_s, row.machine.isEtcdMember},
        {u"talos"_s, row.machine.talosVersion},
        {u"state"_s, wordsOf(stateOf(row)).name}};
    if (row.vm) {
        object[u"host"_s] = row.vm->host.toString();
        object[u"vmid"_s] = idToJson(row.vm->id);
        object[u"running"_s] = row.vm->isRunning;
    }
    return object;
}

QJsonArray showPublishing(const Console &console, const QList<Publishing> &publishing)
{
    QJsonArray shown;
    for (const Publishing &it : publishing) {
        console.print(
            u"  %1 %2"_s.arg(Text::tr("Image: %1").arg(it.app), -33).arg(it.health.caption));
        if (const Diagnosis &diagnosis = it.health.diagnosis; !diagnosis.cause.isEmpty()) {
            console.print(u"    "_s + diagnosis.remedy.after(diagnosis.cause));
        }
        shown.append(QJsonObject {{u"app"_s, it.app},
            {u"running"_s, it.running},
            {u"newest"_s, it.newest},
            {u"placeholder"_s, it.isPlaceholder},
            {u"state"_s, stableName(it.health.state)},
            {u"reason"_s, it.health.reason}});
    }
    return shown;
}

} // namespace

QJsonArray showFluxParts(const Console &console, const QList<ObservedKustomization> &parts)
{
    QJsonArray shown;
    for (const ObservedKustomization &part : parts) {
        const bool isPlain = part.isReady && !part.isSuspended;
        console.print(u"  %1 %2"_s.arg(Text::tr("Flux: %1").arg(part.name), -33)
                .arg(isPlain ? Text::tr("ready", "a part that Flux brings about") : part.message));
        shown.append(QJsonObject {{u"name"_s, part.name},
            {u"ready"_s, part.isReady},
            {u"suspended"_s, part.isSuspended},
            {u"message"_s, part.message}});
    }
    return shown;
}

void showStatus(const Console &console,
    const Cluster &cluster,
    const Target &target,
    const QList<Publishing> &publishing)
{
    const Site &site = *cluster.site;
    const ObservedWorld &world = cluster.world;
    const Ownership &ownership = cluster.ownership;
    QJsonArray machines;
    int ready = 0;
    const QList<Row> rows = rowsOf(cluster, ownership);
    for (const Row &row : rows) {
        ready += row.isWanted && row.machine.isReady ? 1 : 0;
        machines.append(toJson(row));
    }
    console.print(Text::tr("%1 on %2: %3 of %4 machines Ready")
            .arg(site.castle.name,
                target.isLab() ? Text::tr("the lab (simulated)")
                               : site.castle.providers.keys().join(u", "_s))
            .arg(ready)
            .arg(cluster.machines.size()));
    for (const Row &row : rows) {
        console.print(u"  "_s + lineOf(row));
    }
    const QJsonArray flux = showFluxParts(
        console, world.gitOps ? world.gitOps->kustomizations : QList<ObservedKustomization>());
    const QJsonArray images = showPublishing(console, publishing);
    const QStringList missing = world.gitOps ? world.gitOps->missing : QStringList();
    if (!missing.isEmpty()) {
        console.print(
            Text::tr("  objects that are missing, because Flux does not apply them: %1. Deploy "
                     "again, or restore the files that were removed from the workloads repository")
                .arg(missing.join(u", ")));
    }
    if (const auto other = othersLease(cluster, world.vms)) {
        console.print(u"  "_s + describe(*other));
    }
    const auto end = endOfLife(site, ownership);
    if (end) {
        console.print(Text::tr("  the cluster's lifetime (metadata.lifetime) ends on %1")
                .arg(QLocale().toString(end->toLocalTime(), QLocale::ShortFormat)));
    }
    QJsonObject available;
    for (const VersionOffer &offer :
        versionOffers(site.castle, publishedVersions(site.stateFolder))) {
        console.print(Text::tr("  upgrade available: %1 %2 (versions.%3 is %4)")
                .arg(offer.title, offer.offered, offer.key, offer.locked));
        available[offer.key] = offer.offered;
    }
    QJsonArray disputed;
    for (const DisputedVm &vm : ownership.disputed) {
        const QString reason = adoptionRemedy(vm, site.scope).after(vm.reason);
        console.print(Text::tr("  left unchanged: VM %1 (%2) on %3: %4")
                .arg(vm.vm.id, vm.vm.name, vm.vm.host.toString(), reason));
        disputed.append(QJsonObject {{u"vmid"_s, idToJson(vm.vm.id)}, {u"reason"_s, reason}});
    }
    if (world.location) {
        console.print(u"  "_s + toText(*world.location));
    }
    const QList<OtherDeployment> elsewhere = otherDeployments(site);
    for (const OtherDeployment &other : elsewhere) {
        console.print(other.toText());
    }
    console.printJson({{u"castle"_s, site.castle.name},
        {u"lab"_s, target.isLab()},
        {u"livesUntil"_s, end ? end->toString(Qt::ISODate) : QJsonValue()},
        {u"machines"_s, machines},
        {u"flux"_s, flux},
        {u"publishing"_s, images},
        {u"missing"_s, QJsonArray::fromStringList(missing)},
        {u"available"_s, available},
        {u"elsewhere"_s, castello::toJson(elsewhere)},
        {u"disputed"_s, disputed}});
}

} // namespace castello::cli
