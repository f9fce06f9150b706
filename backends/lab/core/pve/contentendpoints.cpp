// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/operations/drives.h"
#include "backends/lab/core/pve/endpoint.h"
#include "backends/lab/core/pve/formats.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

/// What a linked volume takes before anything was written to it.
constexpr qint64 kLinkedSize = 400LL * 1024;

/// The storage of a call; answers and gives nothing when there is none.
Storage *storageOf(ApiCall &call)
{
    Storage *storage = call.world->findStorage(call.host(), call.value(u"storage"_s));
    if (storage == nullptr) {
        call.respond(
            errorResponse(500, u"storage '%1' does not exist"_s.arg(call.value(u"storage"_s))));
    }
    return storage;
}

qint64 usedBy(const Volume &volume)
{
    return !volume.base.isEmpty() ? kLinkedSize
        : volume.fileSize > 0     ? volume.fileSize
                                  : volume.size;
}

QJsonObject describe(const Storage &storage, const QString &name, const Volume &volume)
{
    QJsonObject entry {{u"volid"_s, storage.name + u':' + name},
        {u"content"_s, volume.content},
        {u"format"_s, volume.format},
        {u"size"_s, volume.vmid == 0 ? usedBy(volume) : volume.size},
        {u"ctime"_s, volume.created}};
    if (volume.vmid != 0) {
        entry[u"vmid"_s] = volume.vmid;
        entry[u"parent"_s]
            = volume.base.isEmpty() ? QJsonValue() : QJsonValue(u"../"_s + volume.base);
        entry[u"used"_s] = usedBy(volume);
    }
    return entry;
}

void getVolumes(ApiCall &call)
{
    const Storage *storage = storageOf(call);
    if (storage == nullptr) {
        return;
    }
    QJsonArray volumes;
    for (const auto &[name, volume] : storage->volumes.asKeyValueRange()) {
        // The privileges of a pool end with the VM, and then its disks are not listed. Source:
        // pve-storage 9.1 check_volume_access; seen on Proxmox VE 9.2.11.
        if (volume.vmid != 0 && !call.may(u"/vms/%1"_s.arg(volume.vmid), u"VM.Config.Disk"_s)
            && !call.may(u"/storage/"_s + storage->name, u"Datastore.Allocate"_s)) {
            continue;
        }
        // Source of the exception for imports: seen on Proxmox VE 9.2.11.
        if ((!call.has(u"content"_s) || volume.content == call.value(u"content"_s))
            && (!call.has(u"vmid"_s) || volume.vmid == call.vmid()
                || volume.content == u"import")) {
            volumes << describe(*storage, name, volume);
        }
    }
    call.respond(dataResponse(volumes));
}

/// With the storage of the path before it, where it names none; empty when the call was refused.
/// Source: pve-storage 9.1 PVE::API2::Storage::Content real_volume_id.
QString volumeIdOf(ApiCall &call)
{
    const QString storage = call.value(u"storage"_s);
    const QString volume = call.value(u"volume"_s);
    if (!volume.contains(u':')) {
        return storage + u':' + volume;
    }
    if (const QString named = volume.section(u':', 0, 0); named != storage) {
        call.respond(verificationResponse(
            {{u"volume"_s, u"storage ID mismatch (%1 != %2)\n"_s.arg(named, storage)}}));
        return {};
    }
    return volume;
}

void getVolume(ApiCall &call)
{
    const QString volumeId = volumeIdOf(call);
    if (volumeId.isEmpty()) {
        return;
    }
    const Volume *volume = call.world->findVolume(call.host(), volumeId);
    const Storage *storage = storageOf(call);
    if (storage == nullptr) {
        return;
    }
    if (volume == nullptr) {
        call.respond(
            errorResponse(500, u"volume_size_info on '%1' failed - no format"_s.arg(volumeId)));
        return;
    }
    call.respond(
        dataResponse(QJsonObject {{u"path"_s, storage->filePath(VolumeId::parse(volumeId).volume)},
            {u"size"_s, volume->size},
            {u"used"_s, usedBy(*volume)},
            {u"format"_s, volume->format}}));
}

