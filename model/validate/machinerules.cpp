// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/base/text.h"
#include "model/edit/alterations.h"
#include "model/generate/storagemachines.h"
#include "model/providers/providerkind.h"
#include "model/validate/quickfixes.h"
#include "model/validate/rules.h"
#include "model/versions/talosrelease.h"
#include "model/yaml/yamlpath.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace castello {

namespace {

using namespace Qt::StringLiterals;

/// Source: Talos v1.13 documentation, system requirements.
constexpr Mebibytes kSmallestSystemDisk = Mebibytes::fromGibibytes(10);
constexpr Mebibytes kSmallestDataDisk = Mebibytes::fromGibibytes(1);
constexpr int kControlPlaneCores = 2;

Mebibytes smallestMemory(MachineRole role)
{
    return Mebibytes::fromGibibytes(role == MachineRole::ControlPlane ? 2 : 1);
}

void checkHost(
    const Castle &castle, const HostRef &host, const QStringList &path, Findings &findings)
{
    if (!castle.providers.contains(host.provider)) {
        findings.error("provider-unknown",
            path,
            Text::tr("There is no provider “%1”; known providers: %2")
                .arg(host.provider, castle.providers.keys().join(u", "_s)));
    }
}

void checkSize(MachineRole role,
    const std::optional<Mebibytes> &memory,
    const std::optional<Mebibytes> &systemDisk,
    const QStringList &path,
    Findings &findings)
{
    if (memory && *memory < smallestMemory(role)) {
        findings.error("memory-small",
            path + QStringList {u"memory"_s},
            Text::tr("%1 of memory is too little for Talos; use at least %2")
                .arg(memory->toString(), smallestMemory(role).toString()),
            {},
            quickfix::write(path + QStringList {u"memory"_s}, smallestMemory(role).toString()));
    }
    if (systemDisk && *systemDisk < kSmallestSystemDisk) {
        findings.error("system-disk-small",
            path + QStringList {u"systemDisk"_s},
            Text::tr("A system disk of %1 is too small for Talos; use at least %2")
                .arg(systemDisk->toString(), kSmallestSystemDisk.toString()),
            {},
            quickfix::write(path + QStringList {u"systemDisk"_s}, kSmallestSystemDisk.toString()));
    }
}

void checkCores(
    MachineRole role, const std::optional<int> &cores, const QStringList &path, Findings &findings)
{
    if (role == MachineRole::ControlPlane && cores && *cores < kControlPlaneCores) {
        findings.warning("cores-few",
            path,
            Text::tr("A control plane should have %n core(s) or more", nullptr, kControlPlaneCores),
            {},
            quickfix::write(path, QString::number(kControlPlaneCores)));
    }
}

} // namespace

void checkControlPlanes(const Castle &castle, Findings &findings)
{
    int count = 0;
    QString last;
    QStringList path {u"groups"_s};
    for (const Group &group : castle.groups) {
        if (group.role == MachineRole::ControlPlane) {
            count += machineCount(group);
            last = group.key;
            path = {u"groups"_s, group.key, u"count"_s};
        }
    }
    if (count < 1) {
        findings.error("control-plane-missing",
            path,
            Text::tr("There is no control plane machine; a cluster needs at least one"),
            {},
            quickfix::addControlPlanes(castle));
    } else if (count % 2 == 0) {
        findings.warning("control-planes-even",
            path,
            Text::tr(
                "%n control planes tolerate no more failures than one fewer; use an odd number",
                nullptr,
                count),
            Text::tr("etcd needs a majority of its members: %1 of %2 must be up.")
                .arg(count / 2 + 1)
                .arg(count),
            quickfix::makeControlPlanesOdd(castle, last));
    }
}

