// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/assembling.h"

#include "model/castle/foreignaddresses.h"
#include "model/edit/alterations.h"
#include "model/edit/freeplaces.h"
#include "model/generate/talos/taloscontract.h"
#include "model/generate/talos/talosdocument.h"
#include "model/import/patchsecrets.h"
#include "model/import/talosparts.h"
#include "model/providers/proxmox/freevmids.h"
#include "model/providers/proxmox/newprovider.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/versions/locks.h"

#include <algorithm>
#include <vector>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Machines by their ordinals, from 1.
using Places = QMap<int, FoundMachine>;

constexpr quint64 kLongestGap = 8; ///< of absent machines in a group

quint64 distance(const IpAddress &first, const IpAddress &last)
{
    const auto range = AddressRange::parse(u"%1-%2"_s.arg(first.toString(), last.toString()));
    return range ? range->size() - 1 : std::numeric_limits<quint64>::max();
}

/// Whether both can be of one group: then the addresses between them are the group's as well.
bool areNeighbours(const FoundMachine &a, const FoundMachine &b, const QList<IpAddress> &taken)
{
    if (!a.address || !b.address) {
        return a.address == b.address;
    }
    return distance(*a.address, *b.address) <= kLongestGap + 1
        && std::ranges::none_of(taken,
            [&](const IpAddress &other) { return *a.address < other && other < *b.address; });
}

/// Whether no file told of Proxmox's server, so that an address stands for it.
bool isExample(const ProviderSettings &provider)
{
    return serverOf(provider) == usualProvider({}).url;
}

QList<IpAddress> takenAddresses(const FoundCluster &found)
{
    QList<IpAddress> taken;
    for (const FoundMachine &machine : found.machines) {
        if (machine.address) {
            taken.append(*machine.address);
        }
    }
    for (const Network &network : found.castle.networks) {
        if (network.gateway) {
            taken.append(*network.gateway);
        }
    }
    Castle told = found.castle;
    told.providers.removeIf([](auto entry) { return isExample(*entry); });
    for (const ForeignAddress &foreign : foreignAddresses(told)) {
        taken.append(foreign.address);
    }
    if (const auto endpoint = IpAddress::parse(found.endpoint)) {
        taken.append(*endpoint);
    }
    return taken;
}

/// The machines of a role, group by group.
QList<Places> placesOf(const FoundCluster &found, MachineRole role)
{
    QList<FoundMachine> machines;
    std::ranges::copy_if(
        found.machines, std::back_inserter(machines), [role](const FoundMachine &machine) {
            return machine.role.value_or(MachineRole::Worker) == role;
        });
    std::ranges::stable_sort(machines, [](const FoundMachine &a, const FoundMachine &b) {
        return a.address && (!b.address || *a.address < *b.address);
    });
    const QList<IpAddress> taken = takenAddresses(found);
    QList<Places> groups;
    for (const FoundMachine &machine : std::as_const(machines)) {
        if (groups.isEmpty() || groups.last().lastKey() >= kMaximumGroupCount - int(kLongestGap)
            || !areNeighbours(groups.last().last(), machine, taken)) {
            groups.append(Places {{1, machine}});
            continue;
        }
        Places &group = groups.last();
        const int steps
            = machine.address ? int(distance(*group.last().address, *machine.address)) : 1;
        group.insert(group.lastKey() + std::max(steps, 1), machine);
    }
    return groups;
}

template <class T, class Owner>
void takeSizes(Group &group,
    const Places &places,
    std::optional<T> FoundMachine::*found,
    T Owner::*usual,
    std::optional<T> MachineOverride::*own)
{
    const auto first = std::ranges::find_if(
        places, [found](const FoundMachine &machine) { return (machine.*found).has_value(); });
    if (first == places.end()) {
        return;
    }
    group.*usual = *((*first).*found);
    for (const auto &[ordinal, machine] : places.asKeyValueRange()) {
        if (machine.*found && *(machine.*found) != group.*usual) {
            group.overrides[ordinal].*own = machine.*found;
        }
    }
}

