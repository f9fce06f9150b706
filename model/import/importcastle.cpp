// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
#include "model/import/importcastle.h"

#include "model/edit/newcastle.h"
#include "model/import/assembling.h"
#include "model/import/machineconfigs.h"
#include "model/import/talhelper.h"
#include "model/import/terraform.h"
#include "model/providers/proxmox/proxmoxkind.h"
#include "model/yaml/yamlreader.h"

#include <algorithm>

namespace castello {

using namespace Qt::StringLiterals;

namespace {

enum class FileKind { Talosconfig, Talhelper, MachineConfig, Secrets, Other };

struct YamlFile
{
    QString name;
    QList<YamlValue> documents;
    FileKind kind = FileKind::Other;
};

FileKind kindOf(const QList<YamlValue> &documents)
{
    const YamlValue first = documents.value(0);
    return isTalosconfig(first)                             ? FileKind::Talosconfig
        : isTalhelperConfig(first)                          ? FileKind::Talhelper
        : first.find(u"certs") && first.find(u"trustdinfo") ? FileKind::Secrets
        : isMachineConfig(documents)                        ? FileKind::MachineConfig
                                                            : FileKind::Other;
}

bool isTerraform(const ForeignFile &file)
{
    return file.name.endsWith(".tf"_L1) || file.name.endsWith(".tfvars"_L1);
}

void readYamlFile(const YamlFile &file, const QList<ForeignFile> &all, FoundCluster &found)
{
    switch (file.kind) {
    case FileKind::Talosconfig:
        readTalosconfig(file.documents.first(), file.name, found);
        break;
    case FileKind::Talhelper:
        readTalhelperConfig(file.documents.first(), file.name, all, found);
        break;
    case FileKind::MachineConfig:
        readMachineConfig(file.documents, file.name, found);
        break;
    case FileKind::Secrets:
        found.leftBehind.append({file.name,
            {},
            u"secrets"_s,
            ImportText::tr("to keep the cluster's identity, import them into the castle with "
                           "castello secrets import")});
        break;
    case FileKind::Other:
        break;
    }
}

/// A castle gives addresses; where no file says in what network, that is settled by one of them.
void settleNetwork(FoundCluster &found)
{
    const auto machine = std::ranges::find_if(
        found.machines, [](const FoundMachine &other) { return other.address.has_value(); });
    if (found.castle.networks.isEmpty() || machine == found.machines.end()) {
        return;
    }
    Network &network = found.castle.networks.first();
    if (network.cidr == Cidr()) {
        const bool isIpv6 = machine->address->family() == IpAddress::Family::Ipv6;
        network.cidr = Cidr::around(*machine->address, isIpv6 ? 64 : 24);
        found.leftBehind.append({found.castle.name,
            {},
            u"networks"_s,
            ImportText::tr("no file tells the size of the network and its gateway; look at %1")
                .arg(network.cidr.toString())});
    }
}

} // namespace

Result<ImportedCastle> importCastle(const QList<ForeignFile> &files)
{
    FoundCluster found;
    found.castle.versions = usualVersions();
    QList<YamlFile> read;
    QList<ForeignFile> terraform;
    for (const ForeignFile &file : files) {
        if (isTerraform(file)) {
            terraform.append(file);
            continue;
        }
        const auto documents = readYamlDocuments(file.text, MergeKeys::Resolved);
        if (!documents) {
            return failure(ErrorCode::InvalidInput,
                ImportText::tr("%1 cannot be imported: line %2: %3")
                    .arg(file.name)
                    .arg(documents.error().position.line)
                    .arg(documents.error().message));
        }
        read.append({file.name, *documents, kindOf(*documents)});
    }
    // Who knows the machines goes before those who only tell what they are like.
    if (const auto done = readTerraform(terraform, found); !done) {
        return std::unexpected(done.error());
    }
    std::ranges::stable_sort(read, {}, &YamlFile::kind);
    for (const YamlFile &file : std::as_const(read)) {
        readYamlFile(file, files, found);
    }
    for (const YamlFile &file : std::as_const(read)) {
        if (file.kind == FileKind::Other && !found.usedFiles.contains(file.name)) {
            found.leftBehind.append({file.name,
                {},
                u"file"_s,
                ImportText::tr("nothing in it was understood; a part of a machine config can be "
                               "named in patches of the castle")});
        }
    }
    if (found.machines.isEmpty()) {
        return failure(ErrorCode::InvalidInput,
            ImportText::tr("There is no machine in these files; name Talos machine configs, a "
                           "talconfig.yaml, or Terraform files with proxmox_vm_qemu"));
    }
    if (found.castle.name.isEmpty()) {
        found.castle.name = u"imported"_s;
    }
    for (ProviderSettings &settings : found.castle.providers) {
        ProxmoxSettings &provider = proxmoxOf(settings);
        provider.pool = provider.pool.isEmpty() ? found.castle.name : provider.pool;
    }
    settleNetwork(found);
    const Castle castle = assembleCastle(found);
    return ImportedCastle {castleText(castle), found.leftBehind};
}

} // namespace castello
