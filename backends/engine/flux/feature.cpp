// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/flux/feature.h"

#include "backends/engine/core/site.h"
#include "backends/engine/flux/fluxstate.h"

namespace castello::steps {

namespace {

using FetchedFiles = std::shared_ptr<Result<WorkloadsFiles>>;

Async<void> takeVersionsOfGit(Planning *it, FetchedFiles files)
{
    if (it->isDeploy() && it->site->workloads) {
        *files = co_await fetchWorkloads(it->site, it->stop);
        it->site = withVersionsOfGit(it->site, files->value_or(WorkloadsFiles()));
    }
    co_return {};
}

Async<void> inspectGitOps(Planning *it, FetchedFiles files)
{
    if (it->isDeploy() && it->site->workloads) {
        CASTELLO_CO_CHECK(observeGitOps(it->cluster, *files, &it->cluster->world, it->stop));
    }
    co_return {};
}

} // namespace

Feature fluxFeature()
{
    const auto files = std::make_shared<Result<WorkloadsFiles>>();
    return {.steps = fluxSteps() + longhornRemovalSteps(),
        .prepare = [files](Planning *it) { return takeVersionsOfGit(it, files); },
        .inspect = [files](Planning *it) { return inspectGitOps(it, files); }};
}

} // namespace castello::steps
