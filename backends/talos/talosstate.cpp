// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/talos/talosstate.h"

#include "backends/talos/grpccall.h"
#include "backends/talos/talosresource.h"
#include "state.pb.h"

namespace castello {

namespace {

using namespace talosresource;

Async<QString> specOf(
    TalosConnectionPointer connection, TalosResourceType type, QString id, std::stop_token stop)
{
    cosi::resource::GetRequest request;
    request.set_namespace_(QString(type.space).toStdString());
    request.set_type(QString(type.type).toStdString());
    request.set_id(id.toStdString());
    CASTELLO_CO_TRY(reply,
        callUnary<cosi::resource::GetResponse>(
            connection, "/cosi.resource.State/Get", request, Effect::Reads, stop));
    co_return QString::fromStdString(reply.resource().spec().yaml_spec());
}

Async<TalosResource> get(
    TalosConnectionPointer connection, TalosResourceType type, QString id, std::stop_token stop)
{
    CASTELLO_CO_TRY(spec, specOf(connection, type, id, stop));
    co_return readTalosResource(id, spec);
}

Async<QList<TalosResource>> list(
    TalosConnectionPointer connection, TalosResourceType type, std::stop_token stop)
{
    cosi::resource::ListRequest request;
    request.set_namespace_(QString(type.space).toStdString());
    request.set_type(QString(type.type).toStdString());
    CASTELLO_CO_TRY(replies,
        callStream<cosi::resource::ListResponse>(
            connection, "/cosi.resource.State/List", request, stop));
    QList<TalosResource> resources;
    for (const auto &reply : replies) {
        const auto &resource = reply.resource();
        auto read = readTalosResource(QString::fromStdString(resource.metadata().id()),
            QString::fromStdString(resource.spec().yaml_spec()));
        if (!read) {
            co_return std::unexpected(std::move(read).error());
        }
        resources.append(std::move(*read));
    }
    co_return resources;
}

template <class Value>
Async<Value> inspect(TalosConnectionPointer connection,
    TalosResourceType type,
    QString id,
    Result<Value> (*read)(const TalosResource &),
    std::stop_token stop)
{
    CASTELLO_CO_TRY(resource, get(connection, type, id, stop));
    co_return read(resource);
}

// False also when there is no such resource.
Async<bool> holds(TalosConnectionPointer connection,
    TalosResourceType type,
    QString id,
    bool (*test)(const TalosResource &),
    std::stop_token stop)
{
    const auto resource = co_await get(connection, type, id, stop);
    if (resource) {
        co_return test(*resource);
    }
    if (resource.error().code == ErrorCode::NotFound) {
        co_return false;
    }
    co_return std::unexpected(resource.error());
}

} // namespace

Async<TalosStage> inspectStage(TalosConnectionPointer connection, std::stop_token stop)
{
    return inspect(connection, kMachineStatus, u"machine"_s, toTalosStage, stop);
}

Async<QUuid> inspectUuid(TalosConnectionPointer connection, std::stop_token stop)
{
    return inspect(connection, kSystemInformation, u"systeminformation"_s, toSystemUuid, stop);
}

Async<QList<TalosDisk>> inspectDisks(TalosConnectionPointer connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(resources, list(connection, kDisk, stop));
    const auto system = co_await get(connection, kSystemDisk, u"system-disk"_s, stop);
    if (!system && system.error().code != ErrorCode::NotFound) { // a blank machine has none
        co_return std::unexpected(system.error());
    }
    const QString systemDisk = system ? textOf(system->spec.find(u"diskID")) : QString();
    QList<TalosDisk> disks;
    for (const TalosResource &resource : resources) {
        auto disk = toTalosDisk(resource, systemDisk);
        if (!disk) {
            co_return std::unexpected(std::move(disk).error());
        }
        disks.append(std::move(*disk));
    }
    co_return disks;
}

Async<QList<TalosLink>> inspectLinks(TalosConnectionPointer connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(resources, list(connection, kLink, stop));
    QList<TalosLink> links;
    for (const TalosResource &resource : resources) {
        auto link = toTalosLink(resource);
        if (!link) {
            co_return std::unexpected(std::move(link).error());
        }
        links.append(std::move(*link));
    }
    co_return links;
}

Async<bool> inspectTime(TalosConnectionPointer connection, std::stop_token stop)
{
    return holds(connection, kTime, u"node"_s, isTimeSynced, stop);
}

Async<bool> inspectService(TalosConnectionPointer connection, QString service, std::stop_token stop)
{
    return holds(connection, kService, service, isServiceHealthy, stop);
}

Async<bool> inspectEncryption(
    TalosConnectionPointer connection, QString volume, std::stop_token stop)
{
    return holds(connection, kVolume, volume, isVolumeEncrypted, stop);
}

Async<bool> inspectVolume(TalosConnectionPointer connection, QString volume, std::stop_token stop)
{
    return holds(connection, kVolume, volume, isVolumeReady, stop);
}

Async<InstalledImage> inspectImage(TalosConnectionPointer connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(extensions, list(connection, kExtension, stop));
    co_return imageOf(extensions);
}

Async<QList<TalosResource>> inspectAll(
    TalosConnectionPointer connection, TalosResourceType type, std::stop_token stop)
{
    return list(std::move(connection), type, std::move(stop));
}

Async<Secret> inspectConfig(TalosConnectionPointer connection, std::stop_token stop)
{
    CASTELLO_CO_TRY(spec, specOf(connection, kMachineConfig, u"v1alpha1"_s, stop));
    co_return Secret(spec.toUtf8());
}

} // namespace castello
