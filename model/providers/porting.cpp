// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/porting.h"

#include "model/base/text.h"
#include "model/generate/flux/generateflux.h"
#include "model/providers/providerkind.h"
#include "model/validate/validate.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kLongestName = 63;

/// The cloud that a group names, if any.
QString namedCloud(const Castle &castle)
{
    const QStringList clouds = cloudsOf(castle);
    for (const Group &group : castle.groups) {
        for (const HostRef &host : group.hosts) {
            if (clouds.contains(host.provider)) {
                return host.provider;
            }
        }
    }
    return {};
}

Castle replicaOf(const Castle &origin, const QString &cloud)
{
    Castle replica = origin;
    replica.replica = {cloud, origin.name};
    replica.name = origin.name.left(kLongestName - cloud.size() - 1) + u'-' + cloud;
    replica.providers = {{cloud, origin.providers.value(cloud)}};
    // Two clusters with one bundle find each other by Talos's discovery service, and mix.
    replica.secrets.bundle = ownFile(replica, SecretsSettings().bundle);
    if (auto &workloads = replica.gitops.workloads) {
        workloads->path = clusterFolder(origin) + u'-' + cloud;
    }
    if (auto &infrastructure = replica.gitops.infrastructure) {
        infrastructure->hasTofu = false;
    }
    for (Group &group : replica.groups) {
        group.hosts.removeIf([&cloud](const HostRef &host) { return host.provider != cloud; });
        for (MachineOverride &own : group.overrides) {
            own.host = own.host && own.host->provider == cloud ? own.host : std::nullopt;
        }
    }
    if (auto &backups = replica.components.backups; backups && !backups->isBucket()) {
        backups.reset();
    }
    kindOf(replica.providers.first()).porting->adapt(replica);
    return replica;
}

void addDataRows(const Castle &origin, QList<PortRow> &rows)
{
    using enum PortRow::Fate;
    const auto &backups = origin.components.backups;
    if (!origin.components.longhorn) {
        return;
    }
    rows.append({Same,
        u"components.longhorn"_s,
        Text::tr("Longhorn keeps the same number of replicas; volumes in the cloud start empty "
                 "unless you transfer their data from the on-premises cluster")});
    if (backups && backups->isBucket()) {
        rows.append({backups->endpoint.isEmpty() ? Same : Manual,
            u"components.backups"_s,
            backups->endpoint.isEmpty()
                ? Text::tr("the on-premises cluster and its cloud deployment use the same backup "
                           "bucket; the command “move” transfers the volume data")
                : Text::tr("the command “move” transfers the volume data between the on-premises "
                           "cluster and its cloud deployment, if the S3 endpoint %1 is reachable "
                           "from the internet")
                      .arg(backups->endpoint)});
    } else {
        rows.append({Manual,
            u"components.backups"_s,
            backups
                ? Text::tr(
                      "volume data cannot be moved to the cloud: the NFS backup target is in your "
                      "own network, so the cloud deployment has no backups. Use an S3 bucket")
                : Text::tr(
                      "volume data cannot be moved to the cloud without backups in an S3 bucket")});
    }
}

void addCommonRows(const Castle &origin, const Castle &replica, QList<PortRow> &rows)
{
    using enum PortRow::Fate;
    rows.append({Same,
        u"versions, cluster, groups"_s,
        Text::tr("the cloud deployment has the same Talos, Kubernetes, pod network, machine names, "
                 "labels and taints")});
    rows.append({Changed,
        u"metadata.name"_s,
        Text::tr("the cloud deployment is named %1, so that both clusters can run at the same time")
            .arg(replica.name)});
    rows.append({Changed,
        u"secrets.bundle"_s,
        Text::tr("the cloud deployment has separate secrets, in %1").arg(replica.secrets.bundle)});
    if (hasFlux(origin)) {
        rows.append({Same,
            u"components, apps, charts"_s,
            Text::tr("the cloud deployment uses the same manifests, including your own in apps/%1")
                .arg(origin.name)});
        rows.append({Changed,
            u"gitops.workloads.path"_s,
            Text::tr("the cloud deployment uses the path %1, and its own folders named %2, in the "
                     "same Git repository as the on-premises cluster")
                .arg(clusterFolder(replica), replica.name)});
    }
    addDataRows(origin, rows);
    const bool hasPatches = !origin.cluster.patches.isEmpty()
        || std::ranges::any_of(origin.groups, [](const Group &group) {
               return !group.patches.isEmpty()
                   || std::ranges::any_of(group.overrides,
                       [](const MachineOverride &own) { return !own.patches.isEmpty(); });
           });
    if (hasPatches) {
        rows.append({Manual,
            u"patches"_s,
            Text::tr("the patches are applied unchanged; check that they do not refer to disks, "
                     "network interfaces or addresses of your own hardware")});
    }
    if (origin.sources != Sources() || !origin.cluster.registryMirrors.isEmpty()
        || origin.cluster.diskEncryption.contains(u':')) {
        rows.append({Manual,
            u"sources, cluster.registryMirrors, cluster.diskEncryption"_s,
            Text::tr("your own servers, such as registry mirrors or a KMS, must be reachable from "
                     "the internet for the cloud deployment")});
    }
    if (hasFlux(origin)) {
        rows.append({Manual,
            u"gitops.workloads.remote"_s,
            Text::tr("the Git repository must be reachable from the internet")});
    }
}

} // namespace

