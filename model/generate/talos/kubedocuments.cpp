// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/generate/talos/kubedocuments.h"

#include "model/generate/talos/commonconfig.h"
#include "model/generate/talos/talosdocument.h"
#include "model/generate/talos/volumedocuments.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kControlPlaneRole = u"node-role.kubernetes.io/control-plane"_s;

/// A document with members, of which the first ones are its kind and name.
YamlValue documentWith(const QString &kind,
    std::initializer_list<std::pair<QString, YamlValue>> members,
    const QString &name = {})
{
    YamlValue document = talosDocument(kind, name);
    for (const auto &[key, value] : members) {
        document.insert(key, value);
    }
    return document;
}

/// Authorities and keys stand here as PEM texts, not as their base64.
YamlValue issuingAuthority(const CertificateAndKey &ca)
{
    return YamlValue::mapping(
        {{u"cert"_s, QString::fromLatin1(ca.certificate)}, {u"key"_s, revealed(ca.key)}});
}

YamlValue installDocument(const TalosSettings &settings)
{
    const QString disk = settings.installDisk.isEmpty()
        ? settings.installSlot.match
        : u"disk.dev_path == \"%1\""_s.arg(settings.installDisk);
    YamlValue installer = YamlValue::mapping();
    if (!settings.installerImage.isEmpty()) {
        installer.insert(u"image"_s, settings.installerImage);
    }
    return documentWith(u"UnattendedInstallConfig"_s,
        {
            {u"installer"_s, std::move(installer)},
            {u"provisioning"_s,
                YamlValue::mapping({
                    {u"diskSelector"_s, YamlValue::mapping({{u"match"_s, disk}})},
                    {u"wipe"_s, false},
                })},
        });
}

YamlValue kubernetesNode(const TalosSettings &settings)
{
    YamlValue address = YamlValue::mapping();
    insertList(address, u"validSubnets"_s, settings.addressSubnets + settings.ipv6Subnets);
    YamlValue document = documentWith(u"KubeNodeConfig"_s, {{u"nodeIP"_s, std::move(address)}});
    QMap<QString, QString> labels = settings.labels;
    QMap<QString, QString> taints;
    if (settings.role == MachineRole::ControlPlane) {
        taints = settings.taints;
        labels.insert(kControlPlaneRole, {});
        if (settings.hidesFromLoadBalancers) {
            labels.insert(kNoLoadBalancer, {});
        }
        if (!settings.schedulesOnControlPlanes) {
            taints.insert(kControlPlaneRole, u"NoSchedule"_s);
        }
    }
    if (!labels.isEmpty()) {
        document.insert(u"labels"_s, textMapping(labels));
    }
    if (!settings.annotations.isEmpty()) {
        document.insert(u"annotations"_s, textMapping(settings.annotations));
    }
    if (!taints.isEmpty()) {
        document.insert(u"taints"_s, textMapping(taints));
    }
    return document;
}

YamlValue kubelet(const TalosSettings &settings)
{
    YamlValue document = documentWith(u"KubeletConfig"_s,
        {
            {u"image"_s, kubeletImage(settings)},
            {u"config"_s, kubeletConfiguration(settings)},
            {u"defaultRuntimeSeccompProfileEnabled"_s, true},
        });
    insertList(document, u"clusterDNS"_s, settings.kubeletDns);
    return document;
}

YamlValue kubernetesAuthority(const TalosSettings &settings, const SecretsBundle &secrets)
{
    YamlValue document = talosDocument(u"KubeAPIServerCAConfig"_s);
    if (settings.role == MachineRole::ControlPlane) {
        document.insert(u"issuingCA"_s, issuingAuthority(secrets.kubernetes));
    } else {
        document.insert(
            u"acceptedCAs"_s, textSequence({QString::fromLatin1(secrets.kubernetes.certificate)}));
    }
    return document;
}

/// Who may ask the API server without a certificate: whoever wants to know whether it lives.
YamlValue authentication()
{
    YamlValue paths = YamlValue::sequence();
    for (const QString &path : {u"/livez"_s, u"/readyz"_s, u"/healthz"_s}) {
        paths.append(YamlValue::mapping({{u"path"_s, path}}));
    }
    return documentWith(u"KubeAuthenticationConfig"_s,
        {{u"configuration"_s,
            YamlValue::mapping({
                {u"anonymous"_s,
                    YamlValue::mapping(
                        {{u"conditions"_s, std::move(paths)}, {u"enabled"_s, true}})},
                {u"jwt"_s, YamlValue::sequence()},
            })}});
}

