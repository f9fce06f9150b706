// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/base/units.h"
#include "model/castle/lifetime.h"
#include "model/castle/sources.h"
#include "model/net/addresslist.h"
#include "model/net/cidr.h"
#include "model/providers/settings.h"
#include "model/yaml/yamlvalue.h"

#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QUuid>

#include <optional>

/// The castle as a person drew it: plain values that the castle document parses to. Nothing here is
/// derived; what follows from it (machines, identities) is in machine.h.

namespace castello {

enum class MachineRole { ControlPlane, Worker };

/// What the castle is made of; locked, so that a rebirth years later gives the same castle.
struct Versions
{
    QString talos; ///< with `v`, for example v1.13.9
    QString contract; ///< Talos version contract of the machine configs, for example v1.13
    QString kubernetes; ///< with `v`
    QString flux; ///< with `v`; empty = no Flux
    QString longhorn; ///< chart version without `v`; empty when Longhorn is not used
    QString cilium {}; ///< the same of Cilium
    // These may be empty although they are used: see versionOf in model/versions/locks.h.
    QString metallb {};
    QString traefik {};
    QString certManager {};
    QString metricsServer {};
    QString monitoring {};
    QString gatewayApi {};
    QString snapshotController {};
    friend bool operator==(const Versions &, const Versions &) = default;
};

/// Documents of Talos's own that are laid over machine configs; what that does says
/// model/generate/talos/talospatch.h.
struct TalosPatch
{
    QList<YamlValue> documents;
    QString
        file {}; ///< where they stand, relative to the castle file; empty = in the castle itself
    friend bool operator==(const TalosPatch &, const TalosPatch &) = default;
};

/// Where Kubernetes clients reach the API. At most one is set.
struct Endpoint
{
    std::optional<IpAddress> vip; ///< shared address held by one of the control planes
    std::optional<IpAddress> address; ///< of the only control plane
    QString dns; ///< a name that leads to the control planes
    /// Address or name of a load balancer of one's own that leads to the control planes.
    QString loadBalancer {};

    /// The one that is set, as text; empty = none.
    [[nodiscard]] QString host() const;
    friend bool operator==(const Endpoint &, const Endpoint &) = default;
};

/// What connects the pods. Cilium leads services to them, too, and needs no kube-proxy.
enum class Cni { Flannel, Cilium, None };

/// ClusterSettings::diskEncryption: the key is made of the machine's own UUID.
inline constexpr QLatin1StringView kKeyOfMachine {"nodeID"};
/// ClusterSettings::diskEncryption: the key is sealed in the machine's TPM.
inline constexpr QLatin1StringView kKeyOfTpm {"tpm"};

struct ClusterSettings
{
    Endpoint endpoint;
    Cni cni = Cni::Flannel;
    Cidr podSubnet = Cidr::parse(u"10.244.0.0/16").value();
    Cidr serviceSubnet = Cidr::parse(u"10.96.0.0/12").value();
    bool dualStack = false; ///< pods and services have IPv6 addresses beside their IPv4 ones
    Cidr podSubnetIpv6 = Cidr::parse(u"fd00:10:244::/56").value();
    Cidr serviceSubnetIpv6 = Cidr::parse(u"fd00:10:96::/112").value();
    QString dnsDomain = QStringLiteral("cluster.local");
    bool kubeProxy = true; ///< off where the pod network carries services too
    bool workloadsOnControlPlanes = false; ///< also while there are workers
    QMap<QString, QString> sysctls; ///< kernel parameter → value
    QStringList kernelModules; ///< loaded when a machine starts
    QMap<QString, QString> registryMirrors; ///< registry → URL that is asked instead
    /// Where machines have the keys of their disks from: kKeyOfMachine, or the URL of a server that
    /// keeps them (KMS); empty = disks are not encrypted.
    QString diskEncryption;
    QList<TalosPatch> patches; ///< of all machines, before those of their group
    std::optional<Lifetime> etcdSnapshotInterval {};
    QStringList extensions {}; ///< official system extensions: `siderolabs/i915`
    QStringList kernelArgs {};
    QString proxy {}; ///< URL of an HTTP proxy
    QStringList noProxy {}; ///< in addition to the derived ones: see proxyEnvironment
    bool hasZoneLabels = false; ///< each node has its host as its topology zone
    friend bool operator==(const ClusterSettings &, const ClusterSettings &) = default;
};

struct Network
{
    Cidr cidr;
    std::optional<IpAddress> gateway;
    std::optional<Cidr> ipv6; ///< of a network that has IPv4 addresses too
    std::optional<IpAddress> ipv6Gateway;
    QList<IpAddress> dns;
    QStringList ntp; ///< host names or addresses; empty = Talos's default
    std::optional<AddressRange> dhcpRange; ///< where our addresses must not be
    std::optional<int> vlan; ///< 1 to 4094: its tag on the wire; none = untagged
    std::optional<int> mtu; ///< bytes; none = 1500
    friend bool operator==(const Network &, const Network &) = default;
};

/// `home/pve`: a host of a provider.
struct HostRef
{
    QString provider;
    QString host;
    [[nodiscard]] QString toString() const { return provider + u'/' + host; }
    friend auto operator<=>(const HostRef &, const HostRef &) = default;
};

/// What a VM is made of besides its disks and cards.
struct Hardware : ProviderOptions
{
    int cores = 0; ///< 0 = not known
    Mebibytes memory {};
    QStringList pciDevices {}; ///< names of resource mappings; never observed
    QStringList usbDevices {}; ///< the same
    bool hasSecureBoot = false; ///< never observed
    friend bool operator==(const Hardware &, const Hardware &) = default;
};

/// What one machine of a group has differently. Unset = as the group.
struct MachineOverride
{
    bool absent = false; ///< this one is taken out; the others keep their places
    QString hostname; ///< empty = its key: `worker-2`
    std::optional<HostRef> host;
    std::optional<int> cores;
    std::optional<Mebibytes> memory;
    std::optional<Mebibytes> systemDisk;
    QList<TalosPatch> patches; ///< after those of the group
    std::optional<QStringList> pciDevices {}; ///< replace those of the group
    std::optional<QStringList> usbDevices {};
    friend bool operator==(const MachineOverride &, const MachineOverride &) = default;
};

enum class DiskFormat { Xfs, None };

/// What the long form of a data disk says besides its size.
struct DiskOptions
{
    QString storage {}; ///< empty = that of the system disk
    DiskFormat format = DiskFormat::Xfs;

