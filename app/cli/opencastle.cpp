// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/opencastle.h"

#include "app/cli/secretinput.h"
#include "backends/engine/keystores.h"
#include "backends/engine/observer.h"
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
    const auto there = checkedCastleAt(opened.castle, arguments.provider);
    if (!there) {
        return std::unexpected(there.error());
    }
    if (!arguments.provider.isEmpty() && there->providers.size() > 1) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("the castle spans %1, and a command works on all of it; leave --provider out")
                .arg(there->providers.keys().join(u", ")));
    }
    if (there->replica && countObstacles(validate(*there), opened.purpose) > 0) {
        return failure(ErrorCode::InvalidInput,
            Text::tr(
                "the castle cannot live at “%1” as it is; “castello port FILE --to %1” says why")
                .arg(there->replica->provider));
    }
    opened.castle = *there;
    return {};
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
    if (arguments.isLab()) {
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
    if (const auto taken = takeToProvider(arguments, opened); !taken) {
        co_return std::unexpected(taken.error());
    }
    if (arguments.isLab()) {
        co_return co_await openRehearsal(opened.castle, arguments.speed, stop);
    }
    const auto keys = openKeyStore(arguments);
    if (!keys) {
        co_return std::unexpected(keys.error());
    }
    co_return co_await openRealSite(
        opened.castle, opened.document.fileName(), *keys, ProviderLogins(askCode), stop);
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
    if (const auto taken = takeToProvider(arguments, opened); !taken) {
        co_return std::unexpected(taken.error());
    }
    if (arguments.isLab() || hasAssignedAddresses(opened.castle)) {
        co_return co_await openSite(arguments, opened, stop);
    }
    const auto keys = openKeyStore(arguments);
    if (!keys) {
        co_return std::unexpected(keys.error());
    }
    if (arguments.command == u"upkeep") { // which commits the list of volumes
        co_return co_await openWithRepositories(
            opened.castle, opened.document.fileName(), *keys, stop);
    }
    co_return openWithoutProviders(opened.castle, opened.document.fileName(), *keys);
}

} // namespace castello::cli
