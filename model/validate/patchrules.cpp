// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/castle/secretreferences.h"
#include "model/generate/talos/machineconfig.h"
#include "model/generate/talos/talospatch.h"
#include "model/validate/clearsecrets.h"
#include "model/validate/patchsecrets.h"
#include "model/validate/placedpatches.h"
#include "model/validate/rules.h"
#include "model/yaml/yamlpath.h"

#include <array>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// Kinds of a machine config that Talos refuses on workers.
/// Source: Talos v1.14.0-rc.1 pkg/machinery/config/types/k8s.
bool isForControlPlanes(const YamlValue &patch)
{
    static const QStringList kinds {u"KubeAPIServerConfig"_s,
        u"KubeAdmissionControlConfig"_s,
        u"KubeAggregatorCAConfig"_s,
        u"KubeAuditPolicyConfig"_s,
        u"KubeAuthenticationConfig"_s,
        u"KubeAuthorizerConfig"_s,
        u"KubeControllerManagerConfig"_s,
        u"KubeCoreDNSConfig"_s,
        u"KubeEtcdEncryptionConfig"_s,
        u"KubeFlannelCNIConfig"_s,
        u"KubeProxyConfig"_s,
        u"KubeSchedulerConfig"_s,
        u"KubeServiceAccountConfig"_s,
        u"KubeTalosAPIAccessConfig"_s};
    const YamlValue *kind = patch.find(u"kind");
    return kind && kinds.contains(kind->text()) && !patch.find(u"$patch");
}

/// A field of the main document that Talos refuses beside the document which replaces it.
struct Replacement
{
    QStringView field;
    QStringView kind;
    QStringView member {}; ///< only where the document has this
    QStringView name {};
};

/// Source: each V1Alpha1ConflictValidate of Talos v1.14.0-rc.1, but those of secrets.
constexpr auto kReplacements = std::to_array<Replacement>({
    {u"machine.install", u"UnattendedInstallConfig"},
    {u"machine.kubelet.nodeIP", u"KubeNodeConfig"},
    {u"machine.kubelet", u"KubeletConfig"},
    {u"machine.nodeLabels", u"KubeNodeConfig"},
    {u"machine.nodeAnnotations", u"KubeNodeConfig"},
    {u"machine.nodeTaints", u"KubeNodeConfig"},
    {u"machine.controlPlane.controllerManager", u"KubeControllerManagerConfig"},
    {u"machine.controlPlane.scheduler", u"KubeSchedulerConfig"},
    {u"machine.features.kubePrism", u"KubePrismConfig"},
    {u"machine.features.kubernetesTalosAPIAccess", u"KubeTalosAPIAccessConfig"},
    {u"machine.features.imageCache", u"ImageCacheConfig"},
    {u"machine.features.hostDNS", u"ResolverConfig", u"hostDNS"},
    {u"machine.features.stableHostname", u"HostnameConfig"},
    {u"machine.network.hostname", u"HostnameConfig"},
    {u"machine.network.nameservers", u"ResolverConfig"},
    {u"machine.network.searchDomains", u"ResolverConfig"},
    {u"machine.network.disableSearchDomain", u"ResolverConfig"},
    {u"machine.network.kubespan", u"KubeSpanConfig"},
    {u"machine.time.servers", u"TimeSyncConfig"},
    {u"machine.time.disabled", u"TimeSyncConfig"},
    {u"machine.time.bootTimeout", u"TimeSyncConfig"},
    {u"machine.baseRuntimeSpecOverrides", u"CRIBaseRuntimeSpecConfig"},
    {u"machine.systemDiskEncryption.state", u"VolumeConfig", u"encryption", u"STATE"},
    {u"machine.systemDiskEncryption.ephemeral", u"VolumeConfig", u"encryption", u"EPHEMERAL"},
    {u"cluster.allowSchedulingOnControlPlanes", u"KubeNodeConfig"},
    {u"cluster.allowSchedulingOnMasters", u"KubeNodeConfig"},
    {u"cluster.apiServer", u"KubeAPIServerConfig"},
    {u"cluster.controlPlane.localAPIServerPort", u"KubeAPIServerConfig"},
    {u"cluster.controlPlane.endpoint", u"KubeClusterConfig"},
    {u"cluster.clusterName", u"KubeClusterConfig"},
    {u"cluster.controllerManager", u"KubeControllerManagerConfig"},
    {u"cluster.coreDNS", u"KubeCoreDNSConfig"},
    {u"cluster.discovery", u"DiscoveryServiceConfig"},
    {u"cluster.id", u"DiscoveryIdentityConfig"},
    {u"cluster.network", u"KubeNetworkConfig"},
    {u"cluster.proxy", u"KubeProxyConfig"},
    {u"cluster.scheduler", u"KubeSchedulerConfig"},
});

