// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/flux/fluxcomponents.h"

#include "model/generate/cilium.h"
#include "model/generate/flux/backupcomponents.h"
#include "model/generate/flux/fluxobjects.h"
#include "model/generate/flux/ingresscomponents.h"
#include "model/generate/flux/observability.h"
#include "model/generate/storagemachines.h"
#include "model/versions/locks.h"
#include "model/yaml/yamlpath.h"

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
    const QList<Machine> machines = storageMachines(castle);
    // More replicas than machines with storage would leave every volume degraded for ever.
    const qint64 replicas = std::clamp<qint64>(
        castle.components.longhorn->replicas, 1, std::max<qint64>(1, machines.size()));
    YamlValue values = YamlValue::mapping({
        {u"persistence"_s,
            YamlValue::mapping({
                {u"defaultClass"_s, true},
                {u"defaultClassReplicaCount"_s, replicas}, // of the StorageClass
                {u"reclaimPolicy"_s, u"Delete"_s},
            })},
        {u"defaultSettings"_s,
            YamlValue::mapping({
                // Else it keeps data wherever its pods run, on system disks as well. Disks that it
                // has stay in use. Source: longhorn-manager 1.12.1, syncDefaultDisks.
                {u"createDefaultDiskLabeledNodes"_s, true},
                {u"defaultDataPath"_s, kLonghornPath},
                {u"defaultReplicaCount"_s, replicas}, // of volumes made in another way
                {u"nodeDrainPolicy"_s, u"block-if-contains-last-replica"_s},
                // Otherwise a detached volume is never rebuilt, and blocks drains.
                {u"offlineReplicaRebuilding"_s, true},
                // With the default of 0, volumes keep their old engine after an upgrade.
                {u"concurrentAutomaticEngineUpgradePerNodeLimit"_s, 1},
                // Else whatever uninstalls the chart takes every volume along; a deploy that is to
                // do so says it to Longhorn itself.
                {u"deletingConfirmationFlag"_s, false},
            })},
    });
    // Its own 30 and 25 are for a disk that it shares with images and etcd.
    if (!machines.isEmpty() && machines.first().dataDisks.contains(kLonghornVolume)) {
        for (const QString &percentage : {u"storageReservedPercentageForDefaultDisk"_s,
                 u"storageMinimalAvailablePercentage"_s}) {
            values = *withYamlValue(values, {u"defaultSettings"_s, percentage}, 10);
        }
    }
    // Its policies do not admit the host's iSCSI connection, and Cilium enforces them.
    // Source: longhorn/longhorn#13802.
    if (castle.cluster.cni == Cni::Cilium && castle.versions.longhorn.endsWith(u"1.12.1")) {
        values
            = *withYamlValue(values, {u"networkPolicies"_s, u"restrictInternalTraffic"_s}, false);
    }
    if (castle.sources.isOffline) {
        values = *withYamlValue(values, {u"defaultSettings"_s, u"upgradeChecker"_s}, false);
    }
    if (castle.components.backups) {
        values = withBackupTarget(values, *castle.components.backups);
    }
    FluxComponent component = componentOfChart(u"longhorn"_s,
        chartOf(castle, Product::Longhorn),
        u"longhorn-system"_s,
        PodSecurity::Privileged,
        values);
    keep(component);
    return component;
}

/// It runs already: this is how it goes on.
FluxComponent ciliumComponent(const Castle &castle)
{
    FluxComponent component = componentOfChart(u"cilium"_s,
        chartOf(castle, Product::Cilium),
        u"kube-system"_s,
        PodSecurity::Privileged,
        ciliumValues(castle, int(machinesOf(castle).size())),
        {.isAdopted = true});
    component.controller.prepend(ciliumInstallerScript(castle));
    keep(component);
    return component;
}

