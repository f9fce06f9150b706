// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/edit/alterations.h"
#include "model/edit/castlechange.h"
#include "model/edit/freeplaces.h"
#include "model/edit/gestureparts.h"
#include "model/edit/presets.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"
#include "model/validate/rules.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Result<AddedService> addHostAt(Castle &castle, const QString &target)
{
    const auto kind = itemKindAt(target);
    if (kind != ItemKind::Castle && kind != ItemKind::Provider) {
        return failure(ErrorCode::InvalidInput,
            GestureText::tr("A host cannot be placed on another item; drop it on the background"));
    }
    const HostRef host = addHost(castle, keyOf(target));
    for (Group &group : castle.groups) {
        if (group.hosts.isEmpty() && castleAt(castle).hosts().size() == 1) {
            place(castle, group, host);
        }
    }
    return AddedService {GestureText::tr("Add host %1").arg(host.host), hostPath(host)};
}

Result<AddedService> addCloudAt(Castle &castle, const QString &target)
{
    const QString key = u"cloud"_s;
    if (itemKindAt(target) != ItemKind::Castle) {
        return failure(ErrorCode::InvalidInput,
            GestureText::tr("A cloud cannot be placed on another item; drop it on the background"));
    }
    if (!cloudsOf(castle).isEmpty() || castle.providers.contains(key)) {
        return failure(ErrorCode::Conflict, GestureText::tr("The castle has a cloud already"));
    }
    const QList<const ProviderKind *> kinds = providerKinds();
    const ProviderKind *kind = *std::ranges::find_if(
        kinds, [](const ProviderKind *it) { return it->porting != nullptr; });
    castle.providers.insert(key, kind->porting->usualSettings());
    return AddedService {GestureText::tr("Add %1").arg(kind->title), providerPath(key)};
}

Result<AddedService> addNetworkAt(Castle &castle, const QString &target)
{
    if (itemKindAt(target) != ItemKind::Castle) {
        return failure(ErrorCode::InvalidInput,
            GestureText::tr(
                "A network cannot be placed on another item; drop it on the background"));
    }
    const QString key = addNetwork(castle);
    for (Group &group : castle.groups) {
        if (group.addresses.isEmpty()) {
            (void)connect(castle, group, key); // one that finds no room stays as it is
        }
    }
    return AddedService {GestureText::tr("Add network %1").arg(key), networkPath(key)};
}

/// Where new machines go: where they were dropped, else onto all hosts and into the main network.
struct Destination
{
    QList<HostRef> hosts;
    QString network;
};

Result<Destination> destinationOf(const Castle &castle, const QString &target)
{
    Destination destination;
    switch (itemKindAt(target).value_or(ItemKind::Endpoint)) {
    case ItemKind::Castle:
        break;
    case ItemKind::Host:
        destination.hosts = {*hostAt(target)};
        break;
    case ItemKind::Network:
        destination.network = keyOf(target);
        break;
    default:
        return failure(ErrorCode::InvalidInput,
            GestureText::tr("Drop machines on a host, a network or the background"));
    }
    if (destination.hosts.isEmpty()) {
        destination.hosts = castleAt(castle).hosts();
    }
    if (destination.network.isEmpty()) {
        destination.network = mainNetwork(castle);
    }
    return destination;
}

bool hasControlPlanes(const Castle &castle)
{
    return std::ranges::contains(castle.groups, MachineRole::ControlPlane, &Group::role);
}

Result<AddedService> addMachines(Castle &castle, MachineRole role, const QString &target)
{
    if (role == MachineRole::ControlPlane && hasControlPlanes(castle)) {
        return failure(ErrorCode::Conflict,
            GestureText::tr("Control planes already exist; change their count"));
    }
    const auto destination = destinationOf(castle, target);
    if (!destination) {
        return std::unexpected(destination.error());
    }
    Group &group = *groupAt(castle, addGroup(castle, role));
    if (!destination->hosts.isEmpty()) {
        group.hosts = destination->hosts;
        connectProviders(castle, group);
    }
    if (!destination->network.isEmpty()) {
        if (auto connected = connect(castle, group, destination->network); !connected) {
            return std::unexpected(std::move(connected).error());
        }
    }
    return AddedService {role == MachineRole::ControlPlane
            ? GestureText::tr("Add %n control plane(s)", nullptr, group.count)
            : GestureText::tr("Add %n worker(s)", nullptr, group.count),
        groupPath(group.key)};
}

