// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/content/machineitems.h"

#include "model/base/text.h"
#include "model/generate/storagemachines.h"
#include "model/generate/talos/schematic.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"
#include "qml/diagram/content/hostcapacity.h"

#include <QSet>

#include <algorithm>
#include <numeric>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QString hardwareText(int cores, Mebibytes memory)
{
    return Text::tr("%1 vCPU, %2").arg(cores).arg(sizeText(memory));
}

QString extensionsText(const Castle &castle, const Group &group)
{
    QStringList names = group.extensions + castle.cluster.extensions;
    names.removeDuplicates();
    return names.join(u", ").remove(u"siderolabs/"_s);
}

/// One line for each thing that a plain machine does not have.
QStringList equipmentOf(const Castle &castle, const Machine &machine)
{
    QStringList lines;
    const auto add = [&lines](const QString &form, const QString &names) {
        if (!names.isEmpty()) {
            lines.append(form.arg(names));
        }
    };
    add(u"PCI: %1"_s, machine.pciDevices.join(u", "));
    add(u"USB: %1"_s, machine.usbDevices.join(u", "));
    for (const auto &[name, options] : machine.diskOptions.asKeyValueRange()) {
        const QString disk = (options.format == DiskFormat::None ? Text::tr("Raw disk %1, %2")
                                                                 : Text::tr("Disk %1, %2"))
                                 .arg(name, sizeText(machine.dataDisks.value(name)));
        lines.append(options.storage.isEmpty() ? disk : u"%1 (%2)"_s.arg(disk, options.storage));
    }
    if (const Group *group = castle.findGroup(machine.groupKey);
        group != nullptr && hasCustomImage(castle, group->key)) {
        add(Text::tr("Extensions: %1"), extensionsText(castle, *group));
        add(Text::tr("Kernel arguments: %1"),
            (castle.cluster.kernelArgs + group->kernelArgs).join(u' '));
    }
    if (machine.hasSecureBoot) {
        lines.append(u"Secure Boot, TPM"_s);
    }
    return lines;
}

/// The machines of the castle, and the VMs that it no longer has.
QList<DrawnMachine> collectMachines(Castle castle, const LiveState &live)
{
    for (Group &group : castle.groups) {
        if (group.hosts.isEmpty()) {
            group.hosts.append(HostRef {}); // else the group would have no machines at all
        }
    }
    QList<DrawnMachine> machines;
    auto vms = live.world() ? live.world()->ownership.ours : QMap<MachineId, ObservedVm>();
    const QList<MachineId> migrations = live.migrations(castle);
    for (const Machine &machine : machinesOf(castle)) {
        const ObservedVm *vm = live.vmOf(machine.id);
        machines.append(
            {machine, vm != nullptr && !migrations.contains(machine.id) ? vm->host : machine.host});
        vms.remove(machine.id);
    }
    for (const auto &[id, vm] : vms.asKeyValueRange()) {
        Machine machine;
        machine.id = id;
        machine.name = vm.name;
        machine.ordinal = 0;
        machine.groupKey = vm.name.contains(u'-') ? vm.name.section(u'-', 0, -2) : vm.name;
        machine.host = vm.host;
        machine.preferredId = vm.id;
        machine.cores = vm.cores;
        machine.memory = vm.memory;
        machines.append({machine, vm.host});
    }
    return machines;
}

class MachineItems
{
public:
    MachineItems(const SceneInput &input, const Castle &there, Scene &scene)
        : m_input(input)
        , m_there(there)
        , m_scene(scene)
        , m_machines(collectMachines(there, input.live))
    { }