/// The addresses that Cilium gives to services, and that every machine may answer for.
FluxComponent ciliumPoolComponent(const Castle &castle, const QString &after)
{

    YamlValue pool
        = kubernetesObject(u"cilium.io/v2"_s, u"CiliumLoadBalancerIPPool"_s, castle.name);
    YamlValue blocks;
    for (const AddressRange &range : castle.components.metallb->ranges()) {
        blocks.append(YamlValue::mapping(
            {{u"start"_s, range.first().toString()}, {u"stop"_s, range.last().toString()}}));
    }
    pool.insert(u"spec"_s, YamlValue::mapping({{u"blocks"_s, blocks}}));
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
    FluxComponent component = componentOfChart(u"metallb"_s,
        chartOf(castle, Product::MetalLb),
        space,
        PodSecurity::Privileged,
        // Layer 2 only; the chart would run a BGP daemon on every machine.
        YamlValue::mapping({{u"frrk8s"_s, YamlValue::mapping({{u"enabled"_s, false}})}}));

    YamlValue pool
        = kubernetesObject(u"metallb.io/v1beta1"_s, u"IPAddressPool"_s, castle.name, space);

    YamlValue addresses;
    for (const AddressRange &range : castle.components.metallb->ranges()) {
        addresses.append(u"%1-%2"_s.arg(range.first().toString(), range.last().toString()));
    }
    pool.insert(u"spec"_s, YamlValue::mapping({{u"addresses"_s, addresses}}));
    YamlValue advertisement
        = kubernetesObject(u"metallb.io/v1beta1"_s, u"L2Advertisement"_s, castle.name, space);
    advertisement.insert(
        u"spec"_s, YamlValue::mapping({{u"ipAddressPools"_s, YamlValue::sequence({castle.name})}}));
    component.config = {pool, advertisement};
    return component;
}

std::unexpected<Error> withoutVersion(const QString &chart, const QString &key)
{
    return failure(ErrorCode::InvalidInput,
        QCoreApplication::translate(
            "castello::Flux", "The castle uses %1 but does not pin its version; set %2.")
            .arg(chart, key));
}

} // namespace

FluxComponent componentOfChart(const QString &name,
    const Chart &chart,
    const QString &space,
    PodSecurity security,
    const YamlValue &values,
    const ReleaseOptions &options)
{
    FluxComponent component;
    component.name = name;
    component.chart = chart;
    if (space != u"kube-system") {
        component.controller = {namespaceObject(space, security)};
    }
    component.controller += helmRelease(chart, space, values, options);
    return component;
}

ReleaseOptions awaitingAddresses(const Castle &castle)
{
    return {.awaitsAddresses
        = catalogue(Product::Flux).hasFeature(castle.versions.flux, u"waitStrategy"_s)};
}

QStringList componentNamespaces(const Castle &castle)
{
    const QMap<QString, bool> all {
        {u"cert-manager"_s, isUsed(castle, Product::CertManager)},
        {u"kube-system"_s,
            isUsed(castle, Product::Cilium) || isUsed(castle, Product::MetricsServer)
                || isUsed(castle, Product::SnapshotController)},
        {u"longhorn-system"_s, isUsed(castle, Product::Longhorn)},
        {u"metallb-system"_s, isUsed(castle, Product::MetalLb)},
        {u"monitoring"_s, isUsed(castle, Product::Monitoring)},
        {u"traefik"_s, isUsed(castle, Product::Traefik)},
    };
    return all.keys(true);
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
        components += wanted.backups ? backupComponents(castle) : QList<FluxComponent>();
    }
    QStringList loadBalancer;
    if (isUsed(castle, Product::Cilium)) {
        if (castle.versions.cilium.isEmpty()) {
            return withoutVersion(u"Cilium"_s, u"versions.cilium"_s);
        }
        components.append(ciliumComponent(castle));
    }
    if (wanted.metallb && isUsed(castle, Product::Cilium)) {
        components.append(ciliumPoolComponent(castle, components.last().controllerName()));
        loadBalancer = {components.last().controllerName()};
    } else if (wanted.metallb) {
        components.append(metalLbComponent(castle));
        loadBalancer = {components.last().configName()};
    }
    components += ingressComponents(castle, loadBalancer);
    components += observabilityComponents(castle);
    return components;
}

} // namespace castello