Result<AddedService> addGpuWorker(Castle &castle, PaletteKind kind, const QString &target)
{
    QStringList taken;
    for (const Group &group : std::as_const(castle.groups)) {
        taken << group.key << group.id;
    }
    return addMachines(castle, MachineRole::Worker, target)
        .transform([&](const AddedService &added) {
            Group &group = *groupOfItem(castle, added.path);
            group.key = group.id = freeName(u"gpu"_s, taken);
            group.count = 1;
            group.hosts = group.hosts.mid(0, 1);
            equipWithGpu(group, kind);
            return AddedService {Text::tr("Add a GPU worker"), groupPath(group.key)};
        });
}

Result<AddedService> addTailscaleAt(Castle &castle, const QString &target)
{
    Group *group = groupOfItem(castle, target);
    return addTailscale(castle, group).transform([group] {
        return group != nullptr
            ? AddedService {Text::tr("Add Tailscale to %1").arg(group->key), groupPath(group->key)}
            : AddedService {Text::tr("Add Tailscale to all machines"), {}};
    });
}

Result<AddedService> add(Castle &castle, PaletteKind kind, const QString &target)
{
    switch (kind) {
    case PaletteKind::Host:
        return addHostAt(castle, target);
    case PaletteKind::ControlPlanes:
        return addMachines(castle, MachineRole::ControlPlane, target);
    case PaletteKind::Workers:
        return addMachines(castle, MachineRole::Worker, target);
    case PaletteKind::IntelGpuWorker:
    case PaletteKind::AmdGpuWorker:
    case PaletteKind::NvidiaGpuWorker:
        return addGpuWorker(castle, kind, target);
    case PaletteKind::Tailscale:
        return addTailscaleAt(castle, target);
    case PaletteKind::Cloud:
        return addCloudAt(castle, target);
    case PaletteKind::Network:
        return addNetworkAt(castle, target);
    case PaletteKind::Note:
        return AddedService {GestureText::tr("Add a note"), {}};
    case PaletteKind::Frame:
        return AddedService {GestureText::tr("Add a frame to the diagram"), {}};
    default:
        return addService(castle, kind, target);
    }
}

std::unexpected<Error> onlyOne()
{
    return failure(
        ErrorCode::Conflict, GestureText::tr("A castle can have only one item of this kind"));
}

Result<AddedService> duplicateGroup(Castle &castle, const Group &original)
{
    if (original.role == MachineRole::ControlPlane) {
        return failure(ErrorCode::Conflict,
            GestureText::tr(
                "A cluster has only one group of control planes; change its count instead"));
    }
    Group &group = *groupAt(castle, addGroup(castle, original.role));
    const Group fresh = group;
    group = original;
    group.key = fresh.key;
    group.id = fresh.id;
    for (MachineOverride &difference : group.overrides) {
        difference.hostname.clear();
    }
    group.overrides.removeIf([](auto entry) { return *entry == MachineOverride(); });
    fitToProviders(castle, group, GroupEdit::Added);
    group.addresses.clear();
    for (const QString &network : original.addresses.keys()) {
        if (auto connected = connect(castle, group, network); !connected) {
            return std::unexpected(std::move(connected).error());
        }
    }
    return AddedService {GestureText::tr("Duplicate %1").arg(original.key), groupPath(group.key)};
}

/// One more machine like this one.
Result<AddedService> duplicateMachine(Castle &castle, Group &group, int ordinal)
{
    const int added = group.count + 1;
    setCount(castle, group, added);
    if (group.overrides.contains(ordinal)) {
        MachineOverride difference = group.overrides.value(ordinal);
        difference.hostname.clear();
        if (difference != MachineOverride()) {
            group.overrides.insert(added, difference);
        }
    }
    return AddedService {GestureText::tr("Duplicate %1").arg(machineKey(group.key, ordinal)),
        machinePath(group.key, machineKey(group.key, added))};
}

/// At another name on the web: two apps at one name would take turns.
Result<AddedService> duplicateApp(Castle &castle, const QString &original)
{
    if (!castle.apps.contains(original)) {
        return onlyOne();
    }
    const QString name = freeName(original, castle.apps.keys());
    App app = castle.apps.value(original);
    app.host.clear();
    castle.apps.insert(name, app);
    return AddedService {GestureText::tr("Duplicate %1").arg(original), appPath(name)};
}

Result<AddedService> duplicateChart(Castle &castle, const QString &original)
{
    if (!castle.charts.contains(original)) {
        return onlyOne();
    }
    const QString name = freeName(original, castle.charts.keys());
    castle.charts.insert(name, copyOfChart(castle.charts.value(original), original));
    return AddedService {GestureText::tr("Duplicate %1").arg(original), chartPath(name)};
}

