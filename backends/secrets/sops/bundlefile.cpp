// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/secrets/sops/bundlefile.h"

#include "backends/async/pool.h"
#include "backends/secrets/pki/talosbundle.h"
#include "backends/secrets/sops/sopsfile.h"
#include "model/base/text.h"

#include <algorithm>

namespace castello {

namespace {

bool isOperator(const QList<AgeIdentity> &identities, const QList<AgeRecipient> &operators)
{
    return std::ranges::any_of(identities, [&operators](const AgeIdentity &identity) {
        return operators.contains(identity.recipient());
    });
}

} // namespace

Result<SecretsBundle> readBundleFile(const QString &path, const QList<AgeIdentity> &identities)
{
    const auto document = readSopsFile(path, identities);
    if (!document) {
        return std::unexpected(document.error());
    }
    if (!*document) {
        return failure(ErrorCode::NotFound,
            Text::tr("there is no Talos secrets bundle at %1; run a deploy to create one, or "
                     "restore it from Git")
                .arg(path));
    }
    return secretsFromYaml(**document).transform_error([&path](Error error) {
        return std::move(error).within(path);
    });
}

Result<void> createBundleFile(const QString &path,
    const SecretsBundle &bundle,
    const QList<AgeRecipient> &operators,
    const QDateTime &now)
{
    return createSopsFile(path, secretsToYaml(bundle), {.recipients = operators}, now);
}

Result<EnsuredBundle> ensureBundleFile(const QString &path,
    const QList<AgeIdentity> &identities,
    const QList<AgeRecipient> &operators,
    const QDateTime &now)
{
    auto existing = readBundleFile(path, identities);
    if (existing) {
        return EnsuredBundle {std::move(*existing), false};
    }
    if (existing.error().code != ErrorCode::NotFound) {
        return std::unexpected(std::move(existing).error());
    }
    if (!isOperator(identities, operators)) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("you are not one of the operators that the secrets would be encrypted for; "
                     "add your age recipient to secrets.operators in the castle file"));
    }
    auto bundle = createSecretsBundle(now);
    if (!bundle) {
        return std::unexpected(std::move(bundle).error());
    }
    if (auto written = createBundleFile(path, *bundle, operators, now); !written) {
        return std::unexpected(std::move(written).error());
    }
    return EnsuredBundle {std::move(*bundle), true};
}

Async<EnsuredBundle> ensureBundle(
    QString path, QList<AgeIdentity> identities, QList<AgeRecipient> operators, QDateTime now)
{
    auto ensured
        = co_await runInPool([=] { return ensureBundleFile(path, identities, operators, now); });
    co_return ensured;
}

} // namespace castello