    friend bool operator==(const DiskOptions &, const DiskOptions &) = default;
};

inline constexpr int kMaximumGroupCount = 500;
inline constexpr int kUsualCores = 2;

/// Machines that are alike; the count is what one changes.
struct Group : Hardware
{
    QString key; ///< as written in the document
    QString id; ///< identity: the key unless `id:` is given, so that a rename changes nothing
    MachineRole role = MachineRole::Worker;
    int count = 0;
    QList<HostRef> hosts; ///< machines go round-robin over them
    QMap<QString, AddressList> addresses; ///< by network key; machine N has the Nth address
    Mebibytes systemDisk;
    QMap<QString, Mebibytes> dataDisks; ///< user volume name → size
    QMap<QString, QString> labels; ///< of the Kubernetes nodes
    QMap<QString, QString> taints; ///< key → `VALUE:EFFECT` or `EFFECT`
    QList<TalosPatch> patches;
    QMap<int, MachineOverride> overrides; ///< ordinal (from 1) → difference
    QMap<QString, DiskOptions>
        diskOptions {}; ///< only of data disks that have other than the defaults
    QStringList extensions {}; ///< this and the next two add to those of the cluster
    QStringList kernelArgs {};
    QStringList kernelModules {};
    friend bool operator==(const Group &, const Group &) = default;
};

/// How many machines a group has: its count less those taken out.
[[nodiscard]] int machineCount(const Group &group);

/// `worker-2`: under which a machine stands in its group's `machines`.
[[nodiscard]] QString machineKey(const QString &group, int ordinal);
/// Its `hostname`, else its key; also of one that was taken out.
[[nodiscard]] QString machineName(const Group &group, int ordinal);

/// Where a machine of the group lives; nothing for one that was taken out, and without hosts.
[[nodiscard]] std::optional<HostRef> hostOf(const Group &group, int ordinal);

struct Longhorn
{
    int replicas = 3;
    QString network {}; ///< carries the traffic between pods, and so that of the replicas
    friend bool operator==(const Longhorn &, const Longhorn &) = default;
};

/// Entries with the keys of a bucket begin so: a castle can put no other secret into its cluster.
inline constexpr QLatin1StringView kBackupsEntryPrefix {"backups"};

/// Where Longhorn keeps copies of its volumes, outside of the castle.
struct Backups
{
    QString target; ///< as Longhorn takes it: `nfs://nas:/export`, `s3://bucket@region/folder/`
    QString endpoint {}; ///< of an S3 that is not Amazon's
    QString credentials = kBackupsEntryPrefix; ///< key store's entry with S3's `KEY-ID:SECRET`
    QString schedule = QStringLiteral("0 3 * * *"); ///< cron, in UTC
    int retain = 7; ///< backups of each volume
    bool hasSnapshotController = true;

