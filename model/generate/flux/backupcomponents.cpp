// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
// Source: Longhorn 1.12.1, chart/templates/default-resource.yaml and its CRDs.
#include "model/generate/flux/backupcomponents.h"

#include "model/castle/machine.h"
#include "model/versions/locks.h"
#include "model/yaml/yamlpath.h"

namespace castello {

using namespace Qt::StringLiterals;

namespace {

FluxComponent scheduleComponent(const Castle &castle)
{
    const Backups &backups = *castle.components.backups;
    const QString id = castleIdOrRehearsalId(castle).toString(QUuid::WithoutBraces);
    YamlValue job = kubernetesObject(
        u"longhorn.io/v1beta2"_s, u"RecurringJob"_s, kBackupJob, u"longhorn-system"_s);
    job.insert(u"spec"_s,
        YamlValue::mapping({
            {u"name"_s, kBackupJob},
            {u"task"_s, u"backup"_s},
            {u"cron"_s, backups.schedule},
            {u"retain"_s, backups.retain},
            {u"concurrency"_s, 2},
            {u"labels"_s, YamlValue::mapping({{kCastleLabel, id}})},
            {u"groups"_s,
                YamlValue::sequence({u"default"_s})}, // volumes without a job of their own
        }));
    FluxComponent component;
    component.name = u"backups"_s;
    component.after = {u"infra-longhorn"_s};
    component.controller = {job};
    return component;
}

FluxComponent snapshotControllerComponent(const Castle &castle)
{
    const Chart chart = chartOf(castle, Product::SnapshotController);
    FluxComponent component = componentOfChart(
        chart.name, chart, u"kube-system"_s, PodSecurity::Default, {}, {.keepsData = true});
    YamlValue kind = kubernetesObject(
        u"snapshot.storage.k8s.io/v1"_s, u"VolumeSnapshotClass"_s, u"longhorn"_s);
    kind.insert(u"driver"_s, u"driver.longhorn.io"_s);
    kind.insert(u"deletionPolicy"_s, u"Delete"_s);
    kind.insert(
        u"parameters"_s, YamlValue::mapping({{u"type"_s, u"snap"_s}})); // else it is a backup
    component.config = {kind};
    return component;
}

} // namespace

YamlValue withBackupTarget(YamlValue values, const Backups &backups)
{
    YamlValue store = YamlValue::mapping({{u"backupTarget"_s, backups.target}});
    if (backups.isBucket()) {
        store.insert(u"backupTargetCredentialSecret"_s, kBackupsSecret);
    }
    values.insert(u"defaultBackupStore"_s, store);
    // Else the volume of a job that runs by day is never backed up by night.
    return *withYamlValue(
        values, {u"defaultSettings"_s, u"allowRecurringJobWhileVolumeDetached"_s}, true);
}

QList<FluxComponent> backupComponents(const Castle &castle)
{
    QList<FluxComponent> components {scheduleComponent(castle)};
    if (isUsed(castle, Product::SnapshotController)) {
        components.append(snapshotControllerComponent(castle));
    }
    return components;
}

} // namespace castello