/// An empty disk, for a VM that need not be there.
void postVolume(ApiCall &call)
{
    Storage *storage = storageOf(call);
    if (storage == nullptr) {
        return;
    }
    const QString fileName = call.value(u"filename"_s);
    const QString format
        = call.value(u"format"_s, fileName.contains(u'.') ? fileName.section(u'.', -1) : u"raw"_s);
    const QString volume
        = storage->isFileBased() ? call.value(u"vmid"_s) + u'/' + fileName : fileName;
    if (storage->volumes.contains(volume)) {
        call.respond(
            errorResponse(500, u"disk image '%1' already exists"_s.arg(storage->filePath(volume))));
        return;
    }
    QString error;
    const auto made = storage->allocate(volume,
        {.content = u"images"_s,
            .format = format,
            .size = parseDiskSize(call.value(u"size"_s)),
            .vmid = call.vmid(),
            .created = call.world->nowSeconds(),
            .image = {}},
        &error);
    call.respond(made ? dataResponse(*made) : errorResponse(500, error));
}

Work removeContent(World *world, Task *task, QString host, QString volume)
{
    co_await Sleep(world->scheduler, timing::kAllocate);
    if (world->findVolume(host, volume) == nullptr) {
        const VolumeId id = VolumeId::parse(volume);
        const Storage *storage = world->findStorage(host, id.storage);
        task->log << u"disk image '%1' does not exist"_s.arg(
            storage == nullptr ? volume : storage->filePath(id.volume));
    }
    if (!removeVolume(*world, host, volume)) {
        co_return u"volume '%1' is busy"_s.arg(volume);
    }
    task->log << u"Removed volume '%1'"_s.arg(volume);
    co_return {};
}

/// What is in an appliance; the lab has none.
void importMetadata(ApiCall &call)
{
    if (storageOf(call) != nullptr) {
        call.respond(errorResponse(
            500, u"unable to parse directory volume name '%1'"_s.arg(call.value(u"volume"_s))));
    }
}

void deleteVolume(ApiCall &call)
{
    const QString path = u"/storage/"_s + call.value(u"storage"_s);
    const QString volume = volumeIdOf(call);
    if (volume.isEmpty()) {
        return;
    }
    const Volume *known = call.world->findVolume(call.host(), volume);
    if (storageOf(call) == nullptr) {
        return;
    }
    const int owner = known == nullptr ? 0 : known->vmid;
    const bool isOwnDisk = owner != 0 && call.may(u"/vms/%1"_s.arg(owner), u"VM.Config.Disk"_s);
    if (!call.may(path, u"Datastore.Allocate"_s) && !isOwnDisk) {
        call.respond(refusal(path, u"Datastore.Allocate"_s));
        return;
    }
    const QString storage = call.value(u"storage"_s);
    Task &task
        = beginTask(call, u"imgdel"_s, owner == 0 ? storage : u"%1@%2"_s.arg(owner).arg(storage));
    call.world->tasks.run(task, removeContent(call.world, &task, call.host(), volume));
    answerWithin(call, task, call.value(u"delay"_s));
}

} // namespace

QList<ApiEndpoint> contentEndpoints()
{
    const QString all = u"/nodes/{node}/storage/{storage}/content"_s;
    const RightRule look {
        u"/storage/{storage}"_s, {u"Datastore.Audit"_s, u"Datastore.AllocateSpace"_s}};
    const ParameterRule delay {
        .name = u"delay"_s, .type = ParameterType::Integer, .minimum = 1, .maximum = 30};
    return {
        {"GET",
            all,
            true,
            look,
            ruleMap({{.name = u"content"_s},
                {.name = u"vmid"_s, .type = ParameterType::Integer, .format = checkVmid}}),
            getVolumes},
        {"POST",
            all,
            true,
            RightRule {u"/storage/{storage}"_s, {u"Datastore.AllocateSpace"_s}},
            ruleMap({{.name = u"filename"_s, .isOptional = false},
                {.name = u"format"_s,
                    .choices = {u"raw"_s, u"qcow2"_s, u"subvol"_s, u"vmdk"_s},
                    .needs = u"size"_s},
                {.name = u"size"_s, .isOptional = false, .pattern = u"\\d+[MG]?"_s},
                {.name = u"vmid"_s,
                    .type = ParameterType::Integer,
                    .isOptional = false,
                    .format = checkVmid}}),
            postVolume},
        {"GET",
            u"/nodes/{node}/storage/{storage}/import-metadata"_s,
            true,
            look,
            ruleMap({{.name = u"volume"_s, .isOptional = false}}),
            importMetadata},
        {"GET", all + u"/{volume}"_s, true, look, {}, getVolume},
        {"DELETE", all + u"/{volume}"_s, true, {}, ruleMap({delay}), deleteVolume},
    };
}

} // namespace castello::lab
