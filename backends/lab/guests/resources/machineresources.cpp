// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/guestpark.h"
#include "backends/lab/guests/machinecalls.h"
#include "backends/lab/guests/resources/families.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

QString stageName(const TalosMachine &machine)
{
    switch (machine.stage()) {
    case TalosMachine::Stage::Maintenance:
        return u"maintenance"_s;
    case TalosMachine::Stage::Running:
        if (machine.session().resetOrder) {
            return machine.session().resetOrder->wipesState ? u"resetting"_s : u"rebooting"_s;
        }
        if (machine.hardware().isFromIso) {
            return u"installing"_s;
        }
        // The boot sequence ends when every service is up, on a control plane etcd too.
        return machine.session().wasReady ? u"running"_s : u"booting"_s;
    default:
        return u"booting"_s;
    }
}

} // namespace

QList<TalosResource> machineStatuses(const ResourceView &view)
{
    auto unmet = YamlValue::sequence();
    // Other stages have no checks. Source: Talos v1.13.9 controllers/runtime/machine_status.go.
    if (view.machine.stage() == TalosMachine::Stage::Running && !view.machine.session().resetOrder
        && !view.machine.hardware().isFromIso) {
        for (const QString &name : view.machine.unmetConditions(view.park)) {
            unmet.append(YamlValue::mapping(
                {{u"name"_s, name}, {u"reason"_s, u"%1 is not there yet"_s.arg(name)}}));
        }
    }
    const bool isReady = unmet.items().isEmpty();
    return {{u"runtime"_s,
        u"MachineStatuses.runtime.talos.dev"_s,
        u"machine"_s,
        YamlValue::mapping({{u"stage"_s, stageName(view.machine)},
            {u"status"_s,
                YamlValue::mapping({{u"ready"_s, isReady}, {u"unmetConditions"_s, unmet}})}})}};
}

QList<TalosResource> systemInformations(const ResourceView &view)
{
    return {{u"hardware"_s,
        u"SystemInformations.hardware.talos.dev"_s,
        u"systeminformation"_s,
        YamlValue::mapping({{u"manufacturer"_s, u"QEMU"_s},
            {u"productName"_s, u"Standard PC (Q35 + ICH9, 2009)"_s},
            {u"uuid"_s, view.machine.hardware().smbiosUuid.toString(QUuid::WithoutBraces)}})}};
}

QList<TalosResource> processors(const ResourceView &view)
{
    const int cores = view.machine.hardware().cores;
    return {{u"hardware"_s,
        u"Processors.hardware.talos.dev"_s,
        u"CPU-0"_s,
        YamlValue::mapping({{u"socket"_s, u"CPU 0"_s},
            {u"manufacturer"_s, u"QEMU"_s},
            {u"coreCount"_s, cores},
            {u"coreEnabled"_s, cores},
            {u"threadCount"_s, cores}})}};
}

/// QEMU tells memory as modules of 16 GiB at most. Source: QEMU hw/smbios/smbios.c.
QList<TalosResource> memoryModules(const ResourceView &view)
{
    constexpr qint64 kLargestModule = 16 * 1024;
    QList<TalosResource> list;
    for (qint64 left = view.machine.hardware().memory.count; left > 0; left -= kLargestModule) {
        list.append({u"hardware"_s,
            u"MemoryModules.hardware.talos.dev"_s,
            u"DIMM-%1"_s.arg(list.size()),
            YamlValue::mapping({{u"sizeMiB"_s, std::min(left, kLargestModule)},
                {u"deviceLocator"_s, u"DIMM %1"_s.arg(list.size())},
                {u"manufacturer"_s, u"QEMU"_s}})});
    }
    return list;
}

/// The spec is a text. Source: Talos v1.14 pkg/machinery/resources/config/machine_config.go.
QList<TalosResource> machineConfigs(const ResourceView &view)
{
    const auto &config = view.machine.disk().config;
    if (!config) {
        return {};
    }
    return {{u"config"_s,
        u"MachineConfigs.config.talos.dev"_s,
        u"v1alpha1"_s,
        QString::fromUtf8(config->text.reveal())}};
}

