// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/castlegrammar.h"

#include "model/base/text.h"
#include "model/castle/providerkeys.h"
#include "model/castle/shortforms.h"
#include "model/castle/valueforms.h"

#include <QRegularExpression>

namespace castello::grammar {

using namespace Qt::StringLiterals;

constexpr int kMaximumCores = 512;

template <>
inline constexpr auto kNames<MachineRole> = std::to_array<Name<MachineRole>>({
    {u"controlplane", MachineRole::ControlPlane},
    {u"worker", MachineRole::Worker},
});

template <>
inline constexpr auto kNames<Cni> = std::to_array<Name<Cni>>({
    {u"flannel", Cni::Flannel},
    {u"cilium", Cni::Cilium},
    {u"none", Cni::None},
});

template <>
inline constexpr auto kNames<AcmeChallenge> = std::to_array<Name<AcmeChallenge>>({
    {u"http", AcmeChallenge::Http},
    {u"cloudflare", AcmeChallenge::Cloudflare},
    {u"digitalocean", AcmeChallenge::DigitalOcean},
});

template <>
inline constexpr auto kNames<AcmeIssuer> = std::to_array<Name<AcmeIssuer>>({
    {u"staging", AcmeIssuer::Staging},
    {u"production", AcmeIssuer::Production},
});

template <>
inline constexpr auto kNames<AlertProvider> = std::to_array<Name<AlertProvider>>({
    {u"discord", AlertProvider::Discord},
    {u"slack", AlertProvider::Slack},
    {u"msteams", AlertProvider::MsTeams},
    {u"googlechat", AlertProvider::GoogleChat},
    {u"rocket", AlertProvider::Rocket},
    {u"generic", AlertProvider::Generic},
});

template <>
inline constexpr auto kNames<AccessMode> = std::to_array<Name<AccessMode>>({
    {u"ReadWriteOnce", AccessMode::ReadWriteOnce},
    {u"ReadWriteMany", AccessMode::ReadWriteMany},
});

// Sections, from the inside out.

template <>
inline constexpr auto kFields<Versions> = std::to_array<Field<Versions>>({
    required<&Versions::talos>(u"talos"),
    required<&Versions::contract>(u"contract"),
    required<&Versions::kubernetes>(u"kubernetes"),
    optional<&Versions::flux>(u"flux"),
    optional<&Versions::longhorn>(u"longhorn"),
    optional<&Versions::cilium>(u"cilium"),
    optional<&Versions::metallb>(u"metallb"),
    optional<&Versions::traefik>(u"traefik"),
    optional<&Versions::certManager>(u"certManager"),
    optional<&Versions::metricsServer>(u"metricsServer"),
    optional<&Versions::monitoring>(u"monitoring"),
    optional<&Versions::gatewayApi>(u"gatewayApi"),
    optional<&Versions::snapshotController>(u"snapshotController"),
});

template <>
inline constexpr auto kFields<Endpoint> = std::to_array<Field<Endpoint>>({
    optional<&Endpoint::vip>(u"vip"),
    optional<&Endpoint::address>(u"address"),
    optional<&Endpoint::dns>(u"dns"),
    optional<&Endpoint::loadBalancer>(u"loadBalancer"),
});

static bool read(const Cursor &cursor, Endpoint &target)
{
    const bool isGood = readFields<Endpoint>(cursor, kFields<Endpoint>, target);
    if (isGood && cursor.value().entries().size() > 1) {
        cursor.reportKey(QStringLiteral("bad-value"),
            Text::tr("“%1” can have only one of vip, address, dns and "
                     "loadBalancer")
                .arg(cursor.path()));
        return false;
    }
    return isGood;
}

template <>
inline constexpr auto kFields<ClusterSettings> = std::to_array<Field<ClusterSettings>>({
    required<&ClusterSettings::endpoint>(u"endpoint"),
    stated<&ClusterSettings::cni>(u"cni"),
    optional<&ClusterSettings::podSubnet>(u"podSubnet"),
    optional<&ClusterSettings::serviceSubnet>(u"serviceSubnet"),
    optional<&ClusterSettings::dualStack>(u"dualStack"),
    optional<&ClusterSettings::podSubnetIpv6>(u"podSubnetIpv6"),
    optional<&ClusterSettings::serviceSubnetIpv6>(u"serviceSubnetIpv6"),
    optional<&ClusterSettings::dnsDomain>(u"dnsDomain"),
    optional<&ClusterSettings::kubeProxy>(u"kubeProxy"),
    optional<&ClusterSettings::workloadsOnControlPlanes>(u"workloadsOnControlPlanes"),
    optional<&ClusterSettings::hasZoneLabels>(u"zoneLabels"),
    optional<&ClusterSettings::sysctls>(u"sysctls", AsTexts()),
    optional<&ClusterSettings::extensions>(u"extensions"),
    optional<&ClusterSettings::kernelArgs>(u"kernelArgs"),
    optional<&ClusterSettings::kernelModules>(u"kernelModules"),
    optional<&ClusterSettings::registryMirrors>(u"registryMirrors", AsTexts()),
    optional<&ClusterSettings::proxy>(u"proxy"),
    optional<&ClusterSettings::noProxy>(u"noProxy"),
    optional<&ClusterSettings::diskEncryption>(u"diskEncryption"),
    optional<&ClusterSettings::etcdSnapshotInterval>(u"etcdSnapshotInterval"),
    optional<&ClusterSettings::patches>(u"patches"),
});

template <>
inline constexpr auto kFields<Network> = std::to_array<Field<Network>>({
    required<&Network::cidr>(u"cidr"),
    optional<&Network::gateway>(u"gateway"),
    optional<&Network::ipv6>(u"ipv6"),
    optional<&Network::ipv6Gateway>(u"ipv6Gateway"),
    optional<&Network::dns>(u"dns"),
    optional<&Network::ntp>(u"ntp"),
    optional<&Network::dhcpRange>(u"dhcpRange"),
    optional<&Network::vlan>(u"vlan", Between<1, 4094>()),
    optional<&Network::mtu>(u"mtu", Between<1280, 65520>()),
});

template <>
inline constexpr auto kFields<MachineOverride> = std::to_array<Field<MachineOverride>>({
    optional<&MachineOverride::absent>(u"absent"),
    optional<&MachineOverride::hostname>(u"hostname"),
    optional<&MachineOverride::host>(u"host"),
    optional<&MachineOverride::cores>(u"cores", Between<1, kMaximumCores>()),
    optional<&MachineOverride::memory>(u"memory"),
    optional<&MachineOverride::systemDisk>(u"systemDisk"),
    optional<&MachineOverride::pciDevices>(u"pciDevices"),
    optional<&MachineOverride::usbDevices>(u"usbDevices"),
    optional<&MachineOverride::patches>(u"patches"),
});

/// `machines: {worker-2: {memory: 12GiB}}`; the group's key is known, the count may not be yet.
static bool readOverrides(const Cursor &cursor, Group &group)
{
    if (!cursor.expectMapping()) {
        return false;
    }
    static const QRegularExpression ordinalForm(QStringLiteral(R"(\A[1-9][0-9]{0,2}\z)"));
    bool isGood = true;
    for (const YamlValue::Entry &entry : cursor.value().entries()) {
        const Cursor machine = cursor.child(entry);
        const QString prefix = group.key + u'-';
        const QString ordinal
            = entry.key.startsWith(prefix) ? entry.key.sliced(prefix.size()) : QString();
        if (!ordinalForm.match(ordinal).hasMatch()) {
            machine.reportKey(QStringLiteral("unknown-key"),
                Text::tr(
                    "“%1” is not a machine of this group; its machines are %2-1, %2-2 and so on")
                    .arg(entry.key, group.key));
            isGood = false;
            continue;
        }
        MachineOverride difference;
        isGood = read(machine, difference) && isGood;
        group.overrides.insert(ordinal.toInt(), difference);
    }
    return isGood;
}

static void writeOverrides(const LeafWriter &writer, const Group &group)
{
    for (const auto &[ordinal, difference] : group.overrides.asKeyValueRange()) {
        write(writer.inside(machineKey(group.key, ordinal)), difference);
    }
}

static void outlineOverrides(Outline &sections, const QString &path)
{
    outline(sections, path + u".*"_s, std::type_identity<MachineOverride>());
}

/// Its default is the group's key.
static constexpr Field<Group> groupId()
{
    Field<Group> field = optional<&Group::id>(u"id");
    field.isDefault = [](const Group &group) { return group.id == group.key; };
    return field;
}

/// Providers add their own: providerkeys.h.
constexpr auto kGroupFields = std::to_array<Field<Group>>({
    groupId(),
    required<&Group::role>(u"role"),
    required<&Group::count>(u"count", Between<0, kMaximumGroupCount>()),
    required<&Group::hosts>(u"hosts"),
    required<&Group::addresses>(u"addresses"),
    stated<&Group::cores>(u"cores", Between<1, kMaximumCores>()),
    required<&Group::memory>(u"memory"),
    required<&Group::systemDisk>(u"systemDisk"),
    {u"dataDisks", Presence::Optional, readDataDisks, writeDataDisks, nullptr, outlineDataDisks},
    optional<&Group::pciDevices>(u"pciDevices"),
    optional<&Group::usbDevices>(u"usbDevices"),
    optional<&Group::extensions>(u"extensions"),
    optional<&Group::kernelArgs>(u"kernelArgs"),
    optional<&Group::kernelModules>(u"kernelModules"),
    optional<&Group::hasSecureBoot>(u"secureBoot"),
    optional<&Group::labels>(u"labels", AsTexts()),
    optional<&Group::taints>(u"taints", AsTexts()),
    optional<&Group::patches>(u"patches"),
    {u"machines", Presence::Optional, readOverrides, writeOverrides, nullptr, outlineOverrides},
});

static bool read(const Cursor &cursor, QList<Group> &target)
{
    if (!cursor.expectMapping()) {
        return false;
    }
    bool isGood = true;
    for (const YamlValue::Entry &entry : cursor.value().entries()) {
        Group group;
        group.key = entry.key;
        group.id = entry.key;
        group.cores = kUsualCores;
        const Cursor at = cursor.child(entry);
        isGood = readFields<Group>(at, withProviderKeys(kGroupFields, &at), group) && isGood;
        target.append(std::move(group));
    }
    return isGood;
}

static void write(const LeafWriter &writer, const QList<Group> &groups)
{
    static const auto fields = withProviderKeys(kGroupFields);
    for (const Group &group : groups) {
        writeFields<Group>(writer.inside(group.key), fields, group);
    }
    writer.endMapping();
}

static void outline(Outline &sections, const QString &path, std::type_identity<QList<Group>>)
{
    outlineFields<Group>(sections, path + u".*"_s, withProviderKeys(kGroupFields));
}

template <>
inline constexpr auto kFields<Longhorn> = std::to_array<Field<Longhorn>>({
    stated<&Longhorn::replicas>(u"replicas", Between<1, 20>()),
    optional<&Longhorn::network>(u"network"),
});

template <>
inline constexpr auto kFields<MetalLb> = std::to_array<Field<MetalLb>>({
    {u"pool", Presence::Required, readPool, writePool},
});

template <>
inline constexpr auto kFields<Traefik> = std::to_array<Field<Traefik>>({
    optional<&Traefik::address>(u"address"),
    optional<&Traefik::hasDashboard>(u"dashboard"),
    optional<&Traefik::isBehindTunnel>(u"tunnel"),
});

template <>
inline constexpr auto kFields<CertManager> = std::to_array<Field<CertManager>>({
    stated<&CertManager::issuer>(u"issuer"),
    required<&CertManager::email>(u"email"),
    optional<&CertManager::challenge>(u"challenge"),
    optional<&CertManager::dnsCredentials>(u"dnsCredentials"),
});

template <>
inline constexpr auto kFields<MetricsServer> = std::to_array<Field<MetricsServer>>({
    optional<&MetricsServer::replicas>(u"replicas", Between<1, 5>()),
});

template <>
inline constexpr auto kFields<Alerts> = std::to_array<Field<Alerts>>({
    required<&Alerts::provider>(u"provider"),
    optional<&Alerts::credentials>(u"credentials"),
});

template <>
inline constexpr auto kFields<Monitoring> = std::to_array<Field<Monitoring>>({
    optional<&Monitoring::host>(u"host"),
    optional<&Monitoring::retentionDays>(u"retentionDays", Between<1, 3650>()),
    optional<&Monitoring::storage>(u"storage"),
});

template <>
inline constexpr auto kFields<GatewayApi> = std::to_array<Field<GatewayApi>>({
    optional<&GatewayApi::hosts>(u"hosts"),
});

template <>
inline constexpr auto kFields<Backups> = std::to_array<Field<Backups>>({
    required<&Backups::target>(u"target"),
    optional<&Backups::endpoint>(u"endpoint"),
    optional<&Backups::credentials>(u"credentials"),
    optional<&Backups::schedule>(u"schedule"),
    optional<&Backups::retain>(u"retain", Between<1, 100>()),
    optional<&Backups::hasSnapshotController>(u"snapshotController"),
});

template <>
inline constexpr auto kFields<Components> = std::to_array<Field<Components>>({
    optional<&Components::longhorn>(u"longhorn"),
    optional<&Components::metallb>(u"metallb"),
    optional<&Components::traefik>(u"traefik"),
    optional<&Components::certManager>(u"certManager"),
    optional<&Components::metricsServer>(u"metricsServer"),
    optional<&Components::alerts>(u"alerts"),
    optional<&Components::monitoring>(u"monitoring"),
    optional<&Components::gatewayApi>(u"gatewayApi"),
    optional<&Components::backups>(u"backups"),
});

template <>
inline constexpr auto kFields<AppVolume> = std::to_array<Field<AppVolume>>({
    required<&AppVolume::size>(u"size"),
    required<&AppVolume::mountPath>(u"mountPath"),
    optional<&AppVolume::accessMode>(u"accessMode"),
});

template <>
inline constexpr auto kFields<AppResources> = std::to_array<Field<AppResources>>({
    optional<&AppResources::cpu>(u"cpu"),
    optional<&AppResources::memory>(u"memory"),
    optional<&AppResources::memoryLimit>(u"memoryLimit"),
});

template <>
inline constexpr auto kFields<App> = std::to_array<Field<App>>({
    required<&App::image>(u"image"),
    optional<&App::host>(u"host"),
    stated<&App::port>(u"port", Between<1, 65535>()),
    stated<&App::replicas>(u"replicas", Between<1, 100>()),
    optional<&App::follow>(u"follow"),
    optional<&App::healthPath>(u"healthPath"),
    optional<&App::credentials>(u"credentials"),
    optional<&App::env>(u"env", AsTexts()),
    optional<&App::secrets>(u"secrets", AsTexts()),
    optional<&App::volumes>(u"volumes"),
    optional<&App::resources>(u"resources"),
});

/// A chart's values, which only the chart understands.
static constexpr Field<HelmChart> chartValues()
{
    return {u"values",
        Presence::Optional,
        [](const Cursor &cursor, HelmChart &chart) {
            if (!cursor.expectMapping()) {
                return false;
            }
            chart.values = cursor.value().entries().isEmpty() ? YamlValue() : cursor.value();
            return true;
        },
        [](const LeafWriter &writer, const HelmChart &chart) {
            writer.value(flowYaml(chart.values));
        },
        [](const HelmChart &chart) { return chart.values.isNull(); }};
}

template <>
inline constexpr auto kFields<HelmChart> = std::to_array<Field<HelmChart>>({
    required<&HelmChart::repository>(u"repository"),
    required<&HelmChart::version>(u"version"),
    optional<&HelmChart::chart>(u"chart"),
    optional<&HelmChart::credentials>(u"credentials"),
    optional<&HelmChart::space>(u"namespace"),
    optional<&HelmChart::isPrivileged>(u"privileged"),
    optional<&HelmChart::after>(u"after"),
    chartValues(),
});

template <>
inline constexpr auto kFields<GitRepository> = std::to_array<Field<GitRepository>>({
    required<&GitRepository::remote>(u"remote"),
    stated<&GitRepository::branch>(u"branch"),
    optional<&GitRepository::path>(u"path"),
    optional<&GitRepository::credentials>(u"credentials"),

});

template <>
inline constexpr auto kFields<InfrastructureRepository>
    = std::to_array<Field<InfrastructureRepository>>({
        required<&GitRepository::remote>(u"remote"),
        stated<&GitRepository::branch>(u"branch"),
        optional<&GitRepository::path>(u"path"),
        optional<&GitRepository::credentials>(u"credentials"),
        optional<&InfrastructureRepository::hasTofu>(u"tofu"),
    });

template <>
inline constexpr auto kFields<GitOps> = std::to_array<Field<GitOps>>({
    optional<&GitOps::infrastructure>(u"infrastructure"),
    optional<&GitOps::workloads>(u"workloads"),
});

template <>
inline constexpr auto kFields<SecretsSettings> = std::to_array<Field<SecretsSettings>>({
    optional<&SecretsSettings::bundle>(u"bundle"),
    optional<&SecretsSettings::operators>(u"operators"),
    optional<&SecretsSettings::cluster>(u"cluster"),
});

template <>
inline constexpr auto kFields<Sources> = std::to_array<Field<Sources>>({
    optional<&Sources::isOffline>(u"offline"),
    optional<&Sources::imageFactory>(u"imageFactory"),
    optional<&Sources::fluxReleases>(u"fluxReleases"),
    optional<&Sources::charts>(u"charts", AsTexts()),
    optional<&Sources::authorities>(u"authorities", AsTexts()),
    optional<&Sources::credentials>(u"credentials", AsTexts()),
});

constexpr auto kMetadataFields = std::to_array<Field<Castle>>({
    required<&Castle::name>(u"name"),
    optional<&Castle::id>(u"id"),
    optional<&Castle::isProtected>(u"protected"),
    optional<&Castle::lifetime>(u"lifetime"),
});

/// Checked before everything else, see readCastle.
template <const QStringView &Text>
static constexpr Field<Castle> fixed(QStringView key)
{
    return {key,
        Presence::Required,
        [](const Cursor &, Castle &) { return true; },
        [](const LeafWriter &writer, const Castle &) { writer.value(Text.toString()); }};
}

template <>
inline constexpr auto kFields<Castle> = std::to_array<Field<Castle>>({
    fixed<kApiVersion>(u"apiVersion"),
    fixed<kDocumentKind>(u"kind"),
    nested<Castle, kMetadataFields>(u"metadata"),
    required<&Castle::versions>(u"versions"),
    required<&Castle::cluster>(u"cluster"),
    required<&Castle::networks>(u"networks"),
    required<&Castle::providers>(u"providers"),
    required<&Castle::groups>(u"groups"),
    optional<&Castle::components>(u"components"),
    optional<&Castle::apps>(u"apps"),
    optional<&Castle::charts>(u"charts"),
    optional<&Castle::gitops>(u"gitops"),
    optional<&Castle::secrets>(u"secrets"),
    optional<&Castle::sources>(u"sources"),
});

std::span<const Field<Castle>> castleFields()
{
    return kFields<Castle>;
}

} // namespace castello::grammar