void takeHosts(Castle &castle, Group &group, const Places &places)
{
    if (castle.providers.isEmpty()) {
        castle.providers.insert(u"home"_s, usualProvider(castle));
    }
    const QString provider = castle.providers.firstKey();
    for (const FoundMachine &machine : places) {
        const HostRef host {provider, machine.host};
        if (!machine.host.isEmpty() && !group.hosts.contains(host)) {
            group.hosts.append(host);
        }
    }
    if (group.hosts.isEmpty()) {
        const QList<HostRef> known = castle.hosts();
        group.hosts = {known.isEmpty() ? addHost(castle, provider) : known.first()};
    }
    for (const auto &[ordinal, machine] : places.asKeyValueRange()) {
        const HostRef usual = group.hosts.at((ordinal - 1) % group.hosts.size());
        if (!machine.host.isEmpty() && machine.host != usual.host) {
            group.overrides[ordinal].host = HostRef {provider, machine.host};
        }
    }
}

QString networkOf(const Castle &castle, const FoundMachine &machine)
{
    if (!machine.network.isEmpty()) {
        return machine.network;
    }
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        if (network.cidr.contains(*machine.address)) {
            return key;
        }
    }
    return castle.networks.firstKey();
}

void takeNumbers(Castle &castle, Group &group, const Places &places, QList<LeftBehind> &leftBehind)
{
    const FoundMachine &first = places.first();
    constexpr int kHighestVmid = 999'999'999;
    const bool isRange = first.vmid && *first.vmid <= kHighestVmid - group.count
        && std::ranges::all_of(places.keys(),
            [&](int ordinal) { return places.value(ordinal).vmid == *first.vmid + ordinal - 1; });
    if (first.vmid && !isRange) {
        leftBehind.append({first.name,
            {},
            u"vmid"_s,
            ImportText::tr("VMIDs of a group follow each other; new ones are taken")});
    }
    if (isRange) {
        group.proxmox.vmids = {*first.vmid, *first.vmid + group.count - 1};
    } else if (group.proxmox.vmids.last - group.proxmox.vmids.first + 1 < group.count) {
        group.proxmox.vmids = freeVmids(castle, group.count);
    }
    if (first.address && !castle.networks.isEmpty()) {
        const IpAddress last = first.address->advanced(quint64(group.count - 1));
        group.addresses.insert(networkOf(castle, first),
            AddressRange::parse(u"%1-%2"_s.arg(first.address->toString(), last.toString()))
                .value_or(AddressRange()));
    }
}

/// What all machines are told alike goes to the group, the rest stays with each.
void takePatches(Group &group, const Places &places)
{
    for (const TalosPatch &patch : places.first().patches) {
        if (std::ranges::all_of(places, [&patch](const FoundMachine &machine) {
                return machine.patches.contains(patch);
            })) {
            group.patches.append(patch);
        }
    }
    for (const auto &[ordinal, machine] : places.asKeyValueRange()) {
        for (const TalosPatch &patch : machine.patches) {
            if (!group.patches.contains(patch)) {
                group.overrides[ordinal].patches.append(patch);
            }
        }
    }
}

TalosPatch labelPatch(YamlValue labels, const QString &contract)
{
    const auto known = TalosContract::find(contract);
    if (!known || !known->hasKubernetesDocuments()) {
        return patchAt({u"machine"_s, u"nodeLabels"_s}, std::move(labels));
    }
    YamlValue document = talosDocument(u"KubeNodeConfig"_s);
    document.insert(u"labels"_s, std::move(labels));
    return {{std::move(document)}, {}};
}

/// Labels and taints are a group's; one machine's own are a patch.
void takeLabels(
    Group &group, const Places &places, const QString &contract, QList<LeftBehind> &leftBehind)
{
    const FoundMachine &first = places.first();
    for (const auto &[name, value] : first.labels.asKeyValueRange()) {
        if (std::ranges::all_of(places, [&](const FoundMachine &machine) {
                return machine.labels.contains(name) && machine.labels.value(name) == value;
            })) {
            group.labels.insert(name, value);
        }
    }
    for (const auto &[ordinal, machine] : places.asKeyValueRange()) {
        YamlValue own = YamlValue::mapping();
        for (const auto &[name, value] : machine.labels.asKeyValueRange()) {
            if (!group.labels.contains(name)) {
                own.insert(name, value);
            }
        }
        if (!own.entries().isEmpty()) {
            group.overrides[ordinal].patches.append(labelPatch(std::move(own), contract));
        }
        if (machine.taints != first.taints) {
            leftBehind.append({machine.name,
                {},
                u"taints"_s,
                ImportText::tr("machines of one group have the same taints; it has those of %1")
                    .arg(first.name)});
        }
    }
    group.taints = first.taints;
}

