// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/core/site.h"
#include "backends/engine/secrets/backupkeys.h"
#include "backends/engine/secrets/feature.h"
#include "backends/engine/secrets/fluxkeys.h"
#include "backends/engine/secrets/infrastructure.h"
#include "backends/engine/secrets/machinesecrets.h"
#include "backends/engine/secrets/rekey.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "model/base/text.h"
#include "model/generate/flux/generateflux.h"

namespace castello::steps {

namespace {

Async<QString> ensureSecrets(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    const SitePointer site = cluster->site;
    const auto trouble = site->dnsTrouble;
    if (trouble && cluster->vms.isEmpty()) { // before anything is made
        co_return std::unexpected(*trouble);
    }
    if (cluster->vms.isEmpty()) {
        CASTELLO_CO_CHECK(backupKeys(cluster));
    }
    context->report(Text::tr("reading your age identity from the key store"));
    const bool hadAccess = cluster->hasAccess();
    CASTELLO_CO_TRY(wasMade, ensureAccess(cluster->site, stop));
    const QString result = hadAccess || !wasMade
        ? Text::tr("the cluster's secrets already exist")
        : Text::tr("secrets created and encrypted: %1").arg(bundlePath(*cluster->site));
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
    context->report(Text::tr("pushing the castle's files to %1").arg(remote));
    const auto kept = co_await keepInfrastructure(cluster->site, stop);
    if (kept) {
        co_return Text::tr("%1; the castle's files are stored in the Git repository %2")
            .arg(result, remote);
    }
    // No machine is made whose secrets one computer has alone; what lives is not held up.
    if (isFirst || kept.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(kept.error());
    }
    co_return Text::tr("%1; the castle's files are not stored in Git: %2")
        .arg(result, kept.error().toString());
}

Async<void> inspectSecrets(Planning *it)
{
    if (!it->isDeploy()) {
        co_return {};
    }
    const auto isConfigured
        = [](const ObservedVm &vm) { return vm.claim && vm.claim->hasConfig(); };
    if (!it->site->hasAccess() && std::ranges::any_of(it->cluster->vms, isConfigured)) {
        co_return failure(ErrorCode::NotFound,
            Text::tr("machines of this cluster exist, but its secrets file %1 is missing. Restore "
                     "the file from Git: the machines cannot be accessed without it, and new "
                     "secrets would create a second cluster")
                .arg(bundlePath(*it->site)));
    }
    co_return co_await loadMachineSecrets(it->site);
}

Async<void> noteFilesToCommit(Planning *it)
{
    if (it->isDeploy() && it->hasSteps && it->site->infrastructure) {
        CASTELLO_CO_TRY(files, describeKeeping(it->site, it->stop));
        if (!files.isEmpty()) {
            it->notes.append(files);
        }
    }
    co_return {};
}

} // namespace

Feature secretsFeature()
{
    return {.steps = {{StepKind::EnsureSecrets, ensureSecrets, false}},
        .inspect = inspectSecrets,
        .annotate = noteFilesToCommit};
}

} // namespace castello::steps
