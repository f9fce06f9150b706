// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/foreignaddresses.h"
#include "model/edit/alterations.h"
#include "model/edit/freeplaces.h"
#include "model/import/assembly/assembly.h"
#include "model/providers/proxmox/freevmids.h"

#include <QRegularExpression>
#include <QUrl>

#include <algorithm>
#include <numeric>
#include <set>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Ordinal → place among the machines.
using Places = QMap<int, qsizetype>;

constexpr int kLongestGap = 8; ///< of absent machines in a group

/// `worker` of `worker-3` and of `worker-03`; empty for a name without a number.
QString stemOfName(const QString &name)
{
    static const QRegularExpression numbered(uR"(\A(.+)-\d+\z)"_s);
    return numbered.match(name).captured(1);
}

/// Sizes that a VM has, named after the volumes that ask for them, or in order.
QMap<QString, Mebibytes> dataDisksOf(const FoundMachine &machine, bool hasLonghorn)
{
    QMap<QString, Mebibytes> disks = machine.volumes;
    disks.removeIf([](auto volume) { return volume->count == 0 || volume.key().isEmpty(); });
    QList<Mebibytes> sizes = machine.dataDisks;
    for (const Mebibytes size : std::as_const(disks)) {
        sizes.removeOne(size);
    }
    QStringList names = machine.volumes.keys();
    if (hasLonghorn && names.isEmpty()) {
        names.append(kLonghornDisk);
    }
    names.removeIf(
        [&disks](const QString &name) { return name.isEmpty() || disks.contains(name); });
    for (const Mebibytes size : std::as_const(sizes)) {
        disks.insert(names.isEmpty() ? freeName(u"data"_s, disks.keys()) : names.takeFirst(), size);
    }
    return disks;
}

class GroupMaker
{
public:
    explicit GroupMaker(Assembly &assembly)
        : m_assembly(assembly)
        , m_castle(assembly.castle)
        , m_machines(assembly.machines)
    {
        const auto take = [this](const auto &address) {
            if (address) {
                m_taken.insert(*address);
            }
        };
        QSet<QString> names;
        for (FoundMachine &machine : m_machines) {
            take(machine.address);
            machine.name = dnsLabelOf(machine.name.section(u'.', 0, 0));
            machine.name = names.contains(machine.name) ? QString() : machine.name;
            names.insert(machine.name);
            m_disks.append(
                dataDisksOf(machine, !assembly.found.told(Fact::Longhorn).text.isEmpty()));
        }
        for (const Network &network : std::as_const(m_castle.networks)) {
            take(network.gateway);
        }
        for (const ForeignAddress &foreign : foreignAddresses(m_castle)) {
            m_taken.insert(foreign.address);
        }
        take(IpAddress::parse(assembly.found.told(Fact::Vip).text));
        take(IpAddress::parse(QUrl(assembly.found.told(Fact::Endpoint).text).host()));
    }

    void make()
    {
        QList<Places> groups = gather();
        for (const Places &places : std::as_const(groups)) {
            for (int ordinal = 1; at(places.first()).address && ordinal < places.lastKey();
                ++ordinal) {
                m_taken.insert(at(places.first()).address->advanced(quint64(ordinal)));
            }
        }
        QStringList keys;
        for (Places &places : groups) {
            keys.append(
                keys.contains(stemOfName(at(places.first()).name)) ? QString() : renumber(places));
        }
        QList<qsizetype> order(groups.size());
        std::iota(order.begin(), order.end(), 0);
        QSet<QString> taken(keys.begin(), keys.end());
        for (const FoundMachine &machine : std::as_const(m_machines)) {
            taken.insert(machine.name.section(u'-', 0, -2) + u'-');
        }
        for (const qsizetype i : std::as_const(order)) {
            const QString base = at(groups.at(i).first()).bestRole() == MachineRole::ControlPlane
                ? u"controlplane"_s
                : u"worker"_s;
            for (int number = 1; keys.at(i).isEmpty(); ++number) {
                const QString key = number == 1 ? base : base + QString::number(number);
                keys[i]
                    = taken.contains(key) || mayClash(key, groups.at(i), taken) ? QString() : key;
            }
            taken.insert(keys.at(i));
        }
        // Who has VMIDs keeps them, whoever has none takes others.
        std::ranges::stable_partition(
            order, [&](qsizetype i) { return at(groups.at(i).first()).vmid > 0; });
        for (const qsizetype i : std::as_const(order)) {
            add(keys.at(i), groups.at(i));
        }
        std::ranges::stable_sort(m_castle.groups, {}, &Group::role);
    }

private:
    [[nodiscard]] const FoundMachine &at(qsizetype index) const { return m_machines.at(index); }

    /// A machine without a name must not get one that another has.
    [[nodiscard]] bool mayClash(
        const QString &key, const Places &places, const QSet<QString> &taken) const
    {
        return taken.contains(key + u'-')
            && std::ranges::any_of(places, [this](qsizetype i) { return at(i).name.isEmpty(); });
    }

