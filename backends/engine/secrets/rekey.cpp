// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/secrets/rekey.h"

#include "backends/engine/core/site.h"
#include "backends/engine/secrets/infrastructure.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/secrets/sops/sopsfile.h"
#include "model/providers/porting.h"

#include <QCoreApplication>
#include <QDir>

#include <algorithm>

namespace castello {

namespace {

QStringList encryptedFiles(const Site &site)
{
    QStringList paths {QDir(site.filesFolder)
            .absoluteFilePath(encryptedPath(ownFile(site.castle, kKubeconfigFile)))};
    for (const QString &file : filesToKeep(site)) {
        if (file != site.castleFile) {
            paths.append(QDir(site.filesFolder).absoluteFilePath(file));
        }
    }
    return paths;
}

} // namespace

bool areSecretsShared(const Site &site)
{
    const QStringList &operators = site.operators;
    return operators.isEmpty()
        || std::ranges::all_of(encryptedFiles(site), [&operators](const QString &path) {
               return isSopsFileFor(path, operators).value_or(true);
           });
}

Async<void> shareSecrets(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(encryption, encryptionOf(site, stop));
    const bool isOneOfThem
        = std::ranges::any_of(encryption.identities, [&encryption](const AgeIdentity &identity) {
              return encryption.recipients.contains(identity.recipient());
          });
    if (!isOneOfThem) {
        co_return failure(ErrorCode::InvalidInput,
            QCoreApplication::translate("castello::Sharing",
                "secrets.operators lists none of your age recipients, so you could no longer "
                "decrypt the castle's secrets; add your recipient, or ask one of the remaining "
                "operators to do this"));
    }
    for (const QString &path : encryptedFiles(*site)) {
        const auto shared
            = shareSopsFile(path, encryption.recipients, encryption.identities, encryption.now);
        if (!shared) {
            co_return std::unexpected(shared.error());
        }
    }
    co_return {};
}

} // namespace castello
