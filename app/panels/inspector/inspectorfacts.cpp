// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/panels/inspector/inspectorfacts.h"

#include "app/panels/plan/planrows.h"
#include "model/base/text.h"
#include "model/castle/machine.h"
#include "model/edit/itempath.h"
#include "model/generate/talos/talospatch.h"
#include "model/providers/providerkind.h"
#include "model/versions/offers.h"

#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

QString talosText(const ObservedMachine &machine)
{
    switch (machine.stage) {
    case ObservedMachine::Stage::Unreachable:
        return Text::tr("unreachable");
    case ObservedMachine::Stage::Maintenance:
        return Text::tr("waiting for config");
    case ObservedMachine::Stage::Running:
        break;
    }
    return machine.isReady ? Text::tr("%1 · ready").arg(machine.talosVersion)
                           : Text::tr("%1 · not ready yet").arg(machine.talosVersion);
}

QString vmText(const ObservedVm &vm)
{
    return vm.isRunning ? Text::tr("%1 · running").arg(vm.id)
                        : Text::tr("%1 · switched off").arg(vm.id);
}

QString taskText(const ObservedTask &task)
{
    return Text::tr("%1, since %2", "what a provider is at, and a time")
        .arg(task.text,
            QLocale().toString(task.startedAt.toLocalTime().time(), QLocale::ShortFormat));
}

/// Nothing when the provider is at nothing there; without `vm` anything on the host.
QList<InspectorFact> taskFacts(const LiveState &live, const HostRef &host, const QString &vm = {})
{
    QStringList lines;
    for (const ObservedTask &task :
        live.world() ? live.world()->world.tasks : QList<ObservedTask>()) {
        if (task.host == host && (vm.isEmpty() || task.subject == vm)) {
            lines.append(taskText(task));
        }
    }
    return lines.isEmpty() ? QList<InspectorFact>()
                           : QList<InspectorFact> {{Text::tr("Provider task"), lines.join(u'\n')}};
}

/// Which settings of its config come from the castle's patches, and from which.
QList<InspectorFact> patchFacts(const Castle &castle, const Machine &machine)
{
    const Group *group = castle.findGroup(machine.groupKey);
    const std::array scopes {
        std::pair(Text::tr("Cluster patches"), castle.cluster.patches),
        std::pair(Text::tr("Group patches"), group ? group->patches : QList<TalosPatch>()),
        std::pair(Text::tr("Machine patches"),
            group ? group->overrides.value(machine.ordinal).patches : QList<TalosPatch>()),
    };
    QList<InspectorFact> facts;
    for (const auto &[title, patches] : scopes) {
        QList<YamlValue> documents;
        for (const TalosPatch &patch : patches) {
            documents += patch.documents;
        }
        if (const QStringList paths = patchedPaths(documents); !paths.isEmpty()) {
            facts.append({title, paths.join(u'\n'), true});
        }
    }
    return facts;
}

QList<InspectorFact> machineFacts(const Castle &castle, const LiveState &live, const QString &path)
{
    const QList<Machine> machines = machinesOf(castle);
    const auto it = std::ranges::find_if(
        machines, [&path](const Machine &machine) { return machinePath(machine) == path; });
    if (it == machines.cend()) {
        return {};
    }
    QList<InspectorFact> facts {
        {Text::tr("State"), toText(live.stateOf(it->id))},
        {Text::tr("Role"),
            it->role == MachineRole::ControlPlane ? Text::tr("Control plane") : Text::tr("Worker"),
            true},
    };
    for (const MachineInterface &card : it->interfaces) {
        facts.append({Text::tr("Address, %1").arg(card.network), card.address.toString()});
        facts.append({Text::tr("MAC, %1").arg(card.network), card.mac.toLower(), true});
    }
    const ObservedVm *vm = live.vmOf(it->id);
    if (vm && vm->address && kindAt(castle, it->host).platform.assignsAddresses) {
        facts.append({Text::tr("Public address"), vm->address->toString()});
    }
    facts.append({Text::tr("VM"),
        vm ? vmText(*vm)
            : live.isRunning() && live.stateOf(it->id) != ItemState::Planned
            ? Text::tr("the VM ID is shown when the run has ended")
            : it->preferredId.isEmpty()
            ? Text::tr("none yet")
            : Text::tr("no VM yet; it will get the %1 %2 if that is free")
                  .arg(kindAt(castle, it->host).words().id, it->preferredId)});
    if (vm) {
        facts += taskFacts(live, vm->host, vm->id);
    }
    if (live.world() && live.world()->world.machines.contains(it->id)) {
        facts.append({Text::tr("Talos"), talosText(live.world()->world.machines.value(it->id))});
    }
    QStringList differences;
    for (const AttributeChange &change :
        live.world() ? live.world()->drift.value(it->id) : QList<AttributeChange>()) {
        differences.append(toText(change));
    }
    if (!differences.isEmpty()) {
        facts.append({Text::tr("Drift"), differences.join(u'\n')});
    }
    facts += patchFacts(castle, *it);
    facts.append({Text::tr("ID"), it->id.toString(), true});
    return facts;
}

