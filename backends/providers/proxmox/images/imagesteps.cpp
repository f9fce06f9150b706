// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/api/proxmoxerror.h"
#include "backends/providers/proxmox/images/imagefile.h"
#include "backends/providers/proxmox/images/imagestate.h"
#include "backends/providers/proxmox/preflight/rights.h"
#include "backends/providers/proxmox/steps/facts.h"
#include "backends/providers/proxmox/steps/proxmoxtasks.h"
#include "backends/providers/proxmox/steps/vmsteps.h"
#include "model/base/text.h"
#include "model/providers/proxmox/talosimage.h"

namespace castello::proxmox {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kLooks = 6;
constexpr int kUploadAttempts
    = 2; ///< an upload replaces a file of its name, so repeating it is safe
constexpr auto kBetweenLooks = 5s;

/// Whether it ended well; what came of it is then looked at.
Async<bool> awaitOthers(
    ProxmoxPointer cluster, StepOrder step, Upid task, StepNotes *context, std::stop_token stop)
{
    const HostRef host {step.host->provider, task.host};
    context->report(Text::tr("waiting for an image transfer task on %1").arg(host.toString()));
    const auto ended
        = co_await cluster->client->await(task, cluster->clock, step.deadline, {}, stop);
    if (!ended && ended.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(ended.error());
    }
    co_return ended.has_value();
}

/// Waits for the host to download the image for somebody else, or for a run of ours whose answer
/// was lost. Whether it did.
Async<bool> awaitDownloads(
    ProxmoxPointer cluster, StepOrder step, QString file, StepNotes *context, std::stop_token stop)
{
    const auto proxmox = cluster->client;
    CASTELLO_CO_TRY(tasks, proxmox->runningTaskIds(*step.host, stop));
    bool hasCome = false;
    for (const Upid &task : std::as_const(tasks)) {
        if (task.type == "download"_L1 && task.id == file) {
            CASTELLO_CO_TRY(endedWell, awaitOthers(cluster, step, task, context, stop));
            hasCome = hasCome || endedWell;
        }
    }
    co_return hasCome;
}

/// What is there once nobody brings it any more: a run of ours whose answer was lost, another
/// castle, a person.
Async<ImageState::Kind> settled(
    ProxmoxPointer cluster, StepOrder step, QString file, StepNotes *context, std::stop_token stop)
{
    const auto giveUp = cluster->clock->now() + step.deadline;
    // By a task that we have seen end well.
    CASTELLO_CO_TRY(hasJustCome, awaitDownloads(cluster, step, file, context, stop));
    for (;;) {
        CASTELLO_CO_TRY(
            image, lookAtImage(cluster, *step.host, file, std::make_shared<CopiesSeen>(), stop));
        if (image.kind != ImageState::Kind::Coming) {
            co_return image.kind;
        }
        if (!image.copy && hasJustCome) {
            co_return ImageState::Kind::Whole;
        }
        if (cluster->clock->now() >= giveUp) {
            co_return failure(ErrorCode::Timeout,
                Text::tr("the image is still being copied to %1; deploy again when the copy has "
                         "finished")
                    .arg(cluster->settings.imageStorage));
        }
        if (image.copy) {
            CASTELLO_CO_TRY(endedWell, awaitOthers(cluster, step, *image.copy, context, stop));
            hasJustCome = endedWell;
        } else {
            context->report(Text::tr("waiting for the image to be copied to %1")
                    .arg(cluster->settings.imageStorage));
            CASTELLO_CO_CHECK(cluster->clock->sleepFor(kStillFor + 1s, stop));
        }
    }
}

/// Waits until a call that brings the image has done so. When its answer was lost nobody knows the
/// task: then it is looked for; nothing is sent again.
Async<void> awaitImage(ProxmoxPointer cluster,
    StepOrder step,
    QString file,
    Result<Upid> begun,
    StepNotes *context,
    std::stop_token stop)
{
    if (begun) {
        CASTELLO_CO_TRY(outcome, followTask(cluster, step, kTaskFact, *begun, context, stop));
        co_return {};
    }
    const bool isLost = begun.error().code == ErrorCode::UnknownOutcome;
    for (int look = 0; isLost && look < kLooks; ++look) {
        context->report(Text::tr(
            "checking whether the image has arrived, because a response from Proxmox was lost"));
        CASTELLO_CO_CHECK(cluster->clock->sleepFor(kBetweenLooks, stop));
        CASTELLO_CO_TRY(image, settled(cluster, step, file, context, stop));
        if (image == ImageState::Kind::Whole) {
            co_return {};
        }
    }
    co_return std::unexpected(begun.error());
}

/// Has the host fetch the image from the Image Factory.
Async<void> haveFetched(
    ProxmoxPointer cluster, StepOrder step, QString file, StepNotes *context, std::stop_token stop)
{
    const ProxmoxImage image = proxmoxImage(cluster->castle, step.image, step.group);
    const QUrl url = cluster->factory.imageUrl(
        schematicId(image.schematic), image.version, image.factoryFile());
    context->report(Text::tr("waiting for %1 to download the image").arg(step.host->toString()));
    const auto begun = co_await cluster->client->downloadImage(
        *step.host, cluster->settings.imageStorage, url, file, stop);
    CASTELLO_CO_CHECK(awaitImage(cluster, step, file, begun, context, stop));
    co_return {};
}

/// Fetches the image to this computer and sends it to the host.
Async<void> sendImage(
    ProxmoxPointer cluster, StepOrder step, QString file, StepNotes *context, std::stop_token stop)
{
    CASTELLO_CO_TRY(path,
        fetchToUs(cluster, proxmoxImage(cluster->castle, step.image, step.group), context, stop));
    const QString target = step.host->toString();
    const HttpFile local {
        path, reportPercent(context, Text::tr("uploading the image to %1: %2 %").arg(target))};
    // For another host, a busy server closes the connection before it answers, and deletes the
    // file. Source: recorded on Proxmox VE 9.2.11.
    for (int attempt = 1;; ++attempt) {
        const auto begun = co_await cluster->client->uploadImage(
            *step.host, cluster->settings.imageStorage, file, local, stop);
        const auto stored = co_await awaitImage(cluster, step, file, begun, context, stop);
        if (stored || begun || stored.error().code != ErrorCode::UnknownOutcome) {
            co_return stored;
        }
        if (attempt == kUploadAttempts) {
            co_return failureWithRemedy(ErrorCode::UnknownOutcome,
                stored.error().message,
                {Text::tr("Point the provider's “url” at %1, or set “imageTransfer: download”.")
                        .arg(step.host->host)},
                stored.error().detail);
        }
    }
}

/// `isReplaced`: half of it lies there. A download refuses to write over that, an upload does not.
Async<void> bringImage(ProxmoxPointer cluster,
    StepOrder step,
    QString file,
    bool isReplaced,
    StepNotes *context,
    std::stop_token stop)
{
    const ImageTransfer transfer = cluster->settings.imageTransfer;
    bool isFetched = transfer == ImageTransfer::Download;
    if (isFetched && isReplaced) {
        co_return failure(ErrorCode::Conflict,
            Text::tr("an interrupted copy left an incomplete image on %1; delete %2 from that "
                     "storage and deploy again")
                .arg(cluster->settings.imageStorage, file));
    }
    const Sources &sources = cluster->castle.sources;
    const bool hostsTrustIt = sources.authorityAt(sources.imageFactory).isEmpty();
    if (transfer == ImageTransfer::Auto && !isReplaced && hostsTrustIt) {
        CASTELLO_CO_TRY(permissions, cluster->client->permissions(stop));
        isFetched = mayFetch(permissions, step.host->host, cluster->capabilities());
    }
    if (isFetched) {
        const auto fetched = co_await haveFetched(cluster, step, file, context, stop);
        if (fetched || transfer != ImageTransfer::Auto || !saysCannotFetch(fetched.error())) {
            co_return fetched;
        }
        context->report(Text::tr(
            "uploading the image from this computer, because %1 cannot reach the Image Factory")
                .arg(step.host->toString()));
    }
    CASTELLO_CO_CHECK(sendImage(cluster, step, file, context, stop));
    co_return {};
}

} // namespace

