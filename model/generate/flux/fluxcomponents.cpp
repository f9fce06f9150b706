// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/fluxcomponents.h"

#include "model/generate/cilium.h"
#include "model/generate/flux/fluxobjects.h"
#include "model/generate/storagemachines.h"

#include <QCoreApplication>

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Its release, too, says that it stays: a person may have kept another Kustomization around it.
void keep(FluxComponent &component)
{
    component.isKept = true;
    component.controller.last() = neverPruned(component.controller.last());
}

FluxComponent longhornComponent(const Castle &castle)
{
    // More replicas than machines with storage would leave every volume degraded for ever.
    const qint64 replicas = std::clamp<qint64>(castle.components.longhorn->replicas,
        1,
        std::max<qint64>(1, storageMachines(castle).size()));
    const YamlValue values = YamlValue::mapping({
        {u"preUpgradeChecker"_s, YamlValue::mapping({{u"jobEnabled"_s, false}})},
        {u"persistence"_s,
            YamlValue::mapping({
                {u"defaultClass"_s, true},
                {u"defaultClassReplicaCount"_s, replicas}, // of the StorageClass
                {u"reclaimPolicy"_s, u"Delete"_s},
            })},
        {u"defaultSettings"_s,
            YamlValue::mapping({
                // Else it keeps data wherever its pods run, on system disks as well. Disks that it
                // has
                // stay in use. Source: longhorn-manager 1.12.1, syncDefaultDisks.
                {u"createDefaultDiskLabeledNodes"_s, true},
                {u"defaultDataPath"_s, kLonghornPath},
                {u"defaultReplicaCount"_s, replicas}, // of volumes made in another way
                {u"nodeDrainPolicy"_s, u"block-if-contains-last-replica"_s},
                // Else whatever uninstalls the chart takes every volume along; a deploy that is to
                // do so says it to Longhorn itself.
                {u"deletingConfirmationFlag"_s, false},
            })},
    });
    FluxComponent component;
    component.name = u"longhorn"_s;
    const QString space = u"longhorn-system"_s;
    component.controller = {namespaceObject(space, PodSecurity::Privileged)};
    component.controller += helmRelease(chartsOf(castle).value(u"longhorn"_s), space, values);
    keep(component);
    return component;
}

bool hasCilium(const Castle &castle)
{
    return castle.cluster.cni == Cni::Cilium;
}

/// It runs already: this is how it goes on.
FluxComponent ciliumComponent(const Castle &castle)
{
    FluxComponent component;
    component.name = u"cilium"_s;
    component.controller = {ciliumInstallerScript(castle)};
    component.controller += helmRelease(chartsOf(castle).value(u"cilium"_s),
        u"kube-system"_s,
        ciliumValues(castle, int(machinesOf(castle).size())));
    keep(component);
    return component;
}

/// The addresses that Cilium gives to services, and that every machine may answer for.
FluxComponent ciliumPoolComponent(const Castle &castle, const QString &after)
{
    const AddressRange &range = castle.components.metallb->pool;
    YamlValue pool
        = kubernetesObject(u"cilium.io/v2"_s, u"CiliumLoadBalancerIPPool"_s, castle.name);
    const YamlValue block = YamlValue::mapping(
        {{u"start"_s, range.first().toString()}, {u"stop"_s, range.last().toString()}});
    pool.insert(u"spec"_s, YamlValue::mapping({{u"blocks"_s, YamlValue::sequence({block})}}));
    YamlValue policy
        = kubernetesObject(u"cilium.io/v2alpha1"_s, u"CiliumL2AnnouncementPolicy"_s, castle.name);
    policy.insert(u"spec"_s, YamlValue::mapping({{u"loadBalancerIPs"_s, true}}));
    FluxComponent component;
    component.name = u"cilium-pool"_s;
    component.after = {after};
    component.controller = {pool, policy};
    return component;
}

FluxComponent metalLbComponent(const Castle &castle)
{
    const QString space = u"metallb-system"_s;
    FluxComponent component;
    component.name = u"metallb"_s;
    component.controller = {namespaceObject(space, PodSecurity::Privileged)};
    component.controller += helmRelease(chartsOf(castle).value(u"metallb"_s),
        space,
        // Layer 2 only; the chart would run a BGP daemon on every machine.
        YamlValue::mapping({{u"frrk8s"_s, YamlValue::mapping({{u"enabled"_s, false}})}}));

    YamlValue pool
        = kubernetesObject(u"metallb.io/v1beta1"_s, u"IPAddressPool"_s, castle.name, space);
    const AddressRange &range = castle.components.metallb->pool;
    pool.insert(u"spec"_s,
        YamlValue::mapping({{u"addresses"_s,
            YamlValue::sequence(
                {u"%1-%2"_s.arg(range.first().toString(), range.last().toString())})}}));
    YamlValue advertisement
        = kubernetesObject(u"metallb.io/v1beta1"_s, u"L2Advertisement"_s, castle.name, space);
    advertisement.insert(
        u"spec"_s, YamlValue::mapping({{u"ipAddressPools"_s, YamlValue::sequence({castle.name})}}));
    component.config = {pool, advertisement};
    return component;
}

