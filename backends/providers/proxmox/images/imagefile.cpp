// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/images/imagefile.h"

#include "model/base/text.h"
#include "model/system/files.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>

#include <utility>

namespace castello::proxmox {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Under a name of this process's own until it is complete.
Async<void> download(ProxmoxPointer cluster,
    ProxmoxImage image,
    QString path,
    StepNotes *context,
    std::stop_token stop)
{
    const QString part = u"%1.%2.part"_s.arg(path).arg(QCoreApplication::applicationPid());
    const HttpFile target {
        part, reportPercent(context, Text::tr("downloading the image to this computer: %1 %"))};
    const auto fetched = co_await cluster->factory.fetchImage(
        schematicId(image.schematic), image.version, image.factoryFile(), target, stop);
    const bool isInPlace = fetched && (renameFile(part, path) || QFile::exists(path));
    QFile::remove(part); // what is left of it
    if (isInPlace || !fetched) {
        co_return fetched;
    }
    co_return failure(ErrorCode::InvalidInput, Text::tr("%1 cannot be written").arg(path));
}

} // namespace

Async<QString> fetchToUs(
    ProxmoxPointer cluster, ProxmoxImage image, StepNotes *context, std::stop_token stop)
{
    const QString file = image.fileName();
    const QString path = cluster->images->path + u'/' + file;
    while (cluster->images->onTheirWay.contains(file)) {
        context->report(
            Text::tr("waiting for this computer to download the same image for another host"));
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(1s, stop));
    }
    if (QFile::exists(path)) {
        co_return path;
    }
    if (!QDir().mkpath(cluster->images->path)) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("cannot create the folder %1").arg(cluster->images->path));
    }
    cluster->images->onTheirWay.insert(file);
    const auto downloaded = co_await download(cluster, image, path, context, stop);
    cluster->images->onTheirWay.remove(file);
    if (!downloaded) {
        co_return std::unexpected(downloaded.error());
    }
    co_return path;
}

HttpProgress reportPercent(StepNotes *context, const QString &text)
{
    return [context, text, last = -1](qint64 done, qint64 total) mutable {
        const int percent = total > 0 ? int(100 * done / total) : 0;
        if (std::exchange(last, percent) != percent) {
            context->report(text.arg(percent));
        }
    };
}

} // namespace castello::proxmox
