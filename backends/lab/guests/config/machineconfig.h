// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "backends/lab/core/guest.h"
#include "backends/lab/guests/callresult.h"
#include "backends/lab/guests/config/pullsettings.h"
#include "backends/lab/guests/podnetwork.h"
#include "model/secrets/secretsbundle.h"
#include "model/yaml/yamlvalue.h"

#include <QByteArray>
#include <QList>
#include <QMap>
#include <QStringList>

#include <limits>
#include <optional>

namespace castello::lab {

/// What machines must share to be one cluster: they find each other by the id and trust each other
/// by authority and token.
struct ClusterIdentity
{
    QString clusterId;
    QByteArray authority; ///< the OS CA's certificate
    Secret token;
    friend bool operator==(const ClusterIdentity &, const ClusterIdentity &) = default;
};

/// A static address and the card it belongs to.
struct LinkAddress
{
    QString link; ///< `eth0`; unused when `mac` is set
    std::optional<MacAddress> mac;
    IpAddress address;
    friend bool operator==(const LinkAddress &, const LinkAddress &) = default;
};

/// What a user volume asks of its disk; of the expression language only comparisons of the size and
/// the slot's link are understood.
struct UserVolume
{
    QString id; ///< of its status: `u-longhorn`
    bool isFolder = false; ///< lives on the system disk
    qint64 atLeast = 0; ///< bytes
    qint64 atMost = std::numeric_limits<qint64>::max(); ///< bytes
    QString drive; ///< `scsi1`; empty = any
    friend bool operator==(const UserVolume &, const UserVolume &) = default;
};

/// The part of a machine config from which Talos renders one static pod.
struct StaticPodSettings
{
    QString version; ///< changes with the settings, like the annotation talos.dev/config-version
    QString removedFlag; ///< an extra argument that the program no longer accepts, if any
    friend bool operator==(const StaticPodSettings &, const StaticPodSettings &) = default;
};

/// What a simulated machine takes from the configuration it is given.
struct MachineConfig
{
    Secret text;
    bool isControlPlane = false;
    QString hostname;
    QStringList certSans;
    ClusterIdentity identity;
    CertificateAndKey osAuthority; ///< key on control planes only
    CertificateAndKey kubernetesAuthority; ///< key on control planes only
    QString clusterName;
    QString endpoint; ///< URL
    QString kubernetesVersion; ///< from the kubelet's image; `v1.36.2`
    QMap<QString, QString> images; ///< of a control plane: by `kube-apiserver` …, `kube-proxy`
    QMap<QString, StaticPodSettings> staticPods; ///< of a control plane, by name
    PodNetwork podNetwork = PodNetwork::Flannel;
    bool hasInstallDisk = false; ///< says onto which disk Talos is to be installed
    QList<LinkAddress> addresses;
    std::optional<IpAddress> vip;
    QList<UserVolume> userVolumes;
    QMap<QString, QString> labels; ///< of its Kubernetes node
    bool hasEncryptedDisk = false; ///< the system disk, where data is
    PullSettings pulls;
    YamlValue startSettings; ///< what of `machine` is read only when the machine starts

    /// The address that the configuration gives to a card of this hardware, if any.
    [[nodiscard]] std::optional<IpAddress> address(const GuestHardware &hardware) const;
};

/// Reads the documents of all contracts that a Talos release (`v1.13.9`) understands. Errors:
/// InvalidArgument, naming everything that is wrong, as Talos does. Source of the rules: Talos
/// v1.13 pkg/machinery/config (talos/contract 3 and 7).
[[nodiscard]] CallResult<MachineConfig> parseMachineConfig(
    const QByteArray &text, const QString &talosVersion);

} // namespace castello::lab
