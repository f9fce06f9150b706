// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/classicconfig.h"

#include "model/generate/talos/commonconfig.h"
#include "model/generate/talos/networkdocuments.h"
#include "model/generate/talos/registries.h"
#include "model/generate/talos/talosdocument.h"
#include "model/generate/talos/volumedocuments.h"

#include <QUrl>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

YamlValue kubeletSection(const TalosSettings &settings)
{
    YamlValue kubelet = YamlValue::mapping({
        {u"image"_s, kubeletImage(settings)},
        {u"defaultRuntimeSeccompProfileEnabled"_s, true},
        {u"disableManifestsDirectory"_s, true},
    });
    insertList(kubelet, u"clusterDNS"_s, settings.kubeletDns);
    if (!settings.addressSubnets.isEmpty()) {
        kubelet.insert(u"nodeIP"_s,
            YamlValue::mapping({{u"validSubnets"_s,
                textSequence(settings.addressSubnets + settings.ipv6Subnets)}}));
    }
    if (YamlValue own = kubeletConfiguration(settings); !own.entries().isEmpty()) {
        kubelet.insert(u"extraConfig"_s, std::move(own));
    }
    YamlValue mounts = YamlValue::sequence();
    for (const KubeletMount &mount : settings.kubeletMounts) {
        mounts.append(YamlValue::mapping({
            {u"destination"_s, mount.path},
            {u"type"_s, u"bind"_s},
            {u"source"_s, mount.path},
            {u"options"_s, textSequence(mount.options)},
        }));
    }
    if (!mounts.items().isEmpty()) {
        kubelet.insert(u"extraMounts"_s, std::move(mounts));
    }
    return kubelet;
}

YamlValue installSection(const TalosSettings &settings, const TalosContract &contract)
{
    YamlValue install = YamlValue::mapping({{u"wipe"_s, false}});
    if (contract.hasNetworkDocuments()) {
        install.insert(u"grubUseUKICmdline"_s, true);
    }
    if (!settings.installDisk.isEmpty()) {
        install.insert(u"disk"_s, settings.installDisk);
    } else if (!settings.installSlot.busPath.isEmpty()) {
        install.insert(
            u"diskSelector"_s, YamlValue::mapping({{u"busPath"_s, settings.installSlot.busPath}}));
    }
    insertList(install, u"extraKernelArgs"_s, settings.kernelArguments);
    if (!settings.installerImage.isEmpty()) {
        install.insert(u"image"_s, settings.installerImage);
    }
    return install;
}

YamlValue featuresSection(const TalosContract &contract)
{
    YamlValue features = YamlValue::mapping();
    if (!contract.hasNetworkDocuments()) { // later ones have no other way
        for (const QString &feature : {u"rbac"_s, u"stableHostname"_s, u"apidCheckExtKeyUsage"_s}) {
            features.insert(feature, true);
        }
    }
    features.insert(u"diskQuotaSupport"_s, true);
    features.insert(u"kubePrism"_s, YamlValue::mapping({{u"enabled"_s, true}, {u"port"_s, 7445}}));
    features.insert(u"hostDNS"_s,
        YamlValue::mapping({{u"enabled"_s, true}, {u"forwardKubeDNSToHost"_s, true}}));
    return features;
}

YamlValue kernelSection(const TalosSettings &settings)
{
    YamlValue modules = YamlValue::sequence();
    for (const QString &module : settings.kernelModules) {
        modules.append(YamlValue::mapping({{u"name"_s, module}}));
    }
    return YamlValue::mapping({{u"modules"_s, std::move(modules)}});
}

