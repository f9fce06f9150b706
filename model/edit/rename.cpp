// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/edit/rename.h"

#include "model/base/text.h"
#include "model/castle/leafwriter.h"
#include "model/providers/providerkind.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlscalar.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

QString yamlName(const QString &name)
{
    return canBePlainYaml(name) ? name : quotedYaml(name);
}

std::unexpected<Error> taken(const QString &name)
{
    return failure(
        ErrorCode::Conflict, Text::tr("“%1” already exists; choose another name").arg(name));
}

/// Every place that names a host: `replace` gives the new reference, or nothing to leave it.
template <class Replace>
QList<PathEdit> hostEdits(const Castle &castle, Replace replace)
{
    QList<PathEdit> edits;
    for (const Group &group : castle.groups) {
        const QString path = groupPath(group.key);
        for (qsizetype i = 0; i < group.hosts.size(); ++i) {
            if (const auto host = replace(group.hosts.at(i))) {
                edits.append({u"%1.hosts.%2"_s.arg(path).arg(i), host->toString()});
            }
        }
        for (auto it = group.overrides.cbegin(); it != group.overrides.cend(); ++it) {
            const auto host = it->host ? replace(*it->host) : std::nullopt;
            if (host) {
                const QString machine = machineKey(group.key, it.key());
                edits.append({machinePath(group.key, machine) + u".host"_s, host->toString()});
            }
        }
    }
    return edits;
}

Result<Addition> renameGroup(const Castle &castle, const QString &key, const QString &name)
{
    const Group *group = castle.findGroup(key);
    if (castle.findGroup(name)) {
        return taken(name);
    }
    const QString path = groupPath(key);
    QList<PathEdit> edits;
    for (auto it = group->overrides.cbegin(); it != group->overrides.cend(); ++it) {
        const QString machine = machineKey(key, it.key());
        edits.append({machinePath(key, machine), {}, machineKey(name, it.key())});
    }
    if (group->id == name) {
        edits.append({path + u".id"_s, {}}); // back to the name that it began with
    } else if (group->id == key) {
        edits.append({path + u".id"_s, yamlName(key)});
    }
    edits.append({path, {}, name});
    return Addition {
        {Text::tr("Rename group %1 to %2", "undo").arg(key, name), edits}, groupPath(name)};
}

/// Cards are numbered by the order of the networks' names, and hardware addresses by the cards.
bool keepsCards(const Castle &castle, const QString &key, const QString &name)
{
    return std::ranges::all_of(castle.groups, [&](const Group &group) {
        if (!group.addresses.contains(key)) {
            return true;
        }
        const QStringList before = group.addresses.keys();
        QStringList after = before;
        after[before.indexOf(key)] = name;
        after.sort();
        return after.indexOf(name) == before.indexOf(key);
    });
}

Result<Addition> renameNetwork(const Castle &castle, const QString &key, const QString &name)
{
    if (castle.networks.contains(name)) {
        return taken(name);
    }
    if (!keepsCards(castle, key, name)) {
        return failure(ErrorCode::Conflict,
            Text::tr(
                "The name “%1” would change the order of a group's networks, and therefore the MAC "
                "addresses of its machines; choose a name that keeps the alphabetical order")
                .arg(name));
    }
    QList<PathEdit> edits;
    if (castle.components.longhorn && castle.components.longhorn->network == key) {
        edits.append({u"components.longhorn.network"_s, textYaml(name)});
    }
    for (const Group &group : castle.groups) {
        if (group.addresses.contains(key)) {
            edits.append({childYamlPath(groupPath(group.key) + u".addresses"_s, key), {}, name});
        }
    }
    for (auto it = castle.providers.cbegin(); it != castle.providers.cend(); ++it) {
        if (!networkAt(*it, key).isEmpty()) {
            const QString names = childYamlPath(providerPath(it.key()), kindOf(*it).networks->key);
            edits.append({childYamlPath(names, key), {}, name});
        }
    }
    edits.append({networkPath(key), {}, name});
    return Addition {
        {Text::tr("Rename network %1 to %2", "undo").arg(key, name), edits}, networkPath(name)};
}

Result<Addition> renameApp(const Castle &castle, const QString &key, const QString &name)
{
    if (castle.apps.contains(name)) {
        return taken(name);
    }
    return Addition {{Text::tr("Rename application %1 to %2", "undo").arg(key, name),
                         {{appPath(key), {}, name}}},
        appPath(name)};
}