    /// Everything that the machines of a group have alike.
    [[nodiscard]] QString signatureOf(qsizetype index) const
    {
        const FoundMachine &machine = at(index);
        QStringList parts {QString::number(int(machine.bestRole())),
            machine.address ? m_assembly.networks.at(index) : u"~"_s,
            stemOfName(machine.name),
            machine.cpuType};
        parts << machine.image->extensions << machine.image->kernelArgs << machine.storage
              << machine.dataStorages << QString::number(int(machine.hasSecureBoot));
        for (const FoundAddress &other : machine.otherNetworks) {
            parts << other.network().toString();
        }
        parts += machine.taints.keys() + machine.taints.values() + m_disks.at(index).keys();
        std::ranges::transform(m_disks.at(index), std::back_inserter(parts), &Mebibytes::toString);
        return parts.join(u'\n');
    }

    /// How far `next` is behind `last` with nothing of others between them; 0 = too far.
    [[nodiscard]] int stepsBetween(const FoundMachine &last, const FoundMachine &next) const
    {
        for (int steps = 1; last.address && steps <= kLongestGap + 1; ++steps) {
            const IpAddress address = last.address->advanced(quint64(steps));
            if (m_taken.contains(address)) {
                return address == next.address ? steps : 0;
            }
        }
        return last.address ? 0 : 1;
    }

    [[nodiscard]] QList<Places> gather() const
    {
        QList<qsizetype> order(m_machines.size());
        std::iota(order.begin(), order.end(), 0);
        std::ranges::stable_sort(order, {}, [this](qsizetype i) {
            return std::tuple(at(i).bestRole(), !at(i).address, at(i).address);
        });
        QList<Places> groups;
        QHash<QString, qsizetype> open; // by signature
        for (const qsizetype index : std::as_const(order)) {
            const QString signature = signatureOf(index);
            Places *group = open.contains(signature) ? &groups[open.value(signature)] : nullptr;
            const int steps = group != nullptr ? stepsBetween(at(group->last()), at(index)) : 0;
            if (steps > 0 && group->lastKey() + steps <= kMaximumGroupCount) {
                group->insert(group->lastKey() + steps, index);
            } else {
                open.insert(signature, groups.size());
                groups.append(Places {{1, index}});
            }
        }
        return groups;
    }

    /// The key under which a castle gives these machines the names that they have, which may leave
    /// its first places absent; empty where there is none.
    QString renumber(Places &places) const
    {
        const FoundMachine &first = at(places.first());
        const QString stem = stemOfName(first.name);
        const int shift = first.name.section(u'-', -1).toInt() - 1;
        if (stem.isEmpty() || stem.size() > 59 || shift < 0 || shift > kLongestGap
            || places.lastKey() + shift > kMaximumGroupCount) {
            return {};
        }
        for (int back = 1; back <= shift; ++back) {
            const auto before = addressBefore(first, back);
            if (!before || m_taken.contains(*before)) {
                return {};
            }
        }
        Places shifted;
        for (const auto &[ordinal, index] : places.asKeyValueRange()) {
            if (at(index).name != machineKey(stem, ordinal + shift)) {
                return {};
            }
            shifted.insert(ordinal + shift, index);
        }
        places = shifted;
        return stem;
    }

    /// Within the last byte, and not its 0.
    static std::optional<IpAddress> addressBefore(const FoundMachine &machine, int steps)
    {
        if (!machine.address || steps == 0) {
            return machine.address;
        }
        const int last = machine.address->bytes().back();
        const int bits = machine.address->family() == IpAddress::Family::Ipv4 ? 24 : 120;
        return last > steps
            ? std::optional(
                  Cidr::around(*machine.address, bits).network().advanced(quint64(last - steps)))
            : std::nullopt;
    }

    /// Of ordinal 1, where they follow each other; else 0.
    [[nodiscard]] int firstVmid(const Places &places) const
    {
        const int first = at(places.first()).vmid - places.firstKey() + 1;
        const bool isRange = std::ranges::all_of(places.keys(),
            [&](int ordinal) { return at(places.value(ordinal)).vmid == first + ordinal - 1; });
        return isRange && first >= 100 ? first : 0;
    }

    template <class T, class Owner>
    void takeSize(Group &group,
        const Places &places,
        T FoundMachine::*found,
        T Owner::*usual,
        std::optional<T> MachineOverride::*own)
    {
        const auto first
            = std::ranges::find_if(places, [&](qsizetype i) { return at(i).*found != T(); });
        if (first != places.end()) {
            group.*usual = at(*first).*found;
        }
        for (const auto &[ordinal, index] : places.asKeyValueRange()) {
            if (at(index).*found != T() && at(index).*found != group.*usual) {
                group.overrides[ordinal].*own = at(index).*found;
            }
        }
    }

