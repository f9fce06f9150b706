// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/assembly/assembling.h"

#include "model/castle/machine.h"
#include "model/import/assembly/assembly.h"

#include <QRegularExpression>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

template <class T>
void keepWithin(T &value,
    T least,
    T most,
    const FoundMachine &machine,
    const QString &what,
    ImportReport &report)
{
    if (value != 0 && (value < least || value > most)) {
        report.add({ImportNote::Kind::LeftOut,
            machine.place,
            what,
            ImportText::tr("the value must be between %1 and %2").arg(least).arg(most),
            QString::number(value)});
        value = 0;
    }
}

void correctNumbers(FoundMachine &machine, ImportReport &report)
{
    static const QRegularExpression hostName(uR"(\A[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?\z)"_s);
    constexpr qint64 kLargest = qint64(1) << 28;
    keepWithin(machine.cores, 1, 512, machine, u"cores"_s, report);
    keepWithin(machine.vmid, 100, 999'999'000, machine, u"vmid"_s, report);
    keepWithin(machine.vlan, 1, 4094, machine, u"vlan"_s, report);
    keepWithin(machine.mtu, 1280, 65520, machine, u"mtu"_s, report);
    keepWithin(machine.memory.count, qint64(1), kLargest, machine, u"memory (MiB)"_s, report);
    keepWithin(
        machine.systemDisk.count, qint64(1), kLargest, machine, u"systemDisk (MiB)"_s, report);
    for (Mebibytes &size : machine.dataDisks) {
        keepWithin(size.count, qint64(1), kLargest, machine, u"dataDisks (MiB)"_s, report);
    }
    machine.dataDisks.removeAll(Mebibytes());
    if (!machine.host.isEmpty() && !hostName.match(machine.host).hasMatch()) {
        report.add({ImportNote::Kind::LeftOut,
            machine.place,
            u"host"_s,
            ImportText::tr("not a valid host name"),
            machine.host});
        machine.host.clear();
    }
}

/// Where nothing tells a role, the first machines are control planes.
void guessRoles(QList<FoundMachine> &machines)
{
    if (std::ranges::none_of(
            machines, [](const FoundMachine &it) { return it.role || it.likelyRole; })) {
        for (qsizetype i = 0; i < (machines.size() < 3 ? 1 : 3); ++i) {
            machines[i].likelyRole = MachineRole::ControlPlane;
        }
    }
}

QString describe(const FoundMachine &machine)
{
    QStringList parts {machine.name,
        machine.address ? machine.address->toString() : QString(),
        machine.host,
        machine.vmid > 0 ? u"VM %1"_s.arg(machine.vmid) : QString(),
        machine.cores > 0 ? ImportText::tr("%n core(s)", nullptr, machine.cores) : QString(),
        machine.memory.count > 0 ? machine.memory.toString() : QString()};
    QStringList disks;
    for (const Mebibytes size : QList {machine.systemDisk} + machine.dataDisks) {
        disks += size.count > 0 ? QStringList {size.toString()} : QStringList();
    }
    parts.append(disks.isEmpty() ? QString() : ImportText::tr("disks %1").arg(disks.join(u'+')));
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

/// As far as the files tell of it: what they do not has a row of its own.
FoundMachine asInCastle(const Machine &machine, const FoundMachine &found)
{
    FoundMachine made;
    made.name = machine.name;
    made.address = machine.address();
    made.host = found.host.isEmpty() ? QString() : machine.host.host;
    made.vmid = found.vmid > 0 ? machine.preferredId.toInt() : 0;
    made.cores = found.cores > 0 ? machine.cores : 0;
    made.memory = found.memory.count > 0 ? machine.memory : Mebibytes();
    if (found.systemDisk.count > 0) {
        made.systemDisk = machine.systemDisk;
        made.dataDisks = machine.dataDisks.values();
    }
    return made;
}

void recordMachines(Assembly &assembly)
{
    ImportReport &report = assembly.found.report;
    for (const Machine &machine : machinesOf(assembly.castle)) {
        const qsizetype index = assembly.places.value(machine.groupKey).value(machine.ordinal);
        const FoundMachine &found = assembly.found.machines().at(index);
        const QString key = machineKey(machine.groupKey, machine.ordinal);
        report.add({ImportNote::Kind::Read,
            found.place,
            key,
            {},
            describe(found),
            describe(asInCastle(machine, found))});
        if (!found.role) {
            report.add({ImportNote::Kind::Assumed,
                {},
                machine.groupKey + u".role"_s,
                found.likelyRole
                    ? ImportText::tr("no file specifies the machine's role (control plane or "
                                     "worker); it was guessed from the names")
                    : ImportText::tr("no file or name indicates the machine's role (control plane "
                                     "or worker); check that the assumed role is correct"),
                {},
                machine.role == MachineRole::ControlPlane ? u"controlplane"_s : u"worker"_s});
        }
        if (found.isAddressLent) {
            report.add({ImportNote::Kind::Assumed,
                {},
                machine.groupKey + u".addresses"_s,
                ImportText::tr("these addresses came from DHCP and are now static; make sure that "
                               "the DHCP server does not assign them to other devices")});
        }
    }
}

} // namespace

QString dnsLabelOf(const QString &name)
{
    static const QRegularExpression accents(uR"(\p{M})"_s);
    static const QRegularExpression others(uR"([^a-z0-9]+)"_s);
    static const QRegularExpression edges(uR"(\A-+|-+\z)"_s);
    return name.normalized(QString::NormalizationForm_KD)
        .remove(accents)
        .toLower()
        .replace(others, u"-"_s)
        .left(63)
        .remove(edges);
}

void Assembly::record(
    Fact fact, const QString &subject, const QString &after, const QString &whyAssumed)
{
    const Told told = found.told(fact);
    if (!told.text.isEmpty()) {
        found.report.add({ImportNote::Kind::Read,
            told.place,
            subject,
            told.wasEncrypted
                ? ImportText::tr(
                      "this value was encrypted, and is now in plaintext in the castle file")
                : QString(),
            told.text,
            after});
    } else if (!whyAssumed.isEmpty()) {
        assume(subject, after, whyAssumed);
    }
}

void Assembly::assume(const QString &subject, const QString &after, const QString &reason)
{
    found.report.add({ImportNote::Kind::Assumed, {}, subject, reason, {}, after});
}

void Assembly::replace(
    Fact fact, const QString &subject, const QString &after, const QString &reason)
{
    const Told told = found.told(fact);
    found.report.add({ImportNote::Kind::LeftOut,
        told.place,
        subject,
        reason,
        told.wasEncrypted ? QString() : told.text,
        after});
}

Castle assembleCastle(FoundCluster &found, const QStringList &addedCertificateNames)
{
    Assembly assembly {found, found.machines(), addedCertificateNames};
    for (FoundMachine &machine : assembly.machines) {
        correctNumbers(machine, found.report);
        machine.image = machine.image.value_or(found.image);
        if (!found.told(Fact::Longhorn).text.isEmpty()) {
            machine.image->extensions.removeAll(u"siderolabs/util-linux-tools"_s);
        }
    }
    guessRoles(assembly.machines);
    settleSettings(assembly);
    settleNetworks(assembly);
    settleProvider(assembly);
    settleGroups(assembly);
    settleEndpoint(assembly);
    settleOtherNetworks(assembly);
    settleHardware(assembly);
    settleLonghorn(assembly);
    settlePatches(assembly);
    recordMachines(assembly);
    return assembly.castle;
}

} // namespace castello
