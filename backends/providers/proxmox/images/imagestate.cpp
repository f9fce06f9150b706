// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/images/imagestate.h"

#include "backends/providers/proxmox/api/vmwire.h"

#include <QFileInfo>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kClocksApart = 5; ///< seconds, between the hosts of a cluster

/// An upload is copied by the host that took the file, whichever the file is for.
Async<void> seeCopies(
    ProxmoxPointer cluster, std::shared_ptr<CopiesSeen> seen, std::stop_token stop)
{
    if (seen->copies) {
        co_return {};
    }
    const auto proxmox = cluster->client;
    QList<ProxmoxHost> hosts = cluster->inventory.hosts;
    if (hosts.isEmpty()) {
        CASTELLO_CO_TRY(listed, proxmox->hosts(stop));
        hosts = listed;
    }
    QList<Upid> copies;
    for (const ProxmoxHost &host : std::as_const(hosts)) {
        if (!host.isOnline) {
            continue;
        }
        const HostRef place {cluster->key, host.name};
        const auto tasks = co_await proxmox->runningTaskIds(place, stop);
        if (!tasks && tasks.error().code == ErrorCode::Cancelled) {
            co_return std::unexpected(tasks.error());
        }
        copies += tasks.value_or(QList<Upid>()); // a host that does not answer copies nothing
    }
    copies.removeIf([](const Upid &task) { return task.type != "imgcopy"_L1; });
    QDateTime now = cluster->time ? cluster->time() : QDateTime();
    if (!cluster->time) {
        CASTELLO_CO_TRY(release, proxmox->release(stop));
        now = release.date;
    }
    seen->copies = copies;
    seen->now = now;
    co_return {};
}

/// Whether the task may have written a file that was changed last at that time: it does not say
/// what it copies.
bool mayWrite(const Upid &task, const QDateTime &changed)
{
    return changed.isValid() && changed >= task.startedAt.addSecs(-kClocksApart);
}

/// Whether it is the beginning of the file that this computer keeps to send it. By more than two
/// builds of one image differ.
bool isTorn(const ProxmoxCluster &cluster, const QString &file, qint64 bytes)
{
    const QFileInfo ours(cluster.images->path + u'/' + file);
    return ours.isFile() && bytes < ours.size() - ours.size() / 100;
}

} // namespace

Async<ImageState> lookAtImage(ProxmoxPointer cluster,
    HostRef host,
    QString file,
    std::shared_ptr<CopiesSeen> seen,
    std::stop_token stop)
{
    const QString storage = cluster->settings.imageStorage;
    CASTELLO_CO_TRY(images, cluster->client->images(host, storage, imageWay(file), stop));
    const auto image = std::ranges::find_if(
        images, [&file](const ProxmoxVolume &volume) { return volume.id.endsWith(u'/' + file); });
    if (image == images.end()) {
        co_return ImageState {};
    }
    CASTELLO_CO_CHECK(seeCopies(cluster, seen, stop));
    const QDateTime changed = image->created; // a host tells when it last changed
    for (const Upid &task : std::as_const(*seen->copies)) {
        if (mayWrite(task, changed)) {
            co_return ImageState {ImageState::Kind::Coming, task};
        }
    }
    const QDateTime now = seen->now;
    if (changed.isValid() && now.isValid() && std::abs(changed.secsTo(now)) < kStillFor.count()) {
        co_return ImageState {ImageState::Kind::Coming};
    }
    co_return ImageState {
        isTorn(*cluster, file, image->bytes) ? ImageState::Kind::Torn : ImageState::Kind::Whole};
}

} // namespace castello
