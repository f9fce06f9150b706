// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/workflow/executor.h"

#include "backends/engine/core/lease.h"
#include "backends/engine/machines/feature.h"
#include "backends/engine/observation/layerbelow.h"
#include "backends/engine/secrets/sitesecrets.h"
#include "backends/engine/workflow/features.h"

#include <QCoreApplication>

#include <algorithm>

namespace castello {

namespace {

/// A kind of step that no feature handles is carried out by a provider.
StepHandler handlerFor(StepKind kind)
{
    for (const Feature &feature : engineFeatures()) {
        const auto found = std::ranges::find(feature.steps, kind, &StepHandler::kind);
        if (found != feature.steps.cend()) {
            return *found;
        }
    }
    return {kind, steps::byProvider, false};
}

} // namespace

EngineExecutor::EngineExecutor(ClusterPointer cluster)
    : m_cluster(std::move(cluster))
{ }

Async<QString> EngineExecutor::execute(Step step, StepNotes *context, std::stop_token stop)
{
    const ClusterPointer cluster = m_cluster; // outlives us in the step's frame
    CASTELLO_CO_CHECK(keepLease(cluster, stop));
    const StepHandler handler = handlerFor(step.kind);
    if (handler.needsAccess) {
        CASTELLO_CO_TRY(hasAccess, loadAccess(cluster->site, stop));
        if (!hasAccess) {
            co_return failure(ErrorCode::NotFound,
                QCoreApplication::translate("castello::EngineExecutor",
                    "the secrets bundle %1 is missing; restore it from Git, because the machines "
                    "cannot be accessed without it")
                    .arg(bundlePath(*cluster->site)));
        }
    }
    std::stop_source stepEnds;
    auto watch = steps::watchLayerBelow(cluster, step, context, stepEnds.get_token());
    auto result = co_await handler.run(cluster, step, context, stop);
    stepEnds.request_stop();
    co_await std::move(watch);
    co_return result;
}

} // namespace castello
