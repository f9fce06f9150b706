// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/images/imagecache.h"

#include "backends/providers/proxmox/images/imageformat.h"
#include "backends/providers/proxmox/images/imagestate.h"
#include "model/base/shellword.h"
#include "model/base/text.h"
#include "model/providers/proxmox/talosimage.h"

#include <QFileInfo>

#include <algorithm>

namespace castello {

using namespace std::chrono_literals;

namespace {

constexpr auto kPatience = 900s; ///< with one deletion or copy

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
    auto task = co_await proxmox->removeVolume(image.host, image.volumeId, stop);
    if (!task) {
        if (task.error().detail.contains(u"Datastore.Allocate")) {
            task.error().message
                = Text::tr(
                    "Deleting takes Datastore.Allocate, which lets a token delete anything on %1, "
                    "so Castello asks for it nowhere. As root on %2 run: pvesm free %3")
                      .arg(image.storage, image.host.host, shellWord(image.volumeId));
        }
        co_return std::unexpected(task.error());
    }
    CASTELLO_CO_TRY(outcome, proxmox->await(*task, cluster->clock, kPatience, {}, stop));
    co_return {};
}

Async<QList<MissingImage>> listMissingImages(ProxmoxPointer cluster, std::stop_token stop)
{
    CASTELLO_CO_TRY(ways, chooseImageWays(cluster, stop));
    const Schematic schematic = proxmoxSchematic(cluster->castle);
    const QString version = cluster->castle.versions.talos;
    QList<MissingImage> missing;
    for (const auto &[host, way] : ways.asKeyValueRange()) {
        const QString name = imageFileName(schematic, version, way);
        CASTELLO_CO_TRY(
            image, lookAtImage(cluster, host, name, std::make_shared<CopiesSeen>(), stop));
        if (image.kind != ImageState::Kind::Whole && image.kind != ImageState::Kind::Coming) {
            missing.append({host,
                name,
                cluster->factory.imageUrl(schematicId(schematic), version, factoryFile(way))});
        }
        CASTELLO_CO_TRY(shared, isShared(cluster, host, cluster->settings.imageStorage, stop));
        if (shared) {
            break;
        }
    }
    co_return missing;
}

Async<void> addCachedImage(
    ProxmoxPointer cluster, MissingImage image, HttpFile file, std::stop_token stop)
{
    const QFileInfo given(file.path);
    if (!given.isFile() || given.size() == 0
        || given.suffix() != QFileInfo(image.fileName).suffix()) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not the file that %2 needs; fetch %3")
                .arg(file.path, image.host.toString(), image.url.toString()));
    }
    CASTELLO_CO_TRY(task,
        cluster->client->uploadImage(
            image.host, cluster->settings.imageStorage, image.fileName, file, stop));
    CASTELLO_CO_TRY(outcome, cluster->client->await(task, cluster->clock, kPatience, {}, stop));
    co_return {};
}

} // namespace castello