void checkFailureDomains(const Castle &castle, Findings &findings)
{
    QSet<QString> hosts;
    const Group *last = nullptr;
    int count = 0;
    for (const Group &group : castle.groups) {
        for (int ordinal = 1; group.role == MachineRole::ControlPlane && ordinal <= group.count;
            ++ordinal) {
            if (const auto host = hostOf(group, ordinal)) {
                hosts.insert(host->toString());
                last = &group;
                ++count;
            }
        }
    }
    const int choices = last ? int(quickfix::hostsBeside(castle, *last).size()) : 0;
    if (count >= 3 && hosts.size() == 1 && choices > 1) {
        findings.warning("control-planes-on-one-host",
            {u"groups"_s, last->key, u"hosts"_s},
            Text::tr("All control planes are on the host %1; if it fails, so does the cluster")
                .arg(*hosts.cbegin()),
            Text::tr("The castle has %n host(s). If the control planes are spread over several "
                     "hosts, etcd can tolerate the loss of one host.",
                nullptr,
                choices),
            quickfix::spreadGroup(castle, last->key));
    }
}

void checkHosts(const Castle &castle, Findings &findings)
{
    for (const Group &group : castle.groups) {
        const QStringList path {u"groups"_s, group.key, u"hosts"_s};
        if (group.hosts.isEmpty()) {
            findings.error("hosts-missing",
                path,
                Text::tr("The group “%1” has no host; add one, for example [home/%2]")
                    .arg(group.key, kindsOf(castle).first()->usualHost),
                {},
                quickfix::placeGroup(castle, group.key));
        }
        for (qsizetype i = 0; i < group.hosts.size(); ++i) {
            checkHost(castle, group.hosts.at(i), path + QStringList {QString::number(i)}, findings);
        }
        for (const auto &[ordinal, difference] : group.overrides.asKeyValueRange()) {
            if (difference.host) {
                checkHost(castle,
                    *difference.host,
                    {u"groups"_s,
                        group.key,
                        u"machines"_s,
                        machineKey(group.key, ordinal),
                        u"host"_s},
                    findings);
            }
        }
    }
}

void checkSizes(const Castle &castle, Findings &findings)
{
    for (const Group &group : castle.groups) {
        const QStringList path {u"groups"_s, group.key};
        checkSize(group.role, group.memory, group.systemDisk, path, findings);
        checkCores(group.role, group.cores, path + QStringList {u"cores"_s}, findings);
        for (const auto &[ordinal, difference] : group.overrides.asKeyValueRange()) {
            const QStringList machine
                = path + QStringList {u"machines"_s, machineKey(group.key, ordinal)};
            checkSize(group.role, difference.memory, difference.systemDisk, machine, findings);
            checkCores(group.role, difference.cores, machine + QStringList {u"cores"_s}, findings);
        }
    }
}

void checkDataDisks(const Castle &castle, Findings &findings)
{
    // Talos labels the partition `u-NAME`; a GPT label has 36 characters.
    // Source: Talos JSON schema v1.10 to v1.14, UserVolumeConfig.name.
    static const QRegularExpression form(uR"(\A[a-zA-Z0-9-]{1,34}\z)"_s);
    for (const Group &group : castle.groups) {
        for (const auto &[name, size] : group.dataDisks.asKeyValueRange()) {
            const QStringList path {u"groups"_s, group.key, u"dataDisks"_s, name};
            if (castle.components.longhorn && name == u"longhorn"
                && group.diskOptions.value(name).format == DiskFormat::None) {
                findings.error("data-disk-format",
                    path,
                    Text::tr("Longhorn needs a file system on this disk; remove “format: none”, or "
                             "give the raw disk another name"));
            }
            if (!form.match(name).hasMatch()) {
                findings.error("data-disk-name",
                    path,
                    Text::tr("“%1” cannot be the name of a data disk; write up to 34 letters, "
                             "digits and dashes")
                        .arg(name));
            }
            if (size < kSmallestDataDisk) {
                findings.error("data-disk-small",
                    path,
                    Text::tr("A data disk of %1 is too small; use at least %2")
                        .arg(size.toString(), kSmallestDataDisk.toString()),
                    {},
                    quickfix::write(path, kSmallestDataDisk.toString()));
            }
        }
    }
}

