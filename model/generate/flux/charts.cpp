// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/charts.h"

#include "model/versions/locks.h"
#include "model/yaml/yamlpath.h"

namespace castello {

using namespace Qt::StringLiterals;

Chart chartOf(const Castle &castle, Product product)
{
    static const QMap<Product, std::pair<QString, QString>> upstream {
        {Product::Longhorn, {u"longhorn"_s, u"https://charts.longhorn.io"_s}},
        {Product::Cilium, {u"cilium"_s, u"oci://quay.io/cilium/charts/cilium"_s}},
        {Product::MetalLb, {u"metallb"_s, u"https://metallb.github.io/metallb"_s}},
        {Product::Traefik, {u"traefik"_s, u"oci://ghcr.io/traefik/helm/traefik"_s}},
        {Product::CertManager,
            {u"cert-manager"_s, u"oci://quay.io/jetstack/charts/cert-manager"_s}},
        {Product::MetricsServer,
            {u"metrics-server"_s, u"https://kubernetes-sigs.github.io/metrics-server"_s}},
        {Product::Monitoring,
            {u"kube-prometheus-stack"_s,
                u"oci://ghcr.io/prometheus-community/charts/kube-prometheus-stack"_s}},
        {Product::SnapshotController,
            {u"snapshot-controller"_s, u"https://piraeus.io/helm-charts"_s}},
        {Product::GatewayApi,
            {u"gateway-api"_s, u"https://github.com/kubernetes-sigs/gateway-api"_s}},
    };
    const auto [name, usualUrl] = upstream.value(product);
    const QString url = castle.sources.charts.value(name, usualUrl);
    return {name,
        url,
        versionOf(castle, product),
        castle.sources.authorityAt(url),
        isUsed(castle, product),
        name,
        u"versions."_s + catalogue(product).key};
}

Chart chartOf(const Castle &castle, const QString &key)
{
    const HelmChart wanted = castle.charts.value(key);
    Chart chart {key,
        wanted.repository,
        wanted.version,
        castle.sources.authorityAt(wanted.repository),
        true,
        wanted.chart.isEmpty() ? key : wanted.chart,
        joinYamlPath({u"charts"_s, key, u"version"_s})};
    if (chart.isOci() && chart.url.endsWith(u'/')) {
        chart.url.chop(1);
    }
    if (chart.isOci() && !wanted.chart.isEmpty() && !chart.url.endsWith(u'/' + wanted.chart)) {
        chart.url += u'/' + wanted.chart;
    }
    return chart;
}

QMap<QString, Chart> chartsOf(const Castle &castle)
{
    QMap<QString, Chart> charts;
    for (const Product product : kComponentProducts) {
        const Chart chart = chartOf(castle, product);
        charts.insert(chart.name, chart);
    }
    return charts;
}

} // namespace castello