QList<TalosResource> timeStatuses(const ResourceView &view)
{
    const bool isSynced = view.machine.stage() == TalosMachine::Stage::Running
        && view.machine.session().time.isOn();
    return {{u"runtime"_s,
        u"TimeStatuses.v1alpha1.talos.dev"_s,
        u"node"_s,
        YamlValue::mapping({{u"synced"_s, isSynced},
            {u"epoch"_s, isSynced ? 1 : 0},
            {u"syncDisabled"_s, false}})}};
}

QList<TalosResource> serviceStates(const ResourceView &view)
{
    QList<TalosResource> list;
    for (const ServiceState &service : services(view.machine)) {
        list.append({u"runtime"_s,
            u"Services.v1alpha1.talos.dev"_s,
            service.id,
            YamlValue::mapping({{u"running"_s, service.state == u"Running"},
                {u"healthy"_s, service.isHealthy},
                {u"unknown"_s, service.isHealthUnknown}})});
    }
    return list;
}

QList<TalosResource> extensionStatuses(const ResourceView &view)
{
    const TalosImage &image = view.machine.image();
    QList<TalosResource> list;
    const auto add = [&list](const QString &name, const QString &version) {
        list.append({u"runtime"_s,
            u"ExtensionStatuses.runtime.talos.dev"_s,
            QString::number(list.size()),
            YamlValue::mapping({{u"image"_s, QString::number(list.size()) + u".sqsh"_s},
                {u"metadata"_s,
                    YamlValue::mapping({{u"name"_s, name}, {u"version"_s, version}})}})});
    };
    for (const QString &extension : image.extensions) {
        add(extension.section(u'/', -1), image.version);
    }
    add(u"schematic"_s, image.schematic); // the virtual extension that names the image
    return list;
}

/// The pods as Talos renders them, at once after a change of the config. Source: Talos v1.13.9
/// controllers/k8s/control_plane_static_pod.go.
QList<TalosResource> staticPods(const ResourceView &view)
{
    QList<TalosResource> list;
    const auto &config = view.machine.disk().config;
    if (!config) {
        return list;
    }
    for (const auto &[name, pod] : config->staticPods.asKeyValueRange()) {
        const auto annotations = YamlValue::mapping({{u"talos.dev/config-version"_s, pod.version}});
        const auto metadata = YamlValue::mapping({{u"name"_s, name},
            {u"namespace"_s, u"kube-system"_s},
            {u"annotations"_s, annotations}});
        list.append({u"k8s"_s,
            u"StaticPods.kubernetes.talos.dev"_s,
            name,
            YamlValue::mapping({{u"kind"_s, u"Pod"_s}, {u"metadata"_s, metadata}})});
    }
    return list;
}

/// Only those in trouble are played. The kubelet has Talos's request authorised by an API server,
/// so there is no status before one has answered. Source: recorded from Talos v1.13.9.
QList<TalosResource> staticPodStatuses(const ResourceView &view)
{
    QList<TalosResource> list;
    if (!view.machine.session().hasReachedApi) {
        return list;
    }
    for (const GuestTrouble &trouble : view.machine.staticPodTroubles()) {
        const auto why
            = YamlValue::mapping({{u"reason"_s, trouble.state}, {u"message"_s, trouble.words}});
        const auto container = YamlValue::mapping({{u"name"_s, trouble.part},
            {u"ready"_s, false},
            {u"state"_s, YamlValue::mapping({{u"waiting"_s, why}})}});
        list.append({u"k8s"_s,
            u"StaticPodStatuses.kubernetes.talos.dev"_s,
            u"kube-system/%1-%2"_s.arg(trouble.part, view.machine.hostname()),
            YamlValue::mapping({{u"containerStatuses"_s, YamlValue::sequence({container})}})});
    }
    return list;
}

} // namespace castello::lab
