// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/ingresscomponents.h"

#include "model/castle/machine.h"
#include "model/generate/proxy.h"
#include "model/generate/storagemachines.h"
#include "model/providers/porting.h"
#include "model/providers/talosplatform.h"
#include "model/yaml/yamlpath.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kGatewayCertificate = u"gateway-tls"_s;

/// The definitions, which no chart brings, from their own repository. They stay: every route would
/// go with them. Source: the README of Traefik's chart, from 40.2.0 on.
FluxComponent gatewayApiComponent(const Castle &castle)
{
    FluxComponent component;
    component.chart = chartOf(castle, Product::GatewayApi);
    component.name = component.chart.name;
    FluxKustomization definitions;
    definitions.name = definitions.source = component.name;
    definitions.path = u"config/crd/standard"_s;
    definitions.prunes = false;
    YamlValue source = kubernetesObject(
        u"source.toolkit.fluxcd.io/v1"_s, u"GitRepository"_s, component.name, u"flux-system"_s);
    source.insert(u"spec"_s,
        YamlValue::mapping({
            {u"interval"_s, u"12h"_s},
            {u"url"_s, component.chart.url},
            {u"ref"_s, YamlValue::mapping({{u"tag"_s, component.chart.version}})},
            {u"ignore"_s, u"/*\n!/config/\n"_s},
        }));
    component.controller = withAuthority(source, component.chart)
        << kustomizationObject(definitions);
    return component;
}

bool hasGatewayCertificate(const Components &has)
{
    return has.traefik && has.certManager && has.gatewayApi && !has.gatewayApi->hosts.isEmpty();
}

/// On the ports of Traefik's entry points.
YamlValue gatewayListeners(const Components &has)
{
    const YamlValue everybody = YamlValue::mapping({{u"from"_s, u"All"_s}});
    YamlValue listeners
        = YamlValue::mapping({{u"web"_s, YamlValue::mapping({{u"namespacePolicy"_s, everybody}})}});
    if (hasGatewayCertificate(has)) {
        listeners.insert(u"websecure"_s,
            YamlValue::mapping({
                {u"port"_s, 8443},
                {u"protocol"_s, u"HTTPS"_s},
                {u"namespacePolicy"_s, everybody},
                {u"certificateRefs"_s,
                    YamlValue::sequence({YamlValue::mapping({{u"name"_s, kGatewayCertificate}})})},
            }));
    }
    return listeners;
}

YamlValue traefikService(const Castle &castle)
{
    if (castle.components.traefik->isBehindTunnel) {
        return YamlValue::mapping({{u"spec"_s, YamlValue::mapping({{u"type"_s, u"ClusterIP"_s}})}});
    }
    const bool hasCilium = castle.cluster.cni == Cni::Cilium;
    YamlValue service = YamlValue::mapping({{u"spec"_s,
        YamlValue::mapping({
            {u"type"_s, u"LoadBalancer"_s},
            // Keeps the clients' addresses; Cilium may answer for a machine that has no Traefik.
            {u"externalTrafficPolicy"_s, hasCilium ? u"Cluster"_s : u"Local"_s},
        })}});
    const auto ipv6Pool = castle.components.metallb.value_or(MetalLb()).ipv6Pool;
    if (ipv6Pool) {
        service = *withYamlValue(service, {u"spec"_s, u"ipFamilyPolicy"_s}, u"PreferDualStack"_s);
    }
    if (const auto &address = castle.components.traefik->address) {
        // A dual-stack Service must request an address of each family, or none.
        const QString requested
            = address->toString() + (ipv6Pool ? u',' + ipv6Pool->first().toString() : QString());
        service.insert(u"annotations"_s,
            YamlValue::mapping(
                {{hasCilium ? u"lbipam.cilium.io/ips"_s : u"metallb.io/loadBalancerIPs"_s,
                    requested}}));
    }
    return service;
}

