// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/document/clipboard.h"

#include "model/document/castledocument.h"
#include "model/edit/alterations.h"
#include "model/edit/castlechange.h"
#include "model/edit/freeplaces.h"
#include "model/edit/gestureparts.h"
#include "model/edit/newcastle.h"
#include "model/providers/porting.h"
#include "model/yaml/yamlemitter.h"
#include "model/yaml/yamlpath.h"
#include "model/yaml/yamlreader.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

QStringList copiedSections()
{
    return {u"networks"_s, u"groups"_s, u"components"_s, u"apps"_s, u"charts"_s};
}

Result<Castle> readFragment(const QByteArray &yaml)
{
    const auto fragment = readYaml(yaml);
    YamlValue whole = readYaml(newCastleText(u"clipboard"_s)).value();
    bool hasItems = false;
    for (const QString &section : copiedSections()) {
        if (const YamlValue *items = fragment ? fragment->find(section) : nullptr) {
            whole.insert(section, *items);
            hasItems = true;
        }
    }
    if (!hasItems) {
        return failure(ErrorCode::InvalidInput,
            GestureText::tr("The clipboard has no items of a castle. Copy items, or YAML with one "
                            "of these keys: %1")
                .arg(copiedSections().join(u", ")));
    }
    const CastleDocument document = CastleDocument::fromText(emitYaml(whole));
    for (const Diagnostic &finding : document.diagnostics()) {
        if (finding.severity == Severity::Error
            && (!document.castle() || finding.rule == u"secret-in-clear")) {
            return failure(ErrorCode::InvalidInput,
                GestureText::tr("The clipboard cannot be pasted: %1").arg(finding.summary));
        }
    }
    return document.castle().value_or(Castle());
}

/// Adds the items of `source` to a castle, and collects their paths.
class Paster
{
public:
    Paster(Castle &castle, const Castle &source)
        : m_castle(castle)
        , m_source(source)
    { }

    Result<QStringList> paste()
    {
        pasteNetworks();
        for (const Group &group : m_source.groups) {
            if (const auto pasted = pasteGroup(group); !pasted) {
                return std::unexpected(pasted.error());
            }
        }
        pasteComponents();
        pasteApps();
        pasteCharts();
        return m_paths;
    }

private:
    void pasteNetworks()
    {
        for (const auto &[name, original] : m_source.networks.asKeyValueRange()) {
            const auto overlaps
                = [&original](const Network &it) { return it.cidr.overlaps(original.cidr); };
            const bool isTaken = std::ranges::any_of(m_castle.networks, overlaps);
            const Network fresh = m_castle.networks.take(addNetwork(m_castle));
            Network network = isTaken ? fresh : original;
            if (!fresh.gateway) {
                network.gateway.reset();
                network.ipv6Gateway.reset();
            }
            m_networks[name] = freeName(name, m_castle.networks.keys());
            m_castle.networks.insert(m_networks[name], network);
            m_paths.append(networkPath(m_networks[name]));
        }
    }

    Result<void> pasteGroup(const Group &original)
    {
        QStringList taken;
        for (const Group &other : std::as_const(m_castle.groups)) {
            if (other.role == MachineRole::ControlPlane && original.role == other.role) {
                return {}; // there can be only one such group
            }
            taken << other.key << other.id;
        }
        Group &group = m_castle.groups.emplace_back(original);
        group.id = group.key = freeName(original.key, taken);
        group.overrides.clear(); // they name machines and hosts of the original
        group.addresses.clear();
        group.hosts.clear();
        const QList<HostRef> hosts = castleAt(m_castle).hosts();
        const bool areKnown = std::ranges::all_of(
            original.hosts, [&hosts](const HostRef &it) { return hosts.contains(it); });
        group.hosts = areKnown ? original.hosts : hosts;
        fitToProviders(m_castle, group, GroupEdit::Added);

        QStringList networks;
        for (const QString &network : original.addresses.keys()) {
            networks.append(m_networks.value(
                network, m_castle.networks.contains(network) ? network : mainNetwork(m_castle)));
        }
        networks.removeAll(QString());
        networks.removeDuplicates();
        for (const QString &network : std::as_const(networks)) {
            if (auto connected = connect(m_castle, group, network); !connected) {
                return connected;
            }
        }
        m_paths.append(groupPath(group.key));
        return {};
    }