QString sizeText(Mebibytes size)
{
    return QLocale().formattedDataSize(size.count << 20, 1);
}

QList<InspectorFact> hostFacts(const Castle &castle, const LiveState &live, const HostRef &host)
{
    const QList<Machine> machines = machinesOf(castle);
    const auto count = std::ranges::count(machines, host, &Machine::host);
    QList<InspectorFact> facts {
        {Text::tr("Machines"), Text::tr("%n in this castle", "machines", int(count))}};
    if (live.world() && live.world()->world.hosts.contains(host)) {
        const HostCapacity capacity = live.world()->world.hosts.value(host);
        const QString of = Text::tr("%1 of %2 in use");
        facts.append({Text::tr("Cores"), of.arg(capacity.usedCores).arg(capacity.cores)});
        facts.append(
            {Text::tr("Memory"), of.arg(sizeText(capacity.usedMemory), sizeText(capacity.memory))});
        facts.append(
            {Text::tr("Disk"), of.arg(sizeText(capacity.usedDisk), sizeText(capacity.disk))});
    }
    return facts + taskFacts(live, host);
}

QList<InspectorFact> groupFacts(const Castle &castle, const QString &key)
{
    const Group *group = castle.findGroup(key);
    if (!group || group->id == group->key) {
        return {};
    }
    return {{Text::tr("ID"),
        Text::tr("%1, assigned before the group was renamed").arg(group->id),
        true}};
}

QList<InspectorFact> castleFacts(
    const Castle &castle, const LiveState &live, const QStringList &published)
{
    QList<InspectorFact> facts;
    if (live.world() && !live.world()->world.endpoint.isEmpty()) {
        facts.append({Text::tr("Load balancer"), live.world()->world.endpoint});
    }
    for (const VersionOffer &offer : versionOffers(castle, published)) {
        facts.append({offer.title, Text::tr("version %1 is available").arg(offer.offered)});
    }
    facts.append({Text::tr("ID"),
        castle.id ? castle.id->toString(QUuid::WithoutBraces)
                  : Text::tr("no ID yet; “Save as” assigns one"),
        true});
    return facts;
}

QList<InspectorFact> serviceFacts(const LiveState &live, const QString &item)
{
    const ItemState state = live.stateOfService(item);
    if (state == ItemState::Drawn) {
        return {};
    }
    QList<InspectorFact> facts {{Text::tr("State"), toText(state)}};
    if (const QStringList words = live.wordsOfService(item); !words.isEmpty()) {
        static const QRegularExpression longHash(
            u"(:[0-9a-f]{7})[0-9a-f]{33,}"_s); // which no line could hold
        facts.append({Text::tr("Flux state"), words.join(u'\n').replace(longHash, u"\\1"_s)});
    }
    return facts;
}

} // namespace

QList<InspectorFact> factsOf(
    const Castle &castle, const LiveState &live, const QString &path, const QStringList &published)
{
    switch (itemKindAt(path).value_or(ItemKind::Castle)) {
    case ItemKind::Machine:
        return machineFacts(live.lookedAt(castle), live, path);
    case ItemKind::Host:
        return hostFacts(live.lookedAt(castle), live, *hostAt(path));
    case ItemKind::Group:
        return groupFacts(castle, path.section(u'.', 1));
    case ItemKind::Castle:
        return castleFacts(castle, live, published);
    default:
        return serviceFacts(live, path);
    }
}

} // namespace castello
