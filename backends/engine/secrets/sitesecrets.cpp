// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/secrets/sitesecrets.h"

#include "backends/engine/core/site.h"
#include "backends/engine/secrets/exports.h"
#include "backends/engine/secrets/ownfiles.h"
#include "backends/secrets/keystores/operatoridentity.h"
#include "backends/secrets/pki/talosbundle.h"
#include "backends/secrets/sops/bundlefile.h"
#include "backends/secrets/sops/sopsfile.h"
#include "model/base/text.h"
#include "model/providers/porting.h"

#include <QDir>
#include <QFileInfo>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// From when our certificates hold: by the computer's clock, whatever the site's speed, since TLS
/// asks that one; an hour ago, since a machine whose clock is behind refuses what is not valid yet.
QDateTime validityStart()
{
    return QDateTime::currentDateTimeUtc().addSecs(-3600);
}

Result<QList<AgeRecipient>> recipientsOf(const Site &site)
{
    QList<AgeRecipient> recipients;
    for (const QString &text : site.operators) {
        const auto recipient = AgeRecipient::parse(text);
        if (!recipient) {
            return std::unexpected(Error(recipient.error()).within(u"secrets.operators"_s));
        }
        recipients.append(*recipient);
    }
    if (recipients.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("the castle names no operator who may read its secrets. Run “castello "
                     "identity new” to create an age identity, then add the recipient (public key) "
                     "that it prints to secrets.operators"));
    }
    return recipients;
}

std::unexpected<Error> noIdentity(const Site &site)
{
    return failure(ErrorCode::NotFound,
        Text::tr("there is no operator's age identity in %1. Create one with “castello identity "
                 "new”, or store an existing one with “castello secret set %2”")
            .arg(site.keys->description(), kOperatorIdentityName));
}

Result<void> take(const Site &site, SecretsBundle bundle)
{
    auto access = makeClusterAccess(std::move(bundle), validityStart());
    if (!access) {
        return std::unexpected(std::move(access).error());
    }
    site.secrets->access = *std::move(access);
    return {};
}

} // namespace

QString bundlePath(const Site &site)
{
    return QDir(site.filesFolder).absoluteFilePath(site.castle.secrets.bundle);
}

Async<bool> loadAccess(SitePointer site, std::stop_token)
{
    if (site->hasAccess()) {
        co_return true;
    }
    if (const auto own = requireOwnFiles(*site); !own) {
        co_return std::unexpected(own.error());
    }
    if (!QFileInfo::exists(bundlePath(*site))) {
        co_return false;
    }
    CASTELLO_CO_TRY(identities, readOperatorIdentities(site->keys));
    if (identities.isEmpty()) {
        co_return noIdentity(*site);
    }
    const auto bundle = readBundleFile(bundlePath(*site), identities);
    if (!bundle) {
        co_return std::unexpected(bundle.error());
    }
    if (const auto taken = take(*site, *bundle); !taken) {
        co_return std::unexpected(taken.error());
    }
    co_return true;
}

Async<bool> ensureAccess(SitePointer site, std::stop_token)
{
    if (site->hasAccess()) {
        co_return false;
    }
    if (const auto own = requireOwnFiles(*site); !own) {
        co_return std::unexpected(own.error());
    }
    CASTELLO_CO_TRY(identities, readOperatorIdentities(site->keys));
    if (identities.isEmpty()) {
        co_return noIdentity(*site);
    }
    const auto recipients = recipientsOf(*site);
    if (!recipients) {
        co_return std::unexpected(recipients.error());
    }
    CASTELLO_CO_TRY(
        ensured, ensureBundle(bundlePath(*site), identities, *recipients, validityStart()));
    if (const auto taken = take(*site, ensured.bundle); !taken) {
        co_return std::unexpected(taken.error());
    }
    if (ensured.wasMade) {
        rememberOwnBundle(*site);
    }
    co_return ensured.wasMade;
}

Async<void> adoptSecrets(SitePointer site, SecretsBundle bundle, std::stop_token)
{
    if (const auto own = requireOwnFiles(*site); !own) {
        co_return std::unexpected(own.error());
    }
    CASTELLO_CO_TRY(identities, readOperatorIdentities(site->keys));
    if (identities.isEmpty()) {
        co_return noIdentity(*site);
    }
    const auto recipients = recipientsOf(*site);
    if (!recipients) {
        co_return std::unexpected(recipients.error());
    }
    co_return createBundleFile(bundlePath(*site), bundle, *recipients, validityStart());
}

Result<CertificateAndKey> issueTalosClient(
    const Site &site, const QStringList &roles, std::chrono::hours validity)
{
    return issueTalosAdmin(site.access().bundle, roles, validityStart(), validity);
}

Async<QString> keepKubeconfig(SitePointer site, Secret kubeconfig, std::stop_token stop)
{
    const GeneratedFile file {ownFile(site->castle, kKubeconfigFile),
        kubeconfig.reveal().toByteArray(),
        Sensitivity::Secret};
    CASTELLO_CO_TRY(encryption, encryptionOf(site, stop));
    if (const auto written = writeGeneratedFiles(site->filesFolder, {file}, encryption); !written) {
        co_return std::unexpected(written.error());
    }
    // Else the next upkeep finds it.
    (void)rememberExport(
        site->stateFolder, QDir(site->filesFolder).filePath(writtenPath(file)), file.content);
    co_return QString(site->filesFolder);
}

Async<FileEncryption> encryptionOf(SitePointer site, std::stop_token stop)
{
    CASTELLO_CO_TRY(identities, readOperatorIdentities(site->keys));
    const auto recipients = recipientsOf(*site);
    if (!recipients) {
        co_return std::unexpected(recipients.error());
    }
    if (!isSopsFileFor(bundlePath(*site), site->operators).value_or(true)) {
        CASTELLO_CO_TRY(hasAccess, loadAccess(site, stop));
        if (const auto own = hasAccess ? requireOwnBundle(*site) : Result<void>(); !own) {
            co_return std::unexpected(own.error());
        }
    }
    co_return FileEncryption {*recipients, identities, QDateTime::currentDateTimeUtc()};
}

SopsRules manifestRules(const FileEncryption &encryption)
{
    return {encryption.recipients,
        {SopsSelection::Rule::EncryptedRegex, u"^(data|stringData)$"_s},
        true,
        2};
}

} // namespace castello