    /// As from the palette, so that versions and free addresses come with it.
    template <class Component>
    void pasteComponent(std::optional<Component> Components::*member, PaletteKind kind)
    {
        const auto &wanted = m_source.components.*member;
        const auto added = wanted ? addService(m_castle, kind, {}) : Result<AddedService>();
        if (!wanted || !added) {
            return;
        }
        m_paths.append(added->path);
        if constexpr (std::is_same_v<Component, Traefik>) {
            m_castle.components.traefik->hasDashboard = wanted->hasDashboard;
        } else if constexpr (!std::is_same_v<Component, MetalLb>) {
            m_castle.components.*member = wanted;
        }
    }

    void pasteComponents()
    {
        pasteComponent(&Components::longhorn, PaletteKind::Longhorn);
        pasteComponent(&Components::metallb, PaletteKind::LoadBalancer);
        pasteComponent(&Components::traefik, PaletteKind::Ingress);
        pasteComponent(&Components::certManager, PaletteKind::Certificates);
        pasteComponent(&Components::metricsServer, PaletteKind::Metrics);
        pasteComponent(&Components::alerts, PaletteKind::Alerts);
        pasteComponent(&Components::monitoring, PaletteKind::Monitoring);
        pasteComponent(&Components::gatewayApi, PaletteKind::Gateway);
        pasteComponent(&Components::backups, PaletteKind::Backups);
    }

    void require(PaletteKind kind, bool isNeeded = true)
    {
        if (isNeeded) {
            std::ignore = addService(m_castle, kind, {}); // fails if it is there already
        }
    }

    void pasteApps()
    {
        for (const auto &[original, settings] : m_source.apps.asKeyValueRange()) {
            App app = settings;
            if (std::ranges::contains(m_castle.apps, app.host, &App::host)) {
                app.host.clear();
            }
            require(PaletteKind::Flux);
            require(PaletteKind::Ingress, !app.host.isEmpty());
            require(PaletteKind::Longhorn, !app.volumes.isEmpty());
            const QString name = freeName(original, m_castle.apps.keys() + m_castle.charts.keys());
            m_castle.apps.insert(name, app);
            m_paths.append(appPath(name));
        }
    }

    void pasteCharts()
    {
        for (const auto &[original, settings] : m_source.charts.asKeyValueRange()) {
            HelmChart chart = settings;
            const QString name = freeName(original, m_castle.apps.keys() + m_castle.charts.keys());
            if (name != original) {
                chart = copyOfChart(chart, original);
            }
            require(PaletteKind::Flux);
            m_castle.charts.insert(name, chart);
            m_paths.append(chartPath(name));
        }
    }

    Castle &m_castle;
    const Castle &m_source;
    QMap<QString, QString> m_networks; ///< name in the source → name in the castle
    QStringList m_paths;
};

} // namespace

bool isCopyable(const QString &path)
{
    return itemKindAt(path) && copiedSections().contains(path.section(u'.', 0, 0));
}

Result<QByteArray> copyItems(const Castle &castle, const QStringList &paths)
{
    Castle source = castle;
    for (Group &group : source.groups) {
        const auto isItsMachine = [&group](const QString &it) {
            return itemKindAt(it) == ItemKind::Machine && keyOf(it) == group.key;
        };
        if (!paths.contains(groupPath(group.key))) {
            group.count = int(std::ranges::count_if(paths, isItsMachine));
            group.overrides.clear();
        }
    }
    const YamlValue whole = readYaml(castleText(source)).value_or(YamlValue());
    YamlValue fragment = YamlValue::mapping();
    for (const QString &path : paths) {
        const QStringList keys = splitYamlPath(path).value_or(QStringList()).mid(0, 2);
        const YamlValue *value = findYamlValue(whole, keys);
        if (value != nullptr && isCopyable(path)) {
            fragment = *withYamlValue(fragment, keys, *value);
        }
    }
    if (fragment.entries().isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            GestureText::tr(
                "Only machines, networks, components, applications and charts can be copied"));
    }
    return emitYaml(fragment);
}

Result<Additions> pasteItems(const Castle &castle, const QByteArray &yaml)
{
    Castle after = castle;
    const auto paths = readFragment(yaml).and_then(
        [&after](const Castle &source) { return Paster(after, source).paste(); });
    if (!paths) {
        return std::unexpected(paths.error());
    }
    if (paths->isEmpty()) {
        return failure(ErrorCode::Conflict,
            GestureText::tr("The castle already has the items on the clipboard, and can have only "
                            "one of each"));
    }
    return Additions {
        changeBetween(
            GestureText::tr("Paste %n item(s)", nullptr, int(paths->size())), castle, after),
        *paths};
}

} // namespace castello
