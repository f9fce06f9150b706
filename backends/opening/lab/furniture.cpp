// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/opening/lab/furniture.h"

#include "backends/imagefactory/imagefactory.h"
#include "backends/opening/target.h"
#include "backends/providers/aws/api/permissions.h"
#include "model/castle/machine.h"
#include "model/providers/aws/awslayout.h"
#include "model/providers/aws/instancetypes.h"
#include "model/providers/proxmox/machinedevices.h"
#include "model/providers/proxmox/machinedisks.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/providers/proxmox/talosimage.h"

#include <QFileInfo>
#include <QJsonArray>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

/// What the disk of a template holds in the lab: what the castle's machines need.
QString labImageOf(const Castle &castle)
{
    return proxmoxImage(castle).factoryPath().section(u"/image/"_s, 1);
}

QJsonObject awsFurnitureFor(const Castle &replica)
{
    QJsonArray types;
    for (const Machine &machine : machinesOf(replica)) {
        const QString name = instanceTypeOf(awsOf(replica), machine);
        const KnownType type
            = knownType(name).value_or(KnownType {name, machine.cores, machine.memory});
        types << QJsonObject {{u"name"_s, name},
            {u"cores"_s, type.cores},
            {u"memory"_s, type.memory.count},
            {u"architecture"_s,
                architectureOf(name) == Architecture::Arm64 ? u"arm64"_s : u"x86_64"_s}};
    }
    QJsonArray elasticIps;
    for (const IpAddress &address : awsOf(replica).elasticIps) {
        elasticIps << address.toString();
    }
    return {{u"region"_s, awsOf(replica).region},
        {u"elasticIps"_s, elasticIps},
        {u"policy"_s, aws::policyDocument()},
        {u"talos"_s, replica.versions.talos},
        {u"types"_s, types}};
}

} // namespace

QString labInfrastructure(const Castle &castle)
{
    return castle.gitops.infrastructure->remote + u'/'
        + QFileInfo(rehearsalFolder(castle)).fileName();
}

LabFurniture furnitureFor(const Castle &castle)
{
    LabFurniture furniture;
    furniture.castle = castle.name;
    if (castle.gitops.infrastructure) {
        furniture.repositories.append(labInfrastructure(castle));
    }
    if (castle.gitops.workloads) {
        furniture.repositories.append(castle.gitops.workloads->remote);
    }
    furniture.extensions = castle.cluster.extensions;
    for (const Group &group : castle.groups) {
        furniture.extensions += group.extensions;
    }
    if (castle.replica) {
        furniture.aws = awsFurnitureFor(castle);
        return furniture;
    }

    for (const Machine &machine : machinesOf(castle)) {
        furniture.devices += devicesOf(machine);
        if (!furniture.hosts.contains(machine.host.host)) {
            furniture.hosts.append(machine.host.host);
        }
    }
    for (const ProviderSettings &given : castle.providers) {
        const ProxmoxSettings &provider = proxmoxOf(given);
        furniture.storages.append({provider.diskStorage, {u"images"_s}});
        for (const QString &storage : spaceByStorage(provider, machinesOf(castle)).keys()) {
            if (storage != provider.diskStorage) {
                furniture.storages.append({storage, {u"images"_s}});
            }
        }
        furniture.storages.append({provider.imageStorage, {u"import"_s, u"iso"_s}});
        furniture.bridges += provider.bridges.values();
        furniture.pools.append(provider.pool);
    }

    for (const HostRef &host : castle.hosts()) {
        const ProxmoxSettings provider = proxmoxOf(castle.providers.value(host.provider));
        if (!provider.templateVm.isEmpty() && furniture.hosts.contains(host.host)) {
            furniture.templates.append({host.host,
                provider.templateVm,
                provider.diskStorage,
                provider.bridges.isEmpty() ? QString() : provider.bridges.first(),
                labImageOf(castle)});
        }
    }
    return furniture;
}

} // namespace castello
