// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/castle/foreignaddresses.h"

#include "model/base/text.h"
#include "model/castle/dualstack.h"
#include "model/providers/providerkind.h"

#include <QUrl>

#include <algorithm>
#include <array>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

/// The host of a URL, or of an image: `192.168.1.5:5000/blog:1.4`.
QString hostIn(const QString &written)
{
    return QUrl(written.contains("://"_L1) ? written : "//"_L1 + written).host();
}

class Owners
{
public:
    explicit Owners(const Castle &castle)
    {
        for (const Network &network : castle.networks) {
            m_gateways << network.gateway << network.ipv6Gateway;
        }
    }
    /// `host` may be a name.
    void add(const QString &host, const QStringList &path, const QString &owner)
    {
        const auto address = IpAddress::parse(host);
        if (address && !m_gateways.contains(*address)
            && !std::ranges::contains(m_list, *address, &ForeignAddress::address)) {
            m_list.append({*address, path, owner});
        }
    }
    [[nodiscard]] QList<ForeignAddress> take() { return std::move(m_list); }

private:
    QList<std::optional<IpAddress>> m_gateways;
    QList<ForeignAddress> m_list;
};

void addServersOf(const QString &key, const Network &network, Owners &owners)
{
    for (const IpAddress &server : network.dns) {
        owners.add(server.toString(), {u"networks"_s, key, u"dns"_s}, Text::tr("a name server"));
    }
    for (const QString &server : network.ntp) {
        owners.add(server, {u"networks"_s, key, u"ntp"_s}, Text::tr("a time server"));
    }
}

/// Where Talos is told of servers: the kind of the document, empty for the one without a kind, and
/// the way to them, in which `*` is every item or member.
struct PatchPlace
{
    QStringView kind;
    QStringView path;
};
constexpr std::array<PatchPlace, 8> kPatchPlaces {{
    {u"", u"machine.network.nameservers.*"},
    {u"", u"machine.time.servers.*"},
    {u"", u"machine.registries.mirrors.*.endpoints.*"},
    {u"", u"machine.logging.destinations.*.endpoint"},
    {u"ResolverConfig", u"nameservers.*.address"},
    {u"TimeSyncConfig", u"ntp.servers.*"},
    {u"RegistryMirrorConfig", u"endpoints.*.url"},
    {u"KmsgLogConfig", u"url"},
}};

/// The texts at such a place.
QStringList textsAt(const YamlValue &value, QStringView path)
{
    if (path.isEmpty()) {
        return {value.text()};
    }
    const qsizetype dot = path.indexOf(u'.');
    const QStringView key = dot < 0 ? path : path.first(dot);
    const QStringView rest = dot < 0 ? QStringView() : path.sliced(dot + 1);
    if (key != u"*") {
        const YamlValue *member = value.find(key);
        return member ? textsAt(*member, rest) : QStringList();
    }
    QStringList texts;
    for (const YamlValue &item : value.items()) {
        texts += textsAt(item, rest);
    }
    for (const YamlValue::Entry &entry : value.entries()) {
        texts += textsAt(entry.value, rest);
    }
    return texts;
}

void addServersOf(const QList<TalosPatch> &patches, const QStringList &path, Owners &owners)
{
    for (const TalosPatch &patch : patches) {
        for (const YamlValue &document : patch.documents) {
            const YamlValue *kind = document.find(u"kind");
            for (const PatchPlace &place : kPatchPlaces) {
                const bool isThere = place.kind == (kind ? kind->text() : QString());
                for (const QString &server :
                    isThere ? textsAt(document, place.path) : QStringList()) {
                    owners.add(IpAddress::parse(server) ? server : hostIn(server),
                        path,
                        Text::tr("a server that the machines use"));
                }
            }
        }
    }
}

void addRepository(
    const QString &key, const std::optional<GitRepository> &repository, Owners &owners)
{
    if (repository) {
        owners.add(
            hostIn(repository->remote), {u"gitops"_s, key, u"remote"_s}, Text::tr("a Git server"));
    }
}

} // namespace

