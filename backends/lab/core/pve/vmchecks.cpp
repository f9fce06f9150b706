// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/core/pve/vmchecks.h"

#include "backends/lab/core/devices.h"
#include "backends/lab/core/operations/vmconfig.h"
#include "backends/lab/core/pve/configkeys.h"

#include <QRegularExpression>

namespace castello::lab {

using namespace Qt::StringLiterals;

/// Rights that depend on a value which the VM has not yet.
/// Source: pve-guest-common assert_tag_permissions, qemu-server 8.3 and 9.2 check_cpu_model_access.
static std::optional<ApiResponse> refuseValue(
    const ApiCall &call, int vmid, const QString &key, const QString &value)
{
    World &world = *call.world;
    const Vm *vm = world.findVm(call.host(), vmid);
    const QString before = vm ? vm->config.value(key) : QString();
    if (key == u"tags" && !call.may(u"/"_s, u"Sys.Modify"_s)) {
        for (const QString &tag : value.split(u';', Qt::SkipEmptyParts)) {
            const bool isBarred = (world.allowedTags && !world.allowedTags->contains(tag))
                || world.registeredTags.contains(tag);
            if (isBarred && !before.split(u';').contains(tag)) {
                return refusal(u"/"_s, u"Sys.Modify for modifying tag '%1'"_s.arg(tag));
            }
        }
    }
    // Source: qemu-server 9.2 check_hostpci_perm and check_usb_perm.
    if (isDeviceKey(key) && !value.isEmpty() && !value.endsWith(u"spice") && !call.who.isRoot()) {
        const QString mapping = mappingOf(key, value);
        if (mapping.isEmpty()) {
            return errorResponse(500,
                u"only root can set '%1' config for %2 devices"_s.arg(
                    key, key.startsWith(u"usb") ? u"real"_s : u"non-mapped"_s));
        }
        if (!call.may(u"/mapping/"_s + mapping, u"Mapping.Use"_s)) {
            return refusal(u"/mapping/"_s + mapping, u"Mapping.Use"_s);
        }
    }
    const QString model = value.section(u',', 0, 0);
    if (key == u"cpu" && model.startsWith(u"custom-") && model != before.section(u',', 0, 0)) {
        const auto [path, privilege] = world.release.isAtLeast(9, 2)
            ? std::pair(u"/mapping/cpu/"_s + model.section(u'-', 1), u"Mapping.Use"_s)
            : std::pair(u"/nodes"_s, u"Sys.Audit"_s);
        if (!call.may(path, privilege)) {
            return refusal(path, privilege);
        }
    }
    return std::nullopt;
}

Vm *vmOf(ApiCall &call)
{
    Vm *vm = call.world->findVm(call.host(), call.vmid());
    if (vm == nullptr) {
        call.respond(errorResponse(500, noConfigText(call.host(), call.vmid())));
    }
    return vm;
}

bool mayAllocate(const ApiCall &call, int vmid, const QString &pool)
{
    return call.may(u"/vms/%1"_s.arg(vmid), u"VM.Allocate"_s)
        || (!pool.isEmpty() && call.may(u"/pool/"_s + pool, u"VM.Allocate"_s));
}

Vm::Config configOf(const ApiCall &call)
{
    Vm::Config config;
    for (const auto &[key, value] : call.parameters.asKeyValueRange()) {
        if (configRules().contains(key)) {
            config[key] = value;
        }
    }
    return config;
}

std::optional<ApiResponse> refuseConfig(
    const ApiCall &call, int vmid, const QString &pool, const Vm::Config &config)
{
    const QString path = u"/vms/%1"_s.arg(vmid);
    for (const auto &[key, value] : config.asKeyValueRange()) {
        const QString privilege = privilegeOf(key, value);
        if (privilege.isEmpty() && !call.who.isRoot()) {
            return errorResponse(500, u"only root can set '%1' config"_s.arg(key));
        }
        if (key == u"hookscript" && !value.isEmpty()
            && call.world->findVolume(call.host(), value) == nullptr) {
            return verificationResponse({{key, u"script '%1' does not exist\n"_s.arg(value)}});
        }
        const bool isDevice = key.startsWith(u"serial"_s) && value != u"socket";
        if (isDevice && !call.who.isRoot()) {
            return errorResponse(
                500, u"only root can modify '%1' config for real devices"_s.arg(key));
        }
        // Tags of a VM that is being made are looked at by its worker, without the pool.
        const bool isLater = !pool.isEmpty() && key == u"tags";
        const bool mayByPool = !pool.isEmpty() && call.may(u"/pool/"_s + pool, privilege);
        if (!isLater && !mayByPool && !call.may(path, privilege)) {
            return refusal(path, privilege);
        }
        if (auto refused = refuseValue(call, vmid, key, value)) {
            return refused;
        }
        const QString bridge = PropertyString::parse(value).values.value(u"bridge"_s);
        const QString zone = call.world->networkPath(bridge);
        if (isNetworkKey(key) && !bridge.isEmpty() && !call.may(zone, u"SDN.Use"_s)) {
            return refusal(zone, u"SDN.Use"_s);
        }
    }
    return std::nullopt;
}

std::optional<ApiResponse> refuseDrives(const ApiCall &call, const Vm::Config &config)
{
    static const QRegularExpression known(
        u"^(\\d+(\\.\\d+)?|cloudinit|.*/.*|(vm|base)-\\d+-.*)$"_s);
    for (const auto &[key, value] : config.asKeyValueRange()) {
        const PropertyString drive = PropertyString::parse(value);
        const VolumeId id = VolumeId::parse(drive.head);
        if (!isDriveKey(key) || drive.head == u"none") {
            continue;
        }
        const QString from = drive.values.value(u"import-from"_s);
        if ((drive.head.startsWith(u'/') || from.startsWith(u'/')) && !call.who.isRoot()) {
            return errorResponse(500,
                u"Only root can pass arbitrary filesystem paths. at /usr/share/perl5/PVE/Storage.pm line 651."_s);
        }
        for (const QString &name : {id.storage, VolumeId::parse(from).storage}) {
            if (!name.isEmpty() && call.world->findStorage(call.host(), name) == nullptr) {
                return errorResponse(500, u"storage '%1' does not exist"_s.arg(name));
            }
        }
        const Storage *storage = call.world->findStorage(call.host(), id.storage);
        if (storage == nullptr || !known.match(id.volume).hasMatch()) {
            return errorResponse(
                500, u"unable to parse directory volume name '%1'"_s.arg(id.volume));
        }
        const bool isNew = !id.volume.contains(u'/') && !id.volume.contains(u'-');
        const QString path = u"/storage/"_s + id.storage;
        if (isNew && !call.may(path, u"Datastore.AllocateSpace"_s)) {
            return refusal(path, u"Datastore.AllocateSpace"_s);
        }
        if (isNew && !storage->accepts(u"images"_s)) {
            return errorResponse(
                500, u"storage '%1' does not support content-type 'images'"_s.arg(id.storage));
        }
        if (!isNew && call.world->findVolume(call.host(), drive.head) == nullptr) {
            return errorResponse(500, u"volume '%1' does not exist"_s.arg(drive.head));
        }
        const QString source = u"/storage/"_s + VolumeId::parse(from).storage;
        if (!from.isEmpty() && !call.may(source, u"Datastore.Audit"_s)
            && !call.may(source, u"Datastore.AllocateSpace"_s)) {
            return refusal(source, u"Datastore.Audit|Datastore.AllocateSpace"_s);
        }
    }
    return std::nullopt;
}

} // namespace castello::lab