FluxComponent traefikComponent(const Castle &castle, const QStringList &after)
{
    YamlValue service = YamlValue::mapping({{u"spec"_s,
        YamlValue::mapping({
            {u"type"_s, u"LoadBalancer"_s},
            // Keeps the clients' addresses; Cilium may answer for a machine that has no Traefik.
            {u"externalTrafficPolicy"_s, hasCilium(castle) ? u"Cluster"_s : u"Local"_s},
        })}});
    if (const auto &address = castle.components.traefik->address) {
        service.insert(u"annotations"_s,
            YamlValue::mapping(
                {{hasCilium(castle) ? u"lbipam.cilium.io/ips"_s : u"metallb.io/loadBalancerIPs"_s,
                    address->toString()}}));
    }
    const YamlValue redirection = YamlValue::mapping({
        {u"to"_s, u"websecure"_s},
        {u"scheme"_s, u"https"_s},
        {u"permanent"_s, true},
    });
    const YamlValue values = YamlValue::mapping({
        {u"service"_s, service},
        {u"ports"_s,
            YamlValue::mapping({{u"web"_s,
                YamlValue::mapping({{u"http"_s,
                    YamlValue::mapping({{u"redirections"_s,
                        YamlValue::mapping({{u"entryPoint"_s, redirection}})}})}})}})},
    });
    FluxComponent component;
    component.name = u"traefik"_s;
    component.after = after;
    component.controller = {namespaceObject(component.name, PodSecurity::Default)};
    component.controller
        += helmRelease(chartsOf(castle).value(u"traefik"_s), component.name, values);
    return component;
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
    FluxComponent component;
    component.name = u"cert-manager"_s;
    component.controller = {namespaceObject(component.name, PodSecurity::Default)};
    component.controller += helmRelease(chartsOf(castle).value(u"cert-manager"_s),
        component.name,
        YamlValue::mapping({{u"crds"_s, YamlValue::mapping({{u"enabled"_s, true}})}}));
    component.config
        = {clusterIssuer(*castle.components.certManager, castle.components.traefik.has_value())};
    component.configHealth = YamlValue::sequence({YamlValue::mapping({
        {u"apiVersion"_s, u"cert-manager.io/v1"_s},
        {u"kind"_s, u"ClusterIssuer"_s},
        {u"current"_s, u"status.conditions.exists(e, e.type == 'Ready' && e.status == 'True')"_s},
    })});
    return component;
}

std::unexpected<Error> withoutVersion(const QString &chart, const QString &key)
{
    return failure(ErrorCode::InvalidInput,
        QCoreApplication::translate(
            "castello::Flux", "The castle has %1 but locks no version of it; set %2.")
            .arg(chart, key));
}

} // namespace

QString certificateIssuer(const CertManager &settings)
{
    return settings.issuer == AcmeIssuer::Production ? u"letsencrypt"_s : u"letsencrypt-staging"_s;
}

Result<QList<FluxComponent>> fluxComponents(const Castle &castle)
{
    const Components &wanted = castle.components;
    QList<FluxComponent> components;
    if (wanted.longhorn) {
        if (castle.versions.longhorn.isEmpty()) {
            return withoutVersion(u"Longhorn"_s, u"versions.longhorn"_s);
        }
        components.append(longhornComponent(castle));
    }
    QStringList loadBalancer;
    if (hasCilium(castle)) {
        if (castle.versions.cilium.isEmpty()) {
            return withoutVersion(u"Cilium"_s, u"versions.cilium"_s);
        }
        components.append(ciliumComponent(castle));
    }
    if (wanted.metallb && hasCilium(castle)) {
        components.append(ciliumPoolComponent(castle, components.last().controllerName()));
        loadBalancer = {components.last().controllerName()};
    } else if (wanted.metallb) {
        components.append(metalLbComponent(castle));
        loadBalancer = {components.last().configName()};
    }
    if (wanted.traefik) {
        // Its Service waits for an address, which exists only once there is a pool.
        components.append(traefikComponent(castle, loadBalancer));
    }
    if (wanted.certManager) {
        components.append(certManagerComponent(castle));
    }
    return components;
}

} // namespace castello