void addMachines(
    Castle &castle, const Places &places, MachineRole role, QList<LeftBehind> &leftBehind)
{
    const QString key = addGroup(castle, role);
    Group group = *groupAt(castle, key);
    group.count = places.lastKey();
    for (int ordinal = 1; ordinal < group.count; ++ordinal) {
        if (!places.contains(ordinal)) {
            group.overrides[ordinal].absent = true;
        }
    }
    takeSizes(group, places, &FoundMachine::cores, &Group::cores, &MachineOverride::cores);
    takeSizes(group, places, &FoundMachine::memory, &Group::memory, &MachineOverride::memory);
    takeSizes(
        group, places, &FoundMachine::systemDisk, &Group::systemDisk, &MachineOverride::systemDisk);
    group.proxmox.cpuType = places.first().cpuType;
    takeHosts(castle, group, places);
    takeNumbers(castle, group, places, leftBehind);
    takeLabels(group, places, castle.versions.contract, leftBehind);
    takePatches(group, places);
    for (const auto &[ordinal, machine] : places.asKeyValueRange()) {
        if (const QString name = u"%1-%2"_s.arg(key).arg(ordinal);
            !machine.name.isEmpty() && machine.name != name) {
            leftBehind.append(
                {machine.name, {}, u"name"_s, ImportText::tr("is called %1 now").arg(name)});
        }
    }
    connectProviders(castle, group);
    *groupAt(castle, key) = std::move(group);
}

/// What stands for Proxmox's server must be no machine's address.
void moveExamples(Castle &castle)
{
    for (ProviderSettings &provider : castle.providers) {
        if (isExample(provider)) {
            proxmoxOf(provider).url = usualProvider(castle).url;
        }
    }
}

/// Machines that had their addresses from a DHCP server get static ones, once it is known which are
/// taken.
void connectAnew(Castle &castle, QList<LeftBehind> &leftBehind)
{
    for (Group &group : castle.groups) {
        if (!group.addresses.isEmpty()) {
            continue;
        }
        const QString network
            = castle.networks.isEmpty() ? addNetwork(castle) : castle.networks.firstKey();
        if (connect(castle, group, network)) {
            leftBehind.append({group.key,
                {},
                u"address"_s,
                ImportText::tr("no file tells a static one; the group has %1 now")
                    .arg(group.addresses.value(network).toString())});
        }
    }
}

/// The name by which clients know the API stays good for the certificates.
void keepName(Castle &castle, FoundCluster &found)
{
    const auto contract = TalosContract::find(castle.versions.contract);
    const YamlValue names = YamlValue::sequence({YamlValue(found.endpoint)});
    YamlValue document = talosDocument(u"KubeAPIServerConfig"_s);
    document.insert(u"certExtraSANs"_s, names);
    const TalosPatch patch = contract && contract->hasKubernetesDocuments()
        ? TalosPatch {{document}, {}}
        : patchAt({u"cluster"_s, u"apiServer"_s, u"certSANs"_s}, names);
    for (Group &group : castle.groups) {
        if (group.role == MachineRole::ControlPlane && !group.patches.contains(patch)) {
            group.patches.append(patch);
        }
    }
    found.leftBehind.append({found.castle.name,
        {},
        u"endpoint"_s,
        ImportText::tr("the castle's endpoint is the virtual address; %1 stays in the certificates")
            .arg(found.endpoint)});
}

