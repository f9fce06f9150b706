// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/images/imagecache.h"

#include "backends/providers/proxmox/images/imageformat.h"
#include "model/providers/proxmox/talosimage.h"

#include <algorithm>

namespace castello {

using namespace std::chrono_literals;

namespace {

constexpr auto kPatience = 900s; ///< with one deletion

Async<bool> isShared(ProxmoxPointer cluster, HostRef host, QString storage, std::stop_token stop)
{
    CASTELLO_CO_TRY(storages, cluster->client->storages(host, stop));
    const auto found = std::ranges::find(storages, storage, &ProxmoxStorage::name);
    co_return found != storages.end() && found->isShared;
}

Async<QList<ProxmoxVolume>> readBothKinds(
    ProxmoxPointer cluster, HostRef host, QString storage, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    CASTELLO_CO_TRY(volumes, proxmox->images(host, storage, ImagePath::Iso, stop));
    if (cluster->capabilities().canImportImages()) {
        CASTELLO_CO_TRY(disks, proxmox->images(host, storage, ImagePath::Import, stop));
        volumes += disks;
    }
    co_return volumes;
}

} // namespace

Async<QList<CachedImage>> listCachedImages(ProxmoxPointer cluster, std::stop_token stop)
{
    CASTELLO_CO_TRY(ways, chooseImageWays(cluster, stop));
    QList<CachedImage> images;
    const QString storage = cluster->settings.imageStorage;
    bool hasSeenAll = false; // a shared one, at its first host
    for (const HostRef &host : cluster->castle.hosts()) {
        if (host.provider != cluster->key || hasSeenAll) {
            continue;
        }
        CASTELLO_CO_TRY(shared, isShared(cluster, host, storage, stop));
        hasSeenAll = shared;
        const QString needed = imageFileName(proxmoxSchematic(cluster->castle),
            cluster->castle.versions.talos,
            ways.value(host, ImagePath::Import));
        CASTELLO_CO_TRY(volumes, readBothKinds(cluster, host, storage, stop));
        for (const ProxmoxVolume &volume : std::as_const(volumes)) {
            const QString fileName = volume.id.section(u'/', -1);
            if (isImageFileName(fileName)) {
                images.append({host,
                    storage,
                    fileName,
                    volume.id,
                    volume.bytes,
                    volume.created,
                    fileName == needed});
            }
        }
    }
    co_return images;
}

Async<void> removeCachedImage(ProxmoxPointer cluster, CachedImage image, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    CASTELLO_CO_TRY(task, proxmox->removeVolume(image.host, image.volumeId, stop));
    CASTELLO_CO_TRY(outcome, proxmox->await(task, cluster->clock, kPatience, {}, stop));
    co_return {};
}

} // namespace castello
