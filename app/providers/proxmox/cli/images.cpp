// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "backends/engine/core/site.h"
#include "backends/providers/proxmox/images/imagecache.h"
#include "backends/providers/proxmox/proxmoxprovider.h"
#include "model/base/text.h"

#include <QJsonArray>
#include <QLocale>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

QJsonObject toJson(const CachedImage &image)
{
    return {{u"host"_s, image.host.toString()},
        {u"storage"_s, image.storage},
        {u"file"_s, image.fileName},
        {u"bytes"_s, image.bytes},
        {u"created"_s, image.created.toUTC().toString(Qt::ISODate)},
        {u"needed"_s, image.isNeeded}};
}

QString lineOf(const CachedImage &image)
{
    const QLocale locale;
    return u"  %1 %2:%3  %4  %5"_s.arg(image.host.toString(),
        image.storage,
        image.fileName,
        locale.formattedDataSize(image.bytes),
        image.isNeeded ? Text::tr("in use by this castle")
                       : locale.toString(image.created.date(), QLocale::ShortFormat));
}

/// An image, and who can delete it.
struct Found
{
    CachedImage image;
    ProxmoxPointer cluster;
};

void show(const QList<Found> &images, const Console &console)
{
    QJsonArray list;
    for (const Found &found : images) {
        console.print(lineOf(found.image));
        list.append(toJson(found.image));
    }
    console.printJson({{u"images"_s, list}});
}

/// The castle's providers of this kind.
Async<QList<ProxmoxPointer>> clustersOf(
    Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, openSite(arguments, *std::move(opened), stop));
    QList<ProxmoxPointer> clusters;
    for (const auto &provider : site->providers) {
        if (const auto proxmox = std::dynamic_pointer_cast<const ProxmoxProvider>(provider)) {
            clusters.append(proxmox->cluster());
        }
    }
    co_return clusters;
}

Async<QList<Found>> findImages(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(clusters, clustersOf(arguments, console, stop));
    QList<Found> found;
    for (const ProxmoxPointer &cluster : std::as_const(clusters)) {
        CASTELLO_CO_TRY(images, listCachedImages(cluster, stop));
        for (const CachedImage &image : std::as_const(images)) {
            found.append({image, cluster});
        }
    }
    co_return found;
}

} // namespace

Async<int> imagesList(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(images, findImages(arguments, console, stop));
    if (images.isEmpty()) {
        console->print(Text::tr("There are no Talos images on the castle's storages. A deploy "
                                "downloads the images that it needs."));
    }
    show(images, *console);
    co_return 0;
}

Async<int> imagesPrune(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(images, findImages(arguments, console, stop));
    images.removeIf([](const Found &found) { return found.image.isNeeded; });
    if (images.isEmpty()) {
        console->print(Text::tr(
            "Nothing to delete: there are no Talos images that this castle does not use."));
        show(images, *console);
        co_return 0;
    }
    show(images, *console);
    console->note(Text::tr(
        "If another castle uses one of these images, it downloads the image again when needed."));
    if (!arguments.isConfirmed) {
        const auto consent
            = console->confirm(Text::tr("Delete these Talos images? Type yes:"), u"yes"_s);
        if (!consent) {
            co_return std::unexpected(consent.error());
        }
    }
    for (const auto &[image, cluster] : std::as_const(images)) {
        const auto removed = co_await removeCachedImage(cluster, image, stop);
        if (!removed) {
            co_return std::unexpected(
                Error(removed.error()).within(image.host.toString() + u' ' + image.volumeId));
        }
        console->print(Text::tr("image deleted: %1").arg(image.fileName));
    }
    co_return 0;
}

Async<int> imagesAdd(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(clusters, clustersOf(arguments, console, stop));
    const HttpFile file {arguments.positional.value(1), {}};
    QJsonArray list;
    bool isComplete = true;
    for (const ProxmoxPointer &cluster : std::as_const(clusters)) {
        CASTELLO_CO_TRY(missing, listMissingImages(cluster, stop));
        const auto images
            = file.path.isEmpty() ? missing : takeImagesOfFile(cluster->castle, missing, file.path);
        if (!images) {
            co_return std::unexpected(images.error());
        }
        isComplete = isComplete && missing.isEmpty();
        for (const MissingImage &image : *images) {
            const QString host = image.host.toString();
            list.append(QJsonObject {{u"host"_s, host}, {u"url"_s, image.url.toString()}});
            console->print(Text::tr("%1 needs the image %2").arg(host, image.url.toString()));
            if (!file.path.isEmpty()) {
                console->print(Text::tr("  uploading %1 as %2").arg(file.path, image.fileName));
                CASTELLO_CO_CHECK(addCachedImage(cluster, image, file, stop));
            }
        }
    }
    console->print(file.path.isEmpty() && !list.isEmpty()
            ? Remedy(Text::tr("Download the missing Talos image from the URL above, then upload "
                              "that exact file to the hosts with this command"),
                  SuggestedCommand {Suggestion::AddImage, arguments.scope(), {u"IMAGE"_s}})
                  .toString()
            : isComplete ? Text::tr("No Talos image is missing.")
                         : Text::tr("Other Talos images are still missing; run this command again "
                                    "without a file to list them."));
    console->printJson({{file.path.isEmpty() ? u"missing"_s : u"added"_s, list}});
    co_return 0;
}

} // namespace castello::cli
