// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/engine/engine.h"

namespace castello {

/// Takes a castle from one provider to another with the data of its volumes: docs/aws.md. Each
/// stage follows from what lives, so that a move that was interrupted goes on where it was. As
/// there are two places, each error says in its suggested commands which it means.

enum class MoveStage {
    Departure, ///< the last backup at the source, whose machines are switched off
    Arrival, ///< a deploy at the target, which restores
    Clearing, ///< a destroy at the source
    Done,
};

struct MoveStep
{
    MoveStage stage = MoveStage::Done;
    std::optional<PlannedWorld> planned {}; ///< of the source, or in Arrival of the target
};

/// What a person has to know before the first stage.
struct MoveOutlook
{
    bool hasArrived = false; ///< nothing is left to do at either place
    bool canGoBack = false; ///< the source still has all its machines
    bool isSourceEmpty = false;
    bool carriesData = false;
    QStringList
        forgotten {}; ///< claims whose volumes the target lists, and will not restore any more
};

/// Changes nothing. Errors: NotFound (nothing lives at the source), Conflict (both live;
/// the source is protected; its data cannot move, and `isWithoutData` is not set); those of
/// makePlan at the target.
[[nodiscard]] Async<MoveOutlook> checkMove(
    SitePointer source, SitePointer target, bool isWithoutData, std::stop_token stop);

/// The next stage. For Arrival it hands the source's list of volumes to the target; for Done it
/// empties the source's. The source is cleared only when the target's plan is empty: every machine
/// Ready, every volume restored, and every application healthy as Flux sees it; and when no host of
/// its Ingresses fails (flux/websites.h). `say` is told what came of those.
/// Errors: as checkMove and makePlan; Conflict (a volume has not arrived); Unreachable (a host
/// fails).
[[nodiscard]] Async<MoveStep> nextOfMove(SitePointer source,
    SitePointer target,
    bool isWithoutData,
    std::function<void(const QString &)> say,
    std::stop_token stop);

} // namespace castello