    void takeHosts(Group &group, const Places &places)
    {
        const QString provider = m_castle.providers.firstKey();
        for (const qsizetype index : places) {
            const HostRef host {provider, at(index).host};
            if (!host.host.isEmpty() && !group.hosts.contains(host)) {
                group.hosts.append(host);
            }
        }
        if (group.hosts.isEmpty()) {
            const bool isFirst = m_castle.groups.isEmpty();
            group.hosts
                = {isFirst ? addHost(m_castle, provider) : m_castle.groups.first().hosts.first()};
        }
        for (const auto &[ordinal, index] : places.asKeyValueRange()) {
            const HostRef usual = group.hosts.at((ordinal - 1) % group.hosts.size());
            if (!at(index).host.isEmpty() && at(index).host != usual.host) {
                group.overrides[ordinal].host = HostRef {provider, at(index).host};
            }
        }
    }

    void takeNumbers(Group &group, const Places &places)
    {
        const int first = firstVmid(places);
        const auto [least, most]
            = std::ranges::minmax(places.values(), {}, [this](qsizetype i) { return at(i).vmid; });
        const int lowest = first > 0 ? first : at(least).vmid;
        const VmidRange own {lowest, std::max(at(most).vmid, lowest + group.count - 1)};
        const bool isFree = std::ranges::none_of(m_castle.groups, [&own](const Group &other) {
            return other.proxmox.vmids.first <= own.last && own.first <= other.proxmox.vmids.last;
        });
        group.proxmox.vmids = lowest > 0 && isFree ? own : VmidRange();
        fitVmids(
            m_castle, group, group.proxmox.vmids.isSet() ? GroupEdit::Scaled : GroupEdit::Added);
        if (at(most).vmid > 0 && (first == 0 || !isFree)) {
            m_assembly.found.report.leaveOut(at(most).place,
                group.key + u".vmids"_s,
                ImportText::tr("the VMIDs of a group are assigned in the order of its addresses; "
                               "an adopted VM keeps its VMID"));
        }
        if (const auto start = addressBefore(at(places.first()), places.firstKey() - 1)) {
            const IpAddress last = start->advanced(quint64(group.count - 1));
            group.addresses.insert(m_assembly.networks.at(places.first()),
                AddressRange::parse(QString(start->toString() + u'-' + last.toString()))
                    .value_or(AddressRange()));
        }
    }

    void tellAssumed(const Group &group, const Places &places)
    {
        const auto tell = [&](auto member, const QString &key, const QString &value) {
            if (std::ranges::any_of(
                    places, [&](qsizetype i) { return at(i).*member == FoundMachine().*member; })) {
                m_assembly.assume(group.key + u'.' + key,
                    value,
                    ImportText::tr("not specified in the imported files"));
            }
        };
        tell(&FoundMachine::host, u"hosts"_s, group.hosts.first().toString());
        tell(&FoundMachine::vmid,
            u"vmids"_s,
            u"%1-%2"_s.arg(group.proxmox.vmids.first).arg(group.proxmox.vmids.last));
        tell(&FoundMachine::cores, u"cores"_s, QString::number(group.cores));
        tell(&FoundMachine::memory, u"memory"_s, group.memory.toString());
        tell(&FoundMachine::systemDisk, u"systemDisk"_s, group.systemDisk.toString());
    }

    void add(const QString &key, const Places &places)
    {
        const FoundMachine &first = at(places.first());
        Castle scratch;
        addGroup(scratch, first.bestRole());
        Group group = scratch.groups.first(); // of the usual size
        group.key = group.id = key;
        group.count = places.lastKey();
        group.proxmox.cpuType = first.cpuType;
        group.dataDisks = m_disks.at(places.first());
        group.taints = first.taints;
        group.labels = first.labels;
        for (int ordinal = 1; ordinal <= group.count; ++ordinal) {
            if (!places.contains(ordinal)) {
                group.overrides[ordinal].absent = true;
                continue;
            }
            const FoundMachine &machine = at(places.value(ordinal));
            if (!machine.name.isEmpty() && machine.name != machineKey(key, ordinal)) {
                group.overrides[ordinal].hostname = machine.name;
            }
            group.labels.removeIf([&machine](auto label) {
                return !machine.labels.contains(label.key())
                    || machine.labels.value(label.key()) != *label;
            });
        }
        takeSize(group, places, &FoundMachine::cores, &Group::cores, &MachineOverride::cores);
        takeSize(group, places, &FoundMachine::memory, &Group::memory, &MachineOverride::memory);
        takeSize(group,
            places,
            &FoundMachine::systemDisk,
            &Group::systemDisk,
            &MachineOverride::systemDisk);
        takeHosts(group, places);
        takeNumbers(group, places);
        tellAssumed(group, places);
        m_castle.groups.append(group);
        m_assembly.places.insert(key, places);
    }

    Assembly &m_assembly;
    Castle &m_castle;
    QList<FoundMachine> &m_machines;
    QList<QMap<QString, Mebibytes>> m_disks; ///< of each machine
    std::set<IpAddress> m_taken;
};

} // namespace

void settleGroups(Assembly &assembly)
{
    GroupMaker(assembly).make();
}

} // namespace castello
