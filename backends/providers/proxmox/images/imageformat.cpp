// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/images/imageformat.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

ImagePath imageWayOn(
    const ProxmoxSettings &provider, const ProxmoxCapabilities &server, const QStringList &content)
{
    if (provider.image != ImagePath::Auto) {
        return provider.image;
    }
    const bool takesIsosOnly = content.contains("iso"_L1) && !content.contains("import"_L1);
    return server.canImportImages() && !takesIsosOnly ? ImagePath::Import : ImagePath::Iso;
}

namespace {

/// By host, the types of content that a storage takes.
QMap<QString, QStringList> contentOn(const ProxmoxInventory &inventory, const QString &storage)
{
    QMap<QString, QStringList> content;
    for (const auto &[host, storages] : inventory.storages.asKeyValueRange()) {
        const auto it = std::ranges::find(storages, storage, &ProxmoxStorage::name);
        if (it != storages.cend()) {
            content.insert(host, it->content);
        }
    }
    return content;
}

} // namespace

Async<QMap<HostRef, ImagePath>> chooseImageWays(ProxmoxPointer cluster, std::stop_token stop)
{
    CASTELLO_CO_CHECK(learnRelease(cluster, stop));
    QMap<HostRef, ImagePath> ways;
    const ProxmoxSettings &settings = cluster->settings;
    if (!settings.templateVm.isEmpty()) {
        co_return ways;
    }
    const ProxmoxCapabilities server = cluster->capabilities();
    QMap<QString, QStringList> content;
    if (settings.image == ImagePath::Auto && server.canImportImages()) {
        if (cluster->inventory.hosts.isEmpty()) {
            CASTELLO_CO_TRY(inventory, cluster->client->inventory(stop));
            cluster->inventory = inventory;
        }
        content = contentOn(cluster->inventory, settings.imageStorage);
    }
    for (const HostRef &host : std::as_const(cluster->hosts)) {
        ways.insert(host, imageWayOn(settings, server, content.value(host.host)));
    }
    co_return ways;
}

} // namespace castello
