// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "model/plan/observed.h"

/// The disks that a machine asks for and those that its VM has. `scsi0` is the system disk; data
/// disks are connected behind it, in the order of their names when the VM is made.

namespace castello {

/// The disks of a VM as it is made.
[[nodiscard]] QMap<QString, Mebibytes> disksOf(const Machine &machine);

/// A disk that a machine asks for, beside the VM's that is meant.
struct DiskMatch
{
    QString volume; ///< key in Machine::dataDisks; empty = the system disk
    QString place; ///< `scsi1`; empty = the VM has no such disk
    Mebibytes found {};
    Mebibytes asked {};
    [[nodiscard]] bool isMissing() const { return place.isEmpty(); }
    [[nodiscard]] bool isTooSmall() const { return !isMissing() && found < asked; }
    [[nodiscard]] bool isTooLarge() const; ///< by more than storages round up
    friend bool operator==(const DiskMatch &, const DiskMatch &) = default;
};

/// Which of the VM's disks is which, the system disk first. Nobody writes down the volume of a data
/// disk: they are told apart by size, and those whose size was changed by their order.
[[nodiscard]] QList<DiskMatch> matchDisks(const Machine &machine, const ObservedVm &vm);

/// The data disks that nobody asks for, by place: made by hand, or of a volume that the castle no
/// longer has.
[[nodiscard]] QStringList surplusDisks(const Machine &machine, const ObservedVm &vm);

/// Whether disks can be added and grown without taking one for another: Talos must find a new one
/// by its size alone, and for those that grow, sizes and order must tell the same.
[[nodiscard]] bool canTellDisks(const Machine &machine, const ObservedVm &vm);

/// The data disks that the VM lacks, by the place that each gets: behind all that there are. Where
/// another drive is, one that is no data disk, the provider's client goes on to the next place.
[[nodiscard]] QMap<QString, Mebibytes> furtherDisks(const Machine &machine, const ObservedVm &vm);

/// The storage of a data disk, or without `volume` of the system disk.
[[nodiscard]] QString storageOf(
    const ProxmoxSettings &provider, const Machine &machine, const QString &volume = {});

/// How much the disks of these machines take on each storage.
[[nodiscard]] QMap<QString, Mebibytes> spaceByStorage(
    const ProxmoxSettings &provider, const QList<Machine> &machines);

/// The storage of each of furtherDisks, by place.
[[nodiscard]] QMap<QString, QString> storagesOfFurtherDisks(
    const ProxmoxSettings &provider, const Machine &machine, const ObservedVm &vm);

} // namespace castello
