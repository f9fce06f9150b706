// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/observability.h"

#include "model/generate/flux/fluxcharts.h"
#include "model/generate/flux/imageupdates.h"
#include "model/generate/flux/ingresscomponents.h"
#include "model/yaml/yamlpath.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

FluxComponent metricsServerComponent(const Castle &castle)
{
    const Chart chart = chartOf(castle, Product::MetricsServer);
    return componentOfChart(chart.name,
        chart,
        u"kube-system"_s,
        PodSecurity::Default,
        YamlValue::mapping({
            {u"replicas"_s, castle.components.metricsServer->replicas},
            // Talos's kubelets sign their serving certificates themselves.
            {u"args"_s, YamlValue::sequence({u"--kubelet-insecure-tls"_s})},
        }));
}

YamlValue requesting(const QString &cpu, const QString &memory)
{
    return YamlValue::mapping(
        {{u"requests"_s, YamlValue::mapping({{u"cpu"_s, cpu}, {u"memory"_s, memory}})}});
}

YamlValue prometheusSpec(const Components &has)
{
    const Mebibytes storage = has.monitoring->storage;
    YamlValue spec = YamlValue::mapping({
        {u"scrapeInterval"_s, u"60s"_s},
        {u"retention"_s, u"%1d"_s.arg(has.monitoring->retentionDays)},
        // Compaction needs the rest. Source: Prometheus, “Right-Sizing Retention Size”.
        {u"retentionSize"_s, u"%1MB"_s.arg(storage.count * 4 / 5)},
        {u"resources"_s, requesting(u"100m"_s, u"512Mi"_s)},
    });
    for (const QString &kind : u"serviceMonitor podMonitor probe rule scrapeConfig"_s.split(u' ')) {
        spec.insert(kind + u"SelectorNilUsesHelmValues"_s, false); // those of every release count
    }
    if (has.longhorn) {
        spec = *withYamlValue(spec,
            u"storageSpec.volumeClaimTemplate.spec.resources.requests.storage"_s.split(u'.'),
            u"%1Mi"_s.arg(storage.count));
    }
    return spec;
}

YamlValue grafanaIngress(const Components &has)
{
    const YamlValue hosts = YamlValue::sequence({has.monitoring->host});
    YamlValue ingress = YamlValue::mapping(
        {{u"enabled"_s, true}, {u"ingressClassName"_s, u"traefik"_s}, {u"hosts"_s, hosts}});
    if (has.certManager) {
        ingress.insert(u"annotations"_s,
            YamlValue::mapping(
                {{u"cert-manager.io/cluster-issuer"_s, certificateIssuer(*has.certManager)}}));
        ingress.insert(u"tls"_s,
            YamlValue::sequence(
                {YamlValue::mapping({{u"secretName"_s, u"grafana-tls"_s}, {u"hosts"_s, hosts}})}));
    }
    return ingress;
}