/// The names of the keys stand in what etcd stores: other ones could not read it back.
YamlValue encryptionAtRest(const SecretsBundle &secrets)
{
    const bool isOld = secrets.secretboxEncryptionSecret.isEmpty();
    const Secret &secret
        = isOld ? secrets.aescbcEncryptionSecret : secrets.secretboxEncryptionSecret;
    const YamlValue key = YamlValue::mapping(
        {{u"name"_s, isOld ? u"key1"_s : u"key2"_s}, {u"secret"_s, revealed(secret)}});
    const YamlValue provider = YamlValue::mapping({{isOld ? u"aescbc"_s : u"secretbox"_s,
        YamlValue::mapping({{u"keys"_s, YamlValue::sequence({key})}})}});
    return documentWith(u"KubeEtcdEncryptionConfig"_s,
        {{u"config"_s,
            YamlValue::mapping({{u"resources"_s,
                YamlValue::sequence(
                    {YamlValue::mapping({{u"providers"_s, YamlValue::sequence({provider})},
                        {u"resources"_s, YamlValue::sequence({u"secrets"_s})}})})}})}});
}

YamlValue serviceAccounts(const TalosSettings &settings, const SecretsBundle &secrets)
{
    return documentWith(u"KubeServiceAccountConfig"_s,
        {{u"issuer"_s,
            YamlValue::mapping({
                {u"privateKey"_s, revealed(secrets.serviceAccountKey)},
                {u"issuerURL"_s, settings.endpoint},
            })}});
}

YamlValue apiServer(const TalosSettings &settings)
{
    YamlValue document = documentWith(
        u"KubeAPIServerConfig"_s, {{u"image"_s, kubernetesImage(u"kube-apiserver", settings)}});
    if (settings.apiServerPort != TalosSettings().apiServerPort) {
        document.insert(u"apiPort"_s, settings.apiServerPort);
    }
    insertList(document, u"certExtraSANs"_s, settings.apiServerNames);
    return document;
}

/// How pods reach each other, unless that is left to others.
void addPodNetwork(QList<YamlValue> &documents, const TalosSettings &settings)
{
    if (settings.cni == Cni::Flannel && settings.cniManifest.isEmpty()) {
        documents.append(documentWith(
            u"KubeFlannelCNIConfig"_s, {{u"backendType"_s, u"vxlan"_s}, {u"backendPort"_s, 4789}}));
    }
}

void addControlPlane(
    QList<YamlValue> &documents, const TalosSettings &settings, const SecretsBundle &secrets)
{
    const YamlValue nothing = YamlValue::mapping();
    const auto image = [&settings](QStringView part) {
        return std::pair<QString, YamlValue>(u"image"_s, kubernetesImage(part, settings));
    };
    documents += {
        documentWith(
            u"KubeAggregatorCAConfig"_s, {{u"issuingCA"_s, issuingAuthority(secrets.aggregator)}}),
        documentWith(u"KubeAdmissionControlConfig"_s,
            {{u"configuration"_s, podSecurityConfiguration()}},
            u"PodSecurity"_s),
        documentWith(u"KubeAuditPolicyConfig"_s, {{u"configuration"_s, auditPolicy()}}),
        authentication(),
        documentWith(u"KubeAuthorizerConfig"_s, {{u"type"_s, u"Node"_s}}, u"node"_s),
        documentWith(u"KubeAuthorizerConfig"_s, {{u"type"_s, u"RBAC"_s}}, u"rbac"_s),
        encryptionAtRest(secrets),
        serviceAccounts(settings, secrets),
        apiServer(settings),
        documentWith(u"KubeControllerManagerConfig"_s, {image(u"kube-controller-manager")}),
        documentWith(u"KubeSchedulerConfig"_s, {image(u"kube-scheduler"), {u"config"_s, nothing}}),
        documentWith(u"KubeProxyConfig"_s, {image(u"kube-proxy"), {u"config"_s, nothing}}),
    };
    if (!settings.hasKubeProxy) {
        documents.last().insert(u"enabled"_s, false);
    }
    addPodNetwork(documents, settings);
    documents.append(documentWith(u"KubeCoreDNSConfig"_s, {{u"enabled"_s, true}}));
    if (!settings.cniManifest.isEmpty()) {
        documents.append(documentWith(
            u"KubeExternalManifestConfig"_s, {{u"url"_s, settings.cniManifest}}, u"custom-cni"_s));
    }
    for (const auto &[name, content] : settings.manifests.asKeyValueRange()) {
        documents.append(
            documentWith(u"KubeInlineManifestConfig"_s, {{u"manifest"_s, content}}, name));
    }
}

} // namespace

