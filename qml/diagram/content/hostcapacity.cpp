// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "qml/diagram/content/hostcapacity.h"

#include "model/base/text.h"
#include "model/edit/itempath.h"
#include "model/providers/providerkind.h"

#include <algorithm>

namespace castello {

namespace {

/// Of one resource, in cores or MiB.
struct Shares
{
    qint64 total = 0; ///< 0 = not known
    qint64 used = 0; ///< by all
    qint64 ours = 0; ///< of what is used
    qint64 planned = 0; ///< not there yet
};

struct HostShares
{
    Shares cores;
    Shares memory;
    Shares disk;
};

qint64 diskOf(const Machine &machine)
{
    qint64 size = machine.systemDisk.count;
    for (const Mebibytes &disk : machine.dataDisks) {
        size += disk.count;
    }
    return size;
}

qint64 diskOf(const ObservedVm &vm)
{
    qint64 size = 0;
    for (const Mebibytes &disk : vm.disks) {
        size += disk.count;
    }
    return size;
}

void addMachine(
    HostShares &shares, const Castle &castle, const Machine &machine, const ObservedVm *vm)
{
    const qint64 elsewhere = kindAt(castle, machine.host).spaceElsewhere(castle, machine).count;
    if (vm == nullptr) {
        shares.cores.planned += machine.cores;
        shares.memory.planned += machine.memory.count;
        shares.disk.planned += diskOf(machine) - elsewhere;
        return;
    }
    if (vm->isRunning) {
        shares.cores.ours += vm->cores;
        shares.memory.ours += vm->memory.count;
    }
    shares.disk.ours += elsewhere == 0 ? diskOf(*vm) : diskOf(machine) - elsewhere;
}

HostShares sharesOf(const Castle &castle,
    const LiveState &live,
    const HostRef &host,
    const QList<const Machine *> &machines)
{
    HostShares shares;
    for (const Machine *machine : machines) {
        const ObservedVm *vm = live.vmOf(machine->id);
        addMachine(shares, castle, *machine, vm != nullptr && vm->host == host ? vm : nullptr);
    }
    const auto &world = live.world();
    // Of a host that is away no VM is seen, and all would count twice.
    if (world && world->world.hosts.contains(host)
        && live.troubleOf(hostPath(host)) != ItemState::Failed) {
        const HostCapacity &capacity = world->world.hosts.value(host);
        shares.cores.total = capacity.cores;
        shares.cores.used = capacity.usedCores;
        shares.memory.total = capacity.memory.count;
        shares.memory.used = capacity.usedMemory.count;
        shares.disk.total = capacity.disk.count;
        shares.disk.used = capacity.usedDisk.count;
    }
    return shares;
}

/// “12 GiB” before “24 GiB” → “12”: the unit is told once.
QString withoutUnit(const QString &text, const QString &other)
{
    const QString unit = text.section(u' ', 1);
    return other.endsWith(unit) ? text.section(u' ', 0, 0) : text;
}

template <class ToText>
Capacity capacity(const QString &label, const Shares &shares, ToText toText)
{
    Capacity result;
    result.label = label;
    result.isKnown = shares.total > 0;
    if (!result.isKnown) {
        result.text = toText(shares.ours + shares.planned);
        result.explanation = Text::tr("%1: this castle requests %2. The host's capacity is not "
                                      "known yet; Plan or Refresh reads it.")
                                 .arg(label, result.text);
        return result;
    }
    const qint64 others = std::max<qint64>(0, shares.used - shares.ours);
    const qint64 all = others + shares.ours + shares.planned;
    const double total = double(shares.total);
    result.others = std::min(1.0, double(others) / total);
    result.ours = std::min(1.0 - result.others, double(shares.ours) / total);
    result.planned = std::min(1.0 - result.others - result.ours, double(shares.planned) / total);
    result.percent = qRound(100 * double(all) / total);
    result.isExceeded = all > shares.total;
    result.text = Text::tr("%1 of %2", "capacity of a host: 12 of 24")
                      .arg(withoutUnit(toText(all), toText(shares.total)), toText(shares.total));
    result.explanation
        = Text::tr("%1: %2 in total; %3 used outside this castle, %4 by this castle, %5 planned.")
              .arg(label,
                  toText(shares.total),
                  toText(others),
                  toText(shares.ours),
                  toText(shares.planned));
    return result;
}

/// Whole GiB once there is one: a bar needs no more.
QString roundedSize(qint64 mebibytes)
{
    const qint64 gibibytes = (mebibytes + 512) / 1024;
    return gibibytes > 0 ? Text::tr("%L1 GiB").arg(gibibytes) : Text::tr("%L1 MiB").arg(mebibytes);
}

} // namespace

QList<Capacity> capacityOf(const Castle &castle,
    const LiveState &live,
    const HostRef &host,
    const QList<const Machine *> &machines)
{
    const HostShares shares = sharesOf(castle, live, host, machines);
    const auto number = [](qint64 cores) { return QLocale().toString(cores); };
    return {
        capacity(Text::tr("cores", "capacity of a host"), shares.cores, number),
        capacity(Text::tr("memory", "capacity of a host"), shares.memory, roundedSize),
        capacity(Text::tr("disk", "capacity of a host"), shares.disk, roundedSize),
    };
}

} // namespace castello