/// It stays the same chart of its repository, and others go on waiting for it.
Result<Addition> renameChart(const Castle &castle, const QString &key, const QString &name)
{
    if (castle.charts.contains(name)) {
        return taken(name);
    }
    QList<PathEdit> edits;
    for (const auto &[other, chart] : castle.charts.asKeyValueRange()) {
        if (const qsizetype place = chart.after.indexOf(key); place >= 0) {
            edits.append(
                {u"%1.after.%2"_s.arg(chartPath(other), QString::number(place)), yamlName(name)});
        }
        if (other == key && chart.chart.isEmpty() && !chart.repository.startsWith(u"oci://")) {
            edits.append({chartPath(key) + u".chart"_s, yamlName(key)});
        }
    }
    edits.append({chartPath(key), {}, name});
    return Addition {
        {Text::tr("Rename chart %1 to %2", "undo").arg(key, name), edits}, chartPath(name)};
}

/// The machine keeps its key and gets another host name.
Result<Addition> renameMachine(const Castle &castle, const QString &path, const QString &name)
{
    const auto holder = placeNamed(castle, name);
    if (holder && (holder->group->key != keyOf(path) || holder->ordinal != ordinalAt(path))) {
        return taken(name);
    }
    return Addition {{Text::tr("Rename machine %1 to %2", "undo").arg(itemName(path), name),
                         {{childYamlPath(path, u"hostname"_s), yamlName(name)}}},
        path};
}

Result<Addition> renameProvider(const Castle &castle, const QString &key, const QString &name)
{
    if (castle.providers.contains(name)) {
        return taken(name);
    }
    QList<PathEdit> edits = hostEdits(castle, [&](const HostRef &host) {
        return host.provider == key ? std::optional(HostRef {name, host.host}) : std::nullopt;
    });
    edits.append({providerPath(key), {}, name});
    return Addition {
        {Text::tr("Rename provider %1 to %2", "undo").arg(key, name), edits}, providerPath(name)};
}

Result<Addition> renameHost(const Castle &castle, const HostRef &host, const QString &name)
{
    const HostRef renamed {host.provider, name};
    if (castle.hosts().contains(renamed)) {
        return taken(name);
    }
    QList<PathEdit> edits = hostEdits(castle, [&](const HostRef &other) {
        return other == host ? std::optional(renamed) : std::nullopt;
    });
    const qsizetype listed = hostsOf(castle.providers.value(host.provider)).indexOf(host.host);
    if (listed >= 0) {
        edits.append(
            {u"%1.hosts.%2"_s.arg(providerPath(host.provider)).arg(listed), yamlName(name)});
    }
    return Addition {
        {Text::tr("Rename host %1 to %2", "undo").arg(host.host, name), edits}, hostPath(renamed)};
}

} // namespace

QString itemName(const QString &path)
{
    const QStringList keys = splitYamlPath(path).value_or(QStringList());
    return keys.isEmpty() ? QString() : keys.last();
}

Result<Addition> renameItem(const Castle &castle, const QString &path, const QString &name)
{
    static const QRegularExpression label(uR"(\A[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\z)"_s);
    const QString key = itemName(path);
    const std::optional<ItemKind> kind = itemKindAt(path);
    const bool isHost = kind == ItemKind::Host;
    if (isHost ? name.isEmpty() || name.contains(u'/') || name.contains(u' ')
               : !label.match(name).hasMatch()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a valid name; use lowercase letters, digits and dashes")
                .arg(name));
    }
    if (isHost) {
        return renameHost(castle, *hostAt(path), name);
    }
    if (kind == ItemKind::Machine && castle.findGroup(keyOf(path))) {
        return renameMachine(castle, path, name);
    }
    if (kind == ItemKind::Group && castle.findGroup(key)) {
        return renameGroup(castle, key, name);
    }
    if (kind == ItemKind::Network && castle.networks.contains(key)) {
        return renameNetwork(castle, key, name);
    }
    if (kind == ItemKind::Provider && castle.providers.contains(key)) {
        return renameProvider(castle, key, name);
    }
    if (kind == ItemKind::App && castle.apps.contains(key)) {
        return renameApp(castle, key, name);
    }
    if (kind == ItemKind::Chart && castle.charts.contains(key)) {
        return renameChart(castle, key, name);
    }
    return failure(ErrorCode::InvalidInput, Text::tr("This item cannot be renamed"));
}

} // namespace castello
