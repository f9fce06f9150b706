// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/lab/guests/upgradecalls.h"

#include "backends/lab/guests/guestpark.h"
#include "model/versions/talosrelease.h"

namespace castello::lab {

using namespace Qt::StringLiterals;

namespace {

CallResult<void> requireService(const TalosMachine &machine, const QString &service)
{
    if (minorVersion(machine.image().version) < 13) {
        return std::unexpected(
            CallError {CallCode::Unimplemented, u"unknown service machine."_s + service});
    }
    return {};
}

InstallerRun writeOtherSlot(GuestPark &park, TalosMachine &machine, const TalosImage &image)
{
    const QString host = machine.image().version;
    if (minorVersion(host).value_or(0) + 2 < minorVersion(image.version)) {
        return {1,
            u"host version %1 is too old to upgrade to Talos %2"_s.arg(
                host.mid(1), image.version.mid(1))};
    }
    const bool isSecond = std::exchange(machine.session().hasInstalled, true);
    park.lostSlots += isSecond ? 1 : 0;
    machine.disk().fallback = isSecond ? machine.disk().upgraded : machine.image();
    machine.disk().upgraded = image;
    return {0, u"installation of %1 complete"_s.arg(image.version)};
}

} // namespace

CallResult<void> pullImage(GuestPark &park, TalosMachine &machine, const QString &image)
{
    const bool isUnknown
        = (image.contains(u"-installer/") || image.contains(u"-installer-secureboot/"))
        && !park.installedBy(image);
    const QString trouble
        = isUnknown ? image + u": not found"_s : pullTrouble(park, machine, image);
    if (!trouble.isEmpty() && !machine.session().pulled.contains(image)) {
        return std::unexpected(
            CallError {trouble.endsWith(u"not found") ? CallCode::NotFound : CallCode::Unknown,
                u"error pulling image: "_s + trouble});
    }
    machine.session().pulled.append(image);
    return {};
}

CallResult<QString> pullByImageService(GuestPark &park, TalosMachine &machine, const QString &image)
{
    return requireService(machine, u"ImageService"_s)
        .and_then([&] { return pullImage(park, machine, image); })
        .transform([&] {
            return machine.session().pulled.emplace_back(image + u"@sha256:"_s + QString(64, u'5'));
        });
}

CallResult<InstallerRun> install(GuestPark &park, TalosMachine &machine, const QString &name)
{
    if (auto there = requireService(machine, u"LifecycleService"_s); !there) {
        return std::unexpected(there.error());
    }
    const auto image = park.installedBy(name);
    if (!image || !name.contains(u'@') || !machine.session().pulled.contains(name)) {
        return std::unexpected(CallError {CallCode::Internal,
            u"installer image \"%1\" not found in containerd store"_s.arg(name)});
    }
    if (park.mishaps.hits(Mishap::FullDisk, machine.hostname())) {
        return InstallerRun {1, u"failed to install bootloader: no space left on device"_s};
    }
    return writeOtherSlot(park, machine, *image);
}

CallResult<void> installAndReboot(GuestPark &park, TalosMachine &machine, const QString &image)
{
    if (auto pulled = pullImage(park, machine, image); !pulled) {
        return pulled;
    }
    const auto installed = park.installedBy(image);
    const TalosCluster *cluster = machine.disk().cluster;
    if (!installed || (cluster != nullptr && cluster->etcd.members().size() == 2)) {
        return std::unexpected(CallError {CallCode::Unknown,
            installed
                ? u"error validating etcd for upgrade: etcd member count(2) is insufficient to maintain quorum if upgrade commences"_s
                : u"error validating installer image \"%1\""_s.arg(image)});
    }
    writeOtherSlot(park, machine, *installed); // nobody hears how it ends
    reboot(machine);
    return {};
}

void reboot(TalosMachine &machine)
{
    machine.session().resetOrder
        = {.reboots = true, .wipesEverything = false, .wipesState = false, .wipesEphemeral = false};
}

CallResult<void> requireRunnableKubernetes(const TalosMachine &machine, const MachineConfig &config)
{
    const int talos = minorVersion(machine.image().version).value_or(0);
    for (const QString &image : QStringList {config.kubernetesVersion} + config.images.values()) {
        const QString version = image.section(u':', -1);
        const int ahead
            = minorVersion(version).value_or(talos + 20) - talos; // 1.11 runs 1.29 to 1.34
        if (talos >= 11 && (ahead < 18 || ahead > 23)) {
            return std::unexpected(CallError {CallCode::InvalidArgument,
                u"version of Kubernetes %1 is too %2 to be used with Talos %3"_s.arg(version.mid(1),
                    ahead < 18 ? u"old"_s : u"new"_s,
                    machine.image().version.mid(1))});
        }
    }
    return {};
}

} // namespace castello::lab