    QList<DrawnMachine> add()
    {
        addHosts();
        QList<Group> groups = m_there.groups;
        std::ranges::stable_sort(groups, {}, &Group::role);
        QStringList rows;
        std::ranges::transform(groups, std::back_inserter(rows), &Group::key);
        for (const DrawnMachine &drawn : std::as_const(m_machines)) {
            if (drawn.machine.ordinal == 0 && !rows.contains(drawn.machine.groupKey)) {
                rows.append(drawn.machine.groupKey);
            }
        }
        m_scene.items.reserve(
            m_scene.items.size() + rows.size() + m_machines.size() + m_there.networks.size() + 8);
        for (int row = 0; row < rows.size(); ++row) {
            addRow(rows.at(row), row);
        }
        return m_machines;
    }

private:
    void addHosts()
    {
        m_hosts = m_there.hosts();
        for (const DrawnMachine &drawn : std::as_const(m_machines)) {
            if (!m_hosts.contains(drawn.host)) {
                m_hosts.append(drawn.host);
            }
        }
        std::ranges::sort(
            m_hosts, {}, [](const HostRef &it) { return std::pair(it == HostRef(), it); });
        m_firstHost = m_scene.items.size();
        for (int column = 0; column < m_hosts.size(); ++column) {
            CanvasItem item = m_hosts.at(column) == HostRef()
                ? unplaced()
                : hostItem(m_hosts.at(column), column);
            item.shape = CanvasLook::Shape::Host;
            item.cell.column = column;
            m_scene.items.append(item);
        }
    }

    static CanvasItem unplaced()
    {
        CanvasItem item;
        item.key = kUnplacedKey;
        item.icon = u"unplaced"_s;
        item.title = Text::tr("Not placed");
        item.detail = Text::tr("Drag these onto a host");
        return item;
    }

    [[nodiscard]] CanvasItem hostItem(const HostRef &host, int column) const
    {
        const ProviderKind &kind = kindAt(m_there, host);
        const LiveState &live = m_input.live;
        CanvasItem item;
        item.key = item.path = hostPath(host);
        item.kind = ItemKind::Host;
        item.hue = CanvasLook::Hue::Orange;
        item.icon = kind.porting ? u"zone"_s : u"host"_s;
        item.kindName = Text::tr("Host");
        item.title = kind.hostTitle
            ? kind.hostTitle(m_there.providers.value(host.provider), host.host)
            : m_input.unlessHidden(host.host, Text::tr("Host %1").arg(column + 1));
        item.lines = {kind.words().host};
        if (live.world() && live.world()->world.hosts.contains(host)) {
            item.state = live.world()->world.hosts.value(host).isOnline ? ItemState::Running
                                                                        : ItemState::Stopped;
        }
        item.state = live.troubleOf(item.path).value_or(item.state);

        QList<const Machine *> machines;
        Hardware sum;
        for (const DrawnMachine &drawn : m_machines) {
            if (drawn.host == host) {
                machines.append(&drawn.machine);
                sum.cores += drawn.machine.cores;
                sum.memory.count += drawn.machine.memory.count;
            }
        }
        item.detail = machines.isEmpty()
            ? Text::tr("No machines")
            : Text::tr("VMs: %1").arg(hardwareText(sum.cores, sum.memory));
        if (!kind.porting) {
            item.capacity = capacityOf(m_there, live, host, machines);
        } else if (const QString subnet = kind.porting->topology(m_there).subnets.value(host.host);
            !subnet.isEmpty()) {
            item.detail = m_input.unlessHidden(Text::tr("subnet %1").arg(subnet), item.detail);
        }
        return item;
    }

    void describeQuorum(CanvasItem &row) const
    {
        QMap<HostRef, int> members;
        for (const DrawnMachine &drawn : m_machines) {
            if (drawn.machine.ordinal > 0 && drawn.machine.role == MachineRole::ControlPlane) {
                ++members[drawn.host];
            }
        }
        if (members.isEmpty() || members.contains({})) {
            return;
        }
        const int failures = survivableFailures(members.values());
        row.footerTone = failures > 0 ? CanvasLook::Tone::Ok : CanvasLook::Tone::Neutral;
        if (m_there.replica) {
            row.footer = failures > 0 ? Text::tr("can lose %n zone(s)", nullptr, failures)
                                      : Text::tr("no zone redundancy");
        } else {
            row.footer = failures > 0 ? Text::tr("can lose %n host(s)", nullptr, failures)
                                      : Text::tr("no host redundancy");
        }
    }