QList<ForeignAddress> foreignAddresses(const Castle &castle)
{
    Owners owners(castle);
    for (const auto &[key, provider] : castle.providers.asKeyValueRange()) {
        if (const QString owner = kindOf(provider).words().server; !owner.isEmpty()) {
            owners.add(hostIn(serverOf(provider)), {u"providers"_s, key, u"url"_s}, owner.arg(key));
        }
    }
    for (const auto &[key, network] : castle.networks.asKeyValueRange()) {
        addServersOf(key, network, owners);
    }
    for (const auto &[registry, mirror] : castle.cluster.registryMirrors.asKeyValueRange()) {
        owners.add(hostIn(mirror),
            {u"cluster"_s, u"registryMirrors"_s, registry},
            Text::tr("the mirror of %1").arg(registry));
    }
    owners.add(hostIn(castle.sources.imageFactory),
        {u"sources"_s, u"imageFactory"_s},
        Text::tr("the Image Factory"));
    owners.add(hostIn(castle.sources.fluxReleases),
        {u"sources"_s, u"fluxReleases"_s},
        Text::tr("the mirror of %1").arg(u"Flux"));
    for (const auto &[chart, url] : castle.sources.charts.asKeyValueRange()) {
        owners.add(hostIn(url),
            {u"sources"_s, u"charts"_s, chart},
            Text::tr("the mirror of %1").arg(chart));
    }
    owners.add(hostIn(castle.cluster.diskEncryption),
        {u"cluster"_s, u"diskEncryption"_s},
        Text::tr("the disk encryption key server"));
    addRepository(u"infrastructure"_s, castle.gitops.infrastructure, owners);
    addRepository(u"workloads"_s, castle.gitops.workloads, owners);
    for (const auto &[name, app] : castle.apps.asKeyValueRange()) {
        owners.add(hostIn(app.image),
            {u"apps"_s, name, u"image"_s},
            Text::tr("the registry of “%1”").arg(name));
    }
    addServersOf(castle.cluster.patches, {u"cluster"_s, u"patches"_s}, owners);
    for (const Group &group : castle.groups) {
        const QStringList path {u"groups"_s, group.key};
        addServersOf(group.patches, path + QStringList {u"patches"_s}, owners);
        for (const MachineOverride &difference : group.overrides) {
            addServersOf(difference.patches, path + QStringList {u"machines"_s}, owners);
        }
    }
    return owners.take();
}

std::optional<IpAddress> placeInNetwork(const Network &network, const IpAddress &address)
{
    if (network.cidr.contains(address)) {
        return address;
    }
    if (!network.ipv6 || !network.ipv6->contains(address)
        || network.cidr.network().family() == IpAddress::Family::Ipv6) {
        return std::nullopt;
    }
    // As ipv6Beside writes it: `fd00:1::156` has the digits of 192.168.1.156.
    const auto &bytes = address.bytes();
    QStringList octets = network.cidr.network().toString().split(u'.');
    for (int place = 0; place * 8 < 32 - network.cidr.prefixLength(); ++place) {
        const std::size_t low = bytes.size() - 1 - std::size_t(place) * 2;
        octets[3 - place] = QString::number(bytes.at(low - 1) * 256 + bytes.at(low), 16);
    }
    const auto beside = IpAddress::parse(octets.join(u'.'));
    const bool isItsOwn
        = beside && network.cidr.contains(*beside) && ipv6Beside(network, *beside) == address;
    return isItsOwn ? std::optional(*beside) : std::nullopt;
}

std::optional<int> ordinalAt(const Group &group, const QString &network, const IpAddress &address)
{
    const auto index = group.addresses.value(network).indexOf(address);
    if (!index) {
        return std::nullopt;
    }
    const int ordinal = int(std::min(*index, quint64(kMaximumGroupCount))) + 1;
    return group.overrides.value(ordinal).absent ? std::nullopt : std::optional(ordinal);
}

} // namespace castello
