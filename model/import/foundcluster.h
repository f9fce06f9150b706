// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/castle/castle.h"
#include "model/import/foreignvalue.h"

#include <QHash>

#include <optional>

/// What the readers of foreign files find, before a castle is made of it (assembly/).

namespace castello {

/// One document of a machine config, or of a patch.
struct ConfigPart : ForeignValue
{
    bool isOfWholeConfig = false; ///< what that does not say, its machine does not have
};

/// What an image has besides Talos and the extensions that Castello adds by itself.
struct FoundImage
{
    QStringList extensions {};
    QStringList kernelArgs {};

    friend bool operator==(const FoundImage &, const FoundImage &) = default;
};

/// A static address on another interface than the first, or the IPv6 address of an interface.
struct FoundAddress
{
    IpAddress address;
    int prefixLength = 0;
    std::optional<IpAddress> gateway {};
    int mtu = 0;
    int vlan = 0;
    QString bridge {};

    /// Of `ADDRESS/BITS`.
    [[nodiscard]] static std::optional<FoundAddress> parse(const QString &text);
    [[nodiscard]] Cidr network() const { return Cidr::around(address, prefixLength); }
    friend bool operator==(const FoundAddress &, const FoundAddress &) = default;
};

/// Unset, empty or 0 = no file says.
struct FoundMachine
{
    SourcePlace place;
    QString name;
    std::optional<MachineRole> role;
    std::optional<MachineRole> likelyRole; ///< by its name, where nothing says it
    std::optional<IpAddress> address;
    bool isAddressLent = false; ///< by a DHCP server
    int prefixLength = 0;
    std::optional<IpAddress> gateway;
    QList<IpAddress> dns;
    QStringList ntp;
    int mtu = 0;
    int vlan = 0;
    QString bridge;
    QString host; ///< of Proxmox
    int vmid = 0;
    int cores = 0;
    QString cpuType;
    Mebibytes memory;
    Mebibytes systemDisk;
    QList<Mebibytes> dataDisks;
    QString storage; ///< of the system disk
    QStringList dataStorages; ///< in the order of dataDisks
    QStringList pciDevices;
    QStringList usbDevices;
    bool hasSecureBoot = false;
    std::optional<FoundImage> image; ///< nothing = FoundCluster::image
    std::optional<FoundAddress> ipv6; ///< beside `address`
    QList<FoundAddress> otherNetworks;
    QMap<QString, Mebibytes> volumes; ///< user volumes, with the size that they ask of their disk
    QMap<QString, QString> labels;
    QMap<QString, QString> taints;
    QMap<QString, QString> sysctls;
    QStringList kernelModules;
    QList<ConfigPart> config; ///< in the order in which they are laid over each other

    [[nodiscard]] MachineRole bestRole() const
    {
        return role.value_or(likelyRole.value_or(MachineRole::Worker));
    }
};

/// What holds for a whole cluster.
enum class Fact {
    Name,
    Talos,
    Kubernetes,
    Endpoint, ///< its URL
    Vip,
    PodSubnet,
    ServiceSubnet,
    PodSubnetIpv6,
    ServiceSubnetIpv6,
    DnsDomain,
    Cni,
    NoKubeProxy,
    WorkloadsOnControlPlanes,
    DiskEncryption,
    Cilium, ///< the version of Castello's own installer
    Longhorn, ///< what speaks for it
    Server,
    Pool,
    DiskStorage,
    ImageStorage,
    Template,
    ImageFactory, ///< its URL, unless it is the public one
};

struct Told
{
    QString text;
    SourcePlace place;
    bool wasEncrypted = false;
};

class FoundCluster
{
public:
    ImportReport report;
    FoundImage image; ///< of the machines that have none of their own

    /// Who tells a fact first is right; the report has who says otherwise, and what is unresolved.
    void tell(Fact fact, const ForeignValue &value);
    /// The same of a text that was taken from the value.
    void tell(Fact fact, const ForeignValue &value, const QString &text);
    [[nodiscard]] Told told(Fact fact) const { return m_facts.value(fact); }
    /// The value's text; empty, with a note, when it is unresolved.
    [[nodiscard]] QString resolved(const ForeignValue &value);
    void leaveOut(const ForeignValue &value, const QString &reason);

    /// The machines of one source. One with the address or name of a machine of an earlier source
    /// is that machine, and adds what was not said of it.
    void addMachines(const QList<FoundMachine> &machines);
    /// From now on no machine is added: a living cluster has said which it has.
    void closeRoll() { m_isClosed = true; }
    [[nodiscard]] bool isRollClosed() const { return m_isClosed; }
    /// Place in machines(); -1 = none.
    [[nodiscard]] qsizetype indexOf(const FoundMachine &machine) const;
    [[nodiscard]] const QList<FoundMachine> &machines() const { return m_machines; }
    void addTo(qsizetype index, const FoundMachine &more);
    /// Leaves out the VMs that have no address and no role. For use when a tool has listed all
    /// nodes; no machine may be added afterwards.
    void dropUnmatchedVms();

private:
    /// For a VM and a node that two tools name differently, such as `k8s-cp-0` and `cp-0`. -1
    /// unless exactly one of the first `count` machines fits.
    [[nodiscard]] qsizetype indexByNameEnding(const FoundMachine &machine, qsizetype count) const;

    QMap<Fact, Told> m_facts;
    QList<FoundMachine> m_machines;
    QMap<IpAddress, qsizetype> m_byAddress;
    QHash<QString, qsizetype> m_byName;
    bool m_isClosed = false;
};

[[nodiscard]] std::unexpected<Error> severalClusters(const QStringList &places);
[[nodiscard]] std::unexpected<Error> tooManyMachines();

/// By words such as `master` and `cp`, or `worker`.
[[nodiscard]] std::optional<MachineRole> roleOfName(const QString &name);

} // namespace castello
