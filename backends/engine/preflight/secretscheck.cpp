// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/preflight/secretscheck.h"

#include "backends/engine/core/site.h"
#include "backends/secrets/keystores/operatoridentity.h"
#include "model/base/text.h"
#include "model/document/castledocument.h"
#include "model/edit/operators.h"

#include <QDir>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

Diagnostic finding(
    const QString &summary, const QString &remedy, const std::optional<DocumentChange> &fix = {})
{
    return {
        Severity::Error, u"preflight-secrets"_s, u"secrets.operators"_s, {}, summary, remedy, fix};
}

/// Another castle beside this one whose secrets lie in the same file; empty = none.
QString sharerOfSecrets(const Site &site)
{
    const QDir folder(site.filesFolder);
    for (const QString &name : folder.entryList({u"*.castle.yaml"_s}, QDir::Files)) {
        const auto document = CastleDocument::open(folder.filePath(name));
        const auto castle = document ? document->castle() : std::nullopt;
        if (castle && castle->id && *castle->id != site.castleId
            && castle->secrets.bundle == site.castle.secrets.bundle) {
            return name;
        }
    }
    return {};
}

/// Who opens one of the clusters would open the other. One that stands already cannot change that.
void checkThatNobodySharesThem(const Cluster &cluster, QList<Diagnostic> *findings)
{
    const QString other = sharerOfSecrets(*cluster.site);
    if (other.isEmpty()) {
        return;
    }
    findings->append({cluster.vms.isEmpty() ? Severity::Error : Severity::Warning,
        u"preflight-secrets"_s,
        u"secrets.bundle"_s,
        {},
        Text::tr("the castle file %1 in the same folder stores its secrets in the same file, %2")
            .arg(other, cluster.castle.secrets.bundle),
        Text::tr("give each castle a folder of its own, or set secrets.bundle to a different file"),
        {}});
}

} // namespace

Async<QList<Diagnostic>> checkSecrets(ClusterPointer cluster, Plan plan, std::stop_token)
{
    const SitePointer site = cluster->site;
    QList<Diagnostic> findings;
    if (plan.isEmpty()) {
        co_return findings;
    }
    checkThatNobodySharesThem(*cluster, &findings);
    CASTELLO_CO_TRY(identities, readOperatorIdentities(site->keys));
    if (identities.isEmpty()) {
        findings.append(
            finding(Text::tr("there is no age identity in %1 to decrypt the castle's secrets")
                        .arg(site->keys->description()),
                Text::tr("create one with “castello identity new” or by connecting to the provider "
                         "in the window; to store an existing one, run “castello secret set %1”")
                    .arg(kOperatorIdentityName)));
        co_return findings;
    }
    const QStringList &operators = site->operators;
    const bool isOperator
        = std::ranges::any_of(identities, [&operators](const AgeIdentity &identity) {
              return std::ranges::any_of(operators, [&identity](const QString &text) {
                  return AgeRecipient::parse(text) == identity.recipient();
              });
          });
    // With the secrets at hand another of the operators has let us in.
    if (operators.isEmpty() || (!isOperator && !site->hasAccess())) {
        const QString recipient = identities.first().recipient().toString();
        findings.append(finding(operators.isEmpty()
                ? Text::tr("the castle names no operator who may read its secrets")
                : Text::tr("you are not one of the castle's operators, so you could not decrypt "
                           "its secrets on this computer"),
            Text::tr("add your age recipient (public key) to secrets.operators: %1").arg(recipient),
            DocumentChange {Text::tr("Add my age key to the castle's operators"),
                {withOperator(site->castle.secrets, recipient)}}));
    }
    co_return findings;
}

} // namespace castello
