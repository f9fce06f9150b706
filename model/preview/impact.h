// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/plan/plan.h"

#include <optional>

namespace castello {

/// The answer to one of the four questions that come before a deploy, a destroy or a move.
struct Impact
{
    enum class Topic { Reboots, DataLoss, Exposure, Cost };
    enum class Level { None, Unknown, Caution, Danger };

    Topic topic = Topic::Reboots;
    Level level = Level::None;
    QString headline; ///< translated, without a full stop
    QString detail; ///< translated sentences

    [[nodiscard]] QString title() const;
    /// “Reboots: None. No running node is restarted.”
    [[nodiscard]] QString toString() const;
};

/// The facts besides the plan that its impact depends on.
struct ImpactBasis
{
    Castle castle {}; ///< at the target
    std::optional<Castle> deployed {}; ///< the same at the last deploy; nothing = not known
    bool areVolumesKnown = true; ///< false if Longhorn may hold data and did not answer
    QStringList hostNames {}; ///< of the Ingresses and routes in the workloads repository
};

/// One answer for each topic, in the order of Impact::Topic.
[[nodiscard]] QList<Impact> impactOf(const Plan &plan, const ImpactBasis &basis);
/// Combines the answers for destroying the source with those for deploying the target.
[[nodiscard]] QList<Impact> impactOfMove(const QList<Impact> &source, const QList<Impact> &target);

/// The names of the running machines that the plan restarts, once for each restart.
[[nodiscard]] QStringList rebootsOf(const Plan &plan);

} // namespace castello