/// Patches that every group has are the cluster's.
void hoistPatches(Castle &castle)
{
    if (castle.groups.isEmpty()) {
        return;
    }
    const QList<TalosPatch> candidates = castle.groups.first().patches;
    for (const TalosPatch &patch : candidates) {
        const auto hasIt = [&patch](const Group &group) { return group.patches.contains(patch); };
        if (std::ranges::all_of(castle.groups, hasIt)) {
            castle.cluster.patches.append(patch);
            for (Group &group : castle.groups) {
                group.patches.removeOne(patch);
            }
        }
    }
}

/// The endpoint as it was, where a castle can have it.
void takeEndpoint(Castle &castle, FoundCluster &found)
{
    const auto address = IpAddress::parse(found.endpoint);
    const bool isOneMachines = address
        && std::ranges::contains(found.machines, std::optional(*address), &FoundMachine::address);
    if (found.vip) {
        castle.cluster.endpoint.vip = found.vip;
        if (!address && !found.endpoint.isEmpty()) {
            keepName(castle, found);
        }
    } else if (!address) {
        castle.cluster.endpoint.dns = found.endpoint;
    } else if (!isOneMachines) {
        castle.cluster.endpoint.vip = *address;
    }
}

/// An endpoint of its own where there was none, or that of one machine of several.
void makeEndpoint(Castle &castle, FoundCluster &found)
{
    if (castle.cluster.endpoint != Endpoint()) {
        return;
    }
    addEndpoint(castle);
    const auto &vip = castle.cluster.endpoint.vip;
    if (vip && !found.endpoint.isEmpty()) {
        found.leftBehind.append({found.castle.name,
            {},
            u"endpoint"_s,
            ImportText::tr("%1 is one control plane's own address, and gone with it; the castle "
                           "has %2 for all of them")
                .arg(found.endpoint, vip->toString())});
    }
}

/// A castle is a file for Git: nothing secret may come into it.
void removeSecrets(const QString &whose, QList<TalosPatch> &patches, QList<LeftBehind> &leftBehind)
{
    QStringList secrets;
    for (TalosPatch &patch : patches) {
        QList<YamlValue> documents;
        for (const YamlValue &document : std::as_const(patch.documents)) {
            if (YamlValue rest = withoutSecrets(document, secrets); !rest.isNull()) {
                documents.append(std::move(rest));
            }
        }
        patch.documents = documents;
    }
    patches.removeIf([](const TalosPatch &patch) { return patch.documents.isEmpty(); });
    secrets.removeDuplicates();
    for (const QString &path : std::as_const(secrets)) {
        leftBehind.append({whose,
            {},
            path,
            ImportText::tr("may be a secret, and a castle is no place for one; look at it, and "
                           "write a patch if it is none")});
    }
}

/// A talosconfig may name the address that control planes share beside their own.
void removeSharedAddress(FoundCluster &found)
{
    found.machines.removeIf([&found](const FoundMachine &machine) {
        return found.vip && machine.address == found.vip && machine.name.isEmpty();
    });
}

} // namespace

Castle assembleCastle(FoundCluster &found)
{
    removeSecrets(found.castle.name, found.castle.cluster.patches, found.leftBehind);
    for (FoundMachine &machine : found.machines) {
        removeSecrets(machine.name, machine.patches, found.leftBehind);
    }
    removeSharedAddress(found);
    Castle castle = found.castle;
    std::vector<std::pair<MachineRole, Places>> wanted;
    for (const MachineRole role : {MachineRole::ControlPlane, MachineRole::Worker}) {
        for (const Places &places : placesOf(found, role)) {
            wanted.emplace_back(role, places);
        }
    }
    // Who has VMIDs keeps them, whoever has none takes others.
    std::ranges::stable_partition(
        wanted, [](const auto &group) { return group.second.first().vmid.has_value(); });
    for (const auto &[role, places] : wanted) {
        addMachines(castle, places, role, found.leftBehind);
    }
    std::ranges::stable_sort(castle.groups, {}, &Group::role);
    hoistPatches(castle);
    takeEndpoint(castle, found);
    moveExamples(castle);
    connectAnew(castle, found.leftBehind);
    makeEndpoint(castle, found);
    if (castle.components.longhorn) {
        lockVersion(castle, Product::Longhorn);
        addLonghornDisks(castle);
    }
    return castle;
}

} // namespace castello