FluxComponent monitoringComponent(const Castle &castle)
{
    const Components &has = castle.components;
    YamlValue grafana = YamlValue::mapping({{u"resources"_s, requesting(u"20m"_s, u"192Mi"_s)}});
    if (!has.monitoring->host.isEmpty()) {
        grafana.insert(u"ingress"_s, grafanaIngress(has));
    }
    const YamlValue off = YamlValue::mapping({{u"enabled"_s, false}});
    grafana = *withYamlValue(grafana, {u"sidecar"_s, u"datasources"_s, u"alertmanager"_s}, off);
    if (has.longhorn) {
        grafana.insert(
            u"persistence"_s, YamlValue::mapping({{u"enabled"_s, true}, {u"size"_s, u"1Gi"_s}}));
        grafana.insert(u"initChownData"_s, off); // fsGroup sets the owner
        // The old pod must release the volume first. A server-side apply cannot change the type of
        // an existing Deployment to Recreate, because its defaulted rollingUpdate stays.
        grafana = *withYamlValue(grafana,
            {u"deploymentStrategy"_s, u"rollingUpdate"_s},
            YamlValue::mapping({{u"maxSurge"_s, 0}, {u"maxUnavailable"_s, 1}}));
    }
    const YamlValue values = YamlValue::mapping({
        {u"prometheus"_s, YamlValue::mapping({{u"prometheusSpec"_s, prometheusSpec(has)}})},
        {u"grafana"_s, grafana},
        {u"alertmanager"_s, off},
        // Talos lets these four tell their metrics to their own machine only.
        {u"kubeControllerManager"_s, off},
        {u"kubeScheduler"_s, off},
        {u"kubeEtcd"_s, off},
        {u"kubeProxy"_s, off},
    });
    FluxComponent component = componentOfChart(u"monitoring"_s,
        chartOf(castle, Product::Monitoring),
        u"monitoring"_s,
        PodSecurity::Privileged, // node-exporter
        values);
    if (has.longhorn) {
        component.after = {u"infra-longhorn"_s};
    }
    return component;
}

/// Flux takes no wildcard for a namespace. Releases of people's own fail their Kustomization.
/// Source: notification-controller 1.9, eventMatchesAlertSource.
YamlValue eventSources(const Castle &castle)
{
    YamlValue sources = YamlValue::sequence();
    QStringList kinds {u"GitRepository"_s, u"Kustomization"_s};
    if (followsImages(castle)) {
        kinds << u"ImageRepository"_s << u"ImagePolicy"_s << u"ImageUpdateAutomation"_s;
    }
    for (const QString &kind : std::as_const(kinds)) {
        sources.append(YamlValue::mapping({{u"kind"_s, kind}, {u"name"_s, u"*"_s}}));
    }
    QStringList spaces = componentNamespaces(castle);
    for (const QString &chart : castle.charts.keys()) {
        spaces.append(namespaceOfChart(castle, chart));
    }
    spaces.removeDuplicates();
    for (const QString &space : std::as_const(spaces)) {
        sources.append(YamlValue::mapping(
            {{u"kind"_s, u"HelmRelease"_s}, {u"name"_s, u"*"_s}, {u"namespace"_s, space}}));
    }
    return sources;
}

FluxComponent alertsComponent(const Castle &castle)
{
    static const QStringList types
        = u"discord slack msteams googlechat rocket generic"_s.split(u' ');
    const QString api = u"notification.toolkit.fluxcd.io/v1beta3"_s;
    FluxComponent component;
    component.name = u"alerts"_s;
    YamlValue provider = kubernetesObject(api, u"Provider"_s, castle.name, u"flux-system"_s);
    provider.insert(u"spec"_s,
        YamlValue::mapping({
            {u"type"_s, types.at(qsizetype(castle.components.alerts->provider))},
            {u"secretRef"_s, YamlValue::mapping({{u"name"_s, kAlertsSecret}})},
        }));
    YamlValue alert = kubernetesObject(api, u"Alert"_s, castle.name, u"flux-system"_s);
    alert.insert(u"spec"_s,
        YamlValue::mapping({
            {u"providerRef"_s, YamlValue::mapping({{u"name"_s, castle.name}})},
            {u"eventSeverity"_s, u"error"_s},
            {u"eventMetadata"_s, YamlValue::mapping({{u"cluster"_s, castle.name}})},
            {u"eventSources"_s, eventSources(castle)},
        }));
    component.controller = {provider, alert};
    return component;
}

} // namespace

QList<FluxComponent> observabilityComponents(const Castle &castle)
{
    QList<FluxComponent> components;
    if (castle.components.metricsServer) {
        components.append(metricsServerComponent(castle));
    }
    if (castle.components.monitoring) {
        components.append(monitoringComponent(castle));
    }
    if (castle.components.alerts) {
        components.append(alertsComponent(castle));
    }
    return components;
}

} // namespace castello