/// Two replicas keep the sites up during a drain and, with zone labels, when a host fails.
void spreadTraefik(const Castle &castle, YamlValue &values)
{
    const auto workers = std::ranges::count_if(machinesOf(castle),
        [&castle](const Machine &machine) { return runsWorkloads(castle, machine.role); });
    if (workers < 2) {
        return;
    }
    values.insert(u"deployment"_s, YamlValue::mapping({{u"replicas"_s, 2}}));
    values.insert(u"podDisruptionBudget"_s,
        YamlValue::mapping({{u"enabled"_s, true}, {u"maxUnavailable"_s, 1}}));
    const YamlValue pods = YamlValue::mapping({{u"app.kubernetes.io/name"_s, u"traefik"_s}});
    values.insert(u"topologySpreadConstraints"_s,
        YamlValue::sequence({YamlValue::mapping({
            {u"maxSkew"_s, 1},
            {u"topologyKey"_s,
                castle.cluster.hasZoneLabels ? u"topology.kubernetes.io/zone"_s
                                             : u"kubernetes.io/hostname"_s},
            {u"whenUnsatisfiable"_s, u"DoNotSchedule"_s},
            // Otherwise a cordoned or failed machine counts as a place for the second replica.
            {u"nodeTaintsPolicy"_s, u"Honor"_s},
            {u"labelSelector"_s, YamlValue::mapping({{u"matchLabels"_s, pods}})},
            {u"matchLabelKeys"_s, YamlValue::sequence({u"pod-template-hash"_s})},
        })}));
}

YamlValue traefikValues(const Castle &castle)
{
    const bool isBehindTunnel = castle.components.traefik->isBehindTunnel;
    YamlValue values = YamlValue::mapping({{u"service"_s, traefikService(castle)}});
    spreadTraefik(castle, values);
    if (hasProviderBalancer(castle)
        && !isBehindTunnel) { // which goes to any machine that runs workloads
        values = *withYamlValue(
            values, {u"service"_s, u"spec"_s}, YamlValue::mapping({{u"type"_s, u"NodePort"_s}}));
        // A NodePort replaces the source with the node's address in one of these two networks.
        const YamlValue trusted
            = YamlValue::sequence({castle.networks.values().value(0).cidr.toString(),
                castle.cluster.podSubnet.toString()});
        for (const IngressPort &port : kIngressPorts) {
            values = *withYamlValue(values,
                {u"ports"_s,
                    QString::fromLatin1(port.entryPoint),
                    u"proxyProtocol"_s,
                    u"trustedIPs"_s},
                trusted);
            values = *withYamlValue(values,
                {u"ports"_s, QString::fromLatin1(port.entryPoint), u"nodePort"_s},
                port.inner);
        }
    }
    // It limits a whole request with its body. The default of 60 seconds ends large uploads.
    for (const IngressPort &port : kIngressPorts) {
        values = *withYamlValue(values,
            u"ports.%1.transport.respondingTimeouts.readTimeout"_s
                .arg(QLatin1StringView(port.entryPoint))
                .split(u'.'),
            u"30m"_s);
    }
    // Without certificates HTTPS is a warning in the browser, which remembers a permanent redirect.
    // A tunnel ends TLS itself, and would follow the redirect in a loop.
    if (const auto &certificates = castle.components.certManager; certificates && !isBehindTunnel) {
        values = *withYamlValue(values,
            u"ports.web.http.redirections.entryPoint"_s.split(u'.'),
            YamlValue::mapping({
                {u"to"_s, u"websecure"_s},
                {u"scheme"_s, u"https"_s},
                {u"permanent"_s, certificates->issuer == AcmeIssuer::Production},
            }));
    }
    if (castle.components.traefik->hasDashboard) { // the chart's entry point for it is not exposed
        values = *withYamlValue(values, {u"ingressRoute"_s, u"dashboard"_s, u"enabled"_s}, true);
    }
    if (castle.components.gatewayApi) {
        values
            = *withYamlValue(values, {u"providers"_s, u"kubernetesGateway"_s, u"enabled"_s}, true);
        values = *withYamlValue(
            values, {u"gateway"_s, u"listeners"_s}, gatewayListeners(castle.components));
    }
    return values;
}

/// How Let's Encrypt is shown that a name is ours.
YamlValue challengeSolver(const CertManager &settings, bool hasTraefik)
{
    if (settings.challenge == AcmeChallenge::Http) {
        YamlValue ingress = YamlValue::mapping();
        if (hasTraefik) {
            ingress.insert(u"ingressClassName"_s, u"traefik"_s);
        }
        return YamlValue::mapping({{u"http01"_s, YamlValue::mapping({{u"ingress"_s, ingress}})}});
    }
    const YamlValue token
        = YamlValue::mapping({{u"name"_s, kDnsTokenSecret}, {u"key"_s, kDnsTokenKey}});
    const YamlValue provider = settings.challenge == AcmeChallenge::Cloudflare
        ? YamlValue::mapping(
              {{u"cloudflare"_s, YamlValue::mapping({{u"apiTokenSecretRef"_s, token}})}})
        : YamlValue::mapping(
              {{u"digitalocean"_s, YamlValue::mapping({{u"tokenSecretRef"_s, token}})}});
    return YamlValue::mapping({{u"dns01"_s, provider}});
}

