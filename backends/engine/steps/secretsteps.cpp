// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/files/infrastructure.h"
#include "backends/engine/files/rekey.h"
#include "backends/engine/files/sitesecrets.h"
#include "backends/engine/flux/certificates.h"
#include "backends/engine/flux/fluxkeys.h"
#include "backends/engine/steps/steps.h"
#include "backends/engine/volumes/backuptarget.h"
#include "model/base/text.h"
#include "model/generate/flux/generateflux.h"

namespace castello::steps {

Async<QString> ensureSecrets(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    const SitePointer site = cluster->site;
    const auto trouble = dnsTrouble(*site);
    if (trouble && cluster->vms.isEmpty()) { // before anything is made
        co_return std::unexpected(*trouble);
    }
    if (cluster->vms.isEmpty()) {
        CASTELLO_CO_CHECK(backupKeys(cluster));
    }
    context->report(Text::tr("the operator's identity from the key store"));
    const bool hadAccess = cluster->hasAccess();
    CASTELLO_CO_TRY(wasMade, ensureAccess(cluster->site, stop));
    const QString result = hadAccess || !wasMade
        ? Text::tr("the secrets are there")
        : Text::tr("made and encrypted: %1").arg(bundlePath(*cluster->site));
    if (!areSecretsShared(*cluster->site)) {
        CASTELLO_CO_CHECK(shareSecrets(cluster->site, stop));
    }
    if (!cluster->castle.gitops.infrastructure) {
        co_return result;
    }
    const bool isFirst = cluster->vms.isEmpty();
    if (hasFlux(cluster->castle) && isFirst) { // so that its key is kept with the others
        CASTELLO_CO_CHECK(ensureFluxKeys(cluster->site, {}, stop));
    }
    const QString &remote = cluster->castle.gitops.infrastructure->remote;
    context->report(Text::tr("%1 to take the castle's files").arg(remote));
    const auto kept = co_await keepInfrastructure(cluster->site, stop);
    if (kept) {
        co_return Text::tr("%1; kept at %2").arg(result, remote);
    }
    // No machine is made whose secrets one computer has alone; what lives is not held up.
    if (isFirst || kept.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(kept.error());
    }
    co_return Text::tr("%1; not kept in Git: %2").arg(result, kept.error().toString());
}

/// What cannot be kept holds up no destruction.
Async<QString> keepCertificates(
    ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    context->report(Text::tr("the cluster to tell its certificates"));
    auto kept = co_await saveCertificates(cluster, stop);
    if (kept && *kept > 0 && cluster->castle.gitops.infrastructure) {
        context->report(Text::tr("%1 to take the castle's files")
                .arg(cluster->castle.gitops.infrastructure->remote));
        if (const auto pushed = co_await keepInfrastructure(cluster->site, stop); !pushed) {
            kept = std::unexpected(pushed.error());
        }
    }
    if (!kept && kept.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(kept.error());
    }
    if (!kept) {
        context->warn(Text::tr("the certificates of this cluster may not be kept, and the next one "
                               "has to ask for new ones: %1")
                .arg(kept.error().toString()));
        co_return Text::tr("goes on without");
    }
    co_return *kept == 0 ? Text::tr("there are none") : Text::tr("%n kept", nullptr, *kept);
}

} // namespace castello::steps
