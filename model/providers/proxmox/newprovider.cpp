// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/newprovider.h"

#include "model/base/text.h"
#include "model/castle/addressuse.h"
#include "model/edit/castlechange.h"
#include "model/edit/freeplaces.h"
#include "model/edit/itempath.h"
#include "model/providers/proxmox/proxmoxkind.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// An address that stands for a server of a person's own, and that nothing in the castle has.
QString usualServer(const Castle &castle)
{
    IpAddress address = IpAddress::parse(u"192.168.1.10").value();
    const QList<AddressUse> uses = addressUses(castle);
    const auto hasIt = [&address](const AddressUse &use) {
        return use.range.contains(address) && use.path.first() != u"networks";
    };
    for (qsizetype tries = 0; tries < uses.size(); ++tries) { // each of them is passed once
        const auto use = std::ranges::find_if(uses, hasIt);
        address = use == uses.end() ? address : use->range.last().advanced(1);
    }
    return address.toString();
}

QString whatIsMissing(const ProxmoxSettings &provider)
{
    if (provider.hosts.isEmpty()) {
        return Text::tr("Choose at least one host");
    }
    if (provider.pool.isEmpty()) {
        return Text::tr("Name the resource pool for the machines");
    }
    if (provider.diskStorage.isEmpty() || provider.imageStorage.isEmpty()) {
        return Text::tr("Choose a storage for the disks and one for the images");
    }
    return {};
}

} // namespace

ProxmoxSettings usualProvider(const Castle &castle)
{
    ProxmoxSettings provider;
    provider.url = u"https://%1:8006"_s.arg(usualServer(castle));
    provider.credentials = u"proxmox"_s;
    provider.pool = castle.name;
    provider.diskStorage = u"local-lvm"_s;
    provider.imageStorage = u"local"_s;
    for (const QString &network : castle.networks.keys()) {
        provider.bridges.insert(network, kUsualBridge);
    }
    return provider;
}

Result<Addition> importProvider(
    const Castle &castle, const QString &key, const ProxmoxSettings &provider)
{
    static const QRegularExpression name(uR"(\A[A-Za-z0-9]([A-Za-z0-9_-]*[A-Za-z0-9])?\z)"_s);
    if (!name.match(key).hasMatch()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not a valid provider name; use letters, digits and hyphens")
                .arg(key));
    }
    if (const QString missing = whatIsMissing(provider); !missing.isEmpty()) {
        return failure(ErrorCode::InvalidInput, missing);
    }
    Castle after = castle;
    ProxmoxSettings &written = after.providers[key].emplace<ProxmoxSettings>(provider);
    for (const HostRef &host : castle.hosts()) {
        const bool isInUse = std::ranges::any_of(
            castle.groups, [&host](const Group &group) { return group.hosts.contains(host); });
        if (host.provider == key && isInUse && !written.hosts.contains(host.host)) {
            written.hosts.append(host.host);
        }
    }
    const DocumentChange change = changeBetween(
        Text::tr("Import %n host(s) of %1", nullptr, int(provider.hosts.size())).arg(key),
        castle,
        after);
    return Addition {change, providerPath(key)};
}

QString usualProviderName(const Castle &castle)
{
    const auto known = providersOf<ProxmoxSettings>(castle);
    return known.isEmpty() ? freeName(u"home"_s, castle.providers.keys()) : known.firstKey();
}

QString credentialsName(const Castle &castle, const QString &key)
{
    const QString own = proxmoxOf(castle.providers.value(key)).credentials;
    if (!own.isEmpty()) {
        return own;
    }
    const bool isTaken = std::ranges::any_of(castle.providers,
        [](const ProviderSettings &other) { return proxmoxOf(other).credentials == u"proxmox"; });
    return isTaken ? u"proxmox-"_s + key : u"proxmox"_s;
}

} // namespace castello