/// A config with the kinds that a machine of the group gets. Made without its machines: the castle
/// may be wrong elsewhere.
QList<YamlValue> outlineOfConfig(
    const Castle &castle, const Group &group, const TalosContract &contract)
{
    TalosSettings settings;
    settings.role = group.role;
    settings.hostname = group.key;
    settings.installDisk = u"/dev/sda"_s;
    settings.diskEncryption = castle.cluster.diskEncryption;
    settings.isOffline = castle.sources.isOffline;
    for (const QString &key : group.addresses.keys()) {
        const Network network = castle.networks.value(key);
        settings.timeServers += network.ntp;
        for (const IpAddress &server : network.dns) {
            settings.nameservers.append(server.toString());
        }
    }
    return machineConfigDocuments(settings, {}, contract);
}

bool conflicts(const QList<YamlValue> &config, const Replacement &replacement)
{
    const YamlValue *old = config.isEmpty()
        ? nullptr
        : findYamlValue(config.first(), replacement.field.toString().split(u'.'));
    // Of switches Talos minds only those that are on, but for the scheduling on control planes.
    if (old == nullptr || old->isNull()
        || (*old == YamlValue(false) && replacement.kind != u"KubeNodeConfig")) {
        return false;
    }
    return std::ranges::any_of(config, [&replacement](const YamlValue &document) {
        const auto says = [&document](QStringView key, QStringView text) {
            return text.isEmpty() || (document.find(key) && document.find(key)->text() == text);
        };
        return says(u"kind", replacement.kind) && says(u"name", replacement.name)
            && (replacement.member.isEmpty() || document.find(replacement.member));
    });
}

void checkOldFields(const PlacedPatch &at, const QList<YamlValue> &config, Findings &findings)
{
    for (const Replacement &replacement : kReplacements) {
        const QStringList field = replacement.field.toString().split(u'.');
        for (const YamlValue &document : at.patch.documents) {
            if (!findYamlValue(document, field) || !conflicts(config, replacement)) {
                continue;
            }
            const QString &file = at.patch.file;
            const QString place = file.isEmpty()
                ? file
                : u"%1:%2: "_s.arg(file, QString::number(positionOfYamlPath(document, field).line));
            findings.error("patch-old-field",
                at.list + QStringList {QString::number(at.index)}
                    + (file.isEmpty() ? field : QStringList()),
                place
                    + Text::tr("Talos rejects the field %1 together with the document %2, which "
                               "replaces that field")
                        .arg(replacement.field, replacement.kind),
                Text::tr(
                    "Move the setting to a Talos patch with “apiVersion: v1alpha1” and “kind: %1”, "
                    "or keep an older version of the Talos config format (versions.contract).")
                    .arg(replacement.kind));
        }
    }
}

/// Source: siderolabs/talos#13069.
void checkLonghornMount(const PlacedPatch &at, Findings &findings)
{
    for (const YamlValue &document : at.patch.documents) {
        const YamlValue *mounts = document.find(u"machine", u"kubelet", u"extraMounts");
        for (const YamlValue &mount : mounts ? mounts->items() : QList<YamlValue>()) {
            const YamlValue *source = mount.find(u"source");
            if (source && source->text().startsWith(u"/var/lib/longhorn")) {
                findings.warning("patch-longhorn-mount",
                    at.list + QStringList {QString::number(at.index)},
                    Text::tr("This patch mounts /var/lib/longhorn, which is on the system disk, "
                             "but Castello configures Longhorn to use /var/mnt/longhorn; remove "
                             "the mount unless it still holds volume replicas"));
            }
        }
    }
}