/// Let's Encrypt's directory.
YamlValue clusterIssuer(const CertManager &settings, bool hasTraefik)
{
    const QString host = settings.issuer == AcmeIssuer::Production
        ? u"acme-v02.api.letsencrypt.org"_s
        : u"acme-staging-v02.api.letsencrypt.org"_s;
    YamlValue acme = YamlValue::mapping({{u"server"_s, u"https://%1/directory"_s.arg(host)}});
    if (!settings.email.isEmpty()) {
        acme.insert(u"email"_s, settings.email);
    }
    acme.insert(u"privateKeySecretRef"_s,
        YamlValue::mapping({{u"name"_s, certificateIssuer(settings) + u"-account"_s}}));
    acme.insert(u"solvers"_s, YamlValue::sequence({challengeSolver(settings, hasTraefik)}));
    YamlValue issuer = kubernetesObject(
        u"cert-manager.io/v1"_s, u"ClusterIssuer"_s, certificateIssuer(settings));
    issuer.insert(u"spec"_s, YamlValue::mapping({{u"acme"_s, acme}}));
    return issuer;
}

FluxComponent certManagerComponent(const Castle &castle)
{
    YamlValue values
        = YamlValue::mapping({{u"crds"_s, YamlValue::mapping({{u"enabled"_s, true}})}});
    if (castle.components.certManager->challenge != AcmeChallenge::Http) {
        // It looks for its own record first, which a router that answers for the domain never has.
        values.insert(u"dns01RecursiveNameservers"_s, u"1.1.1.1:53,9.9.9.9:53"_s);
        values.insert(u"dns01RecursiveNameserversOnly"_s, true);
    }
    for (const auto &[name, value] : proxyEnvironment(castle).asKeyValueRange()) {
        values.insert(name, value);
    }
    const Chart chart = chartOf(castle, Product::CertManager);
    FluxComponent component
        = componentOfChart(chart.name, chart, chart.name, PodSecurity::Default, values);
    component.config
        = {clusterIssuer(*castle.components.certManager, castle.components.traefik.has_value())};
    component.configHealth = YamlValue::sequence({YamlValue::mapping({
        {u"apiVersion"_s, u"cert-manager.io/v1"_s},
        {u"kind"_s, u"ClusterIssuer"_s},
        {u"current"_s, u"status.conditions.exists(e, e.type == 'Ready' && e.status == 'True')"_s},
    })});
    return component;
}

/// Nothing waits for it: the names may not lead here yet.
FluxComponent gatewayCertificateComponent(const Components &has, const QStringList &after)
{
    YamlValue certificate = kubernetesObject(
        u"cert-manager.io/v1"_s, u"Certificate"_s, kGatewayCertificate, u"traefik"_s);
    const QStringList &hosts = has.gatewayApi->hosts;
    certificate.insert(u"spec"_s,
        YamlValue::mapping({
            {u"secretName"_s, kGatewayCertificate},
            {u"dnsNames"_s, YamlValue::sequence(QList<YamlValue>(hosts.cbegin(), hosts.cend()))},
            {u"issuerRef"_s,
                YamlValue::mapping({{u"kind"_s, u"ClusterIssuer"_s},
                    {u"name"_s, certificateIssuer(*has.certManager)}})},
        }));
    FluxComponent component;
    component.name = u"gateway-certificate"_s;
    component.after = after;
    component.controller = {certificate};
    component.waits = false;
    return component;
}

} // namespace

QString certificateIssuer(const CertManager &settings)
{
    return settings.issuer == AcmeIssuer::Production ? u"letsencrypt"_s : u"letsencrypt-staging"_s;
}

QList<FluxComponent> ingressComponents(const Castle &castle, const QStringList &loadBalancer)
{
    const Components &has = castle.components;
    QList<FluxComponent> components;
    QStringList beforeTraefik = loadBalancer; // its Service waits for an address
    if (has.gatewayApi) {
        components.append(gatewayApiComponent(castle));
        beforeTraefik.append(components.last().controllerName());
    }
    QStringList beforeCertificate;
    if (has.traefik) {
        const Chart chart = chartOf(castle, Product::Traefik);
        components.append(componentOfChart(chart.name,
            chart,
            chart.name,
            PodSecurity::Default,
            traefikValues(castle),
            awaitingAddresses(castle)));
        components.last().after = beforeTraefik;
        beforeCertificate.append(components.last().controllerName());
    }
    if (has.certManager) {
        components.append(certManagerComponent(castle));
        beforeCertificate.append(components.last().configName());
    }
    if (hasGatewayCertificate(has)) {
        components.append(gatewayCertificateComponent(has, beforeCertificate));
    }
    return components;
}

} // namespace castello
