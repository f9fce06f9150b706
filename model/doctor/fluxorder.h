// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/doctor/fluxunits.h"

#include <QBitArray>

namespace castello {

/// Of a Kustomization: its objects are there; it is Ready. Of a release: Helm begins; Helm is done.
[[nodiscard]] constexpr qsizetype appliedOf(qsizetype unit)
{
    return 2 * unit;
}
[[nodiscard]] constexpr qsizetype readyOf(qsizetype unit)
{
    return (2 * unit) + 1;
}

/// One `dependsOn`, by the places of its units.
struct Dependency
{
    qsizetype unit = -1;
    qsizetype needed = -1;
    friend bool operator==(const Dependency &, const Dependency &) = default;
};

/// Those that lead to a unit that is there.
[[nodiscard]] QList<Dependency> dependenciesOf(const QList<FluxUnit> &units);

/// What must have happened before what on a new cluster, and when it will have.
/// Source: kustomize-controller 1.9, checkDependencies and checkHealth.
class FluxOrdering
{
public:
    FluxOrdering(const QList<FluxUnit> &units, const QList<Dependency> &dependencies);

    /// Units that wait for each other, each for the next. Where there are any, nothing below holds.
    [[nodiscard]] const QList<QList<qsizetype>> &cycles() const { return m_cycles; }
    /// The moments before one, a bit each.
    [[nodiscard]] const QBitArray &before(qsizetype moment) const
    {
        return m_moments.at(moment).before;
    }
    [[nodiscard]] bool precedes(qsizetype first, qsizetype second) const
    {
        return before(second).testBit(first);
    }
    [[nodiscard]] std::chrono::seconds timeOf(qsizetype moment) const
    {
        return m_moments.at(moment).time;
    }
    /// The units that it waited for longest, the first of them first, and itself.
    [[nodiscard]] QList<qsizetype> criticalPath(qsizetype moment) const;

private:
    struct Moment
    {
        QList<std::pair<qsizetype, std::chrono::seconds>> after; ///< these, and how long after
        QBitArray before; ///< null until it is settled
        std::chrono::seconds time {0};
        qsizetype latest = -1; ///< of `after`
    };
    void settle(qsizetype moment, QList<qsizetype> &waiting);

    QList<Moment> m_moments;
    QList<QList<qsizetype>> m_cycles;
};

/// How long the pods of a Kustomization's own manifests take; zero without any.
[[nodiscard]] std::chrono::seconds rolloutTime(const FluxUnit &unit);

} // namespace castello