    [[nodiscard]] bool isBucket() const { return target.startsWith(u"s3:"); }
    friend bool operator==(const Backups &, const Backups &) = default;
};

/// Addresses for services of the kind LoadBalancer. With Cilium as the pod network it hands them
/// out itself.
struct MetalLb
{
    AddressRange pool;
    std::optional<AddressRange> ipv6Pool {}; ///< beside an IPv4 pool

    [[nodiscard]] QList<AddressRange> ranges() const
    {
        return ipv6Pool ? QList {pool, *ipv6Pool} : QList {pool};
    }
    friend bool operator==(const MetalLb &, const MetalLb &) = default;
};

struct Traefik
{
    std::optional<IpAddress> address;
    bool hasDashboard = false; ///< on a port that only the cluster reaches
    bool isBehindTunnel = false; ///< it has no address outside the cluster
    friend bool operator==(const Traefik &, const Traefik &) = default;
};

enum class AcmeIssuer { Staging, Production };

/// Where Let's Encrypt sees that a name is ours: on the ingress, port 80, or in the DNS of a
/// provider, for which the name need not lead to the castle.
enum class AcmeChallenge { Http, Cloudflare, DigitalOcean };

struct CertManager
{
    AcmeIssuer issuer = AcmeIssuer::Staging;
    QString email;
    AcmeChallenge challenge = AcmeChallenge::Http;
    QString dnsCredentials {}; ///< key store's entry with the DNS provider's API token
    friend bool operator==(const CertManager &, const CertManager &) = default;
};

struct MetricsServer
{
    int replicas = 1;
    friend bool operator==(const MetricsServer &, const MetricsServer &) = default;
};

/// Those of Flux's providers that need nothing but the address of a webhook.
enum class AlertProvider { Discord, Slack, MsTeams, GoogleChat, Rocket, Generic };

/// Entries with such an address begin so: a castle can put no other secret into its cluster.
inline constexpr QLatin1StringView kAlertsEntryPrefix {"alerts"};

/// Prefix of the key store entries that applications may read. It keeps a castle file from copying
/// any other secret, such as an API token, into its repository.
inline constexpr QLatin1StringView kAppEntryPrefix {"env-"};

/// The same for Talos patches.
inline constexpr QLatin1StringView kPatchEntryPrefix {"patch-"};

/// Whether a key store entry of this name holds the keys of a bucket, the address of a webhook or
/// the secret of an application, which must not be offered as any other login. Key stores may
/// ignore case.
[[nodiscard]] inline bool isReservedEntry(const QString &name)
{
    return name.startsWith(kBackupsEntryPrefix, Qt::CaseInsensitive)
        || name.startsWith(kAlertsEntryPrefix, Qt::CaseInsensitive)
        || name.startsWith(kAppEntryPrefix, Qt::CaseInsensitive)
        || name.startsWith(kPatchEntryPrefix, Qt::CaseInsensitive);
}

/// Where Flux reports what fails.
struct Alerts
{
    AlertProvider provider = AlertProvider::Discord;
    QString credentials = kAlertsEntryPrefix; ///< key store's entry with the webhook's address
    friend bool operator==(const Alerts &, const Alerts &) = default;
};

/// Prometheus, and Grafana with dashboards.
struct Monitoring
{
    QString host; ///< Grafana's name on the web; empty = only inside the cluster
    int retentionDays = 7;
    Mebibytes storage = Mebibytes::fromGibibytes(10); ///< a volume where there is Longhorn
    friend bool operator==(const Monitoring &, const Monitoring &) = default;
};

/// Its definitions, and a Gateway of Traefik's for the routes of every namespace.
struct GatewayApi
{
    QStringList hosts; ///< names in the certificate of its HTTPS listener; empty = it has none
    friend bool operator==(const GatewayApi &, const GatewayApi &) = default;
};

/// What runs on the cluster because the castle says so. Unset = not wanted.
struct Components
{
    std::optional<Longhorn> longhorn;
    std::optional<MetalLb> metallb;
    std::optional<Traefik> traefik;
    std::optional<CertManager> certManager;
    std::optional<MetricsServer> metricsServer {};
    std::optional<Alerts> alerts {};
    std::optional<Monitoring> monitoring {};
    std::optional<GatewayApi> gatewayApi {};
    std::optional<Backups> backups {};
    friend bool operator==(const Components &, const Components &) = default;
};

enum class AccessMode { ReadWriteOnce, ReadWriteMany };

/// A Longhorn PVC of an application.
struct AppVolume
{
    Mebibytes size;
    QString mountPath;
    AccessMode accessMode = AccessMode::ReadWriteOnce;
    friend bool operator==(const AppVolume &, const AppVolume &) = default;
};

/// The requests and the limit of each pod.
struct AppResources
{
    QString cpu = QStringLiteral("10m"); ///< a Kubernetes quantity
    Mebibytes memory {32};
    std::optional<Mebibytes> memoryLimit {};
    friend bool operator==(const AppResources &, const AppResources &) = default;
};

/// Something of a person's own that runs on the cluster: a blog, a shop.
struct App
{
    QString image; ///< `ghcr.io/tazlab/blog:1.4`
    QString host; ///< its name on the web; empty = only inside the cluster
    int port = 8080; ///< on which the image answers
    int replicas = 1;
    /// A branch of the repository that the image is made from: its newest image runs, of those that
    /// are tagged `BRANCH-COMMIT-SECONDS`. Empty = `image` and no other.
    QString follow {};
    QMap<QString, AppVolume> volumes {}; ///< by PVC name
    QMap<QString, QString> env {};
    QMap<QString, QString> secrets {}; ///< environment variable → key store entry
    AppResources resources {};
    QString healthPath {}; ///< of the readiness probe; empty = it only opens the port
    QString credentials {}; ///< key store entry with the registry's `USER:TOKEN`; empty = public
    friend bool operator==(const App &, const App &) = default;
};

/// Any Helm chart.
struct HelmChart
{
    QString repository; ///< a Helm repository, or oci:// of the chart itself
    QString version;
    QString chart {}; ///< its name in the repository; empty = its key in the castle
    QString space {}; ///< its namespace; empty = its key in the castle
    bool isPrivileged = false; ///< Pod Security of that namespace
    QStringList after {}; ///< keys of components and charts that must be ready first
    YamlValue values {}; ///< a mapping, or null
    QString credentials {}; ///< key store entry with the repository's login: see chartLogin
    friend bool operator==(const HelmChart &, const HelmChart &) = default;
};

struct GitRepository
{
    QString remote; ///< ssh://… or https://…
    QString branch = QStringLiteral("main");
    QString path; ///< folder of this castle in the repository; workloads only
    QString credentials {}; ///< key store's entry with a token for `https`; `ssh` has its own keys