Async<QString> ensureImage(
    ProxmoxPointer cluster, StepOrder step, StepNotes *context, std::stop_token stop)
{
    const QString storage = cluster->settings.imageStorage;
    const ProxmoxImage wanted = proxmoxImage(cluster->castle, step.image, step.group);
    const QString file = wanted.fileName();
    CASTELLO_CO_CHECK(awaitEarlierTask(cluster, step, kTaskFact, context, stop));
    CASTELLO_CO_TRY(before, settled(cluster, step, file, context, stop));
    if (before == ImageState::Kind::Whole) {
        co_return Text::tr("the image is stored on %1").arg(storage);
    }
    const QString id = schematicId(wanted.schematic);
    context->report(Text::tr("registering the schematic with the Image Factory"));
    CASTELLO_CO_CHECK(
        cluster->factory.registerSchematic(canonicalText(wanted.schematic), id, stop));
    context->report(Text::tr("waiting for the Image Factory to build the image"));
    CASTELLO_CO_CHECK(cluster->factory.warmImage(id, wanted.version, wanted.factoryFile(), stop));
    const bool isTorn = before == ImageState::Kind::Torn;
    const auto brought = co_await bringImage(cluster, step, file, isTorn, context, stop);
    if (!brought && (isTorn || brought.error().code == ErrorCode::Cancelled)) {
        co_return std::unexpected(brought.error());
    }
    if (!brought) {
        // Somebody else may have been quicker: then a download refuses to write over theirs.
        const auto now = co_await settled(cluster, step, file, context, stop);
        if (!now || *now != ImageState::Kind::Whole) {
            co_return std::unexpected(brought.error());
        }
    }
    CASTELLO_CO_TRY(image, cluster->client->findImage(*step.host, storage, file, stop));
    if (!image) {
        co_return failure(ErrorCode::Unexpected,
            Text::tr(
                "the download succeeded, but the image is not on %1; check the task in Proxmox")
                .arg(storage));
    }
    co_return Text::tr("the image is stored on %1").arg(storage);
}

} // namespace castello::proxmox