QString toString(PortRow::Fate fate)
{
    return QStringList {u"same"_s, u"changed"_s, u"manual"_s, u"refused"_s}.at(int(fate));
}

QString titleOf(PortRow::Fate fate)
{
    return QStringList {Text::tr("Unchanged in the cloud deployment"),
        Text::tr("Adapted by Castello for the cloud deployment"),
        Text::tr("Needs your action for the cloud deployment"),
        Text::tr("Cannot be deployed in the cloud")}
        .at(int(fate));
}

bool PortReport::isRefused() const
{
    return std::ranges::contains(rows, PortRow::Fate::Refused, &PortRow::fate);
}

QStringList cloudsOf(const Castle &castle)
{
    QStringList keys = castle.providers.keys();
    keys.removeIf([&castle](const QString &key) {
        return kindOf(castle.providers.value(key)).porting == nullptr;
    });
    return keys;
}

Castle castleAt(const Castle &castle, const QString &provider)
{
    const QStringList clouds = cloudsOf(castle);
    if (castle.replica || clouds.isEmpty()) {
        return castle;
    }
    if (const QString cloud = clouds.contains(provider) ? provider : namedCloud(castle);
        !cloud.isEmpty()) {
        return replicaOf(castle, cloud);
    }
    Castle atHome = castle;
    atHome.providers.removeIf(
        [&clouds](const auto &entry) { return clouds.contains(entry.key()); });
    return atHome;
}

Result<Castle> checkedCastleAt(const Castle &castle, const QString &provider)
{
    if (!provider.isEmpty() && !castle.providers.contains(provider)) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("There is no provider “%1”; known providers: %2")
                .arg(provider, castle.providers.keys().join(", "_L1)));
    }
    const Castle there = castleAt(castle, provider);
    if (!provider.isEmpty() && !there.providers.contains(provider)) {
        return failure(ErrorCode::InvalidInput,
            Text::tr("no group uses a host of provider “%1”; add its hosts to the hosts key of the "
                     "groups")
                .arg(provider));
    }
    return there;
}

PortReport portReport(const Castle &castle, const QString &cloud)
{
    const Castle replica = castleAt(castle, cloud);
    PortReport report = kindOf(replica.providers.first()).porting->report(castle, replica);
    addCommonRows(castle, replica, report.rows);
    for (const Diagnostic &finding : validate(replica)) {
        if (finding.severity == Severity::Error) {
            report.rows.append({PortRow::Fate::Refused,
                finding.subject,
                finding.detail.isEmpty() ? finding.summary
                                         : finding.summary + ". "_L1 + finding.detail});
        }
    }
    std::ranges::stable_sort(report.rows, {}, &PortRow::fate);
    return report;
}

QString ownFile(const Castle &castle, const QString &name)
{
    return castle.replica ? u"%1%2/%3"_s.arg(kReplicaFolderPrefix, castle.replica->provider, name)
                          : name;
}

QUuid generatorIdOf(const Castle &castle, const QUuid &castleId)
{
    return castle.replica ? QUuid::createUuidV5(castleId, castle.replica->provider) : castleId;
}

bool hasProviderBalancer(const Castle &castle)
{
    return kindsOf(castle).first()->platform.hasBalancer;
}

} // namespace castello