    /// Replaces the footer, because “can lose 1 host” is untrue while that host is down.
    void describeFailures(CanvasItem &row, const QString &group) const
    {
        if (m_input.live.snapshot().troubles.isEmpty()) {
            return;
        }
        int all = 0;
        int failed = 0;
        for (const DrawnMachine &drawn : m_machines) {
            if (drawn.machine.groupKey == group && drawn.machine.ordinal > 0) {
                ++all;
                failed += m_input.live.troubleOf(machinePath(drawn.machine)) == ItemState::Failed;
            }
        }
        if (failed > 0) {
            row.remark = Text::tr("%1 of %2 failed", "machines of a group").arg(failed).arg(all);
            row.remarkTone = 2 * failed < all ? CanvasLook::Tone::Warning : CanvasLook::Tone::Error;
            row.lines.append(row.remark);
        }
    }

    void addRow(const QString &key, int index)
    {
        const Group *group = m_there.findGroup(key);
        const bool isControlPlane = group != nullptr && group->role == MachineRole::ControlPlane;
        CanvasItem row;
        row.key = row.path = groupPath(key);
        row.kind = ItemKind::Group;
        row.shape = CanvasLook::Shape::Row;
        row.hue = isControlPlane ? CanvasLook::Hue::Blue : CanvasLook::Hue::Slate;
        row.icon = isControlPlane ? u"controlplane"_s : u"worker"_s;
        row.kindName = Text::tr("Group");
        row.title = key;
        row.cell.row = index;
        row.detail = group != nullptr ? hardwareText(group->cores, group->memory)
                                      : Text::tr("no longer in the castle");
        if (group != nullptr) {
            row.count = machineCount(*group);
        }
        if (isControlPlane) {
            describeQuorum(row);
        } else if (group != nullptr) {
            row.footer = extensionsText(m_there, *group);
        }
        describeFailures(row, key);
        m_scene.items.append(row);

        CanvasItem card; // copies of it share the texts that stay the same
        card.kind = ItemKind::Machine;
        card.shape = CanvasLook::Shape::Machine;
        card.hue = row.hue;
        card.icon = row.icon;
        card.kindName = isControlPlane ? Text::tr("Control plane") : Text::tr("Worker");
        card.cell.row = index;
        const Machine *previous = nullptr;
        for (DrawnMachine &drawn : m_machines) {
            if (drawn.machine.groupKey == key) {
                describeShared(card, drawn, previous);
                previous = &drawn.machine;
                drawn.item = m_scene.items.size();
                m_scene.items.append(machineItem(card, drawn));
            }
        }
    }

    /// Thousands of machines can have the same texts, so these are made only when they differ.
    void describeShared(CanvasItem &card, const DrawnMachine &drawn, const Machine *previous)
    {
        const Machine &machine = drawn.machine;
        const int column = int(m_hosts.indexOf(drawn.host));
        if (previous != nullptr && machine.ordinal > 0 && column == card.cell.column
            && previous->cores == machine.cores && previous->memory == machine.memory
            && previous->pciDevices == machine.pciDevices
            && previous->usbDevices == machine.usbDevices) {
            return;
        }
        card.cell.column = column;
        card.container = m_scene.items.at(m_firstHost + column).key;
        card.whereabouts = {drawn.host == HostRef() ? Text::tr("on no host")
                                                    : Text::tr("on host %1").arg(drawn.host.host)};
        QStringList networks;
        std::ranges::transform(
            machine.interfaces, std::back_inserter(networks), &MachineInterface::network);
        if (!networks.isEmpty()) {
            card.whereabouts.append(Text::tr("connected to %1").arg(networks.join(u", "_s)));
        }
        card.lines = {hardwareText(machine.cores, machine.memory)};
        const bool hasDisk
            = m_there.components.longhorn && machine.dataDisks.contains(kLonghornVolume);
        card.footer = hasDisk ? sizeText(machine.dataDisks.value(kLonghornVolume)) : QString();
        if (hasDisk) {
            card.lines.append(Text::tr("Longhorn disk") + u' ' + card.footer);
        }
        card.lines += equipmentOf(m_there, machine);
        card.icon = !machine.pciDevices.isEmpty()       ? u"gpu"_s
            : machine.role == MachineRole::ControlPlane ? u"controlplane"_s
                                                        : u"worker"_s;
    }

