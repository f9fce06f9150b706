// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/castle/secretreferences.h"
#include "model/generate/flux/fluxcharts.h"
#include "model/generate/flux/fluxitems.h"
#include "model/generate/flux/fluxparts.h"
#include "model/validate/patchsecrets.h"
#include "model/validate/rules.h"

#include <QRegularExpression>

#include <algorithm>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

/// Keys of those that the castle has.
QStringList componentKeys(const Castle &castle)
{
    QStringList keys;
    for (const FluxPart &part : fluxParts(castle).value_or(QList<FluxPart>())) {
        if (const QString item = itemOfKustomization(part.name); item.startsWith(u"components.")) {
            keys.append(item.section(u'.', 1));
        }
    }
    keys.removeDuplicates();
    return keys;
}

void checkChartName(const Castle &castle, const QString &key, Findings &findings)
{
    constexpr qsizetype kLongest = 53; // Helm's releases
    const QStringList path {u"charts"_s, key};
    const QString space = namespaceOfChart(castle, key);

    if (!isDnsLabel(key) || key.size() > kLongest || !isDnsLabel(space)) {
        findings.error("chart-name",
            path,
            Text::tr("“%1” cannot be the name of a release and its namespace")
                .arg(isDnsLabel(space) ? key : space),
            Text::tr("Write up to %1 small letters, digits and dashes.").arg(kLongest));
    } else if (chartsOf(castle).contains(key) || componentKeys(castle).contains(key)) {
        findings.error("chart-name",
            path,
            Text::tr("“%1” is the name of a component; take that, or give the chart another name")
                .arg(key));
    } else if (space != u"kube-system"
        && (isTakenNamespace(castle, space) || castle.apps.contains(space))) {
        findings.error("chart-name",
            path,
            Text::tr("“%1” is the namespace of something else").arg(space),
            Text::tr("Give the chart a namespace of its own, or kube-system."));
    }
}

void checkChartSource(const QString &key, const HelmChart &chart, Findings &findings)
{
    static const QRegularExpression url(
        uR"(\A(?:https?://[^\s/@?#]+|oci://[^\s/@?#]+/[\w.-]+)(?:/[\w.~%+-]*)*\z)"_s);
    static const QRegularExpression version(uR"(\Av?\d+\.\d+\.\d+(?:-[\w.-]+)?\z)"_s);
    static const QRegularExpression name(uR"(\A[\w.-]*\z)"_s);
    if (!url.match(chart.repository).hasMatch()) {
        findings.error("chart-source",
            {u"charts"_s, key, u"repository"_s},
            Text::tr(
                "This is no address of a chart; write https:// of its Helm repository, or oci:// "
                "of the chart itself, without a login"));
    }
    if (!name.match(chart.chart).hasMatch()) {
        findings.error("chart-source",
            {u"charts"_s, key, u"chart"_s},
            Text::tr("“%1” is no name of a chart; write it without its repository")
                .arg(chart.chart));
    }
    if (!version.match(chart.version).hasMatch()) {
        findings.error("version-form",
            {u"charts"_s, key, u"version"_s},
            Text::tr("“%1” is no known version; write it like %2").arg(chart.version, u"1.2.3"_s));
    }
}

void checkChartLogin(const Castle &castle, const QString &key, Findings &findings)
{
    const QString entry = castle.charts.value(key).credentials;
    const QStringList path {u"charts"_s, key, u"credentials"_s};
    if (!entry.isEmpty() && !isRegistryEntry(entry)) {
        findings.error("chart-source",
            path,
            Text::tr("This must name a key store entry that starts with “registry”, such as "
                     "registry-charts"));
    } else if (!entry.isEmpty() && chartLogin(castle, key).isEmpty()) {
        findings.error("chart-source",
            path,
            Text::tr("A login is never sent over http://; use https:// for the repository"));
    } else if (!chartLogin(castle, key).isEmpty() && !hasChartLogin(castle, key)) {
        findings.warning("chart-login",
            path,
            Text::tr("Flux fetches %1 without its login, because the cluster has no SOPS key")
                .arg(key),
            Text::tr(
                "Create the key with “castello identity cluster”, or in the set-up checklist."));
    }
}

void checkChartOrder(const Castle &castle, const QString &key, Findings &findings)
{
    const QStringList path {u"charts"_s, key, u"after"_s};
    QStringList known = componentKeys(castle) + castle.charts.keys();
    for (const QString &needed : castle.charts.value(key).after) {
        if (!known.contains(needed)) {
            known.removeAll(key);
            findings.error("chart-order",
                path,
                Text::tr("The castle has no “%1” to wait for; there are: %2")
                    .arg(needed, known.join(u", ")));
            return;
        }
    }
    if (!chartsInOrder(castle).contains(key)) {
        findings.error("chart-order",
            path,
            Text::tr("%1 waits for charts that wait for each other; take one “after” out")
                .arg(key));
    }
}

void checkChartSecrets(const QString &key, const HelmChart &chart, Findings &findings)
{
    QStringList secrets;
    (void)withoutSecrets(chart.values, secrets);
    secrets.removeIf(
        [](const QString &path) { return path.contains(u"existing", Qt::CaseInsensitive); });
    if (!secrets.isEmpty()) {
        findings.warning("chart-secret",
            {u"charts"_s, key, u"values"_s},
            Text::tr("These values look like secrets, and go into Git in clear: %1")
                .arg(secrets.join(u", ")),
            Text::tr("Keep them in an encrypted Secret below apps/, and name that in the values."));
    }
}

} // namespace

bool isRegistryEntry(const QString &name)
{
    return name.startsWith(kRegistryEntryPrefix) && isDnsLabel(name);
}

void checkCharts(const Castle &castle, Findings &findings)
{
    for (const auto &[key, chart] : castle.charts.asKeyValueRange()) {
        checkChartName(castle, key, findings);
        checkChartSource(key, chart, findings);
        checkChartLogin(castle, key, findings);
        checkChartOrder(castle, key, findings);
        checkChartSecrets(key, chart, findings);
    }
}

void checkObservability(const Castle &castle, Findings &findings)
{
    const auto &alerts = castle.components.alerts;
    if (alerts
        && (!alerts->credentials.startsWith(kAlertsEntryPrefix)
            || !isDnsLabel(alerts->credentials))) {
        findings.error("alerts-credentials",
            {u"components"_s, u"alerts"_s, u"credentials"_s},
            Text::tr(
                "This must name an entry of the key store that begins with “alerts”; “castello "
                "secret set alerts” keeps the webhook's address there"));
    }
    const auto &monitoring = castle.components.monitoring;
    if (monitoring && monitoring->storage < Mebibytes::fromGibibytes(1)) {
        findings.error("monitoring-storage",
            {u"components"_s, u"monitoring"_s, u"storage"_s},
            Text::tr("Prometheus cannot work in so little; write 1GiB or more"));
    }
}

} // namespace castello
