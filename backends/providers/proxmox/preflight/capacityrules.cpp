// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "backends/providers/proxmox/preflight/judge.h"
#include "backends/providers/proxmox/preflight/storagecontent.h"
#include "model/base/shellword.h"
#include "model/base/text.h"
#include "model/providers/proxmox/machinedisks.h"

#include <algorithm>

namespace castello::preflighting {

using namespace Qt::StringLiterals;

namespace {

/// What a host's processor must have so that QEMU can offer x86-64-v2-AES, the model that our VMs
/// ask for: Talos does not run on less than x86-64-v2. Source: qemu-server 9.2
/// PVE::QemuServer::CPUConfig, names as in /proc/cpuinfo.
const QStringList kProcessorFlags {
    u"aes"_s, u"cx16"_s, u"lahf_lm"_s, u"popcnt"_s, u"sse4_1"_s, u"sse4_2"_s, u"ssse3"_s};

QString inGibibytes(Mebibytes amount)
{
    return QString::number(double(amount.count) / 1024, 'f', 0) + " GiB"_L1;
}

/// The hosts that told what they have.
QList<ProxmoxHost> measuredHosts(const Judge &judge)
{
    QList<ProxmoxHost> measured;
    std::ranges::copy_if(
        judge.view.hosts, std::back_inserter(measured), [&judge](const ProxmoxHost &host) {
            return host.isOnline && host.cores > 0 && judge.hosts.contains(host.name);
        });
    return measured;
}

/// The storage, when the host has it and it can be used; findings else.
const ProxmoxStorage *findUsable(Judge &judge, const QString &host, const QString &name)
{
    const auto known = judge.view.storages.constFind(host);
    const auto it = std::ranges::find(*known, name, &ProxmoxStorage::name);
    const QString path = u"/storage/"_s + name;
    if (it == known->cend()) {
        QStringList names;
        std::ranges::transform(*known, std::back_inserter(names), &ProxmoxStorage::name);
        names.sort();
        if (judge.may(path, u"Datastore.Audit"_s)
            || judge.may(path, u"Datastore.AllocateSpace"_s)) {
            judge.error(u"storage"_s,
                u".storage"_s,
                Text::tr("the host %1 has no storage %2").arg(host, name),
                Text::tr("available names: %1").arg(names.join(u", "_s)));
        }
        return nullptr;
    }
    if (!it->isEnabled) {
        judge.error(u"storage"_s,
            u".storage"_s,
            Text::tr("the storage %1 is disabled, or restricted to other hosts than %2")
                .arg(name, host),
            Text::tr("enable it for that host under Datacenter, Storage, or use another storage"));
        return nullptr;
    }
    if (!it->isActive) {
        judge.error(u"storage"_s,
            u".storage"_s,
            Text::tr("the storage %1 is not active on %2").arg(name, host),
            Text::tr("run “pvesm status” on that host to see why the storage is not active"));
        return nullptr;
    }
    return &*it;
}

/// A storage that every host shares has to take the disks of all of them.
void requireRoom(Judge &judge, const QString &host, const ProxmoxStorage &storage)
{
    const bool isFirst = judge.hosts.first() == host;
    const Mebibytes needed
        = spaceByStorage(judge.provider, storage.isShared ? judge.machines : judge.machinesOn(host))
              .value(storage.name);
    const Mebibytes left {storage.availableBytes / (1024 * 1024)};
    if (needed <= left || (storage.isShared && !isFirst)) {
        return;
    }
    const QString where = storage.isShared ? storage.name : host;
    if (storage.type == "lvm"_L1) {
        judge.error(u"space"_s,
            u".storage"_s,
            Text::tr("the disks on %1 need %2, but the storage %3 has only %4 free")
                .arg(where, inGibibytes(needed), storage.name, inGibibytes(left)),
            Text::tr("this storage allocates the full size of each disk at once; free some space, "
                     "or use smaller disks"));
        return;
    }
    judge.add(Severity::Warning,
        u"space"_s,
        u".storage"_s,
        Text::tr("the disks on %1 can grow to %2, but the storage %3 has only %4 free")
            .arg(where, inGibibytes(needed), storage.name, inGibibytes(left)),
        Text::tr("on thin-provisioned storage, the disks work until the storage is full; free some "
                 "space, or use smaller disks"));
}

} // namespace

void requireContent(Judge &judge, const ProxmoxStorage &storage, const QString &content)
{
    if (!storage.content.contains(content)) {
        QStringList allowed = contentToAllow(judge.provider, judge.server, storage).split(u',')
            << content;
        allowed.removeDuplicates();
        judge.error(u"storage"_s,
            u".storage"_s,
            Text::tr("the storage %1 does not allow the content type “%2”")
                .arg(storage.name, content),
            Text::tr("allow the content type with “pvesm set %1 --content %2”")
                .arg(shellWord(storage.name), allowed.join(u',')));
    }
}

void judgeProcessors(Judge &judge)
{
    for (const ProxmoxHost &host : measuredHosts(judge)) {
        QStringList tooLarge;
        for (const Machine &machine : judge.machinesOn(host.name)) {
            if (machine.cores > host.cores) {
                tooLarge.append(machine.name);
            }
        }
        if (!tooLarge.isEmpty()) {
            judge.error(u"cores"_s,
                u".hosts."_s + host.name,
                Text::tr(
                    "the host %1 has %n core(s), fewer than requested for %2", nullptr, host.cores)
                    .arg(host.name, tooLarge.join(u", "_s)),
                Text::tr("Proxmox does not start a VM that has more cores than its host; give it "
                         "fewer cores, or place it on another host"));
        }
    }
    for (const auto &[host, flags] : judge.view.processorFlags.asKeyValueRange()) {
        QStringList missing = kProcessorFlags;
        missing.removeIf([&flags](const QString &flag) { return flags.contains(flag); });
        if (!flags.isEmpty() && !missing.isEmpty()) {
            judge.error(u"processor"_s,
                u".hosts."_s + host,
                Text::tr("the processor of %1 lacks %2").arg(host, missing.join(u", "_s)),
                Text::tr("Talos needs x86-64-v2; place the machines on a host with a newer "
                         "processor, or, when this host is a VM itself, give it the CPU type "
                         "“host”"));
        }
    }
}

void judgeMemory(Judge &judge)
{
    for (const ProxmoxHost &host : measuredHosts(judge)) {
        Mebibytes needed;
        for (const Machine &machine : judge.machinesOn(host.name)) {
            needed.count += machine.memory.count;
        }
        const Mebibytes free {host.memory.count - host.usedMemory.count};
        if (needed <= free || needed.count == 0) {
            continue;
        }
        const bool fitsEmpty = needed <= host.memory;
        judge.add(fitsEmpty ? Severity::Warning : Severity::Error,
            u"memory"_s,
            u".hosts."_s + host.name,
            Text::tr("the machines on %1 need %2 of memory; the host has %3, of which %4 are free")
                .arg(host.name, inGibibytes(needed), inGibibytes(host.memory), inGibibytes(free)),
            Text::tr("stop other VMs on that host, give the machines less memory, or place some on "
                     "another host"));
    }
}

void judgeStorages(Judge &judge)
{
    for (const QString &host : judge.view.storages.keys()) {
        const QList<Machine> machines = judge.machinesOn(host);
        for (const QString &storage : machines.isEmpty()
                ? QStringList {judge.provider.diskStorage}
                : spaceByStorage(judge.provider, machines).keys()) {
            if (const auto *disks = findUsable(judge, host, storage)) {
                requireContent(judge, *disks, u"images"_s);
                requireRoom(judge, host, *disks);
            }
        }
        if (!judge.provider.templateVm.isEmpty() || judge.isAboutExistingVms) {
            continue; // no image is needed
        }
        if (const auto *images = findUsable(judge, host, judge.provider.imageStorage)) {
            judgeImages(judge, host, *images);
            if (std::ranges::any_of(machines, &Machine::hasSecureBoot)) {
                requireContent(judge, *images, u"iso"_s);
            }
        }
    }
}

} // namespace castello::preflighting