YamlValue joiningConfig(const TalosSettings &settings, const SecretsBundle &secrets)
{
    const bool isControlPlane = settings.role == MachineRole::ControlPlane;
    YamlValue cluster = YamlValue::mapping({{u"token"_s, revealed(secrets.bootstrapToken)}});
    if (isControlPlane) {
        YamlValue etcd
            = YamlValue::mapping({{u"ca"_s, authoritySection(secrets.etcd, settings.role)}});
        insertList(etcd, u"advertisedSubnets"_s, settings.addressSubnets);
        cluster.insert(u"etcd"_s, std::move(etcd));
    }
    return YamlValue::mapping({
        {u"version"_s, u"v1alpha1"_s},
        {u"debug"_s, false},
        {u"persist"_s, true},
        {u"machine"_s,
            YamlValue::mapping({
                {u"type"_s, isControlPlane ? u"controlplane"_s : u"worker"_s},
                {u"token"_s, revealed(secrets.trustdToken)},
                {u"ca"_s, authoritySection(secrets.os, settings.role)},
                {u"certSANs"_s, textSequence(settings.certificateNames)},
                {u"features"_s, YamlValue::mapping({{u"diskQuotaSupport"_s, true}})},
            })},
        {u"cluster"_s, std::move(cluster)},
    });
}

QList<YamlValue> machineDocuments(
    const TalosSettings &settings, const SecretsBundle &secrets, const TalosContract &contract)
{
    QList<YamlValue> documents {
        documentWith(u"DiscoveryServiceConfig"_s,
            {{u"endpoint"_s, u"https://discovery.talos.dev/"_s}},
            u"default"_s),
        documentWith(u"DiscoveryIdentityConfig"_s,
            {{u"clusterID"_s, secrets.clusterId},
                {u"clusterSecret"_s, revealed(secrets.clusterSecret)}}),
    };
    if (settings.isOffline) {
        documents.removeFirst(); // the discovery service
    }
    if (!settings.installSlot.match.isEmpty() || !settings.installDisk.isEmpty()) {
        documents.append(installDocument(settings));
    }
    if (!settings.sysctls.isEmpty()) {
        documents.append(
            documentWith(u"SysctlConfig"_s, {{u"params"_s, textMapping(settings.sysctls)}}));
    }
    if (!settings.environment.isEmpty()) {
        documents.append(documentWith(
            u"EnvironmentConfig"_s, {{u"variables"_s, textMapping(settings.environment)}}));
    }
    for (const QString &module : settings.kernelModules) {
        documents.append(talosDocument(u"KernelModuleConfig"_s, module));
    }
    documents += systemVolumes(settings, contract);
    documents += {
        documentWith(u"FilesystemTrimConfig"_s, {{u"interval"_s, u"168h0m0s"_s}}),
        documentWith(
            u"SecurityProfileConfig"_s, {{u"workloadIsolation"_s, settings.isolatesWorkloads}}),
    };
    return documents;
}

QList<YamlValue> kubernetesDocuments(const TalosSettings &settings, const SecretsBundle &secrets)
{
    QList<YamlValue> documents {
        documentWith(u"KubeClusterConfig"_s,
            {{u"clusterName"_s, settings.clusterName}, {u"endpoint"_s, settings.endpoint}}),
        kubernetesNode(settings),
        kubelet(settings),
        documentWith(u"KubeNetworkConfig"_s,
            {
                {u"dnsDomain"_s, settings.dnsDomain},
                {u"podSubnets"_s, textSequence(settings.podSubnets)},
                {u"serviceSubnets"_s, textSequence(settings.serviceSubnets)},
            }),
        kubernetesAuthority(settings, secrets),
        documentWith(u"KubePrismConfig"_s, {{u"port"_s, 7445}}),
    };
    if (settings.role == MachineRole::ControlPlane) {
        addControlPlane(documents, settings, secrets);
    }
    return documents;
}

} // namespace castello
