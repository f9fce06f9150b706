// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/makesite.h"

#include "backends/engine/core/folders.h"
#include "backends/git/knownhosts.h"
#include "backends/log/logfile.h"
#include "model/edit/alterations.h"
#include "model/generate/flux/generateflux.h"

namespace castello {

Result<std::shared_ptr<Site>> makeSite(const Castle &castle)
{
    const auto contract = TalosContract::find(castle.versions.contract);
    if (!contract) {
        return std::unexpected(contract.error());
    }
    setLoggedCastle(castle.replica ? castle.replica->origin : castle.name);
    auto site = std::make_shared<Site>();
    site->castle = castle;
    site->castleId = castleIdOrRehearsalId(castle);
    site->contract = *contract;
    site->stateFolder = journalFolderOf(castle);
    site->operators = castle.secrets.operators;
    site->clusterRecipient = castle.secrets.cluster;
    site->knownHosts = [](const QString &url) { return knownHostLines(url); };
    site->fluxFolder = fluxFolder();
    if (const auto &infrastructure = castle.gitops.infrastructure) {
        site->infrastructure = WorkTree {{}, {infrastructure->remote, infrastructure->branch, {}}};
        site->infrastructureName = infrastructure->remote;
    }
    if (hasFlux(castle)) {
        const GitRepository &workloads = *castle.gitops.workloads;
        site->workloads
            = GitCopy {gitCopyFolder(workloads), {workloads.remote, workloads.branch, {}}};
    }
    return site;
}

Result<void> setSources(Site &site, const SourceServer &images, const SourceServer &flux)
{
    const auto factory = ImageFactory::create(images.url, images.trust, site.addresses);
    const auto releases = FluxReleases::create(flux.url, flux.trust, site.addresses);
    if (!factory || !releases) {
        return std::unexpected(factory ? releases.error() : factory.error());
    }
    site.factory = *factory;
    site.fluxReleases = *releases;
    return {};
}

ProviderOpening openingAt(const Site &site, const QString &imageFolder)
{
    return {site.castle,
        {},
        site.clock,
        site.addresses,
        *site.factory,
        std::make_shared<ImageFolder>(imageFolder),
        site.keys};
}

} // namespace castello