    friend bool operator==(const GitRepository &, const GitRepository &) = default;
};

struct InfrastructureRepository : GitRepository
{
    bool hasTofu = false; ///< each deploy renews an OpenTofu project there

    friend bool operator==(const InfrastructureRepository &, const InfrastructureRepository &)
        = default;
};

struct GitOps
{
    std::optional<InfrastructureRepository> infrastructure;
    std::optional<GitRepository> workloads;
    friend bool operator==(const GitOps &, const GitOps &) = default;
};

struct SecretsSettings
{
    QString bundle = QStringLiteral("talos/secrets.sops.yaml"); ///< relative to the castle file
    QStringList operators; ///< age recipients that read everything
    QString cluster; ///< age recipient planted in the cluster
    friend bool operator==(const SecretsSettings &, const SecretsSettings &) = default;
};

/// Of a castle that castleAt made for a cloud; no document says it.
struct Replica
{
    QString provider; ///< its key
    QString origin; ///< the castle's name in its file

    friend bool operator==(const Replica &, const Replica &) = default;
};

struct Castle
{
    QString name; ///< a DNS label
    std::optional<QUuid> id; ///< samples have none
    bool isProtected = false;
    std::optional<Lifetime> lifetime; ///< after which it is to be destroyed
    Versions versions;
    ClusterSettings cluster;
    QMap<QString, Network> networks;
    QMap<QString, ProviderSettings> providers;
    QList<Group> groups; ///< in the document's order
    Components components;
    QMap<QString, App> apps; ///< by name, which is their namespace too
    QMap<QString, HelmChart> charts;
    GitOps gitops;
    SecretsSettings secrets;
    Sources sources;
    std::optional<Replica> replica {};
    friend bool operator==(const Castle &, const Castle &) = default;

    [[nodiscard]] const Group *findGroup(QStringView key) const;
    /// Every host that a provider lists or that machines are placed on, in order and each once; of
    /// known providers only.
    [[nodiscard]] QList<HostRef> hosts() const;
};

struct GroupPlace
{
    const Group *group = nullptr;
    int ordinal = 0;
};
/// The inverse of machineName; also beyond a group's count.
[[nodiscard]] std::optional<GroupPlace> placeNamed(const Castle &castle, const QString &name);

} // namespace castello
