// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "app/cli/commands.h"
#include "app/cli/opencastle.h"
#include "app/cli/savedplan.h"
#include "app/cli/showplan.h"
#include "app/cli/showport.h"
#include "backends/engine/core/site.h"
#include "backends/engine/workflow/engine.h"
#include "backends/engine/workflow/impactbasis.h"
#include "model/plan/planjson.h"

namespace castello::cli {

namespace {
constexpr int kPlanHasChanges = 2;
} // namespace

Async<int> plan(Arguments arguments, const Console *console, std::stop_token stop)
{
    const auto purpose = arguments.isDestroy ? Plan::Purpose::Destroy : Plan::Purpose::Deploy;
    auto opened = openCastle(arguments.positional.first(), *console, purpose);
    if (!opened) {
        co_return std::unexpected(opened.error());
    }
    const CastleDocument document = opened->document;
    CASTELLO_CO_TRY(site, openSite(arguments, *std::move(opened), stop));
    if (!arguments.isDestroy) {
        introduceCloud(*console, *document.castle(), *site);
    }
    CASTELLO_CO_TRY(planned, makePlan(site, purpose, stop));
    showPlan(*console, planned.plan);
    if (!planned.plan.isEmpty()) {
        showImpact(*console, impactOf(planned.plan, impactBasisOf(planned)));
    }
    if (!arguments.output.isEmpty()) {
        const auto saved = savePlan(arguments.output, planned.plan, document, arguments);
        if (!saved) {
            co_return std::unexpected(saved.error());
        }
    }
    console->printJson(planToJson(planned.plan));
    co_return planned.plan.hasChanges() ? kPlanHasChanges : 0;
}

} // namespace castello::cli
