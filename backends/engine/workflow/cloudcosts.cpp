// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/cloudcosts.h"

#include "backends/engine/core/deploymentrecord.h"
#include "backends/engine/core/locate.h"
#include "backends/engine/core/site.h"
#include "backends/engine/secrets/infrastructure.h"
#include "model/base/text.h"
#include "model/providers/porting.h"
#include "model/providers/providerkind.h"

namespace castello {

namespace {

Async<void> noteLocation(Planning *it)
{
    const ObservedWorld &world = it->cluster->world;
    if (!world.location) {
        co_return {};
    }
    it->notes.append(
        Text::tr("the cloud location of this plan is %1").arg(toText(*world.location)));
    if (!it->isDeploy() && !it->hasSteps && world.vms.isEmpty()) {
        std::ignore = recordDeployment(*it->site, std::nullopt); // a stale record is harmless
    }
    co_return {};
}

QCoro::Task<QString> describeCharges(SitePointer site, CloudLocation location, std::stop_token stop)
{
    const Remedy removal(
        Text::tr("To remove the whole cluster, run"), site->suggest(Suggestion::Destroy));
    const auto world = co_await observeProviders(site, {}, stop);
    if (!world) {
        co_return removal.after(Text::tr("Resources of %1 may exist in %2 and incur charges.")
                .arg(site->castle.name, toText(location)));
    }
    const CloudCharges charges
        = kindOf(site->castle.providers.first()).porting->charges(site->castle, *world);
    if (charges.resources.isEmpty()) {
        co_return Text::tr("No billable resources exist in %1.").arg(toText(location));
    }
    co_return removal.after(Text::tr("These resources exist in %1, and cost %2: %3.")
            .arg(toText(location),
                monthlyCostText(charges.dollarsPerHour * kHoursAMonth, charges.hasUnknownPrices),
                charges.resources.join(u", ")));
}

} // namespace

Feature cloudCostsFeature()
{
    return {.annotate = noteLocation};
}

Result<void> recordBeforeRun(const PlannedWorld &planned)
{
    const auto &location = planned.cluster->world.location;
    return location && planned.plan.purpose == Plan::Purpose::Deploy
        ? recordDeployment(*planned.cluster->site, location)
        : Result<void>();
}

QCoro::Task<QString> reviewAfterRun(PlannedWorld planned, bool isComplete, std::stop_token stop)
{
    const SitePointer site = planned.cluster->site;
    const auto location = planned.cluster->world.location;
    const auto has = [&planned](StepKind kind) {
        return std::ranges::contains(planned.plan.steps, kind, &Step::kind);
    };
    const bool deletes = has(StepKind::DeleteResource);
    if (location && !isComplete && (deletes || has(StepKind::CreateResource))) {
        co_return co_await describeCharges(site, *location, stop);
    }
    if (!location || !deletes) {
        co_return QString();
    }
    Result<void> closed = recordDeployment(*site, std::nullopt);
    if (closed && site->infrastructure) {
        closed = co_await keepInfrastructure(site, stop);
    }
    co_return closed ? QString()
                     : Text::tr("The cluster is destroyed, but the file that records its cloud "
                                "deployment could not be updated: %1")
                           .arg(closed.error().toString());
}

} // namespace castello