// Source: Talos pkg/machinery/config/types/block, EncryptionKeyKMS; v1.9 has nothing that encrypts
// the disks of its machine section.
void checkDiskEncryption(const Castle &castle, Findings &findings)
{
    static const QRegularExpression server(uR"(\A(?:https|grpc)://[^/\s]+\z)"_s);
    const QString &source = castle.cluster.diskEncryption;
    const QStringList path {u"cluster"_s, u"diskEncryption"_s};
    if (source.isEmpty()) {
        return;
    }
    for (const Group &group : castle.groups) {
        if (source == kKeyOfTpm && !group.hasSecureBoot) {
            findings.error("disk-encryption",
                path,
                Text::tr("The machines of “%1” have no TPM; set secureBoot: true for the group")
                    .arg(group.key),
                {},
                DocumentChange {Text::tr("Turn on Secure Boot for %1").arg(group.key),
                    {{joinYamlPath({u"groups"_s, group.key, u"secureBoot"_s}), u"true"_s}}});
        }
    }
    if (source != kKeyOfMachine && source != kKeyOfTpm && !server.match(source).hasMatch()) {
        findings.error("disk-encryption",
            path,
            Text::tr("“%1” is not a valid source of disk encryption keys").arg(source),
            Text::tr("Use %1, so that each machine derives the key from its own UUID, or the URL "
                     "of a key server, such as %2.")
                .arg(kKeyOfMachine, u"https://kms.lan:4050"_s));
    }
    const bool hasDataDisks = std::ranges::any_of(
        castle.groups, [](const Group &group) { return !group.dataDisks.isEmpty(); });
    if (hasDataDisks && minorVersion(castle.versions.contract) == kOldestTalosMinor) {
        findings.error("disk-encryption",
            path,
            Text::tr("Data disks are not encrypted with the Talos config format v1.9; raise "
                     "versions.contract, or turn off disk encryption"));
    }
}

void checkOverrides(const Castle &castle, Findings &findings)
{
    for (const Group &group : castle.groups) {
        for (const auto &[ordinal, difference] : group.overrides.asKeyValueRange()) {
            if (ordinal > group.count) {
                findings.warning("override-unused",
                    {u"groups"_s, group.key, u"machines"_s, machineKey(group.key, ordinal)},
                    Text::tr("There is no machine %1: the group “%2” has %n machine(s)",
                        nullptr,
                        group.count)
                        .arg(machineKey(group.key, ordinal), group.key),
                    {},
                    quickfix::remove(
                        {u"groups"_s, group.key, u"machines"_s, machineKey(group.key, ordinal)},
                        Text::tr("Remove %1").arg(machineKey(group.key, ordinal))));
            }
        }
    }
}

void checkLonghorn(const Castle &castle, Findings &findings)
{
    if (!castle.components.longhorn) {
        return;
    }
    const int machines = longhornMachineCount(castle);
    const QStringList path {u"components"_s, u"longhorn"_s};
    // Flux, flannel and CoreDNS request 900m, and the instance manager 12 % of the machine.
    if (const QList<Machine> storing = storageMachines(castle);
        storing.size() == 1 && storing.first().cores == 1 && castle.gitops.workloads) {
        findings.warning("longhorn-cores",
            path,
            Text::tr("One core is too little for Longhorn and Flux on %1; give it two cores")
                .arg(storing.first().name));
    }
    if (machines == 0) {
        findings.error("longhorn-disk-missing",
            path,
            Text::tr("No machine has a data disk for Longhorn; write dataDisks: {longhorn: 100GiB} "
                     "in a group"),
            {},
            quickfix::addLonghornDisks(castle));
    } else if (castle.components.longhorn->replicas > machines) {
        findings.warning("longhorn-replicas",
            path + QStringList {u"replicas"_s},
            Text::tr("Only %n machine(s) have a data disk for Longhorn, so volumes stay degraded",
                nullptr,
                machines),
            {},
            quickfix::write(path + QStringList {u"replicas"_s}, QString::number(machines)));
    }
}

} // namespace castello
