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

void checkChartName(
    const Castle &castle, const QString &key, const QStringList &components, Findings &findings)
{
    constexpr qsizetype kLongest = 53; // Helm's releases
    const QStringList path {u"charts"_s, key};
    const QString space = namespaceOfChart(castle, key);

    if (!isDnsLabel(key) || key.size() > kLongest || !isDnsLabel(space)) {
        findings.error("chart-name",
            path,
            Text::tr("“%1” cannot be the name of a Helm release and its namespace")
                .arg(isDnsLabel(space) ? key : space),
            Text::tr("Use a name of up to %1 lowercase letters, digits and dashes.").arg(kLongest));
    } else if (chartsOf(castle).contains(key) || components.contains(key)) {
        findings.error("chart-name",
            path,
            Text::tr("“%1” is the name of a built-in component; use that component, or give the "
                     "chart another name")
                .arg(key));
    } else if (space != u"kube-system"
        && (isTakenNamespace(castle, space) || castle.apps.contains(space))) {
        findings.error("chart-name",
            path,
            Text::tr("The namespace “%1” is already in use").arg(space),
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
            Text::tr("This is not a valid chart URL; use the https:// URL of the Helm repository, "
                     "or the oci:// URL of the chart itself, without credentials"));
    }
    if (!name.match(chart.chart).hasMatch()) {
        findings.error("chart-source",
            {u"charts"_s, key, u"chart"_s},
            Text::tr("“%1” is not a valid chart name; use the name without its repository")
                .arg(chart.chart));
    }
    if (!version.match(chart.version).hasMatch()) {
        findings.error("version-form",
            {u"charts"_s, key, u"version"_s},
            Text::tr("“%1” is not a valid version; use the form %2")
                .arg(chart.version, u"1.2.3"_s));
    }
}

void checkChartLogin(const Castle &castle, const QString &key, Findings &findings)
{
    const QString entry = castle.charts.value(key).credentials;
    const QStringList path {u"charts"_s, key, u"credentials"_s};
    if (!entry.isEmpty() && !isRegistryEntry(entry)) {
        findings.error("chart-source",
            path,
            Text::tr("The chart's credentials must name a key store entry that starts with "
                     "“registry”, such as registry-charts"));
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

void checkChartOrder(
    const Castle &castle, const QString &key, const QStringList &components, Findings &findings)
{
    const QStringList path {u"charts"_s, key, u"after"_s};
    QStringList known = components + castle.charts.keys();
    for (const QString &needed : castle.charts.value(key).after) {
        if (!known.contains(needed)) {
            known.removeAll(key);
            findings.error("chart-order",
                path,
                Text::tr("The castle has no component or chart “%1” to wait for; choose from: %2")
                    .arg(needed, known.join(u", ")));
            return;
        }
    }
    if (!chartsInOrder(castle).contains(key)) {
        findings.error("chart-order",
            path,
            Text::tr("%1 depends on charts that wait for each other in a cycle; remove one of the "
                     "“after” entries")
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
            Text::tr("These values look like secrets, and would be stored in Git in plaintext: %1")
                .arg(secrets.join(u", ")),
            Text::tr("Store the secret Helm values in an encrypted Secret under apps/, and refer "
                     "to that Secret in the values."));
    }
}

} // namespace

bool isRegistryEntry(const QString &name)
{
    return name.startsWith(kRegistryEntryPrefix) && isDnsLabel(name);
}

void checkCharts(const Castle &castle, Findings &findings)
{
    // Finding them generates all manifests, so it is done once, and only for a castle with charts.
    const QStringList components = castle.charts.isEmpty() ? QStringList() : componentKeys(castle);
    for (const auto &[key, chart] : castle.charts.asKeyValueRange()) {
        checkChartName(castle, key, components, findings);
        checkChartSource(key, chart, findings);
        checkChartLogin(castle, key, findings);
        checkChartOrder(castle, key, components, findings);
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
            Text::tr("The alert webhook must name a key store entry that starts with “alerts”; "
                     "store the webhook URL in it with “castello secret set alerts”"));
    }
    const auto &monitoring = castle.components.monitoring;
    if (monitoring && monitoring->storage < Mebibytes::fromGibibytes(1)) {
        findings.error("monitoring-storage",
            {u"components"_s, u"monitoring"_s, u"storage"_s},
            Text::tr("This is too little storage for Prometheus; use 1GiB or more"));
    }
}

} // namespace castello
