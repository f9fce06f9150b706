// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/doctor/fluxdoctor.h"

#include "model/base/text.h"
#include "model/doctor/fluxchecks.h"
#include "model/doctor/fluxneeds.h"
#include "model/doctor/helmfiles.h"
#include "model/doctor/routedhosts.h"

#include <algorithm>

namespace castello {

using namespace std::chrono_literals;

namespace {

/// A unit that runs pods and serves no others, with the known charts that it names.
struct Application
{
    qsizetype unit = 0;
    QList<qsizetype> providers;
};

QList<Application> applicationsOf(const QList<FluxUnit> &units, const FluxNeeds &needs)
{
    QList<Application> applications;
    for (qsizetype i = 0; i < units.size(); ++i) {
        if (units.at(i).isRelease ? units.at(i).chart != nullptr : rolloutTime(units.at(i)) == 0s) {
            continue;
        }
        Application application {i, {}};
        for (qsizetype other = 0; other < units.size(); ++other) {
            if (units.at(other).chart && needs.names(i, other)) {
                application.providers.append(other);
            }
        }
        applications.append(application);
    }
    return applications;
}

/// It answers when its pods run, and not before its ingress, its storage and its certificates do.
FluxForecast forecastOf(
    const Application &application, const QList<FluxUnit> &units, const FluxOrdering &order)
{
    const FluxUnit &unit = units.at(application.unit);
    qsizetype moment = unit.isRelease ? readyOf(application.unit) : appliedOf(application.unit);
    FluxForecast forecast {unit.name, order.timeOf(moment) + rolloutTime(unit), {}};
    for (const qsizetype provider : application.providers) {
        if (order.timeOf(readyOf(provider)) > forecast.time) {
            moment = readyOf(provider);
            forecast.time = order.timeOf(moment);
        }
    }
    for (const qsizetype waitedFor : order.criticalPath(moment).sliced(1)) { // without the root
        if (!units.at(waitedFor).isRelease && units.at(waitedFor).name != unit.name) {
            forecast.path.append(units.at(waitedFor).name);
        }
    }
    forecast.path.removeDuplicates();
    return forecast;
}

/// Whether all that would no longer come first is of no use to those that it came before.
bool losesNothing(
    const FluxOrdering &with, const FluxOrdering &without, const FluxNeeds &needs, qsizetype count)
{
    for (qsizetype user = 0; user < count; ++user) {
        const QBitArray lost = with.before(appliedOf(user)) ^ without.before(appliedOf(user));
        for (qsizetype moment = 0, left = lost.count(true); left > 0; ++moment) {
            if (lost.testBit(moment) && needs.mayNeed(user, moment / 2)) {
                return false;
            }
            left -= lost.testBit(moment) ? 1 : 0;
        }
    }
    return true;
}

/// Those that hold an application up, the one that costs most first.
QList<FluxFinding> checkNeedlessWaits(const QList<FluxUnit> &units,
    const FluxOrdering &order,
    const FluxNeeds &needs,
    const QList<Application> &applications)
{
    const QList<Dependency> dependencies = dependenciesOf(units);
    QMultiMap<std::chrono::seconds, FluxFinding> byLoss;
    for (const Dependency &dependency : dependencies) {
        if (!needs.isUnderstood(dependency.needed)) {
            continue;
        }
        QList<Dependency> rest = dependencies;
        rest.removeOne(dependency);
        const FluxOrdering without(units, rest);
        if (!losesNothing(order, without, needs, units.size())) {
            continue;
        }
        FluxForecast best;
        for (const Application &application : applications) {
            const FluxForecast now = forecastOf(application, units, order);
            if (const auto gain = now.time - forecastOf(application, units, without).time;
                gain > best.time) {
                best = {now.name, gain, {}};
            }
        }
        if (best.time > 0s) {
            byLoss.insert(-best.time,
                findingAbout(units,
                    dependency.unit,
                    Severity::Hint,
                    "flux-needless-wait",
                    Text::tr("Kustomization %1 waits for %2, but does not seem to need it")
                        .arg(units.at(dependency.unit).name, units.at(dependency.needed).name),
                    Text::tr(
                        "Without the unneeded dependsOn entry, %1 is available about %2 s sooner.")
                        .arg(best.name, QString::number(best.time.count()))));
        }
    }
    return byLoss.values();
}

} // namespace

FluxExamination examineFlux(const QMap<QString, QByteArray> &files, const QString &folder)
{
    const QList<FluxUnit> units = readFluxUnits(files, folder);
    FluxExamination found;
    found.folder = folder;
    for (const FluxUnit &unit : units) {
        ++(unit.isRelease ? found.releases : found.kustomizations);
        if (!unit.isRelease && unit.isOpaque && !unit.chart) {
            found.unread.append(unit.name);
        }
        for (const Manifest &manifest : unit.content.manifests) {
            found.hostNames += routedHosts(manifest.object);
        }
    }
    found.hostNames.sort();
    found.hostNames.removeDuplicates();
    const FluxOrdering order(units, dependenciesOf(units));
    found.findings = checkReferences(units) + checkCycles(units, order);
    if (order.cycles().isEmpty()) {
        const FluxNeeds needs(units);
        const QList<Application> applications = applicationsOf(units, needs);
        found.findings += checkDefinitions(units, order, groupsOfHelmfiles(files));
        found.findings += checkNeedlessWaits(units, order, needs, applications);
        for (const Application &application : applications) {
            found.forecasts.append(forecastOf(application, units, order));
        }
    }
    std::ranges::stable_sort(
        found.findings, {}, [](const FluxFinding &finding) { return finding.diagnostic.severity; });
    std::ranges::stable_sort(found.forecasts, std::greater(), &FluxForecast::time);
    return found;
}

} // namespace castello
