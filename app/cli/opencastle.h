// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "app/cli/arguments.h"
#include "app/cli/console.h"
#include "app/import/importjob.h"
#include "backends/async/async.h"
#include "backends/engine/core/site.h"
#include "model/document/castledocument.h"
#include "model/plan/plan.h"

#include <memory>
#include <stop_token>

namespace castello::cli {

/// A castle file that was read and found right.
struct OpenedCastle
{
    CastleDocument document;
    Castle castle;
    Plan::Purpose purpose = Plan::Purpose::Deploy; ///< for which it was found right
    QList<MachineId> migrations {}; ///< as ObservedWorld::migrations
};

/// Reads the file and shows every finding. Errors: those of the file; InvalidInput when it has
/// errors that stand in the way.
[[nodiscard]] Result<OpenedCastle> openCastle(
    const QString &path, const Console &console, Plan::Purpose purpose = Plan::Purpose::Deploy);

/// The key store that --keys names; the keychain by default.
[[nodiscard]] Result<std::shared_ptr<KeyStore>> openKeyStore(const Arguments &arguments);

/// The lab's, or the real network and the key store that --keys names.
[[nodiscard]] Async<ImportAccess> openImportAccess(Arguments arguments, std::stop_token stop);

/// Where the castle lives: the lab (started when it does not run) or its own providers.
[[nodiscard]] Async<SitePointer> openSite(
    Arguments arguments, OpenedCastle opened, std::stop_token stop);

/// The same of the file that the arguments name first, for looking inside: what would not keep it
/// from being destroyed does not stand in the way.
[[nodiscard]] Async<SitePointer> openLivingCastle(
    Arguments arguments, const Console *console, std::stop_token stop);

/// The same for what needs no provider: a castle's own are not contacted.
[[nodiscard]] Async<SitePointer> openFiles(
    Arguments arguments, OpenedCastle opened, std::stop_token stop);

} // namespace castello::cli
