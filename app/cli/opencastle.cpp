// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/opencastle.h"

#include "app/cli/secretinput.h"
#include "backends/engine/core/keystores.h"
#include "backends/opening/lab/rehearsal.h"
#include "backends/opening/opensite.h"
#include "model/base/text.h"
#include "model/providers/porting.h"
#include "model/validate/obstacles.h"
#include "model/validate/validate.h"

namespace castello::cli {

using namespace Qt::StringLiterals;

namespace {

/// A replica has rules of its own, which the file's findings do not show.
Result<void> takeToProvider(const Arguments &arguments, OpenedCastle &opened)
{
    const auto there = checkedCastleAt(opened.castle, arguments.target.provider);
    if (!there) {
        return std::unexpected(there.error());
    }
    if (!arguments.target.provider.isEmpty() && there->providers.size() > 1) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("the castle uses several providers (%1), and a command applies to all of "
                     "them; omit --provider")
                .arg(there->providers.keys().join(u", ")));
    }
    if (there->replica && countObstacles(validate(*there), opened.purpose) > 0) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("the castle cannot be deployed on “%1” without changes; “castello port FILE "
                     "--to %1” shows why")
                .arg(there->replica->provider));
    }
    opened.castle = *there;
    return {};
}

Async<SitePointer> openAtTarget(
    Arguments arguments, OpenedCastle opened, Reach reach, std::stop_token stop)
{
    const auto keys = takeToProvider(arguments, opened).and_then([&arguments] {
        return arguments.target.isLab() ? Result<std::shared_ptr<KeyStore>>()
                                        : openKeyStore(arguments);
    });
    if (!keys) {
        co_return std::unexpected(keys.error());
    }
    const SiteRequest request {opened.castle,
        arguments.target,
        opened.document.fileName(),
        opened.document.text(),
        *keys,
        arguments.keys,
        ProviderLogins(askCode),
        arguments.speed,
        {},
        opened.migrations,
        arguments.conflictWinner};
    co_return co_await castello::openSite(request, reach, stop);
}

} // namespace

Result<OpenedCastle> openCastle(const QString &path, const Console &console, Plan::Purpose purpose)
{
    auto document = CastleDocument::open(path);
    if (!document) {
        return std::unexpected(std::move(document).error());
    }
    console.show(document->diagnostics(), path);
    if (!document->castle() || countObstacles(document->diagnostics(), purpose) > 0) {
        return failure(
            ErrorCode::InvalidInput, Text::tr("%1 has errors; nothing was done").arg(path));
    }
    const Castle castle = *document->castle();
    return OpenedCastle {*std::move(document), castle, purpose};
}

Result<std::shared_ptr<KeyStore>> openKeyStore(const Arguments &arguments)
{
    return castello::openKeyStore(arguments.keys, readPassphrase);
}

Async<ImportAccess> openImportAccess(Arguments arguments, std::stop_token stop)
{
    if (arguments.target.isLab()) {
        CASTELLO_CO_TRY(lab, openLabAccess(stop));
        const ImportAccess access {lab.keys, lab.addresses, lab.addedCertificateNames};
        co_return access;
    }
    const ImportAccess access {openKeyStore(arguments)};
    if (!access.keys && !arguments.keys.isEmpty()) {
        co_return std::unexpected(access.keys.error());
    }
    co_return access;
}

Async<SitePointer> openSite(Arguments arguments, OpenedCastle opened, std::stop_token stop)
{
    return openAtTarget(std::move(arguments), std::move(opened), Reach::Providers, std::move(stop));
}

Async<SitePointer> openLivingCastle(
    Arguments arguments, const Console *console, std::stop_token stop)
{
    auto opened = openCastle(arguments.positional.first(), *console, Plan::Purpose::Destroy);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    co_return co_await openSite(arguments, *std::move(opened), stop);
}

Async<SitePointer> openFiles(Arguments arguments, OpenedCastle opened, std::stop_token stop)
{
    // Upkeep commits the list of volumes.
    const Reach reach = arguments.command == u"upkeep" ? Reach::Repositories : Reach::Files;
    return openAtTarget(std::move(arguments), std::move(opened), reach, std::move(stop));
}

} // namespace castello::cli
