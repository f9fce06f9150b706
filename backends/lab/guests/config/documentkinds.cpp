// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/config/documentkinds.h"

#include "model/versions/talosrelease.h"

#include <QHash>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// With the minor version that brought each.
const QHash<QString, int> &documentKinds()
{
    static const QHash<QString, int> kinds {
        {u"EventSinkConfig"_s, 9},
        {u"ExtensionServiceConfig"_s, 9},
        {u"KmsgLogConfig"_s, 9},
        {u"KubeSpanEndpointsConfig"_s, 9},
        {u"NetworkDefaultActionConfig"_s, 9},
        {u"NetworkRuleConfig"_s, 9},
        {u"SideroLinkConfig"_s, 9},
        {u"TrustedRootsConfig"_s, 9},
        {u"VolumeConfig"_s, 9},
        {u"WatchdogTimerConfig"_s, 9},
        {u"EthernetConfig"_s, 10},
        {u"PCIDriverRebindConfig"_s, 10},
        {u"UserVolumeConfig"_s, 10},
        {u"ExistingVolumeConfig"_s, 11},
        {u"RawVolumeConfig"_s, 11},
        {u"SwapVolumeConfig"_s, 11},
        {u"ZswapConfig"_s, 11},
        {u"BondConfig"_s, 12},
        {u"BridgeConfig"_s, 12},
        {u"DHCPv4Config"_s, 12},
        {u"DHCPv6Config"_s, 12},
        {u"DummyLinkConfig"_s, 12},
        {u"HCloudVIPConfig"_s, 12},
        {u"HostnameConfig"_s, 12},
        {u"Layer2VIPConfig"_s, 12},
        {u"LinkAliasConfig"_s, 12},
        {u"LinkConfig"_s, 12},
        {u"OOMConfig"_s, 12},
        {u"RegistryAuthConfig"_s, 12},
        {u"RegistryMirrorConfig"_s, 12},
        {u"RegistryTLSConfig"_s, 12},
        {u"ResolverConfig"_s, 12},
        {u"StaticHostConfig"_s, 12},
        {u"TimeSyncConfig"_s, 12},
        {u"VLANConfig"_s, 12},
        {u"WireguardConfig"_s, 12},
        {u"BlackholeRouteConfig"_s, 13},
        {u"EnvironmentConfig"_s, 13},
        {u"ExternalVolumeConfig"_s, 13},
        {u"KubeSpanConfig"_s, 13},
        {u"RoutingRuleConfig"_s, 13},
        {u"TCPProbeConfig"_s, 13},
        {u"VRFConfig"_s, 13},
        {u"BGPInstanceConfig"_s, 14},
        {u"CRIBaseRuntimeSpecConfig"_s, 14},
        {u"CRICustomizationConfig"_s, 14},
        {u"ContainerConfig"_s, 14},
        {u"DiscoveryIdentityConfig"_s, 14},
        {u"DiscoveryServiceConfig"_s, 14},
        {u"EtcFileConfig"_s, 14},
        {u"FilesystemScrubConfig"_s, 14},
        {u"FilesystemTrimConfig"_s, 14},
        {u"HTTPProbeConfig"_s, 14},
        {u"ImageCacheConfig"_s, 14},
        {u"KernelModuleConfig"_s, 14},
        {u"KubeAPIServerCAConfig"_s, 14},
        {u"KubeAPIServerConfig"_s, 14},
        {u"KubeAdmissionControlConfig"_s, 14},
        {u"KubeAggregatorCAConfig"_s, 14},
        {u"KubeAuditPolicyConfig"_s, 14},
        {u"KubeAuthenticationConfig"_s, 14},
        {u"KubeAuthorizerConfig"_s, 14},
        {u"KubeClusterConfig"_s, 14},
        {u"KubeControllerManagerConfig"_s, 14},
        {u"KubeCoreDNSConfig"_s, 14},
        {u"KubeCredentialProviderConfig"_s, 14},
        {u"KubeEtcdEncryptionConfig"_s, 14},
        {u"KubeExternalManifestConfig"_s, 14},
        {u"KubeFlannelCNIConfig"_s, 14},
        {u"KubeInlineManifestConfig"_s, 14},
        {u"KubeNetworkConfig"_s, 14},
        {u"KubeNodeConfig"_s, 14},
        {u"KubePrismConfig"_s, 14},
        {u"KubeProxyConfig"_s, 14},
        {u"KubeSchedulerConfig"_s, 14},
        {u"KubeServiceAccountConfig"_s, 14},
        {u"KubeStaticPodConfig"_s, 14},
        {u"KubeTalosAPIAccessConfig"_s, 14},
        {u"KubeletConfig"_s, 14},
        {u"LVMLogicalVolumeConfig"_s, 14},
        {u"LVMVolumeGroupConfig"_s, 14},
        {u"RAIDArrayConfig"_s, 14},
        {u"SecurityProfileConfig"_s, 14},
        {u"SysctlConfig"_s, 14},
        {u"SysfsConfig"_s, 14},
        {u"UdevRulesConfig"_s, 14},
        {u"UnattendedInstallConfig"_s, 14},
        {u"VethConfig"_s, 14},
    };
    return kinds;
}

} // namespace

bool knowsDocumentKind(QStringView talosVersion, QStringView kind)
{
    const auto found = documentKinds().constFind(kind.toString());
    return found != documentKinds().cend() && *found <= minorVersion(talosVersion).value_or(0);
}

} // namespace castello::lab
