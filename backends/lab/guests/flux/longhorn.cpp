// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/flux/longhorn.h"

#include "backends/lab/guests/flux/charts.h"
#include "backends/lab/guests/objects/conditions.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

const QString kLonghorn = u"longhorn.io/v1beta2"_s;
const QString kLonghornSystem = u"longhorn-system"_s;
const QString kFlag = u"deleting-confirmation-flag"_s;
const QString kNeedsLabel = u"create-default-disk-labeled-nodes"_s;
const QString kLabel = u"node.longhorn.io/create-default-disk"_s;

struct Setting
{
    QString name;
    QString value; ///< of the chart
};

/// Those that the lab acts upon.
const QList<Setting> &settings()
{
    static const QList<Setting> all {{kFlag, u"deletingConfirmationFlag"_s},
        {kNeedsLabel, u"createDefaultDiskLabeledNodes"_s},
        {u"offline-replica-rebuilding"_s, u"offlineReplicaRebuilding"_s},
        {u"default-replica-count"_s, u"defaultReplicaCount"_s}};
    return all;
}

bool isSet(const ObjectStore &objects, const QString &name)
{
    const QJsonObject *setting = objects.find({kLonghorn, u"Setting"_s, kLonghornSystem, name});
    return setting != nullptr && (*setting)["value"_L1].toString() == u"true";
}

bool hasDisk(const QJsonObject &object)
{
    return !object["spec"_L1]["disks"_L1].toObject().isEmpty();
}

} // namespace

void setLonghornUp(ObjectStore &objects, const QJsonObject &values, Scheduler::Time now)
{
    // Source: CreateOrUpdateDefaultBackupTarget there; what the chart does not name stays.
    const ObjectKey target {kLonghorn, u"BackupTarget"_s, kLonghornSystem, u"default"_s};
    QJsonObject spec
        = objects.find(target) ? objects.find(target)->value(u"spec").toObject() : QJsonObject();
    const QJsonValue store = values["defaultBackupStore"_L1];
    spec[u"backupTargetURL"]
        = store[u"backupTarget"].toString(spec.value(u"backupTargetURL").toString());
    spec[u"credentialSecret"] = store[u"backupTargetCredentialSecret"].toString(
        spec.value(u"credentialSecret").toString());
    spec[u"syncRequestedAt"] = timeText(now);
    (void)objects.apply(objectOf(target, {{u"spec"_s, spec}}), u"longhorn-manager"_s, true, now);

    const QJsonObject wanted = values["defaultSettings"_L1].toObject();
    for (const Setting &setting : settings()) {
        const QJsonValue value = wanted[setting.value];
        const QJsonObject object {{u"apiVersion"_s, kLonghorn},
            {u"kind"_s, u"Setting"_s},
            {u"metadata"_s,
                QJsonObject {{u"name"_s, setting.name}, {u"namespace"_s, kLonghornSystem}}},
            {u"value"_s, value.isUndefined() ? u"false"_s : value.toVariant().toString()}};
        (void)objects.apply(object, u"longhorn-manager"_s, true, now);
    }
}

void placeLonghornDisks(
    ObjectStore &objects, const QList<LabelledMachine> &machines, Scheduler::Time now)
{
    if (objects.find({kLonghorn, u"Setting"_s, kLonghornSystem, kNeedsLabel}) == nullptr) {
        return;
    }
    const bool needsLabel = isSet(objects, kNeedsLabel);
    for (const LabelledMachine &machine : machines) {
        const QJsonObject *known
            = objects.find({kLonghorn, u"Node"_s, kLonghornSystem, machine.name});
        const bool getsDisk = needsLabel
            ? machine.labels.value(kLabel) == u"true" && (known == nullptr || !hasDisk(*known))
            : known == nullptr;
        if (known != nullptr && !getsDisk) {
            continue;
        }
        QJsonObject object {{u"apiVersion"_s, kLonghorn},
            {u"kind"_s, u"Node"_s},
            {u"metadata"_s,
                QJsonObject {{u"name"_s, machine.name}, {u"namespace"_s, kLonghornSystem}}}};
        QJsonObject spec {{u"name"_s, machine.name}, {u"allowScheduling"_s, true}};
        if (getsDisk) {
            const QJsonObject disk {
                {u"allowScheduling"_s, true}, {u"path"_s, u"/var/mnt/longhorn"_s}};
            spec[u"disks"_s] = QJsonObject {{u"default-disk"_s, disk}};
        }
        object[u"spec"_s] = spec;
        (void)objects.apply(object, u"longhorn-manager"_s, true, now);
    }
}

QStringList longhornMachines(const ObjectStore &objects)
{
    QStringList names;
    for (const QJsonObject &object : objects.list(kLonghorn, u"Node"_s)) {
        if (hasDisk(object)) {
            names << keyOf(object).name;
        }
    }
    return names;
}

QString uninstallLonghorn(ObjectStore &objects)
{
    if (!isSet(objects, kFlag)) {
        return u"cannot uninstall Longhorn because deleting-confirmation-flag is set to `false`"_s;
    }
    for (const QJsonObject &kind : definitionsOf(u"longhorn"_s)) {
        objects.remove(keyOf(kind));
    }
    return {};
}

} // namespace castello::lab
