// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/net/macaddress.h"
#include "model/providers/talosplatform.h"
#include "model/secrets/secret.h"
#include "model/versions/kubernetesversions.h"

#include <QMap>
#include <QStringList>

#include <optional>

/// What one machine is told, in the words of no particular Talos version: castlesettings.h makes it
/// of a castle, and one emitter for each form of machine config writes it down. The defaults are
/// what Talos's own generator says.

namespace castello {

/// A network card and the static addresses it shall have.
struct LinkSettings
{
    QString name; ///< `net0`: our own; kernel names depend on the image and on the slot
    MacAddress mac;
    QStringList addresses; ///< each with its prefix length
    QList<IpAddress> gateways; ///< of the default routes: one a family, and on one card only
    std::optional<int> mtu;
    friend bool operator==(const LinkSettings &, const LinkSettings &) = default;
};

/// Storages round the sizes of disks up, by less than this.
inline constexpr Mebibytes kDiskSizeTolerance {1024};

/// Room for data, mounted at `/var/mnt/NAME`.
struct VolumeSettings
{
    QString name;
    int slot = 0; ///< of its disk: from 1; 0 = a folder on the system disk
    Mebibytes size;
    bool hasTwin = false; ///< another disk of the machine is as large
    QString link {}; ///< to its disk, see TalosPlatform::dataDiskLink
    friend bool operator==(const VolumeSettings &, const VolumeSettings &) = default;
};

/// A folder of the machine that the kubelet's pods see.
struct KubeletMount
{
    QString path;
    QStringList options;
    friend bool operator==(const KubeletMount &, const KubeletMount &) = default;
};

/// `HOST[:PORT]` → `USER:PASSWORD`
using RegistryLogins = QMap<QString, Secret>;

/// Selects the interface of flannel's tunnels when flannel starts. Source: flannel 0.26,
/// Documentation/kubernetes.md.
inline constexpr QLatin1StringView kFlannelAddressAnnotation {
    "flannel.alpha.coreos.com/node-public-ip"};

struct TalosSettings
{
    MachineRole role = MachineRole::ControlPlane;

    // The cluster
    QString clusterName;
    QString endpoint; ///< URL with port
    KubernetesVersions kubernetes;
    QString dnsDomain = QStringLiteral("cluster.local");
    QStringList podSubnets {QStringLiteral("10.244.0.0/16")};
    QStringList serviceSubnets {QStringLiteral("10.96.0.0/12")};
    Cni cni = Cni::Flannel;
    /// Kubernetes objects that the cluster begins with: name → YAML.
    QMap<QString, QString> manifests;
    QString cniManifest; ///< URL of a network of one's own, in the place of `cni`
    int apiServerPort = 6443;
    QStringList apiServerNames; ///< further ones of its certificate
    bool hasKubeProxy = true;
    bool schedulesOnControlPlanes = false;
    /// Control planes bear the label that keeps load balancers of the cloud away from them.
    bool hidesFromLoadBalancers = true;

    // The machine
    QString hostname; ///< empty = Talos makes one up
    QStringList certificateNames; ///< further ones of the Talos API's certificate
    QList<LinkSettings> links;
    std::optional<IpAddress> vip; ///< shared by the control planes, on the first link
    QStringList nameservers;
    QStringList timeServers;
    QStringList
        addressSubnets; ///< from which the kubelet and etcd take their address; `!` excludes
    QStringList ipv6Subnets; ///< from which the kubelet takes a second one
    QList<VolumeSettings> volumes;
    QString diskEncryption; ///< as ClusterSettings::diskEncryption
    QList<KubeletMount> kubeletMounts; ///< contracts before v1.14 only
    QStringList kubeletDns;
    QMap<QString, QString> labels; ///< of the Kubernetes node, besides Talos's own
    QMap<QString, QString> taints; ///< key → `VALUE:EFFECT` or `EFFECT`
    QMap<QString, QString> annotations;
    QMap<QString, QString> environment;
    QMap<QString, QString> sysctls;
    QStringList kernelModules;
    QMap<QString, QStringList> registryMirrors; ///< registry → URLs that are asked instead
    QMap<QString, QByteArray> registryAuthorities; ///< `HOST[:PORT]` → PEM
    RegistryLogins registryLogins;
    bool isOffline = false; ///< as Sources::isOffline
    bool isolatesWorkloads = true; ///< where the contract can

    // Installing from the ISO
    QString installDisk; ///< its device; goes before the slot
    TalosPlatform::InstallDisk installSlot;
    QString installerImage;
    QStringList kernelArguments;
};

} // namespace castello
