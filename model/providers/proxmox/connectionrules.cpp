// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/edit/alterations.h"
#include "model/providers/providerkind.h"
#include "model/providers/proxmox/proxmoxrules.h"
#include "model/validate/quickfixes.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

quickfix::Fix addBridge(const Castle &castle, const QString &provider, const QString &network)
{
    Castle after = castle;
    for (Group &group : after.groups) {
        connectProviders(after, group);
    }
    const QString bridge = networkAt(after.providers.value(provider), network);
    return quickfix::ifChanged(Text::tr("Set the value to %1").arg(bridge), castle, after);
}

} // namespace

void checkConnections(const Castle &castle, Findings &findings)
{
    static const QRegularExpression url(
        uR"(\Ahttps://(?:[\w.-]+|\[[0-9a-fA-F:]+\])(?::\d{1,5})?/?\z)"_s);
    static const QRegularExpression fingerprint(uR"(\A[0-9A-Fa-f]{2}(?::[0-9A-Fa-f]{2}){31}\z)"_s);
    const auto providers = providersOf<ProxmoxSettings>(castle);
    for (const auto &[key, provider] : providers.asKeyValueRange()) {
        const QStringList path {u"providers"_s, key};
        if (!url.match(provider.url).hasMatch()) {
            findings.error("provider-url",
                path + QStringList {u"url"_s},
                Text::tr("This is not a valid Proxmox server address; use a URL such as "
                         "https://192.168.1.10:8006"));
        }
        if (!provider.fingerprint.isEmpty()
            && !fingerprint.match(provider.fingerprint).hasMatch()) {
            findings.error("provider-fingerprint",
                path + QStringList {u"fingerprint"_s},
                Text::tr("This is not a SHA-256 fingerprint; write 32 pairs of hexadecimal "
                         "digits with colons"));
        }
        if (!provider.authority.isEmpty() && certificatesAsPem(provider.authority).isEmpty()) {
            findings.error("provider-authority",
                path + QStringList {u"authority"_s},
                Text::tr("This is not a certificate; use the contents of /etc/pve/pve-root-ca.pem "
                         "on the server"));
        }
    }
    for (const Group &group : castle.groups) {
        for (const HostRef &host : group.hosts) {
            const auto provider = providers.constFind(host.provider);
            for (const auto &[network, range] : group.addresses.asKeyValueRange()) {
                if (provider != providers.cend() && provider->bridges.value(network).isEmpty()) {
                    findings.error("bridge-missing",
                        {u"providers"_s, host.provider, u"bridges"_s},
                        Text::tr("Network “%1” is used by group “%2”, but this provider has no "
                                 "bridge for it")
                            .arg(network, group.key),
                        {},
                        addBridge(castle, host.provider, network));
                }
            }
        }
    }
}

} // namespace castello
