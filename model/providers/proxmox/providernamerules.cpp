// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/providerkind.h"
#include "model/providers/proxmox/proxmoxrules.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

// Source: Proxmox VE API 9.2, formats pve-poolid, pve-storage-id, pve-bridge-id and pve-node.
const QRegularExpression kPool(uR"(\A[A-Za-z0-9._-]+(/[A-Za-z0-9._-]+){0,2}\z)"_s);
const QRegularExpression kStorage(uR"(\A[A-Za-z][A-Za-z0-9._-]*[A-Za-z0-9]\z)"_s);
const QRegularExpression kBridge(uR"(\A[A-Za-z0-9._-]+\z)"_s);
const QRegularExpression kHost(uR"(\A[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?\z)"_s);

} // namespace

void checkProviderNames(const Castle &castle, Findings &findings)
{
    const auto check
        = [&findings](const QString &name, const QRegularExpression &form, const QStringList &at) {
              if (!name.isEmpty() && !form.match(name).hasMatch()) {
                  findings.error("provider-names",
                      at,
                      QCoreApplication::translate("castello::Validate",
                          "“%1” is not a valid name in Proxmox; enter the name as Proxmox shows it")
                          .arg(name));
              }
          };
    const auto providers = providersOf<ProxmoxSettings>(castle);
    for (const auto &[key, provider] : providers.asKeyValueRange()) {
        const QStringList path {u"providers"_s, key};
        check(provider.pool, kPool, path + QStringList {u"pool"_s});
        check(provider.diskStorage, kStorage, path + QStringList {u"storage"_s, u"disks"_s});
        check(provider.imageStorage, kStorage, path + QStringList {u"storage"_s, u"images"_s});
        for (const auto &[network, bridge] : provider.bridges.asKeyValueRange()) {
            check(bridge, kBridge, path + QStringList {u"bridges"_s, network});
        }
        for (const QString &host : provider.hosts) {
            check(host, kHost, path + QStringList {u"hosts"_s});
        }
    }
    for (const Group &group : groupsOnProxmox(castle)) {
        check(group.proxmox.storage, kStorage, {u"groups"_s, group.key, u"storage"_s});
        for (const auto &[disk, options] : group.diskOptions.asKeyValueRange()) {
            check(options.storage,
                kStorage,
                {u"groups"_s, group.key, u"dataDisks"_s, disk, u"storage"_s});
        }
        for (const HostRef &host : group.hosts) {
            check(host.host, kHost, {u"groups"_s, group.key, u"hosts"_s});
        }
        for (const MachineOverride &difference : group.overrides) {
            check(difference.host.value_or(HostRef()).host,
                kHost,
                {u"groups"_s, group.key, u"machines"_s});
        }
    }
}

} // namespace castello
