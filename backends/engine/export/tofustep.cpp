// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/engine/export/feature.h"
#include "backends/engine/export/tofu.h"
#include "model/base/text.h"

namespace castello::steps {

using namespace Qt::StringLiterals;

namespace {

/// Holds nothing up: what goes wrong is a warning.
Async<QString> renewTofu(ClusterPointer cluster, Step, StepNotes *context, std::stop_token stop)
{
    const auto renewed = co_await keepTofu(cluster->site, stop);
    if (!renewed && renewed.error().code == ErrorCode::Cancelled) {
        co_return std::unexpected(renewed.error());
    }
    if (!renewed) {
        context->warn(Text::tr("the OpenTofu project was not updated in Git: %1")
                .arg(renewed.error().toString()));
        co_return Text::tr("this step was skipped after an error");
    }
    if (!renewed->leftAlone.isEmpty()) {
        context->warn(Text::tr("these files of the OpenTofu project were edited outside Castello, "
                               "so they are not overwritten: %1")
                .arg(renewed->leftAlone.join(", "_L1)));
    }
    co_return renewed->folder;
}

Async<void> inspectTofu(Planning *it)
{
    if (it->isDeploy()) {
        it->cluster->world.isTofuCurrent = isTofuCurrent(*it->cluster);
        const QString edits = describeTofuEdits(*it->cluster, usualTofuFolder(*it->site));
        if (!edits.isEmpty()) {
            it->notes.append(edits);
        }
    }
    co_return {};
}

} // namespace

Feature exportFeature()
{
    return {.steps = {{StepKind::RenewTofu, renewTofu, false}}, .inspect = inspectTofu};
}

} // namespace castello::steps