YamlValue machineSection(
    const TalosSettings &settings, const SecretsBundle &secrets, const TalosContract &contract)
{
    const bool isControlPlane = settings.role == MachineRole::ControlPlane;
    YamlValue machine = YamlValue::mapping({
        {u"type"_s, isControlPlane ? u"controlplane"_s : u"worker"_s},
        {u"token"_s, revealed(secrets.trustdToken)},
        {u"ca"_s, authoritySection(secrets.os, settings.role)},
        {u"certSANs"_s, textSequence(settings.certificateNames)},
        {u"kubelet"_s, kubeletSection(settings)},
    });
    if (!contract.hasNetworkDocuments()) {
        machine.insert(u"network"_s, networkSection(settings));
        if (!settings.timeServers.isEmpty()) {
            machine.insert(u"time"_s,
                YamlValue::mapping({{u"servers"_s, textSequence(settings.timeServers)}}));
        }
        if (YamlValue registries = registriesSection(settings); !registries.entries().isEmpty()) {
            machine.insert(u"registries"_s, std::move(registries));
        }
    } else if (contract.writesEmptyNetwork()) {
        machine.insert(u"network"_s, YamlValue::mapping());
    }
    if (!contract.hasUserVolumes()) {
        if (YamlValue disks = diskSection(settings); !disks.items().isEmpty()) {
            machine.insert(u"disks"_s, std::move(disks));
        }
    }
    if (!contract.hasSystemVolumes() && !settings.diskEncryption.isEmpty()) {
        machine.insert(u"systemDiskEncryption"_s, encryptionSection(settings));
    }
    machine.insert(u"install"_s, installSection(settings, contract));
    if (!settings.environment.isEmpty()) {
        machine.insert(u"env"_s, textMapping(settings.environment));
    }
    if (!settings.sysctls.isEmpty()) {
        machine.insert(u"sysctls"_s, textMapping(settings.sysctls));
    }
    if (!settings.kernelModules.isEmpty()) {
        machine.insert(u"kernel"_s, kernelSection(settings));
    }
    machine.insert(u"features"_s, featuresSection(contract));
    QMap<QString, QString> labels = settings.labels;
    if (isControlPlane && settings.hidesFromLoadBalancers) {
        labels.insert(kNoLoadBalancer, {});
    }
    if (!labels.isEmpty()) {
        machine.insert(u"nodeLabels"_s, textMapping(labels));
    }
    if (!settings.annotations.isEmpty()) {
        machine.insert(u"nodeAnnotations"_s, textMapping(settings.annotations));
    }
    if (isControlPlane && !settings.taints.isEmpty()) {
        machine.insert(u"nodeTaints"_s, textMapping(settings.taints));
    }
    return machine;
}

YamlValue networkOfCluster(const TalosSettings &settings)
{
    YamlValue network = YamlValue::mapping({
        {u"dnsDomain"_s, settings.dnsDomain},
        {u"podSubnets"_s, textSequence(settings.podSubnets)},
        {u"serviceSubnets"_s, textSequence(settings.serviceSubnets)},
    });
    if (!settings.cniManifest.isEmpty()) {
        network.insert(u"cni"_s,
            YamlValue::mapping(
                {{u"name"_s, u"custom"_s}, {u"urls"_s, textSequence({settings.cniManifest})}}));
    } else if (settings.cni != Cni::Flannel) {
        network.insert(u"cni"_s, YamlValue::mapping({{u"name"_s, u"none"_s}}));
    }
    return network;
}

YamlValue controlPlaneImage(QStringView part, const TalosSettings &settings)
{
    return YamlValue::mapping({{u"image"_s, kubernetesImage(part, settings)}});
}

YamlValue apiServerSection(const TalosSettings &settings, const TalosContract &contract)
{
    QStringList names = settings.apiServerNames;
    YamlValue apiServer = controlPlaneImage(u"kube-apiserver", settings);
    if (!contract.hasNetworkDocuments()) { // later ones add the endpoint by themselves
        names.prepend(QUrl(settings.endpoint).host());
        apiServer.insert(u"disablePodSecurityPolicy"_s, true);
    }
    apiServer.insert(u"admissionControl"_s,
        YamlValue::sequence({YamlValue::mapping(
            {{u"name"_s, u"PodSecurity"_s}, {u"configuration"_s, podSecurityConfiguration()}})}));
    apiServer.insert(u"auditPolicy"_s, auditPolicy());
    insertList(apiServer, u"certSANs"_s, names);
    return apiServer;
}

