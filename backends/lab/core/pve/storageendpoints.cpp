// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/endpoint.h"

#include <QCryptographicHash>

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

QStringList storageTypes()
{
    return u"btrfs cephfs cifs dir esxi iscsi iscsidirect lvm lvmthin nfs pbs rbd zfs zfspool"_s
        .split(u' ');
}

QJsonObject describe(const Storage &storage)
{
    return {{u"storage"_s, storage.name},
        {u"type"_s, storage.type},
        {u"content"_s, storage.content.join(u',')},
        {u"total"_s, storage.total},
        {u"used"_s, storage.used()},
        {u"avail"_s, storage.available()},
        {u"used_fraction"_s, double(storage.used()) / double(storage.total)},
        {u"active"_s, 1},
        {u"enabled"_s, 1},
        {u"shared"_s, int(storage.isShared())}};
}

/// What disks may look like, told twice as the server does.
void addFormats(const Storage &storage, QJsonObject &entry)
{
    const QStringList formats = storage.isFileBased()
        ? QStringList {u"qcow2"_s, u"raw"_s, u"subvol"_s, u"vmdk"_s}
        : QStringList {u"raw"_s, u"subvol"_s};
    QJsonObject known;
    for (const QString &format : formats) {
        known[format] = 1;
    }
    entry[u"format"_s] = QJsonArray {known, u"raw"_s};
    entry[u"formats"_s] = QJsonObject {
        {u"supported"_s, QJsonArray::fromStringList(formats)}, {u"default"_s, u"raw"_s}};
}

/// A storage as the cluster's configuration has it.
QJsonObject definition(const Storage &storage)
{
    QJsonObject object {{u"storage"_s, storage.name},
        {u"type"_s, storage.type},
        {u"content"_s, storage.content.join(u',')},
        {u"digest"_s,
            QString::fromLatin1(
                QCryptographicHash::hash(storage.name.toUtf8(), QCryptographicHash::Sha1)
                    .toHex())}};
    if (storage.isFileBased()) {
        object[u"path"_s] = storage.path;
        if (storage.isShared()) {
            object[u"server"_s] = u"192.0.2.5"_s;
            object[u"export"_s] = u"/export/"_s + storage.name;
        }
    } else {
        object[u"vgname"_s] = storage.name;
        object[u"thinpool"_s] = u"data"_s;
    }
    return object;
}

bool mayLook(const ApiCall &call, const QString &storage)
{
    const QString path = u"/storage/"_s + storage;
    return call.may(path, u"Datastore.Audit"_s) || call.may(path, u"Datastore.AllocateSpace"_s);
}

/// Every storage of every host, each once.
QMap<QString, Storage> allStorages(const World &world)
{
    QMap<QString, Storage> all = world.sharedStorages;
    for (const Host &host : world.hosts) {
        all.insert(host.storages);
    }
    return all;
}

void listDefinitions(ApiCall &call)
{
    QJsonArray list;
    for (const Storage &storage : allStorages(*call.world)) {
        if (mayLook(call, storage.name)
            && (!call.has(u"type"_s) || storage.type == call.value(u"type"_s))) {
            list << definition(storage);
        }
    }
    call.respond(dataResponse(list));
}

void readDefinition(ApiCall &call)
{
    const auto storages = allStorages(*call.world);
    const auto found = storages.constFind(call.value(u"storage"_s));
    call.respond(found == storages.constEnd()
            ? errorResponse(500, u"storage '%1' does not exist"_s.arg(call.value(u"storage"_s)))
            : dataResponse(definition(*found)));
}

void getStorages(ApiCall &call)
{
    QJsonArray storages;
    for (const Storage *known : call.world->storagesOf(call.host())) {
        const Storage &storage = *known;
        const bool isVisible = mayLook(call, storage.name);
        const bool isWanted = (!call.has(u"content"_s) || storage.accepts(call.value(u"content"_s)))
            && (!call.has(u"storage"_s) || storage.name == call.value(u"storage"_s));
        if (isVisible && isWanted) {
            QJsonObject entry = describe(storage);
            if (call.isSet(u"format"_s)) {
                addFormats(storage, entry);
            }
            storages << entry;
        }
    }
    call.respond(dataResponse(storages));
}

void getStorageStatus(ApiCall &call)
{
    if (const Storage *storage = call.world->findStorage(call.host(), call.value(u"storage"_s))) {
        QJsonObject object = describe(*storage);
        object.remove(u"storage"_s);
        object.remove(u"used_fraction"_s);
        call.respond(dataResponse(object));
    } else {
        call.respond(verificationResponse({{u"storage"_s, u"No such storage."_s}}));
    }
}

} // namespace

QList<ApiEndpoint> storageEndpoints()
{
    const RightRule look {
        u"/storage/{storage}"_s, {u"Datastore.Audit"_s, u"Datastore.AllocateSpace"_s}};
    return {
        {"GET",
            u"/storage"_s,
            false,
            {},
            ruleMap({{.name = u"type"_s, .choices = storageTypes()}}),
            listDefinitions},
        {"GET",
            u"/storage/{storage}"_s,
            false,
            RightRule {u"/storage/{storage}"_s, {u"Datastore.Allocate"_s}},
            {},
            readDefinition},
        {"GET",
            u"/nodes/{node}/storage"_s,
            true,
            {},
            ruleMap({{.name = u"content"_s},
                {.name = u"storage"_s},
                {.name = u"target"_s},
                {.name = u"enabled"_s, .type = ParameterType::Boolean},
                {.name = u"format"_s, .type = ParameterType::Boolean}}),
            getStorages},
        {"GET", u"/nodes/{node}/storage/{storage}/status"_s, true, look, {}, getStorageStatus},
    };
}

} // namespace castello::lab
