// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/devices.h"

#include "backends/lab/core/propertystring.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

bool isDeviceKey(const QString &key)
{
    return key.startsWith(u"hostpci") || key.startsWith(u"usb");
}

QString mappingOf(const QString &key, const QString &value)
{
    const QString name
        = isDeviceKey(key) ? PropertyString::parse(value).values.value(u"mapping"_s) : QString();
    return name.isEmpty() ? name : QString((key.startsWith(u"usb") ? u"usb/"_s : u"pci/"_s) + name);
}

static qsizetype usesOnHost(const World &world, const Vm &starting, const QString &mapping)
{
    qsizetype uses = 0;
    for (const auto &[vmid, vm] : world.vms) {
        for (const auto &[key, value] : vm.config.asKeyValueRange()) {
            uses += vm.host == starting.host && (vm.isRunning || vmid == starting.vmid)
                    && mappingOf(key, value) == mapping
                ? 1
                : 0;
        }
    }
    return uses;
}

QString deviceObstacleToStart(const World &world, const Vm &vm)
{
    for (const auto &[key, value] : vm.config.asKeyValueRange()) {
        const QString mapping = mappingOf(key, value);
        if (mapping.isEmpty()) {
            continue;
        }
        const qsizetype devices = world.mappings.value(mapping).count(vm.host);
        if (devices == 0) {
            return u"%1 device mapping not found for '%2'"_s.arg(
                mapping.first(3).toUpper(), mapping.sliced(4));
        }
        if (value.contains(u"pcie=1") && !vm.config.value(u"machine"_s).contains(u"q35")) {
            return u"q35 machine model is not enabled"_s;
        }
        if (key.startsWith(u"hostpci") && usesOnHost(world, vm, mapping) > devices) {
            return u"could not find a free device for '%1'"_s.arg(key);
        }
    }
    return {};
}

QString deviceObstacleToMigration(const World &world, const Vm &vm, const QString &target)
{
    for (const auto &[key, value] : vm.config.asKeyValueRange()) {
        if (!isDeviceKey(key) || value.endsWith(u"spice")) {
            continue;
        }
        const QString mapping = mappingOf(key, value);
        if (mapping.isEmpty()) {
            return u"can't migrate VM which uses local devices: "_s + key;
        }
        if (!world.mappings.value(mapping).contains(target)) {
            return u"can't migrate to '%1': missing mapped devices %2"_s.arg(target, key);
        }
        if (vm.isRunning) {
            return u"can't live migrate running VM which uses following mapped devices: "_s + key;
        }
    }
    return {};
}

} // namespace castello::lab