/// What only control planes are told about the cluster.
void addControlPlane(YamlValue &cluster,
    const TalosSettings &settings,
    const SecretsBundle &secrets,
    const TalosContract &contract)
{
    if (!secrets.secretboxEncryptionSecret.isEmpty()) {
        cluster.insert(u"secretboxEncryptionSecret"_s, revealed(secrets.secretboxEncryptionSecret));
    } else {
        cluster.insert(u"aescbcEncryptionSecret"_s, revealed(secrets.aescbcEncryptionSecret));
    }
    cluster.insert(u"ca"_s, authoritySection(secrets.kubernetes, settings.role));
    cluster.insert(u"aggregatorCA"_s, authoritySection(secrets.aggregator, settings.role));
    cluster.insert(u"serviceAccount"_s,
        YamlValue::mapping({{u"key"_s, pemToYaml(secrets.serviceAccountKey.reveal())}}));
    cluster.insert(u"apiServer"_s, apiServerSection(settings, contract));
    cluster.insert(u"controllerManager"_s, controlPlaneImage(u"kube-controller-manager", settings));
    cluster.insert(u"proxy"_s,
        settings.hasKubeProxy ? controlPlaneImage(u"kube-proxy", settings)
                              : YamlValue::mapping({{u"disabled"_s, true}}));
    cluster.insert(u"scheduler"_s, controlPlaneImage(u"kube-scheduler", settings));
    YamlValue etcd = YamlValue::mapping({{u"ca"_s, authoritySection(secrets.etcd, settings.role)}});
    insertList(etcd, u"advertisedSubnets"_s, settings.addressSubnets);
    cluster.insert(u"etcd"_s, std::move(etcd));
    if (settings.schedulesOnControlPlanes) {
        cluster.insert(u"allowSchedulingOnControlPlanes"_s, true);
    }
    YamlValue manifests = YamlValue::sequence();
    for (const auto &[name, content] : settings.manifests.asKeyValueRange()) {
        manifests.append(YamlValue::mapping({{u"name"_s, name}, {u"contents"_s, content}}));
    }
    if (!manifests.items().isEmpty()) {
        cluster.insert(u"inlineManifests"_s, std::move(manifests));
    }
}

YamlValue clusterSection(
    const TalosSettings &settings, const SecretsBundle &secrets, const TalosContract &contract)
{
    YamlValue controlPlane = YamlValue::mapping({{u"endpoint"_s, settings.endpoint}});
    if (settings.role == MachineRole::ControlPlane
        && settings.apiServerPort != TalosSettings().apiServerPort) {
        controlPlane.insert(u"localAPIServerPort"_s, settings.apiServerPort);
    }
    YamlValue cluster = YamlValue::mapping({
        {u"id"_s, secrets.clusterId},
        {u"secret"_s, revealed(secrets.clusterSecret)},
        {u"controlPlane"_s, std::move(controlPlane)},
        {u"clusterName"_s, settings.clusterName},
        {u"network"_s, networkOfCluster(settings)},
        {u"token"_s, revealed(secrets.bootstrapToken)},
        {u"discovery"_s,
            YamlValue::mapping({
                {u"enabled"_s, !settings.isOffline},
                {u"registries"_s,
                    YamlValue::mapping({
                        {u"kubernetes"_s, YamlValue::mapping({{u"disabled"_s, true}})},
                        {u"service"_s, YamlValue::mapping()},
                    })},
            })},
    });
    if (settings.role == MachineRole::ControlPlane) {
        addControlPlane(cluster, settings, secrets, contract);
    } else {
        cluster.insert(u"ca"_s, authoritySection(secrets.kubernetes, settings.role));
    }
    return cluster;
}

} // namespace

YamlValue classicConfig(
    const TalosSettings &settings, const SecretsBundle &secrets, const TalosContract &contract)
{
    return YamlValue::mapping({
        {u"version"_s, u"v1alpha1"_s},
        {u"debug"_s, false},
        {u"persist"_s, true},
        {u"machine"_s, machineSection(settings, secrets, contract)},
        {u"cluster"_s, clusterSection(settings, secrets, contract)},
    });
}

} // namespace castello