    [[nodiscard]] CanvasItem machineItem(CanvasItem item, const DrawnMachine &drawn)
    {
        const Machine &machine = drawn.machine;
        item.state = m_input.live.stateOf(machine.id);
        if (machine.ordinal == 0) {
            item.path = machinePath(machine.groupKey, machine.name);
            // Its successor may have the same name.
            item.key = m_scene.find(item.path) != nullptr ? item.path + u'@' + machine.id.toString()
                                                          : item.path;
            item.title = machine.name;
            item.detail = Text::tr("VM %1").arg(machine.preferredId);
            item.lines.prepend(item.detail);
            const bool isInRun = item.state == ItemState::Working || item.state == ItemState::Failed
                || item.state == ItemState::Gone;
            item.state = isInRun ? item.state : ItemState::Leaving;
            return item;
        }
        item.key = item.path = machinePath(machine);
        item.title
            = m_input.hidesAddresses ? machineKey(machine.groupKey, machine.ordinal) : machine.name;
        if (const auto sizeName = kindAt(m_there, machine.host).sizeName) {
            item.detail = sizeName(m_there, machine);
        } else if (machine.interfaces.isEmpty()) {
            item.detail = Text::tr("no network");
        } else {
            item.detail
                = m_input.hidesAddresses ? item.lines.first() : machine.address().toString();
        }
        item.lines.prepend(item.detail);
        if (const auto &percents = m_input.live.snapshot().diskPercents;
            percents.contains(item.path) && item.state != ItemState::Failed) {
            item.diskPercent = percents.value(item.path);
            item.lines.append(Text::tr("Longhorn disk: %L1 % used").arg(*item.diskPercent));
        }
        if (drawn.host != machine.host) {
            item.detail = Text::tr("belongs on %1").arg(machine.host.host);
            item.problem = CanvasLook::Problem::Warning;
            item.problemText = Text::tr("%1 runs on %2, but the castle places it on %3. Use "
                                        "“Migrate a machine” to move it there.")
                                   .arg(machine.name, drawn.host.host, machine.host.host);
        } else if (const ObservedVm *vm = m_input.live.vmOf(machine.id);
            vm != nullptr && vm->host != machine.host && !m_input.hidesAddresses) {
            item.detail = Text::tr("moves from %1").arg(vm->host.host);
        }
        return item;
    }

    const SceneInput &m_input;
    const Castle &m_there;
    Scene &m_scene;
    QList<DrawnMachine> m_machines;
    QList<HostRef> m_hosts; ///< by column
    qsizetype m_firstHost = 0; ///< index in the scene
};

} // namespace

QList<DrawnMachine> addMachines(const SceneInput &input, const Castle &there, Scene &scene)
{
    return MachineItems(input, there, scene).add();
}

int survivableFailures(QList<int> membersByHost)
{
    std::ranges::sort(membersByHost, std::greater());
    const int all = std::accumulate(membersByHost.cbegin(), membersByHost.cend(), 0);
    int left = all;
    int failures = 0;
    for (const int members : std::as_const(membersByHost)) {
        left -= members;
        failures += 2 * left > all ? 1 : 0;
    }
    return failures;
}

QString sizeText(Mebibytes size)
{
    QString text = size.toString();
    return text.insert(text.size() - 3, u' ');
}

} // namespace castello