/// By the name of a key or a variable. What findClearSecrets recognises is an error already.
bool hasPlaintextSecret(const YamlValue &value)
{
    static const QRegularExpression variable(
        uR"((?:(?:AUTH|API|SETUP|ACCESS|PRIVATE)_?KEY|TOKEN|SECRET|PASSWORD) *= *["']?[^\s$"'])"_s,
        QRegularExpression::CaseInsensitiveOption);
    const auto isUnreported
        = [](const QString &text) { return findClearSecrets(text.toUtf8()).isEmpty(); };
    const auto holdsSecret = [&](const YamlValue::Entry &entry) {
        const QString &text = entry.value.text();
        return hasPlaintextSecret(entry.value)
            || (entry.value.kind() == YamlValue::Kind::String && !text.isEmpty()
                && !text.contains(u"$(secret:") && isSecretKey(entry.key, value, {})
                && isUnreported(entry.key + u": "_s + text));
    };
    return (value.text().contains(variable) && isUnreported(value.text()))
        || std::ranges::any_of(value.items(), hasPlaintextSecret)
        || std::ranges::any_of(value.entries(), holdsSecret);
}

void checkPatchSecrets(const PlacedPatch &at, Findings &findings)
{
    const QString remedy = Text::tr("Store the value with “castello secret set patch-NAME”, and "
                                    "write $(secret:patch-NAME) in the patch.");
    if (!std::ranges::all_of(referencedEntries(at.patch), isPatchEntry)) {
        findings.error("patch-reference",
            at.path(),
            Text::tr("A patch can only refer to key store entries whose names start with “patch-”"),
            remedy);
    }
    if (std::ranges::any_of(at.patch.documents, hasPlaintextSecret)) {
        findings.warning("patch-secret",
            at.path(),
            Text::tr("This patch seems to contain a secret in plaintext"),
            remedy);
    }
}

bool setsProxy(const YamlValue &document)
{
    return std::ranges::any_of(
        std::array {u"https_proxy", u"HTTPS_PROXY", u"http_proxy", u"HTTP_PROXY"},
        [&document](QStringView name) {
            return document.find(u"machine", u"env", name) || document.find(u"variables", name);
        });
}

/// All patches of one machine, in their order.
void checkPatchesOf(
    const Castle &castle, const Group &group, const QList<PlacedPatch> &patches, Findings &findings)
{
    const auto contract = TalosContract::find(castle.versions.contract);
    if (!contract || patches.isEmpty()) {
        return;
    }
    QList<YamlValue> config = outlineOfConfig(castle, group, *contract);
    for (const PlacedPatch &at : patches) {
        config = patchedDocuments(std::move(config), at.patch.documents);
    }
    for (const PlacedPatch &at : patches) {
        checkOldFields(at, config, findings);
        checkPatchSecrets(at, findings);
        if (castle.cluster.proxy.isEmpty() && castle.gitops.workloads
            && std::ranges::any_of(at.patch.documents, setsProxy)) {
            findings.warning("proxy-bypassed",
                at.path(),
                Text::tr("This proxy applies to the machines, but not to Flux; set cluster.proxy "
                         "instead"));
        }
        if (castle.components.longhorn) {
            checkLonghornMount(at, findings);
        }
        const auto refused = std::ranges::find_if(at.patch.documents, isForControlPlanes);
        if (group.role == MachineRole::Worker && refused != at.patch.documents.cend()) {
            findings.error("patch-for-control-planes",
                at.list,
                Text::tr("Workers refuse a config with %1; move this patch to the group of the "
                         "control planes")
                    .arg(refused->find(u"kind")->text()));
        }
    }
}

} // namespace

void checkPatches(const Castle &castle, Findings &findings)
{
    Findings repeated; // once for each machine that a patch reaches
    for (const Group &group : castle.groups) {
        const auto common = placed(castle.cluster.patches, {u"cluster"_s})
            + placed(group.patches, {u"groups"_s, group.key});
        checkPatchesOf(castle, group, common, repeated);
        for (const auto &[ordinal, machine] : group.overrides.asKeyValueRange()) {
            if (!machine.absent && !machine.patches.isEmpty()) {
                const QStringList path {
                    u"groups"_s, group.key, u"machines"_s, machineKey(group.key, ordinal)};
                checkPatchesOf(castle, group, common + placed(machine.patches, path), repeated);
            }
        }
    }
    QList<Diagnostic> distinct;
    for (const Diagnostic &finding : repeated.take()) {
        if (!distinct.contains(finding)) {
            distinct.append(finding);
        }
    }
    findings.append(distinct);
}

} // namespace castello
