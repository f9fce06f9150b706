// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/workspace/pendingedits.h"

#include "model/base/text.h"
#include "model/castle/machine.h"
#include "model/edit/castlewriter.h"
#include "model/edit/itempath.h"
#include "model/edit/rename.h"
#include "model/providers/porting.h"
#include "model/yaml/yamlpath.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

using Edits = QMap<QString, PendingEdit>;
using Settings = QMap<QStringList, QString>; ///< YAML by path

/// Without groups and providers, whose settings are compared by machine.
QMap<QString, Settings> settingsByItem(const Castle &castle)
{
    static const QStringList sections {u"versions"_s,
        u"cluster"_s,
        u"networks"_s,
        u"components"_s,
        u"apps"_s,
        u"charts"_s,
        u"gitops"_s};
    QMap<QString, Settings> items;
    for (const Leaf &leaf : leavesOf(castle)) {
        if (leaf.path.size() > 1 && sections.contains(leaf.path.first())) {
            const QString component = itemOf(u"components."_s + leaf.path.last());
            const bool isItsVersion = leaf.path.first() == u"versions" && !component.isEmpty();
            items[isItsVersion ? component : itemOf(joinYamlPath(leaf.path))].insert(
                leaf.path, leaf.yaml);
        }
    }
    return items;
}

QString changeText(const Settings &before, const Settings &after)
{
    constexpr qsizetype kShort = 12;
    QList<QStringList> paths = after.keys();
    paths.removeIf(
        [&](const QStringList &path) { return before.value(path) == after.value(path); });
    const QStringList path = paths.value(0);
    const bool isSimple = paths.size() == 1 && before.keys() == after.keys()
        && before[path].size() <= kShort && after[path].size() <= kShort;
    return isSimple ? u"%1 %2 → %3"_s.arg(path.last(), before[path], after[path]) : QString();
}

QString shortNameOf(const QString &path)
{
    return path.isEmpty() ? Text::tr("cluster") : itemName(path);
}

void addItemEdits(const Castle &before, const Castle &after, Edits &edits)
{
    QMap<QString, Settings> old = settingsByItem(before);
    for (const auto &[path, settings] : settingsByItem(after).asKeyValueRange()) {
        const Settings was = old.take(path);
        if (was != settings) {
            edits[path] = {was.isEmpty() ? ItemState::Planned : ItemState::Changing,
                shortNameOf(path),
                changeText(was, settings)};
        }
    }
    for (const QString &path : old.keys()) {
        edits[path] = {ItemState::Leaving, shortNameOf(path)};
    }
}

/// Apart from a migration. A deploy does not rename a machine.
bool needsChange(const Castle &before, Machine was, const Castle &after, const Machine &machine)
{
    const Group *oldGroup = before.findGroup(was.groupKey);
    const Group *group = after.findGroup(machine.groupKey);
    was.host = machine.host;
    was.name = machine.name;
    was.groupKey = machine.groupKey;
    was.preferredId = machine.preferredId;
    return was != machine || oldGroup->labels != group->labels || oldGroup->taints != group->taints
        || oldGroup->extensions != group->extensions || oldGroup->kernelArgs != group->kernelArgs
        || oldGroup->kernelModules != group->kernelModules;
}

void addMachineEdits(const Castle &before, const Castle &after, const LiveState &live, Edits &edits)
{
    QMap<MachineId, Machine> old;
    for (const Machine &machine : before == after ? QList<Machine>() : machinesOf(before)) {
        old.insert(machine.id, machine);
    }
    const auto isOther = [](const QString &running, const QString &wanted) {
        return !running.isEmpty() && running != wanted;
    };
    const QList<MachineId> migrations = live.migrations(after);
    QList<MachineId> unwanted = live.world()->ownership.ours.keys();
    for (const Machine &machine : machinesOf(after)) {
        const ObservedMachine seen = live.world()->world.machines.value(machine.id);
        if (!unwanted.removeOne(machine.id)) {
            // Health may recover from an outage before the VMs are read again.
            const bool mayBeHidden = std::ranges::any_of(
                live.world()->world.vms, [&machine](const ObservedVm &vm) {
                    return !vm.trouble.isEmpty()
                        && (vm.name.isEmpty() ? vm.host == machine.host : vm.name == machine.name);
                });
            if (!mayBeHidden && !live.troubleOf(machinePath(machine))) {
                edits[machinePath(machine)] = {ItemState::Planned, machine.name};
            }
        } else if (migrations.contains(machine.id)) {
            edits[machinePath(machine)] = {ItemState::Changing,
                machine.name,
                u"%1 → %2"_s.arg(live.vmOf(machine.id)->host.host, machine.host.host)};
        } else if (isOther(seen.talosVersion, after.versions.talos)
            || isOther(seen.kubernetesVersion, after.versions.kubernetes)
            || (old.contains(machine.id)
                && needsChange(before, old.value(machine.id), after, machine))) {
            edits[machinePath(machine)] = {ItemState::Changing, machine.name};
        }
    }
    for (const MachineId &id : std::as_const(unwanted)) {
        edits[id.toString()] = {ItemState::Leaving, live.vmOf(id)->name};
    }
}

} // namespace

QMap<QString, PendingEdit> pendingEdits(const Castle &castle, const LiveState &live)
{
    if (!live.deployed() || live.isRunning()) {
        return {};
    }
    const Castle &before = live.deployed()->castle;
    const Castle after = castleAt(castle, live.cloud());
    Edits edits;
    for (const QString &path : live.deployed()->unpushedItems) {
        edits[path]
            = {live.wordsOfService(path).isEmpty() ? ItemState::Planned : ItemState::Changing,
                shortNameOf(path)};
    }
    if (before != after) {
        addItemEdits(before, after, edits);
    }
    addMachineEdits(before, after, live, edits);
    return edits;
}

QString summaryOf(const QMap<QString, PendingEdit> &edits)
{
    constexpr qsizetype kMostNames = 3;
    QList<PendingEdit> all;
    QList<PendingEdit> machines; // an upgrade changes all of them
    for (const auto &[path, edit] : edits.asKeyValueRange()) {
        const bool isPlainMachine = itemKindAt(path) == ItemKind::Machine
            && edit.state == ItemState::Changing && edit.change.isEmpty();
        (isPlainMachine ? machines : all).append(edit);
    }
    if (machines.size() > 1) {
        machines
            = {{ItemState::Changing, Text::tr("%Ln machine(s)", nullptr, int(machines.size()))}};
    }
    all += machines;
    QStringList parts;
    for (const PendingEdit &edit : all.mid(0, kMostNames)) {
        const QChar sign = edit.state == ItemState::Planned ? u'+'
            : edit.state == ItemState::Leaving              ? u'−'
                                                            : u'~';
        parts.append(u"%1 %2 %3"_s.arg(sign, edit.name, edit.change).trimmed());
    }
    if (all.size() > kMostNames) {
        parts.append(Text::tr("and %n more", nullptr, int(all.size() - kMostNames)));
    }
    return parts.join(u"   ");
}

} // namespace castello
