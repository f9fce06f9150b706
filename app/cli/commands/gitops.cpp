// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/showdoctor.h"
#include "app/cli/showstatus.h"
#include "backends/engine/flux/fluxcontrol.h"
#include "backends/engine/flux/workloads.h"
#include "backends/engine/observation/observer.h"
#include "backends/engine/operations/renewal.h"
#include "backends/engine/secrets/fluxkeys.h"
#include "model/base/text.h"
#include "model/doctor/fluxunits.h"
#include "model/generate/flux/generateflux.h"
#include "model/generate/flux/imageupdates.h"

#include <QFileInfo>

#include <algorithm>

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

/// What has no Flux has no keys either.
Async<SitePointer> openWithFlux(Arguments arguments,
    const Console *console,
    std::stop_token stop,
    decltype(&openFiles) open = openFiles,
    Plan::Purpose purpose = Plan::Purpose::Deploy)
{
    auto opened = openCastle(arguments.positional.first(), *console, purpose);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    CASTELLO_CO_TRY(site, open(arguments, *std::move(opened), stop));
    if (!site->workloads) {
        co_return failure(ErrorCode::InvalidInput,
            Text::tr("%1 has no workloads repository; set versions.flux and "
                     "gitops.workloads.remote")
                .arg(site->castle.name));
    }
    co_return site;
}

/// The exit code is that of a plan: 2 = something differs.
int showComparison(const Console &console, const QList<ObservedKustomization> &parts)
{
    QJsonArray shown;
    for (const ObservedKustomization &part : parts) {
        const QString told = part.message.isEmpty() ? Text::tr("in sync") : part.message;
        console.print(part.name + u":\n  "_s + QString(told).replace(u'\n', u"\n  "_s));
        shown.append(QJsonObject {
            {u"name"_s, part.name}, {u"differs"_s, !part.isReady}, {u"message"_s, part.message}});
    }
    console.printJson({{u"flux"_s, shown}});
    return std::ranges::all_of(parts, &ObservedKustomization::isReady) ? 0 : 2;
}

Async<int> order(
    FluxOrder wanted, Arguments arguments, const Console *console, std::stop_token stop)
{
    // Reading Git may take a token, which is looked for with those of the providers.
    const auto open = wanted == FluxOrder::Compare ? openSite : openFiles;
    CASTELLO_CO_TRY(site, openWithFlux(arguments, console, stop, open));
    QString last;
    const auto say = [console, &last](const QString &condition) {
        if (condition != last) {
            console->note(condition);
        }
        last = condition;
    };
    CASTELLO_CO_TRY(cluster, locate(site, stop));
    CASTELLO_CO_TRY(parts, orderFlux(cluster, wanted, arguments.positional.value(1), say, stop));
    if (wanted == FluxOrder::Compare) {
        co_return showComparison(*console, parts);
    }
    const QJsonArray shown = showFluxParts(*console, parts);
    console->printJson({{u"flux"_s, shown}});
    // Else Flux has only just begun to look at what it was told.
    const bool isWell = wanted != FluxOrder::Reconcile
        || std::ranges::all_of(parts, &ObservedKustomization::isReady);
    co_return isWell ? 0 : 1;
}

} // namespace

Async<int> fluxReconcile(Arguments arguments, const Console *console, std::stop_token stop)
{
    return order(FluxOrder::Reconcile, std::move(arguments), console, std::move(stop));
}

Async<int> renew(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openLivingCastle(arguments, console, stop));
    CASTELLO_CO_TRY(said, renewCertificates(site, arguments.positional.value(1), stop));
    console->print(said);
    co_return 0;
}

Async<int> fluxDiff(Arguments arguments, const Console *console, std::stop_token stop)
{
    return order(FluxOrder::Compare, std::move(arguments), console, std::move(stop));
}

Async<int> fluxDoctor(Arguments arguments, const Console *console, std::stop_token stop)
{
    const QString place = arguments.positional.first();
    QStringList folders = arguments.positional.sliced(1);
    if (QFileInfo(place).isDir()) {
        const QMap<QString, QByteArray> files = readRepositoryFolder(place);
        co_return showDoctor(
            *console, files, folders.isEmpty() ? clusterFolders(files) : folders, place);
    }
    CASTELLO_CO_TRY(site, openWithFlux(arguments, console, stop, openSite)); // as for a comparison
    CASTELLO_CO_TRY(files, fetchWorkloads(site, stop));
    if (files.branch.isEmpty()) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("the workloads repository is empty; deploy first, or specify the folder that "
                     "the generate command writes"));
    }
    co_return showDoctor(*console,
        files.branch,
        folders.isEmpty() ? QStringList {clusterFolder(site->castle)} : folders,
        {});
}

Async<int> fluxSuspend(Arguments arguments, const Console *console, std::stop_token stop)
{
    return order(FluxOrder::Suspend, std::move(arguments), console, std::move(stop));
}

Async<int> fluxResume(Arguments arguments, const Console *console, std::stop_token stop)
{
    return order(FluxOrder::Resume, std::move(arguments), console, std::move(stop));
}

Async<int> deployKey(Arguments arguments, const Console *console, std::stop_token stop)
{
    CASTELLO_CO_TRY(site, openWithFlux(arguments, console, stop));
    CASTELLO_CO_TRY(keys, ensureFluxKeys(site, {}, stop));
    const QString remote = site->castle.gitops.workloads->remote;
    if (keys.deployKey.isEmpty()) {
        console->print(Text::tr("Flux does not need a deploy key to read %1.").arg(remote));
        co_return 0;
    }
    console->note(followsImages(site->castle)
            ? Text::tr("Add this deploy key to %1 with read and write access; the cluster has the "
                       "private key:")
                  .arg(remote)
            : Text::tr("Add this deploy key to %1 with read-only access; the cluster has the "
                       "private key:")
                  .arg(remote));
    console->print(QString::fromUtf8(keys.deployKey));
    co_return 0;
}

Async<int> identityCluster(Arguments arguments, const Console *console, std::stop_token stop)
{
    // A castle with secrets of applications cannot be deployed until this command has run.
    CASTELLO_CO_TRY(
        site, openWithFlux(arguments, console, stop, openFiles, Plan::Purpose::Destroy));
    CASTELLO_CO_TRY(recipient, ensureClusterIdentity(site, stop));
    if (site->castle.secrets.cluster != recipient) {
        console->note(Text::tr(
            "Set secrets.cluster in the castle file to this age recipient (public key). The "
            "cluster can then decrypt only the secrets that are encrypted for this recipient:"));
    }
    console->print(recipient);
    co_return 0;
}

} // namespace castello::cli