Result<AddedService> duplicate(Castle &castle, const QString &path)
{
    switch (itemKindAt(path).value_or(ItemKind::Endpoint)) {
    case ItemKind::Host:
        return addHostAt(castle, providerPath(keyOf(path)));
    case ItemKind::Network:
        return addNetworkAt(castle, {});
    case ItemKind::App:
        return duplicateApp(castle, keyOf(path));
    case ItemKind::Chart:
        return duplicateChart(castle, keyOf(path));
    case ItemKind::Group:
        if (const Group *group = groupOfItem(castle, path)) {
            return duplicateGroup(castle, Group(*group));
        }
        return onlyOne();
    case ItemKind::Machine:
        if (Group *group = groupOfItem(castle, path); group && group->count < kMaximumGroupCount) {
            return duplicateMachine(castle, *group, ordinalAt(path));
        }
        return onlyOne();
    default:
        return onlyOne();
    }
}

Result<Addition> additionOf(
    const Castle &before, const Castle &after, const Result<AddedService> &added)
{
    if (!added) {
        return std::unexpected(added.error());
    }
    return Addition {changeBetween(added->name, before, after), added->path};
}

} // namespace

Result<Addition> addFromPalette(const Castle &castle, PaletteKind kind, const QString &target)
{
    Castle after = castle;
    const auto added = add(after, kind, target);
    return additionOf(castle, after, added);
}

Result<DocumentChange> addDataDisk(const Castle &castle, const QString &item, const QString &name)
{
    Castle after = castle;
    Group *group = groupOfItem(after, item);
    if (group == nullptr || !isDnsLabel(name)) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("Use lowercase letters, digits and dashes in the disk's name"));
    }
    if (group->dataDisks.contains(name)) {
        return failure(
            ErrorCode::Conflict, Text::tr("The group already has a disk “%1”").arg(name));
    }
    constexpr int kStep = 50;
    int size = 2 * kStep;
    while (std::ranges::contains(group->dataDisks, Mebibytes::fromGibibytes(size))) {
        size += kStep;
    }
    group->dataDisks.insert(name, Mebibytes::fromGibibytes(size));
    return changeBetween(Text::tr("Add the disk %1 to %2").arg(name, group->key), castle, after);
}

QString obstacleToAdding(Castle castle, PaletteKind kind)
{
    return add(castle, kind, {}).error_or(Error()).message;
}

Result<DocumentChange> addSmallCluster(const Castle &castle)
{
    Castle after = castle;
    for (const PaletteKind kind : {PaletteKind::Host,
             PaletteKind::Network,
             PaletteKind::ControlPlanes,
             PaletteKind::Workers}) {
        if (const auto added = add(after, kind, {}); !added) {
            return std::unexpected(added.error());
        }
    }
    setCount(after, after.groups.last(), 2);
    if (after.cluster.endpoint == Endpoint()) {
        after.cluster.endpoint.vip = freeAddress(after, after.networks.firstKey());
    }
    return changeBetween(GestureText::tr("Add a small cluster"), castle, after);
}

Result<Addition> duplicateItem(const Castle &castle, const QString &path)
{
    Castle after = castle;
    const auto added = duplicate(after, path);
    return additionOf(castle, after, added);
}

Result<Additions> duplicateItems(const Castle &castle, const QStringList &paths)
{
    Castle after = castle;
    Additions made;
    Error refusal = onlyOne().error();
    for (const QString &path : paths) {
        const bool isInside = std::ranges::any_of(
            paths, [&path](const QString &other) { return path.startsWith(other + u'.'); });
        Castle next = after;
        const auto added = isInside ? onlyOne() : duplicate(next, path);
        if (added) {
            after = next;
            made.change.name = added->name;
            made.paths.append(added->path);
        } else if (!isInside) {
            refusal = added.error();
        }
    }
    if (made.paths.isEmpty()) {
        return std::unexpected(refusal);
    }
    made.change = changeBetween(made.paths.size() == 1
            ? made.change.name
            : GestureText::tr("Duplicate %n item(s)", nullptr, int(made.paths.size())),
        castle,
        after);
    return made;
}

HelmChart copyOfChart(HelmChart chart, const QString &key)
{
    chart.space.clear();
    if (chart.chart.isEmpty() && !chart.repository.startsWith(u"oci://")) {
        chart.chart = key;
    }
    return chart;
}

Group *groupOfItem(Castle &castle, const QString &item)
{
    const auto kind = itemKindAt(item);
    const bool isOfGroup = kind == ItemKind::Group || kind == ItemKind::Machine;
    return isOfGroup ? groupAt(castle, keyOf(item)) : nullptr;
}

QString nameOfItem(const QString &path)
{
    const int ordinal = ordinalAt(path);
    const auto host = hostAt(path);
    return ordinal > 0 ? machineKey(keyOf(path), ordinal) : host ? host->host : keyOf(path);
}

} // namespace castello
