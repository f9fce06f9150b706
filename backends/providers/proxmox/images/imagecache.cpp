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
        QStringList needed;
        for (const Group &group : std::as_const(cluster->castle.groups)) {
            needed.append(
                proxmoxImage(cluster->castle, ways.value(host, ImagePath::Import), group.key)
                    .fileName());
        }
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
                    needed.contains(fileName)});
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
            task.error().message = Text::tr(
                "Deleting an image requires Datastore.Allocate. That privilege lets a token delete "
                "anything on %1, so Castello never requests it. As root on %2, run: pvesm free %3")
                                       .arg(image.storage,
                                           image.host.host,
                                           shellWord(image.volumeId));
        }
        co_return std::unexpected(task.error());
    }
    CASTELLO_CO_TRY(outcome, proxmox->await(*task, cluster->clock, kPatience, {}, stop));
    co_return {};
}

Async<QList<MissingImage>> listMissingImages(ProxmoxPointer cluster, std::stop_token stop)
{
    CASTELLO_CO_TRY(ways, chooseImageWays(cluster, stop));
    QList<MissingImage> missing;
    QStringList shared; // files that one host has answered for all
    for (const auto &[host, way] : ways.asKeyValueRange()) {
        for (const QString &owner : imageOwnersOn(cluster->castle, host)) {
            const ProxmoxImage wanted = proxmoxImage(cluster->castle, way, owner);
            const QString name = wanted.fileName();
            if (shared.contains(name)) {
                continue;
            }
            CASTELLO_CO_TRY(
                image, lookAtImage(cluster, host, name, std::make_shared<CopiesSeen>(), stop));
            if (image.kind != ImageState::Kind::Whole && image.kind != ImageState::Kind::Coming) {
                missing.append({host,
                    name,
                    cluster->factory.imageUrl(
                        schematicId(wanted.schematic), wanted.version, wanted.factoryFile())});
            }
            CASTELLO_CO_TRY(
                isForAll, isShared(cluster, host, cluster->settings.imageStorage, stop));
            if (isForAll) {
                shared.append(name);
            }
        }
    }
    co_return missing;
}

Result<QList<MissingImage>> takeImagesOfFile(
    const Castle &castle, QList<MissingImage> &missing, const QString &path)
{
    const auto hasOtherImage = [&castle](const Group &group) {
        return imageOwner(castle, group.key) != imageOwner(castle, castle.groups.first().key);
    };
    if (missing.isEmpty() || std::ranges::none_of(castle.groups, hasOtherImage)) {
        return std::exchange(missing, {});
    }
    const auto isIt = [name = QFileInfo(path).fileName()](
                          const MissingImage &image) { return image.fileName == name; };
    QList<MissingImage> taken;
    std::ranges::copy_if(missing, std::back_inserter(taken), isIt);
    if (missing.removeIf(isIt) == 0) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("The groups use different Talos images, so the file name must identify the "
                     "image to upload. Save %1 as %2")
                .arg(missing.first().url.toString(), missing.first().fileName));
    }
    return taken;
}

Async<void> addCachedImage(
    ProxmoxPointer cluster, MissingImage image, HttpFile file, std::stop_token stop)
{
    const QFileInfo given(file.path);
    if (!given.isFile() || given.size() == 0
        || given.suffix() != QFileInfo(image.fileName).suffix()) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("“%1” is not the image file that %2 needs; download %3")
                .arg(file.path, image.host.toString(), image.url.toString()));
    }
    CASTELLO_CO_TRY(task,
        cluster->client->uploadImage(
            image.host, cluster->settings.imageStorage, image.fileName, file, stop));
    CASTELLO_CO_TRY(outcome, cluster->client->await(task, cluster->clock, kPatience, {}, stop));
    co_return {};
}

} // namespace castello
