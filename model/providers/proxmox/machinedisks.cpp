// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/providers/proxmox/machinedisks.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

const QString kSystemDisk = u"scsi0"_s;

/// Storages round sizes up, by less than this.
constexpr Mebibytes kTolerance {1024};

bool isAlike(Mebibytes a, Mebibytes b)
{
    return std::abs(a.count - b.count) < kTolerance.count;
}

/// By more than storages round up.
bool isLarger(Mebibytes found, Mebibytes asked)
{
    return found > asked && !isAlike(found, asked);
}

int numberOf(const QString &place)
{
    return QStringView(place).mid(4).toInt(); // behind `scsi`
}

/// The places of the VM's data disks, `scsi2` before `scsi10`.
QStringList dataPlaces(const ObservedVm &vm)
{
    QStringList places = vm.disks.keys();
    places.removeIf(
        [](const QString &place) { return place == kSystemDisk || !place.startsWith("scsi"_L1); });
    std::ranges::sort(places, {}, numberOf);
    return places;
}

/// In a VM that was made by hand, all disks look like that.
bool wasAddedByHand(const ObservedVm &vm, const QString &place)
{
    return vm.proxmox.handMadeDisks.contains(place)
        && !vm.proxmox.handMadeDisks.contains(kSystemDisk);
}

using Places = QMap<QString, QString>; ///< volume → `scsi1`

/// Gives volumes the disks of their size, in order, and takes both off the lists.
Places takeAlike(
    const Machine &machine, const ObservedVm &vm, QStringList &volumes, QStringList &places)
{
    Places matched;
    for (const QString &volume : QStringList(volumes)) {
        const auto place = std::ranges::find_if(places, [&](const QString &candidate) {
            return isAlike(vm.disks.value(candidate), machine.dataDisks.value(volume));
        });
        if (place != places.end()) {
            matched.insert(volume, *place);
            places.erase(place);
            volumes.removeOne(volume);
        }
    }
    return matched;
}

Places matchDataDisks(const Machine &machine, const ObservedVm &vm)
{
    QStringList places = dataPlaces(vm);
    QStringList volumes = machine.dataDisks.keys();
    Places matched = takeAlike(machine, vm, volumes, places);
    places.removeIf([&vm](const QString &it) { return wasAddedByHand(vm, it); });
    if (places.size() < volumes.size()) {
        return matched; // one is missing, and another may have to grow: nobody knows which
    }
    // The others' sizes were changed: they come in the order in which they were made.
    for (const QString &volume : std::as_const(volumes)) {
        matched.insert(volume, places.takeFirst());
    }
    return matched;
}

/// Whether the disks, each grown since, may as well be in the order of their volumes' names, and
/// that is another answer than the one by their sizes.
bool couldBeInOrder(const ObservedVm &vm, const QList<DiskMatch> &disks)
{
    const QStringList places = dataPlaces(vm);
    if (places.size() != disks.size()) {
        return false;
    }
    bool isOther = false;
    for (qsizetype i = 0; i < disks.size(); ++i) {
        if (isLarger(vm.disks.value(places.at(i)), disks.at(i).asked)) {
            return false; // disks never shrink
        }
        isOther = isOther || places.at(i) != disks.at(i).place;
    }
    return isOther;
}

} // namespace

bool DiskMatch::isTooLarge() const
{
    return isLarger(found, asked);
}

QMap<QString, Mebibytes> disksOf(const Machine &machine)
{
    QMap<QString, Mebibytes> disks {{kSystemDisk, machine.systemDisk}};
    int number = 0;
    for (const Mebibytes &size : machine.dataDisks) {
        disks.insert(u"scsi%1"_s.arg(++number), size);
    }
    return disks;
}

QList<DiskMatch> matchDisks(const Machine &machine, const ObservedVm &vm)
{
    const bool hasSystemDisk = vm.disks.contains(kSystemDisk);
    QList<DiskMatch> matches {{{},
        hasSystemDisk ? kSystemDisk : QString(),
        vm.disks.value(kSystemDisk),
        machine.systemDisk}};
    const Places places = matchDataDisks(machine, vm);
    for (const auto &[volume, asked] : machine.dataDisks.asKeyValueRange()) {
        const QString place = places.value(volume);
        matches.append({volume, place, vm.disks.value(place), asked});
    }
    return matches;
}

QStringList surplusDisks(const Machine &machine, const ObservedVm &vm)
{
    const QStringList used = matchDataDisks(machine, vm).values();
    QStringList places = dataPlaces(vm);
    places.removeIf([&used](const QString &place) { return used.contains(place); });
    return places;
}

bool canTellDisks(const Machine &machine, const ObservedVm &vm)
{
    const QList<DiskMatch> disks = matchDisks(machine, vm).sliced(1);
    const bool hasSurplus = std::ranges::any_of(
        surplusDisks(machine, vm), [&vm](const QString &it) { return !wasAddedByHand(vm, it); });
    const auto isClear = [&](const DiskMatch &disk) {
        const auto alike = std::ranges::count_if(
            machine.dataDisks, [&disk](Mebibytes other) { return isAlike(disk.asked, other); });
        return !disk.isMissing() || (alike == 1 && !hasSurplus);
    };
    const bool grows = std::ranges::any_of(disks, &DiskMatch::isTooSmall);
    return std::ranges::all_of(disks, isClear) && !(grows && couldBeInOrder(vm, disks));
}

/// The volumes that the VM lacks, by place.
static QMap<QString, QString> furtherVolumes(const Machine &machine, const ObservedVm &vm)
{
    const QStringList places = dataPlaces(vm);
    int number = places.isEmpty() ? 0 : numberOf(places.last());
    QMap<QString, QString> further;
    for (const DiskMatch &disk : matchDisks(machine, vm)) {
        if (disk.isMissing() && !disk.volume.isEmpty()) {
            further.insert(u"scsi%1"_s.arg(++number), disk.volume);
        }
    }
    return further;
}

QMap<QString, Mebibytes> furtherDisks(const Machine &machine, const ObservedVm &vm)
{
    QMap<QString, Mebibytes> sizes;
    for (const auto &[place, volume] : furtherVolumes(machine, vm).asKeyValueRange()) {
        sizes.insert(place, machine.dataDisks.value(volume));
    }
    return sizes;
}

QString storageOf(const ProxmoxSettings &provider, const Machine &machine, const QString &volume)
{
    if (QString own = machine.diskOptions.value(volume).storage; !own.isEmpty()) {
        return own;
    }
    return machine.proxmox.storage.isEmpty() ? provider.diskStorage : machine.proxmox.storage;
}

QMap<QString, Mebibytes> spaceByStorage(
    const ProxmoxSettings &provider, const QList<Machine> &machines)
{
    QMap<QString, Mebibytes> space;
    for (const Machine &machine : machines) {
        space[storageOf(provider, machine)].count += machine.systemDisk.count;
        for (const auto &[volume, size] : machine.dataDisks.asKeyValueRange()) {
            space[storageOf(provider, machine, volume)].count += size.count;
        }
    }
    return space;
}

QMap<QString, QString> storagesOfFurtherDisks(
    const ProxmoxSettings &provider, const Machine &machine, const ObservedVm &vm)
{
    QMap<QString, QString> storages;
    for (const auto &[place, volume] : furtherVolumes(machine, vm).asKeyValueRange()) {
        storages.insert(place, storageOf(provider, machine, volume));
    }
    return storages;
}

} // namespace castello
