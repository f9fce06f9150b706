// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/core/sitepointer.h"
#include "backends/opening/target.h"
#include "backends/providers/providerlogins.h"
#include "backends/secrets/keystores/keystore.h"
#include "model/castle/machine.h"
#include "model/plan/filechange.h"

#include <memory>
#include <stop_token>

namespace castello {

class AddressMap;
class Clock;

/// Replaces this computer's network routes and clock at a real target, so that tests can run the
/// production code against simulated servers. A null member replaces nothing.
struct SiteEnvironment
{
    std::shared_ptr<const AddressMap> routes {};
    std::shared_ptr<const Clock> clock {};
    std::chrono::seconds leastStepTimeout {0}; ///< by that clock; Git does not run faster with it
};

/// A castle and the target to open it at. It may be copied between threads.
struct SiteRequest
{
    Castle castle {}; ///< as it is at the target: see castleAt
    Target target {};
    QString file {}; ///< the path of the castle file
    QByteArray text {}; ///< the content of that file
    std::shared_ptr<KeyStore> keys {}; ///< not needed for the lab
    QString keyStoreName {}; ///< as `--keys` names that store
    ProviderLogins logins {}; ///< for credentials that are passwords
    std::optional<double> labSpeed {}; ///< nothing = the lab keeps its speed
    SiteEnvironment environment {};
    QList<MachineId> migrations {}; ///< as ObservedWorld::migrations
    std::optional<ConflictSide> conflictWinner {}; ///< as Plan::conflictWinner

    [[nodiscard]] CommandScope scope() const;
};

/// What an operation must reach. The lab, and providers that assign addresses, are always opened.
enum class Reach { Files, Repositories, Providers };

/// Changes nothing at the target, but starts the lab. Credentials that were never used are tried,
/// and then belong to that server; if nobody can be asked, that is PermissionDenied. Errors:
/// InvalidInput (no cluster ID, contract, URL), and those of findLogin, a provider and the lab.
[[nodiscard]] Async<SitePointer> openSite(SiteRequest request, Reach reach, std::stop_token stop);

/// The files and the key store of a real target. It contacts no server, not even a provider that
/// assigns addresses. Errors: InvalidInput, as above.
[[nodiscard]] Result<std::shared_ptr<Site>> openRealFiles(const SiteRequest &request);

/// Asks the castle's real Image Factory, whatever the target, and needs no valid castle. Errors: as
/// ImageFactory.
[[nodiscard]] Async<QMap<QString, QString>> listOfferedExtensions(
    Castle castle, SiteEnvironment environment, std::stop_token stop);

} // namespace castello
