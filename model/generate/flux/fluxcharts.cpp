// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/fluxcharts.h"

#include <algorithm>

namespace castello {

QString namespaceOfChart(const Castle &castle, const QString &key)
{
    const QString space = castle.charts.value(key).space;
    return space.isEmpty() ? key : space;
}

QStringList chartsInOrder(const Castle &castle)
{
    QStringList ordered;
    const auto isSettled
        = [&](const QString &key) { return !castle.charts.contains(key) || ordered.contains(key); };
    for (qsizetype known = -1; known < ordered.size();) {
        known = ordered.size();
        for (const auto &[key, chart] : castle.charts.asKeyValueRange()) {
            if (!ordered.contains(key) && std::ranges::all_of(chart.after, isSettled)) {
                ordered.append(key);
            }
        }
    }
    return ordered;
}

QList<YamlValue> chartObjects(const Castle &castle, const QString &key)
{
    const HelmChart chart = castle.charts.value(key);
    ReleaseOptions options = awaitingAddresses(castle);
    options.keepsData = true;
    return componentOfChart(key,
        chartOf(castle, key),
        namespaceOfChart(castle, key),
        chart.isPrivileged ? PodSecurity::Privileged : PodSecurity::Default,
        chart.values,
        options)
        .controller;
}

} // namespace castello
