// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/providers/proxmox/proxmoxcluster.h"

#include <functional>

/// The Talos images that deploys left on the storages of a castle's providers. They are a cache
/// that castles share: destroying a castle leaves them, and an image that is missing is fetched
/// again.

namespace castello {

struct CachedImage
{
    HostRef host; ///< by which it is reached; of a shared storage, the first one
    QString storage;
    QString fileName;
    QString volumeId;
    qint64 bytes = 0;
    QDateTime created; ///< invalid when not known
    bool isNeeded = false; ///< the castle's own next deploy uses it
    friend bool operator==(const CachedImage &, const CachedImage &) = default;
};

/// Ours by their names, over all hosts of the castle, each once. Errors: as the provider's.
[[nodiscard]] Async<QList<CachedImage>> listCachedImages(
    ProxmoxPointer cluster, std::stop_token stop);

/// Deletes one and waits until it is gone. Errors: PermissionDenied (Datastore.Allocate is needed),
/// and as the provider's.
[[nodiscard]] Async<void> removeCachedImage(
    ProxmoxPointer cluster, CachedImage image, std::stop_token stop);

/// Where an image that the castle's next deploy needs is missing.
struct MissingImage
{
    HostRef host;
    QString fileName; ///< on the storage
    QUrl url; ///< at the Image Factory
};

/// For a shared storage once. Errors: as the provider's.
[[nodiscard]] Async<QList<MissingImage>> listMissingImages(
    ProxmoxPointer cluster, std::stop_token stop);

/// Sends a file of this computer as that image, and waits until it lies there. Errors: InvalidInput
/// for another format by its name, and as the provider's.
[[nodiscard]] Async<void> addCachedImage(
    ProxmoxPointer cluster, MissingImage image, HttpFile file, std::stop_token stop);

/// Removes the images that a local file supplies from `missing`, and returns them. Errors:
/// InvalidInput if the castle has several images and the file has the name of none that is missing.
[[nodiscard]] Result<QList<MissingImage>> takeImagesOfFile(
    const Castle &castle, QList<MissingImage> &missing, const QString &path);

} // namespace castello
