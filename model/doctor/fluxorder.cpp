// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/doctor/fluxorder.h"

#include <QHash>
#include <QJsonArray>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr auto kApplyTime = 2s;
constexpr auto kRolloutTime = 20s;
constexpr auto kDependencyDelay = 15s; ///< Flux looks again every 30 s: --requeue-dependency

bool isWorkload(const QJsonValue &kind)
{
    return kind == "Deployment"_L1 || kind == "StatefulSet"_L1 || kind == "DaemonSet"_L1;
}

/// A health check of a workload is taken to be one of what the release makes.
bool waitsFor(const FluxUnit &parent, const FluxUnit &child)
{
    const QJsonArray checks = parent.spec(u"healthChecks").toArray();
    return parent.spec(u"wait").toBool()
        || std::ranges::any_of(checks, [&child](const QJsonValue &check) {
               return (check[u"kind"] == child.manifest.object[u"kind"]
                          && check[u"name"] == child.name)
                   || (child.isRelease && isWorkload(check[u"kind"]));
           });
}

std::chrono::seconds timeUntilReady(const FluxUnit &unit)
{
    if (unit.isRelease) {
        return unit.chart ? unit.chart->time : KnownChart().time;
    }
    const bool waits = unit.spec(u"wait").toBool() || unit.spec(u"healthChecks").isArray();
    return waits ? rolloutTime(unit) : 0s;
}

/// Each once where it follows itself.
QList<qsizetype> unitsOfMoments(QList<qsizetype> moments)
{
    for (qsizetype &moment : moments) {
        moment /= 2;
    }
    moments.erase(std::unique(moments.begin(), moments.end()), moments.end());
    return moments;
}

} // namespace

std::chrono::seconds rolloutTime(const FluxUnit &unit)
{
    const bool hasPods = std::ranges::any_of(unit.content.manifests,
        [](const Manifest &manifest) { return isWorkload(manifest.object[u"kind"]); });
    return hasPods ? kRolloutTime : 0s;
}

QList<Dependency> dependenciesOf(const QList<FluxUnit> &units)
{
    QHash<std::pair<bool, QString>, qsizetype> places;
    for (qsizetype i = 0; i < units.size(); ++i) {
        places.insert({units.at(i).isRelease, units.at(i).space + u'/' + units.at(i).name}, i);
    }
    QList<Dependency> dependencies;
    for (qsizetype i = 0; i < units.size(); ++i) {
        for (const QString &id : units.at(i).dependsOn) {
            const Dependency dependency {i, places.value({units.at(i).isRelease, id}, -1)};
            if (dependency.needed >= 0 && !dependencies.contains(dependency)) {
                dependencies.append(dependency);
            }
        }
    }
    return dependencies;
}

FluxOrdering::FluxOrdering(const QList<FluxUnit> &units, const QList<Dependency> &dependencies)
    : m_moments(2 * units.size())
{
    for (qsizetype i = 0; i < units.size(); ++i) {
        const FluxUnit &unit = units.at(i);
        m_moments[readyOf(i)].after.append({appliedOf(i), timeUntilReady(unit)});
        if (unit.parent >= 0) {
            m_moments[appliedOf(i)].after.append({appliedOf(unit.parent), kApplyTime});
            if (waitsFor(units.at(unit.parent), unit)) {
                m_moments[readyOf(unit.parent)].after.append({readyOf(i), 0s});
            }
        }
    }
    for (const Dependency &dependency : dependencies) {
        m_moments[appliedOf(dependency.unit)].after.append(
            {readyOf(dependency.needed), kDependencyDelay});
    }
    QList<qsizetype> waiting;
    for (qsizetype moment = 0; moment < m_moments.size(); ++moment) {
        settle(moment, waiting);
    }
}

void FluxOrdering::settle(qsizetype moment, QList<qsizetype> &waiting)
{
    Moment &own = m_moments[moment];
    if (!own.before.isEmpty()) {
        return;
    }
    QBitArray before(m_moments.size());
    waiting.append(moment);
    for (const auto &[earlier, delay] : std::as_const(own.after)) {
        if (const qsizetype again = waiting.indexOf(earlier); again >= 0) {
            QList<qsizetype> cycle = unitsOfMoments(waiting.sliced(again));
            if (cycle.size() > 1 && cycle.first() == cycle.last()) {
                cycle.removeLast();
            }
            m_cycles.append(cycle);
            continue;
        }
        settle(earlier, waiting);
        before |= m_moments.at(earlier).before;
        before.setBit(earlier);
        if (timeOf(earlier) + delay >= own.time) {
            own.time = timeOf(earlier) + delay;
            own.latest = earlier;
        }
    }
    waiting.removeLast();
    own.before = before;
}

QList<qsizetype> FluxOrdering::criticalPath(qsizetype moment) const
{
    QList<qsizetype> moments;
    for (; moment >= 0; moment = m_moments.at(moment).latest) {
        moments.prepend(moment);
    }
    return unitsOfMoments(moments);
}

} // namespace castello
